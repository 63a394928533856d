//! A company's year: employees who do only what pages, emails and the helpdesk tell them must get back into their accounts.
//!
//! With reluctant employees, the totals of the dashboard and the reports must match what really happened every four weeks, and the
//! calls must stay within a budget.
//!
//! With obedient employees, everybody who needs an invitation gets one within three days, "can this user reset?" matches a real
//! reset, every refusal names a next step that works, and no emailed code expires in the queue. `PASSQUORUM_EMPLOYEES` sets their
//! number. Over five years with leavers, namesakes and rehires, no old method may work, and the state must stop growing.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod calendar;
mod company;
mod employee;
mod mail_server;
mod reluctant;
mod turnover;
mod verdicts;
mod visit;

use calendar::{Event, Random};
use company::Company;
use employee::{Employee, RegistrationPlan};
use mail_server::{asks_for_passcode, is_invitation};
use passquorum_domain::policy::safeguards::Location;
use visit::{Refusal, Task};

const DAYS: u64 = 365;
/// How long a need may last without an invitation. A new need can take two daily runs to be found.
const INVITATION_DAYS: u64 = 3;

struct Year {
    company: Company,
    employees: Vec<Employee>,
    day: u64,
    violations: Vec<String>,
    forgotten: usize,
    forgotten_with_methods: usize,
}

impl Year {
    async fn start(employees: Vec<Employee>) -> Self {
        Self {
            company: Box::pin(Company::set_up(&employees)).await,
            employees,
            day: 0,
            violations: Vec::new(),
            forgotten: 0,
            forgotten_with_methods: 0,
        }
    }

    fn report(&mut self, number: usize, violation: &str) {
        self.violations.push(format!("day {}, {}: {violation}", self.day, self.employees[number].describe()));
    }

    async fn apply(&mut self, event: Event) {
        match event {
            Event::Join(number) => {
                self.employees[number].has_joined = true;
                self.company.update_account(&self.employees[number]);
            }
            Event::ChangeName(number) => {
                self.employees[number].account.push('x');
                self.company.update_account(&self.employees[number]);
            }
            Event::ChangePolicy(number) => {
                self.employees[number].is_in_finance ^= true;
                self.company.update_account(&self.employees[number]);
            }
            Event::ForgetPassword(number, location) => self.forget_password(number, location).await,
            Event::LosePhone(number) => self.employees[number].lose_phone(),
            Event::ReplacePhone(number) => {
                if self.employees[number].is_phone_lost {
                    self.register(number).await;
                }
            }
            Event::AddFinancePolicy => self.company.add_finance_policy(),
            Event::OfferEmailCodes => self.company.offer_email_codes(),
            Event::RenameGroups => self.company.rename_groups(),
            Event::CompareVerdicts => self.compare_verdicts().await,
        }
    }

    async fn visit(&mut self, number: usize, task: Task<'_>, location: Location) -> Result<(), Refusal> {
        Box::pin(visit::run(&mut self.company, &mut self.employees[number], task, location)).await
    }

    async fn forget_password(&mut self, number: usize, location: Location) {
        let mut result = self.visit(number, Task::Reset, location).await;
        if self.employees[number].workplace == Location::Inside
            && result.as_ref().is_err_and(Refusal::names_office)
        {
            result = self.visit(number, Task::Reset, Location::Inside).await;
        }
        let employee = &self.employees[number];
        let has_methods = employee.has_registered() && !employee.is_phone_lost;
        let has_new_need = employee.uninvited_since.is_some()
            || employee.closed_locations(self.company.offers_email_codes) > employee.known_closed_locations;
        self.forgotten += 1;
        self.forgotten_with_methods += usize::from(has_methods);
        let Err(refusal) = result else { return };
        if has_methods && !has_new_need {
            self.report(number, &format!("followed all advice, but cannot reset: {refusal}"));
        }
        self.follow_refusal(number, &refusal).await;
    }

    async fn register(&mut self, number: usize) {
        let workplace = self.employees[number].workplace;
        if let Err(refusal) = self.visit(number, Task::Register, workplace).await {
            self.follow_refusal(number, &refusal).await;
        }
    }

    async fn follow_refusal(&mut self, number: usize, refusal: &Refusal) {
        if !refusal.names_helpdesk() {
            self.report(number, &format!("the refusal names no next step: {refusal}"));
        }
        self.call_helpdesk(number).await;
    }

    async fn call_helpdesk(&mut self, number: usize) {
        let workplace = self.employees[number].workplace;
        let assigned = Box::pin(self.company.assign_passcode(&self.employees[number].account)).await;
        match assigned {
            Ok(passcode) => {
                if let Err(refusal) = self.visit(number, Task::UsePasscode(&passcode), workplace).await {
                    self.report(number, &format!("the helpdesk's passcode does not help: {refusal}"));
                }
            }
            Err(page) => self.report(number, &format!("the helpdesk cannot help: {page}")),
        }
    }

    fn read_email(&mut self) {
        self.company.mail.send_all(&self.company.world);
        for employee in &mut self.employees {
            employee.update_need(self.day, self.company.offers_email_codes);
        }
        for email in self.company.mail.delivered.drain(..) {
            if is_invitation(&email)
                && let Some(reader) = self.employees.iter_mut().find(|employee| employee.receives(&email))
            {
                reader.invite(self.day, asks_for_passcode(&email));
            }
        }
    }

    /// The helpdesk phones those whom the report lists as unreachable.
    async fn check_invitations(&mut self) {
        let is_overdue = |number: &usize| {
            self.employees[*number].uninvited_since.is_some_and(|since| self.day >= since + INVITATION_DAYS)
        };
        let overdue: Vec<_> = (0..self.employees.len()).filter(is_overdue).collect();
        if overdue.is_empty() {
            return;
        }
        let rows = self.company.must_register_rows().await;
        for number in overdue {
            let employee = &mut self.employees[number];
            employee.uninvited_since = None;
            let row = rows.iter().find(|row| row.contains(&employee.id()));
            if !employee.has_mailbox && row.is_some_and(|row| row.contains("Unreachable")) {
                employee.invite(self.day, false);
            } else {
                self.report(number, &format!("is neither invited nor listed as unreachable: {row:?}"));
            }
        }
    }

    async fn follow_invitations(&mut self) {
        let today = self.day;
        for number in 0..self.employees.len() {
            let due = self.employees[number].plan.take_if(|plan| plan.day <= today);
            match due {
                Some(RegistrationPlan { needs_passcode: true, .. }) => self.call_helpdesk(number).await,
                Some(_) => self.register(number).await,
                None => {}
            }
        }
    }
}

fn number_from_env(name: &str, default: usize) -> usize {
    std::env::var(name).map_or(default, |value| value.parse().unwrap())
}

#[tokio::test]
async fn every_employee_who_follows_the_advice_can_reset() {
    let size = number_from_env("PASSQUORUM_EMPLOYEES", 10);
    let seed = number_from_env("PASSQUORUM_YEAR_SEED", 1);
    let employees: Vec<_> = (0..size).map(Employee::new).collect();
    let events = calendar::plan(&employees, &mut Random(seed as u64));
    let mut year = Year::start(employees).await;
    for day in 0..DAYS {
        year.day = day;
        Box::pin(year.company.start_day(day)).await;
        // The day's invitations are still in the queue.
        for (_, event) in events.iter().filter(|(date, _)| *date == day) {
            Box::pin(year.apply(*event)).await;
        }
        year.read_email();
        Box::pin(year.check_invitations()).await;
        Box::pin(year.follow_invitations()).await;
    }
    let mail = &year.company.mail;
    year.violations.extend(
        mail.expired_codes.iter().map(|account| format!("a code for {account} did not arrive in time")),
    );
    eprintln!("{}", year.violations.join("\n"));
    eprintln!("{size} employees, seed {seed}: {} violations", year.violations.len());
    assert!(year.violations.is_empty(), "the first violation: {}", year.violations[0]);
    assert!(year.forgotten_with_methods > 0 && mail.received_codes > 0, "too little happened in this year");
}

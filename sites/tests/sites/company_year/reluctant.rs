//! A first year with reluctant employees, under the default safeguards: how many reset alone, and how many call.

mod staff;
mod totals;

use super::calendar::Random;
use super::company::Company;
use super::employee::Preference;
use super::mail_server::is_invitation;
use super::visit::{self, Refusal, Task};
use super::{DAYS, number_from_env};
use crate::helpdesk_tasks::by_method::subject;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::{Span, Timestamp};
use staff::{FULL_SIZE, PASSWORD_DAYS, Person};
use std::collections::BTreeMap;
use totals::NewPassword;

const SMALL_SIZE: u64 = 12;
/// Until this day, an unregistered user of the former product resets there.
const END_OF_MIGRATION: u64 = 91;
/// How long before the expiry a reader of emails changes their password.
const EARLY_CHANGE_DAYS: u64 = 14;
/// Twice what the calls of one year differ from their mean.
const CALL_MARGIN: usize = 22;

#[derive(Clone, Copy)]
struct Variant {
    has_clients: bool,
    has_tokens: bool,
    /// The computed mean at the full size.
    calls: usize,
}

impl Variant {
    fn named(name: &str) -> Self {
        let variants = [
            ("clients", Self { has_clients: true, has_tokens: false, calls: 83 }),
            ("no-clients", Self { has_clients: false, has_tokens: false, calls: 130 }),
            ("existing-mfa", Self { has_clients: true, has_tokens: true, calls: 64 }),
        ];
        variants.into_iter().find(|(known, _)| *known == name).unwrap().1
    }
}

struct ReluctantYear {
    company: Company,
    variant: Variant,
    staff: Vec<Person>,
    day: u64,
    violations: Vec<String>,
    passwords: Vec<(Timestamp, NewPassword)>,
    /// Where each password was forgotten, and whether its user reset it alone.
    forgotten: Vec<(Location, bool)>,
    calls_by_cause: BTreeMap<&'static str, usize>,
}

impl ReluctantYear {
    async fn start(variant: Variant, staff: Vec<Person>) -> Self {
        let mut company = Box::pin(Company::set_up(&[])).await;
        company.follow_rollout_guide(variant.has_tokens);
        for person in staff.iter().filter(|person| !person.is_hire) {
            company.create_account(&person.employee, company.world.clock.now().minus(Span::days(400)));
        }
        Self {
            company,
            variant,
            staff,
            day: 0,
            violations: Vec::new(),
            passwords: Vec::new(),
            forgotten: Vec::new(),
            calls_by_cause: BTreeMap::new(),
        }
    }

    fn report(&mut self, number: usize, violation: &str) {
        let employee = self.staff[number].employee.describe();
        self.violations.push(format!("day {}, {employee}: {violation}", self.day));
    }

    fn update_directory(&mut self) {
        for person in &mut self.staff {
            if person.joins == self.day {
                person.employee.has_joined = true;
                if person.is_hire {
                    self.company.create_account(&person.employee, self.company.world.clock.now());
                }
                self.company.update_account(&person.employee);
            }
            if [person.absence.start, person.absence.end].contains(&self.day) && !person.absence.is_empty() {
                self.company.set_disabled(&person.employee, person.absence.contains(&self.day));
            }
        }
    }

    async fn compare_totals(&mut self) {
        let present = self.staff.iter().filter(|person| person.is_at_work(self.day));
        let served: Vec<_> =
            present.map(|person| &person.employee).filter(|employee| employee.has_joined).collect();
        for difference in totals::compare(&self.company, &served, &self.passwords).await {
            self.violations.push(format!("day {}: {difference}", self.day));
        }
    }

    /// Those without a mailbox are told in person.
    fn read_email(&mut self) {
        self.company.mail.send_all(&self.company.world);
        let mut invitations = std::mem::take(&mut self.company.mail.delivered);
        invitations.retain(is_invitation);
        for person in self.staff.iter_mut().filter(|person| person.reads_email) {
            let employee = &person.employee;
            if invitations.iter().any(|email| employee.receives(email))
                || (employee.has_joined && !employee.has_mailbox)
            {
                person.plan_registration(self.day);
            }
        }
    }

    /// A client reminds a user who has registered nothing here, and who could register on the company network.
    fn is_reminded(&self, person: &Person) -> bool {
        let (world, employee) = (&self.company.world, &person.employee);
        let may_register = || {
            let state = world.ports().consensus.local_state();
            let safeguards = &state.config().unwrap().policies[0].safeguards;
            let user = subject(world, &employee.account);
            state.allows_first_registration(safeguards, user, Location::Inside, world.clock.now())
        };
        self.variant.has_clients
            && employee.workplace == Location::Inside
            && (employee.has_token || may_register())
    }

    async fn visit(&mut self, number: usize, task: Task<'_>, location: Location) -> Result<(), Refusal> {
        let person = &mut self.staff[number];
        let before = person.employee.password.clone();
        let result = Box::pin(visit::run(&mut self.company, &mut person.employee, task, location)).await;
        if person.employee.password != before {
            person.password_expires = self.day + PASSWORD_DAYS;
            let kind = match task {
                Task::Reset => NewPassword::ResetAlone,
                Task::UsePasscode(_) => NewPassword::AfterCall,
                Task::Change | Task::Register => NewPassword::Changed,
            };
            self.passwords.push((self.company.world.clock.now(), kind));
        }
        if let Err(refusal) = &result
            && refusal.is_malfunction
        {
            self.report(number, &format!("the site fails: {refusal}"));
        }
        result
    }

    /// After one call, anybody registers fully.
    async fn call_helpdesk(&mut self, number: usize, location: Location, cause: &'static str) {
        *self.calls_by_cause.entry(cause).or_default() += 1;
        let employee = &mut self.staff[number].employee;
        if employee.preference == Preference::App {
            employee.preference = Preference::AppAndCodes;
        }
        match Box::pin(self.company.assign_passcode(&employee.account)).await {
            Ok(passcode) => {
                if let Err(refusal) = self.visit(number, Task::UsePasscode(&passcode), location).await {
                    self.report(number, &format!("the helpdesk's passcode does not help: {refusal}"));
                }
            }
            Err(page) => self.report(number, &format!("the helpdesk cannot help: {page}")),
        }
    }

    /// A lost app is replaced on the same occasion.
    async fn reset(&mut self, number: usize, location: Location, finds_codes: bool) -> bool {
        self.staff[number].employee.finds_codes = finds_codes;
        let is_reset = self.visit(number, Task::Reset, location).await.is_ok();
        if is_reset
            && self.staff[number].employee.is_phone_lost
            && let Err(refusal) = self.visit(number, Task::Register, location).await
        {
            self.report(number, &format!("cannot replace the app: {refusal}"));
        }
        is_reset
    }

    async fn forget_password(&mut self, number: usize, location: Location, finds_codes: bool) {
        let person = &mut self.staff[number];
        let is_registered = person.employee.has_registered();
        if self.day < END_OF_MIGRATION
            && !is_registered
            && (person.has_old_product || !person.employee.has_joined)
        {
            person.password_expires = self.day + PASSWORD_DAYS;
            return;
        }
        let is_reset = self.reset(number, location, finds_codes).await;
        self.forgotten.push((location, is_reset));
        if !is_reset {
            let cause = match location {
                _ if !is_registered => "forgot, never registered",
                Location::Outside => "forgot at home, too few methods at hand",
                Location::Inside => "forgot in the office, no method at hand",
            };
            self.call_helpdesk(number, location, cause).await;
        }
    }

    /// Only remote staff without a VPN need the site for this.
    async fn change_expiring_password(&mut self, number: usize) {
        let person = &mut self.staff[number];
        let lead = if person.reads_email { EARLY_CHANGE_DAYS } else { 0 };
        if person.employee.workplace == Location::Inside || self.day + lead < person.password_expires {
            return;
        }
        let is_expired = self.day >= person.password_expires;
        person.password_expires = self.day + PASSWORD_DAYS;
        if !person.employee.has_joined {
            return;
        }
        let directory = &self.company.world.directory;
        directory.edit(&person.employee.account, |user| user.record.status.must_change_password = is_expired);
        let finds_codes = person.luck.chance(60);
        if self.visit(number, Task::Change, Location::Outside).await.is_err()
            && !self.reset(number, Location::Outside, finds_codes).await
        {
            self.call_helpdesk(number, Location::Outside, "knew the password, which was expiring").await;
        }
    }

    async fn register_if_due(&mut self, number: usize) {
        let person = &self.staff[number];
        if !person.employee.has_joined || person.employee.has_registered() {
            return;
        }
        if person.registers.is_none() && person.follows_reminder && self.is_reminded(person) {
            self.staff[number].plan_registration(self.day);
        }
        let person = &mut self.staff[number];
        if person.registers.is_some_and(|day| day <= self.day) {
            person.registers = Some(DAYS);
            let workplace = person.employee.workplace;
            if self.visit(number, Task::Register, workplace).await.is_err() {
                self.call_helpdesk(number, workplace, "knew the password, wanted to register").await;
            }
        }
    }

    async fn live_day(&mut self, number: usize) {
        let today = self.day;
        Box::pin(self.register_if_due(number)).await;
        let person = &mut self.staff[number];
        if person.loses_app == Some(today) && person.employee.app_key.is_some() {
            person.employee.lose_phone();
        }
        if let Some(forgotten) = person.forgotten.iter().find(|forgotten| forgotten.day == today) {
            let (location, finds_codes) = (forgotten.location, forgotten.finds_codes);
            Box::pin(self.forget_password(number, location, finds_codes)).await;
        }
        Box::pin(self.change_expiring_password(number)).await;
    }

    fn describe_share(&self, is_counted: fn(Location) -> bool) -> String {
        let cases: Vec<_> = self.forgotten.iter().filter(|(location, _)| is_counted(*location)).collect();
        let alone = cases.iter().filter(|(_, is_reset)| *is_reset).count();
        format!("{alone} of {} ({}%)", cases.len(), (100 * alone + cases.len() / 2) / cases.len().max(1))
    }
}

#[tokio::test(start_paused = true)]
async fn reluctant_employees_stay_within_a_budget_of_calls_and_the_reports_tell_the_truth() {
    let full_year = std::env::var("PASSQUORUM_FULL_YEAR").ok();
    let size = if full_year.is_some() { FULL_SIZE } else { SMALL_SIZE };
    let variant = Variant::named(full_year.as_deref().unwrap_or("existing-mfa"));
    let seed = number_from_env("PASSQUORUM_YEAR_SEED", 1);
    let staff = staff::draw(size, variant.has_tokens, &mut Random(seed as u64));
    let mut year = ReluctantYear::start(variant, staff).await;
    for day in 0..DAYS {
        year.day = day;
        year.update_directory();
        Box::pin(year.company.start_day(day)).await;
        // The users have just been counted. The periods overlap, so that no hour is left out.
        if day > 0 && day % 28 == 0 {
            Box::pin(year.compare_totals()).await;
        }
        year.read_email();
        for number in 0..year.staff.len() {
            if year.staff[number].is_at_work(day) {
                Box::pin(year.live_day(number)).await;
            }
        }
    }
    let calls: usize = year.calls_by_cause.values().sum();
    eprintln!("{}", year.violations.join("\n"));
    eprintln!("{size} employees, seed {seed}: {} violations", year.violations.len());
    eprintln!("reset alone: {}", year.describe_share(|_| true));
    eprintln!("at home: {}", year.describe_share(|location| location == Location::Outside));
    eprintln!("calls: {calls} {:#?}", year.calls_by_cause);
    assert!(year.violations.is_empty(), "the first violation: {}", year.violations[0]);
    assert_eq!(year.company.mail.expired_codes, [""; 0], "codes did not arrive in time");
    assert!(year.forgotten.iter().any(|(_, is_reset)| *is_reset), "too little happened in this year");
    assert!(calls <= variant.calls + CALL_MARGIN, "{calls} calls are over the budget");
}

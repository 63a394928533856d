//! A first year with reluctant employees, under the default safeguards: how many reset alone, and how many call.

mod habits;
mod staff;
mod totals;

use super::calendar::Random;
use super::company::{CONTACT_DOMAIN, Company};
use super::employee::Preference;
use super::mail_server::is_invitation;
use super::visit::{self, Refusal, Task};
use super::{DAYS, number_from_env};
use crate::helpdesk_tasks::by_method::subject;
use habits::{Fate, Habits};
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

/// Personnel records a contact so long before its user starts.
const CONTACT_LEAD_DAYS: u64 = 8;

#[derive(Clone, Copy)]
struct Variant {
    has_clients: bool,
    has_tokens: bool,
    has_contacts: bool,
    has_vouching: bool,
    /// The computed means at the full size, in the order of [`Habits::ALL`].
    calls: [usize; 3],
}

impl Variant {
    const CLIENTS: Self = Self {
        has_clients: true,
        has_tokens: false,
        has_contacts: false,
        has_vouching: false,
        calls: [82, 164, 37],
    };
    const VOUCHING: Self =
        Self { has_contacts: true, has_vouching: true, calls: [21, 76, 4], ..Self::CLIENTS };

    fn named(name: &str) -> Self {
        let variants = [
            ("clients", Self::CLIENTS),
            ("no-clients", Self { has_clients: false, calls: [130, 202, 76], ..Self::CLIENTS }),
            ("existing-mfa", Self { has_tokens: true, calls: [44, 87, 16], ..Self::CLIENTS }),
            ("contacts", Self { has_contacts: true, calls: [44, 109, 16], ..Self::CLIENTS }),
            ("vouching", Self::VOUCHING),
        ];
        variants.into_iter().find(|(known, _)| *known == name).unwrap().1
    }
}

struct ReluctantYear {
    company: Company,
    variant: Variant,
    habits: Habits,
    fate: Fate,
    staff: Vec<Person>,
    day: u64,
    violations: Vec<String>,
    passwords: Vec<(Timestamp, NewPassword)>,
    /// Where each password was forgotten, and how it was replaced.
    forgotten: Vec<(Location, NewPassword)>,
    calls_by_cause: BTreeMap<&'static str, usize>,
}

impl ReluctantYear {
    async fn start(variant: Variant, habits: Habits, size: u64, seed: u64) -> Self {
        let (mut staff, fate) = (staff::draw(size, &habits, &mut Random(seed)), Fate(seed));
        for (number, Person { employee, .. }) in staff.iter_mut().enumerate() {
            employee.has_token &= variant.has_tokens;
            employee.has_contact = variant.has_contacts
                && employee.has_phone
                && fate.decides("on_record", habits.on_record, number, ());
        }
        let mut company = Box::pin(Company::set_up(&[])).await;
        company.follow_rollout_guide(variant.has_tokens);
        if variant.has_vouching {
            staff::form_teams(&mut staff, size as usize, &habits, fate);
            company.allow_vouching();
        }
        for person in staff.iter().filter(|person| !person.is_hire) {
            company.create_account(&person.employee, company.world.clock.now().minus(Span::days(400)));
        }
        Self {
            company,
            variant,
            habits,
            fate,
            staff,
            day: 0,
            violations: Vec::new(),
            passwords: Vec::new(),
            forgotten: Vec::new(),
            calls_by_cause: BTreeMap::new(),
        }
    }

    /// A hire with a contact gets their account then.
    async fn import_contacts(&mut self, first_day: u64) {
        let due: Vec<_> = self
            .staff
            .iter()
            .filter(|person| person.employee.has_contact && person.joins == first_day)
            .collect();
        for hire in due.iter().filter(|person| person.is_hire) {
            self.company.create_account(&hire.employee, self.company.world.clock.now());
        }
        if !due.is_empty() {
            self.company.import_contacts(&Vec::from_iter(due.iter().map(|person| &person.employee))).await;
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
                if person.is_hire && !person.employee.has_contact {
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
        for (number, person) in self.staff.iter_mut().enumerate() {
            let employee = &person.employee;
            let is_invited = |at_contact| {
                invitations.iter().any(|email| {
                    employee.receives(email) && email.to.as_str().ends_with(CONTACT_DOMAIN) == at_contact
                })
            };
            let is_told = is_invited(false) || (employee.has_joined && !employee.has_mailbox);
            if (is_told && person.reads_email)
                || (is_invited(true)
                    && self.fate.decides("follows_link", self.habits.follows_link, number, ()))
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
                Task::UseVouchedCode(..) => NewPassword::Vouched,
                Task::Change | Task::Register | Task::Vouch(_) => NewPassword::Changed,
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

    /// The code of the first voucher who answers and gets one.
    async fn find_voucher(&mut self, number: usize) -> Option<String> {
        let (habits, fate, day) = (self.habits, self.fate, self.day);
        let Person { vouchers, employee, .. } = &self.staff[number];
        let (vouchers, account) = (vouchers.clone(), employee.account.clone());
        for other in vouchers
            .into_iter()
            .filter(|_| fate.decides("tries_vouching", habits.tries_vouching, number, (day,)))
        {
            let voucher = &mut self.staff[other];
            if other == number
                || !voucher.is_at_work(day)
                || !fate.decides("voucher_answers", habits.voucher_answers, number, (day, other))
            {
                continue;
            }
            voucher.employee.finds_codes = fate.decides("finds_codes", habits.finds_codes, other, (day,));
            let workplace = voucher.employee.workplace;
            if self.visit(other, Task::Vouch(&account), workplace).await.is_ok() {
                self.company.wait_for_passcode();
                return self.staff[other].employee.vouched_code.take();
            }
        }
        None
    }

    /// With a voucher's code or the helpdesk's, anybody registers fully.
    async fn get_help(&mut self, number: usize, location: Location, cause: &'static str) -> NewPassword {
        let employee = &mut self.staff[number].employee;
        if employee.preference == Preference::App {
            employee.preference = Preference::AppAndCodes;
        }
        if let Some(code) = Box::pin(self.find_voucher(number)).await
            && self
                .visit(number, Task::UseVouchedCode(&code, cause.starts_with("knew the password")), location)
                .await
                .is_ok()
        {
            return NewPassword::Vouched;
        }
        *self.calls_by_cause.entry(cause).or_default() += 1;
        let employee = &self.staff[number].employee;
        match Box::pin(self.company.assign_passcode(&employee.account)).await {
            Ok(passcode) => {
                if let Err(refusal) = self.visit(number, Task::UsePasscode(&passcode), location).await {
                    self.report(number, &format!("the helpdesk's passcode does not help: {refusal}"));
                }
            }
            Err(page) => self.report(number, &format!("the helpdesk cannot help: {page}")),
        }
        NewPassword::AfterCall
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
        let outcome = if self.reset(number, location, finds_codes).await {
            NewPassword::ResetAlone
        } else {
            let cause = match location {
                _ if !is_registered => "forgot, never registered",
                Location::Outside => "forgot at home, too few methods at hand",
                Location::Inside => "forgot in the office, no method at hand",
            };
            self.get_help(number, location, cause).await
        };
        self.forgotten.push((location, outcome));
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
        let finds_codes = person.luck.chance(self.habits.finds_codes);
        if self.visit(number, Task::Change, Location::Outside).await.is_err()
            && !self.reset(number, Location::Outside, finds_codes).await
            && !self.register_and_change(number).await
        {
            self.get_help(number, Location::Outside, "knew the password, which was expiring").await;
        }
    }

    /// The page sends an unregistered user with a contact to the registration.
    async fn register_and_change(&mut self, number: usize) -> bool {
        let employee = &self.staff[number].employee;
        employee.has_contact
            && !employee.has_registered()
            && self.visit(number, Task::Register, Location::Outside).await.is_ok()
            && self.visit(number, Task::Change, Location::Outside).await.is_ok()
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
                self.get_help(number, workplace, "knew the password, wanted to register").await;
            }
        }
    }

    async fn live_day(&mut self, number: usize) {
        let today = self.day;
        Box::pin(self.register_if_due(number)).await;
        let person = &mut self.staff[number];
        if person.loses_phone == Some(today)
            && (person.employee.app_key.is_some()
                || self.fate.decides("loses_passkey", self.habits.loses_passkey, number, ()))
        {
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
        let [alone, vouched] = [NewPassword::ResetAlone, NewPassword::Vouched]
            .map(|kind| cases.iter().filter(|(_, outcome)| *outcome == kind).count());
        let percent = (100 * (alone + vouched) + cases.len() / 2) / cases.len().max(1);
        format!("{alone} alone and {vouched} with a voucher, of {} ({percent}%)", cases.len())
    }
}

#[tokio::test(start_paused = true)]
async fn reluctant_employees_stay_within_a_budget_of_calls_and_the_reports_tell_the_truth() {
    let full_year = std::env::var("PASSQUORUM_FULL_YEAR").ok();
    let size = if full_year.is_some() { FULL_SIZE } else { SMALL_SIZE };
    let variant =
        full_year.map_or(Variant { has_tokens: true, ..Variant::VOUCHING }, |name| Variant::named(&name));
    let name = std::env::var("PASSQUORUM_YEAR_HABITS").unwrap_or_else(|_| "stated".to_owned());
    let column = Habits::ALL.iter().position(|(known, _)| *known == name).unwrap();
    let seed = number_from_env("PASSQUORUM_YEAR_SEED", 1);
    let mut year = Box::pin(ReluctantYear::start(variant, Habits::ALL[column].1, size, seed as u64)).await;
    let lead = if variant.has_contacts { CONTACT_LEAD_DAYS } else { 0 };
    for day in 0..lead {
        Box::pin(year.company.start_day(day)).await;
        Box::pin(year.import_contacts(day)).await;
    }
    for day in 0..DAYS {
        year.day = day;
        year.update_directory();
        Box::pin(year.company.start_day(lead + day)).await;
        // The users have just been counted. The periods overlap, so that no hour is left out.
        if day > 0 && day % 28 == 0 {
            Box::pin(year.compare_totals()).await;
        }
        Box::pin(year.import_contacts(lead + day)).await;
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
    eprintln!("without the helpdesk: {}", year.describe_share(|_| true));
    eprintln!("at home: {}", year.describe_share(|location| location == Location::Outside));
    eprintln!("calls: {calls} {:#?}", year.calls_by_cause);
    assert!(year.violations.is_empty(), "the first violation: {}", year.violations[0]);
    assert_eq!(year.company.mail.expired_codes, [""; 0], "codes did not arrive in time");
    assert!(
        year.forgotten.iter().any(|(_, outcome)| *outcome == NewPassword::ResetAlone),
        "too little happened in this year"
    );
    assert!(calls <= variant.calls[column] + CALL_MARGIN, "{calls} calls are over the budget");
}

//! The staff. They depend only on the habits, the seed and the company's size.

use super::super::DAYS;
use super::super::calendar::Random;
use super::super::employee::{Employee, Preference};
use super::habits::{Fate, Habits};
use passquorum_domain::policy::safeguards::Location;
use std::ops::Range;

/// The numbers of people below are those of a company of this size.
pub(super) const FULL_SIZE: u64 = 300;
pub(super) const PASSWORD_DAYS: u64 = 180;
const HIRES: u64 = 25;
const LEAVERS: u64 = 33;
const REHIRES: u64 = 13;
const LAST_WAVE: u64 = 35;
const TEAM_SIZE: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    RemoteWithoutVpn,
    Remote,
    WithoutMailbox,
    WithoutPhone,
    Office,
}

impl Role {
    fn at(rank: u64, habits: &Habits) -> Self {
        let roles = [Self::RemoteWithoutVpn, Self::Remote, Self::WithoutMailbox, Self::WithoutPhone];
        let mut end = 0;
        let found = roles.into_iter().zip(habits.roles).find(|(_, count)| {
            end += count;
            rank < end
        });
        found.map_or(Self::Office, |(role, _)| role)
    }
}

pub(super) struct ForgottenPassword {
    pub(super) day: u64,
    pub(super) location: Location,
    pub(super) finds_codes: bool,
}

pub(super) struct Person {
    pub(super) employee: Employee,
    pub(super) is_hire: bool,
    pub(super) joins: u64,
    /// The days on which the account is disabled.
    pub(super) absence: Range<u64>,
    pub(super) has_old_product: bool,
    pub(super) reads_email: bool,
    pub(super) follows_reminder: bool,
    /// How long they put off registering.
    pub(super) delay_days: u64,
    pub(super) loses_phone: Option<u64>,
    /// The manager, if they have one, and two deputies.
    pub(super) vouchers: Vec<usize>,
    pub(super) forgotten: Vec<ForgottenPassword>,
    pub(super) password_expires: u64,
    /// The day on which they mean to register, once they were asked. They try only once.
    pub(super) registers: Option<u64>,
    /// Whether they find their recovery codes on other occasions.
    pub(super) luck: Random,
}

impl Person {
    fn draw(number: u64, role: Role, joins: u64, habits: &Habits, random: &mut Random) -> Self {
        let has_phone = !matches!(role, Role::WithoutMailbox | Role::WithoutPhone);
        let mut employee = Employee::new(number as usize);
        employee.workplace =
            if role == Role::RemoteWithoutVpn { Location::Outside } else { Location::Inside };
        employee.has_phone = has_phone;
        employee.has_mailbox = role != Role::WithoutMailbox;
        employee.preference = match random.below(100) {
            _ if !has_phone => Preference::Codes,
            pick if pick < habits.passkey => Preference::Passkey,
            ..65 => Preference::AppAndCodes,
            _ => Preference::App,
        };
        employee.accepts_private_address = random.chance(habits.private_address) && has_phone;
        employee.has_token = random.chance(80) && has_phone;
        let reads_email = !random.chance(habits.ignores_email);
        let mut forgotten = Vec::new();
        for day in 0..DAYS {
            if random.below(10 * DAYS) < 12 {
                let is_at_home = match role {
                    Role::RemoteWithoutVpn | Role::Remote => true,
                    Role::WithoutMailbox => false,
                    Role::WithoutPhone | Role::Office => random.chance(25),
                };
                let location = if is_at_home { Location::Outside } else { Location::Inside };
                forgotten.push(ForgottenPassword {
                    day,
                    location,
                    finds_codes: random.chance(habits.finds_codes),
                });
            }
        }
        Self {
            employee,
            is_hire: false,
            joins,
            absence: 0..0,
            has_old_product: random.chance(70),
            reads_email,
            follows_reminder: random.chance(habits.gives_in) || reads_email,
            delay_days: [0, 0, 0, 0, 0, 7, 7, 7, 21, 35][random.below(10) as usize],
            vouchers: Vec::new(),
            loses_phone: random.chance(habits.loses_phone).then(|| random.below(DAYS)),
            forgotten,
            password_expires: random.below(PASSWORD_DAYS),
            registers: None,
            luck: Random(random.below(u64::MAX)),
        }
    }

    pub(super) fn is_at_work(&self, day: u64) -> bool {
        (!self.is_hire || day >= self.joins) && !self.absence.contains(&day)
    }

    pub(super) fn plan_registration(&mut self, today: u64) {
        self.registers.get_or_insert(today + self.delay_days);
    }
}

/// The numbers below `size` in a random order, stretched to the full size.
fn shuffled_ranks(size: u64, random: &mut Random) -> Vec<u64> {
    let mut ranks: Vec<_> = (0..size).map(|index| index * FULL_SIZE / size).collect();
    for index in 1..size {
        ranks.swap(index as usize, random.below(index + 1) as usize);
    }
    ranks
}

pub(super) fn draw(size: u64, habits: &Habits, random: &mut Random) -> Vec<Person> {
    let [roles, waves, departures] = [(); 3].map(|()| shuffled_ranks(size, random));
    let mut staff = Vec::new();
    for (index, role) in roles.into_iter().enumerate() {
        let joins = match waves[index] {
            0..20 => 0,
            20..160 => 14,
            _ => LAST_WAVE,
        };
        let mut person = Person::draw(index as u64, Role::at(role, habits), joins, habits, random);
        if departures[index] < LEAVERS {
            let leaves = random.day_after(LAST_WAVE).min(DAYS - 3);
            let returns = if departures[index] < REHIRES { random.day_after(leaves) } else { DAYS };
            person.absence = leaves..returns;
        }
        staff.push(person);
    }
    for number in size..size + HIRES * size / FULL_SIZE {
        let (role, joins) = (Role::at(random.below(FULL_SIZE), habits), random.day_after(LAST_WAVE));
        let person = Person::draw(number, role, joins, habits, random);
        staff.push(Person {
            is_hire: true,
            has_old_product: false,
            password_expires: joins + PASSWORD_DAYS,
            ..person
        });
    }
    staff
}

/// Managers are ordinary employees with a phone: they too register late, lose the phone and leave. Each is also a deputy.
pub(super) fn form_teams(staff: &mut [Person], size: usize, habits: &Habits, fate: Fate) {
    let managers: Vec<_> =
        (0..size).filter(|number| staff[*number].employee.has_phone).take(size / TEAM_SIZE + 1).collect();
    for (number, person) in staff.iter_mut().enumerate() {
        let team = number.checked_sub(size).unwrap_or_else(|| size - 1 - number) / TEAM_SIZE;
        let has_manager = fate.decides("has_manager", habits.has_manager, number, ());
        person.vouchers =
            (usize::from(!has_manager)..3).map(|step| managers[(team + step) % managers.len()]).collect();
        person.employee.manager = has_manager.then_some(managers[team]);
        person.employee.is_deputy = managers.contains(&number);
    }
}

//! What happens on which day. It depends only on the seed and the company's size, never on the realm's answers.

use super::DAYS;
use super::employee::Employee;
use passquorum_domain::policy::safeguards::Location;

const LAST_WAVE: u64 = 200;
/// The day on which each tenth of the company joins: a pilot and three waves.
const JOINING_DAYS: [u64; 10] = [0, 45, 45, 45, 100, 100, 100, LAST_WAVE, LAST_WAVE, LAST_WAVE];
const FINANCE_DAY: u64 = 60;
const USER_WITH_APP: usize = 0;
const USER_WITHOUT_PHONE: usize = 2;

/// A number is that of an employee.
#[derive(Clone, Copy)]
pub(super) enum Event {
    Join(usize),
    ForgetPassword(usize, Location),
    LosePhone(usize),
    ReplacePhone(usize),
    ChangeName(usize),
    ChangePolicy(usize),
    AddFinancePolicy,
    OfferEmailCodes,
    RenameGroups,
    CompareVerdicts,
}

pub(super) struct Random(pub(super) u64);

impl Random {
    pub(super) fn below(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % limit
    }

    pub(super) fn chance(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }

    pub(super) fn day_after(&mut self, day: u64) -> u64 {
        day + 1 + self.below(DAYS - day - 1)
    }
}

pub(super) fn plan(employees: &[Employee], random: &mut Random) -> Vec<(u64, Event)> {
    let mut events = vec![
        (FINANCE_DAY, Event::AddFinancePolicy),
        (90, Event::ChangePolicy(USER_WITH_APP)),
        (90, Event::ChangePolicy(USER_WITHOUT_PHONE)),
        (150, Event::OfferEmailCodes),
        (180, Event::RenameGroups),
        // This code competes with the wave's invitations.
        (LAST_WAVE + 1, Event::ForgetPassword(USER_WITH_APP, Location::Outside)),
    ];
    for (number, employee) in employees.iter().enumerate() {
        let joins = JOINING_DAYS[number * JOINING_DAYS.len() / employees.len()];
        events.push((joins, Event::Join(number)));
        for _ in 0..=random.below(3) {
            let location = if random.below(4) == 0 { Location::Outside } else { employee.workplace };
            events.push((random.day_after(joins), Event::ForgetPassword(number, location)));
        }
        if number % 9 == 4 {
            let day = random.day_after(joins);
            events.push((day, Event::LosePhone(number)));
            events.push((day + random.below(120), Event::ReplacePhone(number)));
        }
        if number % 11 == 1 {
            events.push((random.day_after(joins), Event::ChangeName(number)));
        }
        if number > USER_WITHOUT_PHONE && random.below(4) == 0 {
            for _ in 0..=random.below(2) {
                events.push((random.day_after(joins.max(FINANCE_DAY)), Event::ChangePolicy(number)));
            }
        }
    }
    events.extend([80, 90, 180, DAYS - 1].map(|day| (day, Event::CompareVerdicts)));
    events
}

//! Five years with leavers, rehires and reused names. The daily tasks run only once a month, which keeps the test short.

use super::company::configure;
use super::employee::Employee;
use super::{DAYS, Year, number_from_env};
use crate::helpdesk_tasks::by_method::subject;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::CellKey;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use std::ops::Range;

const YEARS: usize = 5;
/// More employees only repeat the same traits.
const MAX_EMPLOYEES: usize = 50;

impl Year {
    async fn pass_months(&mut self, months: u64) {
        for _ in 0..months {
            self.day += DAYS.div_ceil(12);
            Box::pin(self.company.start_day(self.day)).await;
            self.company.mail.send_all(&self.company.world);
            self.company.world.ports().commit(Actor::Realm, Action::Sweep).await.unwrap();
        }
    }

    fn set_disabled(&self, number: usize, is_disabled: bool) {
        self.company.set_disabled(&self.employees[number], is_disabled);
    }

    async fn start_work(&mut self, number: usize) {
        self.employees[number].has_joined = true;
        self.company.update_account(&self.employees[number]);
        Box::pin(self.register(number)).await;
        let workplace = self.employees[number].workplace;
        Box::pin(self.forget_password(number, workplace)).await;
        self.company.mail.send_all(&self.company.world);
    }

    /// The former methods must not open the account that now has this name. Its user then starts without any.
    async fn start_again(&mut self, number: usize) {
        let workplace = self.employees[number].workplace;
        if Box::pin(self.reset_and_undo(number, workplace)).await.is_ok() {
            self.report(number, "can reset with a method from before they left");
        }
        let employee = &mut self.employees[number];
        employee.app_key = None;
        employee.passkey = None;
        employee.recovery_codes.clear();
        self.start_work(number).await;
    }

    /// One year. Half of the leavers' accounts are deleted at once, and the others after five months. Successors get their names.
    async fn replace_staff(&mut self, leavers: Range<usize>) {
        let size = self.employees.len();
        let rehire = leavers.end % size;
        let mut former = Vec::new();
        self.set_disabled(rehire, true);
        for number in leavers.clone() {
            former.push(subject(&self.company.world, &self.employees[number].account));
            self.set_disabled(number, true);
        }
        for number in leavers.clone().step_by(2) {
            self.company.world.directory.remove(&self.employees[number].account);
        }
        self.pass_months(5).await;

        self.set_disabled(rehire, false);
        self.start_again(rehire).await;
        for number in leavers {
            self.company.world.directory.remove(&self.employees[number].account);
            self.employees[number].number += size;
            let now = self.company.world.clock.now();
            self.company.create_account(&self.employees[number], now);
            self.start_again(number).await;
        }
        self.pass_months(5).await;

        self.company.confirm_leavers().await;
        self.pass_months(2).await;
        let state = self.company.world.consensus.state();
        assert!(
            state.stored_subjects().all(|user| !former.contains(&user)),
            "day {}: a leaver is still stored",
            self.day
        );
    }

    /// The audit window and the remembered requests have limits of their own.
    fn count_cells(&self) -> usize {
        let state = self.company.world.consensus.state();
        state.cell_keys().filter(|key| !matches!(key, CellKey::Audit(_) | CellKey::Request(_))).count()
    }
}

#[tokio::test]
async fn the_state_stops_growing_while_a_fifth_of_the_staff_is_replaced_each_year() {
    let size = number_from_env("PASSQUORUM_EMPLOYEES", 10).clamp(10, MAX_EMPLOYEES);
    let fifth = size / 5;
    let mut year = Year::start((0..size).map(Employee::new).collect()).await;
    configure(&year.company.world, |config| config.general.leaver_days = Some(90));
    Box::pin(year.company.start_day(0)).await;
    for number in 0..size {
        year.start_work(number).await;
    }
    let mut cells = Vec::new();
    for index in 0..YEARS {
        Box::pin(year.replace_staff(index * fifth..(index + 1) * fifth)).await;
        cells.push(year.count_cells());
    }
    eprintln!("{size} employees: cells at the end of each year: {cells:?}");
    assert!(year.violations.is_empty(), "{}", year.violations.join("\n"));
    assert_eq!(year.forgotten_with_methods, year.forgotten, "somebody could not register");
    // One cell left behind by each leaver would add twice this margin.
    assert!(cells[YEARS - 1] <= cells[0] + 2 * fifth, "the state grows: {cells:?}");
}

//! Compares the answer to "can this user reset?" with a real reset, for every employee, inside and outside.

use super::Year;
use super::visit::{Refusal, Task};
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::safeguards::Location;
use passquorum_sites_engine::reset_ability::explanation::{self, PolicyExplanation};

impl Year {
    pub(super) async fn compare_verdicts(&mut self) {
        self.company.mail.send_all(&self.company.world);
        let ports = self.company.world.ports();
        for number in 0..self.employees.len() {
            let name = LoginName::parse(&self.employees[number].account).unwrap();
            let explained = Box::pin(explanation::explain(&ports, &name)).await;
            let Ok(PolicyExplanation::One { verdict, .. }) = &explained else {
                self.report(number, &format!("has no verdict: {explained:?}"));
                continue;
            };
            for (location, can_reset) in
                [(Location::Inside, verdict.can_reset), (Location::Outside, verdict.can_reset_outside)]
            {
                let result = self.reset_and_undo(number, location).await;
                if result.is_ok() != can_reset {
                    let outcome = result.map_or_else(
                        |refusal| format!("fails {refusal}"),
                        |()| format!("works {location:?}"),
                    );
                    self.report(number, &format!("has {verdict:?}, but a reset {outcome}"));
                }
            }
        }
    }

    /// The attempt must neither use up a recovery code nor give advice that changes the rest of the year.
    pub(super) async fn reset_and_undo(&mut self, number: usize, location: Location) -> Result<(), Refusal> {
        let employee = self.employees[number].clone();
        let account = self.company.world.directory.user(&employee.account);
        let state = self.company.world.consensus.state();
        // The realm cannot know of the loss.
        self.employees[number].is_phone_lost = false;
        let result = self.visit(number, Task::Reset, location).await;
        self.company.world.consensus.set_state(state);
        self.company.world.directory.add(account);
        self.employees[number] = employee;
        result
    }
}

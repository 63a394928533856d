//! The result of a submitted step.

use super::progress::Ending;
use super::{Values, Within};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use passquorum_domain::policy::workflow::Strength;

/// The result of submitting a step.
pub struct StepResult {
    pub next: Next,
    /// Whether the run's ticket may have been used, so that the run needs a new one.
    pub ticket_used: bool,
    /// The strength of the method that the user has shown in this step.
    pub strength: Strength,
}

/// Where a run goes after a step.
pub enum Next {
    /// To the next activity.
    Advance(StepCompletion),
    /// To another page of the same activity.
    Stay(Within),
    /// To the same page, with the errors in the input.
    Retry(Problems),
    /// To an error page.
    Fail(Failure),
    /// To its last page, early.
    End(Ending),
}

/// How an activity was completed.
pub enum StepCompletion {
    /// The user has proved who they are, or agreed.
    Passed,
    Changed,
    /// There was nothing to change.
    Unchanged,
    /// A script or command let the user continue. The run stores these values from now on.
    Scripted(Values),
}

impl StepResult {
    fn new(next: Next) -> Self {
        Self { next, ticket_used: false, strength: Strength::Basic }
    }

    pub fn passed() -> Self {
        Self::new(Next::Advance(StepCompletion::Passed))
    }

    pub fn stay(state: Within) -> Self {
        Self::new(Next::Stay(state))
    }

    pub fn retry(problems: Problems) -> Self {
        Self::new(Next::Retry(problems))
    }

    /// Ends the run, because the change may or may not have been made.
    pub fn unknown() -> Self {
        Self::new(Next::End(Ending::Unknown))
    }

    /// The result of a step that may have used the run's ticket.
    pub fn after_ticket(next: Next) -> Self {
        Self { ticket_used: true, ..Self::new(next) }
    }

    pub fn changed() -> Self {
        Self::after_ticket(Next::Advance(StepCompletion::Changed))
    }

    pub fn scripted(values: Values) -> Self {
        Self::after_ticket(Next::Advance(StepCompletion::Scripted(values)))
    }

    pub fn failed(failure: Failure) -> Self {
        Self::after_ticket(Next::Fail(failure))
    }

    pub fn is_passed(&self) -> bool {
        matches!(self.next, Next::Advance(StepCompletion::Passed))
    }
}

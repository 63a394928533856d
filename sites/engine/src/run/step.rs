//! The result of a submitted step.

use super::AddedProof;
use super::progress::RunOutcome;
use super::{ActivityState, RunValues, UnlockOutcome};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::policy::workflow::MethodStrength;
use passquorum_domain::types::time::Timestamp;

/// The result of submitting a step.
pub struct StepResult {
    pub next: NextStep,
    /// Whether the run's ticket may have been used, so that the run needs a new one.
    pub ticket_used: bool,
    /// The strength of the method that the user has shown in this step.
    pub strength: MethodStrength,
    /// The method that they have passed. None for the password, a passcode and a registration.
    pub method: Option<MethodId>,
    /// Set if the step has passed with a password that may have been replaced.
    pub password_doubted_until: Option<Timestamp>,
    /// A proof that comes before this step.
    pub added_proof: Option<AddedProof>,
    pub unlock: Option<UnlockOutcome>,
}

/// Where a run goes after a step.
pub enum NextStep {
    /// To the next activity.
    Advance(StepCompletion),
    /// To another page of the same activity.
    Stay(ActivityState),
    /// To the same page, with the errors in the input.
    Retry(FieldErrors),
    /// To an error page.
    Fail(AppError),
    /// To its last page, early.
    End(RunOutcome),
}

/// How an activity was completed.
pub enum StepCompletion {
    /// The user has proved who they are, or agreed.
    Passed,
    Changed,
    /// There was nothing to change.
    Unchanged,
    /// A script or command let the user continue. The run stores these values from now on.
    Scripted(RunValues),
}

impl StepResult {
    fn new(next: NextStep) -> Self {
        Self {
            next,
            ticket_used: false,
            strength: MethodStrength::Basic,
            method: None,
            password_doubted_until: None,
            added_proof: None,
            unlock: None,
        }
    }

    pub fn passed() -> Self {
        Self::new(NextStep::Advance(StepCompletion::Passed))
    }

    pub fn stay(state: ActivityState) -> Self {
        Self::new(NextStep::Stay(state))
    }

    pub fn retry(problems: FieldErrors) -> Self {
        Self::new(NextStep::Retry(problems))
    }

    /// Ends the run, because the change may or may not have been made.
    pub fn unknown() -> Self {
        Self::new(NextStep::End(RunOutcome::Unknown))
    }

    /// The result of a step that may have used the run's ticket.
    pub fn after_ticket(next: NextStep) -> Self {
        Self { ticket_used: true, ..Self::new(next) }
    }

    pub fn changed() -> Self {
        Self::after_ticket(NextStep::Advance(StepCompletion::Changed))
    }

    pub fn scripted(values: RunValues) -> Self {
        Self::after_ticket(NextStep::Advance(StepCompletion::Scripted(values)))
    }

    pub fn failed(error: AppError) -> Self {
        Self::after_ticket(NextStep::Fail(error))
    }

    /// Names the method, if the step is passed.
    pub(crate) fn by_method(self, method: MethodId) -> Self {
        Self { method: self.is_passed().then_some(method), ..self }
    }

    pub fn is_passed(&self) -> bool {
        matches!(self.next, NextStep::Advance(StepCompletion::Passed))
    }
}

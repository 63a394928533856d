//! Makes the text of a failure say what the earlier steps of its run have changed.

use super::{RunConfig, RunProgress, proof_basis};
use crate::app::App;
use crate::error::AppError;
use crate::locale::{MessageKey, text};
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::types::error_code::ErrorCode;

impl RunConfig {
    /// Changes the text of a failure after a step that changed something. The user would think that the whole task has failed.
    pub(crate) fn reword_error(&self, progress: &RunProgress, error: AppError) -> AppError {
        if !implies_no_change(error.code) {
            error
        } else if self.has_completed(progress, proof_basis::sets_password) {
            error.with_message(MessageKey("step-not-done-after-password"))
        } else if self.has_completed(progress, Activity::needs_proof) {
            // A custom activity counts, since its command may have changed something.
            error.with_message(text::STEP_NOT_DONE)
        } else {
            error
        }
    }

    /// The same for a failure to read the realm's state. This node's own copy has the activities of the run.
    pub(crate) fn reword_read_error(app: &App, progress: &RunProgress, error: AppError) -> AppError {
        let Ok(local) = Self::from_state(app, &app.ports.consensus.local_state(), progress, None) else {
            return error;
        };
        // Another node may have done this very step, and its answer was lost.
        if local.current_activity(progress).is_some_and(proof_basis::sets_password) {
            return error;
        }
        local.reword_error(progress, error)
    }

    pub(super) fn has_completed(&self, progress: &RunProgress, is_match: fn(&Activity) -> bool) -> bool {
        let mut earlier = self.earlier_activities(progress).iter().enumerate();
        earlier.any(|(index, activity)| !progress.skipped.contains(&index) && is_match(activity))
    }
}

fn implies_no_change(code: ErrorCode) -> bool {
    matches!(
        code,
        ErrorCode::NoQuorum
            | ErrorCode::RolledBack
            | ErrorCode::NoVoter
            | ErrorCode::Busy
            | ErrorCode::ClockSkew
            | ErrorCode::NotThisNode
            | ErrorCode::KeysChanged
            | ErrorCode::UpgradeUnfinished
            | ErrorCode::RealmFull
            | ErrorCode::DirectoryUnreachable
            | ErrorCode::DirectoryRefused
            | ErrorCode::ForeignValue
            | ErrorCode::ProfileRewritten
            | ErrorCode::NoBreachList
    )
}

//! Which actions leave an audit record.

use super::Action;
use crate::state::drill::DrillStep;

impl Action {
    /// Whether it leaves a record in the audit, also when it is refused. A command that advances a webhook
    /// must not: the webhook would have to receive that record.
    #[must_use]
    pub fn is_audited(&self) -> bool {
        !matches!(
            self.bare(),
            Self::MoveWebhook { .. }
                | Self::Sequence(_)
                | Self::NoteTokenUse(_)
                | Self::TrackObject(..)
                | Self::StoreCookie { .. }
                | Self::RememberBrowser { .. }
                | Self::TakeBackAttempts { .. }
                | Self::RememberClaimedStaff { .. }
                | Self::MarkHadFactor(_)
                | Self::RecordAllowances(_)
                | Self::Drill(DrillStep::Write { .. } | DrillStep::CloseWatch(_))
        )
    }
}

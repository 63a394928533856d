//! The emails about the steps of a run.

use super::RunContext;
use crate::error::AppError;
use crate::notify::{self, NotifiedTask, TaskNotification};
use crate::users::stored_profile;
use passquorum_domain::authentication::objection::Objection;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::state::ticket::TicketKind;

impl RunContext<'_> {
    /// Fails if the policy allows no reset without an email to the user, and they would get none.
    pub(crate) async fn require_notification(&self) -> Result<(), AppError> {
        let policy = self.policy()?;
        if !policy.safeguards.require_notification {
            return Ok(());
        }
        let notices = self.run_config.recipients.unwrap_or(policy.notices);
        notify::ensure_notifiable(self.config(), policy, notices, self.has_notice_address().await?)
    }

    async fn has_notice_address(&self) -> Result<bool, AppError> {
        let ports = &self.app.ports;
        if self.has_passcode()
            && notify::has_suspended_address(&ports.consensus.local_state(), self.subject())
        {
            return Ok(true);
        }
        let record = self.read_account().await?;
        if !notify::notice_addresses(ports, &record, None).is_empty() || self.has_passcode_removed_address() {
            return Ok(true);
        }
        let profile =
            stored_profile::read(ports, &*self.open_directory(&record.user).await?, &record.user).await?;
        Ok(!notify::notice_addresses(ports, &record, Some(&profile)).is_empty())
    }

    /// A passcode removes the private address, which gets a notice of that. A user with no other address must still get their password.
    fn has_passcode_removed_address(&self) -> bool {
        let (state, now) = (self.app.ports.consensus.local_state(), self.app.ports.now());
        let latest = |kind| state.live_events(Some(self.subject()), kind, now).next();
        let spent = latest(EventKind::PasscodeSpent).map_or(0, |spent| spent.seq);
        let mut changes =
            [EventKind::AddressWritten, EventKind::AddressRemoved].into_iter().filter_map(latest);
        self.has_passcode()
            && changes.any(|change| change.seq > spent && now.since(change.at) <= Objection::TASK_DURATION)
    }

    /// Prepares the emails about the outcome of an action.
    pub(super) fn prepare_notification(&self, action: TicketKind) -> Option<TaskNotification> {
        let progress = self.progress;
        let policy = self.run_config.config.policy(progress.policy)?;
        let task = NotifiedTask {
            policy,
            notices: self.run_config.recipients.unwrap_or(policy.notices),
            action,
            kind: progress.kind,
            name: self.task_name(progress.language.as_ref()),
            language: progress.language.as_ref(),
        };
        let notification =
            TaskNotification::for_user_task(&self.run_config.config, self.user()?, self.subject(), &task)?;
        Some(
            notification
                .with_methods(self.methods())
                .with_record(self.password_owner.get().map(|owner| owner.record.clone())),
        )
    }
}

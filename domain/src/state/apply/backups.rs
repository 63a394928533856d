//! Changes the schedule of backups, and records how the nodes' backups ended.

use super::ApplyContext;
use crate::state::audit::AuditEvent;
use crate::state::backups::{
    BackupChange, BackupEvent, BackupFailure, BackupKeyStep, BackupSchedule, BackupState, BackupSummary,
    CompletedBackup, HeldBackupKey,
};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::NodeId;
use std::sync::Arc;

impl ApplyContext<'_> {
    pub(super) fn apply_backup_change(&mut self, change: BackupChange) -> CommandOutcome {
        let is_member = |node: NodeId| self.state.backup_nodes().any(|instance| instance.id == node);
        if change.reporter().is_some_and(|node| !is_member(node)) {
            return Err(Rejection::NotFound);
        }
        let mut backups = self.state.backups.as_deref().cloned().unwrap_or_default();
        backups.nodes.retain(|node, _| is_member(*node));
        let event = match change {
            BackupChange::SetSchedule(schedule) => backups.set_schedule(schedule.map(|document| document.0)),
            BackupChange::Key { node, recipient, step: BackupKeyStep::Created } => {
                check_length(&recipient)?;
                backups.held_key = Some(HeldBackupKey { node, recipient: recipient.clone() });
                let schedule = match backups.schedule.take() {
                    None => BackupSchedule::new(recipient),
                    Some(schedule) if self.state.backup_status().is_key_lost() => {
                        BackupSchedule { recipient, ..schedule }
                    }
                    Some(_) => return Err(Rejection::ConditionFailed { current: Some(backups.round) }),
                };
                backups.set_schedule(Some(schedule))
            }
            BackupChange::Key { node, step: BackupKeyStep::Exported, .. } => BackupEvent::KeyExported(node),
            BackupChange::Key { node, recipient, step: BackupKeyStep::Confirmed } => {
                backups.held_key.take_if(|key| key.recipient == recipient);
                BackupEvent::KeyConfirmed(node)
            }
            BackupChange::RunNow if backups.schedule.is_none() => return Err(Rejection::NotFound),
            BackupChange::RunNow => {
                backups.round = backups.round.saturating_add(1);
                BackupEvent::Requested
            }
            BackupChange::Manual { node, file } => {
                backups.nodes.entry(node).or_default().manual = Some(self.completed_backup(file)?);
                BackupEvent::Completed(node)
            }
            BackupChange::Scheduled { node, round, file, failure } => {
                check_length(failure.as_deref().unwrap_or_default())?;
                let event =
                    if failure.is_some() { BackupEvent::Failed(node) } else { BackupEvent::Completed(node) };
                // Without a schedule, no later attempt would clear it.
                let failure = failure.filter(|_| backups.schedule.is_some());
                let record = backups.nodes.entry(node).or_default();
                record.round = round;
                record.failure =
                    failure.map(|message| BackupFailure { at: self.at, message, has_file: file.is_some() });
                if let Some(file) = file {
                    record.scheduled = Some(self.completed_backup(file)?);
                }
                event
            }
        };
        *self.state.edit().backups() = Some(Arc::new(backups));
        self.audit(AuditEvent::Backup(event), None);
        Ok(CommandEffect::Done)
    }

    fn completed_backup(&self, file: BackupSummary) -> Result<CompletedBackup, Rejection> {
        check_length(&file.path)?;
        check_length(&file.keys.ca)?;
        check_length(file.keys.offline.as_deref().unwrap_or_default())?;
        Ok(CompletedBackup { at: self.at, file })
    }
}

impl BackupState {
    fn set_schedule(&mut self, schedule: Option<BackupSchedule>) -> BackupEvent {
        self.schedule = schedule;
        self.round = self.round.saturating_add(1);
        self.nodes.values_mut().for_each(|record| record.failure = None);
        if self.schedule.is_some() { BackupEvent::ScheduleSet } else { BackupEvent::ScheduleRemoved }
    }
}

fn check_length(text: &str) -> Result<(), Rejection> {
    if text.len() > BackupChange::MAX_TEXT_BYTES { Err(Rejection::TooLarge) } else { Ok(()) }
}

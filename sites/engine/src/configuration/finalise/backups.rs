//! Gives an upgraded realm the backups of a new one.

use crate::configuration::backup_key;
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::backups::{BackupChange, BackupSchedule};
use passquorum_domain::state::command::{Action, PromisedEmails};
use passquorum_domain::types::document::JsonDocument;
use serde_json::json;

pub(super) enum BackupUpgrade {
    Schedule,
    AddHistory(BackupSchedule),
}

impl BackupUpgrade {
    /// What an operator has turned off since the raise stays off.
    pub(super) fn plan(state: &RealmState) -> Option<Self> {
        let status = state.backup_status();
        let is_raised = state.level().has_safe_defaults();
        match status.schedule {
            None => (!is_raised || status.round == 0).then_some(Self::Schedule),
            Some(schedule) => (!is_raised && !schedule.history).then_some(Self::AddHistory(schedule)),
        }
    }

    pub(super) fn describe(&self, ports: &Ports) -> String {
        match self {
            Self::Schedule => format!(
                "Turns on: a daily backup on each voter and site learner. Node {} writes to {}, and keeps the private key that opens the files. Take that key off its host with passquorum backup key export FILE.",
                ports.consensus.node_id(),
                ports.backups.resolve_folder("")
            ),
            Self::AddHistory(_) => "Turns on: the history in scheduled backups, which makes them larger. To leave it out, run passquorum backup schedule set --no-history.".to_owned(),
        }
    }

    pub(super) async fn commit(self, ports: &Ports, actor: &Actor) -> Result<(), AppError> {
        let Self::AddHistory(schedule) = self else {
            return backup_key::create(ports, actor.clone(), PromisedEmails::default()).await;
        };
        let schedule = BackupSchedule { history: true, ..schedule };
        let detail = Some(ports.seal_detail(&json!(schedule).to_string())?);
        let change = BackupChange::SetSchedule(Some(JsonDocument(schedule)));
        ports.commit_with_detail(actor.clone(), Action::Backup(change), detail).await.map(drop)
    }
}

//! The accounts that are cleared only after an administrator has confirmed that their users have left.

use super::absences::commit_changes;
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::absence::{Absence, AbsenceChange, AbsenceKind, AbsenceStage};
use passquorum_domain::state::audit::{Actor, AuditEvent, ProfileTask};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskStep};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Default, Serialize, Deserialize)]
pub struct LeaverList {
    /// Changes with the accounts, so a confirmation covers only those that were listed.
    pub id: String,
    pub accounts: Vec<ListedLeaver>,
}

#[derive(Serialize, Deserialize)]
pub struct ListedLeaver {
    pub subject: String,
    /// The logon name at the last census that found the account.
    pub name: Option<String>,
    pub status: AbsenceKind,
    pub since: Timestamp,
}

impl ListedLeaver {
    #[must_use]
    pub fn label(&self) -> &str {
        self.name.as_deref().unwrap_or(&self.subject)
    }

    #[must_use]
    pub fn status_label(&self) -> &'static str {
        match self.status {
            AbsenceKind::Disabled => "disabled, or in a group or OU of leavers",
            AbsenceKind::Missing => "missing",
        }
    }
}

fn list_id(ports: &Ports, state: &RealmState) -> Result<String, AppError> {
    let mut content = b"leavers".to_vec();
    content.extend(state.unconfirmed_absences().flat_map(|(subject, _)| subject.0));
    Ok(ports.vault.keyed_hash(KeyPurpose::Subject, &content)?.to_string())
}

/// Masked and audited like a report, unless it is empty.
pub async fn list_leavers(ports: &Ports, actor: Actor) -> Result<LeaverList, AppError> {
    let state = ports.current_state().await?;
    let absences: Vec<_> = state.unconfirmed_absences().collect();
    let mut names = BTreeMap::new();
    if !absences.is_empty() {
        ports.record_audit(actor, AuditEvent::ReportRead, None, "Leavers to confirm").await?;
        match ports.history.users().await {
            Ok(census) => names.extend(census.into_iter().map(|user| (user.subject, user.name))),
            Err(error) => tracing::warn!(%error, "cannot read the names of leavers from the history"),
        }
    }
    let personal_data = ports.personal_data();
    let mut accounts = Vec::new();
    for (subject, Absence { kind, since, .. }) in absences {
        accounts.push(ListedLeaver {
            subject: subject.to_hex(),
            name: names.remove(&subject).map(|name: String| personal_data.account_name(&name).into_owned()),
            status: kind,
            since,
        });
    }
    accounts.sort_by_cached_key(|account| account.label().to_lowercase());
    Ok(LeaverList { id: list_id(ports, &state)?, accounts })
}

/// Confirms the list with this id, and requests the run that clears its accounts. Returns their number.
pub async fn confirm_leavers(ports: &Ports, actor: &Actor, id: &str) -> Result<usize, AppError> {
    let state = ports.current_state().await?;
    ports.require_voter()?;
    if id != list_id(ports, &state)? {
        let message =
            "Nothing was confirmed, because this is not the current list of leavers. Check the list again.";
        return Err(AppError::bad_input(message));
    }
    let changes: Vec<_> = state
        .unconfirmed_absences()
        .map(|(subject, absence)| AbsenceChange {
            subject,
            from: Some(absence),
            to: Some(Absence { stage: AbsenceStage::Confirmed, ..absence }),
        })
        .collect();
    if changes.is_empty() {
        return Ok(0);
    }
    let note = format!("accounts confirmed as leavers: {}", changes.len());
    ports
        .record_audit(actor.clone(), AuditEvent::ProfilesBegun(ProfileTask::Unregister), None, &note)
        .await?;
    commit_changes(ports, actor, &changes).await?;
    let request = Action::DailyTask { task: DailyTask::AbsentAccounts, step: TaskStep::Request };
    ports.commit(actor.clone(), request).await?;
    Ok(changes.len())
}

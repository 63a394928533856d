//! The accounts that are cleared only after an administrator has confirmed that their users have left.

use super::absences::commit_changes;
use super::accounts::AccountListing;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users::listing::{self, Freshness};
use passquorum_domain::config::schedule::TaskKind;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::absence::{Absence, AbsenceChange, AbsenceKind, AbsenceStage};
use passquorum_domain::state::audit::{Actor, AuditEvent, ProfileTask};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskStep};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::Duration;

/// The listing goes on afterwards, so a later request finds it.
const LISTING_TIMEOUT: Duration = Duration::from_secs(10);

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
    pub status: LeaverStatus,
    /// The groups and OUs of leavers that the account is in.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub member_of: Vec<DistinguishedName>,
    pub since: Timestamp,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LeaverStatus {
    Disabled,
    Missing,
    Enabled,
    /// A directory is slow or down.
    Unknown,
}

impl LeaverStatus {
    fn find(subject: KeyedHash, kind: AbsenceKind, listing: Option<&AccountListing>) -> Self {
        match (listing, kind) {
            (Some(listing), _) if listing.enabled.contains(&subject) => Self::Enabled,
            (Some(listing), _) if listing.disabled.contains_key(&subject) => Self::Disabled,
            (None, AbsenceKind::Disabled) => Self::Unknown,
            _ => Self::Missing,
        }
    }
}

impl LeaverList {
    /// How many accounts have each [`ListedLeaver::cause`].
    #[must_use]
    pub fn count_by_cause(&self) -> BTreeMap<String, usize> {
        let mut counts = BTreeMap::new();
        for account in &self.accounts {
            *counts.entry(account.cause()).or_default() += 1;
        }
        counts
    }

    /// Page and command then offer no confirmation.
    #[must_use]
    pub fn has_unknown_causes(&self) -> bool {
        self.accounts.iter().any(|account| account.status == LeaverStatus::Unknown)
    }
}

impl ListedLeaver {
    #[must_use]
    pub fn label(&self) -> &str {
        self.name.as_deref().unwrap_or(&self.subject)
    }

    #[must_use]
    pub fn cause(&self) -> String {
        let status = match self.status {
            LeaverStatus::Disabled => "disabled",
            LeaverStatus::Missing => "missing",
            LeaverStatus::Enabled => "enabled",
            LeaverStatus::Unknown => "unknown",
        };
        let mut parts = vec![status.to_owned()];
        parts.extend(self.member_of.iter().map(|name| format!("in {name}")));
        parts.join(", ")
    }
}

/// The state does not tell a disabled account from a member of a group or OU. A listing from before the last run may lack the cause.
async fn read_accounts(ports: &Ports, state: &RealmState) -> Option<AccountListing> {
    if state.unconfirmed_absences().all(|(_, absence)| absence.kind == AbsenceKind::Missing) {
        return None;
    }
    let last_start = state
        .tasks()
        .filter(|(task, _)| task.kind() == TaskKind::Leavers)
        .filter_map(|(_, record)| record.run.as_ref().map(|run| run.started_at))
        .max();
    let freshness = Freshness::RecentSince(last_start.unwrap_or_default());
    let reading = Box::pin(AccountListing::read(ports, state.config()?, freshness));
    let result = listing::within(LISTING_TIMEOUT, reading).await?;
    result
        .inspect_err(|error| {
            tracing::warn!(failure = %error, cause = error.cause.as_deref(), "cannot read why accounts count as leavers");
        })
        .ok()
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
    let listing = read_accounts(ports, &state).await;
    let personal_data = ports.personal_data();
    let mut accounts = Vec::new();
    for (subject, Absence { kind, since, .. }) in absences {
        let objects = listing.as_ref().and_then(|listing| listing.leaver_objects.get(&subject));
        accounts.push(ListedLeaver {
            subject: subject.to_hex(),
            name: names.remove(&subject).map(|name: String| personal_data.account_name(&name).into_owned()),
            status: LeaverStatus::find(subject, kind, listing.as_ref()),
            member_of: objects.into_iter().flatten().cloned().collect(),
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

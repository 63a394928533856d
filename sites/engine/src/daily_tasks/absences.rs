//! Clears the accounts that have been disabled or missing for `leaver_days`.
//!
//! Invariant: an account is cleared only by a run that has itself found it absent, also after a confirmation.

use super::BULK_STEP_DELAY;
use super::accounts::AccountListing;
use crate::error::AppError;
use crate::methods::guard::ChangePermit;
use crate::ports::Ports;
use crate::profile_tasks::is_exempt;
use crate::user_methods::removal;
use crate::users::listing::{Freshness, Job};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::absence::{Absence, AbsenceChange, AbsenceKind, AbsenceStage};
use passquorum_domain::state::audit::{Actor, AuditEvent, ProfileTask};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskCount, TaskStep};
use passquorum_domain::state::personal_data::{PersonRemoval, Removal};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use std::collections::BTreeMap;
use tokio::time::sleep;

/// A run clears this many accounts without confirmation, or one for each hundred enabled accounts if that is more.
const UNCONFIRMED_LIMIT: usize = 10;
const ACCOUNTS_PER_STEP: usize = 32;

type AbsenceMap = BTreeMap<KeyedHash, Absence>;

pub(super) async fn clear_due_accounts(
    ports: &Ports,
    is_leader: impl Fn() -> bool,
) -> Result<TaskCount, AppError> {
    let mut counts = TaskCount::default();
    // The state is older than the listing, so a user who registers in between does not look missing.
    let state = ports.current_state().await?;
    let Some(config) = state.config() else { return Ok(counts) };
    let Some(days) = config.general.leaver_days else { return Ok(counts) };
    let period = Span::days(days.into());
    let accounts = Job::start().run(AccountListing::read(ports, config, Freshness::Fresh)).await?;
    let now = ports.now();
    let mut absences = find_absences(&state, &accounts, period, now);

    let mut due = Vec::new();
    for (subject, absence) in absences.clone() {
        if absence.stage == AbsenceStage::NeedsConfirmation || !absence.is_due(period, now) {
            continue;
        }
        match has_left(ports, config, accounts.disabled_entries(subject)).await {
            Ok(true) => due.push((subject, absence)),
            Ok(false) => {
                absences.remove(&subject);
            }
            Err(error) => record_failure(&mut counts, subject, &error.into()),
        }
    }
    let ready = hold_for_confirmation(due, &mut absences, accounts.enabled.len());
    commit_changes(ports, &Actor::Realm, &list_changes(&state, &absences)).await?;

    for (index, (subject, absence)) in ready.into_iter().enumerate() {
        if index % ACCOUNTS_PER_STEP == ACCOUNTS_PER_STEP - 1 {
            sleep(BULK_STEP_DELAY).await;
        }
        if !is_leader() || ports.local_config().is_none_or(|current| current.revision != config.revision) {
            return Err(AppError::new(ErrorCode::ConditionFailed));
        }
        match clear_account(ports, config, subject, absence, accounts.disabled_entries(subject)).await {
            Ok(is_cleared) => counts.people += u64::from(is_cleared),
            Err(error) => record_failure(&mut counts, subject, &error),
        }
    }
    Ok(counts)
}

fn record_failure(counts: &mut TaskCount, subject: KeyedHash, error: &AppError) {
    tracing::warn!(%subject, failure = %error, cause = error.cause.as_deref(), "cannot clear a leaver's account; the next run tries again");
    counts.failed += 1;
}

/// Only accounts that have something to lose get a record.
fn find_absences(state: &RealmState, accounts: &AccountListing, period: Span, now: Timestamp) -> AbsenceMap {
    let disabled = accounts
        .disabled
        .keys()
        .copied()
        .filter(|subject| {
            accounts.with_profile.contains(subject) || state.has_personal_data(*subject, Removal::Leaver)
        })
        .map(|subject| (subject, AbsenceKind::Disabled));
    let missing = state
        .stored_subjects()
        .filter(|subject| !accounts.contains(*subject))
        .map(|subject| (subject, AbsenceKind::Missing));
    disabled
        .chain(missing)
        .map(|(subject, kind)| (subject, Absence::observe(state.absence(subject), kind, period, now)))
        .collect()
}

/// Marks the accounts that an administrator has to confirm, and returns the others.
fn hold_for_confirmation(
    due: Vec<(KeyedHash, Absence)>,
    absences: &mut AbsenceMap,
    enabled_count: usize,
) -> Vec<(KeyedHash, Absence)> {
    let unconfirmed = due.iter().filter(|(_, absence)| {
        absence.kind == AbsenceKind::Disabled && absence.stage == AbsenceStage::Observed
    });
    let is_large = unconfirmed.count() > UNCONFIRMED_LIMIT.max(enabled_count / 100);
    let mut ready = Vec::new();
    for (subject, absence) in due {
        if absence.stage == AbsenceStage::Observed && (is_large || absence.kind == AbsenceKind::Missing) {
            absences.insert(subject, Absence { stage: AbsenceStage::NeedsConfirmation, ..absence });
        } else {
            ready.push((subject, absence));
        }
    }
    ready
}

/// False if the account is enabled again, or in a group or OU to keep.
async fn has_left(ports: &Ports, config: &RealmConfig, entries: &[UserRef]) -> Result<bool, DirectoryError> {
    for user in entries {
        let directory = ports.directories.open(user.connection).await?;
        let record = directory.read_user(user).await?;
        if !record.status.disabled {
            return Ok(false);
        }
        let scope = config.general.leavers.iter().find(|scope| scope.connection == user.connection);
        if let Some(scope) = scope
            && is_exempt(ports, &*directory, &record, scope).await?
        {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns false if the user has come back during the run.
async fn clear_account(
    ports: &Ports,
    config: &RealmConfig,
    subject: KeyedHash,
    absence: Absence,
    entries: &[UserRef],
) -> Result<bool, AppError> {
    if !has_left(ports, config, entries).await? {
        return Ok(false);
    }
    let note = format!("account {} since {}", absence.kind.as_str(), utc::format(absence.since));
    let event = AuditEvent::ProfileTaken(ProfileTask::Unregister);
    ports.record_audit(Actor::Realm, event, Some(subject), &note).await?;
    let mut request = PersonRemoval::new(subject, Removal::Leaver);
    request.is_deleted = absence.kind == AbsenceKind::Missing;
    removal::remove_stored(ports, &Actor::Realm, request, &note).await?;
    let permit = ChangePermit::for_staff(&Actor::Realm)?;
    for user in entries {
        removal::remove_profile(ports, &permit, user).await?;
    }
    commit_changes(ports, &Actor::Realm, &[AbsenceChange { subject, from: Some(absence), to: None }]).await?;
    Ok(true)
}

/// While the setting is off no run notices who returns, so the dates must not count later.
pub(super) async fn forget_if_off(ports: &Ports) -> Result<(), AppError> {
    let state = ports.consensus.local_state();
    if state.config().is_some_and(|config| config.general.leaver_days.is_some()) {
        return Ok(());
    }
    commit_changes(ports, &Actor::Realm, &list_changes(&state, &AbsenceMap::new())).await
}

fn list_changes(state: &RealmState, next: &AbsenceMap) -> Vec<AbsenceChange> {
    let ended = state.absences().map(|(subject, _)| subject).filter(|subject| !next.contains_key(subject));
    ended
        .chain(next.keys().copied())
        .map(|subject| AbsenceChange {
            subject,
            from: state.absence(subject),
            to: next.get(&subject).copied(),
        })
        .filter(|change| change.from != change.to)
        .collect()
}

pub(super) async fn commit_changes(
    ports: &Ports,
    actor: &Actor,
    changes: &[AbsenceChange],
) -> Result<(), AppError> {
    for batch in changes.chunks(AbsenceChange::MAX_PER_STEP) {
        let step = TaskStep::UpdateAbsences(batch.to_vec());
        ports.commit(actor.clone(), Action::DailyTask { task: DailyTask::AbsentAccounts, step }).await?;
    }
    Ok(())
}

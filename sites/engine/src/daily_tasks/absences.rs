//! Clears the accounts of leavers: those that have been disabled or missing for `leaver_days`, and those in a group or OU of leavers.
//!
//! Invariant: an account is cleared only by a run that has itself found it absent, also after a confirmation.

use super::BULK_STEP_DELAY;
use super::accounts::AccountListing;
use super::leaver_check::{LeaverCause, LeaverVerdict, check_leaver};
use crate::error::AppError;
use crate::methods::guard::ChangePermit;
use crate::ports::Ports;
use crate::user_methods::removal::{self, ProfileRemoval};
use crate::users::listing::{self, Freshness, Job};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::absence::{Absence, AbsenceChange, AbsenceKind, AbsenceStage};
use passquorum_domain::state::audit::{Actor, AuditEvent, ProfileTask};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskCount, TaskStep};
use passquorum_domain::state::personal_data::{PersonRemoval, Removal};
use passquorum_domain::state::ticket::TicketResult;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use std::collections::BTreeMap;
use tokio::time::sleep;

/// A run clears this many accounts without confirmation, or one for each hundred enabled accounts if that is more.
const UNCONFIRMED_LIMIT: usize = 10;
const ACCOUNTS_PER_STEP: usize = 32;

type AbsenceMap = BTreeMap<KeyedHash, Absence>;

struct DueAccount<'a> {
    subject: KeyedHash,
    absence: Absence,
    cause: LeaverCause,
    /// The account in each connection that shows the cause.
    entries: &'a [UserRef],
}

impl DueAccount<'_> {
    /// The `objectGUID`, for the log. A missing account has none.
    fn guid(&self) -> Option<String> {
        self.entries.first().map(|user| user.guid.to_string())
    }
}

/// With a `domain`, it clears only the members of that domain's groups and OUs of leavers.
pub(super) async fn clear_due_accounts(
    ports: &Ports,
    domain: Option<ConnectionId>,
    is_leader: impl Fn() -> bool,
) -> Result<TaskCount, AppError> {
    let mut counts = TaskCount::default();
    // The state is older than the listing, so a user who registers in between does not look missing.
    let state = ports.current_state().await?;
    let Some(config) = state.config().filter(|config| config.general.clears_leavers()) else {
        return Ok(counts);
    };
    let period = config.general.leaver_days.map(|days| Span::days(days.into()));
    let accounts = Job::start().run(AccountListing::read(ports, config, Freshness::Fresh)).await?;
    // The users of the other groups and OUs have left in any case.
    for name in &accounts.unknown_leaver_objects {
        tracing::warn!(%name, "a group or OU that marks users who have left does not exist");
        counts.failed += 1;
    }
    let (mut absences, listed) = find_absences(&state, &accounts, period, ports.now());

    let mut due = Vec::new();
    for account in listed {
        let subject = account.subject;
        match check_leaver(ports, config, account.cause, account.entries).await {
            Ok(LeaverVerdict::Left) => due.push(account),
            Ok(LeaverVerdict::Spared) => {
                absences.remove(&subject);
            }
            Ok(LeaverVerdict::Served) => {
                tracing::warn!(%subject, user = account.guid(), "a policy still serves a member of a group or OU of leavers; disable the account");
                absences.remove(&subject);
                counts.failed += 1;
            }
            // Not audited: the user may still be served, and rules take a failed removal for a removal.
            Err(error) => count_failure(ports, config, &mut counts, &account, &error.into()).await?,
        }
    }
    let mut ready = hold_for_confirmation(due, &mut absences, accounts.enabled.len());
    commit_changes(ports, &Actor::Realm, &list_changes(&state, &absences)).await?;
    if let Some(domain) = domain {
        ready.retain(|due| accounts.leaver_entries(due.subject).iter().any(|user| user.connection == domain));
    }

    for (index, account) in ready.into_iter().enumerate() {
        if index % ACCOUNTS_PER_STEP == ACCOUNTS_PER_STEP - 1 {
            sleep(BULK_STEP_DELAY).await;
        }
        if !is_leader() || ports.local_config().is_none_or(|current| current.revision != config.revision) {
            return Err(AppError::new(ErrorCode::ConditionFailed));
        }
        let has_period = period.is_some() && !accounts.enabled.contains(&account.subject);
        match clear_account(ports, config, &account, has_period).await {
            Ok(is_cleared) => counts.people += u64::from(is_cleared),
            Err(error) => {
                audit_failure(ports, account.subject, &error).await?;
                count_failure(ports, config, &mut counts, &account, &error).await?;
            }
        }
    }
    Ok(counts)
}

/// Fails if a directory has gone down, so that the run waits for it. Otherwise each remaining account would wait and fail in turn.
async fn count_failure(
    ports: &Ports,
    config: &RealmConfig,
    counts: &mut TaskCount,
    account: &DueAccount<'_>,
    error: &AppError,
) -> Result<(), AppError> {
    tracing::warn!(subject = %account.subject, user = account.guid(), failure = %error, cause = error.cause.as_deref(), "cannot clear a leaver's account; the next run tries again");
    counts.failed += 1;
    Ok(listing::check_connections(ports, config).await?)
}

async fn audit_failure(ports: &Ports, subject: KeyedHash, error: &AppError) -> Result<(), AppError> {
    let result = match error.code {
        ErrorCode::UnknownOutcome => TicketResult::Unknown,
        code => TicketResult::Failed { code: code.as_str().to_owned() },
    };
    let reason = error.cause.clone().unwrap_or_else(|| error.to_string());
    let note = format!("cannot clear a leaver's account: {reason}");
    ports.record_audit(Actor::Realm, AuditEvent::Unregistered(result), Some(subject), &note).await
}

/// The records that the listing calls for, and the accounts that it shows as due. Only those that have something to lose get a record.
fn find_absences<'a>(
    state: &RealmState,
    accounts: &'a AccountListing,
    period: Option<Span>,
    now: Timestamp,
) -> (AbsenceMap, Vec<DueAccount<'a>>) {
    let has_data = |subject: KeyedHash, removal: Removal| {
        accounts.with_profile.contains(&subject) || state.has_personal_data(subject, removal)
    };
    let mut absences = AbsenceMap::new();
    let mut due = BTreeMap::new();
    if let Some(period) = period {
        let disabled =
            accounts.disabled.keys().copied().filter(|subject| has_data(*subject, Removal::Leaver));
        let disabled = disabled.map(|subject| (subject, AbsenceKind::Disabled));
        let missing = state.stored_subjects().filter(|subject| !accounts.contains(*subject));
        for (subject, kind) in disabled.chain(missing.map(|subject| (subject, AbsenceKind::Missing))) {
            let absence = Absence::observe(state.absence(subject), kind, period, now);
            absences.insert(subject, absence);
            if absence.is_due(period, now) {
                let entries = accounts.disabled_entries(subject);
                due.insert(subject, DueAccount { subject, absence, cause: LeaverCause::Period, entries });
            }
        }
    }
    for (&subject, entries) in &accounts.leaver_members {
        if due.contains_key(&subject) || !has_data(subject, Removal::Registration) {
            continue;
        }
        let mut absence = Absence::observe(state.absence(subject), AbsenceKind::Disabled, Span(0), now);
        // The days on which an account is enabled must not count towards `leaver_days`.
        if accounts.enabled.contains(&subject) {
            absence.since = now;
        }
        absences.insert(subject, absence);
        due.insert(subject, DueAccount { subject, absence, cause: LeaverCause::Membership, entries });
    }
    (absences, due.into_values().collect())
}

/// Marks the accounts that an administrator has to confirm, and returns the others.
fn hold_for_confirmation<'a>(
    due: Vec<DueAccount<'a>>,
    absences: &mut AbsenceMap,
    enabled_count: usize,
) -> Vec<DueAccount<'a>> {
    let unconfirmed = due.iter().filter(|account| {
        account.absence.kind == AbsenceKind::Disabled && account.absence.stage == AbsenceStage::Observed
    });
    let is_large = unconfirmed.count() > UNCONFIRMED_LIMIT.max(enabled_count / 100);
    let mut ready = Vec::new();
    for account in due {
        let absence = account.absence;
        match absence.stage {
            AbsenceStage::Observed if is_large || absence.kind == AbsenceKind::Missing => {
                absences
                    .insert(account.subject, Absence { stage: AbsenceStage::NeedsConfirmation, ..absence });
            }
            AbsenceStage::NeedsConfirmation => {}
            AbsenceStage::Observed | AbsenceStage::Confirmed => ready.push(account),
        }
    }
    ready
}

/// Returns false if the user has come back during the run. `has_period` says whether `leaver_days` applies to the account.
async fn clear_account(
    ports: &Ports,
    config: &RealmConfig,
    account: &DueAccount<'_>,
    has_period: bool,
) -> Result<bool, AppError> {
    let DueAccount { subject, absence, cause, entries } = *account;
    if check_leaver(ports, config, cause, entries).await? != LeaverVerdict::Left {
        return Ok(false);
    }
    let (reach, note) = match cause {
        LeaverCause::Period => (
            Removal::Leaver,
            format!("account {} since {}", absence.kind.as_str(), utc::format(absence.since)),
        ),
        LeaverCause::Membership => (Removal::Registration, "account in a group or OU of leavers".to_owned()),
    };
    let event = AuditEvent::ProfileTaken(ProfileTask::Unregister);
    ports.record_audit(Actor::Realm, event, Some(subject), &note).await?;
    let mut request = PersonRemoval::new(subject, reach);
    request.is_deleted = absence.kind == AbsenceKind::Missing;
    removal::remove_stored(ports, &Actor::Realm, request, &note).await?;
    let permit = ChangePermit::for_staff(&Actor::Realm)?;
    for user in entries {
        if removal::remove_profile(ports, &permit, user).await? == ProfileRemoval::Removed {
            let event = AuditEvent::Unregistered(TicketResult::Done);
            ports.record_audit(Actor::Realm, event, Some(subject), &note).await?;
        }
    }
    // The period goes on for what a member still has, such as hashes of passwords.
    let to = (cause == LeaverCause::Membership && has_period)
        .then_some(Absence { stage: AbsenceStage::Observed, ..absence });
    commit_changes(ports, &Actor::Realm, &[AbsenceChange { subject, from: Some(absence), to }]).await?;
    Ok(true)
}

/// While the task is off no run notices who returns, so the dates must not count later.
pub(super) async fn forget_if_off(ports: &Ports) -> Result<(), AppError> {
    let state = ports.consensus.local_state();
    if state.config().is_some_and(|config| config.general.clears_leavers()) {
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

//! The census: each user with name, place and policy. The audit knows users only by keyed hashes, so reports and flat records take
//! their names from here.

use crate::app::App;
use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::user_count;
use crate::users::listing::Job;
use passquorum_domain::ports::history::CensusUser;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::daily_task::UserStatistics;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

/// How old a census may be for a report.
pub const MAX_CENSUS_AGE: Span = Span::hours(1);
/// How long a page waits for a census.
const CENSUS_TIMEOUT: Duration = Duration::from_secs(8);
/// How old the census must be before an unknown user causes another one.
const MIN_REFRESH_INTERVAL: Span = Span::minutes(10);
/// In a large realm somebody has always just registered, and a census takes long.
const PAUSE_MILLIS_PER_USER: u64 = 10;
/// A new naming scheme must not push everything else out of the audit window.
const MAX_RECORDED_RENAMES: usize = 1_000;

/// How old a census may be to show the latest registration, new password or change of the configuration.
#[must_use]
pub fn max_age_after_changes(ports: &Ports) -> Span {
    let state = ports.consensus.local_state();
    let last_change = state.audit().rfind(|record| {
        matches!(
            record.event,
            AuditEvent::ConfigChanged(_)
                | AuditEvent::CredentialAdded(_)
                | AuditEvent::CredentialRemoved(_)
                | AuditEvent::ProfilesEnded { .. }
                | AuditEvent::Unregistered(_)
                | AuditEvent::TicketClosed(..)
        )
    });
    // A change may have left the window.
    let last_change = last_change.or_else(|| state.audit().next().filter(|oldest| oldest.seq > 1));
    let Some(record) = last_change else { return MAX_CENSUS_AGE };
    let pause =
        state.statistics().map_or(0, UserStatistics::served_users).saturating_mul(PAUSE_MILLIS_PER_USER);
    // A census of the same millisecond counts as later.
    let age = ports.now().since(record.at).0.saturating_add(1);
    Span(age.max(pause).min(MAX_CENSUS_AGE.0))
}

pub async fn is_newer_than(ports: &Ports, max_age: Span) -> Result<bool, AppError> {
    Ok(ports
        .history
        .last_census_at()
        .await?
        .is_some_and(|counted_at| ports.now().since(counted_at) < max_age))
}

/// Takes a census, unless the history has one that is younger than `max_age`.
pub async fn refresh(ports: &Ports, max_age: Span) -> Result<(), AppError> {
    if is_newer_than(ports, max_age).await? {
        return Ok(());
    }
    let (_, users) = user_count::take_census(ports, &*ports.current_config().await?).await?;
    store(ports, users).await
}

pub(crate) async fn store(ports: &Ports, users: Vec<CensusUser>) -> Result<(), AppError> {
    if let Err(error) = record_renames(ports, &users).await {
        tracing::warn!(%error, "cannot record the former names of renamed users");
    }
    Ok(ports.history.store_users(users).await?)
}

/// A census has one name for each user, and a former name may go to somebody else.
async fn record_renames(ports: &Ports, users: &[CensusUser]) -> Result<(), AppError> {
    let mut renamed = ports.history.unmasked_users().await?;
    let accounts: HashMap<_, _> = users.iter().map(|user| (user.subject, user.account())).collect();
    renamed
        .retain(|former| accounts.get(&former.subject).is_some_and(|account| *account != former.account()));
    // A database keeps masked names until the census after the masking ends.
    renamed.retain(|former| !former.name.contains('*'));
    for former in renamed.into_iter().take(MAX_RECORDED_RENAMES) {
        ports.record_audit(Actor::Realm, AuditEvent::UserRenamed, Some(former.subject), &former.name).await?;
    }
    Ok(())
}

/// How far a census has come when a page stops waiting for it.
pub enum CensusStatus {
    Fresh,
    InProgress,
    Failed(AppError),
}

/// For a report that does not wait for the census in progress.
pub async fn describe_age(ports: &Ports) -> Result<String, AppError> {
    let effect = ports.history.last_census_at().await?.map_or("users are missing".to_owned(), |counted_at| {
        format!("users and their policies are those of {}", ports.zone().format(counted_at))
    });
    Ok(format!("The directory is being read, so {effect}. Try again in a minute."))
}

/// Refreshes the census for a page. It goes on after the page is sent. A page that finds one under way waits for that one.
pub async fn refresh_with_timeout(app: &App, max_age: Span) -> CensusStatus {
    let work = async {
        let Ok(guard) = Arc::clone(&app.census).try_lock_owned() else {
            drop(app.census.lock().await);
            let is_fresh = is_newer_than(&app.ports, MAX_CENSUS_AGE).await?;
            return is_fresh.ok_or_else(|| AppError::new(ErrorCode::DirectoryUnreachable));
        };
        let ports = app.ports.clone();
        let task = tokio::spawn(Job::current().run(async move {
            let _guard = guard;
            refresh(&ports, max_age).await
        }));
        task.await.map_err(AppError::internal)?
    };
    match tokio::time::timeout(CENSUS_TIMEOUT, work).await {
        Err(_) => CensusStatus::InProgress,
        Ok(result) => result.map_or_else(CensusStatus::Failed, |()| CensusStatus::Fresh),
    }
}

/// The logon name of a user. This may take a census, and so as long as the directory needs to list all users.
pub async fn find_logon_name(ports: &Ports, subject: KeyedHash) -> Result<Option<String>, AppError> {
    if ports.history.user(subject).await?.is_none() {
        refresh(ports, MIN_REFRESH_INTERVAL).await?;
    }
    Ok(ports.history.user(subject).await?.map(|user| user.name))
}

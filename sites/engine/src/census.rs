//! The census: each user with name, place and policy. The audit knows users only by keyed hashes, so reports and flat records take
//! their names from here.

pub mod logon_names;

use crate::app::App;
use crate::error::AppError;
use crate::ports::Ports;
use crate::user_count;
use crate::users::listing::{self, Freshness, Job, RECENT_AGE};
use passquorum_domain::config::{PeriodDirection, RealmConfig, ReportKind};
use passquorum_domain::ports::history::CensusUser;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::daily_task::UserStatistics;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_reports::ReportQuery;
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tracing::Instrument as _;

/// How long a page waits for a census.
const CENSUS_TIMEOUT: Duration = Duration::from_secs(8);
/// How old the census must be before an unknown user causes another one.
const MIN_REFRESH_INTERVAL: Span = Span::minutes(10);
/// In a large realm somebody has always just registered, and a census takes long. A listing takes longer.
const CENSUS_PAUSE_PER_USER: Span = Span(1);
const LISTING_PAUSE_PER_USER: Span = Span(10);
/// A new naming scheme must not push everything else out of the audit window.
const MAX_RECORDED_RENAMES: usize = 1_000;

/// Which census a report needs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CensusAge {
    /// From a new listing.
    Fresh,
    /// From a recent listing, and with the latest methods and configuration.
    AfterChanges,
    /// From a recent listing.
    Recent,
    /// The report takes nothing from it.
    Any,
}

impl CensusAge {
    /// This age, unless the report needs less.
    #[must_use]
    pub fn for_report(self, ports: &Ports, config: &RealmConfig, query: &ReportQuery) -> Self {
        let state = ports.consensus.local_state();
        let has_claims = || {
            config
                .role_assignments()
                .into_iter()
                .any(|(_, scope)| !state.claimed_members(&scope, ports.now()).is_empty())
        };
        if query.kind == ReportKind::Staff && !query.has_user_filter() && !has_claims() {
            Self::Any
        } else if self == Self::AfterChanges && query.kind.direction() == Some(PeriodDirection::Past) {
            Self::Recent
        } else {
            self
        }
    }
}

/// The listings that a new census may take. The history ignores a census that is older than its own.
pub(crate) async fn freshness(ports: &Ports) -> Freshness {
    Freshness::RecentSince(ports.history.last_census_at().await.ok().flatten().unwrap_or_default())
}

/// The listings for a new census, if changes since the one from this time call for one.
async fn freshness_after_changes(ports: &Ports, listed_at: Timestamp) -> Result<Option<Freshness>, AppError> {
    let state = ports.consensus.local_state();
    let counted_at = listed_at.max(Timestamp(ports.listings.counted_at.load(Ordering::Relaxed)));
    let users = state.statistics().map_or(0, UserStatistics::served_users);
    let has_rested = |since, per_user: Span| ports.now().since(since).0 >= users.saturating_mul(per_user.0);
    if !has_rested(counted_at, CENSUS_PAUSE_PER_USER) {
        return Ok(None);
    }
    // A census of the same millisecond counts as later.
    let changes = state.audit().rev().take_while(|record| record.at > listed_at).filter(|record| {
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
    let changes: Vec<_> = changes.map(|record| (record.at, record.subject)).collect();
    if has_rested(listed_at, LISTING_PAUSE_PER_USER) {
        for subject in BTreeSet::from_iter(changes.iter().filter_map(|(_, subject)| *subject)) {
            if ports.history.user(subject).await?.is_none_or(|user| user.seen < listed_at) {
                return Ok(Some(Freshness::Fresh));
            }
        }
    }
    // A change may have left the window.
    let has_gap = state.audit().next().is_some_and(|oldest| oldest.seq > 1 && oldest.at > counted_at);
    let has_changed = changes.iter().any(|(at, _)| *at > counted_at);
    Ok((has_gap || has_changed).then_some(Freshness::RecentSince(listed_at)))
}

async fn is_newer_than(ports: &Ports, max_age: Span) -> Result<bool, AppError> {
    Ok(ports.history.last_census_at().await?.is_some_and(|listed_at| ports.now().since(listed_at) < max_age))
}

pub async fn is_recent(ports: &Ports) -> Result<bool, AppError> {
    is_newer_than(ports, RECENT_AGE).await
}

/// Takes a census, unless that of the history will do.
pub async fn refresh(ports: &Ports, age: CensusAge) -> Result<(), AppError> {
    let recent =
        ports.history.last_census_at().await?.filter(|listed_at| ports.now().since(*listed_at) < RECENT_AGE);
    let freshness = match (age, recent) {
        (CensusAge::Fresh, _) => Some(Freshness::Fresh),
        (CensusAge::Any, _) | (CensusAge::Recent, Some(_)) => None,
        (_, None) => Some(Freshness::RECENT),
        (CensusAge::AfterChanges, Some(listed_at)) => freshness_after_changes(ports, listed_at).await?,
    };
    let Some(freshness) = freshness else { return Ok(()) };
    let counted_at = ports.now();
    let (_, users) = user_count::take_census_with(ports, &*ports.current_config().await?, freshness).await?;
    store(ports, users).await?;
    ports.listings.counted_at.store(counted_at.0, Ordering::Relaxed);
    Ok(())
}

pub(crate) async fn store(ports: &Ports, users: Vec<CensusUser>) -> Result<(), AppError> {
    if let Err(error) = record_renames(ports, &users).await {
        tracing::warn!(%error, "cannot record the former names of renamed users");
    }
    let stored = ports.history.store_users(users).await;
    ports.listings.census_times.clear();
    Ok(stored?)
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

/// Refreshes the census for a page. It goes on after the page is sent.
pub async fn refresh_with_timeout(app: &App, age: CensusAge) -> CensusStatus {
    if age == CensusAge::Any {
        return CensusStatus::Fresh;
    }
    let (job, ports, turn) = (Job::current(), app.ports.clone(), Arc::clone(&app.census));
    let work = job.clone().run(async move {
        let _turn = if let Ok(turn) = turn.try_lock() {
            turn
        } else {
            ports
                .current_config()
                .await?
                .user_connections()
                .for_each(|connection| job.record_wait(connection.id));
            turn.lock().await
        };
        refresh(&ports, age).await
    });
    match listing::within(CENSUS_TIMEOUT, passquorum_spawn::spawn(work.in_current_span())).await {
        None => CensusStatus::InProgress,
        Some(Ok(Ok(()))) => CensusStatus::Fresh,
        Some(Ok(Err(error))) => CensusStatus::Failed(error),
        Some(Err(panic)) => CensusStatus::Failed(AppError::internal(panic)),
    }
}

/// The logon name of a user. This may take a census, and so as long as the directory needs to list all users.
pub async fn find_logon_name(ports: &Ports, subject: KeyedHash) -> Result<Option<String>, AppError> {
    if ports.history.user(subject).await?.is_none() && !is_newer_than(ports, MIN_REFRESH_INTERVAL).await? {
        refresh(ports, CensusAge::Fresh).await?;
    }
    Ok(ports.history.user(subject).await?.map(|user| user.name))
}

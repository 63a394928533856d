//! The directory's own ways into served accounts: who has a right that passes the realm by, and which passwords were reset there.
//!
//! Invariants: it changes no directory; it claims nothing of one that does not show these facts.

mod resets;
mod rights;

pub use rights::{COLUMNS, cells, notes};

use crate::app::App;
use crate::app::rights_audit::RightsAudit;
use crate::error::AppError;
use crate::ports::Ports;
use crate::ports::listings::Listing;
use crate::survey::{SurveyedUser, UserSurvey};
use crate::users::listing::{self, Freshness, Job};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::directory_check::CheckResult;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use tracing::Instrument as _;

/// After this a caller gets the last result, and the check goes on.
const MAX_WAIT: Duration = Duration::from_secs(30);

/// The open accounts of one directory that a policy serves.
struct ServedUsers {
    listing: Arc<Listing>,
    policies: BTreeMap<ObjectGuid, PolicyId>,
}

/// Also returns why each other directory is unknown.
async fn list_served(
    ports: &Ports,
    config: &RealmConfig,
    freshness: Freshness,
) -> Result<(Vec<ServedUsers>, Vec<String>), AppError> {
    let survey = UserSurvey::read(ports, config, |_| true, freshness).await;
    let mut policies = BTreeMap::<ConnectionId, BTreeMap<_, _>>::new();
    let add = |user: SurveyedUser<'_>| {
        let policy = user.policy().filter(|_| !user.account.status.is_closed());
        policies
            .entry(user.listing.connection.id)
            .or_default()
            .extend(policy.map(|policy| (user.account.guid, policy.id)));
    };
    survey.for_each(ports, add).await?;
    let unknown = survey
        .left_out
        .iter()
        .map(|(connection, error)| rights::describe_failure(&connection.alias, error))
        .collect();
    let served = survey.listings.into_iter().map(|listing| ServedUsers {
        policies: policies.remove(&listing.connection.id).unwrap_or_default(),
        listing,
    });
    Ok((served.collect(), unknown))
}

async fn commit(ports: &Ports, connection: ConnectionId, result: CheckResult) -> Result<(), AppError> {
    ports.commit(Actor::Realm, Action::CheckDirectory(connection, result)).await.map(drop)
}

/// Below feature level 12 the state has no place for the results.
pub(crate) async fn run_daily(ports: &Ports) -> Result<(), AppError> {
    if !ports.has_safe_defaults() {
        return Ok(());
    }
    let config = ports.current_config().await?;
    let (served, _) = list_served(ports, &config, Freshness::RECENT).await?;
    let mut result = Ok(());
    for users in &served {
        result = result.and(resets::record(ports, users).await);
    }
    for sentence in rights::audit(ports, &config, &served).await.unknown {
        tracing::debug!("{sentence}");
    }
    result
}

/// Reads the directories now. Callers share a check that has begun after their call.
pub async fn audit_rights(app: &App) -> Result<Arc<RightsAudit>, AppError> {
    let (ports, audits, asked_at) = (app.ports.clone(), app.rights_audits.clone(), Instant::now());
    let check = async move {
        let _turn = audits.turn.lock().await;
        if audits.last.borrow().as_ref().is_none_or(|(begun_at, _)| *begun_at <= asked_at) {
            let (begun_at, config) = (Instant::now(), ports.current_config().await?);
            let (served, unknown) = list_served(&ports, &config, Freshness::Fresh).await?;
            let mut audit = rights::audit(&ports, &config, &served).await;
            audit.unknown.extend(unknown);
            audits.last.send_replace(Some((begun_at, Arc::new(audit))));
        }
        Ok::<_, AppError>(())
    };
    let check = passquorum_spawn::spawn(Job::current().run(check).in_current_span());
    if let Some(result) = listing::within(MAX_WAIT, check).await {
        result.map_err(AppError::internal)??;
    }
    Ok(app.rights_audits.last.borrow().clone().map(|(_, audit)| audit).unwrap_or_default())
}

//! What the set-up finds in the directory about the steps that are done.

use super::SetupStep;
use super::changes::places;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::ports::{CheckOutcome, ControllerCheck, RightStatus, RightsQuery, RightsReport};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::profiles::user_count;
use std::time::Duration;

const COUNT_TIMEOUT: Duration = Duration::from_secs(5);

pub(super) struct SetupFinding {
    pub(super) is_good: bool,
    pub(super) text: String,
}

impl SetupFinding {
    pub(super) fn good(text: impl Into<String>) -> Self {
        Self { is_good: true, text: text.into() }
    }

    pub(super) fn bad(text: impl Into<String>) -> Self {
        Self { is_good: false, text: text.into() }
    }

    pub(super) fn failure(failure: AppError) -> Vec<Self> {
        let why = failure.cause.clone().unwrap_or_else(|| failure.what().to_string());
        vec![Self::bad(format!("The directory could not be queried: {why}"))]
    }
}

/// What a step's page says above its form.
pub(super) async fn before(step: SetupStep, ports: &Ports, config: &RealmConfig) -> Vec<SetupFinding> {
    let found = match (step, config.user_connections().next()) {
        (SetupStep::Users, Some(connection)) => controllers(ports, connection).await,
        (SetupStep::Rights, Some(connection)) => users_and_rights(ports, config, connection).await,
        _ => Ok(Vec::new()),
    };
    found.unwrap_or_else(SetupFinding::failure)
}

async fn controllers(ports: &Ports, connection: &DomainConnection) -> Result<Vec<SetupFinding>, AppError> {
    let checks = ports.directories.open(connection.id).await?.check_each().await;
    let found = |ControllerCheck { dc, outcome }| match outcome {
        CheckOutcome::Healthy => {
            Some(SetupFinding::good(format!("{dc} is reachable and accepts the access account.")))
        }
        CheckOutcome::Failed(error) => Some(SetupFinding::bad(format!("{dc}: {}.", error.reason))),
        CheckOutcome::Skipped => None,
    };
    Ok(checks.into_iter().filter_map(found).collect())
}

async fn users_and_rights(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
) -> Result<Vec<SetupFinding>, AppError> {
    let mut found = Vec::new();
    if let Some(policy) = config.policies.first()
        && let Some(counted) = user_count::within(COUNT_TIMEOUT, ports, config, policy.id).await?
    {
        found.push(match (counted.policies.first().map_or(0, |policy| policy.users), counted.done) {
            (0, true) => {
                SetupFinding::bad("The policy serves no user. Go back and check its OUs and groups.")
            }
            (users, true) => SetupFinding::good(format!("Users whom the policy serves: {users}.")),
            (users, false) => SetupFinding::good(format!("Users whom the policy serves: at least {users}.")),
        });
    }
    let asked = RightsQuery {
        below: places(config, connection),
        profile_size: config.profile_size(connection.id),
        ..RightsQuery::default()
    };
    found.extend(ports.directories.open(connection.id).await?.rights(&asked).await?.iter().flat_map(rights));
    Ok(found)
}

pub(super) fn rights(report: &RightsReport) -> Vec<SetupFinding> {
    let with = |status| {
        let mut rights: Vec<_> = report
            .checks
            .iter()
            .filter(|check| check.standing == status)
            .map(|check| check.right.to_string())
            .collect();
        rights.sort();
        rights.dedup();
        Some(rights.join("; ")).filter(|rights| !rights.is_empty())
    };
    let complete =
        report.is_complete().then(|| SetupFinding::good("The access account has every right that it needs."));
    let missing = with(RightStatus::Missing)
        .map(|rights| SetupFinding::bad(format!("The access account cannot: {rights}.")));
    let unknown = with(RightStatus::Unknown).map(|rights| {
        SetupFinding::bad(format!("The domain does not show whether the access account can: {rights}."))
    });
    let warnings = report.warnings.iter().map(SetupFinding::bad);
    complete.into_iter().chain(missing).chain(unknown).chain(warnings).collect()
}

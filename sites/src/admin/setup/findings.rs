//! What the set-up finds in the directory about the steps that are done.

use super::SetupStep;
use super::changes::delegation_bases;
use crate::admin::form::page_wording;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::ports::{CheckOutcome, ControllerCheck, RightStatus, RightsQuery, RightsReport};
use passquorum_domain::projections::findings::FindingCode;
use passquorum_sites_engine::configuration::service_checks;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::profiles::former_profiles;
use passquorum_sites_engine::user_count;
use std::collections::BTreeSet;
use std::time::Duration;

const COUNT_TIMEOUT: Duration = Duration::from_secs(5);

pub(super) struct SetupFinding {
    pub(super) is_ok: bool,
    pub(super) text: String,
}

impl SetupFinding {
    pub(super) fn passed(text: impl Into<String>) -> Self {
        Self { is_ok: true, text: text.into() }
    }

    pub(super) fn failed(text: impl Into<String>) -> Self {
        Self { is_ok: false, text: text.into() }
    }

    pub(super) fn from_error(error: AppError) -> Vec<Self> {
        let reason = error.cause.clone().unwrap_or_else(|| error.user_message().to_string());
        vec![Self::failed(format!("The directory could not be queried: {reason}"))]
    }
}

/// What a step's page says above its form.
pub(super) async fn check_previous_step(
    step: SetupStep,
    ports: &Ports,
    config: &RealmConfig,
) -> Vec<SetupFinding> {
    let findings = match (step, config.user_connections().next()) {
        (SetupStep::Users, Some(connection)) => check_controllers(ports, connection).await,
        (SetupStep::Rights, Some(connection)) => check_users_and_rights(ports, config, connection).await,
        _ => Ok(Vec::new()),
    };
    findings.unwrap_or_else(SetupFinding::from_error)
}

async fn check_controllers(
    ports: &Ports,
    connection: &DomainConnection,
) -> Result<Vec<SetupFinding>, AppError> {
    let checks = ports.directories.open(connection.id).await?.check_controllers().await;
    let to_finding = |ControllerCheck { dc, outcome }| match outcome {
        CheckOutcome::Healthy => {
            Some(SetupFinding::passed(format!("{dc} is reachable and accepts the service account.")))
        }
        CheckOutcome::Failed(error) => {
            Some(SetupFinding::failed(format!("{dc}: {}.", page_wording(&error.explanation()))))
        }
        CheckOutcome::Skipped => None,
    };
    let mut findings: Vec<_> = checks.into_iter().filter_map(to_finding).collect();
    // Another bind with a refused password would bring the account closer to its lockout.
    if findings.iter().any(|finding| finding.is_ok) {
        let diagnosis = service_checks::check_connection(ports, connection).await;
        let expiries = diagnosis.iter().filter(|finding| finding.code == FindingCode::Expiring);
        let texts = expiries.map(service_checks::describe);
        findings.extend(texts.map(|text| SetupFinding::failed(service_checks::remedy_for_form(&text))));
        let conflict = former_profiles::attribute_conflict(ports, connection, connection).await;
        findings.extend(conflict.map(SetupFinding::failed));
    }
    Ok(findings)
}

async fn check_users_and_rights(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
) -> Result<Vec<SetupFinding>, AppError> {
    let mut findings = Vec::new();
    if let Some(policy) = config.policies.first()
        && let Some(count) = user_count::count_with_timeout(COUNT_TIMEOUT, ports, config, policy).await?
    {
        findings.push(match count.policies.first().map_or(0, |policy| policy.users) {
            0 => SetupFinding::failed("No users were found. Go back and check the OUs and groups."),
            users => SetupFinding::passed(format!("Users who can use self-service: {users}.")),
        });
    }
    let query = RightsQuery {
        user_containers: delegation_bases(config, connection),
        profile_size: config.profile_size(connection.id),
        ..RightsQuery::default()
    };
    findings.extend(
        ports
            .directories
            .open(connection.id)
            .await?
            .check_rights(&query)
            .await?
            .iter()
            .flat_map(from_rights_report),
    );
    Ok(findings)
}

pub(super) fn from_rights_report(report: &RightsReport) -> Vec<SetupFinding> {
    let rights_with_status = |status| {
        let mut rights: Vec<_> = report
            .checks
            .iter()
            .filter(|check| check.status == status)
            .map(|check| check.right.to_string())
            .collect();
        rights.sort();
        rights.dedup();
        Some(rights.join("; ")).filter(|rights| !rights.is_empty())
    };
    let complete = report
        .is_complete()
        .then(|| SetupFinding::passed("The service account has every right that it needs."));
    let missing = rights_with_status(RightStatus::Missing).map(|rights| {
        let failed = report.checks.iter().filter(|check| check.status == RightStatus::Missing);
        let places: BTreeSet<_> = failed.map(|check| check.object.as_str()).collect();
        let places = places.into_iter().collect::<Vec<_>>().join("; ");
        SetupFinding::failed(format!("The service account cannot: {rights}. Checked at {places}."))
    });
    let unknown = rights_with_status(RightStatus::Unknown).map(|rights| {
        SetupFinding::failed(format!("The domain does not show whether the service account can: {rights}."))
    });
    let warnings = report.warnings.iter().map(SetupFinding::failed);
    complete.into_iter().chain(missing).chain(unknown).chain(warnings).collect()
}

//! The check of a domain connection: whether each controller answers this host's node and accepts the service account.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use super::request::{check_from_error, with_timeout};
use crate::cli::client::{ClientError, LocalClient};
use crate::realm::controller_check::{ControllerProbe, ControllerProbeResult, ROUTE_PATH};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::configuration::unproven_roles::{REMEDY_TEXT, groups_to_check};
use serde_json::{Value, json};

/// Also names the members of a role's group who get no role from it.
pub(super) async fn check(
    client: &LocalClient,
    config: &RealmConfig,
    domain: &DomainConnection,
) -> Vec<DoctorCheck> {
    let mut checks = check_connection(client, domain.id, &domain.alias).await;
    let groups = groups_to_check(config, domain);
    if groups.is_empty() || checks.iter().all(|check| check.verdict != CheckVerdict::Ok) {
        return checks;
    }
    let path = format!("{ROUTE_PATH}/{}/roles", domain.id);
    let note = |text: String| {
        CheckCategory::Directory.finding(CheckVerdict::Note, format!("{}: {text}", domain.alias), REMEDY_TEXT)
    };
    let response: Result<Vec<String>, _> = with_timeout(client.post(&path, &json!(groups))).await;
    match response {
        Ok(notices) => checks.extend(notices.into_iter().map(note)),
        Err(error) => checks.push(check_from_error(CheckCategory::Directory, CheckVerdict::Note, &error)),
    }
    checks
}

pub(crate) fn are_all_ok(checks: &[DoctorCheck]) -> bool {
    checks.iter().all(|check| check.verdict == CheckVerdict::Ok)
}

/// OpenLDAP and 389 show that they are read-only only at a write, such as those by which the rights are checked.
pub(crate) async fn check_writable(
    client: &LocalClient,
    id: ConnectionId,
    base: &str,
) -> Option<DoctorCheck> {
    let config: RealmConfig = client.get("/api/v1/config").await.ok()?;
    let connection = config.connection(id).filter(|connection| !connection.kind().is_windows_domain())?;
    let path = format!("/api/v1/connections/{id}/rights");
    let response: Result<Value, _> = client.post(&path, &json!({ "below": [base] })).await;
    match response {
        Err(ClientError::Refused(problem)) if problem.is_directory_read_only() => {
            let text = format!("{}: every server is read-only, so no reset can work.", connection.alias);
            Some(CheckCategory::Directory.finding(CheckVerdict::Wrong, text, problem.remedy))
        }
        _ => None,
    }
}

pub(crate) async fn check_connection(
    client: &LocalClient,
    id: ConnectionId,
    alias: &str,
) -> Vec<DoctorCheck> {
    let probes: Vec<ControllerProbe> =
        match with_timeout(client.post(&format!("{ROUTE_PATH}/{id}"), &json!({}))).await {
            Ok(probes) => probes,
            Err(error) => {
                return vec![check_from_error(CheckCategory::Directory, CheckVerdict::Unknown, &error)];
            }
        };
    if probes.is_empty() {
        let remedy = "Correct the DNS records, or name the controllers: passquorum connection set --server ldaps://HOST …";
        return vec![CheckCategory::Directory.finding(
            CheckVerdict::Wrong,
            format!("{alias}: DNS names no controller."),
            remedy,
        )];
    }
    // One controller is enough to serve the users.
    let any_serves = probes.iter().any(|probe| matches!(probe.reply, ControllerProbeResult::Serves));
    let failure = if any_serves { CheckVerdict::Warning } else { CheckVerdict::Wrong };
    let check = |ControllerProbe { controller, reply }| {
        match reply {
        ControllerProbeResult::Serves => CheckCategory::Directory.ok(format!("{alias}: {controller} is reachable and accepts the service account.")),
        ControllerProbeResult::Fails { why: reason, remedy } => {
            let remedy = remedy.replace("--domain ALIAS", &format!("--domain {alias}"));
            CheckCategory::Directory.finding(failure, format!("{alias}: {controller}: {reason}."), remedy)
        }
        ControllerProbeResult::Skipped => CheckCategory::Directory.finding(
            CheckVerdict::Unknown,
            format!("{alias}: {controller} was not asked, because another controller refused the account or timed out."),
            "Fix that one, then run: passquorum doctor --check",
        ),
    }
    };
    probes.into_iter().map(check).collect()
}

//! `doctor --check`: runs all checks that apply to this host's node, side by side and each within a time limit.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck, DoctorReport};
use super::request::{check_from_error, with_timeout};
use super::{backup, directory, email, host};
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::first_steps;
use crate::cli::commands::status::findings::{
    check_settings, fetch_status, of_stopped_node, refresh_notices,
};
use crate::host::data_dir::DataDir;
use crate::host::env::SystemClock;
use crate::telemetry::health::NodeStatus;
use futures::future::join_all;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{Clock as _, ClusterStatus};
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::projections::findings::Finding;
use passquorum_domain::state::instance::NodeRole;
use std::time::Duration;

const STORE_TIMEOUT: Duration = Duration::from_secs(80);

pub(super) async fn run(data: &DataDir) -> DoctorReport {
    let client = LocalClient::new(data.clone());
    let now = SystemClock.now();
    refresh_notices(&client).await;
    let node_status = match fetch_status(&client).await {
        Ok(node_status) => node_status,
        Err(error) if error.is_outage() => return report_outage(data, &error),
        Err(error) => {
            let check = check_from_error(CheckCategory::Realm, CheckVerdict::Unknown, &error);
            // A host without a node has no settings to correct.
            let finding = check_next_start(data).filter(|_| data.config_file().exists());
            return DoctorReport::new(vec![check], Vec::from_iter(finding));
        }
    };
    let mut checks = Vec::from_iter(check_leader(&node_status.cluster));
    checks.extend(host::check_clock(&node_status));
    checks.extend(host::check_disk(data, host::own_findings(&node_status)));
    checks.extend(host::check_certificates(data, &node_status));
    // A DMZ node uses no directory and no mail server, and makes no backup.
    if node_status.connected_voters.is_none() {
        checks.extend(node_status.controllers.iter().filter_map(check_controllers));
        let (services, backup) =
            tokio::join!(check_services(&client, data, &node_status), backup::check_age(&client, data, now));
        checks.extend(services.into_iter().chain([backup]));
    }
    let mut findings = node_status.findings;
    findings.extend(check_next_start(data).map(|finding| finding.on(node_status.cluster.node)));
    DoctorReport::new(checks, findings)
        .with_heading([node_status.verdict.as_str(), node_status.evidence.as_str()])
}

/// A running node does not read node.toml again, so it cannot report a mistake in it.
fn check_next_start(data: &DataDir) -> Option<Finding> {
    let remedy = "Correct node.toml before the node's next restart.".to_owned();
    check_settings(data).map(|finding| Finding { remedy, ..finding })
}

fn report_outage(data: &DataDir, error: &ClientError) -> DoctorReport {
    let mut findings = of_stopped_node(data, error, STORE_TIMEOUT);
    let outage = match findings.first() {
        Some(cause) => {
            CheckCategory::Realm.finding(CheckVerdict::Wrong, "The node is not running.", &cause.remedy)
        }
        None => check_from_error(CheckCategory::Realm, CheckVerdict::Wrong, error),
    };
    if findings.is_empty() {
        findings.extend(check_next_start(data));
    }
    // A full disk may be why the node does not run.
    let mut checks = host::check_disk(data, findings.iter());
    checks.push(outage);
    DoctorReport::new(checks, findings)
}

/// The servers that the configuration names. The node's own copy of it is read, which needs no majority.
async fn check_services(client: &LocalClient, data: &DataDir, status: &NodeStatus) -> Vec<DoctorCheck> {
    let config: RealmConfig = match with_timeout(client.get(first_steps::LOCAL_CONFIG_PATH)).await {
        Ok(config) => config,
        Err(error) => {
            return [CheckCategory::Directory, CheckCategory::Mail]
                .map(|category| check_from_error(category, CheckVerdict::Unknown, &error))
                .into();
        }
    };
    let cluster = &status.cluster;
    let local_member = cluster.members.iter().find(|member| member.id == cluster.node);
    // Only a voter can become the leader, which sends the emails.
    let sender =
        local_member.filter(|local_member| local_member.joined_as.is_none_or(|role| role == NodeRole::Voter));
    let sender = sender.filter(|_| !data.is_test_copy());
    let domains = config.connections.iter().map(|connection| directory::check(client, &config, connection));
    let (domains, email_checks) = tokio::join!(join_all(domains), email::check(&config, sender, status));
    let unfinished = first_steps::next_step(&config)
        .map(|step| CheckCategory::Realm.finding(CheckVerdict::Warning, step.description, step.command));
    unfinished.into_iter().chain(domains.into_iter().flatten()).chain(email_checks).collect()
}

/// Only a success, since each failure is a finding.
fn check_leader(cluster: &ClusterStatus) -> Option<DoctorCheck> {
    let leader = cluster.leader.filter(|_| cluster.quorum)?;
    Some(CheckCategory::Realm.ok(format!("Node {leader} leads and has a majority.")))
}

/// Only a success, since each failure is a finding.
fn check_controllers(domain: &DomainControllers) -> Option<DoctorCheck> {
    let count = domain.status.controllers.len();
    let message = format!("{}: {count} of {count} enforce the password rules.", domain.domain);
    domain.findings().next().is_none().then(|| CheckCategory::Controllers.ok(message))
}

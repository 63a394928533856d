//! `doctor --check`: runs all checks that apply to this host's node, side by side and each within a time limit.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck, DoctorReport};
use super::request::{check_from_error, with_timeout};
use super::{backup, directory, email, host};
use crate::cli::client::LocalClient;
use crate::cli::commands::{first_steps, status};
use crate::host::data_dir::DataDir;
use crate::host::env::SystemClock;
use crate::telemetry::health::NodeStatus;
use futures::future::join_all;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{Clock as _, ClusterStatus};
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::projections::findings::findings;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::time::Timestamp;

pub(super) async fn run(data: &DataDir) -> DoctorReport {
    let client = LocalClient::new(data.clone());
    let now = SystemClock.now();
    let node_status = match with_timeout(client.get::<NodeStatus>("/status")).await {
        Ok(node_status) => NodeStatus { notices: status::fetch_notices(&client).await, ..node_status },
        // A full disk may be why the node does not run.
        Err(error) if error.is_outage() => {
            return DoctorReport::new(vec![
                check_from_error(CheckCategory::Realm, CheckVerdict::Wrong, &error),
                host::check_disk(data),
            ]);
        }
        Err(error) => {
            return DoctorReport::new(vec![check_from_error(
                CheckCategory::Realm,
                CheckVerdict::Unknown,
                &error,
            )]);
        }
    };
    let mut checks = check_realm(&node_status);
    checks.extend([host::check_clock(&node_status.cluster), host::check_disk(data)]);
    checks.extend(host::check_certificates(data, &node_status, now));
    // A DMZ node uses no directory and no mail server, and makes no backup.
    if node_status.connected_voters.is_none() {
        checks.extend(node_status.controllers.iter().flat_map(check_controllers));
        let (services, backup) =
            tokio::join!(check_services(&client, &node_status.cluster, now), backup::check_age(&client, now));
        checks.extend(services.into_iter().chain([backup]));
    }
    DoctorReport::new(checks)
}

/// The servers that the configuration names. The node's own copy of it is read, which needs no majority.
async fn check_services(client: &LocalClient, cluster: &ClusterStatus, now: Timestamp) -> Vec<DoctorCheck> {
    let config: RealmConfig = match with_timeout(client.get(first_steps::LOCAL_CONFIG_PATH)).await {
        Ok(config) => config,
        Err(error) => {
            return [CheckCategory::Directory, CheckCategory::Mail]
                .map(|category| check_from_error(category, CheckVerdict::Unknown, &error))
                .into();
        }
    };
    let local_member = cluster.members.iter().find(|member| member.id == cluster.node);
    // Only a voter can become the leader, which sends the emails.
    let sender =
        local_member.filter(|local_member| local_member.joined_as.is_none_or(|role| role == NodeRole::Voter));
    let domains = config.connections.iter().map(|connection| directory::check(client, &config, connection));
    let (domains, email_checks) = tokio::join!(join_all(domains), email::check(client, &config, sender, now));
    let unfinished = first_steps::next_step(&config)
        .map(|step| CheckCategory::Realm.finding(CheckVerdict::Warning, step.description, step.command));
    unfinished.into_iter().chain(domains.into_iter().flatten()).chain(email_checks).collect()
}

fn check_realm(node_status: &NodeStatus) -> Vec<DoctorCheck> {
    // The clock has a check of its own.
    let cluster = ClusterStatus { clock_fit: true, ..node_status.cluster.clone() };
    let found = findings(&cluster).into_iter().chain(status::policy_findings(node_status));
    let mut checks: Vec<_> = found.map(|finding| CheckCategory::Realm.convert_finding(finding)).collect();
    if node_status.connected_voters.as_ref().is_some_and(|voters| voters.is_empty()) {
        let remedy = "Let the voters reach this node's cluster port, then run: passquorum status";
        checks.push(CheckCategory::Realm.finding(
            CheckVerdict::Wrong,
            "No voter is connected to this node.",
            remedy,
        ));
    }
    if let Some(leader) = cluster.leader.filter(|_| cluster.quorum) {
        checks.insert(0, CheckCategory::Realm.ok(format!("Node {leader} leads and has a majority.")));
    }
    checks
}

fn check_controllers(domain: &DomainControllers) -> Vec<DoctorCheck> {
    let mut checks: Vec<_> =
        domain.findings().map(|finding| CheckCategory::Controllers.convert_finding(finding)).collect();
    if checks.is_empty() {
        let alias = &domain.domain;
        let count = domain.status.controllers.len();
        checks.push(
            CheckCategory::Controllers.ok(format!("{alias}: {count} of {count} enforce the password rules.")),
        );
    }
    checks
}

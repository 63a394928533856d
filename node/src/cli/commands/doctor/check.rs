//! `doctor --check`: runs all checks that apply to this host's node, side by side and each within a time limit.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck, DoctorReport};
use super::request::{timely, unanswered};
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
    let client = LocalClient::of(data.clone());
    let now = SystemClock.now();
    let told = match timely(client.get::<NodeStatus>("/status")).await {
        Ok(told) => NodeStatus { notices: status::fetch_notices(&client).await, ..told },
        // A full disk may be why the node does not run.
        Err(error) if error.is_outage() => {
            return DoctorReport::of(vec![
                unanswered(CheckCategory::Realm, CheckVerdict::Wrong, &error),
                host::disk(data),
            ]);
        }
        Err(error) => {
            return DoctorReport::of(vec![unanswered(CheckCategory::Realm, CheckVerdict::Unknown, &error)]);
        }
    };
    let mut checks = realm(&told);
    checks.extend([host::clock(&told.cluster), host::disk(data)]);
    checks.extend(host::certificates(data, &told, now));
    // A node in the perimeter uses no directory and no mail server, and makes no backup.
    if told.lenders.is_none() {
        checks.extend(told.controllers.iter().flat_map(controllers));
        let (services, backup) =
            tokio::join!(services(&client, &told.cluster, now), backup::age(&client, now));
        checks.extend(services.into_iter().chain([backup]));
    }
    DoctorReport::of(checks)
}

/// The servers that the configuration names. The node's own copy of it is read, which needs no majority.
async fn services(client: &LocalClient, cluster: &ClusterStatus, now: Timestamp) -> Vec<DoctorCheck> {
    let config: RealmConfig = match timely(client.get(first_steps::LOCAL_CONFIG_PATH)).await {
        Ok(config) => config,
        Err(error) => {
            return [CheckCategory::Directory, CheckCategory::Mail]
                .map(|area| unanswered(area, CheckVerdict::Unknown, &error))
                .into();
        }
    };
    let own = cluster.members.iter().find(|member| member.id == cluster.node);
    // Only a voter can become the leader, which sends the mails.
    let sender = own.filter(|own| own.joined_as.is_none_or(|role| role == NodeRole::Voter));
    let domains = config.connections.iter().map(|it| directory::check(client, &config, it));
    let (domains, mail) = tokio::join!(join_all(domains), email::check(client, &config, sender, now));
    let unfinished = first_steps::next(&config)
        .map(|step| CheckCategory::Realm.found(CheckVerdict::Warning, step.what, step.command));
    unfinished.into_iter().chain(domains.into_iter().flatten()).chain(mail).collect()
}

fn realm(told: &NodeStatus) -> Vec<DoctorCheck> {
    // The clock has a check of its own.
    let cluster = ClusterStatus { clock_fit: true, ..told.cluster.clone() };
    let found = findings(&cluster).into_iter().chain(status::of_policies(told));
    let mut checks: Vec<_> = found.map(|finding| CheckCategory::Realm.adopt(finding)).collect();
    if told.lenders.as_ref().is_some_and(|voters| voters.is_empty()) {
        let remedy = "Let the voters reach this node's cluster port, then run: passquorum status";
        checks.push(CheckCategory::Realm.found(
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

fn controllers(domain: &DomainControllers) -> Vec<DoctorCheck> {
    let mut checks: Vec<_> =
        domain.findings().map(|finding| CheckCategory::Controllers.adopt(finding)).collect();
    if checks.is_empty() {
        let alias = &domain.domain;
        let count = domain.status.controllers.len();
        checks.push(
            CheckCategory::Controllers.ok(format!("{alias}: {count} of {count} enforce the password rules.")),
        );
    }
    checks
}

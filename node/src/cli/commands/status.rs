//! `status`: shows the realm as this host's node sees it, once or continuously.

mod watch;

use super::{CliError, CliExitCode, data_dir, escape_controls, first_steps, format_date, print_line};
use crate::cli::args::StatusArgs;
use crate::cli::client::{ClientError, LocalClient};
use crate::host::env::SystemClock;
use crate::telemetry::health::{BreachStatus, NodeStatus};
use http::Method;
use passquorum_domain::ports::{Clock as _, MemberRole, MemberStatus};
use passquorum_domain::projections::findings::{Finding, MemberHealth, Severity, findings, has_shared_names};
use passquorum_domain::state::controllers::EnforcementStatus;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_raft::PeerIdentity;
use serde::Deserialize;
use serde_json::json;
use std::fmt::Write as _;
use std::time::Duration;
use tokio::time::timeout;

const NOTICES_TIMEOUT: Duration = Duration::from_secs(3);

pub(super) async fn run(args: &StatusArgs) -> Result<CliExitCode, CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    if args.watch {
        return watch::run(&client, args.output.json).await.map(|()| CliExitCode::Success);
    }
    if args.ready {
        return check_ready(&client, args.output.json).await;
    }
    let result = client.get::<NodeStatus>("/status").await;
    let status = result.map_err(|error| if args.check { check_error(error) } else { error.into() })?;
    let status = NodeStatus { notices: fetch_notices(&client).await, ..status };
    print_line(&if args.output.json { render_json(&status)? } else { render(&status) })?;
    if !args.output.json {
        // A DMZ node, or one that has just joined, has no configuration to show.
        let config = client.get(first_steps::LOCAL_CONFIG_PATH).await.ok();
        if let Some(step) = config.as_ref().and_then(first_steps::next_step) {
            print_line(&step.to_string())?;
        }
    }
    Ok(if args.check { check_exit_code(&all_findings(&status)) } else { CliExitCode::Success })
}

/// A DMZ node has none, nor has a program of feature level 8.
pub(super) async fn fetch_notices(client: &LocalClient) -> Vec<Finding> {
    let response = timeout(NOTICES_TIMEOUT, client.get::<Vec<Finding>>("/api/v1/notices")).await;
    let notices = response.ok().and_then(Result::ok).unwrap_or_default();
    notices.into_iter().map(|notice| Finding { what: escape_controls(&notice.what), ..notice }).collect()
}

/// `--ready`. It fails with 1 only, since Docker reserves the exit code 2 of a health check.
async fn check_ready(client: &LocalClient, as_json: bool) -> Result<CliExitCode, CliError> {
    #[derive(Deserialize)]
    struct ReadinessResponse {
        reasons: Vec<String>,
    }
    let result = client.send_raw(Method::GET, "/ready", &[], Vec::new()).await;
    let response = result.map_err(|error| CliError::failed(error.to_string()))?;
    let is_ready = response.status().is_success();
    print_line(&if as_json {
        String::from_utf8_lossy(response.body()).into_owned()
    } else if is_ready {
        "ready".to_owned()
    } else {
        let ReadinessResponse { reasons } = serde_json::from_slice(response.body())?;
        format!("not ready: {}; for what to do, run: passquorum status", reasons.join("; "))
    })?;
    Ok(if is_ready { CliExitCode::Success } else { CliExitCode::Failed })
}

/// The exit code of `--check`, as monitoring plugins define it (Nagios, Icinga, Checkmk).
fn check_exit_code(findings: &[Finding]) -> CliExitCode {
    match findings.iter().map(|finding| finding.severity).min() {
        Some(Severity::Bad) => CliExitCode::Critical,
        Some(Severity::Warning) => CliExitCode::Warning,
        Some(Severity::Note) | None => CliExitCode::Success,
    }
}

/// The exit code when no status can be read: critical if the node does not run, unknown if the host has no node.
fn check_error(error: ClientError) -> CliError {
    let exit = if error.is_outage() { CliExitCode::Critical } else { CliExitCode::Unknown };
    CliError { exit, message: error.to_string() }
}

/// The node's status as JSON, with the findings.
fn render_json(node_status: &NodeStatus) -> Result<String, CliError> {
    let mut status = serde_json::to_value(node_status)?;
    if let Some(status) = status.as_object_mut() {
        status.insert("findings".to_owned(), json!(all_findings(node_status)));
        let shared =
            has_shared_names(&node_status.cluster).then(|| ROLE_PER_ZONE.map(PeerIdentity::shared_name));
        status.insert("load_balancer_names".to_owned(), json!(shared));
    }
    Ok(status.to_string())
}

/// All problems of the realm and of this node, the worst first.
fn all_findings(node_status: &NodeStatus) -> Vec<Finding> {
    let mut all = findings(&node_status.cluster);
    all.extend(early_certificate_findings(node_status, SystemClock.now()));
    all.extend(expired_certificate_finding(node_status, SystemClock.now()));
    all.extend(node_status.controllers.iter().flat_map(|domain| domain.findings()));
    all.extend(policy_findings(node_status));
    all.sort_by_key(|finding| finding.severity);
    all
}

/// Policies that serve nobody or that this node cannot apply, factors that prove too little, and notices.
pub(super) fn policy_findings(node_status: &NodeStatus) -> Vec<Finding> {
    let mut all: Vec<_> =
        node_status.idle_policies.iter().map(|policy| idle_policy_finding(policy)).collect();
    all.extend(node_status.factors.iter().chain(&node_status.notices).cloned());
    if let Some(BreachStatus::Missing(reason)) = &node_status.breached_passwords {
        const BREACH_LIST_WARNING: &str = "A policy refuses breached passwords, but this node cannot look them up. Users of that policy cannot choose a new password on this node.";
        all.push(Finding {
            severity: Severity::Bad,
            what: BREACH_LIST_WARNING.to_owned(),
            remedy: reason.clone(),
        });
    }
    all
}

fn idle_policy_finding(policy: &str) -> Finding {
    Finding {
        severity: Severity::Note,
        what: format!("The policy {} served no users at the last count.", escape_controls(policy)),
        remedy: "Run passquorum policy users to count again and to see which groups and OUs do not exist."
            .to_owned(),
    }
}

fn expired_certificate_finding(node_status: &NodeStatus, now: Timestamp) -> Option<Finding> {
    let what = if node_status.site_certificate.is_some_and(|expiry| expiry < now) {
        "The certificate that this node presents has expired. Browsers and load balancers refuse it."
    } else {
        let unused = "The certificate in site.certificate has expired or is not valid yet, so the node keeps the one before it until it restarts.";
        node_status.site_certificate_unused.then_some(unused)?
    };
    let remedy = "Put a valid certificate into site.certificate, and check this node's clock.";
    Some(Finding { severity: Severity::Warning, what: what.to_owned(), remedy: remedy.to_owned() })
}

/// Certificates that are not valid yet.
pub(super) fn early_certificate_findings(
    node_status: &NodeStatus,
    now: Timestamp,
) -> impl Iterator<Item = Finding> {
    const CERTIFICATE_REMEDY: &str = "The node renews its own certificate as soon as the realm has a leader. If the certificate is your own, replace it.";
    const CA_REMEDY: &str = "Install keys/authority.crt of a voter there again. It is a newer certificate of the same CA and is already valid.";
    let certificates = [
        (node_status.site_certificate_valid_from, "that this node presents", CERTIFICATE_REMEDY),
        (node_status.ca_valid_from, "of the realm's CA", CA_REMEDY),
    ];
    certificates.into_iter().filter_map(move |(valid_from, label, remedy)| {
        let valid_from = valid_from.filter(|valid_from| now < *valid_from).map(utc::format)?;
        let what = format!(
            "The certificate {label} is valid only from {valid_from}, because the clock was ahead when it was issued. Browsers and load balancers refuse it \
             until then."
        );
        Some(Finding { severity: Severity::Warning, what, remedy: remedy.to_owned() })
    })
}

/// One internal role and one DMZ role.
const ROLE_PER_ZONE: [NodeRole; 2] = [NodeRole::Voter, NodeRole::DmzLearner];

fn severity_label(severity: Severity) -> &'static str {
    match severity {
        Severity::Bad => "WRONG",
        Severity::Warning => "WARNING",
        Severity::Note => "NOTE",
    }
}

fn render(node_status: &NodeStatus) -> String {
    let NodeStatus {
        cluster: status, mirror, points, certificates, site_certificate, connected_voters, ..
    } = node_status;
    let leader = status.leader.map_or_else(|| "none".to_owned(), |leader| leader.to_string());
    let quorum = if status.quorum { "yes" } else { "NO" };
    let term = status.term;
    let revision = status.revision;
    let level = status.level;
    let checked = status.checked.map_or_else(|| "nowhere".to_owned(), |index| index.to_string());
    let mut out = format!(
        "leader {leader}   term {term}   quorum {quorum}   configuration revision {revision}   feature level {level}\n\
         state checked to {checked}   mirror {mirror}   certificate for browsers ends {}\n\
         service connection points {points}\n\
         {:>4}  {:<20} {:<8} {:<15} {:>10} {:>8}  {:<11}  {:<7}  {}",
        site_certificate.map_or_else(|| "?".to_owned(), format_date),
        "node",
        "name",
        "role",
        "standing",
        "applied",
        "lag",
        "certificate",
        "engine",
        "address"
    );
    for member in &status.members {
        let role = match member.role {
            MemberRole::Voter if member.leader => "leader",
            MemberRole::Voter => "voter",
            MemberRole::Learner => "learner",
        };
        let number = |value: Option<u64>| value.map_or_else(|| "?".to_owned(), |value| value.to_string());
        let applied = number(member.applied);
        let lag = number(member.lag);
        let health = MemberHealth::for_member(member, status).as_str();
        let at = member_address(member, &status.members);
        let engine = member.engine.map_or_else(|| "?".to_owned(), |engine| engine.to_string());
        let id = member.id.0;
        let name = &member.name;
        let expiry = certificates.get(&member.id).map_or_else(|| "?".to_owned(), |end| format_date(*end));
        let _ = write!(
            out,
            "\n{id:>4}  {name:<20} {role:<8} {health:<15} {applied:>10} {lag:>8}  {expiry:<11}  {engine:<7}  {at}"
        );
    }
    if has_shared_names(status) {
        let [inner, dmz] = ROLE_PER_ZONE.map(PeerIdentity::shared_name);
        let _ = write!(
            out,
            "\nload balancers may check certificates for {inner}, in the DMZ for {dmz} (ops/haproxy/haproxy.cfg)"
        );
    }
    if let Some(connected_voters) = connected_voters {
        let connected_voters: Vec<String> = connected_voters.iter().map(ToString::to_string).collect();
        let connected_voters =
            if connected_voters.is_empty() { "NONE".to_owned() } else { connected_voters.join(", ") };
        let _ = write!(out, "\nconnected voters: {connected_voters}");
    }
    if let Some(ca) = node_status.ca_fingerprint {
        let _ = write!(out, "\nthe realm's CA: {ca}");
    }
    if let Some(BreachStatus::Known(count)) = &node_status.breached_passwords {
        let _ = write!(out, "\nbreached passwords known here: {count}");
    }
    for domain in &node_status.controllers {
        let controllers = &domain.status.controllers;
        let enforcing = controllers
            .iter()
            .filter(|controller| controller.enforcement == EnforcementStatus::Enforces)
            .count();
        let _ = write!(
            out,
            "\ncontrollers of {} that enforce the password rules: {enforcing} of {}",
            escape_controls(&domain.domain),
            controllers.len()
        );
    }
    for finding in all_findings(node_status) {
        let _ =
            write!(out, "\n{}: {}\n    {}", severity_label(finding.severity), finding.what, finding.remedy);
    }
    out
}

/// The address that identifies a member: its site URL, or its host if all members share the URL of a load balancer.
/// Nodes of feature level 6 report only the URL.
fn member_address<'a>(member: &'a MemberStatus, members: &[MemberStatus]) -> &'a str {
    let shared = members.iter().filter(|other| other.site_url == member.site_url).count() > 1;
    if shared && !member.cluster_address.is_empty() { &member.cluster_address } else { &member.site_url }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A node's status with these members and further fields.
    fn node_status(members: &serde_json::Value, others: &serde_json::Value) -> NodeStatus {
        let mut answer = json!({
            "node": 1, "leader": 1, "term": 1, "revision": 0, "quorum": true, "checked": null, "clock_ahead_ms": null,
            "clock_fit": true, "takes_part": true, "level": 7, "members": members,
            "log": { "last": 0, "durable": 0, "snapshot": 0, "purged": 0 },
            "mirror": { "state": "off" }, "certificates": {}, "site_certificate": null,
        });
        let others = others.as_object().unwrap().clone();
        answer.as_object_mut().unwrap().extend(others);
        serde_json::from_value(answer).unwrap()
    }

    #[test]
    fn an_expired_certificate_is_named_whether_or_not_it_is_in_use() {
        let found = |more| {
            expired_certificate_finding(&node_status(&json!([]), &more), Timestamp(1000))
                .map(|finding| finding.what)
        };
        assert_eq!(found(json!({ "site_certificate": 2000 })), None);
        assert!(found(json!({ "site_certificate": 999 })).unwrap().contains("presents has expired"));
        assert!(
            found(json!({ "site_certificate": 2000, "site_certificate_unused": true }))
                .unwrap()
                .contains("keeps")
        );
    }

    #[test]
    fn a_certificate_that_begins_later_is_named_with_its_cause() {
        let render_with = |valid_from: [u64; 2]| {
            node_status(
                &json!([]),
                &json!({ "site_certificate_begins": valid_from[0], "authority_begins": valid_from[1] }),
            )
        };
        let found = |valid_from| {
            early_certificate_findings(&render_with(valid_from), Timestamp(1000))
                .map(|finding| finding.what)
                .collect::<Vec<_>>()
        };
        assert_eq!(found([1000, 1000]), Vec::<String>::new());
        let found = found([2000, 3000]);
        assert!(
            found[0].contains(
                "this node presents is valid only from 1970-01-01T00:00:02Z, because the clock was ahead"
            ),
            "{found:?}"
        );
        assert!(found[1].contains("CA is valid only from 1970-01-01T00:00:03Z"), "{found:?}");
    }

    #[test]
    fn exit_code_matches_the_printed_status() {
        let member = |id: u64, answers: bool| {
            json!({ "id": id, "name": format!("n{id}"), "role": "voter", "leader": id == 1, "site_url": "https://pw.corp.example",
                    "applied": 9, "lag": 0, "answers": answers })
        };
        let expiry = |voters: &[bool], others| {
            let members: Vec<_> = (1..).zip(voters).map(|(id, answers)| member(id, *answers)).collect();
            check_exit_code(&all_findings(&node_status(&json!(members), &others))).code()
        };
        let well = json!({});
        assert_eq!(expiry(&[true, true, true], well.clone()), 0);
        assert_eq!(expiry(&[true], well.clone()), 0, "a note is no warning");
        assert_eq!(expiry(&[true, true, false], well), 1);
        assert_eq!(expiry(&[true, false, false], json!({ "quorum": false })), 2);
        assert_eq!(expiry(&[true, true, true], json!({ "breached_passwords": { "missing": "no file" } })), 2);
    }

    #[test]
    fn nodes_behind_a_balancer_are_distinguished_by_host() {
        let member = |id: u64, url: &str| {
            json!({ "id": id, "name": "n", "role": "voter", "leader": false, "site_url": url, "applied": 9, "lag": 0,
                    "cluster_address": format!("n{id}.corp.example:7400") })
        };
        let shared = json!([
            member(1, "https://pw.corp.example"),
            member(2, "https://pw.corp.example"),
            member(3, "https://n3")
        ]);
        let shown = render(&node_status(&shared, &json!({})));
        for address in ["n1.corp.example:7400", "n2.corp.example:7400", "https://n3"] {
            assert!(shown.contains(address), "{shown}");
        }
        assert!(!shown.contains("https://pw.corp.example"), "{shown}");
    }
}

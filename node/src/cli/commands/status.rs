//! `status`: shows the realm as this host's node sees it, once or continuously.

pub(super) mod findings;
mod watch;

use super::{CliError, CliExitCode, data_dir, escape_controls, first_steps, format_date, print_line};
use crate::cli::args::StatusArgs;
use crate::cli::client::{ClientError, LocalClient, within};
use crate::host::data_dir::DataDir;
use crate::telemetry::health::{BreachStatus, NodeStatus};
use http::Method;
use passquorum_ad_sync::mirror::MirrorStatus;
use passquorum_domain::ports::{ClusterStatus, MemberRole, MemberStatus};
use passquorum_domain::projections::findings::{Finding, MemberHealth, Severity};
use passquorum_domain::projections::spare_voters::describe_spare_voters;
use passquorum_domain::projections::zones::ZoneLoss;
use passquorum_domain::state::controllers::EnforcementStatus;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_raft::PeerIdentity;
use serde::Deserialize;
use serde_json::json;
use std::fmt::Write as _;

pub(super) async fn run(args: &StatusArgs) -> Result<CliExitCode, CliError> {
    let data = data_dir(&args.output.local.dir)?;
    let client = LocalClient::new(data.clone());
    if args.watch {
        return watch::run(&client, &data, args).await.map(|()| CliExitCode::Success);
    }
    if args.ready {
        return check_ready(&client, args.output.json).await;
    }
    findings::refresh_notices(&client).await;
    let status = match findings::fetch_status(&client).await {
        Ok(status) => status,
        Err(error) => {
            let outage = NodeOutage::new(&data, &error);
            if args.output.json && !outage.findings.is_empty() {
                print_line(&outage.to_json())?;
            }
            let exit = if args.check { outage_exit_code(&error) } else { CliError::from(error).exit };
            return Err(CliError { exit, message: outage.to_text() });
        }
    };
    print_line(&if args.output.json { render_json(&status)? } else { render(&status, args.verbose) })?;
    if !args.output.json {
        // A DMZ node, or one that has just joined, has no configuration to show.
        let config = within(findings::CONFIG_TIMEOUT, client.get(first_steps::LOCAL_CONFIG_PATH)).await.ok();
        if let Some(step) = config.as_ref().and_then(first_steps::next_step) {
            print_line(&step.to_string())?;
        }
    }
    Ok(if args.check { check_exit_code(&status.findings) } else { CliExitCode::Success })
}

/// What is shown in place of the status of a node that does not answer.
struct NodeOutage {
    message: String,
    findings: Vec<Finding>,
}

impl NodeOutage {
    fn new(data: &DataDir, error: &ClientError) -> Self {
        let findings = findings::of_stopped_node(data, error, findings::STATUS_TIMEOUT);
        // The error advises a start, which a finding may forbid.
        let message =
            if findings.is_empty() { error.to_string() } else { "the node is not running".to_owned() };
        Self { message, findings }
    }

    fn to_text(&self) -> String {
        format!("{}{}", self.message, findings::render_list(&self.findings))
    }

    fn to_json(&self) -> String {
        json!({ "error": self.message, "findings": self.findings }).to_string()
    }
}

/// `--ready`. It fails with 1 only, since Docker reserves the exit code 2 of a health check.
async fn check_ready(client: &LocalClient, as_json: bool) -> Result<CliExitCode, CliError> {
    #[derive(Deserialize)]
    struct ReadinessResponse {
        reasons: Vec<String>,
    }
    let result =
        within(findings::STATUS_TIMEOUT, client.send_raw(Method::GET, "/ready", &[], Vec::new())).await;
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
fn outage_exit_code(error: &ClientError) -> CliExitCode {
    if error.is_outage() { CliExitCode::Critical } else { CliExitCode::Unknown }
}

/// The node's status as JSON, with the names for load balancers.
fn render_json(node_status: &NodeStatus) -> Result<String, CliError> {
    let mut status = serde_json::to_value(node_status)?;
    if let Some(status) = status.as_object_mut() {
        let shared = ROLE_PER_NETWORK.map(PeerIdentity::shared_name);
        status.insert("load_balancer_names".to_owned(), json!(shared));
    }
    Ok(status.to_string())
}

/// One internal role and one DMZ role.
const ROLE_PER_NETWORK: [NodeRole; 2] = [NodeRole::Voter, NodeRole::DmzLearner];

fn describe_mirror(mirror: &MirrorStatus) -> String {
    if matches!(mirror, MirrorStatus::Current { .. }) { "current".to_owned() } else { mirror.to_string() }
}

/// The lines that only `--verbose` shows.
fn render_details(node_status: &NodeStatus) -> String {
    let NodeStatus { cluster: status, mirror, points, site_certificate, .. } = node_status;
    let (mirror, points) = if status.level < FeatureLevel::FLOOR {
        ("paused".to_owned(), "paused".to_owned())
    } else {
        (describe_mirror(mirror), points.to_string())
    };
    let ClusterStatus { term, revision, level, .. } = status;
    let checked = status.checked.map_or_else(|| "nowhere".to_owned(), |index| index.to_string());
    let [inner, dmz] = ROLE_PER_NETWORK.map(PeerIdentity::shared_name);
    format!(
        "term {term}   configuration revision {revision}   feature level {level}\n\
         state checked to {checked}   mirror {mirror}   certificate for browsers ends {}\n\
         service connection points {points}\n\
         load balancers may check certificates for {inner}, in the DMZ for {dmz} (ops/haproxy/haproxy.cfg)\n",
        site_certificate.map_or_else(|| "?".to_owned(), format_date),
    )
}

fn render(node_status: &NodeStatus, is_verbose: bool) -> String {
    let NodeStatus { cluster: status, certificates, connected_voters, .. } = node_status;
    let leader = status.leader.map_or_else(|| "none".to_owned(), |leader| leader.to_string());
    let quorum = if status.quorum { "yes" } else { "NO" };
    let verdict = format!("{}\n{}", node_status.verdict, escape_controls(&node_status.evidence));
    let mut out = format!("{}\nleader {leader}   quorum {quorum}\n", verdict.trim_end());
    if is_verbose {
        out.push_str(&render_details(node_status));
    }
    let row = |[id, name, role, health, applied, lag, expiry, engine, address]: [&str; 9]| {
        let details = if is_verbose {
            format!(" {applied:>10} {lag:>8}  {expiry:<11}  {engine:<7}")
        } else {
            String::new()
        };
        format!("{id:>4}  {name:<20} {role:<8} {health:<15}{details}  {address}")
    };
    out.push_str(&row([
        "node",
        "name",
        "role",
        "standing",
        "applied",
        "lag",
        "certificate",
        "engine",
        "address",
    ]));
    for member in &status.members {
        let role = match member.role {
            MemberRole::Voter if member.leader => "leader",
            MemberRole::Voter => "voter",
            MemberRole::Learner => "learner",
        };
        let number = |value: Option<u64>| value.map_or_else(|| "?".to_owned(), |value| value.to_string());
        out.push('\n');
        out.push_str(&row([
            &member.id.to_string(),
            &member.name,
            role,
            MemberHealth::for_member(member, status).as_str(),
            &number(member.applied),
            &number(member.lag),
            &certificates.get(&member.id).map_or_else(|| "?".to_owned(), |end| format_date(*end)),
            &member.engine.map_or_else(|| "?".to_owned(), |engine| engine.to_string()),
            member_address(member, &status.members),
        ]));
        match member.joined_as {
            Some(NodeRole::SiteLearner) => out.push_str("  site learner"),
            Some(NodeRole::DmzLearner) => out.push_str("  DMZ node"),
            Some(NodeRole::Voter) | None => {}
        }
        if let Some(zone) = &member.placement.zone {
            let _ = write!(out, "  zone {zone}");
        }
        if member.placement.standby {
            out.push_str("  standby");
        }
        if member.placement.tie_breaker {
            out.push_str("  tie-breaker");
        }
    }
    let _ = write!(out, "\n{}", describe_spare_voters(status));
    if is_verbose || status.members.iter().any(|member| member.placement.zone.is_some()) {
        let _ = write!(out, "\n{}", ZoneLoss::from_members(&status.members).summary());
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
    out.push_str(&findings::render_list(&node_status.findings));
    out
}

/// The address that identifies a member: its site URL, or its host if all members share the URL of a load balancer.
fn member_address<'a>(member: &'a MemberStatus, members: &[MemberStatus]) -> &'a str {
    let shared = members.iter().filter(|other| other.site_url == member.site_url).count() > 1;
    if shared { &member.cluster_address } else { &member.site_url }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::projections::findings::FindingCode;

    /// A node's status with these members and further fields.
    fn node_status(members: &serde_json::Value, others: &serde_json::Value) -> NodeStatus {
        let mut answer = json!({
            "node": 1, "leader": 1, "term": 1, "revision": 0, "quorum": true, "checked": null, "clock_ahead_ms": null,
            "clock_fit": true, "takes_part": true, "level": 11, "members": members,
            "log": { "last": 0, "durable": 0, "snapshot": 0, "purged": 0 },
            "mirror": { "state": "off" }, "points": { "state": "off" }, "certificates": {}, "site_certificate": null,
        });
        let others = others.as_object().unwrap().clone();
        answer.as_object_mut().unwrap().extend(others);
        serde_json::from_value(answer).unwrap()
    }

    #[test]
    fn the_nodes_verdict_and_findings_are_printed() {
        let finding = json!({ "code": "bind-refused", "severity": "bad", "node": 2, "what": "Refused.",
            "impact": "No resets.", "remedy": "Enter it.", "diagnostic": "data\n52e" });
        let status =
            node_status(&json!([]), &json!({ "verdict": "Users cannot reset", "findings": [finding] }));
        let text = render(&status, false);
        assert!(!text.contains("term ") && render(&status, true).contains("term 1"), "{text}");
        let expected = "\nERROR: Refused. [bind-refused]\n    Affects node 2. No resets.\n    Diagnostic: data\\n52e\n    Enter it.";
        assert!(text.starts_with("Users cannot reset\nleader 1") && text.ends_with(expected), "{text}");
        assert_eq!(check_exit_code(&status.findings).code(), 2);
    }

    #[test]
    fn exit_code_follows_the_worst_finding() {
        let code = |severities: &[Severity]| {
            let finding =
                |severity| Finding::new(FindingCode::Other, "what", "remedy").with_severity(severity);
            check_exit_code(&severities.iter().copied().map(finding).collect::<Vec<_>>()).code()
        };
        assert_eq!([code(&[]), code(&[Severity::Note])], [0, 0]);
        assert_eq!(code(&[Severity::Warning, Severity::Note]), 1);
        assert_eq!(code(&[Severity::Bad, Severity::Warning]), 2);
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
        let shown = render(&node_status(&shared, &json!({})), false);
        for address in ["n1.corp.example:7400", "n2.corp.example:7400", "https://n3"] {
            assert!(shown.contains(address), "{shown}");
        }
        assert!(!shown.contains("https://pw.corp.example"), "{shown}");
    }
}

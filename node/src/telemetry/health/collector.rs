//! Writes to the board what follows from the node's status: readiness, the mirror, the state and known dates.

use super::{BreachStatus, NodeStatus, Readiness};
use crate::keys::ca::validity_of_pem;
use passquorum_ad_sync::mirror::MirrorStatus;
use passquorum_domain::ports::{ClusterStatus, Consensus, MemberStatus};
use passquorum_domain::projections::findings::{
    Finding, FindingCode, NODE_BEHIND_REMEDY, Severity, clock_finding, leader_unreachable_finding, node_label,
};
use passquorum_domain::projections::{expiries, tasks};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::health_report::{Expiry, ExpiryKind};
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use passquorum_sites_engine::locale::text_review;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

const BOARD_SOURCE: &str = "collector";
/// A start or an election causes conditions that end by themselves within this time.
const GRACE_PERIOD: Duration = Duration::from_secs(10);

pub(super) struct FindingCollector {
    aged_until: Instant,
    /// When each present condition began.
    start_times: BTreeMap<(FindingCode, Option<NodeId>), Instant>,
}

impl FindingCollector {
    pub(super) fn new() -> Self {
        Self { aged_until: Instant::now(), start_times: BTreeMap::new() }
    }

    pub(super) fn collect(
        &mut self,
        consensus: &dyn Consensus,
        status: &NodeStatus,
        readiness: &Readiness,
        now: Timestamp,
    ) {
        let board = consensus.board();
        let state = consensus.local_state();
        let cluster = &status.cluster;
        let elapsed_ms = u64::try_from(self.aged_until.elapsed().as_millis()).unwrap_or_default();
        self.aged_until += Duration::from_millis(elapsed_ms);
        board.advance(Span(elapsed_ms));
        board.set_ready(readiness.ready);
        let peers = board.peers();

        let mut dates = expiries::from_state(&state, now);
        let subject = Expiry::node_subject(cluster.node);
        dates.extend(status.site_certificate.map(|at| Expiry {
            kind: ExpiryKind::SiteCertificate,
            subject,
            at,
        }));
        dates.extend(ca_expiry(&state));
        board.set_expiries(BOARD_SOURCE, dates);

        let is_unreported = |member: &&MemberStatus| {
            member.id != cluster.node && member.is_responsive == Some(true) && !peers.contains_key(&member.id)
        };
        let mut conditions = mirror_findings(status);
        conditions.extend(readiness.codes.iter().filter_map(|code| readiness_finding(*code, cluster)));
        conditions.extend(cluster.members.iter().filter(is_unreported).map(unreported_finding));
        let (mut derived, mut own): (Vec<_>, Vec<_>) = self
            .debounce(conditions)
            .into_iter()
            .partition(|finding| finding.code == FindingCode::NodeNotReporting);
        own.extend(host_findings(status, now));
        board.set(BOARD_SOURCE, own);

        let dates =
            board.own().expiries.into_iter().chain(peers.into_values().flat_map(|report| report.expiries));
        if cluster.clock_fit {
            derived.extend(dates.filter_map(|expiry| expiries::expiring_finding(&expiry, &state, now)));
            derived.extend(expiries::expired_node_findings(&state, now));
        }
        // A DMZ node shows no diagnostics.
        if cluster.clock_fit && status.connected_voters.is_none() {
            derived.extend(state.backup_status().findings(now));
        }
        derived.extend(state_findings(&state, status));
        derived.extend(tasks::findings(&state, now));
        derived.extend(ca_rotation_finding(&state));
        board.set_derived(derived);
    }

    /// Within the grace period a condition is a note, or left out if the cluster's status shows it anyway.
    fn debounce(&mut self, conditions: Vec<Finding>) -> Vec<Finding> {
        let previous = std::mem::take(&mut self.start_times);
        let findings = conditions.into_iter().filter_map(|finding| {
            let key = (finding.code, finding.node);
            let started_at = previous.get(&key).copied().unwrap_or_else(Instant::now);
            self.start_times.insert(key, started_at);
            match finding.code {
                _ if started_at.elapsed() >= GRACE_PERIOD => Some(finding),
                FindingCode::LeaderUnreachable | FindingCode::ClockSkew | FindingCode::NodeNotReporting => {
                    None
                }
                _ => Some(finding.with_severity(Severity::Note)),
            }
        });
        findings.collect()
    }
}

fn readiness_finding(code: FindingCode, cluster: &ClusterStatus) -> Option<Finding> {
    let label = node_label(cluster, cluster.node);
    let (message, remedy) = match code {
        // A node that has a quorum should read that this one is cut off, not that the realm is down.
        FindingCode::NoQuorum => return Some(leader_unreachable_finding(cluster)),
        FindingCode::ClockSkew => return Some(clock_finding(cluster)),
        FindingCode::NodeStopping => {
            (format!("{label} was told to stop."), "Start it again when the work on its host is done.")
        }
        FindingCode::NoVoter => (
            format!("No ready voter is connected to {label}."),
            "Check that the voters run and are ready. Let the voters reach this node's cluster port. If the realm was recovered or \
             restored, stop this node and run passquorum node rejoin with a new token.",
        ),
        FindingCode::NotMember => (
            format!("{label} has not received its membership from the leader."),
            "Let the voters reach its cluster port. If passquorum node list on a voter lacks it, use passquorum node rejoin --force.",
        ),
        FindingCode::NodeBehind => (
            format!("{label} does not receive or store the leader's entries in time, so it is not ready."),
            NODE_BEHIND_REMEDY,
        ),
        FindingCode::KeysUnavailable => (
            format!("{label} does not have the realm's keys."),
            "It gets them from the leader. If this lasts while it is in sync, read its log, and replace it with passquorum node replace.",
        ),
        FindingCode::NotWelcomed => (
            format!("{label} waits for a majority of the voters to confirm its data."),
            "Start the voters that do not answer, or repair the network between them and this node.",
        ),
        _ => return None,
    };
    Some(Finding::new(code, message, remedy).on(cluster.node))
}

fn unreported_finding(member: &MemberStatus) -> Finding {
    let message = format!("{} (node {}) answers, but its findings are unknown.", member.name, member.id);
    let remedy = "Run passquorum doctor --check on its host.";
    Finding::new(FindingCode::NodeNotReporting, message, remedy).on(member.id)
}

fn mirror_findings(status: &NodeStatus) -> Vec<Finding> {
    const REMEDY: &str = "On a voter, passquorum status shows the reason as the diagnostic. If the service account lacks a right, grant it. If another realm \
        or program owns the container, remove it or name another. The leader tries again by itself.";
    // Without a quorum the leader does not try, so the directory is not to blame.
    if !status.cluster.quorum {
        return Vec::new();
    }
    let targets = [
        (&status.mirror, FindingCode::MirrorFailing, "The leader cannot write the mirror in the directory."),
        (
            &status.points,
            FindingCode::PointsFailing,
            "The leader cannot write the service connection points.",
        ),
    ];
    let findings = targets.into_iter().filter_map(|(status, code, message)| match status {
        MirrorStatus::Failing { error } => Some(Finding::new(code, message, REMEDY).with_diagnostic(error)),
        _ => None,
    });
    findings.collect()
}

fn state_findings(state: &RealmState, status: &NodeStatus) -> Vec<Finding> {
    let mut all = status.factors.clone();
    all.extend(state.config().into_iter().flat_map(|config| text_review::findings(&config.general)));
    all.extend(status.controllers.iter().flat_map(|domain| domain.findings()));
    all.extend(status.idle_policies.iter().map(|policy| {
        let message = format!("The policy {policy} served no users at the last count.");
        let remedy =
            "Run passquorum policy users to count again and to see which groups and OUs do not exist.";
        Finding::new(FindingCode::IdlePolicy, message, remedy).about(policy)
    }));
    if state.config().is_some_and(|config| config.policies.is_empty()) {
        let remedy = "Finish the set-up. On the first node, passquorum status names the next step.";
        all.push(Finding::new(
            FindingCode::SetupUnfinished,
            "The set-up is not finished: there is no policy yet.",
            remedy,
        ));
    }
    all
}

fn ca_expiry(state: &RealmState) -> Option<Expiry> {
    let at = validity_of_pem(&state.realm()?.authority)?.until;
    Some(Expiry { kind: ExpiryKind::CaCertificate, subject: "the CA".to_owned(), at })
}

fn ca_rotation_finding(state: &RealmState) -> Option<Finding> {
    let status = state.ca_status();
    if state.has_unresolved_ca_theft() && !status.stolen {
        let what = "A CA was reported as stolen, but no replacement with --stolen has been completed since.";
        let remedy = "Run passquorum key rotate-ca --stolen again.";
        return Some(Finding::new(FindingCode::CaRotation, what, remedy).with_severity(Severity::Warning));
    }
    let (what, remedy) = status.explain()?;
    let finding = Finding::new(FindingCode::CaRotation, what, remedy);
    Some(if status.stolen { finding.with_severity(Severity::Warning) } else { finding })
}

/// Problems of this node's certificates and of its list of breached passwords.
fn host_findings(status: &NodeStatus, now: Timestamp) -> Vec<Finding> {
    let mut all = early_certificate_findings(status, now);
    all.extend(expired_certificate_finding(status, now));
    if let Some(BreachStatus::Missing(reason)) = &status.breached_passwords {
        let message = "A policy refuses breached passwords, but this node cannot look them up. Users of that policy cannot choose a new password on this node.";
        let remedy = "Copy the list from another node, or create it with passquorum password breach build. If site.breached_passwords in node.toml \
            does not name it yet, set that and restart the node.";
        all.push(Finding::new(FindingCode::BreachListMissing, message, remedy).with_diagnostic(reason));
    }
    all.into_iter().map(|finding| finding.on(status.cluster.node)).collect()
}

fn expired_certificate_finding(status: &NodeStatus, now: Timestamp) -> Option<Finding> {
    const REMEDY: &str = "Put a valid certificate into site.certificate, and check this node's clock.";
    // The node's own certificate has a finding with another remedy. Certificates hold whole seconds.
    let own_expiry = status.certificates.get(&status.cluster.node).map(|at| at.0 / 1000);
    if status.site_certificate.is_some_and(|at| at < now && own_expiry != Some(at.0 / 1000)) {
        let message =
            "The certificate that this node presents has expired. Browsers and load balancers refuse it.";
        return Some(Finding::new(FindingCode::CertificateExpired, message, REMEDY));
    }
    let message = "The certificate in site.certificate has expired or is not valid yet, so the node keeps the one before it until it restarts.";
    status.site_certificate_unused.then(|| Finding::new(FindingCode::CertificateUnused, message, REMEDY))
}

fn early_certificate_findings(status: &NodeStatus, now: Timestamp) -> Vec<Finding> {
    const SITE_REMEDY: &str = "The node renews its own certificate as soon as the realm has a leader. If the certificate is your own, replace it.";
    const CA_REMEDY: &str = "Install keys/authority.crt of a voter there again. It is a newer certificate of the same CA and is already valid.";
    let certificates = [
        (status.site_certificate_valid_from, "site", "that this node presents", SITE_REMEDY),
        (status.ca_valid_from, "CA", "of the realm's CA", CA_REMEDY),
    ];
    let findings = certificates.into_iter().filter_map(|(valid_from, subject, label, remedy)| {
        let valid_from = valid_from.filter(|valid_from| now < *valid_from).map(utc::format)?;
        let message = format!(
            "The certificate {label} is valid only from {valid_from}, because the clock was ahead when it was issued. Browsers and load balancers refuse it \
             until then."
        );
        Some(Finding::new(FindingCode::CertificateNotYetValid, message, remedy).about(subject))
    });
    findings.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::telemetry::health::tests::status;
    use crate::telemetry::health::{NodeConditions, evaluate_readiness};
    use serde_json::{Value, json};

    fn status_with(fields: &Value) -> NodeStatus {
        let mut document = json!(status());
        document["mirror"] = json!({ "state": "off" });
        document["points"] = json!({ "state": "off" });
        document["certificates"] = json!({ "1": 1500 });
        document.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        serde_json::from_str(&document.to_string()).unwrap()
    }

    fn host_codes(fields: &Value) -> Vec<&'static str> {
        host_findings(&status_with(fields), Timestamp(5000))
            .iter()
            .map(|finding| finding.code.as_str())
            .collect()
    }

    #[test]
    fn each_problem_of_the_host_has_its_code() {
        for (fields, code) in [
            (json!({ "site_certificate": 4000 }), "certificate-expired"),
            (json!({ "site_certificate": 6000, "site_certificate_unused": true }), "certificate-unused"),
            (json!({ "site_certificate_begins": 6000 }), "certificate-not-yet-valid"),
            (
                json!({ "site_certificate_begins": 5000, "authority_begins": 6000 }),
                "certificate-not-yet-valid",
            ),
            (json!({ "breached_passwords": { "missing": "no file" } }), "breach-list-missing"),
        ] {
            assert_eq!(host_codes(&fields), [code]);
        }
    }

    #[test]
    fn a_missing_breach_list_has_a_remedy_beside_its_reason() {
        let status = status_with(&json!({ "breached_passwords": { "missing": "no file" } }));
        let finding = host_findings(&status, Timestamp(0)).remove(0);
        assert!(
            finding.remedy.contains("password breach build") && finding.diagnostic == "no file",
            "{finding:?}"
        );
    }

    #[test]
    fn a_lost_quorum_is_not_blamed_on_the_mirror() {
        let mut status = status_with(&json!({ "mirror": { "state": "failing", "error": "refused" } }));
        assert_eq!(mirror_findings(&status).len(), 1);
        status.cluster.quorum = false;
        assert!(mirror_findings(&status).is_empty());
    }

    #[test]
    fn an_expired_node_certificate_is_not_blamed_on_the_site() {
        assert!(host_codes(&json!({ "site_certificate": 1000 })).is_empty());
    }

    #[test]
    fn every_reason_for_not_being_ready_is_a_finding() {
        let cut_off =
            ClusterStatus { leader: None, quorum: false, takes_part: false, clock_fit: false, ..status() };
        let conditions = NodeConditions {
            probe_failure: Some("slow"),
            holds_key: false,
            is_draining: true,
            is_isolated: true,
        };
        for cluster in [cut_off, ClusterStatus { members: Vec::new(), ..status() }] {
            for code in evaluate_readiness(&cluster, conditions).codes {
                assert_eq!(readiness_finding(code, &cluster).unwrap().node, Some(cluster.node), "{code}");
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_condition_is_serious_only_after_the_grace_period() {
        let mut collector = FindingCollector::new();
        let mut severities = |codes: &[FindingCode]| -> Vec<Severity> {
            let conditions = codes.iter().map(|code| Finding::new(*code, "", "")).collect();
            collector.debounce(conditions).iter().map(|finding| finding.severity).collect()
        };
        let codes = [FindingCode::KeysUnavailable, FindingCode::LeaderUnreachable];
        for _ in 0..2 {
            assert_eq!(severities(&codes), [Severity::Note]);
            tokio::time::advance(GRACE_PERIOD).await;
            assert_eq!(severities(&codes), [Severity::Bad; 2]);
            assert!(severities(&[]).is_empty());
        }
    }
}

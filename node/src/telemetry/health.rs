//! The health of a node, and what load balancers request: `/live` and `/ready`.
//!
//! A node is ready if it [keeps up](Consensus::is_keeping_up) with the realm, holds the realm key if its role needs it, has reached the
//! floor, and is not stopping. A DMZ node keeps up only while a connected voter is ready.

mod change_log;
mod collector;

use crate::host::env::SystemClock;
use crate::keys::ca::{signer_of_pem, validity_of_pem};
use crate::keys::keyring::Keyring;
use crate::keys::site_tls::SiteTls;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};
use change_log::ChangeLog;
use collector::FindingCollector;
use http::StatusCode;
use passquorum_ad_sync::mirror::MirrorStatus;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{BreachList, CaFingerprint, Clock as _, ClusterStatus, Consensus};
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::projections::factors;
use passquorum_domain::projections::findings::{self, Assessment, Finding, FindingCode, VerdictState};
use passquorum_domain::projections::zones::ZoneLoss;
use passquorum_domain::rate_limit::RefusalCounters;
use passquorum_domain::state::instance::{Instance, NodeRole};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::sleep;

/// The answer to `/live`.
const ALIVE: &str = "alive\n";
const COLLECT_INTERVAL: Duration = Duration::from_secs(1);
const DISK_REASON: &str = "the disk hangs or fails (PQ-DISK-FAILED)";
const ROLLBACK_REASON: &str = "the voters were rolled back (PQ-ROLLED-BACK)";
const NO_READY_VOTER_REASON: &str = "no voter is ready (PQ-NO-VOTER)";

/// The sources from which the health of the node is determined.
pub struct HealthChecker {
    pub consensus: Arc<dyn Consensus>,
    pub keyring: Arc<Keyring>,
    pub role: NodeRole,
    mirror_status: watch::Receiver<MirrorStatus>,
    points_status: watch::Receiver<MirrorStatus>,
    refusals: Arc<RefusalCounters>,
    site_tls: Arc<SiteTls>,
    /// The list of breached passwords. DMZ nodes have none, because they do not change passwords
    /// themselves.
    breaches: Option<Arc<dyn BreachList>>,
    /// The voters that a DMZ node can reach. Other nodes have none.
    connected_voters: Option<watch::Receiver<BTreeSet<NodeId>>>,
    draining: AtomicBool,
    collector: Mutex<FindingCollector>,
}

/// The answer of `/status` and of `passquorum status --json`.
#[derive(Debug, Serialize, Deserialize)]
pub struct NodeStatus {
    #[serde(flatten)]
    pub cluster: ClusterStatus,
    /// The state of the mirror in the directory.
    pub mirror: MirrorStatus,
    /// The state of the service connection points.
    pub points: MirrorStatus,
    /// When the certificate of each node expires.
    pub certificates: BTreeMap<NodeId, Timestamp>,
    /// When the certificate for browsers expires.
    pub site_certificate: Option<Timestamp>,
    /// When the certificate for browsers becomes valid. A time in the future means that the clock was ahead when it
    /// was issued. The same is true of the next field.
    #[serde(rename = "site_certificate_begins", default, skip_serializing_if = "Option::is_none")]
    pub site_certificate_valid_from: Option<Timestamp>,
    /// Whether the files of `site.certificate` hold another one, which is not valid now.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub site_certificate_unused: bool,
    /// When the certificate of the realm's CA becomes valid.
    #[serde(rename = "authority_begins", default, skip_serializing_if = "Option::is_none")]
    pub ca_valid_from: Option<Timestamp>,
    /// The fingerprint by which other realms identify this one: the SHA-256 hash of its CA's certificate.
    #[serde(rename = "authority", default, skip_serializing_if = "Option::is_none")]
    pub ca_fingerprint: Option<CaFingerprint>,
    /// On a DMZ node: the connected voters.
    #[serde(rename = "lenders", default, skip_serializing_if = "Option::is_none")]
    pub connected_voters: Option<BTreeSet<NodeId>>,
    /// Whether this node can look up breached passwords. Missing on a DMZ node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub breached_passwords: Option<BreachStatus>,
    /// The names of the policies that served no users at the last count.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub idle_policies: Vec<String>,
    /// The domains whose controllers get the password rules.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub controllers: Vec<DomainControllers>,
    /// RADIUS servers and identity providers that prove less than they should.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub factors: Vec<Finding>,
    /// The findings of the whole realm, the worst first.
    #[serde(default)]
    pub findings: Vec<Finding>,
    /// Whether users can reset.
    #[serde(default)]
    pub verdict: String,
    /// What the verdict rests on.
    #[serde(default)]
    pub evidence: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone_loss: Option<ZoneLoss>,
}

/// Whether a node can look up breached passwords.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BreachStatus {
    /// It can, and the list has this many passwords.
    Known(u64),
    /// It cannot, for this reason, but no policy requires it.
    NotNeeded(String),
    /// It cannot, for this reason. Users whose policy requires it cannot choose a new password on this node.
    Missing(String),
}

#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct Readiness {
    ready: bool,
    reasons: Vec<&'static str>,
    #[serde(skip)]
    codes: Vec<FindingCode>,
}

impl HealthChecker {
    /// The health of a node that is not stopping.
    #[must_use]
    pub fn new(
        consensus: Arc<dyn Consensus>,
        keyring: Arc<Keyring>,
        role: NodeRole,
        [mirror_status, points_status]: [watch::Receiver<MirrorStatus>; 2],
        refusals: Arc<RefusalCounters>,
        site_tls: Arc<SiteTls>,
    ) -> Self {
        let draining = AtomicBool::new(false);
        Self {
            consensus,
            keyring,
            role,
            mirror_status,
            points_status,
            refusals,
            site_tls,
            breaches: None,
            connected_voters: None,
            draining,
            collector: Mutex::new(FindingCollector::new()),
        }
    }

    /// Adds the list of breached passwords of a node that changes passwords.
    #[must_use]
    pub fn with_breach_list(self, breaches: Arc<dyn BreachList>) -> Self {
        Self { breaches: Some(breaches), ..self }
    }

    /// Makes this the health of a DMZ node, which is ready only while it reaches a voter.
    #[must_use]
    pub fn with_connected_voters(self, voters: watch::Receiver<BTreeSet<NodeId>>) -> Self {
        Self { connected_voters: Some(voters), ..self }
    }

    /// Makes the node not ready, because it is about to stop.
    pub fn start_draining(&self) {
        self.draining.store(true, Ordering::Relaxed);
    }

    /// Whether the node is stopping and accepts nothing new.
    #[must_use]
    pub fn is_draining(&self) -> bool {
        self.draining.load(Ordering::Relaxed)
    }

    /// Whether the node should get requests, and if not, the reasons.
    #[must_use]
    pub fn readiness(&self) -> Readiness {
        self.readiness_in(&self.consensus.status())
    }

    fn readiness_in(&self, status: &ClusterStatus) -> Readiness {
        let conditions = NodeConditions {
            probe_failure: (!self.consensus.is_keeping_up()).then(|| {
                if self.consensus.is_rolled_back() {
                    ROLLBACK_REASON
                } else {
                    explain_failed_probe(status, &self.consensus.board())
                }
            }),
            holds_key: self.keyring.has_keys() || !self.role.holds_keys(),
            is_draining: self.is_draining(),
            is_isolated: self.connected_voters.as_ref().is_some_and(|voters| voters.borrow().is_empty()),
        };
        evaluate_readiness(status, conditions)
    }

    /// A node that is behind leaves steps to the other voters. Without a quorum it takes them, so that users read that reason.
    pub(crate) fn accepts_forwarded_steps(&self) -> bool {
        let is_behind = !self.consensus.is_keeping_up() && self.consensus.status().quorum;
        let is_below_floor = self.consensus.local_state().is_below_floor();
        self.keyring.has_keys() && !self.is_draining() && !is_behind && !is_below_floor
    }

    /// The status, after the board was brought up to date.
    #[must_use]
    pub fn status(&self) -> NodeStatus {
        self.status_with_verdict().0
    }

    pub(crate) fn status_with_verdict(&self) -> (NodeStatus, VerdictState) {
        let status = self.collect_findings();
        let Assessment { findings, verdict } = findings::assess(self.consensus.as_ref());
        let summary = verdict.state.summary().to_owned();
        (NodeStatus { verdict: summary, evidence: verdict.evidence, findings, ..status }, verdict.state)
    }

    /// Keeps the board up to date and logs changes of readiness, findings and verdict, until it is dropped.
    pub(crate) async fn run_collector(self: Arc<Self>) {
        let mut was_ready = false;
        let mut changes = ChangeLog::default();
        loop {
            let readiness = self.readiness_in(&self.collect_findings().cluster);
            if std::mem::replace(&mut was_ready, readiness.ready) != readiness.ready {
                tracing::info!("the node is {readiness}");
            }
            changes.update(&findings::assess(self.consensus.as_ref()));
            sleep(COLLECT_INTERVAL).await;
        }
    }

    fn collect_findings(&self) -> NodeStatus {
        let status = self.status_without_findings();
        let mut collector = self.collector.lock().unwrap_or_else(PoisonError::into_inner);
        collector.collect(
            self.consensus.as_ref(),
            &status,
            &self.readiness_in(&status.cluster),
            SystemClock.now(),
        );
        status
    }

    fn status_without_findings(&self) -> NodeStatus {
        let cluster = self.consensus.status();
        let state = self.consensus.local_state();
        let expiry = |instance: &Instance| Some((instance.id, state.certificate_expiry(instance.id)?));
        let ca = state.realm().map(|realm| realm.authority.as_str());
        let idle = state.config().map(|config| config.idle_policies(state.statistics())).unwrap_or_default();
        let site_validity = self.site_tls.validity();
        NodeStatus {
            idle_policies: idle.into_iter().map(|policy| policy.name.clone()).collect(),
            controllers: DomainControllers::from_state(&state),
            factors: factors::findings(&state),
            findings: Vec::new(),
            verdict: String::new(),
            evidence: String::new(),
            zone_loss: Some(ZoneLoss::from_members(&cluster.members)),
            cluster,
            mirror: self.mirror_status.borrow().clone(),
            points: self.points_status.borrow().clone(),
            certificates: state.instances().filter_map(expiry).collect(),
            site_certificate: site_validity.map(|validity| validity.until),
            site_certificate_unused: self.site_tls.has_unused_certificate(),
            site_certificate_valid_from: site_validity.map(|validity| validity.from),
            ca_valid_from: ca.and_then(validity_of_pem).map(|validity| validity.from),
            ca_fingerprint: ca.and_then(|ca| Some(signer_of_pem(ca).ok()?.fingerprint)),
            connected_voters: self.connected_voters.as_ref().map(|voters| voters.borrow().clone()),
            breached_passwords: self.breaches.as_ref().map(|list| breach_status(&**list, state.config())),
        }
    }

    /// The requests that this node refused because of a limit.
    pub(crate) fn refusals(&self) -> &RefusalCounters {
        &self.refusals
    }
}

fn breach_status(list: &dyn BreachList, config: Option<&Arc<RealmConfig>>) -> BreachStatus {
    let is_needed = || config.is_some_and(|config| config.refuses_breached());
    match list.count_entries() {
        Ok(count) => BreachStatus::Known(count),
        Err(error) if is_needed() => BreachStatus::Missing(error.to_string()),
        Err(error) => BreachStatus::NotNeeded(error.to_string()),
    }
}

impl Readiness {
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.ready
    }
}

impl fmt::Display for Readiness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.ready { f.write_str("ready") } else { write!(f, "not ready: {}", self.reasons.join("; ")) }
    }
}

#[derive(Clone, Copy)]
struct NodeConditions {
    /// Why the node does not keep up.
    probe_failure: Option<&'static str>,
    holds_key: bool,
    is_draining: bool,
    is_isolated: bool,
}

fn explain_failed_probe(status: &ClusterStatus, board: &FindingBoard) -> &'static str {
    let leader = status.leader.and_then(|leader| board.peers().remove(&leader));
    let own = status.members.iter().find(|member| member.id == status.node);
    if board.is_reported(FindingCode::DiskFailed, status.node) {
        DISK_REASON
    } else if leader.is_none_or(|report| report.unanswered.contains(&status.node))
        && status.leader != Some(status.node)
    {
        "the leader does not reach the node"
    } else if own.is_some_and(|member| member.lag != Some(0)) {
        "the node is behind the log"
    } else if own.is_some_and(|member| member.joined_as == Some(NodeRole::DmzLearner)) {
        NO_READY_VOTER_REASON
    } else {
        "reads or writes take too long"
    }
}

fn evaluate_readiness(status: &ClusterStatus, conditions: NodeConditions) -> Readiness {
    let NodeConditions { probe_failure, holds_key, is_draining, is_isolated } = conditions;
    let keeps_up = probe_failure.is_none();
    let is_member = status.members.iter().any(|member| member.id == status.node);
    let lacks_ready_voter = probe_failure == Some(NO_READY_VOTER_REASON);
    let is_rolled_back = probe_failure == Some(ROLLBACK_REASON);
    // Monitoring systems compare these texts, so they keep their words.
    let checks = [
        (is_draining, FindingCode::NodeStopping, "the node is stopping"),
        (is_isolated, FindingCode::NoVoter, "no voter can be reached (PQ-NO-VOTER)"),
        (lacks_ready_voter && status.quorum && !is_isolated, FindingCode::NoVoter, NO_READY_VOTER_REASON),
        (!keeps_up && status.leader.is_none(), FindingCode::NoQuorum, "no leader is known"),
        (!keeps_up && !status.quorum, FindingCode::NoQuorum, "no quorum stands behind the leader"),
        (!is_member, FindingCode::NotMember, "the node is not a member of the realm"),
        (
            (!keeps_up && status.quorum && !lacks_ready_voter && !is_rolled_back)
                || probe_failure == Some(DISK_REASON),
            FindingCode::NodeBehind,
            probe_failure.unwrap_or_default(),
        ),
        (is_rolled_back, FindingCode::RolledBack, ROLLBACK_REASON),
        (
            is_member && status.level < FeatureLevel::FLOOR,
            FindingCode::UpgradeUnfinished,
            "the realm's feature level is too low (PQ-UPGRADE-UNFINISHED)",
        ),
        (!holds_key, FindingCode::KeysUnavailable, "the realm key has not arrived"),
        (!status.takes_part, FindingCode::NotWelcomed, "the voters have not welcomed the node yet"),
        (
            !status.clock_fit,
            FindingCode::ClockSkew,
            "the clock is too far from the majority's (PQ-CLOCK-SKEW)",
        ),
    ];
    let (codes, reasons): (Vec<_>, Vec<_>) =
        checks.into_iter().filter(|(failed, ..)| *failed).map(|(_, code, reason)| (code, reason)).unzip();
    Readiness { ready: reasons.is_empty(), reasons, codes }
}

/// The health checks for load balancers. They are open to everyone and reveal nothing about the realm.
pub fn probe_router(health: Arc<HealthChecker>) -> Router {
    Router::new()
        .route("/live", get(|| async { ALIVE }))
        .route("/ready", get(show_readiness))
        .with_state(health)
}

async fn show_readiness(State(health): State<Arc<HealthChecker>>) -> Response {
    let readiness = health.readiness();
    let status = if readiness.ready { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    (status, Json(readiness)).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::ports::{LogPositions, MemberRole, MemberStatus};
    use passquorum_domain::types::ids::NodeId;

    pub(super) fn status() -> ClusterStatus {
        let member = MemberStatus {
            id: NodeId(1),
            placement: Default::default(),
            name: "one".to_owned(),
            role: MemberRole::Voter,
            joined_as: Some(NodeRole::Voter),
            cluster_address: "one:7400".to_owned(),
            leader: true,
            site_url: "https://one".to_owned(),
            applied: Some(10),
            lag: Some(0),
            is_responsive: None,
            is_stalled: false,
            engine: None,
        };
        ClusterStatus {
            node: NodeId(1),
            leader: Some(NodeId(1)),
            term: 2,
            revision: 3,
            quorum: true,
            checked: None,
            clock_ahead_ms: None,
            clock_fit: true,
            takes_part: true,
            state_bytes: 0,
            level: FeatureLevel::CURRENT,
            log: LogPositions::default(),
            members: vec![member],
        }
    }

    const SOUND: NodeConditions =
        NodeConditions { probe_failure: None, holds_key: true, is_draining: false, is_isolated: false };
    const BEHIND: NodeConditions = NodeConditions { probe_failure: Some("slow"), ..SOUND };

    #[test]
    fn a_node_is_ready_only_with_quorum_log_key_and_voters_and_no_stop_under_way() {
        assert!(evaluate_readiness(&status(), SOUND).ready);
        for (status, conditions, code) in [
            (ClusterStatus { quorum: false, ..status() }, BEHIND, FindingCode::NoQuorum),
            (status(), BEHIND, FindingCode::NodeBehind),
            (ClusterStatus { members: Vec::new(), ..status() }, SOUND, FindingCode::NotMember),
            (ClusterStatus { clock_fit: false, ..status() }, SOUND, FindingCode::ClockSkew),
            (ClusterStatus { takes_part: false, ..status() }, SOUND, FindingCode::NotWelcomed),
            (status(), NodeConditions { holds_key: false, ..SOUND }, FindingCode::KeysUnavailable),
            (status(), NodeConditions { is_draining: true, ..SOUND }, FindingCode::NodeStopping),
            (status(), NodeConditions { is_isolated: true, ..SOUND }, FindingCode::NoVoter),
            (
                status(),
                NodeConditions { probe_failure: Some(NO_READY_VOTER_REASON), ..SOUND },
                FindingCode::NoVoter,
            ),
        ] {
            let readiness = evaluate_readiness(&status, conditions);
            assert_eq!((readiness.ready, readiness.codes), (false, vec![code]));
        }
    }

    #[test]
    fn each_cause_of_a_failed_probe_has_its_own_reason() {
        let board = FindingBoard::default();
        let mut status = status();
        assert_eq!(explain_failed_probe(&status, &board), "reads or writes take too long");
        status.members[0].joined_as = Some(NodeRole::DmzLearner);
        assert_eq!(explain_failed_probe(&status, &board), NO_READY_VOTER_REASON);
        status.members[0].lag = Some(5);
        assert_eq!(explain_failed_probe(&status, &board), "the node is behind the log");
        status.leader = Some(NodeId(2));
        assert_eq!(explain_failed_probe(&status, &board), "the leader does not reach the node");
        board.set("test", vec![Finding::new(FindingCode::DiskFailed, "", "").on(status.node)]);
        assert_eq!(explain_failed_probe(&status, &board), DISK_REASON);
    }

    #[test]
    fn a_missing_leader_counts_only_once_the_probe_fails() {
        let election = ClusterStatus { leader: None, quorum: false, ..status() };
        assert!(evaluate_readiness(&election, SOUND).ready);
        assert!(evaluate_readiness(&election, BEHIND).reasons.contains(&"no leader is known"));
    }
}

//! Transfers leadership from a voter that cannot do the leader's work to one that can, and reports a node that the others
//! cannot reach. Raft notices neither: such a leader still sends its heartbeats.

use crate::realm::gateway::reaches_more;
use passquorum_domain::ports::{Consensus as _, MembershipAdmin as _};
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::health_report::HealthReport;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::Cluster;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// The times below count rounds, so that a host that was frozen does not act on old reports.
const ROUND: Duration = Duration::from_secs(1);
const FAULT_ROUNDS: u32 = 10;
/// Longer than the period of the probes: when a directory fails for all, some node is the first to notice.
const DIRECTORY_ROUNDS: u32 = 40;
const COOLDOWN_ROUNDS: u32 = 60;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum HandoverReason {
    InboundBlocked,
    KeysOrFiles,
    Directory,
}

/// What a node knows of itself and of the voters.
struct VoterReports {
    node: NodeId,
    own: HealthReport,
    /// The other voters that report.
    others: BTreeMap<NodeId, HealthReport>,
    /// How many other voters there are.
    other_count: usize,
}

/// Whether a node says of itself that it has one of these findings.
fn has_finding(node: NodeId, report: &HealthReport, codes: &[FindingCode]) -> bool {
    report.findings.iter().any(|finding| finding.node == Some(node) && codes.contains(&finding.code))
}

impl VoterReports {
    fn read(cluster: &Cluster) -> Self {
        let node = cluster.node_id();
        let board = cluster.board();
        let mut voters = cluster.progress().voters;
        voters.remove(&node);
        let mut others = board.peers();
        others.retain(|peer, _| voters.contains(peer));
        Self { node, own: board.own(), others, other_count: voters.len() }
    }

    /// How many voters answer this node, but call it in vain.
    fn blocked_callers(&self) -> usize {
        let answering = self.others.iter().filter(|(peer, _)| !self.own.unanswered.contains(*peer));
        answering.filter(|(_, report)| report.unanswered.contains(&self.node)).count()
    }

    /// A voter that would lead better than this one.
    fn successor(&self) -> Option<(NodeId, HandoverReason)> {
        const BROKEN: [FindingCode; 3] =
            [FindingCode::KeysUnavailable, FindingCode::FileDamaged, FindingCode::DiskFailed];
        const UNFIT: [FindingCode; 3] =
            [FindingCode::InboundBlocked, FindingCode::NodeStopping, FindingCode::ClockSkew];
        // The others must be a quorum by themselves, since no candidate can ask this node for its vote.
        let reason = if self.blocked_callers() * 2 > self.other_count + 1 {
            HandoverReason::InboundBlocked
        } else if has_finding(self.node, &self.own, &BROKEN) {
            HandoverReason::KeysOrFiles
        } else {
            HandoverReason::Directory
        };
        let (peer, _) = self.others.iter().find(|&(&peer, report)| {
            let is_better = match reason {
                // No follower of such a leader is ready.
                HandoverReason::InboundBlocked => true,
                HandoverReason::KeysOrFiles => report.ready && !reaches_more(&self.own, report),
                HandoverReason::Directory => report.ready && reaches_more(report, &self.own),
            };
            is_better
                && !self.own.unanswered.contains(&peer)
                && !has_finding(peer, report, &BROKEN)
                && !has_finding(peer, report, &UNFIT)
        })?;
        Some((*peer, reason))
    }
}

fn inbound_blocked(node: NodeId) -> Finding {
    let what = format!("Node {node} reaches the other voters, but they cannot connect to it.");
    let remedy = "Open its cluster port for incoming connections in the firewall, and check that its cluster address leads to it.";
    Finding::new(FindingCode::InboundBlocked, what, remedy).on(node)
}

pub(crate) async fn run(cluster: Arc<Cluster>) {
    let node = cluster.node_id();
    let mut blocked_rounds = 0_u32;
    let mut unfit_rounds = 0_u32;
    let mut cooldown = 0_u32;
    loop {
        sleep(ROUND).await;
        let reports = VoterReports::read(&cluster);
        let is_blocked = reports.blocked_callers() * 2 > reports.other_count;
        blocked_rounds = if is_blocked { blocked_rounds.saturating_add(1) } else { 0 };
        let finding = (blocked_rounds >= FAULT_ROUNDS).then(|| inbound_blocked(node));
        cluster.board().set("handover", finding.into_iter().collect());

        cooldown = cooldown.saturating_sub(1);
        let is_leader = cluster.leadership().borrow().leader == Some(node);
        let Some((successor, reason)) = reports.successor().filter(|_| is_leader) else {
            unfit_rounds = 0;
            continue;
        };
        unfit_rounds = unfit_rounds.saturating_add(1);
        let patience = if reason == HandoverReason::Directory { DIRECTORY_ROUNDS } else { FAULT_ROUNDS };
        if unfit_rounds >= patience && cooldown == 0 {
            cooldown = COOLDOWN_ROUNDS;
            tracing::warn!(%successor, ?reason, "this node cannot do the leader's work; transferring leadership");
            if let Err(error) = cluster.transfer_leader(Some(successor), Actor::Realm).await {
                tracing::warn!(%error, "this node has not seen the transfer of leadership succeed");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::types::ids::ConnectionId;

    fn reaching(reach: &[bool]) -> HealthReport {
        let connections = (0..).map(|number| ConnectionId(uuid::Uuid::from_u128(number)));
        HealthReport {
            ready: true,
            reach: connections.zip(reach.iter().copied()).collect(),
            ..HealthReport::default()
        }
    }

    /// The successor of node 1. The other voters are numbered from 2.
    fn successor(own: HealthReport, others: Vec<HealthReport>) -> Option<u64> {
        let other_count = others.len();
        let others = (2..).map(NodeId).zip(others).collect();
        VoterReports { node: NodeId(1), own, others, other_count }.successor().map(|(node, _)| node.0)
    }

    #[test]
    fn a_leader_without_a_directory_yields_only_to_a_voter_that_reaches_more() {
        let with = |other| successor(reaching(&[true, false]), vec![other]);
        assert_eq!(with(reaching(&[true, true])), Some(2));
        assert_eq!(with(reaching(&[true, false])), None);
        assert_eq!(with(reaching(&[false, true])), None);
        assert_eq!(with(reaching(&[])), None);
        assert_eq!(with(HealthReport { ready: false, ..reaching(&[true, true]) }), None);
    }

    #[test]
    fn a_leader_with_a_damaged_file_yields_to_a_sound_voter() {
        let damaged = |node| HealthReport {
            findings: vec![Finding::new(FindingCode::FileDamaged, "", "").on(NodeId(node))],
            ..reaching(&[true])
        };
        assert_eq!(successor(damaged(1), vec![damaged(2), reaching(&[true])]), Some(3));
        assert_eq!(successor(damaged(1), vec![damaged(2), reaching(&[false])]), None);
        assert_eq!(successor(reaching(&[true]), vec![damaged(2), reaching(&[true])]), None);
    }

    #[test]
    fn an_unreachable_leader_yields_only_if_the_others_can_elect_without_it() {
        let blocked = || HealthReport { unanswered: [NodeId(1)].into(), ..HealthReport::default() };
        assert_eq!(successor(reaching(&[]), vec![blocked(), blocked()]), Some(2));
        assert_eq!(successor(reaching(&[]), vec![blocked(), reaching(&[])]), None);
        assert_eq!(successor(reaching(&[]), vec![blocked()]), None);
    }
}

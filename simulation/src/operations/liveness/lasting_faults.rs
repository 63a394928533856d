//! The faults that stay in a test of liveness, and the majorities that they leave.

use crate::admission::CHECK_INTERVAL;
use crate::context::node::SimulatedNode;
use crate::context::{FaultOrder, SimContext};
use crate::link_pattern::LinkPattern;
use itertools::Itertools as _;
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::types::finding::{Effect, Finding, FindingCode};
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::engine::WriteFault;
use rand::RngExt as _;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// A node reports a hung disk after this time.
const REPORT_DELAY: Duration = Duration::from_secs(5);
const HUNG_DISK_LATENCY: Duration = Duration::from_secs(3600);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum NodeFault {
    Stopped,
    HungDisk,
    FullDisk,
}

#[derive(Debug, Default)]
pub(super) struct LastingFaults {
    cuts: Vec<(NodeId, NodeId)>,
    /// The first cannot connect to the second, which can connect to it.
    blocked: Vec<(NodeId, NodeId)>,
    nodes: BTreeMap<NodeId, NodeFault>,
}

impl LastingFaults {
    pub(super) fn from_pattern(
        pattern: &LinkPattern,
        voters: &BTreeSet<NodeId>,
        leader: Option<NodeId>,
    ) -> Self {
        let places = voters.iter().copied().sorted_by_key(|voter| Some(*voter) != leader).collect_vec();
        let pair = |&(a, b): &(usize, usize)| Some((*places.get(a)?, *places.get(b)?));
        Self { cuts: pattern.cuts.iter().filter_map(pair).collect(), ..Self::default() }
    }

    /// Most draws spare one majority, since faults at random would rarely leave any.
    pub(super) fn draw(
        rng: &mut SmallRng,
        nodes: &[Arc<SimulatedNode>],
        memberships: &[BTreeSet<NodeId>],
    ) -> Self {
        let mut faults = Self::default();
        let majorities = faults.working_majorities(nodes, memberships).into_iter().min_set_by_key(Vec::len);
        let spared = majorities.choose(rng).filter(|_| rng.random_bool(0.8)).cloned().unwrap_or_default();
        for [a, b] in nodes.iter().map(|node| node.id).array_combinations() {
            match rng.random_range(0..6) {
                _ if spared.contains(&a) && spared.contains(&b) => {}
                0 | 1 => faults.cuts.push((a, b)),
                2 => faults.blocked.push((a, b)),
                3 => faults.blocked.push((b, a)),
                _ => {}
            }
        }
        for node in nodes.iter().filter(|node| !spared.contains(&node.id)) {
            let kinds = [NodeFault::Stopped, NodeFault::HungDisk, NodeFault::FullDisk];
            faults.nodes.extend(kinds.get(rng.random_range(0..6)).map(|kind| (node.id, *kind)));
        }
        faults
    }

    /// The groups that can write and reach one another, and are a majority of each membership.
    pub(super) fn working_majorities(
        &self,
        nodes: &[Arc<SimulatedNode>],
        memberships: &[BTreeSet<NodeId>],
    ) -> Vec<Vec<NodeId>> {
        let is_linked = |group: &Vec<NodeId>| {
            !self.cuts.iter().chain(&self.blocked).any(|(a, b)| group.contains(a) && group.contains(b))
        };
        let is_majority = |group: &Vec<NodeId>| {
            memberships
                .iter()
                .all(|voters| group.iter().filter(|id| voters.contains(id)).count() > voters.len() / 2)
        };
        let writable = nodes.iter().map(|node| node.id).filter(|id| !self.nodes.contains_key(id));
        writable.powerset().filter(is_linked).filter(is_majority).collect()
    }

    /// Returns when the nodes have reported their disks.
    pub(super) async fn begin(&self, stage: &SimContext) {
        stage.order(FaultOrder::Cut(self.cuts.clone()));
        for (from, to) in self.blocked.iter().filter_map(|(from, to)| stage.node(*from).zip(stage.node(*to)))
        {
            from.net.blocked().insert(SimulatedNode::address_of(&to.host));
            drop(from.run_job(|ports| async move { ports.credentials.tls.close_connections() }));
        }
        for (node, fault) in self.faulty_nodes(stage) {
            match fault {
                NodeFault::Stopped => stage.order(FaultOrder::PowerOff(node.id)),
                NodeFault::HungDisk => node.disk().raft.set_latency(HUNG_DISK_LATENCY),
                NodeFault::FullDisk => node.disk().raft.refuse_writes(Some(WriteFault::DiskFull)),
            }
        }
        sleep(REPORT_DELAY).await;
        for (node, fault) in self.faulty_nodes(stage) {
            let finding = match fault {
                NodeFault::Stopped => continue,
                NodeFault::HungDisk => Finding::new(FindingCode::DiskFailed, "", ""),
                NodeFault::FullDisk => {
                    Finding::new(FindingCode::DiskLow, "", "").with_effect(Effect::StopsWrites)
                }
            };
            drop(node.run_job(|ports| async move {
                ports.cluster.board().set("disk", vec![finding.on(ports.node)])
            }));
        }
    }

    /// Leaves the cuts and the stopped nodes to the end of all faults. A write that hangs ends only with its process.
    pub(super) async fn end(&self, stage: &SimContext) {
        stage.nodes().iter().for_each(|node| node.net.blocked().clear());
        for (node, _) in self.faulty_nodes(stage) {
            stage.order(FaultOrder::PowerOff(node.id));
            sleep(CHECK_INTERVAL).await;
            node.disk().raft.set_latency(stage.plan.disk_latency);
            node.disk().raft.refuse_writes(None);
        }
    }

    fn faulty_nodes(&self, stage: &SimContext) -> Vec<(Arc<SimulatedNode>, NodeFault)> {
        self.nodes.iter().filter_map(|(id, fault)| Some((stage.node(*id)?, *fault))).collect()
    }
}

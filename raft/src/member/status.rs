//! The cluster as this node sees it: its own metrics if it leads, otherwise the leader's last report.

use crate::member::{LeaderLocation, Member};
use crate::transport::request::PeerRequestKind;
use crate::wire::{EmptyMessage, LeaderReport};
use openraft::rt::WatchReceiver as _;
use passquorum_domain::ports::{ClusterStatus, Leadership, LogPositions, MemberRole, MemberStatus};
use passquorum_domain::types::finding::FindingCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_types::LogId;
use std::collections::BTreeMap;
use std::sync::Weak;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

/// How often a follower asks the leader for a report.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// An older report says nothing about the quorum. The limit is long enough that a slow answer or a new connection
/// does not make a node unready, which would send users away although it can serve them.
const MAX_REPORT_AGE: Duration = Duration::from_secs(3);
/// A member that has lacked an entry for this long does not keep up. It shows within about twice this time.
const MAX_ENTRY_DELAY: Duration = Duration::from_secs(3);

/// The leader's report, and when it arrived.
#[derive(Debug, Clone)]
pub(crate) struct ReceivedReport {
    at: Instant,
    leader: NodeId,
    report: LeaderReport,
    due: DueEntries,
}

/// Follows the end of one leader's log with a delay.
#[derive(Debug, Clone, Copy)]
struct DueEntries {
    /// Every member should have the entries up to this one.
    index: u64,
    /// The end of the log at `sampled_at`.
    next_index: u64,
    sampled_at: Instant,
}

/// Asks the leader regularly, and a new leader at once, as long as the member lives.
pub(crate) async fn poll_leader(member: Weak<Member>) {
    let Some(leadership) = member.upgrade().map(|member| member.leadership.clone()) else { return };
    let poll = || {
        let member = member.upgrade();
        async move {
            member?.fetch_leader_report().await;
            Some(())
        }
    };
    poll_repeatedly(leadership, poll).await;
}

/// Repeats the request until there is no leader or leadership is no longer published. After a change of leadership,
/// the request to the old leader is dropped.
async fn poll_repeatedly<F>(mut leadership: watch::Receiver<Leadership>, poll: impl Fn() -> F)
where
    F: Future<Output = Option<()>>,
{
    loop {
        let round = async {
            poll().await?;
            sleep(POLL_INTERVAL).await;
            Some(())
        };
        tokio::select! {
            biased;
            changed = leadership.changed() => if changed.is_err() { return },
            alive = round => if alive.is_none() { return },
        }
    }
}

impl Member {
    async fn fetch_leader_report(&self) {
        // The time of the request, since the report may be as old as that.
        let at = Instant::now();
        match self.leader_location() {
            LeaderLocation::Local => self.store_report(at, self.node, self.leader_report()),
            LeaderLocation::Remote { node, address } => {
                let response = self
                    .peer(node, address)
                    .send(PeerRequestKind::Report, &EmptyMessage, MAX_REPORT_AGE)
                    .await;
                self.store_report(at, node, response.unwrap_or(None));
            }
            LeaderLocation::Unknown => {}
        }
    }

    fn store_report(&self, at: Instant, leader: NodeId, report: Option<LeaderReport>) {
        let Some(report) = report else { return };
        self.update_trust(leader, report.quorum);
        let due = match self.due_entries(report.term) {
            Some(due) if at < due.sampled_at + MAX_ENTRY_DELAY => due,
            earlier => DueEntries {
                index: earlier.map_or(0, |due| due.next_index),
                next_index: report.last_log,
                sampled_at: Instant::now(),
            },
        };
        self.last_report.send_replace(Some(ReceivedReport { at, leader, report, due }));
    }

    fn update_trust(&self, leader: NodeId, has_quorum: bool) {
        // Too few writable voters are no fault of the leader, which may hear last that their disks work again.
        if has_quorum || !self.is_writable_majority(self.node, |_| true) {
            self.leader_contact.renew_trust();
        } else if self.board.unwritable_nodes().contains(&leader) {
            self.leader_contact.end_trust();
        }
    }

    /// The rule for a quorum: the leader can write, and so can a majority of the voters that are present. A voter with a hung disk
    /// still answers heartbeats, and an idle realm writes nothing, so the nodes' findings say who can write.
    fn is_writable_majority(&self, leader: NodeId, is_present: impl Fn(NodeId) -> bool) -> bool {
        let unwritable = self.board.unwritable_nodes();
        if unwritable.is_empty() {
            return true;
        }
        let groups = self.metrics.borrow_watched().membership_config.get_joint_config().clone();
        let counts = |voter: &NodeId| !unwritable.contains(voter) && is_present(*voter);
        !unwritable.contains(&leader)
            && groups
                .iter()
                .all(|group| group.iter().copied().map(NodeId).filter(counts).count() > group.len() / 2)
    }

    fn due_entries(&self, term: u64) -> Option<DueEntries> {
        self.last_report
            .borrow()
            .as_ref()
            .filter(|received| received.report.term == term)
            .map(|received| received.due)
    }

    /// This leader's report, or `None` if another node leads.
    pub(crate) fn leader_report(&self) -> Option<LeaderReport> {
        if !matches!(self.leader_location(), LeaderLocation::Local) {
            return None;
        }
        let is_present =
            |voter| voter == self.node || self.has_answered_within(voter, self.tuning.election_max * 2);
        let quorum = self.has_quorum() && self.is_writable_majority(self.node, is_present);
        let metrics = self.metrics.borrow_watched();
        let replication = metrics.replication.as_ref()?;
        let members =
            replication.iter().map(|(id, matched)| (NodeId(*id), matched.map(|log| log.index))).collect();
        let last_log = metrics.last_log_index.unwrap_or(0);
        Some(LeaderReport { term: metrics.current_term, quorum, last_log, members })
    }

    pub(crate) fn status(&self) -> ClusterStatus {
        // A leader that cannot store its successor's vote stays in Raft's state of a leader.
        let is_deposed = self.board.is_reported(FindingCode::DiskFailed, self.node) && !self.has_quorum();
        let leader = self.leadership.borrow().leader.filter(|leader| *leader != self.node || !is_deposed);
        let (report, fresh) = match self.leader_report().filter(|_| !is_deposed) {
            Some(report) => (Some(report), true),
            None => {
                match self
                    .last_report
                    .borrow()
                    .as_ref()
                    .filter(|received| Some(received.leader) == leader && received.leader != self.node)
                {
                    Some(received) => {
                        (Some(received.report.clone()), received.at.elapsed() <= MAX_REPORT_AGE)
                    }
                    None => (None, false),
                }
            }
        };
        let published = self.published.borrow().clone();
        let state = published.machine.state();
        let applied = published.last_applied.map(|id| id.index);
        let matched: BTreeMap<NodeId, Option<u64>> =
            report.iter().flat_map(|report| report.members.iter().copied()).collect();
        let last_log = report.as_ref().filter(|_| fresh).map(|report| report.last_log);
        let due = report.as_ref().filter(|_| fresh).and_then(|report| self.due_entries(report.term));
        let unwritable = self.board.unwritable_nodes();
        let clock = *self.integrity.clock.borrow();
        let index = |id: Option<LogId>| id.map_or(0, |id| id.index);
        let metrics = self.metrics.borrow_watched();
        let groups = metrics.membership_config.membership().get_joint_config();
        let responsive = self.integrity.responsive.borrow().clone();
        let members = state.instances().filter(|instance| !instance.is_removed()).map(|instance| {
            let id = instance.id;
            let reached = if id == self.node { applied } else { matched.get(&id).copied().flatten() };
            // While the voters are changing, a node counts as a voter only if it is one before and after the change.
            let is_voter = groups.iter().all(|group| group.contains(&id.0));
            MemberStatus {
                id,
                name: instance.name.clone(),
                placement: state.placement(id),
                role: if is_voter { MemberRole::Voter } else { MemberRole::Learner },
                joined_as: Some(instance.role),
                cluster_address: instance.cluster_address.clone(),
                leader: leader == Some(id),
                site_url: instance.site_url.clone(),
                applied: reached,
                lag: last_log.zip(reached).map(|(last, reached)| last.saturating_sub(reached)),
                is_stalled: due.zip(reached).is_some_and(|(due, reached)| reached < due.index)
                    || unwritable.contains(&id),
                is_responsive: responsive.get(&id).copied(),
                engine: if id == self.node {
                    self.own_engine()
                } else {
                    self.engines.borrow().get(&id).copied().flatten()
                },
            }
        });
        ClusterStatus {
            node: self.node,
            leader,
            term: metrics.current_term,
            revision: state.config().map_or(0, |config| config.revision.0),
            level: state.level(),
            state_bytes: published.machine.bytes(),
            quorum: self.integrity.is_serving()
                && fresh
                && report.as_ref().is_some_and(|report| report.quorum),
            checked: *self.integrity.verified_index.borrow(),
            clock_ahead_ms: clock.offset_ms,
            clock_fit: clock.is_in_sync,
            takes_part: self.integrity.gate().is_open(),
            log: LogPositions {
                last: index(self.durable.last_appended()),
                durable: index(self.durable.last_durable()),
                snapshot: index(metrics.snapshot),
                purged: index(metrics.purged),
            },
            members: members.collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;
    use tokio::time::timeout;

    #[tokio::test(start_paused = true)]
    async fn new_leader_is_queried_despite_a_hanging_request() {
        let (elected, leadership) = watch::channel(Leadership { leader: Some(NodeId(1)), term: 1 });
        let known = leadership.clone();
        let started_at = Instant::now();
        let queried = RefCell::new(Vec::new());
        let follow = poll_repeatedly(leadership, || async {
            let leader = known.borrow().leader?;
            queried.borrow_mut().push((leader, started_at.elapsed()));
            if leader == NodeId(1) { std::future::pending().await } else { Some(()) }
        });
        let elect = async {
            sleep(2 * POLL_INTERVAL).await;
            elected.send_replace(Leadership { leader: Some(NodeId(2)), term: 2 });
            sleep(POLL_INTERVAL + POLL_INTERVAL / 2).await;
            drop(elected);
        };
        timeout(10 * POLL_INTERVAL, async { tokio::join!(follow, elect) })
            .await
            .expect("it ends with the member");
        let at = |leader, polls: u32| (NodeId(leader), polls * POLL_INTERVAL);
        assert_eq!(queried.into_inner(), [at(1, 0), at(2, 2), at(2, 3)]);
    }
}

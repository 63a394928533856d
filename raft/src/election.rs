//! Decides when this node starts an election.
//!
//! A voter waits for the leader for a random time between the two election times. If it hears nothing, it first holds a
//! pre-vote: it asks the other voters whether they miss the leader too, and whether its log is complete enough for their vote.
//! It opens a new term only with a majority. So a node that cannot reach a majority, or comes back from a partition to a
//! healthy leader, changes nothing.
//!
//! If the leader is only silent, the node waits the whole time. If the leader's address refuses connections, the
//! leader is dead. Then the node starts an election as soon as the lease is over during which no voter grants a vote.
//! A small random delay prevents two followers from starting at the same time.
//!
//! A leader that is heard, but reports no quorum or cannot be asked for its report, loses its voters' trust. Those that reach
//! one another and can write then elect another leader. The old one does not have to act, so this holds whatever is wrong with it.
//!
//! A leader whose disk writes are stalled for the longest election time stops its heartbeats, so that the voters elect another
//! one. openraft would continue, since it does not wait for the leader's disk. Without heartbeats the leader soon loses its
//! quorum, and answers no reads either.
//!
//! Learners never start an election. Time and randomness come from the runtime and from [`random`], so that a
//! simulation can repeat a run.

pub(crate) mod leadership;
mod tie_breaker;
mod transfer;
mod voting;

use crate::member::Member;
use crate::member::tuning::RaftTuning;
use crate::transport::request::PeerRequestKind;
use crate::types::random;
use crate::wire::{PreVoteRequest, PreVoteResponse};
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use openraft::ServerState;
use openraft::rt::WatchReceiver as _;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_types::LogId;
use std::collections::BTreeSet;
use std::sync::Weak;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, sleep_until, timeout_at};

const MAX_BACK_OFF_FACTOR: u32 = 4;

/// When this node starts an election after the last contact with a leader.
struct ElectionTimer {
    since: Instant,
    /// If the leader is silent.
    silent_deadline: Instant,
    /// If the leader is dead.
    dead_deadline: Instant,
    is_leader_dead: bool,
    started_terms: u32,
}

impl ElectionTimer {
    fn new(member: &Member, since: Instant) -> Self {
        let tuning = &member.tuning;
        let silent_deadline = if member.is_only_voter() && !member.is_candidate() {
            // There is no leader to wait for.
            since
        } else {
            since + random_duration(tuning.election_min, tuning.election_max)
        };
        let dead_deadline =
            since + tuning.lease() + random_duration(tuning.heartbeat / 8, tuning.heartbeat / 2);
        Self { since, silent_deadline, dead_deadline, is_leader_dead: false, started_terms: 0 }
    }

    /// The time for the next election.
    fn deadline(&self) -> Instant {
        if self.is_leader_dead { self.dead_deadline } else { self.silent_deadline }
    }

    /// Delays the next attempt by a random time, so that two nodes which tried at once do not collide again. A
    /// pre-vote alone has no effect on others and may be repeated soon.
    fn back_off(&mut self, member: &Member, started_term: bool) {
        let RaftTuning { heartbeat, election_min, .. } = member.tuning;
        let span = if started_term {
            // A vote from a slow disk counts only if it arrives before the next term.
            self.started_terms = self.started_terms.saturating_add(1);
            random_duration(election_min / 2, election_min) * self.started_terms.min(MAX_BACK_OFF_FACTOR)
        } else {
            random_duration(heartbeat / 2, heartbeat)
        };
        let next = Instant::now() + span;
        (self.silent_deadline, self.dead_deadline) = (next, next);
    }
}

/// A random time between `min` and `max`.
fn random_duration(min: Duration, max: Duration) -> Duration {
    min + (max.saturating_sub(min)).mul_f64(random())
}

/// Watches the leader as long as the member lives.
pub(crate) async fn run(member: Weak<Member>) {
    let mut timer: Option<ElectionTimer> = None;
    let mut disk = DiskWatchdog { since: Instant::now(), durable: None };
    loop {
        let wake = {
            let Some(member) = member.upgrade() else { return };
            let now = Instant::now();
            disk.observe(&member);
            if member.may_campaign() {
                let last = member.leader_contact.last_trusted();
                let timer = match &mut timer {
                    Some(timer) if timer.since == last => timer,
                    old => old.insert(ElectionTimer::new(&member, last)),
                };
                let overdue = last + member.tuning.heartbeat * 3 / 2;
                if now >= timer.deadline() {
                    let started_term = member.campaign().await;
                    timer.back_off(&member, started_term);
                    timer.deadline()
                } else if timer.is_leader_dead {
                    timer.deadline()
                } else if now < overdue {
                    overdue.min(timer.deadline())
                } else {
                    let next = timer.deadline().min(now + member.tuning.heartbeat);
                    timer.is_leader_dead = member.is_leader_dead(next).await;
                    if timer.is_leader_dead { timer.deadline() } else { next }
                }
            } else {
                timer = None;
                now + member.tuning.heartbeat
            }
        };
        sleep_until(wake).await;
    }
}

/// Watches the disk of a leader.
struct DiskWatchdog {
    since: Instant,
    durable: Option<LogId>,
}

impl DiskWatchdog {
    /// Stops the heartbeats of a leader whose disk writes are stalled, and resumes them when the disk writes again.
    fn observe(&mut self, member: &Member) {
        let now = Instant::now();
        let durable = member.durable.last_durable();
        if member.durable.is_behind() && durable == self.durable && member.is_in_state(ServerState::Leader) {
            if now > self.since + member.tuning.election_max {
                if !member.is_disk_stalled.swap(true, Ordering::SeqCst) {
                    tracing::error!("disk writes are stalled; the leader stops its heartbeats");
                }
                // Repeated each time, because a failed transfer of leadership switches the heartbeats on again.
                member.raft.runtime_config().heartbeat(false);
            }
            return;
        }
        (self.since, self.durable) = (now, durable);
        if member.is_disk_stalled.swap(false, Ordering::SeqCst)
            && !member.is_transferring.load(Ordering::SeqCst)
        {
            member.raft.runtime_config().heartbeat(true);
        }
    }
}

impl Member {
    fn is_in_state(&self, state: ServerState) -> bool {
        self.metrics.borrow_watched().state == state
    }

    fn is_candidate(&self) -> bool {
        self.is_in_state(ServerState::Candidate)
    }

    /// Whether this node may start an election now.
    fn may_campaign(&self) -> bool {
        let follows = self.is_in_state(ServerState::Follower) || self.is_candidate();
        let is_healthy = self.integrity.gate().is_open() && self.integrity.clock_allows_leading();
        is_healthy && follows && self.voters().contains(&self.node.0)
    }

    fn is_only_voter(&self) -> bool {
        self.voters().len() == 1
    }

    /// Whether the leader's address refuses connections, as after the end of its process.
    async fn is_leader_dead(&self, deadline: Instant) -> bool {
        let leader = self.metrics.borrow_watched().current_leader.map(NodeId);
        let Some(leader) = leader else { return false };
        let Some(recorded) = self.address_of(leader) else { return false };
        let address = self.peers.overrides.borrow().resolve(leader, &recorded);
        timeout_at(deadline, self.peers.is_connection_refused(&address)).await.unwrap_or(false)
    }

    /// Starts an election if a majority supports it. Returns whether it did.
    async fn campaign(&self) -> bool {
        let last = self.leader_contact.last_trusted();
        let deadline = Instant::now() + self.tuning.lease();
        if !timeout_at(deadline, self.wins_pre_vote()).await.unwrap_or(false) {
            tracing::debug!("the pre-vote found no majority for an election");
            return false;
        }
        // In the meantime this node may have voted for another candidate or heard from a new leader. Its own next
        // term would end that leader's term. Votes from far away may also have made this node the leader.
        self.leader_contact.last_trusted() == last && self.may_campaign() && self.start_term().await
    }

    /// Starts a new term, unless one is being started. Returns false if Raft has stopped. Returns only after this
    /// node's own vote is on its disk and the other voters were asked. An earlier attempt would start yet another
    /// term, in which the answers to this one do not count.
    async fn start_term(&self) -> bool {
        let Ok(_one_at_a_time) = self.election_lock.try_lock() else { return true };
        self.raft.trigger().elect(false).await.is_ok() && self.raft.with_raft_state(|_| ()).await.is_ok()
    }

    /// Whether a majority would vote for this node.
    async fn wins_pre_vote(&self) -> bool {
        let groups = self.metrics.borrow_watched().membership_config.membership().get_joint_config().clone();
        let mut granted = BTreeSet::from([self.node.0]);
        let majority = |granted: &BTreeSet<u64>| {
            groups.iter().all(|group| group.intersection(granted).count() > group.len() / 2)
        };
        let request = PreVoteRequest { last: self.durable.last_appended() };
        let request = &request;
        let mut pending: FuturesUnordered<_> = self
            .voters()
            .into_iter()
            .filter(|voter| *voter != self.node.0 && self.would_replace_leader_with(NodeId(*voter)))
            .filter_map(|voter| {
                let peer = self.peer(NodeId(voter), self.address_of(NodeId(voter))?);
                let time_limit = self.tuning.lease();
                Some(async move {
                    let response =
                        peer.send::<_, PreVoteResponse>(PeerRequestKind::PreVote, request, time_limit).await;
                    (voter, response.is_ok_and(|response| response.0))
                })
            })
            .collect();
        while !majority(&granted) {
            match pending.next().await {
                Some((voter, true)) => granted.insert(voter),
                Some((_, false)) => continue,
                None => return false,
            };
        }
        true
    }
}

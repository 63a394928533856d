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
//! A leader whose disk writes are stalled for the longest election time stops its heartbeats, so that the voters elect another
//! one. openraft would continue, since it does not wait for the leader's disk. Without heartbeats the leader soon loses its
//! quorum, and answers no reads either.
//!
//! Learners never start an election. Time and randomness come from the runtime and from [`JitterRng`], so that a
//! simulation can repeat a run.

pub(crate) mod leadership;
mod transfer;

use crate::member::Member;
use crate::member::tuning::RaftTuning;
use crate::transport::request::PeerRequestKind;
use crate::types::JitterRng;
use crate::wire::{PreVoteRequest, PreVoteResponse};
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use openraft::{LogId, ServerState};
use passquorum_domain::types::ids::NodeId;
use rand::Rng;
use std::collections::BTreeSet;
use std::sync::Weak;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, sleep_until, timeout_at};

/// When this node starts an election after the last contact with a leader.
struct ElectionTimer {
    since: Instant,
    /// If the leader is silent.
    full: Instant,
    /// If the leader is dead.
    short: Instant,
    dead: bool,
}

impl ElectionTimer {
    fn begin(member: &Member, since: Instant) -> Self {
        let tuning = &member.tuning;
        let full = if member.votes_alone() && !member.is_candidate() {
            // There is no leader to wait for.
            since
        } else {
            since + drawn(tuning.election_min, tuning.election_max)
        };
        let short = since + tuning.lease() + drawn(tuning.heartbeat / 8, tuning.heartbeat / 2);
        Self { since, full, short, dead: false }
    }

    /// The time for the next election.
    fn due(&self) -> Instant {
        if self.dead { self.short } else { self.full }
    }

    /// Delays the next attempt by a random time, so that two nodes which tried at once do not collide again. A
    /// pre-vote alone has no effect on others and may be repeated soon.
    fn rest(&mut self, member: &Member, opened_a_term: bool) {
        let RaftTuning { heartbeat, election_min, .. } = member.tuning;
        let span = if opened_a_term {
            drawn(election_min / 2, election_min)
        } else {
            drawn(heartbeat / 2, heartbeat)
        };
        let next = Instant::now() + span;
        (self.full, self.short) = (next, next);
    }
}

/// A random time between `min` and `max`.
fn drawn(min: Duration, max: Duration) -> Duration {
    min + (max.saturating_sub(min)).mul_f64(JitterRng.gen_range(0.0..=1.0))
}

/// Watches the leader as long as the member lives.
pub(crate) async fn run(member: Weak<Member>) {
    let mut silence: Option<ElectionTimer> = None;
    let mut disk = DiskWatchdog { since: Instant::now(), durable: None, silenced: false };
    loop {
        let wake = {
            let Some(member) = member.upgrade() else { return };
            let now = Instant::now();
            disk.observe(&member);
            if member.stands() {
                let last = member.leader_contact.last();
                let silence = match &mut silence {
                    Some(silence) if silence.since == last => silence,
                    old => old.insert(ElectionTimer::begin(&member, last)),
                };
                let overdue = last + member.tuning.heartbeat * 3 / 2;
                if now >= silence.due() {
                    let opened = member.stand().await;
                    silence.rest(&member, opened);
                    silence.due()
                } else if silence.dead {
                    silence.due()
                } else if now < overdue {
                    overdue.min(silence.due())
                } else {
                    let next = silence.due().min(now + member.tuning.heartbeat);
                    silence.dead = member.leader_is_dead(next).await;
                    if silence.dead { silence.due() } else { next }
                }
            } else {
                silence = None;
                now + member.tuning.heartbeat
            }
        };
        sleep_until(wake).await;
    }
}

/// Watches the disk of a leader.
struct DiskWatchdog {
    since: Instant,
    durable: Option<LogId<u64>>,
    silenced: bool,
}

impl DiskWatchdog {
    /// Stops the heartbeats of a leader whose disk writes are stalled, and resumes them when the disk writes again.
    fn observe(&mut self, member: &Member) {
        let now = Instant::now();
        let durable = member.durable.last();
        if member.durable.is_behind() && durable == self.durable && member.is(ServerState::Leader) {
            if now > self.since + member.tuning.election_max {
                if !std::mem::replace(&mut self.silenced, true) {
                    tracing::error!("disk writes are stalled; the leader stops its heartbeats");
                }
                // Repeated each time, because a failed transfer of leadership switches the heartbeats on again.
                member.raft.runtime_config().heartbeat(false);
            }
            return;
        }
        (self.since, self.durable) = (now, durable);
        if std::mem::take(&mut self.silenced) && !member.handing_over.load(Ordering::SeqCst) {
            member.raft.runtime_config().heartbeat(true);
        }
    }
}

impl Member {
    fn is(&self, state: ServerState) -> bool {
        self.metrics.borrow().state == state
    }

    fn is_candidate(&self) -> bool {
        self.is(ServerState::Candidate)
    }

    /// Whether this node may start an election now.
    fn stands(&self) -> bool {
        let follows = self.is(ServerState::Follower) || self.is_candidate();
        let sound = self.integrity.gate().is_open() && self.integrity.clock_lets_lead();
        self.elections && sound && follows && self.voters().contains(&self.node.0)
    }

    fn votes_alone(&self) -> bool {
        self.voters().len() == 1
    }

    /// Whether the leader's address refuses connections, as after the end of its process.
    async fn leader_is_dead(&self, until: Instant) -> bool {
        let leader = self.metrics.borrow().current_leader.map(NodeId);
        let Some(address) = leader.and_then(|leader| self.address_of(leader)) else { return false };
        timeout_at(until, self.peers.refuses(&address)).await.unwrap_or(false)
    }

    /// Starts an election if a majority supports it. Returns whether it did.
    async fn stand(&self) -> bool {
        let last = self.leader_contact.last();
        let until = Instant::now() + self.tuning.lease();
        if !timeout_at(until, self.wins_pre_vote()).await.unwrap_or(false) {
            tracing::debug!("the pre-vote found no majority for an election");
            return false;
        }
        // In the meantime this node may have voted for another candidate or heard from a new leader. Its own next
        // term would end that leader's term.
        self.leader_contact.last() == last && self.open_term().await
    }

    /// Starts a new term, unless one is being started. Returns false if Raft has stopped. Returns only after this
    /// node's own vote is on its disk and the other voters were asked. An earlier attempt would start yet another
    /// term, in which the answers to this one do not count.
    pub(crate) async fn open_term(&self) -> bool {
        let Ok(_one_at_a_time) = self.electing.try_lock() else { return true };
        self.raft.trigger().elect().await.is_ok() && self.raft.with_raft_state(|_| ()).await.is_ok()
    }

    /// Whether a majority would vote for this node.
    async fn wins_pre_vote(&self) -> bool {
        let groups = self.metrics.borrow().membership_config.membership().get_joint_config().clone();
        let mut yes = BTreeSet::from([self.node.0]);
        let majority = |yes: &BTreeSet<u64>| {
            groups.iter().all(|group| group.intersection(yes).count() > group.len() / 2)
        };
        let question = PreVoteRequest { last: self.durable.appended() };
        let question = &question;
        let mut asked: FuturesUnordered<_> = self
            .voters()
            .into_iter()
            .filter(|voter| *voter != self.node.0)
            .filter_map(|voter| {
                let peer = self.peer(NodeId(voter), self.address_of(NodeId(voter))?);
                let within = self.tuning.lease();
                Some(async move {
                    let answer =
                        peer.ask::<_, PreVoteResponse>(PeerRequestKind::PreVote, question, within).await;
                    (voter, answer.is_ok_and(|answer| answer.0))
                })
            })
            .collect();
        while !majority(&yes) {
            match asked.next().await {
                Some((voter, true)) => yes.insert(voter),
                Some((_, false)) => continue,
                None => return false,
            };
        }
        true
    }

    /// Whether this node would vote for a peer that has lost contact with the leader.
    pub(crate) fn pre_vote(&self, request: &PreVoteRequest) -> PreVoteResponse {
        let misses_leader = if self.is(ServerState::Leader) {
            !self.has_quorum()
        } else {
            self.leader_contact.last() + self.tuning.lease() < Instant::now()
        };
        // Another term would end the one that this node is starting.
        let stands = self.electing.try_lock().is_err();
        PreVoteResponse(misses_leader && !stands && request.last >= self.durable.appended())
    }
}

//! Probes whether this node can serve a user's step, by doing what a step needs: a read, the leader's entries and the disk.
//!
//! A passed probe stays valid for longer than an election takes, because steps wait through one too.
//!
//! A DMZ node also needs a voter that takes its steps. A connection does not show that: a voter connects as soon as it runs,
//! since the node needs the connection to be welcomed and to learn of the leader. So the node asks with an empty step,
//! which a voter either declines or answers without doing anything.

use crate::member::{LeaderLocation, Member};
use crate::transport::client::CallError;
use crate::transport::request::PeerRequestKind;
use crate::wire::{GatewayResponse, WireMessage as _};
use bytes::Bytes;
use futures::future::join_all;
use passquorum_domain::types::ids::NodeId;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

const PROBE_INTERVAL: Duration = Duration::from_secs(1);
const DISK_INTERVAL: Duration = Duration::from_secs(2);
const RETRY_DELAY: Duration = Duration::from_millis(100);
/// Voters do the steps of a DMZ node, so its own state may be this many entries old.
const MAX_DMZ_LAG: u64 = 1000;

impl Member {
    /// Runs until it is dropped.
    pub(crate) async fn probe_readiness<F: Future<Output = ()>>(&self, sync_disk: impl Fn() -> F) {
        // The probe leaves the disk out on a DMZ node and without a quorum, but a hung one must still be reported.
        let watch_disk = async {
            loop {
                sleep(DISK_INTERVAL).await;
                if !self.role().holds_keys() || !self.is_keeping_up() {
                    sync_disk().await;
                }
            }
        };
        tokio::select! {
            biased;
            () = self.repeat_probe(&sync_disk) => {}
            () = watch_disk => {}
            () = self.keep_asking_voters(), if !self.role().holds_keys() => {}
        }
    }

    async fn keep_asking_voters(&self) {
        let mut connected = self.peers.connected_voters();
        loop {
            join_all(self.voter_flags().map(|(voter, is_ready)| self.ask_voter(voter, is_ready))).await;
            let delay = if self.has_ready_voter() { PROBE_INTERVAL } else { RETRY_DELAY };
            drop(timeout(delay, connected.changed()).await);
        }
    }

    async fn ask_voter(&self, voter: NodeId, is_ready: Arc<AtomicBool>) {
        let call =
            self.peers.call(voter, "", PeerRequestKind::Gateway, Bytes::new(), self.tuning.request_timeout);
        let takes_steps = match call.await {
            Ok(response) => GatewayResponse::decode(&response).is_ok_and(|it| it != GatewayResponse::NotNow),
            Err(CallError::Refused(_)) => false,
            // A flood of steps must not take the node out of service, and a silent connection is soon closed.
            Err(CallError::Busy | CallError::NotSent(_) | CallError::Lost) => return,
        };
        is_ready.store(takes_steps, Ordering::Relaxed);
    }

    /// A demoted voter keeps its connection for a while, and would close it if it got a step.
    fn voter_flags(&self) -> impl Iterator<Item = (NodeId, Arc<AtomicBool>)> {
        self.peers.ready_flags().into_iter().filter(|(voter, _)| self.is_still_voter(*voter))
    }

    fn has_ready_voter(&self) -> bool {
        self.voter_flags().any(|(_, is_ready)| is_ready.load(Ordering::Relaxed))
    }

    async fn repeat_probe<F: Future<Output = ()>>(&self, sync_disk: impl Fn() -> F) {
        let mut since = Instant::now();
        loop {
            if self.passes_probe(since, &sync_disk).await {
                since = Instant::now();
                self.probe_passed_at.send_replace(Some(since));
                sleep(PROBE_INTERVAL).await;
            } else {
                sleep(RETRY_DELAY).await;
            }
        }
    }

    async fn passes_probe<F: Future<Output = ()>>(&self, since: Instant, sync_disk: impl Fn() -> F) -> bool {
        let status = self.status();
        // In an idle realm a read also passes on a node that the leader cannot reach, or whose disk hangs.
        let is_reached = self.is_leader() || self.leader_contact.last() > since;
        if !status.quorum || !is_reached {
            return false;
        }
        if self.role().holds_keys() {
            return tokio::join!(self.read_linearizable(), sync_disk()).0.is_ok();
        }
        let own = status.members.iter().find(|member| member.id == self.node);
        own.and_then(|member| member.lag).is_some_and(|lag| lag <= MAX_DMZ_LAG)
    }

    pub(crate) fn is_keeping_up(&self) -> bool {
        let time_limit = self.tuning.request_timeout;
        // If all nodes are slow, the leader stays for as long as steps can pass. The others leave before steps fail.
        let leads = matches!(self.leader_location(), LeaderLocation::Local) && self.has_quorum();
        let max_age = PROBE_INTERVAL + if leads { time_limit } else { time_limit * 3 / 5 };
        let has_passed = self.probe_passed_at.borrow().is_some_and(|at| at.elapsed() <= max_age);
        self.integrity.is_serving()
            && !self.is_rolled_back()
            && has_passed
            && (self.role().holds_keys() || self.has_ready_voter())
    }
}

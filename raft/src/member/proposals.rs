//! Group commit: commands that arrive while an entry is being written are put into the next entry together.
//!
//! Each entry wakes several tasks on every member, so one entry for each command would cost much more processor time.
//!
//! The queue is limited by number and by size. When it is full, a command is refused at once. Otherwise all callers
//! would wait until their time runs out.
//!
//! With one entry for each command, 256 clients wrote 7 to 24 % less.

use crate::member::Member;
use crate::transport::refuse::record_refusal;
use crate::types::CommandBatch;
use crate::wire::ProposeResponse;
use openraft::errors::ClientWriteError;
use openraft::impls::ProgressResponder;
use passquorum_domain::rate_limit::{LimitKind, RefusalCounters};
use passquorum_domain::state::command::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tokio::time::{Instant, sleep, timeout};

/// The most commands in one entry.
const MAX_BATCH_COMMANDS: usize = 256;
/// An entry is full when its commands have this many encoded bytes. The last command may exceed the limit.
const MAX_BATCH_BYTES: usize = 512 * 1024;
/// The most entries at the same time. The second begins only when the first is slow, because two small entries cost more than a large one.
const MAX_IN_FLIGHT: usize = 2;
/// The most commands that wait for an entry: sixteen full entries, which a healthy leader writes within half a
/// second.
const MAX_QUEUED_COMMANDS: usize = 16 * MAX_BATCH_COMMANDS;
/// The most encoded bytes of commands that wait for an entry.
const MAX_QUEUED_BYTES: usize = 32 * 1024 * 1024;
/// After an entry that took this long, the next one waits for [`BATCH_DELAY`]. Commands that were proposed together then share a round
/// trip to a far quorum.
const SLOW_COMMIT_THRESHOLD: Duration = Duration::from_millis(20);
const BATCH_DELAY: Duration = Duration::from_millis(1);

struct PendingProposal {
    command: Command,
    size: usize,
    reply: oneshot::Sender<ProposeResponse>,
    /// Held while the command waits.
    permit: OwnedSemaphorePermit,
}

/// The end of the queue where a leader's proposals are added.
pub(crate) struct ProposalQueue {
    waiters: mpsc::Sender<PendingProposal>,
    capacity: Arc<Semaphore>,
    refusals: Arc<RefusalCounters>,
}

/// The end of the queue where entries are made.
pub(crate) struct ProposalBatcher(mpsc::Receiver<PendingProposal>);

pub(crate) fn channel(refusals: Arc<RefusalCounters>) -> (ProposalQueue, ProposalBatcher) {
    let (waiters, entries) = mpsc::channel(MAX_QUEUED_COMMANDS);
    let capacity = Arc::new(Semaphore::new(MAX_QUEUED_BYTES));
    (ProposalQueue { waiters, capacity, refusals }, ProposalBatcher(entries))
}

impl ProposalQueue {
    /// Queues a command with this encoded size, or returns why not. If the outcome is unknown, the sender of the
    /// answer is dropped.
    pub(crate) fn push(
        &self,
        command: Command,
        size: usize,
    ) -> Result<oneshot::Receiver<ProposeResponse>, ProposeResponse> {
        let busy = || {
            record_refusal(&self.refusals, LimitKind::Proposals);
            ProposeResponse::Busy
        };
        let bytes = u32::try_from(size).map_err(|_| busy())?;
        let permit = Arc::clone(&self.capacity).try_acquire_many_owned(bytes).map_err(|_| busy())?;
        let (reply, receiver) = oneshot::channel();
        match self.waiters.try_send(PendingProposal { command, size, reply, permit }) {
            Ok(()) => Ok(receiver),
            Err(TrySendError::Full(_)) => Err(busy()),
            Err(TrySendError::Closed(_)) => Err(ProposeResponse::NotLeader),
        }
    }
}

impl ProposalBatcher {
    /// Writes entries as long as the member lives.
    pub(crate) async fn run(mut self, member: Weak<Member>) {
        let in_flight = Arc::new(Semaphore::new(MAX_IN_FLIGHT));
        let is_slow = Arc::new(AtomicBool::new(false));
        loop {
            let Ok(permit) = Arc::clone(&in_flight).acquire_owned().await else { return };
            let Some(first) = self.0.recv().await else { return };
            if is_slow.load(Ordering::Relaxed) {
                sleep(BATCH_DELAY).await;
            }
            let Some(member) = member.upgrade() else { return };
            let mut commands = Vec::new();
            let mut replies = Vec::new();
            let mut bytes = 0;
            let mut next = Some(first);
            while let Some(PendingProposal { command, size, reply, permit: _permit }) = next {
                if !reply.is_closed() {
                    bytes += size;
                    commands.push(command);
                    replies.push(reply);
                }
                let has_room = commands.len() < MAX_BATCH_COMMANDS && bytes < MAX_BATCH_BYTES;
                next = if has_room { self.0.try_recv().ok() } else { None };
            }
            if commands.is_empty() {
                continue;
            }
            let is_slow = Arc::clone(&is_slow);
            let mut write = Box::pin(async move {
                let started_at = Instant::now();
                write_batch(&member, commands, replies).await;
                is_slow.store(started_at.elapsed() >= SLOW_COMMIT_THRESHOLD, Ordering::Relaxed);
                drop(permit);
            });
            if timeout(SLOW_COMMIT_THRESHOLD, &mut write).await.is_err() {
                tokio::spawn(write);
            }
        }
    }
}

async fn write_batch(
    member: &Member,
    commands: Vec<Command>,
    replies: Vec<oneshot::Sender<ProposeResponse>>,
) {
    let reply_not_leader = |replies: Vec<oneshot::Sender<ProposeResponse>>| {
        for reply in replies {
            reply.send(ProposeResponse::NotLeader).ok();
        }
    };
    if !member.is_leader() {
        return reply_not_leader(replies);
    }
    let (responder, written) = ProgressResponder::complete_only();
    if member.raft.client_write_ff(CommandBatch(commands), Some(responder)).await.is_err() {
        // Raft accepts no more messages, so it did not receive this one.
        return reply_not_leader(replies);
    }
    match timeout(member.tuning.request_timeout, written).await {
        Ok(Ok(Ok(written))) => {
            for (reply, outcome) in replies.into_iter().zip(written.data.0) {
                reply.send(ProposeResponse::Committed(outcome)).ok();
            }
        }
        Ok(Ok(Err(ClientWriteError::ForwardToLeader(_)))) => reply_not_leader(replies),
        // Dropping the replies reports an unknown outcome. An entry that was cut from this log may be committed from another.
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::refuse::tests::Hand;
    use passquorum_domain::state::audit::Actor;
    use passquorum_domain::state::command::Action;
    use passquorum_domain::types::ids::RequestId;
    use passquorum_domain::types::time::Timestamp;
    use uuid::Uuid;

    fn command() -> Command {
        let request = RequestId::Internal(Uuid::from_u128(1));
        Command { request, at: Timestamp(1), actor: Actor::Realm, detail: None, action: Action::Sweep }
    }

    #[test]
    fn full_queue_refuses_proposals_until_drained() {
        let refusals = RefusalCounters::new(Arc::new(Hand::default()));
        let (proposals, mut entries) = channel(Arc::clone(&refusals));
        for _ in 0..MAX_QUEUED_COMMANDS {
            assert!(proposals.push(command(), 1).is_ok());
        }
        assert_eq!(proposals.push(command(), 1).err(), Some(ProposeResponse::Busy));
        assert_eq!(refusals.count(LimitKind::Proposals), 1);
        drop(entries.0.try_recv().unwrap());
        assert!(proposals.push(command(), 1).is_ok());
    }

    #[test]
    fn a_few_large_commands_fill_the_queue_too() {
        let (proposals, mut entries) = channel(RefusalCounters::new(Arc::new(Hand::default())));
        let large = MAX_QUEUED_BYTES / 4;
        for _ in 0..4 {
            assert!(proposals.push(command(), large).is_ok());
        }
        assert_eq!(proposals.push(command(), 1).err(), Some(ProposeResponse::Busy));
        drop(entries.0.try_recv().unwrap());
        assert!(proposals.push(command(), large).is_ok());
    }

    #[test]
    fn a_queue_whose_member_is_gone_did_nothing() {
        let (proposals, entries) = channel(RefusalCounters::new(Arc::new(Hand::default())));
        drop(entries);
        assert_eq!(proposals.push(command(), 1).err(), Some(ProposeResponse::NotLeader));
    }
}

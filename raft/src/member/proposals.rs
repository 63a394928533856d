//! Group commit: commands that arrive while an entry is being written are put into the next entry together.
//!
//! openraft sends each follower one request at a time, and each entry wakes several tasks. Without group commit, many
//! proposals would wait for one another.
//!
//! The queue is limited by number and by size. When it is full, a command is refused at once. Otherwise all callers
//! would wait until their time runs out.

use crate::member::Member;
use crate::transport::refuse::refuse;
use crate::types::Batch;
use crate::wire::Proposed;
use passquorum_domain::rate_limit::{Limit, Refusals};
use passquorum_domain::state::command::Command;
use std::sync::{Arc, Weak};
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tokio::time::timeout;

/// The most commands in one entry.
const COMMANDS: usize = 256;
/// An entry is full when its commands have this many encoded bytes. The last command may exceed the limit.
const BYTES: usize = 512 * 1024;
/// The most entries at the same time: one is being written to the disks while the next one is being prepared.
const UNDER_WAY: usize = 2;
/// The most commands that wait for an entry: sixteen full entries, which a healthy leader writes within half a
/// second.
const WAITING: usize = 16 * COMMANDS;
/// The most encoded bytes of commands that wait for an entry.
const WAITING_BYTES: usize = 32 * 1024 * 1024;

struct Waiter {
    command: Command,
    size: usize,
    answer: oneshot::Sender<Proposed>,
    /// Held while the command waits.
    room: OwnedSemaphorePermit,
}

/// The end of the queue where a leader's proposals are added.
pub(crate) struct Proposals {
    waiters: mpsc::Sender<Waiter>,
    room: Arc<Semaphore>,
    refusals: Arc<Refusals>,
}

/// The end of the queue where entries are made.
pub(crate) struct Entries(mpsc::Receiver<Waiter>);

pub(crate) fn queue(refusals: Arc<Refusals>) -> (Proposals, Entries) {
    let (waiters, entries) = mpsc::channel(WAITING);
    let room = Arc::new(Semaphore::new(WAITING_BYTES));
    (Proposals { waiters, room, refusals }, Entries(entries))
}

impl Proposals {
    /// Queues a command with this encoded size, or returns why not. If the outcome is unknown, the sender of the
    /// answer is dropped.
    pub(crate) fn push(
        &self,
        command: Command,
        size: usize,
    ) -> Result<oneshot::Receiver<Proposed>, Proposed> {
        let busy = || {
            refuse(&self.refusals, Limit::Proposals);
            Proposed::Busy
        };
        let bytes = u32::try_from(size).map_err(|_| busy())?;
        let room = Arc::clone(&self.room).try_acquire_many_owned(bytes).map_err(|_| busy())?;
        let (answer, receiver) = oneshot::channel();
        match self.waiters.try_send(Waiter { command, size, answer, room }) {
            Ok(()) => Ok(receiver),
            Err(TrySendError::Full(_)) => Err(busy()),
            Err(TrySendError::Closed(_)) => Err(Proposed::NotLeader),
        }
    }
}

impl Entries {
    /// Writes entries as long as the member lives.
    pub(crate) async fn run(mut self, member: Weak<Member>) {
        let under_way = Arc::new(Semaphore::new(UNDER_WAY));
        loop {
            let Ok(permit) = Arc::clone(&under_way).acquire_owned().await else { return };
            let Some(first) = self.0.recv().await else { return };
            let Some(member) = member.upgrade() else { return };
            let mut commands = Vec::new();
            let mut answers = Vec::new();
            let mut bytes = 0;
            let mut next = Some(first);
            while let Some(Waiter { command, size, answer, room: _room }) = next {
                if !answer.is_closed() {
                    bytes += size;
                    commands.push(command);
                    answers.push(answer);
                }
                let room = commands.len() < COMMANDS && bytes < BYTES;
                next = if room { self.0.try_recv().ok() } else { None };
            }
            if commands.is_empty() {
                continue;
            }
            tokio::spawn(async move {
                write(&member, commands, answers).await;
                drop(permit);
            });
        }
    }
}

async fn write(member: &Member, commands: Vec<Command>, answers: Vec<oneshot::Sender<Proposed>>) {
    let nothing_done = |answers: Vec<oneshot::Sender<Proposed>>| {
        for answer in answers {
            answer.send(Proposed::NotLeader).ok();
        }
    };
    if !member.leads() {
        return nothing_done(answers);
    }
    let Ok(written) = member.raft.client_write_ff(Batch(commands)).await else {
        // Raft accepts no more messages, so it did not receive this one.
        return nothing_done(answers);
    };
    // The wait is limited, because an entry that a snapshot replaced is never answered and must not delay the
    // following ones. After any other result the outcome is unknown, and dropping the answers reports this. An entry
    // that a new leader cut from this log may still be in another log and be committed later.
    if let Ok(Ok(Ok(written))) = timeout(member.tuning.patience, written).await {
        for (answer, outcome) in answers.into_iter().zip(written.data.0) {
            answer.send(Proposed::Committed(outcome)).ok();
        }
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
    fn a_queue_that_nobody_empties_refuses_what_has_no_room_and_takes_it_again_later() {
        let refusals = Refusals::new(Arc::new(Hand::default()));
        let (proposals, mut entries) = queue(Arc::clone(&refusals));
        for _ in 0..WAITING {
            assert!(proposals.push(command(), 1).is_ok());
        }
        assert_eq!(proposals.push(command(), 1).err(), Some(Proposed::Busy));
        assert_eq!(refusals.count(Limit::Proposals), 1);
        drop(entries.0.try_recv().unwrap());
        assert!(proposals.push(command(), 1).is_ok());
    }

    #[test]
    fn a_few_large_commands_fill_the_queue_too() {
        let (proposals, mut entries) = queue(Refusals::new(Arc::new(Hand::default())));
        let large = WAITING_BYTES / 4;
        for _ in 0..4 {
            assert!(proposals.push(command(), large).is_ok());
        }
        assert_eq!(proposals.push(command(), 1).err(), Some(Proposed::Busy));
        drop(entries.0.try_recv().unwrap());
        assert!(proposals.push(command(), large).is_ok());
    }

    #[test]
    fn a_queue_whose_member_is_gone_did_nothing() {
        let (proposals, entries) = queue(Refusals::new(Arc::new(Hand::default())));
        drop(entries);
        assert_eq!(proposals.push(command(), 1).err(), Some(Proposed::NotLeader));
    }
}

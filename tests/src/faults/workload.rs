//! The load of a trial: clients that contend for a few labels, which they write, read and remove through all nodes. If
//! the outcome of a request is unknown, the client repeats it at the next node with the same `Idempotency-Key`, until a
//! timeout. The history records every operation.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng as _};
use tokio::task::JoinSet;

use super::api::{Api, Reply};
use super::history::{Condition, Deleted, Op, Operation, OperationResult, Present, Written};
use crate::rig::RigError;
use crate::wait;

/// Clients of each node.
const CLIENTS_PER_NODE: u64 = 2;
/// Labels that all clients share.
const LABELS: u32 = 5;
/// The least time from one request of a client to its next, so that the audit window holds the whole trial.
const PACE: Duration = Duration::from_millis(20);
/// How long a client tries to learn an outcome.
const OUTCOME_TIMEOUT: Duration = Duration::from_secs(8);
/// How long a node may take to answer a final read. It may first report that it has no quorum.
const LAST_READ: Duration = Duration::from_secs(30);

/// What the clients of a trial share.
#[derive(Debug, Clone)]
pub struct Course {
    pub api: Api,
    /// The nodes.
    pub slots: Vec<u64>,
    /// The prefix of every label of the trial.
    pub prefix: String,
    /// When the trial began.
    pub begin: Instant,
}

impl Course {
    /// Every label that is written.
    pub fn labels(&self) -> Vec<String> {
        (0..LABELS).map(|number| format!("{}-{number}", self.prefix)).collect()
    }

    /// Microseconds since the trial began.
    pub fn now(&self) -> u64 {
        u64::try_from(self.begin.elapsed().as_micros()).unwrap_or(u64::MAX)
    }

    /// The place `number` steps after the index `from`, wrapping around.
    fn slot(&self, from: usize, number: usize) -> u64 {
        self.slots.get((from + number) % self.slots.len().max(1)).copied().unwrap_or(1)
    }
}

/// Running clients.
#[derive(Debug)]
pub struct Workload {
    stop: Arc<AtomicBool>,
    clients: JoinSet<Vec<Operation>>,
}

impl Workload {
    pub fn start(course: &Course, seed: u64) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let mut clients = JoinSet::new();
        let count = u32::try_from(CLIENTS_PER_NODE * course.slots.len() as u64).unwrap_or(u32::MAX);
        for number in 0..count {
            let random = SmallRng::seed_from_u64(seed ^ u64::from(number) << 32);
            let client =
                Client { course: course.clone(), number, random, seen: BTreeMap::new(), request_count: 0 };
            clients.spawn(client.run(Arc::clone(&stop)));
        }
        Self { stop, clients }
    }

    /// Lets every client finish its operation, and returns the history.
    ///
    /// # Errors
    /// [`RigError::Contract`] when a client died, [`RigError::Elapsed`] when one does not end.
    pub async fn stop(mut self) -> Result<Vec<Operation>, RigError> {
        self.stop.store(true, Ordering::Relaxed);
        let mut history = Vec::new();
        let ended = async {
            while let Some(client) = self.clients.join_next().await {
                let operations = client
                    .map_err(|error| RigError::Contract { who: "a client", answer: error.to_string() })?;
                history.extend(operations);
            }
            Ok(history)
        };
        wait::within("the clients end their last operation", OUTCOME_TIMEOUT * 3, ended).await?
    }
}

struct Client {
    course: Course,
    number: u32,
    random: SmallRng,
    /// The revision of each label that this client saw last; none when it was absent.
    seen: BTreeMap<String, Option<u64>>,
    request_count: u64,
}

impl Client {
    async fn run(mut self, stop: Arc<AtomicBool>) -> Vec<Operation> {
        let mut history = Vec::new();
        let mut pace = tokio::time::interval(PACE);
        pace.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        while !stop.load(Ordering::Relaxed) {
            pace.tick().await;
            let op = self.choose();
            let operation = self.perform(op, &mut pace).await;
            self.remember(&operation);
            history.push(operation);
        }
        history
    }

    fn choose(&mut self) -> Op {
        self.request_count += 1;
        let labels = self.course.labels();
        let key = labels.get(self.random.random_range(0..labels.len())).cloned().unwrap_or_default();
        let value = format!("{}/{}", self.number, self.request_count);
        let condition = match (self.random.random_range(0..4), self.seen.get(&key)) {
            (0 | 1, Some(Some(revision))) => Condition::Revision(*revision),
            (0 | 1, Some(None)) | (2, _) => Condition::Absent,
            _ => Condition::Always,
        };
        match (self.random.random_range(0..10), condition) {
            (0..4, _) => Op::Get { key },
            (4, Condition::Revision(_) | Condition::Always) => Op::Delete { key, condition },
            _ => Op::Put { key, value, condition },
        }
    }

    async fn perform(&mut self, op: Op, pace: &mut tokio::time::Interval) -> Operation {
        let client = self.number;
        let invoked = self.course.now();
        let began = Instant::now();
        let key = format!("{}/{client}/{}", self.course.prefix, self.request_count);
        let mut maybe = false;
        for number in 0.. {
            let slot = self.course.slot(client as usize, number);
            match self.course.api.label(slot, &op, &key).await {
                Reply::Answer(answer) => {
                    let returned = Some(self.course.now());
                    return Operation { client, invoked, returned, op, result: Some(answer) };
                }
                Reply::NothingDone => {}
                Reply::Unknown => maybe = true,
            }
            if began.elapsed() > OUTCOME_TIMEOUT {
                break;
            }
            pace.tick().await;
        }
        // A read without an answer did nothing.
        let nothing = !maybe || matches!(op, Op::Get { .. });
        let (returned, result) = if nothing {
            (Some(self.course.now()), Some(OperationResult::NothingDone))
        } else {
            (None, None)
        };
        Operation { client, invoked, returned, op, result }
    }

    fn remember(&mut self, operation: &Operation) {
        let revision = match &operation.result {
            Some(OperationResult::Put(Written::Ok { revision })) => Some(*revision),
            Some(OperationResult::Get { revision, .. }) => *revision,
            Some(OperationResult::Delete(Deleted::Ok(()))) => None,
            Some(
                OperationResult::Put(Written::Refused(Present { revision }))
                | OperationResult::Delete(Deleted::Refused(Present { revision })),
            ) => *revision,
            Some(OperationResult::NothingDone) | None => return,
        };
        self.seen.insert(operation.op.key().to_owned(), revision);
    }
}

/// Reads every label once from each node, linearizably. These reads end a history.
///
/// # Errors
/// [`RigError::Elapsed`] when a node does not answer.
pub async fn read_all(course: &Course) -> Result<Vec<Operation>, RigError> {
    let mut history = Vec::new();
    for slot in &course.slots {
        for key in course.labels() {
            let op = Op::Get { key };
            let what = format!("node {slot} answers a read of {}", op.key());
            let read = || async {
                let invoked = course.now();
                match course.api.label(*slot, &op, "last").await {
                    Reply::Answer(answer) => Some((invoked, answer)),
                    Reply::NothingDone | Reply::Unknown => None,
                }
            };
            let (invoked, answer) = wait::until(&what, LAST_READ, read).await?;
            let client = u32::MAX;
            let returned = Some(course.now());
            history.push(Operation { client, invoked, returned, op, result: Some(answer) });
        }
    }
    Ok(history)
}

//! Logon names for records that go to other systems. A name is never worth a late record: the caller gets the names that
//! are found in a short time, and a census that takes longer goes on for later records.

use crate::ports::Ports;
use crate::profiles::census;
use async_trait::async_trait;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::{sleep, timeout};

const LOOKUP_TIMEOUT: Duration = Duration::from_secs(2);
/// The pause after a failed census, so that each batch of records does not ask the directory for all users.
const RETRY_DELAY: Duration = Duration::from_secs(60);

pub type NamesByHash = BTreeMap<KeyedHash, String>;

#[async_trait]
pub trait LogonNames: Send + Sync {
    /// The names of those of these users who are found soon.
    async fn of(&self, users: BTreeSet<KeyedHash>) -> NamesByHash;
}

/// The names of the census.
pub struct CensusNames {
    ports: Ports,
    /// One census at a time.
    turn: Arc<Semaphore>,
}

impl CensusNames {
    #[must_use]
    pub fn new(ports: Ports) -> Self {
        Self { ports, turn: Arc::new(Semaphore::new(1)) }
    }

    async fn find(&self, users: BTreeSet<KeyedHash>, names: &mut NamesByHash) {
        let mut unknown = Vec::new();
        for user in users {
            match self.ports.history.user(user).await {
                Ok(Some(counted)) => drop(names.insert(user, counted.name)),
                Ok(None) => unknown.push(user),
                Err(why) => return tracing::debug!(%why, "records are sent without names"),
            }
        }
        if unknown.is_empty() {
            return;
        }
        let Ok(turn) = Arc::clone(&self.turn).try_acquire_owned() else { return };
        let ports = self.ports.clone();
        let (finds, mut found) = mpsc::unbounded_channel();
        tokio::spawn(async move {
            let _turn = turn;
            for user in unknown {
                match census::name_of(&ports, user).await {
                    // The caller may have stopped waiting.
                    Ok(name) => drop(finds.send(name.map(|name| (user, name)))),
                    Err(failure) => {
                        tracing::warn!(code = %failure.code, "the census failed; records of new users are sent without names");
                        drop(finds);
                        return sleep(RETRY_DELAY).await;
                    }
                }
            }
        });
        while let Some(name) = found.recv().await {
            names.extend(name);
        }
    }
}

#[async_trait]
impl LogonNames for CensusNames {
    async fn of(&self, users: BTreeSet<KeyedHash>) -> NamesByHash {
        let mut names = NamesByHash::new();
        if timeout(LOOKUP_TIMEOUT, self.find(users, &mut names)).await.is_err() {
            tracing::debug!("records are sent without the names that were not found in time");
        }
        names
    }
}

//! Logon names for records that go to other systems. A name is never worth a late record: the caller gets the names that
//! are found in a short time, and a census that takes longer goes on for later records.

use crate::census;
use crate::ports::Ports;
use passquorum_async_methods::async_methods;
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

#[async_methods]
pub trait LogonNames: Send + Sync {
    /// The names of those of these users who are found soon.
    async fn resolve(&self, users: BTreeSet<KeyedHash>) -> NamesByHash;
}

/// The names of the census.
pub struct CensusNames {
    ports: Ports,
    /// One census at a time.
    census_lock: Arc<Semaphore>,
}

impl CensusNames {
    #[must_use]
    pub fn new(ports: Ports) -> Self {
        Self { ports, census_lock: Arc::new(Semaphore::new(1)) }
    }

    async fn collect_names(&self, users: BTreeSet<KeyedHash>, names: &mut NamesByHash) {
        let mut unknown = Vec::new();
        for user in users {
            match self.ports.history.user(user).await {
                Ok(Some(census_user)) => drop(names.insert(user, census_user.name)),
                Ok(None) => unknown.push(user),
                Err(error) => return tracing::debug!(why = %error, "records are sent without names"),
            }
        }
        if unknown.is_empty() {
            return;
        }
        let Ok(permit) = Arc::clone(&self.census_lock).try_acquire_owned() else { return };
        let ports = self.ports.clone();
        let (sender, mut receiver) = mpsc::unbounded_channel();
        passquorum_spawn::spawn(async move {
            let _permit = permit;
            for user in unknown {
                match census::find_logon_name(&ports, user).await {
                    // The caller may have stopped waiting.
                    Ok(name) => drop(sender.send(name.map(|name| (user, name)))),
                    Err(error) => {
                        tracing::warn!(code = %error.code, "the census failed; records of new users are sent without names");
                        drop(sender);
                        return sleep(RETRY_DELAY).await;
                    }
                }
            }
        });
        while let Some(name) = receiver.recv().await {
            names.extend(name);
        }
    }
}

#[async_methods]
impl LogonNames for CensusNames {
    async fn resolve(&self, users: BTreeSet<KeyedHash>) -> NamesByHash {
        let mut names = NamesByHash::new();
        if timeout(LOOKUP_TIMEOUT, self.collect_names(users, &mut names)).await.is_err() {
            tracing::debug!("records are sent without the names that were not found in time");
        }
        names
    }
}

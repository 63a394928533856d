//! The demonstration directory: a small domain in a JSON file that several processes on one host can share.
//!
//! Each request loads the file into the model of [`crate::memory`]. It is not for real accounts: anyone who can write the file controls
//! the domain.

mod container;
mod domain;
mod epoch_marks;
mod password;
mod seed;
mod store;

pub use container::DemoContainer;
pub use password::PasswordHash;
pub use seed::{
    ADMIN_GROUP, BASE_DN, DemoSeed, GROUPS_OU, HELPDESK_GROUP, STRICT_MIN_LENGTH, SeedUser, USERS_GROUP,
    USERS_OU, seed,
};

use crate::memory::{
    DomainHost, MemoryDirectory, MemoryDomain, MemoryPolicy, MemoryResult, MemoryUser, ReadKind, WriteKind,
    to_error,
};
use domain::DemoDomain;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::epoch_marks::EpochMarkStore;
use passquorum_domain::ports::{Clock, DirectoryError, DirectoryErrorKind};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use std::path::PathBuf;
use std::sync::Arc;
use store::{DemoStore, DemoStoreError};

/// The name that stands for a domain controller's.
const DC_NAME: &str = "demo";

/// The directory in one file. Clones share it, and so do other processes.
pub type DemoDirectory = MemoryDirectory<DemoHost>;

#[derive(Clone)]
pub struct DemoHost {
    connection: ConnectionId,
    store: Arc<DemoStore>,
    clock: Arc<dyn Clock>,
}

impl DemoDirectory {
    /// Opens the directory in a file that [`seed()`] has created. Reads nothing yet.
    #[must_use]
    pub fn open(path: impl Into<PathBuf>, connection: ConnectionId) -> Self {
        Self::open_with_clock(path, connection, Arc::new(SystemClock))
    }

    /// The same with another clock, so that tests can let a lockout end.
    #[must_use]
    pub fn open_with_clock(
        path: impl Into<PathBuf>,
        connection: ConnectionId,
        clock: Arc<dyn Clock>,
    ) -> Self {
        Self(DemoHost { connection, store: Arc::new(DemoStore::new(path.into())), clock })
    }
}

impl DemoHost {
    /// Runs one operation with exclusive access to the domain, on a blocking thread. Saves the changes if the operation
    /// succeeds.
    async fn with_domain<T: Send + 'static>(
        &self,
        operation: &'static str,
        action: impl FnOnce(&mut DemoDomain, Timestamp) -> Result<T, DirectoryErrorKind> + Send + 'static,
    ) -> Result<T, DirectoryError> {
        let store = Arc::clone(&self.store);
        let clock = Arc::clone(&self.clock);
        let work = move || store.transact(|domain| action(domain, clock.now()));
        let outcome = match tokio::task::spawn_blocking(work).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(DemoStoreError::NotDone(problem))) => {
                tracing::warn!(%problem, operation, "the demonstration directory cannot be used");
                Err(DirectoryErrorKind::Unreachable)
            }
            Ok(Err(DemoStoreError::Unknown(problem))) => {
                tracing::warn!(%problem, operation, "the demonstration directory may have lost a change");
                Err(DirectoryErrorKind::NoResponse)
            }
            Err(_) => Err(DirectoryErrorKind::NoResponse),
        };
        outcome.map_err(|reason| to_error(DC_NAME, operation, reason))
    }
}

#[async_methods]
impl DomainHost for DemoHost {
    type Password = PasswordHash;

    fn epoch_marks(&self) -> Option<&dyn EpochMarkStore> {
        Some(self)
    }

    async fn read<T, F>(&self, operation: &'static str, _: ReadKind, action: F) -> Result<T, DirectoryError>
    where
        T: Send + 'static,
        F: FnOnce(&mut MemoryDomain<PasswordHash>, Timestamp) -> MemoryResult<T> + Send + 'static,
    {
        let connection = self.connection;
        self.with_domain(operation, move |stored, now| {
            let mut domain = stored.to_model(connection, now);
            let outcome = action(&mut domain, now);
            stored.update(domain);
            outcome
        })
        .await
    }

    async fn write<F>(&self, guid: ObjectGuid, kind: WriteKind, action: F) -> Result<(), DirectoryError>
    where
        F: FnOnce(&mut MemoryUser<PasswordHash>, &MemoryPolicy, Timestamp) -> MemoryResult<()>
            + Send
            + 'static,
    {
        let operation = kind.operation();
        let request = self.read(operation, ReadKind::Plain, move |domain, now| {
            let (user, policy) = domain.user_mut(guid)?;
            // A refusal is saved too, so that the file keeps the count of wrong passwords.
            Ok(action(user, policy, now))
        });
        request.await?.map_err(|reason| to_error(DC_NAME, operation, reason))
    }
}

struct SystemClock;

impl Clock for SystemClock {
    fn now(&self) -> Timestamp {
        let since_epoch = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
        let milliseconds = since_epoch.map_or(0, |span| span.as_millis());
        Timestamp(u64::try_from(milliseconds).unwrap_or(u64::MAX))
    }
}

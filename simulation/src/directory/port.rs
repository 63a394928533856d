//! Puts the simulated network between a node's `Directory` port and the domain.

use super::{AccessKind, DC_HOST, SimulatedDirectory, lock};
use crate::fact_log::AppliedChange;
use passquorum_ad_sync::memory::{
    DomainHost, MemoryDirectory, MemoryDomain, MemoryPolicy, MemoryResult, MemoryUser, ReadKind, WriteKind,
    to_error,
};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::{
    Directory, DirectoryError, DirectoryErrorKind, DirectoryProvider, UserLookup,
};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use std::sync::Arc;

impl SimulatedDirectory {
    /// The object that a reset changes. It is `guid`, unless a bug is planted.
    fn target_of_reset(&self, guid: ObjectGuid) -> ObjectGuid {
        let name = self.controller.found_by.as_ref().and_then(|names| lock(names).get(&guid).cloned());
        let Some(name) = name else { return guid };
        self.controller.with(|domain| domain.user_named(&name).map_or(guid, |user| user.record.user.guid))
    }
}

#[async_methods]
impl DomainHost for SimulatedDirectory {
    type Password = String;

    async fn read<T, F>(
        &self,
        operation: &'static str,
        kind: ReadKind,
        action: F,
    ) -> Result<T, DirectoryError>
    where
        T: Send + 'static,
        F: FnOnce(&mut MemoryDomain, Timestamp) -> MemoryResult<T> + Send + 'static,
    {
        let found_by = self.controller.found_by.clone();
        self.call(operation, AccessKind::Read, move |domain, now, _| {
            if let Some(names) = &found_by
                && let ReadKind::Lookup { name, .. } = &kind
                && let UserLookup::One(record) = domain.find_user(name, now)
            {
                lock(names).insert(record.user.guid, record.account);
            }
            action(domain, now)
        })
        .await
    }

    async fn write<F>(&self, guid: ObjectGuid, kind: WriteKind, action: F) -> Result<(), DirectoryError>
    where
        F: FnOnce(&mut MemoryUser, &MemoryPolicy, Timestamp) -> MemoryResult<()> + Send + 'static,
    {
        let (target, change) = match &kind {
            WriteKind::ResetPassword(new) => {
                (self.target_of_reset(guid), AppliedChange::Reset(new.expose().to_owned()))
            }
            WriteKind::ChangePassword(new) => (guid, AppliedChange::Replaced(new.expose().to_owned())),
            WriteKind::Unlock => (guid, AppliedChange::Unlocked),
            WriteKind::Enable => (guid, AppliedChange::Enabled),
            WriteKind::MustChange => (guid, AppliedChange::MustChange),
            WriteKind::Profile => (guid, AppliedChange::Profile),
        };
        self.call(kind.operation(), AccessKind::Write(target), move |domain, now, recorder| {
            let (user, policy) = domain.user_mut(target)?;
            action(user, policy, now)?;
            recorder.made(target, change);
            Ok(())
        })
        .await
    }
}

#[async_methods]
impl DirectoryProvider for SimulatedDirectory {
    async fn open(&self, connection: ConnectionId) -> Result<Arc<dyn Directory>, DirectoryError> {
        if connection == self.connection {
            return Ok(Arc::new(MemoryDirectory(self.clone())));
        }
        Err(to_error(DC_HOST, "open", DirectoryErrorKind::NotFound))
    }

    async fn test_connection(&self, _: &DomainConnection) -> Result<(), DirectoryError> {
        self.open(self.connection).await?.check_connection().await
    }
}

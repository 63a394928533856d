//! Reads an account's state back, and ends its locks at all servers. OpenLDAP and 389 keep a lock at the server that saw the
//! wrong passwords.

use super::LdapsDirectory;
use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use crate::pool::{ControllerPreference, PooledController};
use crate::users::dialect::{AccountState, StatePart};
use crate::users::identity;
use futures::future::join_all;
use passquorum_domain::directory::{DirectoryKind, ObjectGuid, RulesSource, UserRef};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::ports::logon_state::{ExpectedState, LogonState};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// How long to wait for a further server to answer, and for a change to reach it.
const REPLICA_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(250);
const READ_OPERATION: &str = "read account state";

impl LdapsDirectory {
    pub(super) async fn read_logon_state(
        &self,
        user: &UserRef,
        expected: ExpectedState,
    ) -> Result<LogonState, DirectoryError> {
        let deadline = Instant::now() + REPLICA_TIMEOUT;
        let replicas = self.replicas().await;
        loop {
            let request =
                self.pool.run(READ_OPERATION, ControllerPreference::Named(&user.dc), |lease| async move {
                    let state = self.read_state(&lease.connection, user.guid).await?;
                    let is_known = self.is_policy_readable(&lease.connection, user.guid).await?;
                    Ok((lease.dc().to_owned(), state, is_known.then_some(state.can_require_change)))
                });
            let (dc, first, enforces_change) = request.await?;
            let mut reads = Vec::new();
            for replica in &replicas {
                if replica.name != dc {
                    reads.push(self.read_replica(replica, user.guid));
                }
            }
            let others = join_all(reads).await;
            let mut status = first.status;
            let mut is_replicated = true;
            for other in others.iter().flatten() {
                status.locked |= other.status.locked;
                status.disabled |= other.status.disabled;
                status.expired |= other.status.expired;
                status.must_change_password |= other.status.must_change_password;
                is_replicated &= !expected.new_password || other.password_set == first.password_set;
                is_replicated &= expected.is_met_by(other.status) == expected.is_met_by(first.status);
            }
            if is_replicated || Instant::now() >= deadline {
                let have_all_answered =
                    if replicas.is_empty() { dc == user.dc } else { others.iter().all(Option::is_some) };
                return Ok(LogonState {
                    status,
                    is_complete: have_all_answered && is_replicated,
                    enforces_change,
                    obstacles: first.obstacles,
                });
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// A failure is only logged: reading the state back shows a lock that remains.
    pub(super) async fn unlock_replicas(&self, guid: ObjectGuid) {
        let replicas = self.replicas().await;
        let mut unlocks = Vec::new();
        for replica in &replicas {
            unlocks.push(self.unlock_replica(replica, guid));
        }
        join_all(unlocks).await;
    }

    pub(super) async fn local_lock_warning(&self, connection: &LdapConnection) -> Option<String> {
        const GLOBAL_POLICY_ATTR: &str = "passwordIsGlobalPolicy";
        if self.dialect.schema().kind != DirectoryKind::Ds389 || self.replicas().await.is_empty() {
            return None;
        }
        let config =
            connection.read("cn=config", filter::ANY_OBJECT, &[GLOBAL_POLICY_ATTR]).await.ok().flatten();
        let finding = match config.as_ref().and_then(|config| config.text(GLOBAL_POLICY_ATTR)) {
            Some(value) if value.eq_ignore_ascii_case("on") => return None,
            Some(_) => "is off",
            None => "cannot be read",
        };
        Some(format!(
            "{GLOBAL_POLICY_ATTR} {finding}; without it a lock stays at a server that is read-only or not listed, so turn it on at every server"
        ))
    }

    /// The connection's servers, if there are several and each has its own locks.
    async fn replicas(&self) -> Vec<Arc<PooledController>> {
        if self.dialect.schema().is_microsoft() {
            return Vec::new();
        }
        let servers = self.pool.controllers().await;
        if servers.len() > 1 { servers } else { Vec::new() }
    }

    async fn unlock_replica(&self, replica: &Arc<PooledController>, guid: ObjectGuid) {
        let request = self.pool.run_only_on(replica, "unlock account", |lease| async move {
            if self.read_state(&lease.connection, guid).await?.status.locked {
                self.dialect.unlock(&lease.connection, guid).await?;
            }
            Ok(())
        });
        if let Ok(Err(error)) = timeout(REPLICA_TIMEOUT, request).await {
            tracing::info!(%error, "an account may still be locked at one server");
        }
    }

    async fn read_replica(&self, replica: &Arc<PooledController>, guid: ObjectGuid) -> Option<AccountState> {
        let request = self.pool.run_only_on(replica, READ_OPERATION, |lease| async move {
            self.read_state(&lease.connection, guid).await
        });
        timeout(REPLICA_TIMEOUT, request).await.ok()?.ok()
    }

    async fn read_state(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<AccountState, LdapRequestError> {
        let entry =
            identity::read_entry(connection, guid, self.dialect.state_attributes(StatePart::Status)).await?;
        Ok(self.dialect.account_states(connection, &[entry]).await?.pop().unwrap_or_default())
    }

    /// Microsoft's servers need no policy to show whether they demand a change.
    async fn is_policy_readable(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<bool, LdapRequestError> {
        if self.dialect.schema().is_microsoft() {
            return Ok(true);
        }
        let rules = self.dialect.password_rules(connection, guid).await?;
        Ok(!matches!(rules.source, RulesSource::Unreadable | RulesSource::UnreadablePso(_)))
    }
}

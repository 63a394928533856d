//! Reads an account's state back, and ends its locks at all servers. A lock begins at the server that saw the wrong
//! passwords, and reaches the others late or never.

use super::LdapsDirectory;
use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use crate::pool::{ControllerPreference, PooledController};
use crate::users::dialect::{AccountState, StatePart};
use crate::users::identity;
use futures::future::{join, join_all};
use passquorum_domain::directory::{DirectoryKind, ObjectGuid, RulesSource, UserRef};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::ports::logon_state::{AccountObstacles, ExpectedState, LogonState};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// How long to wait for a further server to answer, and for a change to reach it.
const REPLICA_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(250);
const READ_OPERATION: &str = "read account state";
const PROTECTED_USERS_RID: u32 = 525;

/// These only explain a refused logon, so what cannot be read is left out. `tokenGroups` fails without a global catalog.
async fn read_logon_limits(connection: &LdapConnection, guid: ObjectGuid) -> AccountObstacles {
    let (user, token) = join(
        identity::read_entry(connection, guid, &["userWorkstations", "logonHours"]),
        identity::read_entry(connection, guid, &["tokenGroups"]),
    )
    .await;
    let Ok(user) = user else { return AccountObstacles::default() };
    let groups = token.as_ref().map(|token| token.values("tokenGroups")).unwrap_or_default();
    AccountObstacles {
        has_workstation_limit: user.text("userWorkstations").is_some_and(|names| !names.is_empty()),
        // One bit for each hour of the week.
        has_hour_limit: user.values("logonHours").into_iter().flatten().any(|hours| *hours != u8::MAX),
        is_kerberos_only: groups.iter().any(|sid| sid.ends_with(&PROTECTED_USERS_RID.to_le_bytes())),
        ..AccountObstacles::default()
    }
}

impl LdapsDirectory {
    pub(super) async fn read_logon_state(
        &self,
        user: &UserRef,
        expected: ExpectedState,
    ) -> Result<LogonState, DirectoryError> {
        if self.dialect.schema().is_microsoft() {
            return self.read_with_all_locks(user, expected).await;
        }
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
                    locked_at: others
                        .iter()
                        .flatten()
                        .map(|other| other.locked_at)
                        .fold(first.locked_at, Ord::max),
                    is_complete: have_all_answered && is_replicated,
                    enforces_change,
                    obstacles: first.obstacles,
                });
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Replication between AD sites takes minutes, so only the locks of the other controllers count.
    async fn read_with_all_locks(
        &self,
        user: &UserRef,
        expected: ExpectedState,
    ) -> Result<LogonState, DirectoryError> {
        let wants_limits =
            expected == ExpectedState::default() && self.dialect.schema().kind.is_windows_domain();
        let request =
            self.pool.run(READ_OPERATION, ControllerPreference::Named(&user.dc), |mut lease| async move {
                if expected == ExpectedState::default() {
                    lease.connection.share_reads(&self.shared_reads, &lease.controller.name);
                }
                let mut state = self.read_state(&lease.connection, user.guid).await?;
                if wants_limits {
                    state.obstacles = read_logon_limits(&lease.connection, user.guid).await;
                }
                Ok((lease.dc() == user.dc, state))
            });
        let mut replicas = self.replicas().await;
        replicas.retain(|replica| replica.name != user.dc);
        let mut reads = Vec::new();
        for replica in &replicas {
            reads.push(self.read_replica(replica, user.guid));
        }
        let (first, others) = join(request, join_all(reads)).await;
        let (mut is_complete, mut state) = first?;
        let is_unlock_alone = expected.unlocked && !expected.new_password;
        for (replica, other) in replicas.iter().zip(others) {
            match other {
                Some(other) => {
                    state.status.locked |= other.status.locked;
                    state.locked_at = state.locked_at.max(other.locked_at);
                }
                None => is_complete &= !(is_unlock_alone && replica.has_served()),
            }
        }
        Ok(LogonState {
            status: state.status,
            locked_at: state.locked_at,
            is_complete,
            enforces_change: Some(state.can_require_change),
            obstacles: state.obstacles,
        })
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

    /// The servers that may hold a lock, if there are several.
    async fn replicas(&self) -> Vec<Arc<PooledController>> {
        let servers = self.pool.lock_holders().await;
        if servers.len() > 1 { servers } else { Vec::new() }
    }

    async fn unlock_replica(&self, replica: &Arc<PooledController>, guid: ObjectGuid) {
        let request = self.pool.run_only_on(replica, "unlock account", |lease| async move {
            if self.read_state(&lease.connection, guid).await?.status.locked {
                self.dialect.unlock(&lease.connection, guid).await?;
            }
            Ok(())
        });
        match timeout(REPLICA_TIMEOUT, request).await {
            Ok(Ok(())) => {}
            Ok(Err(error)) => tracing::info!(%error, "an account may still be locked at one server"),
            Err(_) => self.skip_silent(replica),
        }
    }

    /// A domain may have many controllers behind firewalls. Nobody waits for one again until it answers the pool's check.
    fn skip_silent(&self, replica: &PooledController) {
        if self.dialect.schema().is_microsoft() {
            replica.mark_unreachable();
        }
    }

    async fn read_replica(&self, replica: &Arc<PooledController>, guid: ObjectGuid) -> Option<AccountState> {
        let request = self.pool.run_only_on(replica, READ_OPERATION, |lease| async move {
            self.read_state(&lease.connection, guid).await
        });
        timeout(REPLICA_TIMEOUT, request).await.inspect_err(|_| self.skip_silent(replica)).ok()?.ok()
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

    async fn is_policy_readable(
        &self,
        connection: &LdapConnection,
        guid: ObjectGuid,
    ) -> Result<bool, LdapRequestError> {
        let rules = self.dialect.password_rules(connection, guid).await?;
        Ok(!matches!(rules.source, RulesSource::Unreadable | RulesSource::UnreadablePso(_)))
    }
}

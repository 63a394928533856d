//! Reads an account's state after a change. It never binds as the user, since that can count towards a lockout.

use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DirectoryKind, UserRef};
use passquorum_domain::ports::logon_state::{ExpectedState, LogonState};
use std::time::Duration;
use tokio::time::timeout;

const READ_TIMEOUT: Duration = Duration::from_secs(5);

/// `None` if the state cannot be read. The change is made, so its page must not fail.
pub(crate) async fn read_state(ports: &Ports, user: &UserRef, expected: ExpectedState) -> Option<LogonState> {
    let read = async { ports.directories.open(user.connection).await?.logon_state(user, expected).await };
    let result = timeout(READ_TIMEOUT, read).await.ok()?;
    result.inspect_err(|error| tracing::warn!(%error, "could not read an account after a change")).ok()
}

/// Some texts about a result hold only for Active Directory and AD LDS.
pub(crate) fn is_in_microsoft_directory(config: &RealmConfig, user: &UserRef) -> bool {
    config.connection(user.connection).is_some_and(|connection| {
        matches!(connection.kind(), DirectoryKind::ActiveDirectory | DirectoryKind::AdLds)
    })
}

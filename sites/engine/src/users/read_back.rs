//! Reads an account's state after a change. It never binds as the user, since that can count towards a lockout.

use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DirectoryKind, UserRef};
use passquorum_domain::ports::logon_state::{ExpectedState, LogonState};
use passquorum_domain::state::ticket::TicketKind;
use std::time::Duration;
use tokio::time::timeout;

const READ_TIMEOUT: Duration = Duration::from_secs(5);

/// `None` if the state cannot be read. The change is made, so its page must not fail.
pub(crate) async fn read_state(ports: &Ports, user: &UserRef, expected: ExpectedState) -> Option<LogonState> {
    let read = async { ports.directories.open(user.connection).await?.logon_state(user, expected).await };
    let result = timeout(READ_TIMEOUT, read).await.ok()?;
    result.inspect_err(|error| tracing::warn!(%error, "could not read an account after a change")).ok()
}

/// Whether the directory shows that a change which it has accepted is not in force.
pub(crate) async fn contradicts(ports: &Ports, user: &UserRef, kind: TicketKind) -> bool {
    let expected = ExpectedState {
        unlocked: kind == TicketKind::Unlock,
        enabled: kind == TicketKind::Enable,
        must_change: kind == TicketKind::MustChange,
        ..ExpectedState::default()
    };
    expected != ExpectedState::default()
        && read_state(ports, user, expected).await.is_some_and(|state| !expected.is_met_by(state.status))
}

/// Some texts about a result hold only for Active Directory and AD LDS.
pub(crate) fn is_in_microsoft_directory(config: &RealmConfig, user: &UserRef) -> bool {
    config.connection(user.connection).is_some_and(|connection| {
        matches!(connection.kind(), DirectoryKind::ActiveDirectory | DirectoryKind::AdLds)
    })
}

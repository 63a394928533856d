//! What a directory shows of an account after a change, and whether that confirms the change.

use crate::directory::AccountStatus;
use crate::types::time::Timestamp;

/// What a change should have led to. The default expects nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct ExpectedState {
    pub new_password: bool,
    pub unlocked: bool,
    pub enabled: bool,
    pub must_change: bool,
}

impl ExpectedState {
    #[must_use]
    pub fn is_met_by(self, status: AccountStatus) -> bool {
        let failures = [
            self.unlocked && status.locked,
            self.enabled && status.disabled,
            self.must_change && !status.must_change_password,
        ];
        !failures.contains(&true)
    }
}

/// What an account can have in its way in some kinds of directory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct AccountObstacles {
    /// The connection's filter finds it, so the realm can neither enable nor reset it.
    pub is_disabled_by_filter: bool,
    /// It gets no new password until it is enabled.
    pub refuses_reset: bool,
    /// Unix hosts go by `shadowLastChange`, which a new password may leave as it was.
    pub is_shadow_password_expired: bool,
    /// *Log On To*. This and the next two are read only where no change is expected.
    pub has_workstation_limit: bool,
    pub has_hour_limit: bool,
    /// A member of Protected Users, whose password no bind can check.
    pub is_kerberos_only: bool,
}

/// The state of an account at the servers that were asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogonState {
    /// The account is locked, disabled or expired if any of them says so.
    pub status: AccountStatus,
    /// When the present lock began, if the directory says so.
    pub locked_at: Option<Timestamp>,
    /// False if a server did not answer, or does not have the change yet.
    pub is_complete: bool,
    /// Whether the directory obeys the mark that this password must be changed; `None` if its policy cannot be read.
    pub enforces_change: Option<bool>,
    pub obstacles: AccountObstacles,
}

impl LogonState {
    #[must_use]
    pub fn confirms(self, expected: ExpectedState) -> bool {
        self.is_complete
            && expected.is_met_by(self.status)
            && (!expected.must_change || self.enforces_change == Some(true))
    }
}

//! Why a user cannot reset.

use serde::Serialize;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ResetObstacle {
    NoPolicy,
    NotOffered,
    Disabled,
    /// Clients of release 0.4.0 know no value for it.
    #[serde(rename = "disabled")]
    Expired,
    PasswordManaged,
    NotDelegated,
    SmartCard,
    Staff,
    NoNotification,
    Locked,
    NotRegistered,
    TooFewMethods,
}

//! Why a user cannot reset.

use serde::Serialize;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ResetObstacle {
    NoPolicy,
    NotOffered,
    Disabled,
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

//! The events of which users can choose to be notified by email.

use super::hooks::ActivityHooks;
use crate::types::document;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A kind of notice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NotificationEvent {
    /// The password was reset or changed.
    Password,
    /// The account was unlocked or enabled.
    Account,
    /// The security questions were chosen or changed.
    Questions,
    /// Something else was done.
    Other,
    /// Something was tried and failed.
    Failure,
    /// The helpdesk did something.
    Helpdesk,
    /// The user is invited to register, or gets a reminder.
    Reminders,
}

impl NotificationEvent {
    /// All of them, in the order in which they are offered.
    pub const ALL: [Self; 7] = [
        Self::Password,
        Self::Account,
        Self::Questions,
        Self::Other,
        Self::Failure,
        Self::Helpdesk,
        Self::Reminders,
    ];

    /// The name in configurations and forms.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Password => "password",
            Self::Account => "account",
            Self::Questions => "questions",
            Self::Other => "other",
            Self::Failure => "failure",
            Self::Helpdesk => "helpdesk",
            Self::Reminders => "reminders",
        }
    }
}

/// Settings of *Subscribe to notifications*.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SubscribeToNotifications {
    /// The notices that the user may turn off. The others are always sent, if the policy notifies users at
    /// all.
    pub offered: BTreeSet<NotificationEvent>,
    /// The script and command around it.
    #[serde(rename = "around", default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub hooks: Option<Box<ActivityHooks>>,
}

impl SubscribeToNotifications {
    pub fn new(offered: impl IntoIterator<Item = NotificationEvent>) -> Self {
        Self { offered: offered.into_iter().collect(), hooks: None }
    }

    /// The defaults of a new realm: everything except what an attacker who has taken over an account would
    /// turn off first.
    #[must_use]
    pub fn with_defaults() -> Self {
        use NotificationEvent::{Account, Failure, Other};
        Self::new([Account, Other, Failure])
    }
}

//! The groups of audit events that a webhook can select.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EventGroup {
    /// Users who sign in to a site, and those who are refused there.
    SignIns,
    /// Changes of users' passwords, accounts and profiles, and of the means by which they prove their
    /// identity.
    Accounts,
    /// Attempts that count towards a lock, locks, and their end.
    Lockouts,
    /// The configuration, and tokens of the operators' API.
    Configuration,
    /// Nodes, the realm's keys, backups and upgrades.
    Nodes,
    /// All of these, and what belongs to none of them: labels, emails, daily tasks, refused commands.
    Everything,
}

impl EventGroup {
    pub const ALL: [Self; 6] =
        [Self::SignIns, Self::Accounts, Self::Lockouts, Self::Configuration, Self::Nodes, Self::Everything];

    /// The name in configurations.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::SignIns => "sign-ins",
            Self::Accounts => "accounts",
            Self::Lockouts => "lockouts",
            Self::Configuration => "configuration",
            Self::Nodes => "nodes",
            Self::Everything => "everything",
        }
    }
}

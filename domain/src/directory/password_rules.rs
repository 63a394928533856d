//! What a directory demands of passwords, and when it locks an account.

use super::{DistinguishedName, UserRef};
use crate::types::time::Span;
use passquorum_rules::rule::Rule;
use serde::{Deserialize, Serialize};

/// The rules that the domain, or a fine-grained password settings object (PSO), sets for one user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DomainPasswordRules {
    pub source: RulesSource,
    /// Fewest characters.
    pub min_length: u32,
    /// Three of the character classes, and no part of the user's names (MS-ADTS 3.1.1.3.1.5).
    pub complexity: bool,
    /// How many earlier passwords cannot be used again.
    pub history: u32,
    /// Whether the server ignores that history on every reset, as Samba does. The realm then enforces it.
    #[serde(skip)]
    pub resets_skip_history: bool,
    /// What the server demands beyond these.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub further: Vec<Rule>,
}

impl DomainPasswordRules {
    /// The rules of a server that does not show them.
    pub const UNREADABLE: Self = Self {
        source: RulesSource::Unreadable,
        min_length: 0,
        complexity: false,
        history: 0,
        resets_skip_history: false,
        further: Vec::new(),
    };

    /// Adds the rules of another directory that gets the same password.
    pub fn tighten(&mut self, other: &Self) {
        self.min_length = self.min_length.max(other.min_length);
        self.complexity |= other.complexity;
        self.further.extend(other.further.iter().cloned());
    }
}

/// How long the domain or a PSO makes one user keep a password, and lets them keep it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct DomainPasswordAges {
    pub min_age: Option<Span>,
    pub max_age: Option<Span>,
    /// Whether the controller can check a reset against the password history. It always checks a change.
    pub resets_obey_history: bool,
}

/// When a domain locks an account after wrong passwords.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DomainLockout {
    pub threshold: u32,
    /// The domain forgets wrong passwords this long after the last one. `None` if no policy has a limited window.
    pub window: Option<Span>,
    /// Whether some policy counts wrong passwords until a right one comes.
    pub has_unlimited_window: bool,
}

impl DomainLockout {
    /// A longer window, such as 99,999 minutes, stands for "unlimited".
    const MAX_WINDOW: Span = Span::days(1);

    #[must_use]
    pub fn new(threshold: u32, window: Option<Span>) -> Self {
        let window = window.filter(|window| *window <= Self::MAX_WINDOW);
        Self { threshold, window, has_unlimited_window: window.is_none() }
    }

    /// A lockout that is reached no later than either.
    #[must_use]
    pub fn stricter(self, other: Self) -> Self {
        Self {
            threshold: self.threshold.min(other.threshold),
            window: self.window.max(other.window),
            has_unlimited_window: self.has_unlimited_window || other.has_unlimited_window,
        }
    }
}

/// The lockout of a domain or of a PSO.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LockoutPolicy {
    /// The DN of the PSO, if it is one.
    pub pso: Option<String>,
    pub lockout: DomainLockout,
    /// The users to whom it is assigned. `None` if they are many or unknown.
    pub users: Option<Vec<UserRef>>,
}

impl From<DomainLockout> for LockoutPolicy {
    fn from(lockout: DomainLockout) -> Self {
        Self { pso: None, lockout, users: None }
    }
}

/// Which object set the rules.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RulesSource {
    /// The domain's default policy.
    Domain,
    /// The PSO that applies to the user (`msDS-ResultantPSO`).
    Pso(DistinguishedName),
    /// A PSO applies, but the access account may not read it: the domain controller's verdict is the only one.
    UnreadablePso(DistinguishedName),
    /// The server does not show its rules to the access account, so its verdict is the only one.
    Unreadable,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unlimited_window_does_not_lengthen_a_limited_one() {
        let limited = DomainLockout::new(5, Some(Span::hours(2)));
        assert!(!limited.has_unlimited_window);
        for window in [None, Some(Span::minutes(99_999)), Some(Span(u64::MAX))] {
            let expected = DomainLockout { threshold: 3, has_unlimited_window: true, ..limited };
            assert_eq!(DomainLockout::new(3, window).stricter(limited), expected);
        }
    }
}

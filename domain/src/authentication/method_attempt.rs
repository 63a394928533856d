//! Attempts that name their method and browser, so that the guesses of a stranger need not lock the user out.
//!
//! Invariant: a browser is known only for the methods that have succeeded in it. Otherwise a thief of the password could get any number
//! of counters for guesses at a second method.

use super::lockout::LockoutSettings;
use crate::types::ids::{AttemptId, KeyedHash, PolicyId};
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A method whose secret is short enough to be guessed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum GuessableMethod {
    Password,
    Questions,
    EmailCode,
    App,
    Radius,
    Provider,
    /// One that is shorter than by default. It is never turned off, since it turns the others on.
    ShortPasscode,
}

impl GuessableMethod {
    /// Those that can be turned off.
    pub const ALL: [Self; 6] =
        [Self::Password, Self::Questions, Self::EmailCode, Self::App, Self::Radius, Self::Provider];
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum AttemptOrigin {
    SelfService,
    /// The sign-in of the Admin or the Helpdesk site.
    SignIn,
    /// An operator's attempt as 0.2.0 writes it. It is part of no streak, so later releases write [`Self::SelfService`].
    Call,
    SelfServiceOutside,
    SignInOutside,
}

impl AttemptOrigin {
    pub const SELF_SERVICE: [Self; 2] = [Self::SelfService, Self::SelfServiceOutside];
    pub const WITH_STREAKS: [Self; 4] =
        [Self::SelfService, Self::SignIn, Self::SelfServiceOutside, Self::SignInOutside];

    #[must_use]
    pub fn is_sign_in(self) -> bool {
        matches!(self, Self::SignIn | Self::SignInOutside)
    }

    /// Whether it is outside the company network, where failures are counted apart.
    #[must_use]
    pub fn is_outside(self) -> bool {
        matches!(self, Self::SelfServiceOutside | Self::SignInOutside)
    }
}

/// What a policy does against the guesses of strangers, or the realm for the sign-in of staff.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct GuessRules {
    pub separate_counters: bool,
    pub max_failures: Option<u32>,
}

impl GuessRules {
    /// The limit of NIST SP 800-63B, 3.2.2.
    pub const DEFAULT_MAX_FAILURES: u32 = 100;

    /// Whether one of them applies. Then the realm remembers browsers.
    #[must_use]
    pub fn is_enabled(self) -> bool {
        self != Self::default()
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MethodAttempt {
    pub id: AttemptId,
    /// The user, or an unknown name.
    pub subject: KeyedHash,
    /// The key of their counter at this site.
    pub counter: KeyedHash,
    /// The policy whose lockout applies.
    pub policy: Option<PolicyId>,
    #[serde(rename = "place")]
    pub origin: AttemptOrigin,
    /// `None` for a method that cannot be guessed, such as a passkey.
    pub method: Option<GuessableMethod>,
    /// Keyed hash of the run or sign-in.
    pub dialogue: KeyedHash,
    /// Keyed hash of the subject and the browser's id.
    pub browser: Option<KeyedHash>,
    /// How many wrong passwords the domain may get, from all sites together.
    pub password_limit: Option<LockoutSettings>,
}

/// The keys under which a typed name would be counted if it had no account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct NameKeys {
    pub subject: KeyedHash,
    pub counter: KeyedHash,
}

/// An attempt before any proof. The account's counters limit it, but the visitor sees only those of the name that they typed.
/// Otherwise a lock would show that two names belong to one account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedAttempt {
    pub account: MethodAttempt,
    pub name: NameKeys,
}

/// The names under which attempts at one account have failed. What unlocks the account unlocks them too.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TypedNames {
    /// The latest first.
    pub subjects: Vec<KeyedHash>,
    pub until: Timestamp,
}

impl TypedNames {
    pub const MAX_PER_USER: usize = 8;
    /// The longest lock that a policy can set.
    pub const LIFETIME: Span = Span::days(30);
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct StreakKey {
    pub subject: KeyedHash,
    #[serde(rename = "place")]
    pub origin: AttemptOrigin,
    pub method: GuessableMethod,
}

/// The attempts at one method since its last success, from browsers that are not known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FailureStreak {
    pub failures: u32,
    pub last: Timestamp,
}

impl FailureStreak {
    /// How many the realm keeps. Unknown names have them too, so beyond this number the shortest one is forgotten.
    pub const MAX_STORED: usize = 100_000;
}

/// A browser in which a user has succeeded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownBrowser {
    pub id: KeyedHash,
    pub methods: BTreeSet<GuessableMethod>,
    /// Its attempts that were not right. A success at another method does not reset them.
    pub failures: u32,
    pub until: Timestamp,
}

impl KnownBrowser {
    pub const MAX_PER_USER: usize = 5;
    /// How long it stays known after a success.
    pub const LIFETIME: Span = Span::days(400);
    /// After this many failures it is no longer known: somebody else may sit at it.
    pub const MAX_FAILURES: u32 = 100;
}

/// How many attempts from one address were right in the present period and the one before.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct SuccessfulAttempts {
    period: u64,
    present: u32,
    before: u32,
}

impl SuccessfulAttempts {
    pub const PERIOD: Span = Span::minutes(5);

    fn as_of(self, at: Timestamp) -> Self {
        let period = at.0 / Self::PERIOD.0;
        match period.checked_sub(self.period) {
            // The clock of another node may be a little ahead.
            Some(0) | None if self.period.abs_diff(period) <= 1 => self,
            Some(1) => Self { period, present: 0, before: self.present },
            _ => Self { period, ..Self::default() },
        }
    }

    pub(crate) fn incremented(self, at: Timestamp) -> Self {
        let now = self.as_of(at);
        Self { present: now.present.saturating_add(1), ..now }
    }

    /// Those of at least the last [`Self::PERIOD`].
    pub(crate) fn recent_count(self, at: Timestamp) -> u32 {
        let now = self.as_of(at);
        now.present.saturating_add(now.before)
    }
}

//! The feature level of the realm: which forms of commands, records and state may be written.
//!
//! A form that a release adds (a variant at the end of a replicated type, a new version of an envelope) belongs to
//! a level, and [`crate::state::command::Action::required_level`] says which. A command that needs a higher level than the
//! realm's never enters the log. So all programs that support a level read and write the same bytes at it, which
//! allows a node to go back by one release. The level only rises, by one at a time, once every node supports the
//! next.
//!
//! The state replays the log of every level. Everything else runs only from [`FeatureLevel::FLOOR`] on, and names no level up to it.
//!
//! `apply` never compares with [`FeatureLevel::CURRENT`]: programs of different releases apply the same entries,
//! and must reach the same state. A program stops when the state is above what it supports.

use crate::types::error_code::ErrorCode;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A feature level.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct FeatureLevel(u32);

impl FeatureLevel {
    /// The level at which every realm's log begins. It rises from here, one by one, while the realm is created.
    pub const START: Self = Self(1);
    /// The lowest level that a realm runs at: that of the first release, 94daba4.
    pub const SIXTH: Self = Self(6);
    /// The level of release 13072faf. Adds sessions that end early, token records, results of failed email attempts,
    /// refusals stored as codes, and factors.
    pub const SEVENTH: Self = Self(7);
    /// The level of release 8474ecdc. Adds revocations, stored cookies, what issuers must assure, RADIUS servers that fail
    /// open, and lists of methods.
    pub const EIGHTH: Self = Self(8);
    /// The level of release 0df1c4b8. Adds the owners of user ids, staff by an issuer's claim, and the record that a user had a factor.
    pub const NINTH: Self = Self(9);
    /// The level of release 0e2f6011. Adds the basis of grants, and suspended methods.
    pub const TENTH: Self = Self(10);
    /// The level of release 66eb5fee. Adds the time at which a rollback was accepted, the roots of tokens, and the dates of
    /// sponsors' passwords. An unlock or a reset clears the counter of wrong passwords.
    pub const ELEVENTH: Self = Self(11);
    /// Adds safe defaults, what an upgraded realm keeps despite them, and attempts by location and by typed name.
    pub const TWELFTH: Self = Self(12);

    /// The lowest level at which this program serves: that of the previous release. A realm below it is raised to it.
    pub const FLOOR: Self = Self::ELEVENTH;
    /// The highest level that this program supports.
    pub const CURRENT: Self = Self::TWELFTH;

    /// Whether `upgrade finalise` has made the realm safe without any setting. Until then it acts as the previous release does.
    #[must_use]
    pub fn has_safe_defaults(self) -> bool {
        self >= Self::TWELFTH
    }

    /// The level after this one.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    #[must_use]
    pub fn number(self) -> u32 {
        self.0
    }
}

/// The realm's feature level is older than the first release.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "{code}: the realm is at feature level {0}, and this program reads level {lowest} and later; nothing was changed; start its \
     nodes with the program that they ran before, run passquorum upgrade finalise, and then install this release",
    code = ErrorCode::UpgradeUnfinished, lowest = FeatureLevel::SIXTH
)]
pub struct RealmTooOldError(pub FeatureLevel);

impl Default for FeatureLevel {
    fn default() -> Self {
        Self::START
    }
}

impl From<u32> for FeatureLevel {
    fn from(number: u32) -> Self {
        Self(number)
    }
}

impl fmt::Display for FeatureLevel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::str::FromStr for FeatureLevel {
    type Err = std::num::ParseIntError;
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

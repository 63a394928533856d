//! Where a node stands: its zone, and whether it only breaks ties or is the standby.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// What can fail as a whole, such as a data centre. It is kept in lower case, so that two spellings are not taken for two zones.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct Zone(String);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a data centre's name has 1 to 40 printable ASCII characters without spaces, such as berlin-1")]
pub struct ParseZoneError;

impl FromStr for Zone {
    type Err = ParseZoneError;

    fn from_str(text: &str) -> Result<Self, ParseZoneError> {
        let is_valid = (1..=40).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic());
        if is_valid { Ok(Self(text.to_ascii_lowercase())) } else { Err(ParseZoneError) }
    }
}

impl TryFrom<String> for Zone {
    type Error = ParseZoneError;

    fn try_from(text: String) -> Result<Self, ParseZoneError> {
        text.parse()
    }
}

impl fmt::Display for Zone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Placement {
    pub zone: Option<Zone>,
    /// Whether it hands leadership on. It stands for election like any voter, since it may have the longest log.
    pub tie_breaker: bool,
    /// Whether the only voter switches to it before an orderly stop. From feature level 10.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub standby: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PlacementChange {
    Zone(Zone),
    TieBreaker(bool),
    NoZone,
    Standby(bool),
}

/// Completes a sentence whose subject is the node.
impl fmt::Display for PlacementChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Zone(zone) => write!(f, "is in the zone {zone}"),
            Self::NoZone => f.write_str("is in no zone"),
            Self::TieBreaker(true) => f.write_str("is a tie-breaker"),
            Self::TieBreaker(false) => f.write_str("is not a tie-breaker"),
            Self::Standby(true) => f.write_str("is the standby"),
            Self::Standby(false) => f.write_str("is not the standby"),
        }
    }
}

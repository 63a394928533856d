//! Drills on the running realm: their names in the audit, and the record of one that watches a failover.

use crate::types::blob::Blob;
use crate::types::ids::WatchId;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::fmt;

pub const MAX_REPORT_BYTES: usize = 256 * 1024;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DrillStep {
    /// An entrance is a site URL, as it leads to the internal nodes or to the DMZ.
    BeginWatch {
        id: WatchId,
        entrances: u8,
    },
    /// Refused if the watch has this write already.
    Write {
        id: WatchId,
        number: u32,
    },
    CloseWatch(WatchId),
    /// The report is JSON.
    End {
        drill: DrillName,
        ok: bool,
        report: Blob,
        watch: Option<WatchId>,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillWatch {
    pub begun_at: Timestamp,
    entrances: u8,
    is_closed: bool,
    /// One bit for each number of a write.
    writes: Vec<u8>,
}

impl DrillWatch {
    pub const MAX_DURATION: Span = Span::hours(4);
    /// Leaves time to check the writes.
    const LIFETIME: Span = Span(Self::MAX_DURATION.0 + Span::minutes(10).0);
    const WRITE_INTERVAL: Span = Span(500);

    pub(super) fn new(begun_at: Timestamp, entrances: u8) -> Self {
        Self { begun_at, entrances, is_closed: false, writes: Vec::new() }
    }

    pub(super) fn is_expired(&self, at: Timestamp) -> bool {
        at.since(self.begun_at) >= Self::LIFETIME
    }

    #[must_use]
    pub fn is_open(&self, at: Timestamp) -> bool {
        !self.is_closed && !self.is_expired(at)
    }

    /// Each entrance has one number in each half second, which limits its writes on all nodes together.
    #[must_use]
    pub fn write_number(&self, entrance: u8, at: Timestamp) -> u32 {
        let turn = at.since(self.begun_at).min(Self::LIFETIME).0 / Self::WRITE_INTERVAL.0;
        u32::try_from(turn * u64::from(self.entrances) + u64::from(entrance)).unwrap_or(u32::MAX)
    }

    #[must_use]
    pub fn has_write(&self, number: u32) -> bool {
        self.writes.get(number as usize / 8).is_some_and(|byte| byte >> (number % 8) & 1 == 1)
    }

    pub fn writes(&self) -> impl Iterator<Item = u32> {
        (0..).take(self.writes.len() * 8).filter(|number| self.has_write(*number))
    }

    pub(super) fn with_write(&self, number: u32) -> Option<Self> {
        if self.has_write(number) || number >= self.write_number(0, Timestamp(u64::MAX)) {
            return None;
        }
        let (mut watch, index) = (self.clone(), number as usize / 8);
        watch.writes.resize(watch.writes.len().max(index + 1), 0);
        *watch.writes.get_mut(index)? |= 1 << (number % 8);
        Some(watch)
    }

    pub(super) fn closed(&self) -> Self {
        Self { is_closed: true, ..self.clone() }
    }
}

/// The name of a drill: 1 to [`DrillName::MAX_LEN`] of `a` to `z`, `0` to `9` and `-`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct DrillName(String);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use 1 to {} lowercase letters, digits and hyphens for the name of a drill", DrillName::MAX_LEN)]
pub struct ParseDrillNameError;

impl DrillName {
    /// The longest name.
    pub const MAX_LEN: usize = 40;

    pub(super) fn watch() -> Self {
        Self("watch".to_owned())
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl TryFrom<String> for DrillName {
    type Error = ParseDrillNameError;

    fn try_from(text: String) -> Result<Self, ParseDrillNameError> {
        let is_valid = (1..=Self::MAX_LEN).contains(&text.len())
            && text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        if is_valid { Ok(Self(text)) } else { Err(ParseDrillNameError) }
    }
}

impl From<DrillName> for String {
    fn from(name: DrillName) -> Self {
        name.0
    }
}

impl fmt::Display for DrillName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_short_and_plain() {
        for good in ["kill-leader", "a", &"x".repeat(DrillName::MAX_LEN)] {
            assert_eq!(DrillName::try_from(good.to_owned()).unwrap().as_str(), good);
        }
        for bad in ["", "Kill", "a b", "a\n", "<b>", "é", &"x".repeat(DrillName::MAX_LEN + 1)] {
            assert_eq!(DrillName::try_from(bad.to_owned()), Err(ParseDrillNameError), "{bad}");
        }
    }
}

//! The storage engine of a node, as operators name it.

use super::feature_level::FeatureLevel;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// What holds a node's log. Each node chooses for itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum StorageEngine {
    Journal,
    Sled,
}

/// A node was told to use an engine that the programs of its realm's feature level cannot read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "the engine journal needs feature level 7, and the realm is at level {0}: until then the log stays in sled, so that the \
     earlier program can open it. Choose sled or no engine (--engine, or storage.engine in node.toml), or first run: passquorum \
     upgrade finalise"
)]
pub struct JournalUnsupportedError(pub FeatureLevel);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use journal or sled")]
pub struct ParseStorageEngineError;

impl StorageEngine {
    /// Refuses an engine that a realm at this level does not allow.
    pub fn check(self, level: FeatureLevel) -> Result<(), JournalUnsupportedError> {
        if self == Self::Journal && level < FeatureLevel::SEVENTH {
            Err(JournalUnsupportedError(level))
        } else {
            Ok(())
        }
    }
}

impl fmt::Display for StorageEngine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Journal => "journal",
            Self::Sled => "sled",
        })
    }
}

impl FromStr for StorageEngine {
    type Err = ParseStorageEngineError;

    fn from_str(text: &str) -> Result<Self, ParseStorageEngineError> {
        let is_named = |engine: &Self| engine.to_string().eq_ignore_ascii_case(text.trim());
        [Self::Journal, Self::Sled].into_iter().find(is_named).ok_or(ParseStorageEngineError)
    }
}

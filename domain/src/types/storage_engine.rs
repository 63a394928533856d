//! The storage engine of a node, as operators name it.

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

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use journal or sled")]
pub struct ParseStorageEngineError;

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

//! What an administrator adds around a built-in activity: a script for each phase, and a command of the node that
//! runs before the activity does its work.
//!
//! Only activities that change something for a user can have them, and a workflow is valid only if these come after
//! a proof of identity. So a stranger never reaches a script, and learns nothing from what one prints or refuses.

use super::{CustomActivity, Identifier, UserAttribute};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A script and a command around a built-in activity; at least one of them.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ActivityHooks {
    /// Functions by phase, in Rhai; at most [`CustomActivity::MAX_SCRIPT_LEN`] characters. Empty for none.
    #[serde(default)]
    pub script: String,
    /// The user's attributes that the script and the command receive.
    #[serde(default)]
    pub reads: BTreeSet<UserAttribute>,
    /// The name of a command that the node's settings allow.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub command: Option<Identifier>,
}

impl ActivityHooks {
    pub(super) fn is_valid(&self) -> bool {
        let has_hook = self.command.is_some() || !self.script.trim().is_empty();
        has_hook && self.script.chars().nth(CustomActivity::MAX_SCRIPT_LEN).is_none()
    }
}

//! Past revisions of the configuration, kept so that they can be read, compared and restored.
//!
//! Invariants: the revision in force is always kept. Of the others as many are kept as [`MAX_REVISIONS`] and
//! [`MAX_TOTAL_BYTES`] allow, the newest first. Secrets in them are sealed, as in the configuration itself.

use crate::config::RealmConfig;
use crate::state::audit::Actor;
use crate::types::ids::Revision;
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use imbl::OrdMap;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// How many revisions are kept, the one in force among them.
pub const MAX_REVISIONS: usize = 100;

/// How many bytes all kept revisions may have together, as JSON.
pub const MAX_TOTAL_BYTES: u64 = 8 * 1024 * 1024;

/// A stored revision of the configuration, with its origin.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredRevision {
    pub config: Arc<RealmConfig>,
    /// Bytes of its contents as JSON.
    pub size: u64,
    /// `None` if the revision is older than the history.
    pub origin: Option<RevisionOrigin>,
}

/// Who made a revision, and when.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevisionOrigin {
    pub at: Timestamp,
    pub actor: Actor,
    /// Details that only key holders can read: names, what was changed, a comment.
    pub detail: Option<Sealed>,
}

impl StoredRevision {
    pub(crate) fn new(config: Arc<RealmConfig>, origin: Option<RevisionOrigin>) -> Self {
        // Serialisation cannot fail: all map keys are strings.
        let size = serde_json::to_vec(&config).map_or(MAX_TOTAL_BYTES, |json| json.len() as u64);
        Self { config, size, origin }
    }
}

/// The oldest revisions that are over the bounds; never the newest.
pub(crate) fn excess_revisions(revisions: &OrdMap<Revision, StoredRevision>) -> Vec<Revision> {
    let mut bytes = 0_u64;
    let mut excess = Vec::new();
    for (index, (revision, stored)) in revisions.iter().rev().enumerate() {
        bytes = bytes.saturating_add(stored.size);
        if index > 0 && (index >= MAX_REVISIONS || bytes > MAX_TOTAL_BYTES) {
            excess.push(*revision);
        }
    }
    excess
}

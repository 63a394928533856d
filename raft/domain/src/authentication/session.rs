//! Sessions that ended early. A session lives sealed in the browser's cookie, so that any node can serve it. The
//! realm remembers those that were ended, or a copy of the cookie would work until the session expires.

use crate::types::ids::KeyedHash;
use crate::types::time::Span;
use serde::{Deserialize, Serialize};

/// Names a session: the keyed hash of an id that only its browser carries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SessionId(pub KeyedHash);

impl SessionId {
    /// How long the realm remembers an ended session at most. No session lasts longer.
    pub const LONGEST: Span = Span::hours(24);
}

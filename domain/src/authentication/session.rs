//! What the realm keeps of sessions. A session lives sealed in the browser's cookie, so that any node can serve it. The
//! realm remembers those that were ended, or a copy of the cookie would work until the session expires. It also stores
//! the sealed values that are too long for a cookie.

use crate::types::ids::KeyedHash;
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

/// Names a session: the keyed hash of an id that only its browser carries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SessionId(pub KeyedHash);

impl SessionId {
    /// How long the realm remembers an ended session at most. No session lasts longer.
    pub const MAX_LIFETIME: Span = Span::hours(24);
}

/// Names a stored cookie.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct CookieId(pub [u8; 16]);

/// The sealed value of a cookie, whose browser carries only its id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredCookie {
    /// It opens only for its own browser. It is never sealed again, since a data key outlives it.
    pub content: Sealed,
    pub until: Timestamp,
}

impl StoredCookie {
    /// The maximum size of the content, in bytes.
    pub const MAX_SIZE: usize = 4096;
    /// The maximum number in the state, since strangers can cause some.
    pub const MAX_COUNT: usize = 10_000;
}

//! What a recorded contact is, which decides whether a mail server or a provider reaches it.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ContactKind {
    Address,
    Number,
}

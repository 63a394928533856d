//! How users prove their identity, and what stops others from guessing.
//!
//! Invariant: no secret is printed. The log and the state hold keyed hashes of secrets only.

pub mod call;
pub mod credential;
pub mod email_code;
pub mod exchange;
pub mod grant;
pub mod hash_list;
pub mod lockout;
pub mod method_attempt;
pub mod objection;
pub mod passcode;
pub mod password_record;
pub mod revocation;
pub mod secret;
pub mod session;

//! Compares our verdicts on passkeys and ID tokens with those of other libraries. A finding is a message that only we accept, or in
//! which we read something else. We may refuse more.
//!
//! Read `input` and `comparison` first. `registration`, `assertion` and `token` are the targets; the first two share `webauthn`.
//! Each listed difference is a comment that begins with "Difference".

pub mod assertion;
mod comparison;
mod input;
mod key;
pub mod registration;
#[cfg(test)]
#[path = "../../replay.rs"]
mod replay;
pub mod token;
mod webauthn;

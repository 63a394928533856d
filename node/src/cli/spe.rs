//! Emulates a legacy client at the logon screen. It follows each step from the client's settings to the page, and
//! reports what it found, what is wrong and how to fix it.
//!
//! Settings and choices are those of our own clients ([`passquorum_client`]). Reading order: [`diagnosis`] (all steps),
//! `choice` (the report on the points), `proxy`, `connect` and `site` (one URL), [`report`] (the result).
//!
//! It changes nothing. It sends the account's password only to domain controllers whose certificate it trusts. It
//! does not know the realm or its state, because a client does not either.

pub mod diagnosis;
pub mod report;

mod choice;
mod connect;
mod proxy;
mod site;

#[cfg(any(test, fuzzing))]
pub(crate) use connect::parse_proxy_refusal;

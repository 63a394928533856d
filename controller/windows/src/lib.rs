//! Safe functions for the parts of Windows that filter, agent and client call. On other systems the crate is empty.

#![cfg(windows)]
#![expect(unsafe_code, reason = "each module calls functions of Windows")]

pub mod event_log;
pub mod filter_mark;
pub mod ldap;
pub mod service;

/// The text in UTF-16, ended by a zero.
fn wide(text: &str) -> Vec<u16> {
    text.encode_utf16().chain([0]).collect()
}

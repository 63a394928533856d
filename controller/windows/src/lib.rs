//! Safe functions for the parts of Windows that filter, agent and client call. On other systems the crate is empty.

#![cfg(windows)]
#![expect(unsafe_code, reason = "each module calls functions of Windows")]

pub mod calls;
pub mod event_log;
pub mod filter_marker;
pub mod folder;
pub mod ldap;
pub mod security;
pub mod selftest;
pub mod service;
pub mod system;

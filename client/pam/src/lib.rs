//! The PAM module of offline reset. It relays a conversation to `passquorum-client pam`, and decides nothing itself.
//!
//! It never reports success: at most it replaces the typed password, which the next module checks.
#![cfg(target_os = "linux")]

#[allow(unsafe_code, reason = "PAM calls this module, and it calls PAM")]
mod ffi;
mod relay;

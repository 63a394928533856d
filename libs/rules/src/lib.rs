//! The rules for new passwords. The sites, the browser and the domain controllers all run this code, so a password
//! gets the same verdict wherever it is changed. The `corpus` holds the cases that each of them is tested with.
//!
//! Read [`rule`] first: what an administrator sets. Each rule consists of [`requirement`]s, which judge a password by
//! the [`context`] about its user. [`words`] and [`breaches`] are the two kinds of list. [`scope`] says whom a policy is
//! for, and [`controller`] is what the realm and the domain controllers tell each other.
//!
//! This crate does no IO and reads no clock. It builds for Linux, Windows and WebAssembly.

pub mod breaches;
pub mod context;
pub mod controller;
#[cfg(any(test, fuzzing, feature = "testing"))]
pub mod corpus;
pub mod requirement;
pub mod rule;
pub mod scope;
pub mod words;

mod keyboard;
mod patterns;

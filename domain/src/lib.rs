//! What the cluster agrees on: the realm's configuration, counters, tickets and audit, and the rules over them.
//!
//! Each module uses only those above it in this list:
//!
//! - [`types`]: ids, times, addresses, sealed values, error codes and feature levels.
//! - [`directory`]: names and records of Active Directory.
//! - [`authentication`]: passwords, answers, one-time codes and passcodes, ended sessions, and the counters that
//!   lock.
//! - [`webhook`] and [`email`]: their settings, what an email says, and the outbox.
//! - [`policy`]: what a management policy offers its users, and by which rules.
//! - [`config`]: everything that administrators configure, how it is checked, compared and undone.
//! - [`state`]: what every node holds, the commands that change it, and the audit of them.
//! - [`ports`]: the traits through which this code reaches the cluster, the directory, the clock and the keys.
//! - [`projections`]: what legacy clients and operators are shown of the state and of the cluster.
//! - [`rate_limit`]: what one node lets each caller use.
//!
//! Invariants: nothing here does IO, reads a clock or draws randomness. Equal command sequences give equal states.
//! No replicated type holds a secret in clear. This crate must not know openraft, tokio, sled, LDAP or HTTP.

pub mod authentication;
pub mod config;
pub mod directory;
pub mod email;
#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;
pub mod planted;
pub mod policy;
pub mod ports;
pub mod projections;
pub mod rate_limit;
pub mod state;
pub mod types;
pub mod webhook;

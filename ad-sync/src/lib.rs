//! Access to Active Directory and other LDAP servers: finds users, checks, resets and changes their passwords, and stores the sealed profile.
//!
//! [`ldaps::open`] returns the domain's `Directory` port for real domain controllers, [`memory`]
//! implements it for the [`demo`] and for tests. Both must pass the test suite [`conformance`], which [`selftest`] runs in a customer's
//! domain. [`mirror`] keeps the storage [`container`] and the service connection [`connection_points`] up to date, and [`markers`] say whom clients remind.
//! [`client_view`] reads the domain as a legacy client
//! does.
//!
//! Reading order: `ldaps` (the entry point of each task), `pool` and `connection` (how a request reaches a controller,
//! and what is known when it fails), `connection/guard` (which answers are let through), `connection/filter` (the only
//! builder of search filters), then `users`, with one file for each task, and `kinds`, with one for each kind of server.
//!
//! Invariants: every connection is TLS, verified against the configured certificates only, except that of [`discovery`],
//! which sends no credentials; users are addressed by
//! `objectGUID`, never by a name or DN that may have changed; a change that may have happened is never repeated.
//!
//! Rights of the access account in Active Directory, on the users whom it serves: read; the extended right *Reset Password*; write
//! `lockoutTime`, `pwdLastSet`, `userAccountControl` and the profile attribute. Where PSOs are used, it must read the
//! password settings container. An attribute that it may not read looks empty: if that is `memberOf`, users of denied
//! groups get in. With read access to `replPropertyMetaData` the product detects an earlier profile that was restored.
//! To push changes to AD sites, the account needs *Replication Synchronization* on the domain.
//!
//! This crate must not know consensus, sites, or files other than the demonstration directory's.

pub mod client_view;
pub mod conformance;
mod connection;
pub mod connection_points;
pub mod container;
pub mod demo;
pub mod discovery;
mod error;
#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;
mod kinds;
pub mod ldaps;
pub mod markers;
pub mod memory;
pub mod metering;
pub mod mirror;
mod pool;

pub mod selftest;
mod users;

pub use connection::dns::{DnsError, DnsResolver, SrvTarget};
pub use connection::tls::{PresentedChain, classify_tls, is_certified_for, unverified_config};
pub use error::classify_refusal;
pub use pool::{BindMonitor, BindPassword, BindPurpose};
pub use users::profile::ProfileAttributes;

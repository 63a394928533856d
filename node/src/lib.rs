//! The node, which combines all parts of passquorum, and its command line.
//!
//! Start: read settings and keys → claim the data directory → bind the listeners → start storage and the Raft member
//! → receive the realm key with the replicated state → ready. Shutdown follows the reverse order, after leadership
//! was transferred (see [`server::supervise`]). Only [`server::compose`] connects the parts.
//!
//! The modules, each using only those before it: [`host`], [`config`] → [`keys`], [`http`] → [`telemetry`],
//! [`realm`], [`background`] → [`server`] → [`cli`]. [`config_tree`] and [`breaches`] need only [`host`].
//!
//! The realm key is never on a disk in clear. The node's private keys are in files of mode 0600. Only one process
//! uses a data directory at a time. Business rules belong in the domain crate.

pub mod background;
pub mod breaches;
pub mod cli;
pub mod config;
pub mod config_tree;
#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;
pub mod host;
pub mod http;
pub mod keys;
pub mod realm;
pub mod server;
pub mod telemetry;

//! Simulates a realm from one seed: the production cluster runs on a simulated network, with disks in memory and simulated clocks and
//! randomness. Clients use it during faults, and invariants are checked on the way and at the end.
//!
//! ```text
//!   plan ── what the seed decides          fault ── starts and ends faults in the loop of world
//!     │                                      │
//!   world ── steps turmoil ── stage ── nodes (production code) ── watch ── invariant/*
//!     │                         │
//!   script ── bootstrap, clients, recovery ── history ── linearizable, revisions (model)
//! ```
//! The same seed gives the same run, byte for byte. So this crate reads no real clock and uses no other randomness, and each run has its own
//! process and thread. [`domain_run`] is a cheaper simulation of the replicated state alone.

pub mod admission;
pub mod authority;
pub mod churn;
pub mod clients;
pub mod container;
pub mod determinism;
pub mod directory;
pub mod domain_run;
pub mod fault;
pub mod historians;
pub mod history;
pub mod invariant;
pub mod judge;
pub(crate) mod keys;
pub mod ledger;
pub mod linearizable;
pub mod mirror;
pub mod model;
pub mod net;
pub mod people;
pub mod plan;
pub mod plant;
pub mod revisions;
pub mod rogue;
pub mod runner;
pub mod safeguards;
pub mod saved;
pub mod script;
pub mod stage;
pub mod story;
pub mod time;
pub mod trace;
pub mod watch;
pub mod workload;
pub mod world;

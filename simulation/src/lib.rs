//! Simulates a realm from one seed: the production cluster runs on a simulated network, with disks in memory and simulated clocks and
//! randomness. Clients use it during faults, and invariants are checked on the way and at the end.
//!
//! ```text
//!   scenario ── what the seed decides      fault ── starts and ends faults in the loop of simulator
//!     │                                      │
//!   simulator ── steps turmoil ── context ── nodes (production code) ── monitor ── invariant/*
//!     │                             │
//!   phases ── bootstrap, clients, recovery ── history ── linearizable, revisions (model)
//! ```
//! The same seed gives the same run, byte for byte. So this crate reads no real clock and uses no other randomness, and each run has its own
//! process and thread. [`domain_run`] is a cheaper simulation of the replicated state alone.

pub mod admission;
pub mod ca;
pub mod churn;
pub mod clients;
pub mod command_client;
pub mod container;
pub mod context;
pub mod credentials;
pub mod determinism;
pub mod directory;
pub mod domain_run;
pub mod fact_log;
pub mod fault;
pub mod history;
pub mod history_checker;
pub mod history_workload;
pub mod injected_bug;
pub mod invariant;
pub(crate) mod keys;
pub mod linearizable;
pub mod link_pattern;
pub mod mirror;
pub mod model;
pub mod monitor;
pub mod net;
pub mod operations;
pub mod phases;
pub mod positions;
pub mod revisions;
pub mod rogue;
pub mod runner;
pub mod safeguards;
pub mod saved_seeds;
pub mod scenario;
pub mod simulator;
pub mod time;
pub mod timeline;
pub mod trace;
pub mod users;

//! Tests the store in a real PostgreSQL server. Needs `ops/rig/install.sh`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test fails by a panic")]

#[path = "../shared/conformance.rs"]
mod conformance;
#[path = "../shared/samples.rs"]
mod samples;

mod postgres;

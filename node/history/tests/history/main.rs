//! Tests the embedded store: the conformance suite, and what is special about it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test fails by a panic")]

#[path = "../shared/conformance.rs"]
mod conformance;
#[path = "../shared/samples.rs"]
mod samples;

mod embedded;

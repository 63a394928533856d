//! One conformance suite for both stores, and what is special about each.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test that cannot go on should stop loudly"
)]

mod conformance;
mod embedded;
mod postgres;
mod samples;

//! Tests of real node processes that need neither root nor another program.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "a test fails by a panic"
)]

mod breaches;
mod collector;
mod config_tree;
mod otlp;
mod panics;
mod parity;

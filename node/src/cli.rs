//! The command line: its grammar ([`args`]), one file for each verb ([`commands`]), and what only commands need, such
//! as the client of the node's API and the readers of other products' files. No other module depends on this
//! one.

pub mod args;
pub mod client;
pub mod commands;
pub mod legacy_config;
pub mod spe;

#[cfg(test)]
pub(crate) mod doc_examples;

mod discover;
mod join_client;

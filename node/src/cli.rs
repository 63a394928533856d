//! The command line: its grammar ([`args`]), one file for each verb ([`commands`]), and what only commands need, such
//! as the client of the node's local socket and the readers of other products' files. No other module depends on this
//! one.

pub mod args;
pub mod client;
pub mod commands;
pub mod former_config;
pub mod spe;

#[cfg(test)]
pub(crate) mod documents;

mod discover;
mod join_client;

//! The tasks on users that are the same on every kind of server: finding, listing and reading them, and keeping their profiles.
//! `dialect` is the contract for what differs.

pub(crate) mod attributes;
pub(crate) mod dialect;
pub(crate) mod find;
pub(crate) mod identity;
pub(crate) mod list;
mod members;
pub(crate) mod objects;
pub(crate) mod profile;
pub(crate) mod scope;
pub(crate) mod time;
pub(crate) mod versions;

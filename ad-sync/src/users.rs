//! The tasks on users over a connection to one domain controller: finding, listing, reading and changing them. Each
//! task has a file.

pub(crate) mod computers;
pub(crate) mod find;
pub(crate) mod list;
pub(crate) mod objects;
pub(crate) mod password;
pub(crate) mod password_rules;
pub(crate) mod profile;
pub(crate) mod scope;
pub(crate) mod security;
pub(crate) mod versions;

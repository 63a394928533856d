//! The pages about the directory: the domain connections, and the objects for legacy clients.

pub mod connection_form;
pub(super) mod connections;
pub(super) mod legacy;

//! The node's work for its realm: it admits nodes, connects to the realm's directories, signs workflows for other
//! realms, and answers requests from DMZ nodes.

pub mod admission;
pub(crate) mod bind_pause;
pub mod bundles;
pub(crate) mod controller_check;
pub mod directories;
pub mod epoch_mark;
pub mod gateway;
pub mod position_mark;
pub(crate) mod test_copy;

pub(crate) mod epoch;
pub(crate) mod rollback;

//! What a node uses of its host: time, randomness and the network, its data directory, files that only their owner
//! can read, the lock that allows one process at a time, and the signal to stop.

pub(crate) mod bounded_file;
pub mod data_dir;
pub mod env;
#[cfg(test)]
pub(crate) mod fake_consensus;
pub mod key_protection;
pub mod last_stop;
pub mod own_files;
pub mod pid_file;
pub(crate) mod saved_value;
pub mod secret_file;
pub mod shutdown;

//! Durable storage of one Raft member: its log, its vote, its applied state and its snapshots.
//!
//! When the effect of each call is durable:
//!
//! | call | durable when it returns |
//! |---|---|
//! | `save_vote`, `truncate_after` | yes |
//! | `append` | no; openraft gets the callback when it is |
//! | `save_committed`, `purge` | no, but with the next durable write |
//! | `apply` | yes: it waits for the log and writes nothing; the state on disk is the newest snapshot and the log after it |
//! | `build_snapshot`, `install_snapshot` | yes, the snapshot file |
//!
//! Durable data survives a power failure, not only the end of the process. After the first failed write the store
//! acknowledges no more writes. An unreadable value or a gap in the log is an error that stops Raft; the store never
//! skips data.
//!
//! This crate knows bytes and openraft's storage traits. It must not know the domain, the network, time or randomness.

mod blocking;
pub mod codec;
pub mod digest;
pub mod engine;
pub mod error;
pub mod format;
#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;
pub mod log;
#[cfg(feature = "planted")]
pub mod planted;
#[cfg(not(feature = "planted"))]
mod planted;
pub mod raft_format;
pub mod raft_types;
pub mod records;
pub mod snapshot;
pub mod state;
pub mod state_machine;
pub mod store;

pub use blocking::spawn_if_blocking;
pub use codec::{CodecError, PayloadKind, decode, encode};
pub use digest::CellsDigest;
pub use engine::{Durability, EngineKind, EngineProbe};
pub use error::StoreError;
pub use log::{DurabilityWatch, LogStore};
pub use raft_types::RaftConfig;
pub use records::MemberRecords;
pub use snapshot::SnapshotBody;
pub use state::{PublishedState, StateStore};
pub use state_machine::{CommandPosition, StateMachine, StateMachineError};
#[cfg(feature = "testing")]
pub use store::MemoryDisk;
pub use store::RaftStore;

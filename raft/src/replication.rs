//! Connects openraft to the network and to the state.
//!
//! From each answer the leader remembers what the peer has confirmed ([`witness`]).

pub(crate) mod checkpoints;
pub(crate) mod network;
pub(crate) mod peer;
mod pipeline;
pub(crate) mod snapshot_stream;
pub(crate) mod state_machine;
pub(crate) mod witness;

use crate::types::TypeConfig;
use passquorum_storage::StateStore;

pub(crate) type Raft = openraft::Raft<TypeConfig, StateStore<TypeConfig, state_machine::Replica>>;

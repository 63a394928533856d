//! Simulates the replicated state alone: replicas apply a growing log at their own pace, crash and recover from their stored cells. Without
//! network and Raft, thousands of runs take seconds.

pub mod cells_match_state;
pub mod replica;
pub mod simulator;
pub mod workload;

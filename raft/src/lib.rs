//! The cluster: one Raft group that replicates the domain's state.
//!
//! ```text
//!   propose / read / verbs (any node)
//!        │
//!     cluster ── member, membership, election, duties ───────┐
//!        │                                                   │ transport: mutual TLS 1.3,
//!     openraft ── replication ───────────────────────────────┤ bounded frames, one table of
//!        │                                                   │ who may send what; wire: what they say
//!     storage (log, vote, state, snapshots)             other members
//! ```
//! Guarantees:
//! - A caller gets an outcome only after its command was committed by a quorum and applied.
//! - The error [`NoQuorum`](passquorum_domain::ports::ProposeError::NoQuorum) ("nothing was changed") is returned
//!   only when that is certain. Otherwise the outcome is "unknown". Repeating a command with the same request id has no
//!   second effect.
//! - A linearizable read sees everything that was acknowledged before it began.
//! - A DMZ node opens no connections. It uses those that voters open to it, and sends only requests that
//!   its users need.
//! - A node that was removed, or belongs to another realm or epoch, is refused at the handshake and at each request.
//!
//! This crate contains no rules of the domain, and does not know LDAP, HTTP or the command line. Other crates need to
//! name no openraft type except the type configuration in [`types`].

mod cluster;
mod election;
#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;
mod gateway;
mod integrity;
mod member;
mod membership;
pub mod net;
#[cfg(feature = "planted")]
pub mod planted;
#[cfg(not(feature = "planted"))]
mod planted;
mod replication;
mod tasks;
mod transport;
pub mod types;
mod wire;

pub use cluster::bootstrap::{
    EPOCH_TERM_BITS, LogEnd, RecoveredState, create_storage, fill_store, recover_state, recover_store,
    resume_superseded,
};
pub use cluster::error::{ClusterStartError, format_with_code, storage_code};
pub use cluster::log_position::EntryPosition;
pub use cluster::peer_addresses::{PeerAddressError, set_peer_addresses};
pub use cluster::peer_probe::{ProbeAnswer, ServingPeer, check_not_a_copy, find_serving_peer};
#[cfg(feature = "planted")]
pub use cluster::rogue;
pub use cluster::{AppliedLogId, Cluster, ClusterSettings, MemberPhase, MemberProgress};
pub use gateway::{Gateway, GatewayError, ResendSafety};
pub use integrity::evidence::{DivergenceEvidence, EvidenceReport};
pub use integrity::store::RollbackWitness;
pub use integrity::superseded::SupersededError;
pub use member::certificate_signer::{CertificateSigner, SignedCertificate};
pub use member::history::HistorySource;
pub use member::newer_copy::RollbackCheck;
pub use member::size_limits::{ConfigTooLargeError, check_config_size};
pub use member::tuning::{RaftTuning, TuningError};
pub use passquorum_domain::ports::Leadership;
pub use replication::state_machine::Replica;
pub use transport::identity::{IdentityError, PeerIdentity};
pub use transport::refuse::record_refusal;
pub use transport::request::MAX_STEP_BYTES;
pub use transport::tls::{PeerTls, PeerTlsError, RenewedCertificate};

/// The storage of a member.
pub type MemberStore = passquorum_storage::RaftStore<types::TypeConfig, Replica>;

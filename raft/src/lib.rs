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
//! - A node in the perimeter opens no connections. It uses those that voters open to it, and sends only requests that
//!   its users need.
//! - A node that was removed, or belongs to another realm or epoch, is refused at the handshake and at each request.
//!
//! This crate contains no rules of the domain, and does not know LDAP, HTTP or the command line. Other crates need to
//! name no openraft type except the type configuration in [`types`].

mod cluster;
mod duties;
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
mod transport;
pub mod types;
mod wire;

pub use cluster::bootstrap::{Reached, Survivor, found, survey};
pub use cluster::error::{StartError, coded, storage_code};
#[cfg(feature = "planted")]
pub use cluster::rogue;
pub use cluster::{Applied, Cluster, ClusterSettings, Phase, Progress};
pub use gateway::{Gateway, GatewayError, Repeat};
pub use integrity::evidence::{Evidence, EvidenceReport};
pub use member::certifier::{Certified, Certifier};
pub use member::history::HistorySource;
pub use member::size_limits::{ConfigTooLarge, check_config_size};
pub use member::tuning::{Tuning, TuningError};
pub use passquorum_domain::ports::Leadership;
pub use replication::state_machine::Replica;
pub use transport::identity::{IdentityError, PeerIdentity};
pub use transport::refuse::refuse;
pub use transport::request::MAX_STEP;
pub use transport::tls::{PeerTls, RenewedCertificate, TlsError};

/// The storage of a member.
pub type Store = passquorum_storage::Store<types::TypeConfig, Replica>;

//! Transfers leadership below feature level 10, where a voter may run release 0.3.0 and know no transfer.
//!
//! The leader falls silent until its lease has ended, and then asks its successor for an ordinary election. Writes pause meanwhile.

use crate::member::Member;
use crate::replication::peer::{PeerClient, PeerError};
use crate::transport::frame::PeerRefusal;
use crate::transport::request::PeerRequestKind;
use crate::wire::EmptyMessage;
use passquorum_domain::types::feature_level::FeatureLevel;
use std::time::Duration;
use tokio::time::sleep;

impl Member {
    pub(super) fn may_have_older_peers(&self) -> bool {
        self.state().level() < FeatureLevel::TENTH
    }

    /// Returns after the lease has ended, and before other voters miss the leader. The caller resumes the heartbeats.
    pub(super) async fn let_lease_expire(&self) {
        self.raft.runtime_config().heartbeat(false);
        // The previous heartbeat may be almost a whole interval old.
        drop(self.raft.trigger().heartbeat().await);
        sleep(self.tuning.lease() + self.tuning.heartbeat / 4).await;
    }

    pub(super) async fn handle_election_request(&self) -> Result<(), PeerRefusal> {
        if self.start_term().await { Ok(()) } else { Err(PeerRefusal::NotRunning) }
    }
}

pub(super) async fn request_election(
    peer: &PeerClient,
    time_limit: Duration,
) -> Result<EmptyMessage, PeerError> {
    peer.send(PeerRequestKind::Elect, &EmptyMessage, time_limit).await
}

//! Bounds the age of the state in which a node looks up API tokens, without a request to the leader for each call.
//!
//! Invariant: while the lease holds, this node has applied every write that was acknowledged more than [`MAX_AGE`] ago. A linearizable
//! read renews it, so it also runs out at a node that hears the leader but lags.

use passquorum_domain::ports::{Consensus, Consistency};
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

const MAX_AGE: Duration = Duration::from_secs(5);
const RENEWAL_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Clone, Default)]
pub(super) struct StateLease(Arc<OnceLock<watch::Receiver<Instant>>>);

impl StateLease {
    /// The first call starts the renewals, so they cost nothing at a node that gets no tokens.
    pub(super) fn is_valid(&self, consensus: &Arc<dyn Consensus>) -> bool {
        let expiry = self.0.get_or_init(|| {
            let (sender, receiver) = watch::channel(Instant::now());
            passquorum_spawn::spawn(run_renewals(Arc::downgrade(consensus), sender));
            receiver
        });
        Instant::now() < *expiry.borrow()
    }
}

async fn run_renewals(consensus: Weak<dyn Consensus>, expiry: watch::Sender<Instant>) {
    while !expiry.is_closed() {
        let Some(cluster) = consensus.upgrade() else { return };
        let start = Instant::now();
        if cluster.read(Consistency::Linearizable).await.is_ok() {
            expiry.send_replace(start + MAX_AGE);
        }
        drop(cluster);
        sleep(RENEWAL_INTERVAL).await;
    }
}

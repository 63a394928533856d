//! Copies the censuses that other nodes have taken, so that every node knows the people who have left.

use super::NodeHistory;
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::types::ids::NodeId;
use passquorum_history::HistoryStore as _;
use passquorum_history::peer::{self, CensusSummary};
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::sleep;

const COMPARE_INTERVAL: Duration = Duration::from_secs(10);

impl NodeHistory {
    pub(super) async fn follow_censuses(&self) {
        let mut copied = BTreeMap::new();
        loop {
            sleep(COMPARE_INTERVAL).await;
            for node in self.census_sources() {
                let summary =
                    CensusSummary::fetch(|request| self.cluster.request_history(node, request)).await;
                let Some(summary) = summary else { continue };
                if copied.get(&node) == Some(&summary) {
                    continue;
                }
                if CensusSummary::read(&*self.embedded).await == Some(summary)
                    || self.copy_census(node).await.is_some()
                {
                    copied.insert(node, summary);
                }
            }
        }
    }

    fn census_sources(&self) -> Vec<NodeId> {
        let state = self.cluster.local_state();
        let key_holders = state.instances().filter(|node| node.is_active() && node.role.holds_keys());
        key_holders.map(|node| node.id).filter(|id| *id != self.cluster.node_id()).collect()
    }

    /// Stores all users at once: reports take whomever the latest census lacks for a leaver.
    async fn copy_census(&self, node: NodeId) -> Option<()> {
        // The task that fills the store reports these two failures.
        self.filler.check_disk_space().ok()?;
        self.catch_up().await.ok()?;
        let mut users = Vec::new();
        let mut after = None;
        loop {
            let page =
                peer::fetch_users(after, |request| self.cluster.request_history(node, request)).await?;
            let Some(last) = page.last() else { break };
            after = Some(last.subject);
            users.extend_from_slice(&page);
        }
        let cutoff = self.expiry_cutoff();
        users.retain(|user| Some(user.seen) >= cutoff);
        let stored = self.embedded.upsert_users(users).await;
        stored.inspect_err(|error| tracing::warn!(%node, %error, "cannot store another node's census")).ok()
    }
}

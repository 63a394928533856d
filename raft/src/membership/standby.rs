//! The switch to the standby before an orderly stop.
//!
//! The standby never takes over after a crash: it may lack the last writes, such as a used code.

use super::roles::other_voters;
use crate::member::Member;
use crate::planted::{self, RaftBug};
use passquorum_domain::ports::{MembershipError, ProposeError, RemovalMode, RoleChange};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{sleep, timeout};

const SWITCH_TIMEOUT: Duration = Duration::from_secs(20);
const RETRY_DELAY: Duration = Duration::from_millis(500);
const MAX_ATTEMPTS: u32 = 3;

impl Member {
    pub(crate) async fn switch_before_stop(&self) -> Result<Option<NodeId>, MembershipError> {
        self.is_stopping.store(true, Ordering::SeqCst);
        let Some(target) = self.next_voter() else { return Ok(None) };
        timeout(SWITCH_TIMEOUT, self.switch_with_retries(target))
            .await
            .map_err(|_| ProposeError::Unknown)??;
        Ok(Some(target))
    }

    fn next_voter(&self) -> Option<NodeId> {
        let state = self.state();
        let standby = state.standby().filter(|_| self.role() == NodeRole::Voter)?;
        match other_voters(&state, self.node).as_slice() {
            [] if standby != self.node => Some(standby),
            // An earlier switch is half done.
            [other] if standby == *other || standby == self.node => Some(*other),
            _ => None,
        }
    }

    /// No operator is there to repeat a switch that an election has interrupted.
    async fn switch_with_retries(&self, target: NodeId) -> Result<(), MembershipError> {
        let change = if planted::is_active(RaftBug::StopBeforeDemotion) {
            RoleChange::Set(target, NodeRole::Voter)
        } else {
            RoleChange::SwitchTo(target)
        };
        let mut attempts = 1;
        loop {
            // A forced switch could cut a DMZ node off until it rejoins, whereas the outage ends with this node's start.
            let result = self.change_roles(change, RemovalMode::Safe, Actor::LocalOperator(self.node)).await;
            if result.is_ok() || attempts == MAX_ATTEMPTS {
                return result;
            }
            attempts += 1;
            sleep(RETRY_DELAY).await;
        }
    }
}

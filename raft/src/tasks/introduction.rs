//! The start of a member. Before it votes, confirms entries or leads, the voters check that its disk is not an old
//! copy.
//!
//! It introduces itself to the voters that it knows, and takes part once a majority of them, itself included, has welcomed it.
//! Each answer names the current voters: the member stops waiting for those that were removed while it was away, and also waits
//! for new ones. It saves that list for its next start, when the voter that sent it may be gone. Even when it takes part, it
//! exchanges no Raft messages with a voter that has not answered, because a leader must never meet a follower that lost entries
//! which it had confirmed. Voters answer before they take part themselves, so that a whole realm can start at once. A single
//! voter has no other to ask, and no voter knows a new member.

use crate::integrity::store::ExpulsionReason;
use crate::member::Member;
use crate::transport::request::PeerRequestKind;
use crate::wire::introduction::{IntroductionRequest, IntroductionResponse};
use crate::wire::member_list::MemberList;
use futures::future::join_all;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Weak;
use std::time::Duration;
use tokio::time::sleep;

/// After this time without an answer, a voter is asked again.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(2);

/// Introduces this member until every voter has answered, as long as the member lives.
pub(crate) async fn run(member: Weak<Member>, introduction: IntroductionRequest) {
    let (mut members, mut welcomed) = match member.upgrade() {
        Some(member) => {
            if member.leave_if_switched().await {
                return;
            }
            let from_log = member
                .raft
                .with_raft_state(|state| MemberList::from_membership(state.membership_state.effective()))
                .await;
            let Ok(mut members) = from_log else { return };
            match member.integrity.store.load_member_list().await {
                Ok(Some(received)) => _ = members.update_if_newer(received),
                Ok(None) => {}
                Err(error) => {
                    tracing::warn!(%error, "cannot read the saved list of members; using the one in the log")
                }
            }
            (members, BTreeSet::from([member.node]))
        }
        None => return,
    };
    let mut waiting = members.voters_without(&welcomed);
    let mut is_unanswered = false;
    loop {
        let Some(member) = member.upgrade() else { return };
        member.record_members(members.clone());
        member.integrity.gate().set_waiting(&waiting);
        if members.is_majority(&welcomed) {
            member.open_gate();
        }
        if waiting.is_empty() {
            return;
        }
        let introduce = |(voter, address): (NodeId, String)| {
            let peer = member.peer(voter, address);
            let introduction = &introduction;
            async move {
                (
                    voter,
                    peer.send::<_, IntroductionResponse>(
                        PeerRequestKind::Introduce,
                        introduction,
                        RESPONSE_TIMEOUT,
                    )
                    .await,
                )
            }
        };
        let targets = if member.integrity.gate().is_open() {
            waiting.clone()
        } else {
            // Only a voter that answers can tell that the silent ones were replaced, so each is asked in every round.
            members.voters_without(&BTreeSet::from([member.node]))
        };
        let mut addresses = BTreeMap::new();
        if is_unanswered && !member.integrity.gate().is_open() {
            // The log may end before the present voters were promoted, and the earlier ones may be gone.
            addresses.extend(member.other_nodes(NodeRole::Voter));
        }
        addresses.extend(targets.into_iter().map(|voter| (voter, members.address(voter))));
        let responses = join_all(addresses.into_iter().map(introduce)).await;
        is_unanswered = responses.iter().all(|(_, response)| response.is_err());
        let mut learned = false;
        for (voter, response) in responses {
            match response {
                Ok(Ok(received)) => {
                    welcomed.insert(voter);
                    learned |= members.update_if_newer(received);
                }
                Ok(Err(objection)) => {
                    tracing::error!(
                        %voter, ?objection,
                        "this node's disk lacks data that it had confirmed to a voter: it is an old copy"
                    );
                    member.expel_self(ExpulsionReason::Outdated).await;
                    return;
                }
                Err(error) => {
                    tracing::debug!(%voter, %error, "a voter has not confirmed this node's data yet")
                }
            }
        }
        if learned && let Err(error) = member.integrity.store.save_member_list(&members).await {
            tracing::warn!(%error, "cannot save the list of members");
        }
        if member.integrity.gate().is_open() {
            // Only silent voters are still asked, so its own log has to tell it that one of them is removed.
            let Some(local) = member.member_list().await else { return };
            members.update_if_newer(local);
            // Since it takes part, it has confirmed more than its introduction says. So no further voters are asked.
            let missing = members.voters_without(&welcomed);
            waiting.retain(|voter| missing.contains(voter));
        } else {
            waiting = members.voters_without(&welcomed);
        }
        let pause = member.tuning.heartbeat;
        drop(member);
        sleep(pause).await;
    }
}

impl Member {
    /// The members of the realm, as far as this member knows for certain. `None` if it has stopped.
    pub(crate) async fn member_list(&self) -> Option<MemberList> {
        self.raft
            .with_raft_state(|state| MemberList::from_membership(state.membership_state.committed()))
            .await
            .ok()
    }

    /// Lets this member take part.
    fn open_gate(&self) {
        if self.integrity.gate().open() {
            tracing::info!("the voters have confirmed this node's data; it takes part in the cluster");
        }
    }
}

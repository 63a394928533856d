//! Members whose clock is wrong.

use crate::rig::{Rig, commit, eventually, put};
use passquorum_domain::ports::{Consensus, MembershipAdmin, MembershipError, ProposeError};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::outcome::CommandEffect;
use std::assert_matches;
use std::collections::BTreeSet;

/// Runs on the paused clock, so that the leader still leads when the proposal arrives, and steps down only because of
/// its wrong clock.
#[tokio::test(start_paused = true)]
async fn a_leader_whose_clock_goes_wrong_gives_leadership_up_and_writes_go_on() {
    let rig = Rig::three().await;
    let wrong = rig.leader().await;
    let other = rig.nodes.values().find(|node| node.id != wrong).unwrap();
    rig.nodes[&wrong].clock.shift(90_000);
    assert_eq!(other.cluster.propose(put("refused", "x")).await, Err(ProposeError::ClockSkew));

    eventually("another one leads", || {
        let status = other.cluster.status();
        (status.quorum && status.leader.is_some_and(|leader| leader != wrong)).then_some(())
    })
    .await;
    assert_matches!(commit(&other.cluster, put("taken", "x")).await, Ok(CommandEffect::Label(_)));
    let status = rig.nodes[&wrong].cluster.status();
    assert!(!status.clock_fit && status.clock_ahead_ms > Some(80_000), "{status:?}");
    assert!(other.cluster.status().clock_fit);

    rig.nodes[&wrong].clock.shift(0);
    eventually("its clock is right again", || rig.nodes[&wrong].cluster.status().clock_fit.then_some(()))
        .await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_member_with_a_wrong_clock_is_not_elected() {
    let mut rig = Rig::three().await;
    let leader = rig.leader().await;
    let wrong = *rig.nodes.keys().find(|id| **id != leader).unwrap();
    rig.nodes[&wrong].clock.shift(-90_000);
    eventually("it knows", || (!rig.nodes[&wrong].cluster.status().clock_fit).then_some(())).await;
    let refused = rig.nodes[&leader].cluster.transfer_leader(Some(wrong), Actor::Realm).await;
    assert_matches!(refused, Err(MembershipError::Refused(_)));
    let leader = rig.leader().await;
    assert_ne!(leader, wrong);
    // The third node could not be elected either if its log were behind that of the node with the wrong clock.
    eventually("both others have the same log", || {
        let ends: BTreeSet<_> = rig.nodes.values().map(|node| node.cluster.status().log.last).collect();
        (ends.len() == 1).then_some(())
    })
    .await;
    drop(rig.crash(leader).await);
    let next = rig.leader().await;
    assert_ne!(next, wrong);
    rig.stop().await;
}

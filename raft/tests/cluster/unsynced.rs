//! A leader replicates entries before its own disk has them. Nothing may depend on such entries.

use crate::rig::{Disk, LIMIT, Rig, commit, eventually, label, put, tuning};
use passquorum_domain::ports::{Consensus, Consistency, MembershipAdmin, MembershipError};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::RaftTuning;
use passquorum_storage::MemoryDisk;
use passquorum_storage::engine::CrashMode;
use std::assert_matches;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinHandle;
use tokio::time::{sleep, timeout};

/// Longer than any test.
const STUCK: Duration = Duration::from_secs(3600);

pub(crate) fn memory(disk: &Disk) -> MemoryDisk {
    match disk {
        Disk::Memory(disk) => disk.clone(),
        Disk::Directory(_) => panic!("these tests run on memory"),
    }
}

#[tokio::test(start_paused = true)]
async fn unsynced_leader_entries_are_neither_acknowledged_nor_visible() {
    // The timeouts are so long that no election starts before this test has made its checks.
    let election_min = Duration::from_secs(3);
    let election_max = Duration::from_secs(6);
    let tuning = RaftTuning { election_min, election_max, request_timeout: election_max * 3, ..tuning() };
    let mut rig = Rig::voters(tuning).await;
    assert_matches!(commit(&rig.any(), put("before", "1")).await, Ok(CommandEffect::Label(_)));
    let leader = rig.leader().await;
    let disk = memory(&rig.nodes[&leader].disk);
    let term = rig.node(leader.0).leadership().borrow().term;
    let before = eventually("all have everything so far", || {
        let status = rig.node(leader.0).status();
        let level = status.members.iter().all(|member| member.lag == Some(0));
        level.then(|| status.members.iter().filter_map(|member| member.applied).min()).flatten()
    })
    .await;

    disk.raft.set_latency(STUCK);
    let proposer = rig.node(leader.0);
    let proposed = tokio::spawn(async move { proposer.propose(put("unsynced", "2")).await });
    eventually("both followers have the entry", || {
        let status = rig.node(leader.0).status();
        let followers = status.members.iter().filter(|member| member.id != leader);
        followers.map(|member| member.applied).all(|matched| matched > Some(before)).then_some(())
    })
    .await;
    // A read sends a heartbeat to each follower, and waits for the disk as the proposal does.
    let read = rig.node(leader.0);
    let read = timeout(Duration::from_millis(500), read.read(Consistency::Linearizable)).await;
    assert!(!matches!(read, Ok(Ok(_))));
    for node in rig.nodes.values() {
        assert_eq!(label(&node.cluster.local_state(), "unsynced"), None, "at {}", node.id);
    }
    assert!(!proposed.is_finished(), "no answer without the disk");
    drop(proposed);

    let crashed = rig.crash(leader).await;
    let disk = memory(&crashed.disk);
    disk.crash(CrashMode::LoseUnsynced);
    disk.raft.set_latency(Duration::ZERO);
    rig.restart(crashed).await;
    assert_matches!(commit(&rig.any(), put("after", "3")).await, Ok(CommandEffect::Label(_)));
    let current = *rig.any().leadership().borrow();
    assert!(current.term > term, "nobody leads on in the term of the lost entries");
    let states = eventually("all have the same state", || {
        let states: Vec<_> = rig.nodes.values().map(|node| node.cluster.local_state()).collect();
        let same = states.windows(2).all(|pair| pair[0] == pair[1]);
        (same && label(&states[0], "after").is_some()).then_some(states)
    })
    .await;
    assert_eq!(label(&states[0], "before").as_deref(), Some("1"));
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn followers_learn_of_a_commit_as_soon_as_the_leaders_disk_has_it() {
    let rig = Rig::three().await;
    let leader = rig.leader().await;
    memory(&rig.nodes[&leader].disk).raft.set_latency(Duration::from_millis(20));
    for n in 0..20 {
        let name = format!("label-{n}");
        assert_matches!(commit(&rig.node(leader.0), put(&name, "x")).await, Ok(CommandEffect::Label(_)));
        for node in rig.nodes.values() {
            let state = node.cluster.read(Consistency::Linearizable).await.unwrap();
            assert!(label(&state, &name).is_some());
        }
    }
    rig.stop().await;
}

/// Runs on the paused clock, so that only the slow disks can make the leader seem silent.
#[tokio::test(start_paused = true)]
async fn a_leader_whose_followers_have_slow_disks_keeps_its_term_and_acknowledges_each_write() {
    // This latency is longer than half of the possible election timeouts.
    let RaftTuning { election_min, election_max, .. } = tuning();
    let slow = (election_min + election_max) / 2;
    let rig = Rig::three().await;
    let leader = rig.leader().await;
    let before = *rig.node(leader.0).leadership().borrow();
    for node in rig.nodes.values().filter(|node| node.id != leader) {
        memory(&node.disk).raft.set_latency(slow);
    }
    for n in 0..10 {
        let written = rig.node(leader.0).propose(put(&format!("label-{n}"), "x")).await;
        assert_matches!(written, Ok(Ok(CommandEffect::Label(_))), "{n}: {written:?}");
    }
    for node in rig.nodes.values() {
        assert_eq!(*node.cluster.leadership().borrow(), before, "at {}", node.id);
    }
    rig.stop().await;
}

/// Runs on the paused clock too.
#[tokio::test(start_paused = true)]
async fn one_election_is_enough_though_every_disk_is_slow() {
    let mut rig = Rig::three().await;
    let dead = rig.leader().await;
    let term = rig.node(dead.0).leadership().borrow().term;
    // A vote takes two syncs in a row. That is longer than a candidate waits before it may stand again.
    let slow = tuning().election_min * 9 / 16;
    for node in rig.nodes.values() {
        memory(&node.disk).raft.set_latency(slow);
    }
    let crashed = rig.crash(dead).await;
    let leader = rig.leader().await;
    let elected = *rig.node(leader.0).leadership().borrow();
    assert_eq!(elected.term, term + 1);
    assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
    for node in rig.nodes.values() {
        assert_eq!(*node.cluster.leadership().borrow(), elected, "at {}", node.id);
    }
    drop(crashed);
    rig.stop().await;
}

/// Runs on the paused clock too.
#[tokio::test(start_paused = true)]
async fn a_leader_is_elected_though_the_needed_vote_is_slow() {
    for latency in [tuning().election_min * 3 / 4, tuning().election_min * 3 / 2] {
        // Chance decides whether the slow voter stands first, which needs no vote from its disk.
        for _ in 0..5 {
            let mut rig = Rig::three().await;
            let dead = rig.leader().await;
            let slow = rig.nodes.values().find(|node| node.id != dead).unwrap();
            memory(&slow.disk).raft.set_latency(latency);
            let crashed = rig.crash(dead).await;
            rig.leader().await;
            assert_matches!(commit(&rig.any(), put("after", "1")).await, Ok(CommandEffect::Label(_)));
            drop(crashed);
            rig.stop().await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_member_alone_elects_itself_again_after_it_lost_its_tail() {
    let mut rig = Rig::first(tuning(), Disk::memory()).await;
    assert_matches!(commit(&rig.any(), put("before", "1")).await, Ok(CommandEffect::Label(_)));
    let alone = rig.leader().await;
    let disk = memory(&rig.nodes[&alone].disk);
    disk.raft.set_latency(STUCK);
    let proposer = Arc::clone(&rig.nodes[&alone].cluster);
    assert!(proposer.propose(put("lost", "2")).await.is_err());
    drop(proposer);
    let crashed = rig.crash(alone).await;
    let disk = memory(&crashed.disk);
    disk.crash(CrashMode::LoseUnsynced);
    disk.raft.set_latency(Duration::ZERO);
    rig.restart(crashed).await;
    assert_matches!(commit(&rig.any(), put("after", "3")).await, Ok(CommandEffect::Label(_)));
    let state = rig.any().read(Consistency::Linearizable).await.unwrap();
    assert_eq!(label(&state, "before").as_deref(), Some("1"));
    assert_eq!(label(&state, "lost"), None);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_leader_whose_disk_has_stopped_is_replaced() {
    let rig = Rig::three().await;
    let leader = rig.leader().await;
    let other = *rig.nodes.keys().find(|id| **id != leader).unwrap();
    // The stall must end: the old leader finishes only after its disk has stored the vote for the new one.
    memory(&rig.nodes[&leader].disk).raft.set_latency(Duration::from_secs(5));
    let proposer = rig.node(leader.0);
    let proposed = tokio::spawn(async move { proposer.propose(put("stuck", "1")).await });
    let elsewhere = rig.node(other.0);
    // Clients keep reading, and the leader contacts its followers for each read. No read waits for the unsynced
    // entries.
    let reader = Arc::clone(&elsewhere);
    let reads: JoinHandle<()> = tokio::spawn(async move {
        loop {
            timeout(Duration::from_millis(20), reader.read(Consistency::Linearizable)).await.ok();
            // The paused clock moves only while every task waits.
            sleep(Duration::from_millis(1)).await;
        }
    });
    assert_matches!(commit(&elsewhere, put("goes-on", "2")).await, Ok(CommandEffect::Label(_)));
    assert_ne!(elsewhere.leadership().borrow().leader, Some(leader));
    reads.abort();
    proposed.abort();
    rig.stop().await;
}

/// Runs on the paused clock, so that the transfer ends after the leader has stopped its heartbeats.
#[tokio::test(start_paused = true)]
async fn a_leader_whose_disk_has_stopped_is_replaced_though_it_refused_a_transfer() {
    let rig = Rig::three().await;
    let leader = rig.leader().await;
    let others: Vec<NodeId> = rig.nodes.keys().copied().filter(|id| *id != leader).collect();
    let unfit = others[0];
    let other = others[1];
    rig.nodes[&unfit].clock.shift(-90_000);
    eventually("it knows", || (!rig.node(unfit.0).status().clock_fit).then_some(())).await;
    // The stall outlasts every wait here, since this leader would continue once its disk responds.
    memory(&rig.nodes[&leader].disk).raft.set_latency(LIMIT * 2);
    let proposer = rig.node(leader.0);
    let proposed = tokio::spawn(async move { proposer.propose(put("stuck", "1")).await });
    sleep(tuning().election_max * 4 / 3).await;
    let refused = rig.node(leader.0).transfer_leader(Some(unfit), Actor::Realm).await;
    assert_matches!(refused, Err(MembershipError::Refused(_)));
    assert_matches!(commit(&rig.node(other.0), put("goes-on", "2")).await, Ok(CommandEffect::Label(_)));
    assert_eq!(rig.node(other.0).leadership().borrow().leader, Some(other));
    proposed.abort();
    rig.stop().await;
}

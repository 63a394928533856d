//! Writes, reads, leader changes.

use crate::rig::{Disk, LIMIT, Rig, commit, eventually, label, put, record, tuning};
use passquorum_domain::ports::{Consensus, Consistency, LeaderReads, ProposeError};
use passquorum_domain::rate_limit::LimitKind;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_raft::RaftTuning;
use std::assert_matches;

#[tokio::test(start_paused = true)]
async fn every_node_reads_every_nodes_writes() {
    let rig = Rig::three().await;
    for node in rig.nodes.values() {
        let name = format!("from-{}", node.id);
        assert_matches!(node.cluster.propose(put(&name, "value")).await, Ok(Ok(CommandEffect::Label(_))));
        for reader in rig.nodes.values() {
            let state = reader.cluster.read(Consistency::Linearizable).await.unwrap();
            assert_eq!(label(&state, &name).as_deref(), Some("value"), "{} at {}", name, reader.id);
        }
    }
    let statuses = eventually("every node shows the same leader and every member's place in the log", || {
        let all: Vec<_> = rig.nodes.values().map(|node| node.cluster.status()).collect();
        let complete = all.iter().all(|status| {
            status.quorum
                && status.leader == all[0].leader
                && status.members.iter().all(|member| member.applied.is_some() && member.lag == Some(0))
        });
        complete.then_some(all)
    })
    .await;
    for status in statuses {
        assert_eq!(status.members.iter().filter(|member| member.leader).count(), 1);
    }
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_repeated_request_changes_nothing_and_gets_the_same_answer() {
    let rig = Rig::three().await;
    let command = put("once", "value");
    let mut answers = Vec::new();
    for node in rig.nodes.values() {
        answers.push(node.cluster.propose(command.clone()).await.unwrap());
    }
    assert!(answers.windows(2).all(|pair| pair[0] == pair[1]), "{answers:?}");
    let state = rig.any().read(Consistency::Linearizable).await.unwrap();
    assert_eq!(state.totals().label_revision, 1);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn many_writers_on_every_node_lose_nothing() {
    let rig = Rig::three().await;
    let mut writers = tokio::task::JoinSet::new();
    for node in rig.nodes.values() {
        for _ in 0..50 {
            let cluster = std::sync::Arc::clone(&node.cluster);
            writers.spawn(async move { cluster.propose(record()).await.unwrap().unwrap() });
        }
    }
    while let Some(done) = writers.join_next().await {
        assert_eq!(done.unwrap(), CommandEffect::Done);
    }
    for node in rig.nodes.values() {
        let state = node.cluster.read(Consistency::Linearizable).await.unwrap();
        // The leader may record the last node's new role only now.
        let written = state.audit().filter(|record| matches!(record.event, AuditEvent::NotServed(_)));
        assert_eq!(written.count(), 150);
    }
    rig.stop().await;
}

/// A timeout long enough for a slow machine to commit every accepted proposal.
fn patient() -> RaftTuning {
    RaftTuning { request_timeout: LIMIT, ..tuning() }
}

/// Runs on one thread, so that all proposals arrive before the leader handles the first.
#[tokio::test(start_paused = true)]
async fn flood_gets_busy_errors_and_accepted_writes_commit() {
    const FLOOD: usize = 6000;
    let rig = Rig::first(patient(), Disk::memory()).await;
    let cluster = rig.any();
    let proposals = (0..FLOOD).map(|_| cluster.propose(record()));
    let mut taken = 0;
    let mut busy = 0;
    for answer in futures::future::join_all(proposals).await {
        match answer {
            Ok(outcome) => {
                assert_eq!(outcome, Ok(CommandEffect::Done));
                taken += 1;
            }
            Err(error) => {
                assert_eq!(error, ProposeError::Busy);
                busy += 1;
            }
        }
    }
    assert!(taken > 0 && busy > 0, "{taken} taken, {busy} refused");
    assert_eq!(cluster.refusals().count(LimitKind::Proposals), busy);
    let state = cluster.read(Consistency::Linearizable).await.unwrap();
    let written = state.audit().filter(|record| matches!(record.event, AuditEvent::NotServed(_)));
    assert_eq!(written.count(), taken);
    assert_matches!(commit(&cluster, put("after", "the flood")).await, Ok(CommandEffect::Label(_)));
    rig.stop().await;
}

/// Runs on one thread, so that all proposals arrive before the node forwards the first.
#[tokio::test(start_paused = true)]
async fn flood_on_a_follower_gets_busy_errors() {
    const FLOOD: usize = 3000;
    let mut rig = Rig::first(patient(), Disk::memory()).await;
    let learner = rig.join(NodeRole::SiteLearner, Disk::memory()).await;
    let cluster = rig.node(learner.0);
    eventually("it knows the leader", || cluster.status().quorum.then_some(())).await;
    let proposals = (0..FLOOD).map(|_| cluster.propose(record()));
    let answers = futures::future::join_all(proposals).await;
    let taken = answers.iter().filter(|answer| **answer == Ok(Ok(CommandEffect::Done))).count();
    let busy = answers.iter().filter(|answer| **answer == Err(ProposeError::Busy)).count();
    assert_eq!(taken + busy, FLOOD);
    assert!(taken > 0 && busy > 0, "{taken} taken, {busy} refused");
    assert!(cluster.refusals().count(LimitKind::PeerCalls) > 0);
    rig.stop().await;
}

/// Runs on the paused clock, so that the leader changes only when the test crashes it.
#[tokio::test(start_paused = true)]
async fn only_the_leader_reads_as_the_leader_and_tells_its_term_and_index() {
    let mut rig = Rig::three().await;
    let mut last = (0, 0);
    for round in ["one", "two"] {
        assert_matches!(commit(&rig.any(), put(round, "value")).await, Ok(CommandEffect::Label(_)));
        let leader = rig.leader().await;
        for node in rig.nodes.values() {
            let read = node.cluster.read_as_leader().await;
            assert_eq!(read.is_ok(), node.id == leader, "{}", node.id);
        }
        let read = rig.node(leader.0).read_as_leader().await.unwrap();
        assert_eq!(read.term, rig.node(leader.0).status().term);
        assert_eq!(label(&read.state, round).as_deref(), Some("value"));
        assert!((read.term, read.index) > last, "{last:?}");
        last = (read.term, read.index);
        let crashed = rig.crash(leader).await;
        eventually("another node leads", || {
            rig.nodes.values().any(|node| node.cluster.status().leader == Some(node.id)).then_some(())
        })
        .await;
        rig.restart(crashed).await;
    }
    rig.stop().await;
}

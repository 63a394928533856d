//! A trial in a realm of this release and the previous one: catch-ups by snapshot, transfers of leadership, killed
//! leaders and the way back. `ops/previous-release.sh` builds the previous release.
//!
//! A node takes a snapshot after 5,000 entries and keeps 10,000, which would take minutes. So the realm begins with a
//! recovery, after which an empty node needs a snapshot. And a node writes a fresh snapshot when its own is damaged.

use crate::scenario::sandboxed;
use crate::servers::TIMEOUT;
use passquorum_tests::faults::kinds::Kind;
use passquorum_tests::faults::network::Network;
use passquorum_tests::faults::nodes::Nodes;
use passquorum_tests::faults::trial::{self, Plan};
use passquorum_tests::faults::world::World;
use passquorum_tests::rig::{RigError, cluster, command_line};
use passquorum_tests::wait;
use serde_json::Value;
use std::fs::{self, File};
use std::os::unix::fs::FileExt as _;
use std::path::Path;
use std::time::Duration;

const OLD_SLOT: u64 = 1;
/// Its release has the majority: first the old one, then the new one, then the old one again.
const CHANGING_SLOT: u64 = 2;
const NEW_SLOT: u64 = 3;
const ENTRIES_PER_STEP: u64 = 20;

static BOTH_RELEASES: Kind = Kind {
    name: "both-releases",
    what: "replace nodes, and move and kill leaders, in a realm of two releases",
    small_disks: false,
    strike: |world| Box::pin(strike(world)),
};

sandboxed! {
    a_realm_of_both_releases_is_linearizable_under_faults: run_trial,
}

async fn run_trial(dir: &Path) -> String {
    let network = Network::lay(3, dir).await.unwrap();
    let (mut nodes, api) =
        Nodes::start_with(cluster::previous_binary().unwrap(), dir, network, 1).await.unwrap();
    nodes.cluster.terminate(OLD_SLOT).await.unwrap();
    nodes.command(OLD_SLOT, &["realm", "recover", "--yes-i-accept-data-loss"], None).await.unwrap();
    nodes.cluster.restart(OLD_SLOT).await.unwrap();
    nodes.add("voter").await.unwrap();
    nodes.add("voter").await.unwrap();

    let plan = Plan { kind: &BOTH_RELEASES, nodes: 3, length: Duration::from_secs(3), seed: 1 };
    let report = trial::run_on(plan, dir, nodes, api).await.unwrap();
    assert!(report.is_good(), "{report:#?}");
    assert!(report.operations > report.unknown + report.refused + 100, "{report:#?}");
    format!("{} operations; {}", report.operations, report.notes.join("; "))
}

async fn strike(world: &mut World) -> Result<(), RigError> {
    for (upgraded_slot, empty_slot) in [(NEW_SLOT, NEW_SLOT), (CHANGING_SLOT, OLD_SLOT)] {
        world.nodes.cluster.terminate(upgraded_slot).await?;
        world.nodes.restart_with(upgraded_slot, cluster::binary()?).await?;
        await_progress(world).await;
        catch_up_by_snapshot(world, empty_slot).await?;
        for (from, to) in [(OLD_SLOT, NEW_SLOT), (NEW_SLOT, OLD_SLOT)] {
            transfer(world, from, to).await;
            kill_leader(world, to).await?;
        }
    }
    go_back(world, CHANGING_SLOT).await
}

/// Replaces a node by an empty one. Both its peers run the other release, so no election changes who is tested.
async fn catch_up_by_snapshot(world: &mut World, slot: u64) -> Result<(), RigError> {
    let peers = world.others(slot);
    let (first, second) = tokio::join!(renew_snapshot(world, peers[0]), renew_snapshot(world, peers[1]));
    make_leader(world, CHANGING_SLOT).await;
    world.nodes.cluster.kill9(slot).await?;
    world.nodes.replace(slot, CHANGING_SLOT).await?;
    world.all_ready().await?;
    await_progress(world).await;
    // Only an installed snapshot cuts so short a log.
    let index = first.min(second);
    await_status(world, slot, "has installed a snapshot", |status| log_index(status, "purged") >= index)
        .await;
    Ok(())
}

/// Lets the running program write a snapshot, and returns its index.
async fn renew_snapshot(world: &World, slot: u64) -> u64 {
    let before = log_index(&read_status(world, slot).await, "snapshot");
    for entry in fs::read_dir(world.nodes.data(slot).join("store/snapshots")).unwrap() {
        let path = entry.unwrap().path();
        if path.extension().is_some_and(|extension| extension == "snapshot") {
            let file = File::options().write(true).open(path).unwrap();
            file.write_all_at(b"damage", file.metadata().unwrap().len() / 2).unwrap();
        }
    }
    let status =
        await_status(world, slot, "has written a snapshot", |status| log_index(status, "snapshot") > before)
            .await;
    log_index(&status, "snapshot")
}

/// Moves leadership to `from` first, and again if an election comes between.
async fn transfer(world: &World, from: u64, to: u64) {
    let attempt = || async move {
        let leader = world.leader().await.unwrap();
        let next = if leader == from { to } else { from };
        (request_transfer(world, leader, next).await && leader == from).then_some(())
    };
    wait::until(&format!("place {from} transfers leadership to place {to}"), TIMEOUT, attempt).await.unwrap();
    await_progress(world).await;
}

async fn make_leader(world: &World, slot: u64) {
    let attempt = || async move {
        let leader = world.leader().await.unwrap();
        if leader != slot {
            request_transfer(world, leader, slot).await;
        }
        (leader == slot).then_some(())
    };
    wait::until(&format!("place {slot} leads"), TIMEOUT, attempt).await.unwrap();
}

/// Returns whether the command has named the node at `to` as the next leader.
async fn request_transfer(world: &World, from: u64, to: u64) -> bool {
    let id = read_status(world, to).await["node"].as_u64().unwrap();
    let target = id.to_string();
    let arguments = ["node", "transfer-leader", "--json", "--to", target.as_str()];
    let result = world.nodes.command(from, &arguments, None).await;
    eprintln!("transfer from place {from} to place {to}: {result:?}");
    result.is_ok_and(|output| command_line::parse(&output).unwrap()["leader"] == id)
}

async fn kill_leader(world: &mut World, slot: u64) -> Result<(), RigError> {
    make_leader(world, slot).await;
    world.nodes.cluster.kill9(slot).await?;
    world.next_leader(slot).await?;
    world.nodes.cluster.restart(slot).await?;
    await_progress(world).await;
    Ok(())
}

/// The new program has written this node's snapshot, for the last catch-up, and the log after it.
async fn go_back(world: &mut World, slot: u64) -> Result<(), RigError> {
    let has_log = |status: &Value| log_index(status, "durable") > log_index(status, "snapshot");
    let before = await_status(world, slot, "has entries after its snapshot", has_log).await;
    world.nodes.cluster.terminate(slot).await?;
    world.nodes.restart_with(slot, cluster::previous_binary()?).await?;
    make_leader(world, slot).await;
    await_progress(world).await;
    let after = read_status(world, slot).await;
    assert!(log_index(&after, "snapshot") >= log_index(&before, "snapshot"), "{before} {after}");
    assert!(
        log_index(&after, "purged") < log_index(&before, "snapshot"),
        "it has lost its log: {before} {after}"
    );
    Ok(())
}

/// Waits until every node sees three voters, and has stored further entries of the load.
async fn await_progress(world: &World) {
    let leader = world.leader().await.unwrap();
    let goal = log_index(&read_status(world, leader).await, "last") + ENTRIES_PER_STEP;
    let has_progressed = |status: &Value| {
        let voters = status["members"].as_array().unwrap().iter().filter(|member| member["role"] == "voter");
        voters.count() == 3 && status["quorum"] == true && log_index(status, "durable") >= goal
    };
    for slot in world.nodes.slots() {
        let status = await_status(world, slot, "votes and stores entries", has_progressed).await;
        assert_eq!(status["level"], cluster::PREVIOUS_LEVEL);
    }
}

async fn read_status(world: &World, slot: u64) -> Value {
    await_status(world, slot, "answers", |_| true).await
}

async fn await_status(world: &World, slot: u64, what: &str, condition: impl Fn(&Value) -> bool) -> Value {
    let probe = || async {
        let status = world.api.status(slot).await?;
        condition(&status).then_some(status)
    };
    wait::until(&format!("place {slot} {what}"), TIMEOUT, probe).await.unwrap()
}

fn log_index(status: &Value, name: &str) -> u64 {
    status["log"][name].as_u64().unwrap()
}

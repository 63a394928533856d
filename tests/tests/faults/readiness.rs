//! One follower runs but gets no entries. Resets through HAProxy and through a DMZ node must pass again.
//!
//! The test needs a loop device. If you kill it while the follower's file system is frozen, that node ends only after
//! `fsfreeze --unfreeze` in its mount namespace.

use crate::data_centres::start_proxy;
use crate::resets::ResetLoad;
use crate::scenario::sandboxed;
use crate::servers::{Servers, TIMEOUT, site_url};
use passquorum_tests::faults::api::PORT;
use passquorum_tests::faults::disk::{FrozenDisk, bind_file, move_to_own_disk};
use passquorum_tests::faults::network;
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::wait;
use std::fs;
use std::path::Path;
use std::time::Instant;

const FOLLOWER: u64 = 3;
const DMZ_NODE: u64 = 4;
const CLUSTER_PORT: u16 = PORT + 1;
const FOLLOWER_HOST: &str = "follower.test";

sandboxed! {
    a_follower_without_entries_leaves_the_balancer: fail_follower,
}

async fn fail_follower(dir: &Path) -> String {
    let mut servers = Servers::start(dir, &["voter", "voter", "dmz-learner"]).await;
    servers.await_voters(&[1, 2, 3]).await;
    let data = servers.nodes.data(FOLLOWER);
    let hosts = dir.join("hosts");
    let set_record = |address: &str| {
        fs::write(&hosts, format!("127.0.0.1 localhost\n{address} {FOLLOWER_HOST}\n")).unwrap();
    };
    set_record(&network::address(FOLLOWER));
    bind_file(&hosts, "/etc/hosts");
    servers.nodes.cluster.terminate(FOLLOWER).await.unwrap();
    use_host_name(&data);
    move_to_own_disk(&data);
    // With one thread, any write that blocks the runtime silences the node.
    let mut follower = servers.nodes.cluster.node(FOLLOWER).unwrap().clone();
    follower.restart.splice(..0, ["env", "TOKIO_WORKER_THREADS=1"].map(str::to_owned));
    servers.nodes.cluster.add(follower).await.unwrap();
    let has_name =
        || async { servers.run(1, &["status", "--json"]).await.contains(FOLLOWER_HOST).then_some(()) };
    wait::until("the realm knows the follower by its name", TIMEOUT, has_name).await.unwrap();

    let proxy = start_proxy(dir, &servers).await;
    // Without a load, no commit shows that the disk hangs.
    await_ready_nodes(&proxy, 3).await;
    let frozen = FrozenDisk::freeze(data.clone());
    await_ready_nodes(&proxy, 2).await;
    await_status(&servers, 1, &["The disk of node 3 hangs", "Do not stop a voter"]).await;
    drop(frozen);
    await_status(&servers, 1, &["1 voter may be stopped"]).await;

    let load = ResetLoad::start(&servers.directory, vec![proxy.url(), site_url(DMZ_NODE)]).await;
    await_ready_nodes(&proxy, 3).await;

    servers.nodes.network.close_port(FOLLOWER, CLUSTER_PORT).await.unwrap();
    let closed_port = await_recovery(&proxy, &load).await;
    servers.nodes.network.heal().await.unwrap();
    await_ready_nodes(&proxy, 3).await;

    let frozen = FrozenDisk::freeze(data.clone());
    let hung_disk = await_recovery(&proxy, &load).await;
    drop(frozen);
    await_ready_nodes(&proxy, 3).await;

    // A leader also writes what it learns about its peers, and must still answer.
    servers.run(1, &["node", "transfer-leader", "--to", &FOLLOWER.to_string()]).await;
    let frozen = FrozenDisk::freeze(data);
    await_status(&servers, FOLLOWER, &["The disk of node 3 hangs"]).await;
    await_recovery(&proxy, &load).await;
    drop(frozen);
    await_ready_nodes(&proxy, 3).await;

    // Open connections outlive the record.
    set_record(network::CLIENTS);
    servers.nodes.cluster.kill9(FOLLOWER).await.unwrap();
    servers.nodes.cluster.launch(FOLLOWER).unwrap();
    let wrong_record = await_recovery(&proxy, &load).await;
    await_status(&servers, FOLLOWER, &["node-behind"]).await;
    await_recovery(&proxy, &load).await;
    set_record(&network::address(FOLLOWER));
    await_ready_nodes(&proxy, 3).await;

    let outcomes = load.finish().await;
    assert!(outcomes.failures.is_empty(), "{:#?}", outcomes.failures);
    format!("closed port: {closed_port}; hung disk: {hung_disk}; wrong record: {wrong_record}")
}

/// Checks that no reset fails once HAProxy has dropped the follower, and reports how long that took.
async fn await_recovery(proxy: &HaProxy, load: &ResetLoad) -> String {
    let started_at = Instant::now();
    await_ready_nodes(proxy, 2).await;
    let seconds = started_at.elapsed().as_secs_f32();
    let interrupted = load.take_failures().await.len();
    load.await_resets().await;
    assert_eq!(load.take_failures().await, Vec::<String>::new());
    format!("dropped after {seconds:.1} s, {interrupted} users interrupted")
}

async fn await_status(servers: &Servers, slot: u64, texts: &[&str]) {
    let probe = || async {
        let status = servers.nodes.command(slot, &["status"], None).await.ok()?;
        texts.iter().all(|text| status.contains(text)).then_some(())
    };
    wait::until(&format!("the status of node {slot} says {texts:?}"), TIMEOUT, probe).await.unwrap();
}

async fn await_ready_nodes(proxy: &HaProxy, count: usize) {
    let probe = || async { (proxy.ready_nodes().await.ok()? == count).then_some(()) };
    wait::until(&format!("HAProxy has {count} ready nodes"), TIMEOUT, probe).await.unwrap();
}

fn use_host_name(data: &Path) {
    let file = data.join("node.toml");
    let address = format!("{}:{CLUSTER_PORT}", network::address(FOLLOWER));
    let by_name = format!("address = \"{FOLLOWER_HOST}:{CLUSTER_PORT}\"\nlisten = \"{address}\"");
    let settings = fs::read_to_string(&file).unwrap().replace(&format!("address = \"{address}\""), &by_name);
    fs::write(file, settings).unwrap();
}

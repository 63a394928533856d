//! A lost site, a replaced CA, and two servers that switch or restart, each under a load of real resets.
//!
//! Every acknowledged password must work. The CA test allows no failed request, but pauses the load while it kills a follower or
//! restarts HAProxy.

use crate::resets::ResetLoad;
use crate::scenario::sandboxed;
use crate::servers::{Servers, TIMEOUT, site_address, site_url};
use passquorum_tests::faults::api::{Api, Reply};
use passquorum_tests::faults::audit;
use passquorum_tests::faults::history::{Condition, Op, OperationResult, Written};
use passquorum_tests::rig::command_line;
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::wait;
use serde_json::json;
use std::cell::Cell;
use std::fs;
use std::path::Path;
use std::time::Instant;

const MAIN_SITE: [u64; 3] = [1, 2, 3];
const LEARNER: u64 = 4;
/// Keeps all writes within the audit window.
const MAX_LABELS_PER_SWITCH: usize = 2000;

sandboxed! {
    a_lost_main_site_returns_without_a_second_realm: lose_main_site,
    a_ca_is_replaced_without_a_failed_request: replace_ca,
    a_switch_between_two_servers_loses_nothing: switch_servers,
    two_servers_restart_in_turn_without_a_failed_reset: restart_servers,
}

async fn lose_main_site(dir: &Path) -> String {
    let mut servers = Servers::start(dir, &["voter", "voter", "site-learner"]).await;
    servers.await_voters(&MAIN_SITE).await;
    let load = ResetLoad::start(&servers.directory, (1..=LEARNER).map(site_url).collect()).await;
    servers.nodes.network.part(&MAIN_SITE, &[LEARNER]).await.unwrap();
    for slot in MAIN_SITE {
        servers.nodes.cluster.kill9(slot).await.unwrap();
    }

    let started_at = Instant::now();
    servers.nodes.cluster.terminate(LEARNER).await.unwrap();
    servers.run(LEARNER, &["realm", "recover", "--yes-i-accept-data-loss"]).await;
    servers.nodes.cluster.restart(LEARNER).await.unwrap();
    let seconds = started_at.elapsed().as_secs_f64();
    load.await_resets().await;

    servers.nodes.network.heal().await.unwrap();
    // A starting voter gives the recovered node 3 s for a handshake, which must not compete with the hashing of answers.
    let pause = load.pause().await;
    start_superseded_site(&mut servers).await;
    drop(pause);
    for slot in MAIN_SITE {
        let token = servers.run(LEARNER, &["token", "create", "--role", "voter"]).await;
        let server = site_url(LEARNER);
        let rejoin = ["node", "rejoin", "--token", "-", "--server", &server];
        servers.nodes.command(slot, &rejoin, Some(token.trim())).await.unwrap();
        servers.nodes.cluster.restart(slot).await.unwrap();
    }
    servers.await_voters(&[1, 2, 3, LEARNER]).await;
    let outcomes = load.finish().await;
    format!(
        "stop, recover and start took {seconds:.1} s; {} resets, {} users interrupted",
        outcomes.resets.len(),
        outcomes.failures.len()
    )
}

/// The old voters start together, so they would have a majority. Each has to stop instead of getting ready.
async fn start_superseded_site(servers: &mut Servers) {
    let cluster = &mut servers.nodes.cluster;
    let api = &servers.api;
    for slot in MAIN_SITE {
        cluster.launch(slot).unwrap();
    }
    let probe = || {
        let is_running = MAIN_SITE.into_iter().any(|slot| cluster.is_running(slot));
        async move {
            for slot in MAIN_SITE {
                assert!(!api.is_ready(slot).await, "the old node {slot} serves a second realm");
            }
            (!is_running).then_some(())
        }
    };
    wait::until("the old voters stop", TIMEOUT, probe).await.unwrap();
    for slot in MAIN_SITE {
        servers.nodes.cluster.ended(slot).await.unwrap();
        assert!(servers.nodes.log(slot, 0).contains("PQ-SUPERSEDED"), "node {slot} ended for another reason");
    }
}

async fn replace_ca(dir: &Path) -> String {
    let mut servers = Servers::start(dir, &["voter", "voter"]).await;
    servers.await_voters(&MAIN_SITE).await;
    let old_ca = fs::read_to_string(servers.ca_file(1)).unwrap();
    let proxy = start_proxy(dir, &servers).await;
    let load = ResetLoad::start(&servers.directory, vec![proxy.url()]).await;
    servers.run(1, &["key", "rotate-ca"]).await;

    // HAProxy never repeats a request that has reached a node. So processes end between two users.
    let pause = load.pause().await;
    proxy.stop().await.unwrap();
    let proxy = start_proxy(dir, &servers).await;
    let status = command_line::parse(&servers.run(1, &["status", "--json"]).await).unwrap();
    let follower: u64 = if status["leader"] == 3 { 2 } else { 3 };
    servers.nodes.cluster.kill9(follower).await.unwrap();
    drop(pause);

    let proceed = ["key", "rotate-ca", "--continue", "--wait", "0"];
    let unfinished = servers.nodes.command(1, &proceed, None).await.unwrap_err();
    let probe = || async {
        let keys = command_line::parse(&servers.run(1, &["key", "status", "--json"]).await).unwrap();
        assert_eq!(keys["ca"]["phase"], "renewal", "{unfinished}");
        (keys["ca"]["waiting_for"] == json!([follower])).then_some(())
    };
    wait::until("only the killed node has its old certificate", TIMEOUT, probe).await.unwrap();
    load.await_resets().await;
    servers.nodes.cluster.restart(follower).await.unwrap();
    servers.run(1, &["key", "rotate-ca", "--continue"]).await;
    for slot in MAIN_SITE {
        await_only_new_ca(&servers, slot, &old_ca).await;
    }

    let pause = load.pause().await;
    proxy.stop().await.unwrap();
    let _proxy = start_proxy(dir, &servers).await;
    drop(pause);
    load.await_resets().await;
    let outcomes = load.finish().await;
    assert!(outcomes.failures.is_empty(), "{:#?}", outcomes.failures);
    format!("{} resets", outcomes.resets.len())
}

/// It trusts the CAs that node 1 has in its file now.
pub(crate) async fn start_proxy(dir: &Path, servers: &Servers) -> HaProxy {
    let sites = MAIN_SITE.map(site_address);
    HaProxy::as_shipped(&dir.join("haproxy"), 18443, &sites, &servers.ca_file(1)).await.unwrap()
}

async fn await_only_new_ca(servers: &Servers, slot: u64, old_ca: &str) {
    let probe = || async {
        let bundle = fs::read_to_string(servers.ca_file(slot)).ok();
        bundle.filter(|bundle| bundle.matches("BEGIN CERTIFICATE").count() == 1)
    };
    let new_ca = wait::until(&format!("node {slot} trusts one CA"), TIMEOUT, probe).await.unwrap();
    let url = format!("{}/live", site_url(slot));
    let request = |ca: &str| https::client(Trust::Ca(ca.as_bytes())).unwrap().get(&url);
    request(&new_ca).send().await.unwrap();
    assert!(request(old_ca).send().await.is_err(), "node {slot} has a certificate of the old CA");
}

async fn switch_servers(dir: &Path) -> String {
    let mut servers = Servers::start(dir, &["site-learner"]).await;
    let load = ResetLoad::start(&servers.directory, vec![site_url(1), site_url(2)]).await;
    let mut labels = Vec::new();
    for (from, to) in [(1, 2), (2, 1)] {
        labels.extend(switch_during_writes(&servers, from, to).await);
        // The purpose of a switch: the former voter can be turned off.
        servers.nodes.cluster.kill9(from).await.unwrap();
        load.await_resets().await;
        servers.nodes.cluster.restart(from).await.unwrap();
    }
    let outcomes = load.finish().await;
    for slot in [1, 2] {
        let read = || async { audit::records(&servers.api, slot).await.ok() };
        let records = wait::until("the audit is read", TIMEOUT, read).await.unwrap();
        assert_eq!(audit::problems(&records, &[], &[]), Vec::<String>::new());
        let tickets = records.iter().filter(|record| record["event"]["TicketOpened"][1] == "Reset");
        // `finish` resets once more on each server.
        assert!(tickets.count() >= outcomes.resets.len() + 2, "node {slot} has lost a reset");
        for label in &labels {
            let writes = records.iter().filter(|record| record["event"]["LabelWritten"][0] == label.as_str());
            assert_eq!(writes.count(), 1, "the writes of {label} on node {slot}");
        }
    }
    format!(
        "{} resets, {} labels, {} users interrupted",
        outcomes.resets.len(),
        labels.len(),
        outcomes.failures.len()
    )
}

async fn restart_servers(dir: &Path) -> String {
    let mut servers = Servers::start(dir, &["site-learner"]).await;
    for slot in [1, 2] {
        servers.nodes.cluster.terminate(slot).await.unwrap();
        let file = servers.nodes.data(slot).join("node.toml");
        let settings = fs::read_to_string(&file).unwrap();
        assert!(settings.contains("drain = \"0s\""), "{settings}");
        fs::write(file, settings.replace("drain = \"0s\"", "drain = \"5s\"")).unwrap();
        servers.nodes.cluster.restart(slot).await.unwrap();
    }
    servers.run(1, &["node", "set-standby", "2"]).await;
    // The shipped file has three servers.
    let sites = [1, 2, 2].map(site_address);
    let proxy = HaProxy::as_shipped(&dir.join("haproxy"), 18443, &sites, &servers.ca_file(1)).await.unwrap();
    let load = ResetLoad::start(&servers.directory, vec![proxy.url()]).await;
    // The last one to stop is the standby.
    for (slot, voter) in [(1, 2), (2, 1), (2, 1)] {
        let probe = || async { (proxy.ready_nodes().await.ok()? == sites.len()).then_some(()) };
        wait::until("HAProxy uses both servers", TIMEOUT, probe).await.unwrap();
        servers.nodes.cluster.terminate(slot).await.unwrap();
        load.await_resets().await;
        servers.nodes.cluster.restart(slot).await.unwrap();
        servers.await_voters(&[voter]).await;
    }
    let outcomes = load.finish().await;
    assert!(outcomes.failures.is_empty(), "{:#?}", outcomes.failures);
    format!("{} resets", outcomes.resets.len())
}

/// Passwords are in the directory, but labels only in the realm. Returns the acknowledged ones.
async fn switch_during_writes(servers: &Servers, from: u64, to: u64) -> Vec<String> {
    let is_switched = Cell::new(false);
    let switch = async {
        servers.run(from, &["node", "switch", "--to", &to.to_string()]).await;
        servers.await_voters(&[to]).await;
        is_switched.set(true);
    };
    let mut labels = Vec::new();
    let write = async {
        while !is_switched.get() && labels.len() < MAX_LABELS_PER_SWITCH {
            for slot in [from, to] {
                labels.push(write_label(&servers.api, slot).await);
            }
        }
    };
    tokio::join!(switch, write);
    labels
}

async fn write_label(api: &Api, slot: u64) -> String {
    let key = uuid::Uuid::new_v4().to_string();
    let put = Op::Put { key: key.clone(), value: "written".to_owned(), condition: Condition::Always };
    let attempt = || async {
        let reply = api.label(slot, &put, &key).await;
        matches!(reply, Reply::Answer(OperationResult::Put(Written::Ok { .. }))).then_some(())
    };
    wait::until(&format!("node {slot} writes a label"), TIMEOUT, attempt).await.unwrap();
    key
}

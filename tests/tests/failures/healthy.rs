//! A healthy realm under load and a flood of wrong answers, through a rolling restart and an election; and two servers behind nginx.

use crate::harness::{Rig, World, eventually, places, require, users};
use passquorum_tests::rig::proxy::ReverseProxy;
use passquorum_tests::{ports, wait};
use reqwest::{Client, RequestBuilder};
use serde_json::Value;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tokio::task::JoinSet;

/// Longer than the period of the probes, and than a node holds a finding back.
const STEADY_LOAD: Duration = Duration::from_secs(35);
const PAUSE: Duration = Duration::from_millis(100);

/// True while a node is down or catches up, and until the next leader is elected.
const WHILE_A_NODE_IS_DOWN: &[&str] = &[
    "node-unresponsive",
    "node-not-reached",
    "node-behind",
    "no-spare-voter",
    "no-quorum",
    "leader-unreachable",
];

pub(crate) async fn watch(dir: PathBuf) {
    let mut world = World::start(&dir, Rig::OpenLdap).await;
    let client = world.client.clone();
    let sites = [1, 2, 3, 4].map(|node| world.site(node).to_owned());
    await_calm(&world).await;

    let written = Arc::new(AtomicUsize::new(0));
    let mut load = JoinSet::new();
    for site in &sites[..3] {
        let token = &world.cluster.demo_line().unwrap().api_token;
        let request = client.put(format!("{site}/api/v1/labels/load")).bearer_auth(token).body("value");
        load.spawn(keep_writing(request, Arc::clone(&written)));
    }

    let restarts = async {
        for node in [4, 3, 2, 1] {
            world.cluster.terminate(node).await.unwrap();
            await_green(&world, if node == 1 { 2 } else { 1 }).await;
            world.cluster.restart(node).await.unwrap();
            await_calm(&world).await;
        }
        world.lead(1).await;
        world.cluster.kill9(1).await.unwrap();
        world.await_resets(&[2]).await;
        world.cluster.restart(1).await.unwrap();
        await_calm(&world).await;
    };
    tokio::select! {
        () = restarts => {}
        found = first_alarm(&client, &sites, WHILE_A_NODE_IS_DOWN) => panic!("during the restarts: {found}"),
    }

    await_green(&world, 1).await;
    let steady = async { tokio::join!(world.await_resets(&[1, 2, 3, 4]), wait::last(STEADY_LOAD)) };
    tokio::select! {
        _ = steady => {}
        status = guess_while_green(&world) => panic!("under wrong answers: {status}"),
        found = first_alarm(&client, &sites, &[]) => panic!("under load: {found}"),
    }
    assert!(written.load(Ordering::Relaxed) > 100, "the realm was not under load");
}

/// nginx sends no health checks, and no node reaches the URL of the DMZ.
pub(crate) async fn watch_two_servers(dir: PathBuf) {
    let mut world = World::start(&dir, Rig::OpenLdap).await;
    let client = world.client.clone();
    let sites = [1, 2, 4].map(|node| world.site(node).to_owned());
    let port = ports::block(3).unwrap();
    let (url, dmz_url) =
        (format!("https://127.0.0.1:{port}/pwreset"), format!("https://127.0.0.1:{}", port + 2));
    world.lead(1).await;
    for line in ["remove 3", "set-role 2 site-learner", &format!("set-url 4 {dmz_url} --force")] {
        world.run(1, &["node"].into_iter().chain(line.split(' ')).collect::<Vec<_>>(), "").await;
    }
    for (node, site) in [1, 2].into_iter().zip(&sites) {
        world.cluster.terminate(node).await.unwrap();
        world.edit_settings(node, site, &url);
        world.edit_settings(node, "trusted_proxies = []", "trusted_proxies = [\"127.0.0.1\"]");
        world.cluster.restart(node).await.unwrap();
        let command = ["node", "set-url", &node.to_string(), &url, "--force"];
        eventually("the URL is changed", || world.try_run(1, &command, "")).await;
    }
    world.run(1, &["node", "set-standby", "2"], "").await;
    let addresses = [0, 1, 1].map(|index| sites[index].trim_start_matches("https://").to_owned());
    let ca = world.data(1).join("keys/authority.crt");
    let _proxy = ReverseProxy::start("nginx", &dir.join("nginx"), port, &addresses, &ca).await.unwrap();
    eventually("only the URL of the DMZ is not checked", || async {
        let status = world.try_run(1, &["status"], "").await?;
        require(status.contains(&format!("has reached it yet: {dmz_url}\n")), &status)
    })
    .await;

    let restarts = async {
        for (node, other) in [(2, 1), (1, 2)] {
            world.cluster.terminate(node).await.unwrap();
            wait::last(STEADY_LOAD).await;
            await_green(&world, other).await;
            world.cluster.restart(node).await.unwrap();
            await_green(&world, node).await;
        }
    };
    tokio::select! {
        () = restarts => {}
        found = first_alarm(&client, &sites, WHILE_A_NODE_IS_DOWN) => panic!("during the restarts: {found}"),
    }
}

async fn check_green(world: &World, node: u64) -> Result<(), String> {
    let status = world.try_run(node, &["status"], "").await?;
    require(status.starts_with("Users can reset"), &status)
}

async fn await_green(world: &World, node: u64) {
    eventually("the verdict is that users can reset", || check_green(world, node)).await;
}

/// Returns the first status with another verdict.
async fn guess_while_green(world: &World) -> String {
    for name in ["bob", "carol"] {
        eventually("a user registers", || world.register_as(name)).await;
    }
    let guesses = ["answer-0", "answer-1", "answer-2"].map(|field| (field, "a guess"));
    loop {
        for (node, name) in [(1, "bob"), (2, "carol"), (3, "dave"), (4, "nobody")] {
            let mut stranger = users::visitor();
            stranger.identify(world.site(node), "forgot-password", name).await;
            for _ in 0..3 {
                stranger.step(world.site(node), &guesses).await;
            }
        }
        if let Err(status) = check_green(world, 1).await {
            return status;
        }
    }
}

/// The machine's disk may really be low.
fn is_alarm(finding: &Value) -> bool {
    places::is_alarming(finding) && finding["code"] != "disk-low"
}

async fn await_calm(world: &World) {
    eventually("no node shows more than notes", || async {
        let mut findings = Vec::new();
        for node in 1..=4 {
            findings.extend(places::findings(world, node, places::STATUS).await?);
        }
        require(!findings.iter().any(is_alarm), Value::from(findings))
    })
    .await;
}

async fn keep_writing(request: RequestBuilder, written: Arc<AtomicUsize>) {
    loop {
        let sent = request.try_clone().unwrap().send();
        if sent.await.is_ok_and(|answer| answer.status().is_success()) {
            written.fetch_add(1, Ordering::Relaxed);
        }
        wait::last(PAUSE).await;
    }
}

/// Scrapes the nodes until one shows a finding that is neither a note nor one of `true_codes`.
async fn first_alarm(client: &Client, sites: &[String], true_codes: &[&str]) -> String {
    let harmless: Vec<_> =
        true_codes.iter().chain(&["note", "disk-low"]).map(|value| format!("=\"{value}\"")).collect();
    loop {
        for site in sites {
            wait::last(PAUSE).await;
            let Ok(answer) = client.get(format!("{site}/metrics")).send().await else { continue };
            let metrics = answer.text().await.unwrap_or_default();
            for line in metrics.lines().filter(|line| line.starts_with("pq_finding{") && line.ends_with(" 1"))
            {
                if !harmless.iter().any(|value| line.contains(value.as_str())) {
                    return format!("{site} shows {line}");
                }
            }
        }
    }
}

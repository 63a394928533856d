//! The demonstration, as a newcomer meets it: one command, then a browser, then a kill.

use crate::journey::{choose_password, screenshots, start_task};
use crate::turn::Turn;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::{ports, wait};
use std::path::PathBuf;
use std::time::Duration;

/// These passwords meet the rules and contain no user's name.
const NEW: &str = "Demo-Passphrase-77";
const NEWER: &str = "Demo-Passphrase-78";

pub(crate) async fn leader(cluster: &Cluster, ask: u64) -> Option<u64> {
    let line = cluster.demo_line()?;
    let url = format!("{}/status", cluster.node(ask).ok()?.api);
    let request = https::client(Trust::Anyone).ok()?.get(url).bearer_auth(&line.api_token);
    request.send().await.ok()?.json::<serde_json::Value>().await.ok()?["leader"].as_u64()
}

pub(crate) fn data_of(cluster: &Cluster, id: u64) -> PathBuf {
    let mut words = cluster.node(id).unwrap().restart.iter();
    words.find(|word| *word == "--dir").and(words.next()).unwrap().into()
}

/// Changes a resource of the API, such as `config`.
pub(crate) async fn put(cluster: &Cluster, resource: &str, change: impl FnOnce(&mut serde_json::Value)) {
    let client = https::client(Trust::Anyone).unwrap();
    let token = &cluster.demo_line().unwrap().api_token;
    let url = format!("{}/{resource}", cluster.node(1).unwrap().api);
    let read = client.get(&url).bearer_auth(token).send().await.unwrap();
    let revision = read.headers()["etag"].clone();
    let mut value = read.json().await.unwrap();
    change(&mut value);
    let request = client.put(&url).bearer_auth(token).header("if-match", revision).json(&value);
    // On a busy host, an unoptimised node reviews a dozen policies for longer than the client waits by default.
    let answer = request.timeout(Duration::from_secs(60)).send().await.unwrap();
    assert_eq!(answer.status(), 200, "{}", answer.text().await.unwrap());
}

/// Restarts each node with another `node.toml`.
pub(crate) async fn reconfigure_nodes(cluster: &mut Cluster, change: impl Fn(&str) -> String) {
    for id in 1..=3 {
        let file = data_of(cluster, id).join("node.toml");
        std::fs::write(&file, change(&std::fs::read_to_string(&file).unwrap())).unwrap();
        cluster.terminate(id).await.unwrap();
        cluster.restart(id).await.unwrap();
    }
}

#[tokio::test]
async fn a_newcomer_resets_a_password_in_the_demo_while_its_leader_is_killed() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-demo-").tempdir().unwrap();
    // The site ports start at the base port, and the peer ports 100 above it.
    let mut cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let alice =
        cluster.demo_line().unwrap().accounts.iter().find(|account| account.user == "alice").unwrap().clone();
    let answers = alice.answers.as_object().unwrap().clone();
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();

    let first = wait::until("a leader", Duration::from_secs(20), || leader(&cluster, 1)).await.unwrap();
    let served = (1..=3).find(|id| *id != first).unwrap();
    let site = cluster.node(served).unwrap().health.clone();
    start_task(&browser, &site, "forgot-password", "alice").await;
    browser.wait_for_text("Answer your security questions").await.unwrap();
    for (question, answer) in &answers {
        browser.fill(question, answer.as_str().unwrap()).await.unwrap();
    }
    cluster.kill9(first).await.unwrap();
    browser.submit().await.unwrap();
    choose_password(&browser, NEW).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();

    cluster.restart(first).await.unwrap();
    let returned = cluster.node(first).unwrap().health.clone();
    start_task(&browser, &returned, "change-password", "alice").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    browser.fill("Password", NEW).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Choose a new password").await.unwrap();
    browser.fill("Current password", NEW).await.unwrap();
    choose_password(&browser, NEWER).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();

    browser.stop().await.unwrap();
    cluster.stop().await.unwrap();
}

//! Breached passwords. Of three nodes, one has a list of SHA-1 hashes, one a list of NTLM hashes, and one no list.

use passquorum_tests::ports;
use passquorum_tests::rig::cluster::{self, Cluster};
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::visitor::Visitor;
use passquorum_tests::rig::{command_line, https};
use reqwest::StatusCode;
use serde_json::{Value, json};
use std::path::Path;
use tokio::process::Command;

/// This password meets every other rule.
const BREACHED: &str = "Breached-Passphrase-1";
const NEW: &str = "Demo-Passphrase-77";

/// Two lists that contain `BREACHED`, in the published format: sorted hashes, each with a count.
const PUBLISHED: [&str; 2] = [
    "5BAA61E4C9B93F3F0682250B6CF8331B7EE68FD8:9659365\r\n\
     7C4A8D09CA3762AF61E59520943DC26494F8941B:37359195\r\n\
     85B74D50B669D98CD6709BBF55F80EB99AA6A3EC:2\r\n",
    "071DB9D724A08FE5468C99BE51D898C2:2\r\n\
     32ED87BDB5FDC5E9CBA88547376818D4:37359195\r\n\
     8846F7EAEE8FB117AD06BDD830B7586C:9659365\r\n",
];

/// Builds the file `to` from a published list. Returns the line for `node.toml` that the command prints.
async fn build(published: &str, to: &Path) -> String {
    let list = to.with_extension("txt");
    std::fs::write(&list, published).unwrap();
    let mut command = Command::new(cluster::binary().unwrap());
    command.args(["password", "breach", "build"]).arg(&list).arg("--out").arg(to);
    let output = command_line::run(command, "passquorum password breach build", None).await.unwrap();
    assert!(output.starts_with("3 passwords in "), "{output}");
    output.lines().last().unwrap().to_owned()
}

/// Restarts a node with one more line in its `[site]` settings.
async fn settle(cluster: &mut Cluster, id: u64, line: &str) {
    let settings = Path::new(cluster.node(id).unwrap().restart.last().unwrap()).join("node.toml");
    let text = std::fs::read_to_string(&settings).unwrap();
    std::fs::write(&settings, text.replacen("[site]\n", &format!("[site]\n{line}\n"), 1)).unwrap();
    cluster.terminate(id).await.unwrap();
    cluster.restart(id).await.unwrap();
}

/// Adds the rule against breached passwords to the policy for everyone, through node 1.
async fn refuse_breached(cluster: &Cluster) {
    let api = &cluster.node(1).unwrap().api;
    let token = &cluster.demo_line().unwrap().api_token;
    let client = https::client(Trust::Anyone).unwrap();
    let config = client.get(format!("{api}/config")).bearer_auth(token).send().await.unwrap();
    let config: Value = config.json().await.unwrap();
    let mut policy = config["policies"][0].clone();
    policy["password_rules"].as_array_mut().unwrap().push(json!({ "Breached": {} }));
    let change = json!({ "base": config["revision"], "change": { "PutPolicy": policy } });
    let request = client.post(format!("{api}/config/changes")).bearer_auth(token).json(&change);
    let answer = request.send().await.unwrap();
    assert_eq!(answer.status(), StatusCode::OK, "{}", answer.text().await.unwrap());
}

/// Whether the response says that new passwords cannot be checked now, and asks the user to try again.
fn takes_none(status: StatusCode, page: &str) -> bool {
    let words = ["New passwords cannot be checked at the moment", "Try again in a few minutes"];
    status == StatusCode::SERVICE_UNAVAILABLE && words.iter().all(|words| page.contains(words))
}

#[tokio::test]
async fn a_breached_password_is_refused_and_a_node_that_cannot_tell_takes_none() {
    let dir = tempfile::Builder::new().prefix("passquorum-breaches-").tempdir().unwrap();
    let mut cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let list = |id: u64| dir.path().join(format!("breached-{id}"));
    for (id, published) in (1..).zip(PUBLISHED) {
        let line = build(published, &list(id)).await;
        settle(&mut cluster, id, &line).await;
    }
    refuse_breached(&cluster).await;
    let accounts = &cluster.demo_line().unwrap().accounts;
    let old = accounts.iter().find(|account| account.user == "bob").unwrap().password.clone();
    let change = |new| [("current", old.as_str()), ("new", new), ("confirm", new)];
    let site = |id| cluster.node(id).unwrap().health.clone();

    let mut visitor = Visitor::new();
    visitor.identify(&site(1), "change-password", "bob").await;
    for id in [1, 2] {
        let status = visitor.step(&site(id), &change(BREACHED)).await;
        assert_eq!(status, StatusCode::UNPROCESSABLE_ENTITY, "node {id}: {}", visitor.page());
        let words = "This password is known from a data breach, so others may try it. Choose another one.";
        assert!(visitor.page().contains(words), "node {id}: {}", visitor.page());
    }
    let status = visitor.step(&site(3), &change(NEW)).await;
    assert!(takes_none(status, visitor.page()), "{status}: {}", visitor.page());
    // Follows the page's retry link. The load balancer may send this request to another node.
    visitor.open(&site(2), "/self-service/step").await;
    visitor.step(&site(2), &change(NEW)).await;
    assert!(visitor.page().contains("Your password has been changed"), "{}", visitor.page());

    std::fs::write(list(1), "damaged").unwrap();
    for id in [1, 3] {
        let status = visitor.identify(&site(id), "change-password", "bob").await;
        assert!(takes_none(status, visitor.page()), "node {id}, {status}: {}", visitor.page());
    }
    cluster.stop().await.unwrap();
}

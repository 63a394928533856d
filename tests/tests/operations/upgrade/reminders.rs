//! The steps of daily tasks that need feature level 9 or 10, during and after an upgrade.

use super::Site;
use super::settings::{export, write_changed};
use crate::LIMIT;
use passquorum_tests::rig::mail::{SmtpServer, header};
use passquorum_tests::rig::visitor::Visitor;
use passquorum_tests::{ports, wait};
use serde_json::{Value, json};

/// The domain whose accounts have a creation time, and its policy.
const DOMAIN: &str = "SAMBA";
const POLICY_SENDER: &str = "it@branch.example";

pub(super) async fn enable_invitations(site: &Site) -> SmtpServer {
    let port = ports::block(1).unwrap();
    let server = SmtpServer::start(&site.folder.path().join("mail"), port).await.unwrap();
    let ca = std::fs::read_to_string(server.ca_file()).unwrap();
    let settings = json!({
        "servers": [{ "host": "127.0.0.1", "port": port, "authorities": ca }],
        "sender": "passwords@corp.example",
        "sender_name": "Passwords",
    });
    let mut config = export(site, 1).await;
    let mut policies = config["policies"].as_array_mut().unwrap().iter_mut();
    let policy = policies.find(|policy| policy["name"] == DOMAIN).unwrap();
    policy["enforcement"] = json!({ "registration": { "days": [7] } });
    let file = write_changed(site, config, vec![("/general/mail", settings)]);
    site.run_cli(&site.old, 1, &["config", "import", &file]).await.unwrap();
    server
}

async fn read_last_run(site: &Site, node: u64) -> Option<Value> {
    let overview = site.json(node, &["tasks", "show", "--json"]).await;
    let mut tasks = overview["tasks"].as_array()?.iter();
    Some(tasks.find(|task| task["task"] == "registration" && task["domain"] == DOMAIN)?["run"].clone())
}

/// Waits until a run of the invitations with a number above `after` has ended, and returns it.
async fn wait_for_run(site: &Site, node: u64, after: u64) -> Value {
    wait::until("a run of the invitations has ended", LIMIT, || async {
        let run = read_last_run(site, node).await?;
        (run["number"].as_u64()? > after && !run["ended_at"].is_null()).then_some(run)
    })
    .await
    .unwrap()
}

async fn run_invitations(site: &Site, node: u64) -> Value {
    let last = read_last_run(site, node).await.and_then(|run| run["number"].as_u64()).unwrap_or(0);
    site.run_cli(&site.new, node, &["tasks", "run", "registration", "--domain", DOMAIN]).await.unwrap();
    wait_for_run(site, node, last).await
}

/// The column *Invitation* of the report of users who must register.
async fn read_invitations(site: &Site, node: u64) -> Vec<String> {
    let report = site.json(node, &["reports", "show", "must-register", "--json"]).await;
    report["rows"].as_array().unwrap().iter().map(|row| row[4].as_str().unwrap().to_owned()).collect()
}

/// Invites the users of a report on the Admin site.
async fn invite_now(site: &Site, node: u64) {
    let base = &site.realm.node(node).unwrap().health;
    let mut visitor = Visitor::new();
    visitor.open(base, "/admin/sign-in").await;
    visitor.send(base, "/admin/sign-in", &[("name", "DEMO\\ada"), ("password", site.password("ada"))]).await;
    visitor.send(base, "/admin/reports/remind", &[("url", "/admin/reports/show?report=must-register")]).await;
}

pub(super) async fn check_run_in_mixed_realm(site: &Site, new_node: u64, old_node: u64) {
    // Only the leader runs daily tasks.
    let target = new_node.to_string();
    wait::until("the new program leads", LIMIT, || async {
        let _ = site.run_cli(&site.new, new_node, &["node", "transfer-leader", "--to", &target]).await;
        (site.leader().await == new_node).then_some(())
    })
    .await
    .unwrap();
    let run = run_invitations(site, new_node).await;
    assert!(run["note"].to_string().contains("too new"), "{run}");
    let previous = run["number"].as_u64().unwrap() - 1;
    assert_eq!(wait_for_run(site, old_node, previous).await["ended_at"], run["ended_at"]);
}

pub(super) async fn check_results(site: &Site, server: &SmtpServer) {
    let run = run_invitations(site, 1).await;
    assert!(run["note"].to_string().contains("too new"), "{run}");

    let mut config = export(site, 1).await;
    for policy in config["policies"].as_array_mut().unwrap() {
        policy["mail"] = json!({ "sender": POLICY_SENDER });
        policy["safeguards"]["registration_days"] = json!(30);
    }
    let file = write_changed(site, config, Vec::new());
    site.run_cli(&site.new, 1, &["config", "import", &file]).await.unwrap();
    invite_now(site, 2).await;
    wait_for_run(site, 3, run["number"].as_u64().unwrap()).await;
    assert!(read_invitations(site, 3).await.iter().any(|status| status.starts_with("Sent on ")));
    wait::until("an invitation has the policy's sender", LIMIT, || async {
        let emails = server.emails().ok()?;
        let mut senders = emails.iter().filter_map(|email| header(email, "From"));
        senders.any(|sender| sender.contains(POLICY_SENDER)).then_some(())
    })
    .await
    .unwrap();
}

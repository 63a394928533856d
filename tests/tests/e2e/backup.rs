//! Everything is lost except a backup. The realm is restored from it on new nodes.

use crate::World;
use crate::factors::{ADDED, CODE_PAGE, OVERVIEW, app_code, reset_to, use_passkey};
use crate::journey::{ANSWERS, choose_password, give_answers, screenshots, start_task};
use crate::recovery::{balance_as_shipped, serve_behind};
use crate::visitor::Visitor;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::realm::QUESTIONS;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::wait;
use reqwest::Client;
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::task::JoinSet;

const LONG: Duration = Duration::from_secs(60);
const NEW: &str = "Planted-Restored-Passw0rd-3";
const PASSPHRASE: &str = "planted correct horse battery staple";

/// Calls of the operators' API on one node.
#[derive(Clone)]
struct Api {
    client: Client,
    base: String,
    token: String,
}

impl Api {
    fn of(world: &World, id: u64) -> Self {
        let client = https::client(Trust::Anyone).unwrap();
        Self { client, base: world.base(id), token: world.realm.api_token.clone() }
    }

    async fn put(&self, key: &str, value: &str) -> bool {
        let request = self.client.put(format!("{}/api/v1/labels/{key}", self.base)).body(value.to_owned());
        request.bearer_auth(&self.token).send().await.is_ok_and(|answer| answer.status().is_success())
    }

    async fn get(&self, path: &str) -> String {
        let request = self.client.get(format!("{}/api/v1/{path}", self.base)).bearer_auth(&self.token);
        let answer = request.send().await.unwrap();
        assert!(answer.status().is_success(), "{path}: {}", answer.status());
        answer.text().await.unwrap()
    }

    /// The configuration without the sealed password of its connection. Removing the lost nodes rotates the data key,
    /// and the password is sealed again under the new key.
    async fn config(&self) -> Value {
        let mut config: Value = serde_json::from_str(&self.get("config").await).unwrap();
        let sealed = config["connections"][0]["endpoint"]["Ldaps"]["bind_password"].take();
        assert!(sealed.is_string(), "{config}");
        config
    }

    async fn audit(&self) -> Vec<Value> {
        let page: Value = serde_json::from_str(&self.get("audit?limit=1000").await).unwrap();
        page["records"].as_array().unwrap().clone()
    }
}

/// Writes one label after another until it is dropped, and counts those that were acknowledged.
struct Load {
    acknowledged: Arc<AtomicU64>,
    task: tokio::task::JoinHandle<()>,
}

impl Load {
    fn begin(api: Api) -> Self {
        let acknowledged = Arc::new(AtomicU64::new(0));
        let count = Arc::clone(&acknowledged);
        let task = tokio::spawn(async move {
            for number in 1..u64::MAX {
                let key = format!("load-{number}");
                let value = number.to_string();
                // Without a leader the write has no effect, and the client has to retry.
                let written = || async { api.put(&key, &value).await.then_some(()) };
                wait::until("a label is written", LONG, written).await.unwrap();
                count.store(number, Ordering::SeqCst);
            }
        });
        Self { acknowledged, task }
    }

    async fn reaches(&self, number: u64) {
        wait::until("so many writes are acknowledged", LONG, || async {
            (self.acknowledged.load(Ordering::SeqCst) >= number).then_some(())
        })
        .await
        .unwrap();
    }
}

impl Drop for Load {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn destroy_nodes(world: &mut World) {
    for id in 1..=3 {
        world.realm.cluster.kill9(id).await.unwrap();
        world.realm.destroy(id).unwrap();
    }
}

async fn join_new_voters(world: &mut World) {
    for id in 2..=3 {
        world.realm.rejoin(id).await.unwrap();
    }
    wait::until("three new nodes vote", LONG, || async {
        let status = world.realm.status(2).await.ok()?;
        let voters = status["members"].as_array()?.iter().filter(|member| member["role"] == "voter").count();
        (voters == 3 && status["members"].as_array()?.len() == 3).then_some(())
    })
    .await
    .unwrap();
}

#[tokio::test]
async fn a_realm_comes_back_from_a_backup_that_was_taken_under_load() {
    let mut world = World::start().await;
    Visitor::new().register(&world.base(1), "alice", &seeded_password("alice"), ANSWERS).await;
    let api = Api::of(&world, 2);
    assert!(api.put("kept", "value").await);
    let config = api.config().await;

    let secret = world.dir.path().join("passphrase");
    passquorum_tests::rig::realm::write_secret(&secret, PASSPHRASE).unwrap();
    let secret = secret.display().to_string();
    let file = world.dir.path().join("realm.backup");
    let file = file.display().to_string();
    let load = Load::begin(api.clone());
    load.reaches(50).await;
    let before = load.acknowledged.load(Ordering::SeqCst);
    let take = ["backup", &file, "--passphrase-file", &secret, "--json"];
    let taken: Value = serde_json::from_str(&world.realm.passquorum(3, &take).await.unwrap()).unwrap();
    assert_eq!(taken["read_back"], true, "{taken}");
    load.reaches(before + 50).await;
    drop(load);
    let records = api.audit().await;

    let balancer = balance_as_shipped(&world, [1, 2, 3]).await;
    destroy_nodes(&mut world).await;
    world.realm.restore(1, &file, &secret).await.unwrap();
    join_new_voters(&mut world).await;

    serve_behind(&balancer, 3).await;
    assert!(!api.put("old", "token").await, "an API token of the backup is revoked");
    let api = Api::of(&world, 3);
    assert!(api.put("new", "token").await);
    assert_eq!(api.config().await, config);
    assert_eq!(api.get("labels/kept").await, "value");
    for number in 1..=before {
        assert_eq!(api.get(&format!("labels/load-{number}")).await, number.to_string());
    }
    the_audit_goes_on(&records, &api.audit().await);

    let mut visitor = Visitor::new();
    let base = balancer.url();
    visitor.identify(&base, "forgot-password", "alice").await;
    visitor.answer(&base, ANSWERS).await;
    let status = visitor.step(&base, &[("new", NEW), ("confirm", NEW)]).await;
    assert!(status.is_success(), "{status}: {}", visitor.page());
    assert!(world.domain.bind_works("alice", NEW).await.unwrap(), "{}", visitor.page());
    balancer.stop().await.unwrap();
    world.stop().await;
}

/// Checks that the audit is unchanged up to the start of the backup, and that later records show the restore.
fn the_audit_goes_on(before: &[Value], after: &[Value]) {
    let start_index = before.iter().position(|record| record["event"] == "BackupBegun").unwrap();
    assert_eq!(before[..=start_index], after[..=start_index]);
    for pair in after.windows(2) {
        assert_eq!(pair[0]["hash"], pair[1]["previous"], "{}", pair[1]);
    }
    let restored = after.iter().position(|record| record["event"].get("RealmRestored").is_some()).unwrap();
    assert!(restored > start_index);
    let removed = after[restored..].iter().filter(|record| record["event"].get("NodeRemoved").is_some());
    assert_eq!(removed.count(), 3);
}

#[tokio::test]
async fn a_scheduled_backup_brings_apps_passkeys_answers_and_the_history_to_new_nodes() {
    let mut world = World::start().await;
    // Browsers allow no passkeys at an IP address.
    let site = world.base(2).replace("127.0.0.1", "localhost");
    Visitor::new().register(&world.base(1), "bob", &seeded_password("bob"), ANSWERS).await;
    world.reconfigure(2, |config| offer_three_methods(config, &site)).await;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    browser.add_authenticator().await.unwrap();
    let app_key = register_app_and_passkey(&browser, &site).await;
    // With this variable, the test first writes more audit records than the nodes replicate.
    let is_long = std::env::var_os("PASSQUORUM_LONG_HISTORY").is_some();
    if is_long {
        overflow_audit_window(&Api::of(&world, 1)).await;
    }

    let key = world.dir.path().join("backup.key").display().to_string();
    let folder = world.dir.path().join("backups").display().to_string();
    let recipient = world.realm.passquorum(1, &["backup", "keygen", &key]).await.unwrap();
    let set = ["backup", "schedule", "set", "--recipient", recipient.trim(), "--folder", &folder];
    world.realm.passquorum(1, &set).await.unwrap();
    let file = wait::until("node 1 takes a backup by itself", LONG, || async {
        let status = run_for_json(&world, 1, &["backup", "schedule", "show", "--json"]).await?;
        let path = status["nodes"][0]["backups"]["scheduled"]["file"]["path"].as_str();
        path.filter(|path| path.starts_with(&folder)).map(str::to_owned)
    })
    .await
    .unwrap();
    let verified =
        run_for_json(&world, 1, &["backup", "verify", &file, "--key", &key, "--json"]).await.unwrap();
    let entries = verified["sections"]["history entries"]["records"].as_u64().unwrap();
    assert_eq!(entries > verified["sections"]["audit records"]["records"].as_u64().unwrap(), is_long);

    destroy_nodes(&mut world).await;
    let site_address = world.base(1).replace("https://", "");
    let cluster_address = world.realm.peer_address(1);
    let mut restore = vec!["backup", "restore", &file, "--replace", "--key", &key, "--name", "restored"];
    restore.extend(["--site-address", &site_address, "--cluster-address", &cluster_address]);
    let output = world.realm.passquorum(1, &restore).await.unwrap();
    assert!(output.contains(&format!("the history is restored, with {entries} entries")), "{output}");
    world.realm.cluster.restart(1).await.unwrap();
    join_new_voters(&mut world).await;

    start_reset(&browser, &site, "alice").await;
    browser.fill("code", &app_code(&app_key, 30)).await.unwrap();
    browser.submit().await.unwrap();
    reset_to(&browser, &world, "By-the-App-2741").await;

    start_reset(&browser, &site, "alice").await;
    use_passkey(&browser, "Choose a new password").await;
    reset_to(&browser, &world, "By-the-Key-5830").await;

    start_reset(&browser, &site, "bob").await;
    browser.press("Answer my security questions").await.unwrap();
    browser.wait_for_text(QUESTIONS[0]).await.unwrap();
    give_answers(&browser).await;
    choose_password(&browser, NEW).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works("bob", NEW).await.unwrap());

    for slot in 1..=3 {
        let verify = || run_for_json(&world, slot, &["history", "verify", "--json"]);
        let report = wait::until("the history is whole", LONG, verify).await.unwrap();
        assert!(report["stores"][0]["entries"].as_u64().unwrap() > entries, "{report}");
        // A history that lacks its first records has a finding.
        assert_eq!(report["stores"][0]["findings"], json!([]));
    }
    browser.stop().await.unwrap();
    world.stop().await;
}

async fn run_for_json(world: &World, slot: u64, arguments: &[&str]) -> Option<Value> {
    serde_json::from_str(&world.realm.passquorum(slot, arguments).await.ok()?).ok()
}

fn offer_three_methods(config: &mut Value, site: &str) {
    config["general"]["factors"] = json!({ "sites": [site] });
    for workflow in config["policies"][0]["workflows"].as_array_mut().unwrap() {
        if workflow["kind"] == "register" {
            let offered = ["passkey", "app", "questions"];
            workflow["activities"][1] = json!({ "RegisterMethods": { "offered": offered, "least": 1 } });
        } else if workflow["kind"] == "forgot-password" {
            let offered =
                json!([{ "Factor": "app" }, { "Factor": "passkey" }, { "Questions": { "ask": "All" } }]);
            workflow["activities"][0] =
                json!({ "AuthenticationMethods": { "offered": offered, "needs": { "methods": 1 } } });
        }
    }
}

/// Returns the app's key.
async fn register_app_and_passkey(browser: &Browser, site: &str) -> String {
    start_task(browser, site, "register", "alice").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    browser.fill("Password", &seeded_password("alice")).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(OVERVIEW).await.unwrap();
    browser.press("Add an app").await.unwrap();
    browser.wait_for_text("Scan this QR code").await.unwrap();
    let key = browser.texts("#key").await.unwrap().remove(0);
    browser.fill("Code from the app", &app_code(&key, 0)).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(ADDED).await.unwrap();
    browser.press("Add a passkey").await.unwrap();
    browser.wait_for_text("Choose a place that you can reach").await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(ADDED).await.unwrap();
    browser.press("Done").await.unwrap();
    browser.wait_for_text("Your methods have been saved").await.unwrap();
    key
}

async fn start_reset(browser: &Browser, site: &str, user: &str) {
    start_task(browser, site, "forgot-password", user).await;
    browser.wait_for_text(CODE_PAGE).await.unwrap();
}

/// Writes 10,000 audit records, so that only the history has the earlier ones.
async fn overflow_audit_window(api: &Api) {
    let mut writers = JoinSet::new();
    for _ in 0..50 {
        let api = api.clone();
        writers.spawn(async move {
            for _ in 0..200 {
                let written = || async { api.put("filler", "value").await.then_some(()) };
                wait::until("a label is written", LONG, written).await.unwrap();
            }
        });
    }
    writers.join_all().await;
}

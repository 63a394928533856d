//! A running node: its answers to commands with `--json`, its metrics, its pages, and its messages to a webhook.

use super::metrics::hold_metrics;
use super::written;
use crate::golden::{fields, hold, parts};
use crate::program::{Ran, run, run_with_input};
use crate::realm::{Realm, until};
use axum::Router;
use axum::body::Bytes;
use axum::routing::post;
use http::{HeaderMap, Method, StatusCode};
use passquorum_sites::{admin, helpdesk};
use passquorum_tests::rig::https::{self, Trust};
use reqwest::Client;
use reqwest::redirect::Policy;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs::File;
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::mpsc;

/// The order matters: some commands show what earlier ones did. FOLDER has files for them, URL is
/// the node's own, and SERVER a mail server.
pub(super) const COMMANDS: [&str; 48] = [
    "config plan FOLDER/tree",
    "config apply FOLDER/tree",
    "backup FOLDER/realm.backup --passphrase-file FOLDER/passphrase",
    "policy workflow export --policy Everyone --workflow Register --out FOLDER/workflow",
    "policy workflow import FOLDER/workflow --policy Everyone --dry-run",
    "status",
    "node list",
    "node renew",
    "node set-url 1 URL",
    "node promote 1",
    "node remove 9",
    "node transfer-leader",
    "token create --role voter",
    "token create --api --name reader --scope read",
    "token list",
    "node replace 1",
    "key status",
    "key rotate",
    "mail set --server SERVER --security none --sender it@corp.example",
    "mail servers",
    "mail test alice@demo.example",
    "mail queue",
    "realm task run statistics",
    "realm task show",
    "upgrade status",
    "upgrade finalise",
    "config revisions",
    "config rollback 2",
    "directory check --domain DEMO",
    "directory point list",
    "directory mirror show",
    "policy audit",
    "policy users",
    "policy users --names",
    "user policy alice",
    "user policy nobody-at-all",
    "user password-rules alice",
    "password controllers",
    "user methods alice",
    "report methods",
    "computer list",
    "key offline status",
    "history status",
    "history verify",
    "user erase-history carol --yes",
    "user migrate-profiles --domain DEMO --dry-run",
    "user unregister --domain DEMO --user alice --dry-run",
    "user unregister --domain NONE --user alice",
];

/// These take no `--dir`. FOLDER and URL are as above.
pub(super) const WITHOUT_DIR: [&str; 3] = [
    "config legacy FOLDER/legacy.xml",
    "computer diagnose --authorities FOLDER/authority.crt --url URL/PMUser/",
    "computer diagnose --authorities FOLDER/authority.crt --url URL/static/passquorum.css",
];

/// A file of the replaced product: a domain, a setting that is not needed, and one that is not known.
const LEGACY: &str = r#"<product>
<domain><setting name="Alias" value="CORP"/><setting name="Domain name" value="corp.example"/>
<setting name="Access account" value="CORP\svc"/><setting name="Domain controllers" value="dc1.corp.example"/></domain>
<setting name="role" value="Secondary"/><setting name="colour" value="blue"/>
</product>"#;

/// Replaces the variable parts of an address.
pub(super) const ANY: &str = "00000000-0000-4000-8000-000000000000";

/// Adds the exit code of a command and the fields of its answer.
fn note(command: &str, ran: &Ran, offered: &mut BTreeSet<String>) {
    offered.insert(format!("{command}: ends with {}", ran.code));
    for line in ran.out.lines() {
        match serde_json::from_str(line) {
            Ok(answer) => fields(&format!("{command}:"), &answer, offered),
            Err(error) => panic!("{command}: {error}\n{line}"),
        }
    }
}

fn answers_of_commands(dir: &str, folder: &Path, url: &str) -> BTreeSet<String> {
    let tree = folder.join("tree");
    let exported = run(&["config", "export", "--tree", tree.to_str().unwrap(), "--dir", dir]);
    assert_eq!(exported.code, 0, "{}", exported.err);
    let general = std::fs::read_to_string(tree.join("general.toml")).unwrap();
    std::fs::write(tree.join("general.toml"), general.replace("Demo Organisation", "Corp")).unwrap();
    let mut secret =
        File::options().write(true).create_new(true).mode(0o600).open(folder.join("passphrase")).unwrap();
    secret.write_all(b"a long enough passphrase\n").unwrap();
    std::fs::write(folder.join("legacy.xml"), LEGACY).unwrap();
    std::fs::copy(Path::new(dir).join("keys/authority.crt"), folder.join("authority.crt")).unwrap();
    // This server accepts connections and never answers.
    let server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = server.local_addr().unwrap().to_string();
    let folder = folder.to_str().unwrap();
    let mut offered = BTreeSet::new();
    for command in COMMANDS.into_iter().chain(WITHOUT_DIR) {
        let typed = command.replace("FOLDER", folder).replace("URL", url).replace("SERVER", &address);
        let mut words: Vec<_> = typed.split(' ').chain(["--json"]).collect();
        if !WITHOUT_DIR.contains(&command) {
            words.extend(["--dir", dir]);
        }
        note(command, &run(&words), &mut offered);
    }
    offered
}

/// Adds a domain whose server never answers.
fn set_connection(dir: &str) -> Ran {
    let server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("ldaps://{}", server.local_addr().unwrap());
    let authorities = format!("{dir}/keys/authority.crt");
    let typed = "connection set --domain CORP --base DC=corp,DC=example --account svc@corp.example --json";
    let words = typed.split(' ').chain(["--server", &url, "--authorities", &authorities, "--dir", dir]);
    run_with_input(&words.collect::<Vec<_>>(), "planted-Passw0rd")
}

/// What a visitor who is not signed in gets at each present and released address, such as `GET /admin/ 303 /admin/sign-in`.
async fn pages(base: &str, client: &Client) -> BTreeSet<String> {
    let released: Vec<_> =
        parts("pages.txt").iter().map(|path| std::fs::read_to_string(path).unwrap()).collect();
    let released = released.iter().flat_map(|text| text.lines()).filter_map(|line| {
        let mut words = line.split(' ');
        Some((words.next()?.to_owned(), words.next()?.to_owned()))
    });
    let staff = admin::ROUTES.iter().chain(helpdesk::ROUTES);
    let staff = staff.map(|route| (route.method.to_string(), route.path.to_owned()));
    let mut offered = BTreeSet::new();
    for (method, path) in released.chain(staff).collect::<BTreeSet<_>>() {
        let address = path.split('/').map(|part| if part.starts_with('{') { ANY } else { part });
        let url = format!("{base}{}", address.collect::<Vec<_>>().join("/"));
        let answer = client.request(method.parse::<Method>().unwrap(), url).send().await.unwrap();
        let target = answer.headers().get("location").map(|target| format!(" {}", target.to_str().unwrap()));
        if answer.status() != StatusCode::NOT_FOUND {
            let status = answer.status().as_u16();
            let target = target.unwrap_or_default();
            offered.insert(format!("{method} {path} {status}{target}"));
        }
    }
    offered
}

/// Registers a webhook and returns the headers and fields of its first message.
async fn message(realm: &Realm, client: &Client) -> BTreeSet<String> {
    let (noted, mut messages) = mpsc::unbounded_channel();
    let take = move |headers: HeaderMap, body: Bytes| async move { drop(noted.send((headers, body))) };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/in", listener.local_addr().unwrap());
    let served =
        tokio::spawn(async move { axum::serve(listener, Router::new().route("/in", post(take))).await });

    let (_, config) = realm.request(Method::GET, 1, "/api/v1/config", "").await;
    let revision = &serde_json::from_str::<Value>(&config).unwrap()["revision"];
    let secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    let body = json!({ "name": "SIEM", "url": url, "secret": secret, "events": ["everything"] });
    let request = client.put(format!("{}/webhooks/{ANY}", realm.node(1).api));
    let request = request.bearer_auth(realm.line["api_token"].as_str().unwrap()).json(&body);
    let answer = request.header("if-match", format!("\"{revision}\"")).send().await.unwrap();
    assert!(answer.status().is_success(), "{}", answer.text().await.unwrap());

    let came = tokio::time::timeout(Duration::from_secs(60), messages.recv()).await;
    let (headers, body) = came.unwrap().unwrap();
    served.abort();
    let mut offered: BTreeSet<_> = headers.keys().map(|name| format!("header {name}")).collect();
    let mut body: Value = serde_json::from_slice(&body).unwrap();
    // These vary with the event. The OpenAPI document describes them.
    for record in body["records"].as_array_mut().unwrap() {
        for varies in ["actor", "event", "subject", "detail"] {
            record.get_mut(varies).map(Value::take);
        }
    }
    fields("body:", &body, &mut offered);
    offered
}

#[tokio::test]
async fn a_running_node_answers_as_each_release_did() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(&folder.path().join("d"), &["--nodes", "1"]).await;
    let authority = std::fs::read(realm.line["authority"].as_str().unwrap()).unwrap();
    let client = https::builder(Trust::Ca(&authority)).unwrap().redirect(Policy::none()).build().unwrap();
    let base = &realm.node(1).health;

    let webhook = message(&realm, &client).await;
    let pages = pages(base, &client).await;
    until("the mirror is written and the state is checked", || async {
        let (_, status) = realm.request(Method::GET, 1, "/status", "").await;
        (status.contains(r#""mirror":{"state":"current""#) && !status.contains(r#""checked":null"#))
            .then_some(())
    })
    .await;
    let dir = realm.data_dir(1);
    until("the history has entries", || async {
        let status: Value =
            serde_json::from_str(&run(&["history", "status", "--json", "--dir", &dir]).out).ok()?;
        status["embedded"]["extent"]["last"].as_object().map(drop)
    })
    .await;
    let mut answers = answers_of_commands(&dir, folder.path(), base);
    let mut line = realm.line.clone();
    for account in line["accounts"].as_array_mut().unwrap() {
        // Its fields are named after the questions.
        account["answers"] = json!({});
    }
    fields("demo:", &line, &mut answers);
    let counted = until("the users are counted", || async {
        let (_, text) = realm.request(Method::GET, 1, "/metrics", "").await;
        (text.contains("pq_users{") && text.contains("pq_webhook_delivered")).then_some(text)
    });
    let metrics = counted.await;
    note("connection set", &set_connection(&dir), &mut answers);
    written::import_of_each_release(&dir, &folder.path().join("passphrase"));
    assert_eq!(realm.stop().await, 0);
    let recovered = run(&["realm", "recover", "--yes-i-accept-data-loss", "--json", "--dir", &dir]);
    note("realm recover", &recovered, &mut answers);
    hold("webhook.txt", &webhook);
    hold("pages.txt", &pages);
    hold("answers.txt", &answers);
    hold_metrics(metrics).await;
}

//! Upgrades a realm whose users come from Samba and OpenLDAP.

use super::{Site, browser_runs};
use crate::{LIMIT, TURN};
use passquorum_tests::rig::command_line;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::ldap::{self, LdapServer};
use passquorum_tests::rig::samba::{self, Samba};
use passquorum_tests::{ports, wait};
use reqwest::Client;
use serde_json::{Value, json};
use std::net::Ipv4Addr;
use std::path::PathBuf;
use tokio::process::Command;

struct Connection {
    alias: &'static str,
    kind: &'static str,
    url: String,
    base: &'static str,
    ca_file: PathBuf,
    bind_name: String,
    password: &'static str,
}

/// Connects a directory with the old program, and gives its users a policy.
async fn serve(site: &Site, connection: Connection) {
    let Connection { alias, kind, url, base, ca_file, bind_name, password } = connection;
    let mut command = Command::new(&site.old);
    command.args(["connection", "set", "--domain", alias, "--kind", kind, "--server", &url, "--base", base]);
    command.args(["--account", &bind_name, "--authorities"]).arg(ca_file);
    command.env("PASSQUORUM_DIR", site.dir(1));
    command_line::run(command, "passquorum connection set", Some(password)).await.unwrap();
    let ou = format!("OU=People,{base}");
    let add = ["policy", "add", "--name", alias, "--domain", alias, "--ou", &ou, "--preset", "standard"];
    site.run_cli(&site.old, 1, &add).await.unwrap();
}

/// Makes a recovery code the only proof in the two new policies.
async fn require_codes(site: &Site) {
    let file = site.folder.path().join("config.json");
    let path = file.to_str().unwrap();
    site.run_cli(&site.old, 1, &["config", "export", path]).await.unwrap();
    let mut config = command_line::parse(&std::fs::read_to_string(path).unwrap()).unwrap();
    let policies = config["policies"].as_array_mut().unwrap().iter_mut();
    for policy in policies.filter(|policy| policy["name"] == "SAMBA" || policy["name"] == "LDAP") {
        let mut workflows = policy["workflows"].as_array_mut().unwrap().iter_mut();
        workflows.find(|workflow| workflow["kind"] == "forgot-password").unwrap()["activities"] = json!([
            { "AuthenticateWithFactor": { "factor": "recovery-code" } },
            { "ResetPassword": { "unlock": true, "must_change": false } },
        ]);
    }
    std::fs::write(path, config.to_string()).unwrap();
    site.run_cli(&site.old, 1, &["config", "import", path]).await.unwrap();
}

struct User {
    name: String,
    codes: Vec<String>,
}

async fn run(site: &Site, client: &Client, node: u64, start: Value, steps: &[Value]) -> Value {
    let mut turn = site.post(client, node, "/workflows/run", &start).await;
    for fields in steps {
        let step = json!({ "run": turn["run"], "fields": fields });
        turn = site.post(client, node, "/workflows/step", &step).await;
    }
    turn
}

async fn register(site: &Site, client: &Client, node: u64, name: &str) -> User {
    let password = samba::seeded_password(name.split_once('\\').unwrap().1);
    let steps = [json!({ "password": password }), json!({ "add-recovery-codes": "on" })];
    let turn = run(site, client, node, json!({ "workflow": "register", "name": name }), &steps).await;
    let field = &turn["step"]["fields"][0];
    assert_eq!(field["name"], "codes", "{name}: {turn}");
    User {
        name: name.to_owned(),
        codes: field["value"].as_str().unwrap().lines().map(str::to_owned).collect(),
    }
}

async fn use_codes(site: &Site, client: &Client, node: u64, users: &mut [User]) {
    for User { name, codes } in users {
        let start = json!({ "workflow": "forgot-password", "name": name });
        let turn = run(site, client, node, start, &[json!({ "code": codes.pop() })]).await;
        assert_eq!(turn["step"]["kind"], "ResetPassword", "{name} at node {node}: {turn}");
    }
}

async fn check_erasure(site: &Site, name: &str) {
    let report = site.json(1, &["user", "erase", name, "--yes", "--json"]).await;
    assert_eq!(report["warnings"], json!([]), "{report}");
    for node in 1..=3 {
        assert_eq!(site.json(node, &["user", "methods", name, "--json"]).await["credentials"], json!([]));
        site.run_cli(&site.new, node, &["history", "verify"]).await.unwrap();
    }
}

#[tokio::test]
async fn a_realm_is_upgraded_with_two_directories_and_keeps_all_methods() {
    let _guard = TURN.lock().await;
    let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
    let [.., high, low] = std::process::id().to_be_bytes();
    let (mut site, domain, server) = tokio::join!(
        Site::of_the_release_before(),
        async { Samba::start(&folder.path().join("dc"), Ipv4Addr::new(127, 1, high, low)).await.unwrap() },
        async { LdapServer::start(&folder.path().join("ldap"), ports::block(2).unwrap()).await.unwrap() },
    );
    let connections = [
        Connection {
            alias: "SAMBA",
            kind: "active-directory",
            url: domain.url(),
            base: samba::BASE,
            ca_file: domain.ca_file(),
            bind_name: format!("{}@{}", samba::SERVICE_ACCOUNT, samba::DOMAIN),
            password: samba::SERVICE_PASSWORD,
        },
        Connection {
            alias: "LDAP",
            kind: "openldap",
            url: server.url(),
            base: ldap::BASE,
            ca_file: server.ca_file(),
            bind_name: ldap::SERVICE_ACCOUNT.to_owned(),
            password: ldap::SERVICE_PASSWORD,
        },
    ];
    for connection in connections {
        serve(&site, connection).await;
    }
    let client = https::client(Trust::Anyone).unwrap();
    let mut users = Vec::new();
    for name in ["SAMBA\\alice", "LDAP\\alice"] {
        users.push(register(&site, &client, 1, name).await);
    }

    let new = site.new.clone();
    site.change(2, &new).await;
    for name in ["SAMBA\\bob", "LDAP\\bob"] {
        users.push(register(&site, &client, 2, name).await);
    }
    for (user, nodes) in users.iter_mut().zip([[1, 2], [2, 1]]) {
        browser_runs::reset_by_code(&site, nodes, &user.name, &user.codes.pop().unwrap()).await;
    }
    require_codes(&site).await;
    for node in [1, 2] {
        use_codes(&site, &client, node, &mut users).await;
    }

    for node in [1, 3] {
        site.change(node, &new).await;
    }
    wait::until("the upgrade is finished", LIMIT, || async {
        site.run_cli(&new, 1, &["upgrade", "finalise"]).await.ok()
    })
    .await
    .unwrap();
    use_codes(&site, &client, 3, &mut users).await;
    check_erasure(&site, "SAMBA\\alice").await;
    tokio::try_join!(site.realm.stop(), domain.stop(), server.stop()).unwrap();
}

//! The realm of one cell: three voters in network namespaces, which find OpenLDAP and a mail server through DNS.

use super::dns;
use crate::harness::{eventually, require};
use passquorum_tests::faults::api::PORT;
use passquorum_tests::faults::disk;
use passquorum_tests::faults::network::{self, CLIENTS, Network};
use passquorum_tests::faults::nodes::Nodes;
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::rig::ldap::{self, BASE, LdapServer};
use passquorum_tests::rig::mail::SmtpServer;
use passquorum_tests::rig::realm::with_policy;
use passquorum_tests::rig::{cluster, command_line};
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

pub(super) const NODES: [u64; 3] = [1, 2, 3];
pub(super) const LDAPS_PORT: u16 = 3636;
pub(super) const SMTP_PORT: u16 = 2525;
/// The rig's certificates have this name.
const SERVER_HOST: &str = "servers.example.test";
const STATUS_TIMEOUT: Duration = Duration::from_secs(15);
/// After a start the verdict is unknown for a moment, which must not count as a warning.
const WARM_UP: Duration = Duration::from_secs(20);

pub(super) fn is_green(verdict: &str) -> bool {
    verdict == "Users can reset"
}

fn runs_previous_release() -> bool {
    std::env::var("PASSQUORUM_GRID_PREVIOUS").is_ok_and(|value| value == "yes")
}

/// The flag that saves a fault. The previous release needs none.
fn force_flag() -> &'static [&'static str] {
    if runs_previous_release() { &[] } else { &["--force"] }
}

pub(super) struct GridRealm {
    pub(super) nodes: Nodes,
    pub(super) directory: LdapServer,
    pub(super) mail: Arc<SmtpServer>,
    pub(super) proxy: Option<HaProxy>,
    dir: PathBuf,
}

impl GridRealm {
    pub(super) async fn start(dir: &Path) -> Self {
        // This comes first, since it fails outside a sandbox.
        let network = Network::lay(3, dir).await.unwrap();
        dns::start(dir).await;
        let directory = LdapServer::start_at(&dir.join("ldap"), CLIENTS, LDAPS_PORT - 1).await.unwrap();
        let mail = Arc::new(SmtpServer::start_at(&dir.join("mail"), CLIENTS, SMTP_PORT).await.unwrap());
        let program = if runs_previous_release() { cluster::previous_binary() } else { cluster::binary() };
        let (nodes, _) = Nodes::start_with(program.unwrap(), dir, network, 3).await.unwrap();
        Self { nodes, directory, mail, proxy: None, dir: dir.to_owned() }
    }

    pub(super) async fn configure(&self, needs_email: bool) {
        self.set_connection(ldap::SERVICE_PASSWORD, "").await;
        let authorities = fs::read_to_string(self.mail.ca_file()).unwrap();
        let server = json!({ "host": SERVER_HOST, "port": SMTP_PORT, "authorities": authorities });
        let mut steps = vec![json!({ "AuthenticateWithFactor": { "factor": "app" } })];
        if needs_email {
            steps.push(json!({ "AuthenticateWithMailCode": { "digits": 8, "life": 600_000 } }));
        }
        steps.push(json!({ "ResetPassword": { "unlock": true, "must_change": false } }));
        let mut config = with_policy(self.export().await, BASE).unwrap();
        config["general"]["mail"] =
            json!({ "servers": [server], "sender": "realm@example.test", "sender_name": "Realm" });
        let workflows = config["policies"][0]["workflows"].as_array_mut().unwrap();
        workflows.retain(|workflow| workflow["kind"] == "forgot-password" || workflow["kind"] == "register");
        workflows[0]["activities"] = Value::from(steps);
        workflows[1]["activities"][1] = json!({ "RegisterMethods": { "offered": ["app"], "least": 1 } });
        self.import(&config).await;
    }

    /// Restarts the nodes so that they trust the balancer.
    pub(super) async fn prepare_hosts(&mut self, needs_own_disks: bool) {
        let trusted = format!("trusted_proxies = [{CLIENTS:?}]");
        for node in NODES {
            self.nodes.cluster.terminate(node).await.unwrap();
            self.edit_settings(node, |text| text.replace("trusted_proxies = []", &trusted));
            if needs_own_disks {
                disk::move_to_own_disk(&self.nodes.data(node));
            }
            self.nodes.cluster.restart(node).await.unwrap();
        }
    }

    /// Returns its URL, which becomes that of every node.
    pub(super) async fn start_proxy(&mut self) -> String {
        let sites = NODES.map(|node| format!("{}:{PORT}", network::address(node)));
        let ca = self.nodes.data(1).join("keys/authority.crt");
        let address = format!("{CLIENTS}:18443").parse().unwrap();
        let url = self
            .proxy
            .insert(HaProxy::start_at(&self.dir.join("haproxy"), address, &sites, &ca).await.unwrap())
            .url();
        self.set_site_url(&url).await;
        url
    }

    pub(super) async fn set_site_url(&self, url: &str) {
        for node in NODES {
            self.run(&[&["node", "set-url", &node.to_string(), url], force_flag()].concat(), None).await;
        }
    }

    /// Waits for the verdict to change, so that a restart has something to forget.
    pub(super) async fn lose_proxy_and_restart(&mut self) {
        self.proxy.take().unwrap().stop().await.unwrap();
        eventually("no verdict is green", || async {
            let verdicts = self.verdicts(&NODES).await;
            require(!verdicts.iter().any(|verdict| is_green(verdict)), verdicts.join("; "))
        })
        .await;
        for node in NODES {
            self.nodes.cluster.kill9(node).await.unwrap();
        }
        for node in NODES {
            self.nodes.cluster.launch(node).unwrap();
        }
        self.await_start().await;
    }

    pub(super) async fn await_start(&self) {
        for node in NODES {
            self.nodes.cluster.ready(node).await.unwrap();
        }
        wait::last(WARM_UP).await;
    }

    pub(super) async fn await_health(&self) {
        eventually("node 1 leads three voters, which say that users can reset", || async {
            let status = self.status(1).await.unwrap_or_default();
            if status["leader"] != 1 {
                drop(self.nodes.command(1, &["node", "transfer-leader", "--to", "1"], None).await);
            }
            let voters = status["members"]
                .as_array()
                .into_iter()
                .flatten()
                .filter(|member| member["role"] == "voter")
                .count();
            let are_green = self.verdicts(&NODES).await.iter().all(|verdict| is_green(verdict));
            let is_checked = !status["evidence"].to_string().contains("Not checked");
            require(status["leader"] == 1 && voters == 3 && are_green && is_checked, &status)
        })
        .await;
    }

    pub(super) async fn verdicts(&self, nodes: &[u64]) -> Vec<String> {
        let mut verdicts = Vec::new();
        for &node in nodes {
            let status = self.status(node).await.unwrap_or_default();
            verdicts.push(status["verdict"].as_str().unwrap_or("no answer").to_owned());
        }
        verdicts
    }

    async fn status(&self, node: u64) -> Option<Value> {
        let command = self.nodes.command(node, &["status", "--json"], None);
        serde_json::from_str(&wait::within("status", STATUS_TIMEOUT, command).await.ok()?.ok()?).ok()
    }

    pub(super) fn edit_settings(&self, node: u64, edit: impl FnOnce(&str) -> String) {
        let file = self.nodes.data(node).join("node.toml");
        let before = fs::read_to_string(&file).unwrap();
        let after = edit(&before);
        assert_ne!(before, after);
        fs::write(file, after).unwrap();
    }

    pub(super) async fn set_connection(&self, password: &str, options: &str) {
        let url = format!("ldaps://{SERVER_HOST}:{LDAPS_PORT}");
        let ca = self.directory.ca_file();
        let mut args = vec!["connection", "set", "--domain", "CORP", "--kind", "openldap", "--server", &url];
        args.extend([
            "--authorities",
            ca.to_str().unwrap(),
            "--base",
            BASE,
            "--account",
            ldap::SERVICE_ACCOUNT,
        ]);
        args.extend(options.split_whitespace());
        args.extend(force_flag());
        self.run(&args, Some(password)).await;
    }

    pub(super) async fn set_in_policy(&self, pointer: &str, value: Value) {
        let mut config = self.export().await;
        *config["policies"][0].pointer_mut(pointer).unwrap() = value;
        self.import(&config).await;
    }

    async fn export(&self) -> Value {
        let folder = tempfile::tempdir_in(&self.dir).unwrap();
        let file = folder.path().join("config.json");
        self.run(&["config", "export", file.to_str().unwrap()], None).await;
        serde_json::from_slice(&fs::read(file).unwrap()).unwrap()
    }

    async fn import(&self, config: &Value) {
        let file = self.dir.join("config.json");
        fs::write(&file, config.to_string()).unwrap();
        self.run(&["config", "import", file.to_str().unwrap()], None).await;
    }

    async fn run(&self, args: &[&str], input: Option<&str>) {
        eventually("the realm takes a command", || async {
            let result = self.nodes.command(1, args, input).await.map_err(|error| error.to_string());
            result.inspect_err(|error| assert!(command_line::is_put_off(error), "{error}"))
        })
        .await;
    }
}

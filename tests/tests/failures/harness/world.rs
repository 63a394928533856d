//! The realm that a row harms: the demo's voters 1 to 3, the DMZ node 4, and one directory.

use super::disk::SmallDisk;
use super::firewall::{BlockedCallers, Firewall};
use super::{eventually, require};
use passquorum_tests::ports;
use passquorum_tests::rig::cluster::{Account, Cluster, NodeInfo, binary};
use passquorum_tests::rig::command_line;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::ldap::{self, LdapServer};
use passquorum_tests::rig::samba::{self, Samba};
use reqwest::Client;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU8, Ordering};
use tokio::process::Command;

pub(super) const DMZ_NODE: u64 = 4;
/// From a node's site to its cluster port, as `demo` lays them out.
const PEER_PORT_OFFSET: u16 = 100;

/// The last byte of the next controller's address. The other suites stay below it.
static NEXT_CONTROLLER: AtomicU8 = AtomicU8::new(150);

/// The realm's only directory. The embedded one has the alias DEMO, the others CORP.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rig {
    Demo,
    OpenLdap,
    Samba,
}

pub(crate) struct World {
    pub(crate) cluster: Cluster,
    pub(crate) dir: PathBuf,
    pub(crate) ldap: Option<LdapServer>,
    pub(crate) samba: Option<Samba>,
    pub(crate) disk: Option<SmallDisk>,
    pub(crate) client: Client,
    pub(super) rig: Rig,
    first_port: u16,
    firewalls: BTreeMap<u64, Firewall>,
}

impl World {
    pub(crate) async fn start(dir: &Path, rig: Rig) -> Self {
        let first_port = ports::block(PEER_PORT_OFFSET + DMZ_NODE as u16).unwrap();
        let mut world = Self {
            cluster: Cluster::demo(dir, first_port).await.unwrap(),
            dir: dir.to_owned(),
            ldap: None,
            samba: None,
            disk: None,
            client: https::client(Trust::Anyone).unwrap(),
            rig,
            first_port,
            firewalls: BTreeMap::new(),
        };
        match rig {
            Rig::Demo => {}
            Rig::OpenLdap => {
                let server = LdapServer::start(&dir.join("ldap"), ports::block(2).unwrap()).await;
                world.ldap = Some(server.unwrap());
                world.set_connection(ldap::SERVICE_PASSWORD).await;
                world.replace_demo_directory(ldap::BASE, "Groups").await;
            }
            Rig::Samba => {
                let address = Ipv4Addr::new(127, 0, 0, NEXT_CONTROLLER.fetch_add(1, Ordering::Relaxed));
                world.samba = Some(Samba::start(&dir.join("samba"), address).await.unwrap());
                world.set_connection(samba::SERVICE_PASSWORD).await;
                world.replace_demo_directory(samba::BASE, "Svc").await;
            }
        }
        world.add_dmz_node().await;
        world
    }

    /// Saves the connection CORP with this password of the access account, right or wrong.
    pub(crate) async fn set_connection(&self, password: &str) {
        let save = async |kind: &str, url: String, ca: PathBuf, base: &str, account: &str| {
            let mut args = vec!["connection", "set", "--domain", "CORP", "--kind", kind, "--server", &url];
            args.extend([
                "--authorities",
                ca.to_str().unwrap(),
                "--base",
                base,
                "--account",
                account,
                "--force",
            ]);
            self.run(1, &args, password).await;
        };
        if let Some(server) = &self.ldap {
            save("openldap", server.url(), server.ca_file(), ldap::BASE, ldap::SERVICE_ACCOUNT).await;
        } else {
            let domain = self.samba.as_ref().unwrap();
            let account = format!("{}@{}", samba::SERVICE_ACCOUNT, samba::DOMAIN);
            save("active-directory", domain.url(), domain.ca_file(), samba::BASE, &account).await;
        }
    }

    async fn replace_demo_directory(&self, base: &str, groups_ou: &str) {
        let file = self.dir.join("first-config.json");
        self.run(1, &["config", "export", file.to_str().unwrap()], "").await;
        let mut config: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
        config["connections"].as_array_mut().unwrap().retain(|connection| connection["alias"] == "CORP");
        let connection = config["connections"][0]["id"].clone();
        for (role, group) in [("administrators", "SSPR-Admins"), ("helpdesk", "SSPR-Helpdesk")] {
            config[role] =
                json!([{ "connection": connection, "group": format!("CN={group},OU={groups_ou},{base}") }]);
        }
        config["general"]["mirror"] = Value::Null;
        let policy = &mut config["policies"][0];
        policy["scope"][0]["connection"] = connection;
        policy["scope"][0]["allowed_ous"] = json!([format!("OU=People,{base}")]);
        let question = |text: &String| json!({ "id": uuid::Uuid::new_v4().to_string(), "kind": "mandatory", "text": text });
        policy["qa"]["questions"] =
            self.account("alice").answers.as_object().unwrap().keys().map(question).collect();
        policy["qa"]["optional_to_register"] = json!(0);
        std::fs::write(&file, config.to_string()).unwrap();
        self.run(1, &["config", "import", file.to_str().unwrap()], "").await;
        eventually("alice registers", || self.register()).await;
    }

    async fn add_dmz_node(&mut self) {
        let token = self.run(1, &["token", "create", "--role", "dmz-learner"], "").await;
        let site = format!("127.0.0.1:{}", self.site_port(DMZ_NODE));
        let peers = self.cluster_address(DMZ_NODE);
        let mut args = vec!["join", "--token", "-", "--server", self.site(1), "--name", "node-4"];
        args.extend(["--site-address", &site, "--cluster-address", &peers]);
        self.run(DMZ_NODE, &args, &token).await;
        self.edit_settings(DMZ_NODE, "drain = \"5s\"", "drain = \"0s\"");
        let program = binary().unwrap().display().to_string();
        let node = NodeInfo {
            id: DMZ_NODE,
            pid: 0,
            self_service: format!("https://{site}/self-service/"),
            admin: format!("https://{site}/admin/"),
            helpdesk: format!("https://{site}/helpdesk/"),
            health: format!("https://{site}"),
            api: format!("https://{site}/api/v1"),
            restart: vec![program, "run".into(), "--dir".into(), self.data(DMZ_NODE).display().to_string()],
        };
        self.cluster.add(node).await.unwrap();
    }

    pub(crate) fn data(&self, node: u64) -> PathBuf {
        self.dir.join(format!("demo/node-{node}"))
    }

    pub(crate) fn site(&self, node: u64) -> &str {
        &self.cluster.node(node).unwrap().health
    }

    pub(crate) fn cluster_address(&self, node: u64) -> String {
        format!("127.0.0.1:{}", self.site_port(node) + PEER_PORT_OFFSET)
    }

    fn site_port(&self, node: u64) -> u16 {
        self.first_port + node as u16 - 1
    }

    pub(crate) fn account(&self, user: &str) -> &Account {
        self.cluster.demo_line().unwrap().accounts.iter().find(|account| account.user == user).unwrap()
    }

    pub(crate) fn command(&self, node: u64, args: &[&str]) -> Command {
        let mut command = Command::new(binary().unwrap());
        command.args(args).env("PASSQUORUM_DIR", self.data(node)).kill_on_drop(true);
        command
    }

    pub(crate) async fn try_run(&self, node: u64, args: &[&str], stdin: &str) -> Result<String, String> {
        let what = format!("passquorum {} on node {node}", args.join(" "));
        command_line::run(self.command(node, args), &what, Some(stdin))
            .await
            .map_err(|error| error.to_string())
    }

    /// Runs a command that has to succeed, and repeats it while the realm puts it off.
    pub(crate) async fn run(&self, node: u64, args: &[&str], stdin: &str) -> String {
        eventually("the realm takes a command", || async {
            let result = self.try_run(node, args, stdin).await;
            result.inspect_err(|error| assert!(command_line::is_put_off(error), "{error}"))
        })
        .await
    }

    /// The body of a successful answer.
    pub(crate) async fn get(&self, node: u64, path: &str) -> Result<String, String> {
        let request = self.client.get(format!("{}{path}", self.site(node)));
        let body = async { request.send().await?.error_for_status()?.text().await };
        body.await.map_err(|error: reqwest::Error| error.to_string())
    }

    pub(super) async fn answers(&self, node: u64, path: &str) -> bool {
        self.get(node, path).await.is_ok()
    }

    async fn leads(&self, node: u64) -> bool {
        self.get(node, "/metrics").await.is_ok_and(|metrics| metrics.contains("\npq_raft_is_leader 1"))
    }

    pub(crate) async fn lead(&self, node: u64) {
        eventually(&format!("node {node} leads"), || async {
            if !self.leads(node).await {
                self.try_run(node, &["node", "transfer-leader", "--to", &node.to_string()], "").await?;
            }
            require(self.leads(node).await, "another leader")
        })
        .await;
    }

    /// Replaces a text in `node.toml`, which the node reads at its next start.
    pub(crate) fn edit_settings(&self, node: u64, from: &str, to: &str) {
        let file = self.data(node).join("node.toml");
        let settings = std::fs::read_to_string(&file).unwrap();
        assert!(settings.contains(from), "node {node} has no {from:?} in\n{settings}");
        std::fs::write(file, settings.replace(from, to)).unwrap();
    }

    pub(crate) async fn edit_config(&self, edit: impl FnOnce(&mut Value)) {
        let folder = tempfile::tempdir_in(&self.dir).unwrap();
        let file = folder.path().join("config.json");
        self.run(1, &["config", "export", file.to_str().unwrap()], "").await;
        let mut config: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
        edit(&mut config);
        std::fs::write(&file, config.to_string()).unwrap();
        self.run(1, &["config", "import", file.to_str().unwrap()], "").await;
    }

    /// Applies LDIF to CORP as its administrator.
    pub(crate) async fn modify_directory(&self, ldif: &str) {
        match &self.ldap {
            Some(server) => server.modify(ldif).await.unwrap(),
            None => self.samba.as_ref().unwrap().modify(ldif).await.unwrap(),
        }
    }

    /// Silences the connections that others open to a node. The first call restarts the node behind a relay; a leader then leads again.
    pub(crate) async fn block_inbound(&mut self, node: u64, blocked: bool) {
        self.block_callers(node, if blocked { BlockedCallers::All } else { BlockedCallers::None }).await;
    }

    pub(crate) async fn block_callers(&mut self, node: u64, blocked: BlockedCallers) {
        let firewall = match self.firewalls.remove(&node) {
            Some(firewall) => firewall,
            None => self.install_firewall(node).await,
        };
        firewall.set_blocked(blocked);
        self.firewalls.insert(node, firewall);
    }

    async fn install_firewall(&mut self, node: u64) -> Firewall {
        let was_leader = self.leads(node).await;
        let inner = ports::block(1).unwrap();
        self.cluster.terminate(node).await.unwrap();
        self.edit_settings(node, "[cluster]", &format!("[cluster]\nlisten = \"127.0.0.1:{inner}\""));
        let firewall = Firewall::start(self.site_port(node) + PEER_PORT_OFFSET, inner).await;
        self.cluster.restart(node).await.unwrap();
        if was_leader {
            self.lead(node).await;
        }
        firewall
    }
}

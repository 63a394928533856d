//! A realm over OpenLDAP with each node in a network namespace, and the commands of its operator.

use passquorum_tests::faults::api::{Api, PORT};
use passquorum_tests::faults::network::{self, Network};
use passquorum_tests::faults::nodes::{self, Nodes};
use passquorum_tests::rig::ldap::{self, LdapServer};
use passquorum_tests::rig::{command_line, realm};
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

pub(crate) const TIMEOUT: Duration = Duration::from_secs(90);

pub(crate) fn site_address(slot: u64) -> String {
    format!("{}:{PORT}", network::address(slot))
}

pub(crate) fn site_url(slot: u64) -> String {
    format!("https://{}", site_address(slot))
}

pub(crate) struct Servers {
    pub(crate) nodes: Nodes,
    /// Trusts the first CA.
    pub(crate) api: Api,
    pub(crate) directory: Arc<LdapServer>,
}

impl Servers {
    /// A voter at place 1, and after it a node for each of these roles.
    pub(crate) async fn start(dir: &Path, roles: &[&str]) -> Self {
        let network = Network::lay(1 + roles.len() as u64, dir).await.unwrap();
        let directory = LdapServer::start_at(&dir.join("ldap"), network::CLIENTS, 3635).await.unwrap();
        let (nodes, api) = Nodes::start(dir, network, 1).await.unwrap();
        let mut servers = Self { nodes, api, directory: Arc::new(directory) };
        servers.configure(&dir.join("config.json")).await;
        for role in roles {
            servers.nodes.add(role).await.unwrap();
        }
        servers
    }

    async fn configure(&self, file: &Path) {
        let url = self.directory.url();
        let ca = self.directory.ca_file();
        let mut connect =
            vec!["connection", "set", "--domain", "CORP", "--kind", "openldap", "--server", &url];
        connect.extend(["--authorities", ca.to_str().unwrap(), "--base", ldap::BASE]);
        connect.extend(["--account", ldap::SERVICE_ACCOUNT]);
        self.nodes.command(1, &connect, Some(ldap::SERVICE_PASSWORD)).await.unwrap();
        self.run(1, &["config", "export", file.to_str().unwrap()]).await;
        let exported = serde_json::from_slice(&fs::read(file).unwrap()).unwrap();
        let mut config = realm::with_policy(exported, ldap::BASE).unwrap();
        // All users come from one address.
        config["general"]["attempts"]["source_counts_only_failures"] = json!(true);
        fs::write(file, config.to_string()).unwrap();
        self.run(1, &["config", "import", file.to_str().unwrap()]).await;
    }

    /// Runs a command that has to succeed, and repeats it while the realm puts it off.
    pub(crate) async fn run(&self, slot: u64, arguments: &[&str]) -> String {
        let attempt = || async {
            match self.nodes.command(slot, arguments, None).await.map_err(|error| error.to_string()) {
                Err(error) if command_line::is_put_off(&error) || error.contains("or is behind") => None,
                result => Some(result.unwrap()),
            }
        };
        wait::until(&format!("the realm takes {arguments:?}"), TIMEOUT, attempt).await.unwrap()
    }

    /// Waits until the nodes at these places vote and no other does, as every node sees it.
    pub(crate) async fn await_voters(&self, slots: &[u64]) {
        let expected: Vec<String> = slots.iter().copied().map(nodes::name).collect();
        for slot in self.nodes.slots() {
            let probe = || async {
                let output = self.nodes.command(slot, &["status", "--json"], None).await.ok()?;
                let status: Value = serde_json::from_str(&output).unwrap();
                let voters = status["members"].as_array()?.iter().filter(|member| member["role"] == "voter");
                let mut names: Vec<&str> = voters.filter_map(|voter| voter["name"].as_str()).collect();
                names.sort_unstable();
                (names == expected).then_some(())
            };
            wait::until(&format!("place {slot} sees the voters {slots:?}"), TIMEOUT, probe).await.unwrap();
            self.nodes.cluster.ready(slot).await.unwrap();
        }
    }

    pub(crate) fn ca_file(&self, slot: u64) -> PathBuf {
        self.nodes.data(slot).join("keys/authority.crt")
    }
}

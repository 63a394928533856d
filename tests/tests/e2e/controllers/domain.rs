//! Sets up two controllers with the users of the corpus, and a realm that sends them the corpus's policies.

use super::corpus::{self, CORPUS};
use crate::turn::Turn;
use passquorum_tests::rig::controllers::start_two;
use passquorum_tests::rig::password_change::{Changed, Way};
use passquorum_tests::rig::process::{self, Group, Output};
use passquorum_tests::rig::realm::Realm;
use passquorum_tests::rig::samba::{Options, Samba};
use passquorum_tests::rig::{cluster, command_line};
use passquorum_tests::wait;
use rustix::process::Signal;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

pub(super) const CONTAINER: &str = "CN=passquorum-rules,CN=One Identity,CN=System,DC=corp,DC=example,DC=test";
pub(super) const ADMINISTRATOR: &str = "ada";
/// Keeps the events out of this machine's log.
const SYSLOG: &str = "PASSQUORUM_SYSLOG";
const ADDRESSES: [Ipv4Addr; 2] = [Ipv4Addr::new(127, 0, 0, 84), Ipv4Addr::new(127, 0, 0, 85)];

pub(super) struct Domain {
    pub(super) realm: Realm,
    /// The node that the test talks to.
    pub(super) node: u64,
    agents: [Option<Group>; 2],
    pub(super) controllers: [Samba; 2],
    /// The passwords that users have changed to.
    passwords: Mutex<BTreeMap<String, String>>,
    dir: tempfile::TempDir,
    _turn: Turn,
}

fn program(name: &str) -> PathBuf {
    cluster::binary().unwrap().with_file_name(name)
}

fn check_in(dir: &Path, index: usize) -> PathBuf {
    dir.join(format!("check{index}"))
}

fn folder_in(dir: &Path, index: usize) -> PathBuf {
    dir.join(format!("agent{index}"))
}

impl Domain {
    pub(super) async fn start() -> Self {
        let turn = Turn::take().await;
        let dir = tempfile::Builder::new().prefix("passquorum-dcs-").tempdir().unwrap();
        let options = [0, 1].map(|index| {
            let check = check_in(dir.path(), index);
            let folder = folder_in(dir.path(), index);
            std::os::unix::fs::symlink(program("passquorum-check"), &check).unwrap();
            let script = format!(
                "check password script = {SYSLOG}={} {} --folder {}",
                dir.path().join("syslog").display(),
                check.display(),
                folder.display()
            );
            Options { settings: vec![script], smb: true }
        });
        let [first, second] = start_two(dir.path(), ADDRESSES, options).await.unwrap();
        first.modify(&corpus::users()).await.unwrap();
        let (mut realm, first) = Realm::start(dir.path(), async { Ok(first) }).await.unwrap();
        let list = build_breach_list(dir.path()).await;
        for id in 1..=3 {
            let file = realm.keys(id).with_file_name("node.toml");
            let text =
                std::fs::read_to_string(&file).unwrap().replacen("[site]\n", &format!("[site]\n{list}\n"), 1);
            std::fs::write(&file, format!("{text}\n[directory]\nname_servers = [\"{}:53\"]\n", ADDRESSES[0]))
                .unwrap();
            realm.cluster.terminate(id).await.unwrap();
            realm.cluster.restart(id).await.unwrap();
        }
        let last = format!("{}-2", corpus::account(CORPUS["groups"].as_array().unwrap().last().unwrap()));
        let has_arrived = || async { second.attribute(&last, "pwdLastSet").await.ok()?.pop() };
        wait::until("the second controller has the users", super::TIMEOUT, has_arrived).await.unwrap();
        let (agents, passwords) = Default::default();
        let domain =
            Self { realm, node: 1, agents, controllers: [first, second], passwords, dir, _turn: turn };
        let connection = domain.exported().await["connections"][0]["id"].clone();
        let controllers = json!([{ "connection": connection, "container": CONTAINER }]);
        let settings = json!({ "policies": corpus::policies(&connection), "word_lists": CORPUS["lists"], "controllers": controllers });
        domain
            .configure(|config| {
                config["general"]["passwords"] = settings;
                reset_by_password(config["policies"][0]["workflows"].as_array_mut().unwrap());
            })
            .await;
        domain
    }

    async fn exported(&self) -> Value {
        let file = self.dir.path().join("exported.json");
        let _ = std::fs::remove_file(&file);
        self.realm.passquorum(self.node, &["config", "export", file.to_str().unwrap()]).await.unwrap();
        serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap()
    }

    /// Edits the realm's settings for passwords.
    pub(super) async fn edit(&self, edit: impl FnOnce(&mut Value)) {
        self.configure(|config| edit(&mut config["general"]["passwords"])).await;
    }

    async fn configure(&self, edit: impl FnOnce(&mut Value)) {
        let mut config = self.exported().await;
        let file = self.dir.path().join("edited.json");
        edit(&mut config);
        std::fs::write(&file, config.to_string()).unwrap();
        self.realm.passquorum(self.node, &["config", "import", file.to_str().unwrap()]).await.unwrap();
    }

    pub(super) fn check(&self, index: usize) -> PathBuf {
        check_in(self.dir.path(), index)
    }

    pub(super) fn install_check(&self, index: usize) {
        std::os::unix::fs::symlink(program("passquorum-check"), self.check(index)).unwrap();
    }

    pub(super) fn rules_file(&self, index: usize) -> PathBuf {
        let file = folder_in(self.dir.path(), index).join("rules");
        assert!(file.is_file(), "{}", file.display());
        file
    }

    pub(super) async fn start_agent(&mut self, index: usize) {
        let settings = self
            .realm
            .passquorum(self.node, &["password", "agent-settings", "--domain", "corp"])
            .await
            .unwrap();
        let folder = folder_in(self.dir.path(), index);
        let socket = self.controllers[index].privileged_socket();
        let file = folder.with_extension("toml");
        std::fs::write(&file, format!("{settings}\nfolder = {folder:?}\nsocket = {socket:?}\n")).unwrap();
        let mut command = Command::new(program("passquorum-agent"));
        command.arg("--config").arg(file).arg("run").env(SYSLOG, self.dir.path().join("syslog"));
        self.agents[index] = Some(Group::start(command, &folder.with_extension("log"), Output::Log).unwrap());
    }

    pub(super) async fn kill_agent(&mut self, index: usize) {
        let agent = self.agents[index].take().unwrap();
        process::signal(agent.pid(), Signal::KILL);
        agent.stop().await.unwrap();
    }

    pub(super) fn password(&self, user: &str) -> String {
        self.passwords.lock().unwrap().get(user).map_or(corpus::FIRST, String::as_str).to_owned()
    }

    pub(super) fn note(&self, user: &str, new: &str, changed: Changed) {
        if changed == Changed::Accepted {
            self.passwords.lock().unwrap().insert(user.to_owned(), new.to_owned());
        }
    }

    pub(super) async fn change(&self, index: usize, way: Way, user: &str, new: &str) -> Changed {
        let changed =
            self.controllers[index].change_password(way, user, &self.password(user), new).await.unwrap();
        self.note(user, new, changed);
        changed
    }

    pub(super) async fn stop(self) {
        for agent in self.agents.into_iter().flatten() {
            agent.stop().await.unwrap();
        }
        for controller in self.controllers {
            controller.stop().await.unwrap();
        }
        // Last, since it fails for any process that names the folder.
        self.realm.cluster.stop().await.unwrap();
    }
}

/// A page shows a user's own rules only after a proof, and these users have no questions.
fn reset_by_password(workflows: &mut [Value]) {
    let index = |kind: &str| workflows.iter().position(|workflow| workflow["kind"] == kind).unwrap();
    let register = index("register");
    let forgot = index("forgot-password");
    workflows[forgot]["activities"][0] = workflows[register]["activities"][0].clone();
}

/// Returns the line for `node.toml` that the command prints.
async fn build_breach_list(dir: &Path) -> String {
    let words: Vec<_> = CORPUS["breached"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
    std::fs::write(dir.join("breached.txt"), words.join("\n")).unwrap();
    let mut command = tokio::process::Command::new(program("passquorum"));
    command
        .args(["password", "breach", "build", "breached.txt", "--words", "--out", "breached"])
        .current_dir(dir);
    command_line::run(command, "passquorum password breach build", None)
        .await
        .unwrap()
        .lines()
        .last()
        .unwrap()
        .to_owned()
}

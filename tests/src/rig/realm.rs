//! A realm of three node processes over a real domain, made as an operator makes it: `init`, `join` with tokens,
//! `connection set`, and a configuration that is exported, completed and imported.
#![allow(clippy::indexing_slicing, reason = "indexing a JSON value by a name gives null, it does not panic")]

use std::collections::BTreeSet;
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::process::Command;

use super::RigError;
use super::cluster::{self, Cluster, NodeInfo};
use super::command_line;
use super::samba::{self, Samba};
use crate::{ports, wait};

const VOTES: Duration = Duration::from_secs(60);
const ALIAS: &str = "CORP";
/// The place (the slot for ports and a directory) of the DMZ node.
pub const DMZ_NODE: u64 = 4;

/// The questions of the realm's policy: all are mandatory.
pub const QUESTIONS: [&str; 2] =
    ["In which street was your first school?", "What was your first pet called?"];
/// Wrong answers that lock a profile.
pub const THRESHOLD: u32 = 5;

/// A running realm.
#[derive(Debug)]
pub struct Realm {
    /// Its node processes.
    pub cluster: Cluster,
    /// A bearer token of the operators' API with every scope but `first-password`.
    pub api_token: String,
    /// The link to the set-up that `init` printed.
    pub setup_link: String,
    dir: PathBuf,
    first_port: u16,
    last_token: String,
}

impl Realm {
    /// Creates a realm of three nodes in `dir` for the users of `domain`. The domain starts concurrently.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the output of the failed command, or the error of `domain`.
    pub async fn start(
        dir: &Path,
        domain: impl Future<Output = Result<Samba, RigError>>,
    ) -> Result<(Self, Samba), RigError> {
        // Both run to their end, since a controller that is dropped while it starts would be left running.
        let (realm, domain) = tokio::join!(Self::found(dir, None), domain);
        let mut realm = realm?;
        let domain = domain?;
        connect(dir, &domain).await?;
        realm.api_token = api_token(dir).await?;
        wait::until("all nodes vote, and know the same", VOTES, || realm.all_agree()).await?;
        Ok((realm, domain))
    }

    /// Three voters that are not set up. The first has a host name in its URL, which passkeys need.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the output of the failed command.
    pub async fn empty(dir: &Path) -> Result<Self, RigError> {
        let realm = Self::found(dir, Some("localhost")).await?;
        wait::until("all nodes vote", VOTES, || realm.all_agree()).await?;
        Ok(realm)
    }

    /// Three nodes without a domain.
    async fn found(dir: &Path, host: Option<&str>) -> Result<Self, RigError> {
        let first_port = ports::block(2 * DMZ_NODE as u16)
            .ok_or_else(|| RigError::Contract { who: "the machine", answer: "no free ports".to_owned() })?;
        let nodes: Vec<NodeInfo> = (1..=3).map(|id| info(dir, id, first_port)).collect::<Result<_, _>>()?;
        let setup_link = init(dir, first_port, host).await?;
        let mut cluster = Cluster::start(dir, vec![node(&nodes, 0)?]).await?;
        let mut last_token = String::new();
        for slot in 2..=3 {
            last_token = join_token(dir, "voter").await?;
            join(dir, slot, first_port, &last_token).await?;
            cluster.add(node(&nodes, slot as usize - 1)?).await?;
        }
        Ok(Self {
            cluster,
            api_token: String::new(),
            setup_link,
            dir: dir.to_owned(),
            first_port,
            last_token,
        })
    }

    /// Whether every node reports three voters and the same configuration revision. A new node votes only after it has
    /// kept up for a while. The revision matters because a node renders its pages from its local configuration.
    async fn all_agree(&self) -> Option<()> {
        let mut revisions = BTreeSet::new();
        for id in 1..=3 {
            let status = self.status(id).await.ok()?;
            let voters =
                status["members"].as_array()?.iter().filter(|member| member["role"] == "voter").count();
            if voters < 3 {
                return None;
            }
            revisions.insert(status["revision"].as_u64()?);
        }
        (revisions.len() == 1).then_some(())
    }

    /// The certificate of the realm's CA, a PEM file.
    pub fn ca_file(&self) -> PathBuf {
        self.keys(1).join("authority.crt")
    }

    /// Where the node at a place keeps its keys and certificate.
    pub fn keys(&self, slot: u64) -> PathBuf {
        node_dir(&self.dir, slot).join("keys")
    }

    /// Where the node at a place serves its sites.
    pub fn site_address(&self, slot: u64) -> String {
        format!("127.0.0.1:{}", site_port(slot, self.first_port))
    }

    /// Where the node at a place listens for its peers.
    pub fn peer_address(&self, slot: u64) -> String {
        format!("127.0.0.1:{}", site_port(slot, self.first_port) + 1)
    }

    /// Deletes the disk of the stopped node at a place, and lets a new node join there. Returns the new id.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the output of the failed command.
    pub async fn rejoin_wiped(&mut self, slot: u64) -> Result<u64, RigError> {
        let token = join_token(&self.dir, "voter").await?;
        self.rejoin_wiped_with(slot, token).await
    }

    /// As [`Realm::rejoin_wiped`], with an existing token.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the output of the failed command.
    pub async fn rejoin_wiped_with(&mut self, slot: u64, token: String) -> Result<u64, RigError> {
        self.destroy(slot)?;
        self.rejoin_with(slot, token).await
    }

    /// Deletes the disk of the stopped node at a place.
    ///
    /// # Errors
    /// The directory cannot be removed.
    pub fn destroy(&self, slot: u64) -> Result<(), RigError> {
        let data = node_dir(&self.dir, slot);
        std::fs::remove_dir_all(&data).map_err(RigError::io(data.display().to_string()))
    }

    /// Restores a backup as the first node of a new cluster, at a place whose disk is gone. Also creates a new API
    /// token, since the tokens in the backup are revoked.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the output of the failed command.
    pub async fn restore(&mut self, slot: u64, file: &str, passphrase_file: &str) -> Result<(), RigError> {
        let mut arguments =
            vec!["backup", "restore", file, "--replace", "--passphrase-file", passphrase_file];
        let own = own(slot, self.first_port);
        arguments.extend(own.iter().map(String::as_str));
        passquorum(&self.dir, slot, &arguments, None).await?;
        settle(&self.dir, slot)?;
        self.cluster.restart(slot).await?;
        self.api_token = api_token(&self.dir).await?;
        Ok(())
    }

    /// Lets a new node join at a place whose disk is gone. Returns its id.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the output of the failed command.
    pub async fn rejoin(&mut self, slot: u64) -> Result<u64, RigError> {
        let token = join_token(&self.dir, "voter").await?;
        self.rejoin_with(slot, token).await
    }

    async fn rejoin_with(&mut self, slot: u64, token: String) -> Result<u64, RigError> {
        self.last_token = token;
        join(&self.dir, slot, self.first_port, &self.last_token).await?;
        self.cluster.restart(slot).await?;
        let status = self.status(slot).await?;
        let id = status["node"].as_u64();
        id.ok_or_else(|| RigError::Contract { who: "passquorum status", answer: status.to_string() })
    }

    /// Adds a DMZ node and waits until it is ready. Returns its id.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the output of the failed command.
    pub async fn join_dmz(&mut self) -> Result<u64, RigError> {
        let token = join_token(&self.dir, "dmz-learner").await?;
        join(&self.dir, DMZ_NODE, self.first_port, &token).await?;
        self.start_dmz().await
    }

    /// Starts the DMZ node that has joined at its place, and waits until it is ready. Returns its id.
    ///
    /// # Errors
    /// As [`Cluster::add`].
    pub async fn start_dmz(&mut self) -> Result<u64, RigError> {
        self.cluster.add(info(&self.dir, DMZ_NODE, self.first_port)?).await?;
        Ok(DMZ_NODE)
    }

    /// Tries to join once more with a token that was used.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the refusal.
    pub async fn join_again_with_the_last_token(&self) -> Result<(), RigError> {
        join(&self.dir, 9, self.first_port, &self.last_token).await
    }

    /// Runs a command of the product against one node of this host, and returns its output.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the command's output.
    pub async fn passquorum(&self, id: u64, arguments: &[&str]) -> Result<String, RigError> {
        passquorum(&self.dir, id, arguments, None).await
    }

    /// As [`Realm::passquorum`], with its own time limit for a long command.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the command's output, [`RigError::Elapsed`] when it did not end; it is then killed.
    pub async fn passquorum_within(
        &self,
        limit: Duration,
        id: u64,
        arguments: &[&str],
    ) -> Result<String, RigError> {
        let (command, what) = command(&self.dir, id, arguments)?;
        command_line::run_within(limit, command, &what, None).await
    }

    /// As [`Realm::passquorum`], with `input` on standard input.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the command's output.
    pub async fn passquorum_with_input(
        &self,
        id: u64,
        arguments: &[&str],
        input: &str,
    ) -> Result<String, RigError> {
        passquorum(&self.dir, id, arguments, Some(input)).await
    }

    /// The realm as one node sees it: `status --json`.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the command's output.
    pub async fn status(&self, id: u64) -> Result<Value, RigError> {
        command_line::parse(&self.passquorum(id, &["status", "--json"]).await?)
    }

    /// The leader that one node knows.
    pub async fn leader(&self, id: u64) -> Option<u64> {
        self.status(id).await.ok()?["leader"].as_u64()
    }
}

/// Writes a file that only its owner may read.
///
/// # Errors
/// The file cannot be written.
pub fn write_secret(path: &Path, text: &str) -> Result<(), RigError> {
    let failed = RigError::io(path.display().to_string());
    let made = std::fs::File::options().write(true).create_new(true).mode(0o600).open(path);
    made.and_then(|mut file| file.write_all(text.as_bytes())).map_err(failed)
}

fn node(nodes: &[NodeInfo], index: usize) -> Result<NodeInfo, RigError> {
    nodes
        .get(index)
        .cloned()
        .ok_or_else(|| RigError::Contract { who: "the rig", answer: "no such node".to_owned() })
}

fn info(dir: &Path, id: u64, first_port: u16) -> Result<NodeInfo, RigError> {
    let url = format!("https://127.0.0.1:{}", site_port(id, first_port));
    let program = cluster::binary()?.display().to_string();
    let data = node_dir(dir, id).display().to_string();
    Ok(NodeInfo {
        id,
        pid: 0,
        self_service: format!("{url}/self-service/"),
        admin: format!("{url}/admin/"),
        helpdesk: format!("{url}/helpdesk/"),
        api: format!("{url}/api/v1"),
        health: url,
        restart: vec![program, "run".to_owned(), "--dir".to_owned(), data],
    })
}

fn site_port(id: u64, first_port: u16) -> u16 {
    first_port + 2 * (id as u16 - 1)
}

fn node_dir(dir: &Path, id: u64) -> PathBuf {
    dir.join(format!("node-{id}"))
}

fn own(id: u64, first_port: u16) -> Vec<String> {
    let site = site_port(id, first_port);
    let (name, site, peers) =
        (format!("node-{id}"), format!("127.0.0.1:{site}"), format!("127.0.0.1:{}", site + 1));
    ["--name", &name, "--site-address", &site, "--cluster-address", &peers].map(str::to_owned).into()
}

async fn api_token(dir: &Path) -> Result<String, RigError> {
    let arguments = [
        "token",
        "create",
        "--api",
        "--name",
        "tests",
        "--scope",
        "read,labels,config,nodes,backup",
        "--json",
    ];
    command_line::field(&passquorum(dir, 1, &arguments, None).await?, "token")
}

async fn join_token(dir: &Path, role: &str) -> Result<String, RigError> {
    let created = passquorum(dir, 1, &["token", "create", "--role", role, "--json"], None).await?;
    command_line::field(&created, "token")
}

async fn join(dir: &Path, slot: u64, first_port: u16, token: &str) -> Result<(), RigError> {
    let server = format!("https://127.0.0.1:{}", site_port(1, first_port));
    let mut arguments: Vec<String> = ["join", "--token", "-", "--server", &server].map(str::to_owned).into();
    arguments.extend(own(slot, first_port));
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    passquorum(dir, slot, &arguments, Some(token)).await?;
    settle(dir, slot)
}

/// Returns the link to the set-up.
async fn init(dir: &Path, first_port: u16, host: Option<&str>) -> Result<String, RigError> {
    let mut arguments = vec!["init".to_owned()];
    arguments.extend(own(1, first_port));
    arguments.extend(host.map(|host| format!("--site-url=https://{host}:{}", site_port(1, first_port))));
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let cli_output = passquorum(dir, 1, &arguments, None).await?;
    settle(dir, 1)?;
    let link = cli_output.split_whitespace().find(|word| word.starts_with("https://")).map(str::to_owned);
    link.ok_or(RigError::Contract { who: "passquorum init", answer: cli_output })
}

/// Makes a node trust `X-Forwarded-For` from loopback, where the tests' load balancer runs. Also sets the most verbose
/// log level, since the tests search the log for secrets, and lets the node stop at once.
fn settle(dir: &Path, id: u64) -> Result<(), RigError> {
    let file = node_dir(dir, id).join("node.toml");
    let what = file.display().to_string();
    let text = std::fs::read_to_string(&file).map_err(RigError::io(&what))?;
    let trusting = text.replace("trusted_proxies = []", "trusted_proxies = [\"127.0.0.1\"]");
    let telling = trusting.replace("filter = \"info,openraft=error\"", "filter = \"trace,openraft=error\"");
    if trusting == text || telling == trusting {
        return Err(RigError::Contract {
            who: "node.toml",
            answer: "not the settings of a new node".to_owned(),
        });
    }
    std::fs::write(&file, telling.replace("drain = \"5s\"", "drain = \"0s\"")).map_err(RigError::io(&what))
}

/// Configures the domain connection, a policy for everyone in `OU=People`, and the administrator and helpdesk groups.
async fn connect(dir: &Path, domain: &Samba) -> Result<(), RigError> {
    let url = domain.url();
    let authority = domain.ca_file().display().to_string();
    let bind_name = format!("{}@{}", samba::SERVICE_ACCOUNT, samba::DOMAIN);
    let arguments = [
        "connection",
        "set",
        "--domain",
        ALIAS,
        "--server",
        &url,
        "--base",
        samba::BASE,
        "--authorities",
        &authority,
        "--account",
        &bind_name,
        "--json",
    ];
    passquorum(dir, 1, &arguments, Some(samba::SERVICE_PASSWORD)).await?;
    let file = dir.join("config.json");
    let path = file.display().to_string();
    passquorum(dir, 1, &["config", "export", &path], None).await?;
    let text = std::fs::read_to_string(&file).map_err(RigError::io(&path))?;
    let completed = with_policy(command_line::parse(&text)?, samba::BASE)?;
    std::fs::write(&file, completed.to_string()).map_err(RigError::io(&path))?;
    passquorum(dir, 1, &["config", "import", &path], None).await?;
    for (site, group) in [("admin", "SSPR-Admins"), ("helpdesk", "SSPR-Helpdesk")] {
        let group = format!("CN={group},OU=Svc,{}", samba::BASE);
        passquorum(dir, 1, &["access", "set", "--site", site, "--domain", ALIAS, "--group", &group], None)
            .await?;
    }
    Ok(())
}

/// Gives an exported configuration one policy, for everyone in `OU=People` below `base`. Its users have security questions, its staff
/// only passwords, and each test turns on the safeguards that it needs.
///
/// # Errors
/// [`RigError::Contract`] when it has no connection.
pub fn with_policy(mut config: Value, base: &str) -> Result<Value, RigError> {
    let connection = config["connections"][0]["id"].clone();
    if connection.is_null() {
        return Err(RigError::Contract { who: "config export", answer: "it has no connection".to_owned() });
    }
    let id = || uuid::Uuid::new_v4().to_string();
    let questions: Vec<Value> =
        QUESTIONS.iter().map(|text| json!({ "id": id(), "kind": "mandatory", "text": text })).collect();
    let workflow = |kind: &str, name: &str, activities: Value| json!({ "id": id(), "kind": kind, "name": name, "description": "", "enabled": true, "activities": activities });
    let by_password = json!({ "AuthenticateWithPassword": {} });
    let by_questions = json!({ "AuthenticateWithQuestions": { "ask": "All" } });
    let reset = json!({ "ResetPassword": { "unlock": true, "must_change": false } });
    config["policies"] = json!([{
        "id": id(),
        "name": "Everyone",
        "scope": [{
            "connection": connection,
            "allowed_groups": [],
            "allowed_ous": [format!("OU=People,{base}")],
            "denied_groups": [],
            "denied_ous": [],
        }],
        "methods": null,
        "helpdesk": { "verification": null },
        "safeguards": {
            "registration_inside_only": false,
            "outside_change_needs_method": false,
            "outside_private_address": false,
            "passcode_delay": 0,
        },
        "qa": {
            "questions": questions,
            "optional_to_register": 0,
            "user_defined_to_register": 0,
            "min_question_length": 10,
            "min_answer_length": 3,
            "reject_same_answer": true,
            "reject_answer_in_question": true,
        },
        "lockout": { "threshold": THRESHOLD, "duration": 900_000, "reset_after": 900_000 },
        "password_rules": [
            { "Length": { "min": 10, "max": 128 } },
            { "Complexity": { "min_kinds": 3, "forbid_names": true } },
        ],
        "workflows": [
            workflow("forgot-password", "Forgot My Password", json!([by_questions, reset])),
            workflow("unlock-account", "Unlock My Account", json!([by_questions, { "UnlockAccount": {} }])),
            workflow("manage-passwords", "Manage My Passwords", json!([by_password, { "ChangePassword": {} }])),
            workflow("register", "Register", json!([by_password, { "EditProfile": {} }])),
            workflow("manage-profile", "Manage My Profile", json!([by_password, { "EditProfile": {} }])),
        ],
    }]);
    let staff = &mut config["general"]["factors"]["staff"];
    (staff["second_factor_roles"], staff["second_factors"]) = (json!([]), json!([]));
    Ok(config)
}

async fn passquorum(
    dir: &Path,
    id: u64,
    arguments: &[&str],
    input: Option<&str>,
) -> Result<String, RigError> {
    wait::until(&format!("passquorum {} is not put off", arguments.join(" ")), VOTES, || async {
        let cli_output = async {
            let (command, what) = command(dir, id, arguments)?;
            command_line::run(command, &what, input).await
        };
        match cli_output.await {
            Err(RigError::Failed { output, .. }) if command_line::is_put_off(&output) => None,
            cli_output => Some(cli_output),
        }
    })
    .await?
}

/// Builds a command for one node, with its description for errors.
fn command(dir: &Path, id: u64, arguments: &[&str]) -> Result<(Command, String), RigError> {
    let mut command = Command::new(cluster::binary()?);
    command.args(arguments).env("PASSQUORUM_DIR", node_dir(dir, id));
    Ok((command, format!("passquorum {}", arguments.join(" "))))
}

//! A healthy realm of three voters with a registered user, working servers, scheduled backups and tokens.

use super::call::{Call, Case};
use super::servers::{ACCOUNT, BASE, SECRET, Servers};
use super::table::Row;
use crate::program::{command, free_address};
use crate::realm::{Realm, until};
use http::Method;
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::Duration;
use tempfile::TempDir;
use uuid::Uuid;

const CALL_TIMEOUT: Duration = Duration::from_secs(240);

const SET_UP: [&str; 9] = [
    "connection set --domain CORP --kind active-directory --server ldaps://$ldap --base $base --authorities ../ca.pem --account $account < $secret",
    "mail set --server $mail --security tls --authorities ../ca.pem --user $account --sender it@corp.example --sender-name IT \
     --administrator ops@corp.example --max-per-minute 600 --max-per-day 9000 < $secret",
    "password connected-system set wiki --label Wiki --scim-url http://$scim/v2 --attribute externalId < $secret",
    "backup schedule set --recipient $recipient --folder $here/backups --every 30d --keep 3",
    "backup ../realm.backup --recipient $recipient",
    "config export --portable ../portable --recipient $recipient",
    "policy workflow export --policy Everyone --out ../workflows",
    "token create --api --name kept --scope read",
    r#"POST helpdesk/sign-in {"name":"hugo","password":"$password_hugo"}"#,
];

pub(super) struct Answer {
    pub(super) is_done: bool,
    pub(super) has_warned: bool,
    /// The standard output, or the body.
    result: String,
    pub(super) text: String,
}

#[derive(Debug, PartialEq)]
pub(super) struct Snapshot {
    pub(super) config: Value,
    pub(super) schedule: Value,
    /// What no rollback undoes.
    cluster: Value,
}

pub(super) struct World {
    pub(super) realm: Realm,
    pub(super) variables: BTreeMap<String, String>,
    /// The value of the label `kept`.
    pub(super) written: u32,
    first: Option<Snapshot>,
    _servers: Servers,
    dir: TempDir,
}

impl World {
    pub(super) async fn start() -> Self {
        let dir = tempfile::tempdir().unwrap();
        let servers = Servers::start().await;
        let realm = Realm::start(dir.path()).await;
        fs::write(dir.path().join("ca.pem"), &servers.ca_pem).unwrap();
        let closed = free_address();
        let variables = [
            ("here", dir.path().display().to_string()),
            ("node1", realm.data_dir(1)),
            ("site1", realm.node(1).health.clone()),
            ("site2", realm.node(2).health.clone()),
            ("other_ca", realm.line["authority"].as_str().unwrap().to_owned()),
            ("ldap", servers.ldap.to_string()),
            ("mail", servers.mail.to_string()),
            ("mail_port", servers.mail.port().to_string()),
            ("scim", servers.scim.to_string()),
            ("closed_port", closed.rsplit(':').next().unwrap().to_owned()),
            ("closed", closed),
            ("spare", free_address()),
            ("spare_site", free_address()),
            ("account", ACCOUNT.to_owned()),
            ("secret", SECRET.to_owned()),
            ("base", BASE.to_owned()),
        ];
        let variables = variables.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        let mut world = Self { realm, variables, written: 0, first: None, _servers: servers, dir };
        for account in world.realm.line["accounts"].as_array().unwrap().clone() {
            world.set(&format!("password_{}", account["user"].as_str().unwrap()), &account["password"]);
        }
        fs::create_dir(world.folder()).unwrap();
        let recipient = world.must("backup keygen ../key").await.result;
        world.set("recipient", &recipient.trim().into());
        for line in SET_UP {
            world.must(line).await;
        }
        let first = world.snapshot().await;
        let all = json!({ "config": first.config, "cluster": first.cluster });
        for (name, pointer) in [
            ("demo", "/config/connections/0/id"),
            ("corp", "/config/connections/1/id"),
            ("policy", "/config/policies/0/id"),
            ("school", "/config/policies/0/qa/questions/0/text"),
            ("town", "/config/policies/0/qa/questions/1/text"),
            ("pet", "/config/policies/0/qa/questions/2/text"),
            ("peer2", "/cluster/nodes/1/cluster_address"),
        ] {
            world.set(name, all.pointer(pointer).unwrap());
        }
        let answers =
            ["school", "town", "pet"].map(|name| format!("carol,{},Her {name}\n", world.variables[name]));
        fs::write(
            world.dir.path().join("answers.csv"),
            format!("user,question,answer\n{}", answers.concat()),
        )
        .unwrap();
        fs::write(world.dir.path().join("patch.json"), r#"{"general": {"session": "20m"}}"#).unwrap();
        fs::write(world.dir.path().join("contacts.csv"), "user,contact\ncarol,\n").unwrap();
        world.first = Some(first);
        world
    }

    fn set(&mut self, name: &str, value: &Value) {
        self.variables
            .insert(name.to_owned(), value.as_str().map_or_else(|| value.to_string(), str::to_owned));
    }

    /// Commands run here.
    pub(super) fn folder(&self) -> PathBuf {
        self.dir.path().join("case")
    }

    pub(super) async fn get(&self, path: &str) -> Value {
        let (status, text) = self.realm.request(Method::GET, 1, &format!("/api/v1/{path}"), "").await;
        assert_eq!(status, 200, "{path}: {text}");
        serde_json::from_str(&text).unwrap()
    }

    pub(super) async fn snapshot(&self) -> Snapshot {
        let cluster =
            json!({ "nodes": self.get("nodes").await, "ca": self.get("keys").await["ca"]["certificates"] });
        let schedule = self.get("backups/schedule").await["schedule"].take();
        Snapshot { config: self.get("config").await, schedule, cluster }
    }

    /// Empties the folder, runs the row's preparations, and writes one more value that must not get lost.
    pub(super) async fn prepare(&mut self, row: &Row) -> Snapshot {
        fs::remove_dir_all(self.folder()).unwrap();
        fs::create_dir(self.folder()).unwrap();
        for line in &row.given {
            self.must(line).await;
        }
        if row.has_mark("stopped") {
            self.realm.kill(3).await;
        }
        self.written += 1;
        self.realm.put(1, "kept", &self.written.to_string()).await;
        let snapshot = self.snapshot().await;
        self.set("revision", &snapshot.config["revision"]);
        let config = snapshot.config.to_string();
        let mistyped = |port: &str| format!(r#""port":{}"#, self.variables[port]);
        fs::write(
            self.folder().join("mistyped.json"),
            config.replace(&mistyped("mail_port"), &mistyped("closed_port")),
        )
        .unwrap();
        fs::write(self.folder().join("config.json"), config).unwrap();
        snapshot
    }

    /// Returns whether the realm is as at its start, and can serve the next case.
    pub(super) async fn restore(&mut self, row: &Row, answer: &Answer) -> bool {
        let (now, first) = (self.snapshot().await, self.first.as_ref().unwrap());
        if row.has_mark("stopped") {
            if answer.is_done {
                return false;
            }
            self.realm.restart(3).await;
            return true;
        }
        if now.cluster != first.cluster || now.schedule != first.schedule {
            return false;
        }
        let mut config = first.config.clone();
        config["revision"] = now.config["revision"].clone();
        config == now.config || self.send("PUT", "config?force=true", Some(config)).await.is_done
    }

    pub(super) async fn roll_back(&self, to: &Snapshot) {
        let body = json!({ "base": self.get("config").await["revision"], "revision": to.config["revision"] });
        let answer = self.send("POST", "config/rollback", Some(body)).await;
        assert!(answer.is_done, "{}", answer.text);
    }

    pub(super) async fn run(&self, line: &str) -> Answer {
        self.call(&Case::Whole.build(line, &self.variables), false).await
    }

    /// Keeps the result, and the parts of it that later calls need, in variables.
    pub(super) async fn must(&mut self, line: &str) -> Answer {
        let answer = self.run(line).await;
        assert!(answer.is_done, "{line}: {}", answer.text);
        self.set("result", &answer.result.trim().into());
        let fields: BTreeMap<String, Value> = serde_json::from_str(&answer.result).unwrap_or_default();
        for name in ["session", "guid", "run"] {
            fields.get(name).inspect(|value| self.set(name, value));
        }
        if let Some(id) = answer.result.split('.').find_map(|part| Uuid::parse_str(part).ok()) {
            self.set("token_id", &id.to_string().into());
        }
        answer
    }

    pub(super) async fn call(&self, call: &Call, at_stopped_node: bool) -> Answer {
        if call.is_request() {
            let body = call.body.clone().map(|body| insert_files(body, &self.folder()));
            return self.send(&call.words[0], &call.words[1], body).await;
        }
        let mut words = call.words.clone();
        let input =
            words.iter().position(|word| word == "<").and_then(|at| words.drain(at..at + 2).next_back());
        let input_file = self.dir.path().join("input");
        fs::write(&input_file, input.unwrap_or_default()).unwrap();
        let mut command = tokio::process::Command::from(command());
        command
            .args(words)
            .current_dir(self.folder())
            .stdin(File::open(input_file).unwrap())
            .kill_on_drop(true);
        command.env("PASSQUORUM_DIR", self.realm.data_dir(if at_stopped_node { 3 } else { 1 }));
        let output = wait::within(&call.to_string(), CALL_TIMEOUT, command.output()).await.unwrap().unwrap();
        let [result, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        let text = format!("{result}{errors}");
        Answer { is_done: output.status.success(), has_warned: errors.contains("warning: "), result, text }
    }

    async fn send(&self, method: &str, path: &str, body: Option<Value>) -> Answer {
        let (is_done, result) = until("the realm has a quorum", || async {
            let url = format!("{}/{path}", self.realm.node(1).api);
            let mut request = self.realm.client.request(method.parse().unwrap(), url).timeout(CALL_TIMEOUT);
            if !path.starts_with("labels/") {
                request = request.header("if-match", format!("\"{}\"", self.get("config").await["revision"]));
            }
            if let Some(body) = &body {
                request = request.json(body);
            }
            let response =
                request.bearer_auth(self.realm.line["api_token"].as_str().unwrap()).send().await.unwrap();
            let is_done = response.status().is_success();
            let text = response.text().await.unwrap();
            (is_done || !text.contains("PQ-NO-QUORUM")).then_some((is_done, text))
        })
        .await;
        Answer { is_done, has_warned: result.contains(r#""warnings":[""#), text: result.clone(), result }
    }
}

/// Replaces each `@FILE` by the file's JSON or text.
fn insert_files(value: Value, folder: &Path) -> Value {
    match value {
        Value::String(text) if text.starts_with('@') => {
            let text = fs::read_to_string(folder.join(&text[1..])).unwrap();
            serde_json::from_str(&text).unwrap_or(Value::String(text))
        }
        Value::Array(items) => items.into_iter().map(|item| insert_files(item, folder)).collect(),
        Value::Object(fields) => match fields.get("...") {
            Some(whole) => insert_files(whole.clone(), folder),
            None => fields.into_iter().map(|(name, field)| (name, insert_files(field, folder))).collect(),
        },
        other => other,
    }
}

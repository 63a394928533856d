//! Email with three nodes and a real SMTP server that fails in every way. A user gets email in their own language.

use crate::turn::Turn;
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::mail::{SmtpReply, SmtpServer, header};
use passquorum_tests::{ports, wait};
use reqwest::{Client, StatusCode};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

const SOON: Duration = Duration::from_secs(60);
/// Long enough for several delivery attempts and the pauses between them.
const LATE: Duration = Duration::from_secs(180);

struct World {
    cluster: Cluster,
    server: SmtpServer,
    token: String,
    client: Client,
    _dirs: [tempfile::TempDir; 2],
}

impl World {
    async fn start() -> Self {
        let dir = |name| tempfile::Builder::new().prefix(name).tempdir().unwrap();
        let (dir, own) = (dir("passquorum-mail-"), dir("passquorum-sink-"));
        let port = ports::block(1).unwrap();
        let server = SmtpServer::start(own.path(), port).await.unwrap();
        let cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
        let token = cluster.demo_line().unwrap().api_token.clone();
        let world =
            Self { cluster, server, token, client: https::client(Trust::Anyone).unwrap(), _dirs: [dir, own] };
        world.set_servers().await;
        world
    }

    /// The first server is unreachable, so the second one gets every email.
    async fn set_servers(&self) {
        let unreachable_server = json!({ "host": "127.0.0.1", "port": ports::block(1).unwrap() });
        self.set(json!([unreachable_server, self.good()])).await;
    }

    /// The settings for the working server.
    fn good(&self) -> Value {
        let authorities = std::fs::read_to_string(self.server.ca_file()).unwrap();
        let port: u16 = self.server.address().rsplit(':').next().unwrap().parse().unwrap();
        json!({ "host": "127.0.0.1", "port": port, "authorities": authorities })
    }

    async fn set(&self, servers: Value) {
        let body = json!({
            "servers": servers,
            "sender": "realm@corp.example",
            "sender_name": "Realm",
        });
        let seen = self.get(1, "/config").await.unwrap()["revision"].as_u64().unwrap();
        let url = format!("{}/mail", self.cluster.node(1).unwrap().api);
        let request = self.client.put(url).bearer_auth(&self.token).json(&body);
        let answer = request.header("if-match", format!("\"{seen}\"")).send().await.unwrap();
        assert_eq!(answer.status(), StatusCode::OK, "{}", answer.text().await.unwrap());
    }

    async fn get(&self, node: u64, path: &str) -> Option<Value> {
        let url = format!("{}{path}", self.cluster.node(node).ok()?.api);
        let answer = self.client.get(url).bearer_auth(&self.token).send().await.ok()?;
        answer.error_for_status().ok()?.json().await.ok()
    }

    async fn leader(&self, ask: u64) -> u64 {
        let known = || async { self.get(ask, "/status").await?["leader"].as_u64() };
        wait::until("a leader is known", SOON, known).await.unwrap()
    }

    async fn queue(&self, node: u64, to: &str) -> String {
        let url = format!("{}/mail/test", self.cluster.node(node).unwrap().api);
        let queued = || async {
            let request = self.client.post(&url).bearer_auth(&self.token).json(&json!({ "to": to }));
            let answer = request.send().await.ok()?.error_for_status().ok()?;
            answer.json::<Value>().await.ok()?["mail"].as_str().map(str::to_owned)
        };
        wait::until("a mail is queued", SOON, queued).await.unwrap()
    }

    /// The email as the outbox shows it.
    async fn entry(&self, node: u64, id: &str) -> Option<Value> {
        let outbox = self.get(node, "/mail/queue").await?;
        outbox["mails"].as_array()?.iter().find(|mail| mail["id"] == id).cloned()
    }

    async fn becomes(&self, node: u64, id: &str, result: Value) -> Value {
        let what = format!("mail {id} ends as {result}");
        let ended = || async { self.entry(node, id).await.filter(|mail| mail["result"] == result) };
        wait::until(&what, LATE, ended).await.unwrap()
    }

    /// Turns invitations on, and has them sent at once.
    async fn invite(&self, node: u64) {
        let config = self.get(node, "/config").await.unwrap();
        let mut policy = config["policies"][0].clone();
        policy["enforcement"] = json!({ "registration": { "days": [7] } });
        let change = json!({ "base": config["revision"], "change": { "PutPolicy": policy } });
        for (path, body) in [("/config/changes", change), ("/tasks/run", json!({ "task": "registration" }))] {
            let url = format!("{}{path}", self.cluster.node(node).unwrap().api);
            let answer = self.client.post(url).bearer_auth(&self.token).json(&body).send().await.unwrap();
            assert!(answer.status().is_success(), "{path}: {}", answer.text().await.unwrap());
        }
    }

    /// The recipients of invitations to register, each with the ids of their emails.
    fn invited(&self) -> BTreeMap<String, BTreeSet<String>> {
        let mut invited: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for mail in self.server.emails().unwrap() {
            if header(&mail, "Subject") == Some("Set up password recovery") {
                let field = |name| header(&mail, name).unwrap().to_owned();
                invited.entry(field("To")).or_default().insert(field("Message-ID"));
            }
        }
        invited
    }

    /// How often each email came, by its `Message-ID`.
    fn came(&self) -> BTreeMap<String, usize> {
        let mut came = BTreeMap::new();
        for mail in self.server.emails().unwrap() {
            *came.entry(header(&mail, "Message-ID").unwrap().to_owned()).or_default() += 1;
        }
        came
    }
}

/// A server without TLS. It greets, gives a fixed answer to the first command and disconnects.
struct Odd {
    port: u16,
    connections: Arc<AtomicUsize>,
    served: JoinHandle<()>,
}

impl Odd {
    async fn start(answer: &'static [u8]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let connections = Arc::new(AtomicUsize::new(0));
        let count = Arc::clone(&connections);
        let served = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let mut stream = BufReader::new(stream);
                // A node may have hung up.
                let _ = stream.write_all(b"220 mock ESMTP\r\n").await;
                let _ = stream.read_line(&mut String::new()).await;
                let _ = stream.write_all(answer).await;
                count.fetch_add(1, Ordering::Relaxed);
            }
        });
        Self { port, connections, served }
    }

    fn settings(&self) -> Value {
        json!({ "host": "127.0.0.1", "port": self.port, "security": "none" })
    }
}

impl Drop for Odd {
    fn drop(&mut self) {
        self.served.abort();
    }
}

#[tokio::test]
async fn bad_smtp_responses_neither_crash_nodes_nor_block_delivery() {
    let _turn = Turn::take().await;
    let mut world = World::start().await;
    let odd = [
        Odd::start(b"250-mock\r\n250-  \r\n250 8BITMIME\r\n").await,
        Odd::start(b"250-\xff\r\n\0\r\n250 \r\n").await,
        Odd::start(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").await,
    ];
    let alone: Vec<Value> = odd.iter().map(Odd::settings).collect();
    world.set(json!([alone[0], alone[1], alone[2], world.good()])).await;
    // The leader tests all servers at once. Those connections must not count as attempts to deliver.
    let url = format!("{}/status", world.cluster.node(1).unwrap().health);
    let subject = format!("mail server 127.0.0.1:{}", odd[2].port);
    let is_reported = || async {
        let response = world.client.get(&url).bearer_auth(&world.token).send().await.ok()?;
        let status: Value = response.json().await.ok()?;
        status["findings"].as_array()?.iter().any(|finding| finding["subject"] == subject).then_some(())
    };
    wait::until(&format!("the {subject} is a finding"), SOON, is_reported).await.unwrap();
    for odd in &odd {
        odd.connections.store(0, Ordering::Relaxed);
    }
    for node in 1..=3 {
        let mail = world.queue(node, "alice@corp.example").await;
        let sent = world.becomes(node, &mail, json!("sent")).await;
        assert_eq!(sent["attempts"], 1, "{sent}");
    }
    assert!(odd.iter().all(|odd| odd.connections.load(Ordering::Relaxed) >= 3), "each was asked first");

    // Without a working server the email waits, and every node reports why. A retry request sends it at once.
    world.set(json!(alone)).await;
    let mail = world.queue(1, "alice@corp.example").await;
    for node in 1..=3 {
        let known = || async { world.entry(node, &mail).await.filter(|mail| mail["trouble"] == "broken") };
        let waits = wait::until("it is known why the mail waits", SOON, known).await.unwrap();
        assert_eq!((&waits["state"], &waits["set_aside"]), (&json!("waiting"), &json!(false)), "{waits}");
    }
    world.set(json!([world.good()])).await;
    let url = format!("{}/mail/queue/{mail}/retry", world.cluster.node(2).unwrap().api);
    let retried = world.client.post(url).bearer_auth(&world.token).send().await.unwrap();
    assert_eq!(retried.status(), StatusCode::NO_CONTENT, "{}", retried.text().await.unwrap());
    assert_eq!(world.becomes(3, &mail, json!("sent")).await["attempts"], 2);
    assert!((1..=3).all(|node| world.cluster.is_running(node)), "a node has ended");
    world.cluster.stop().await.unwrap();
}

fn message_id(mail: &str) -> String {
    format!("<{}@corp.example>", mail.replace('-', ""))
}

#[tokio::test]
async fn emails_survive_failures_with_a_stable_message_id() {
    let _turn = Turn::take().await;
    let mut world = World::start().await;

    // Greylisting: the server refuses the first attempt temporarily, and accepts a later one.
    world.server.answer(SmtpReply::Later).unwrap();
    let grey = world.queue(1, "grey@corp.example").await;
    let refused = || async { (world.server.refused() > 0).then_some(()) };
    wait::until("the mail was refused for now", SOON, refused).await.unwrap();
    world.server.answer(SmtpReply::Take).unwrap();
    let sent = world.becomes(1, &grey, json!("sent")).await;
    assert!(sent["attempts"].as_u64().unwrap() >= 2, "{sent}");

    // After a permanent refusal the email is not tried again.
    world.server.answer(SmtpReply::Never).unwrap();
    let refused = world.queue(2, "nobody@corp.example").await;
    let refused = world.becomes(2, &refused, json!({ "refused": { "code": 550 } })).await;
    assert_eq!(refused["attempts"], 1);

    // The server is down while emails are queued, and the leader that tried to send them dies.
    world.server.answer(SmtpReply::Take).unwrap();
    world.server.stop().await.unwrap();
    let leader = world.leader(1).await;
    let other = (1..=3).find(|id| *id != leader).unwrap();
    let mut waiting = Vec::new();
    for number in 0..5 {
        waiting.push(world.queue(other, &format!("w{number}@corp.example")).await);
    }
    let tried =
        || async { world.entry(other, &waiting[4]).await.filter(|mail| mail["attempts"].as_u64() > Some(0)) };
    wait::until("the last mail was tried", SOON, tried).await.unwrap();
    world.cluster.kill9(leader).await.unwrap();
    world.server.resume().await.unwrap();
    for id in &waiting {
        world.becomes(other, id, json!("sent")).await;
    }

    // The server accepts an email, but its confirmation is lost. The email is sent again with the same id.
    world.server.answer(SmtpReply::Lose).unwrap();
    let twice = world.queue(other, "twice@corp.example").await;
    let came = || async { world.came().contains_key(&message_id(&twice)).then_some(()) };
    wait::until("the mail came", SOON, came).await.unwrap();
    world.server.answer(SmtpReply::Take).unwrap();
    world.becomes(other, &twice, json!("sent")).await;

    let mut expected: BTreeMap<String, usize> = waiting.iter().map(|id| (message_id(id), 1)).collect();
    expected.insert(message_id(&grey), 1);
    expected.insert(message_id(&twice), 2);
    assert_eq!(world.came(), expected);
    world.cluster.restart(leader).await.unwrap();

    // Each unregistered user is invited once, even though the leader that runs the task dies. Registering would not help ada,
    // whose account is protected.
    let leader = world.leader(other).await;
    let witness = (1..=3).find(|id| *id != leader).unwrap();
    world.invite(witness).await;
    world.cluster.kill9(leader).await.unwrap();
    let invited = || async { Some(world.invited()).filter(|invited| invited.len() == 3) };
    let invited = wait::until("all three are invited", LATE, invited).await.unwrap();
    assert!(invited.values().all(|mails| mails.len() == 1), "{invited:?}");
    let run = world.get(witness, "/tasks").await.unwrap()["tasks"][0]["run"].clone();
    assert_eq!((&run["people"], &run["number"]), (&json!(3), &json!(1)), "{run}");
    world.cluster.restart(leader).await.unwrap();
    world.cluster.stop().await.unwrap();
}

#[tokio::test]
async fn reset_email_uses_the_browsers_language() {
    let _turn = Turn::take().await;
    let world = World::start().await;
    let alice =
        world.cluster.demo_line().unwrap().accounts.iter().find(|one| one.user == "alice").unwrap().clone();
    let base = world.cluster.node(2).unwrap().health.clone();
    let browser = https::client(Trust::Anyone).unwrap();
    let german = "de-AT,de;q=0.9,en;q=0.5";
    let get = |path: String| browser.get(path).header("accept-language", german).send();
    let hidden = |page: &str, name: &str| {
        let after = page.split(&format!("name=\"{name}\" value=\"")).nth(1).unwrap();
        after.split('"').next().unwrap().to_owned()
    };
    let start = format!("{base}/self-service/start/forgot-password");
    let page = get(start.clone()).await.unwrap().text().await.unwrap();
    let form = [("name", "alice".to_owned()), ("csrf", hidden(&page, "csrf"))];
    browser.post(&start).header("accept-language", german).form(&form).send().await.unwrap();
    // The email uses the language in which the user began, German, even if later pages use another.
    let read = |path: String| browser.get(path).send();
    let step = format!("{base}/self-service/step");
    let page = read(step.clone()).await.unwrap().text().await.unwrap();
    // The questions in the order in which the page asks them.
    let answers = alice.answers.as_object().unwrap();
    let mut ordered_answers: Vec<(usize, &str)> = answers
        .iter()
        .map(|(question, answer)| (page.find(question.as_str()).unwrap(), answer.as_str().unwrap()))
        .collect();
    ordered_answers.sort_unstable();
    let mut form =
        vec![("csrf".to_owned(), hidden(&page, "csrf")), ("step".to_owned(), hidden(&page, "step"))];
    form.extend(
        (0..)
            .zip(ordered_answers)
            .map(|(index, (_, answer)): (usize, _)| (format!("answer-{index}"), answer.to_owned())),
    );
    browser.post(&step).form(&form).send().await.unwrap();
    let page = get(step.clone()).await.unwrap().text().await.unwrap();
    let new = "Demo-Passphrase-77";
    let form = [
        ("csrf", hidden(&page, "csrf")),
        ("step", hidden(&page, "step")),
        ("new", new.to_owned()),
        ("confirm", new.to_owned()),
    ];
    browser.post(&step).form(&form).send().await.unwrap();
    let page = read(step).await.unwrap().text().await.unwrap();
    assert!(page.contains("Your password has been changed"), "{page}");

    let mail = || async { world.server.emails().unwrap().into_iter().next() };
    let mail = wait::until("the mail came", SOON, mail).await.unwrap();
    assert_eq!(header(&mail, "Content-Language"), Some("de"));
    assert!(header(&mail, "X-Rig-To").unwrap().starts_with("alice"), "{mail}");
    assert_eq!(header(&mail, "Auto-Submitted"), Some("auto-generated"));
    assert!(mail.contains("Guten Tag"), "{mail}");
    world.cluster.stop().await.unwrap();
}

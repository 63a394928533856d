//! No job costs more commits, linearizable reads and LDAP requests than its line in `budgets.txt` allows. The node's log says what each
//! request has cost, so work in the background does not count.

use crate::World;
use crate::factors::app_code;
use crate::visitor::Visitor;
use passquorum_tests::ports;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::mail::SmtpServer;
use passquorum_tests::rig::samba::{BASE, seeded_password};
use reqwest::redirect::Policy;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

const LIMIT: Duration = Duration::from_secs(300);
/// No job gets this status, so it ends each job's part of the log.
const END_OF_JOB: &str = "status=405";
/// The LDAP requests by which a site checks a session again, on whichever page comes when the last check is old. They count apart.
const SESSION_CHECK: i32 = 3;
/// A line of the log with these words adds this to the commits, reads, LDAP requests and listings.
const PRICES: [(&str, [i32; 4]); 5] = [
    ("consensus: commit", [1, 0, 0, 0]),
    ("consensus: linearizable read", [0, 1, 0, 0]),
    ("LDAP request", [0, 0, 1, 0]),
    // A new connection binds and reads the root entry, whichever request happens to need it.
    ("kind=\"bind\"", [0, 0, -2, 0]),
    ("waiting for a listing", [0, 0, 0, 1]),
];

pub(crate) type Costs = Vec<(&'static str, [i32; 4])>;

pub(crate) struct Measurement {
    pub(crate) costs: Costs,
    /// For each job, whether it met the check of a session.
    met_check: Vec<bool>,
}

impl Measurement {
    /// A page reuses what a check of its session has just read, so in that run it sends fewer LDAP requests than on its own.
    pub(crate) fn to_budgets(&self) -> Costs {
        let mut costs = self.costs.clone();
        for (((_, cost), (_, budget)), met_check) in costs.iter_mut().zip(budgets()).zip(&self.met_check) {
            if *met_check {
                cost[2] = budget[2].min(cost[2] + SESSION_CHECK);
            }
        }
        costs
    }
}

fn budgets() -> Costs {
    let parse = |line: &'static str| {
        let (numbers, job) = line.split_once(" | ")?;
        let words: Vec<_> = numbers.split_whitespace().collect();
        let [commits, reads, ldap] = [0, 1, 2].map(|index| words.get(index)?.parse().ok());
        Some((job, [commits?, reads?, ldap?, i32::from(words.contains(&"lists"))]))
    };
    include_str!("budgets.txt").lines().filter_map(parse).collect()
}

pub(crate) fn is_listing(job: &str) -> bool {
    budgets().iter().any(|(other, [.., listings])| *other == job && *listings > 0)
}

struct Player<'w> {
    world: &'w World,
    node: u64,
    staff: Visitor,
    /// For each `$name` and `{name}` in a job.
    values: BTreeMap<String, String>,
    /// The jobs that did not do their work.
    faults: Vec<String>,
}

impl Player<'_> {
    fn fill(&self, text: &str) -> String {
        self.values.iter().rev().fold(text.to_owned(), |text, (name, value)| text.replace(name, value))
    }

    fn set(&mut self, name: &str, value: impl ToString) {
        self.values.insert(name.to_owned(), value.to_string());
    }

    async fn send(&mut self, visitor: &mut Visitor, path: &str, form: &str) {
        let form = self.fill(form);
        let fields: Vec<_> = form.split('&').filter_map(|field| field.split_once('=')).collect();
        let status = visitor.send(&self.world.base(self.node), path, &fields).await;
        let problems = visitor
            .page()
            .split_once("id=\"problems\"")
            .map(|(_, rest)| rest.chars().take(400).collect::<String>());
        if !status.is_success() || problems.is_some() {
            self.faults.push(format!("{path} {form}: {status} {problems:?}"));
        }
    }

    async fn play(&mut self, job: &str) {
        let base = self.world.base(self.node);
        let (verb, rest) = job.split_once(' ').unwrap();
        match verb {
            "GET" => {
                let (route, page) = rest.split_once(" as ").unwrap_or((rest, rest));
                let status = self.staff.clone().open(&base, &self.fill(page)).await;
                if !(status.is_success() || status.is_client_error() && page.contains('{')) {
                    self.faults.push(format!("{route}: {status}"));
                }
            }
            "POST" => {
                let ((path, form), mut staff) = (rest.split_once(' ').unwrap(), self.staff.clone());
                let site = path.split('/').nth(1).unwrap();
                staff.open(&base, &format!("/{site}/sign-in")).await;
                self.send(&mut staff, path, form).await;
                staff.hidden("guid").into_iter().for_each(|guid| self.set("$guid", guid));
                let link = staff
                    .page()
                    .split("/helpdesk/user/")
                    .nth(1)
                    .and_then(|rest| rest.split(['"', '#']).next());
                link.into_iter().for_each(|user| self.set("$user", user));
            }
            "task" => {
                let (mut steps, mut visitor) = (rest.split(" ; "), Visitor::new());
                let (task, name) = steps.next().unwrap().split_once(' ').unwrap();
                visitor.identify(&base, task, name).await;
                self.set("$password", seeded_password(name));
                for form in steps {
                    self.send(&mut visitor, "/self-service/step", form).await;
                    if let Some(key) = text_of(visitor.page(), "id=\"key\"") {
                        self.set("$code", app_code(&key, 0));
                        self.set("$next-code", app_code(&key, 30));
                    }
                    let codes = text_of(visitor.page(), "<pre class=\"shown").unwrap_or_default();
                    codes.lines().take(1).for_each(|code| self.set("$recovery-code", code));
                }
            }
            _ => {
                let words: Vec<_> = rest.split(' ').map(|word| self.fill(word)).collect();
                let words: Vec<_> = words.iter().map(String::as_str).collect();
                let output = self.world.realm.passquorum_within(LIMIT, self.node, &words).await;
                if output.is_err() != (verb == "fail") {
                    self.faults.push(format!("{job}: {output:?}"));
                }
                let answer: Value = serde_json::from_str(&output.unwrap_or_default()).unwrap_or_default();
                for field in ["passcode", "recipient"] {
                    answer[field]
                        .as_str()
                        .into_iter()
                        .for_each(|value| self.set(&format!("${field}"), value));
                }
            }
        }
    }
}

fn text_of(page: &str, start: &str) -> Option<String> {
    Some(page.split_once(start)?.1.split_once('>')?.1.split_once('<')?.0.to_owned())
}

/// A page's work may end after its answer, and is found by the id of its request.
fn read_costs(log: &str) -> Measurement {
    let id_of = |line: &str| Some(line.split_once("request{id=")?.1.get(..36)?.to_owned());
    let probes: BTreeSet<_> =
        log.lines().filter(|line| line.contains("operation=\"probe\"")).filter_map(id_of).collect();
    let (mut job, mut lines, mut pages) = (0, Vec::new(), BTreeMap::new());
    for line in log.lines() {
        lines.push((line, job));
        if line.contains(": page status=") {
            pages.extend(id_of(line).filter(|id| !probes.contains(id)).map(|id| (id, job)));
            job += usize::from(line.contains(END_OF_JOB));
        }
    }
    let mut costs = vec![[0; 4]; job + 1];
    let mut session_checks = costs.clone();
    for (line, job) in lines {
        let owner = if line.contains("api{route=") {
            Some(job)
        } else {
            id_of(line).and_then(|id| pages.get(&id).copied())
        };
        for (job, (_, price)) in std::iter::repeat(owner)
            .map_while(|job| job)
            .zip(PRICES)
            .filter(|(_, (words, _))| line.contains(words))
        {
            let sums = if line.contains("session_check") { &mut session_checks } else { &mut costs };
            sums[job] = std::array::from_fn(|index| sums[job][index] + price[index]);
        }
    }
    let worst = std::array::from_fn(|index| session_checks.iter().map(|cost| cost[index]).max().unwrap());
    assert_eq!(worst, [0, 0, SESSION_CHECK, 0], "the cost of a check of a session");
    let jobs = budgets().into_iter().zip(costs.into_iter().skip(1));
    Measurement {
        costs: jobs
            .map(|((job, _), [commits, reads, ldap, listings])| {
                (job, [commits, reads, ldap, listings.min(1)])
            })
            .collect(),
        met_check: session_checks.iter().skip(1).map(|cost| *cost != [0; 4]).collect(),
    }
}

/// Plays all jobs in a domain with this many users.
pub(crate) async fn measure(users: usize) -> Measurement {
    let world = World::start_with_own_domain().await;
    let mail_server = SmtpServer::start(world.dir.path(), ports::block(1).unwrap()).await.unwrap();
    let node = world.leader(1).await;
    // A page that lists a large domain waits longer than the rig's usual client.
    let client = https::builder(Trust::Anyone).unwrap().cookie_store(true).redirect(Policy::none());
    let mut player = Player {
        world: &world,
        node,
        staff: Visitor::with_client(client.timeout(LIMIT).build().unwrap()),
        values: BTreeMap::new(),
        faults: Vec::new(),
    };
    player.set("$base", BASE);
    player.set("$folder", world.dir.path().display());
    player.set("$mail-server", mail_server.address());
    player.set("$mail-ca", mail_server.ca_file().display());
    player.set("$follower", world.other_than(&[node]));
    for name in ["ada", "hugo"] {
        player.set(&format!("${name}"), seeded_password(name));
    }
    player.play("run policy add --name Standard --domain CORP --ou $base --preset standard").await;
    player.play("run mail set --server $mail-server --security starttls --authorities $mail-ca --sender it@corp.example.test").await;
    let keep_standard = |config: &mut Value| {
        config["policies"] = json!([config["policies"][1]]);
        config["policies"][0]["helpdesk"]["verification"] = Value::Null;
        config["policies"][0]["safeguards"]["passcode_delay"] = json!(0);
        for workflow in config["policies"][0]["workflows"].as_array_mut().unwrap() {
            workflow["enabled"] = json!(true);
        }
    };
    world.reconfigure(node, keep_standard).await;
    let config: Value =
        serde_json::from_str(&world.realm.passquorum(node, &["config", "show", "--json"]).await.unwrap())
            .unwrap();
    for (name, pointer) in [
        ("$policy", "/policies/0/id"),
        ("$workflow", "/policies/0/workflows/0/id"),
        ("$connection", "/connections/0/id"),
    ] {
        player.set(name, config.pointer(pointer).and_then(Value::as_str).unwrap());
    }
    world.domain.crowd(users).await.unwrap();
    // The first count and the first use of a directory read things that a node keeps.
    player.play("run policy users").await;
    player.play("run user show alice").await;

    let (budgets, base) = (budgets(), world.base(node));
    for job in [None].into_iter().chain(budgets.iter().map(|(job, _)| Some(job))) {
        if let Some(job) = job {
            player.play(job).await;
        }
        assert_eq!(Visitor::new().send(&base, "/self-service/", &[]).await, 405);
    }
    let faults = player.faults.join("\n");
    let log = world.dir.path().join(format!("realm/node-{node}.log"));
    world.realm.cluster.stop().await.unwrap();
    world.domain.stop().await.unwrap();
    let measurement = read_costs(&std::fs::read_to_string(log).unwrap());
    assert!(
        (0..4).all(|index| measurement.costs.iter().any(|(_, cost)| cost[index] > 0)),
        "the log's words have changed"
    );
    assert!(faults.is_empty(), "{faults}");
    measurement
}

pub(crate) fn assert_within(costs: &Costs, budgets: &Costs) {
    assert_eq!(costs.len(), budgets.len());
    let is_over = |((_, cost), (_, budget)): &(&(&str, [i32; 4]), &(_, [i32; 4]))| {
        cost.iter().zip(budget).any(|(cost, budget)| cost > budget)
    };
    let over = costs.iter().zip(budgets).filter(is_over);
    let lines: Vec<_> =
        over.map(|((job, cost), (_, budget))| format!("{cost:?} instead of {budget:?}: {job}")).collect();
    assert!(lines.is_empty(), "commits, reads, LDAP requests and listings:\n{}", lines.join("\n"));
}

#[tokio::test]
async fn each_job_keeps_to_its_budget() {
    assert_within(&measure(200).await.costs, &budgets());
}

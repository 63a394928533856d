//! `realm drill watch` beside real resets: both must see the same interruptions.

use crate::harness::users::{shows, visitor};
use crate::harness::{Rig, World, eventually};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::rig::process::{self, Group, Output};
use passquorum_tests::rig::samba::{BASE, seeded_password};
use passquorum_tests::rig::{cluster, realm};
use passquorum_tests::{ports, wait};
use rustix::process::Signal;
use serde_json::Value;
use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime};
use tokio::task::JoinSet;

const DMZ_NODE: u64 = 4;
const USER_COUNT: usize = 24;
const FAULT: Duration = Duration::from_secs(10);
const CALM: Duration = Duration::from_secs(15);

/// In seconds: the drill's own limit for an answer.
const PATIENCE: f64 = 5.0;
/// A request that takes this much longer than usual was held up.
const DELAY: f64 = 1.0;
/// A probe each second cannot resolve less.
const RESOLUTION: f64 = 2.0;

/// From and until, in seconds since the epoch.
type Period = (f64, f64);

fn now() -> f64 {
    SystemTime::UNIX_EPOCH.elapsed().unwrap().as_secs_f64()
}

/// One step of a real reset.
#[derive(Clone, Copy)]
struct Step {
    site: usize,
    number: usize,
    time: Period,
    has_passed: bool,
}

struct Users {
    idle: Mutex<VecDeque<String>>,
    /// By question.
    answers: serde_json::Map<String, Value>,
    steps: Mutex<Vec<Step>>,
}

impl Users {
    /// One comes each second to each site, and none waits for the one before.
    async fn keep_coming(self: Arc<Self>, sites: [String; 2]) {
        let mut visits = JoinSet::new();
        for site in [0, 1].into_iter().cycle() {
            if let Some(name) = self.idle.lock().unwrap().pop_front() {
                visits.spawn(Arc::clone(&self).reset(site, sites[site].clone(), name));
            }
            wait::last(Duration::from_millis(500)).await;
        }
    }

    async fn reset(self: Arc<Self>, site: usize, url: String, name: String) {
        let mut browser = visitor();
        for (number, expected) in
            ["answer-0", "Choose a new password", "has been changed"].into_iter().enumerate()
        {
            let (url, name, users, from) = (url.clone(), name.clone(), Arc::clone(&self), now());
            // A visitor panics at a failed request, which ends only this task.
            let step =
                tokio::spawn(wait::within("the step ends", Duration::from_secs_f64(PATIENCE), async move {
                    let password = format!("Planted-{}-Kettle", rand::random::<u32>());
                    let mut asked: Vec<_> = users.answers.iter().collect();
                    asked.sort_by_key(|(question, _)| browser.page().find(question.as_str()));
                    let answers = asked.iter().map(|(_, answer)| answer.as_str().unwrap());
                    let answers: Vec<_> =
                        ["answer-0", "answer-1", "answer-2"].into_iter().zip(answers).collect();
                    match number {
                        0 => browser.identify(&url, "forgot-password", &name).await,
                        1 => browser.step(&url, &answers).await,
                        _ => browser.step(&url, &[("new", &password), ("confirm", &password)]).await,
                    };
                    browser
                }));
            let passed =
                step.await.ok().and_then(Result::ok).filter(|browser| shows(browser, expected).is_ok());
            self.steps.lock().unwrap().push(Step {
                site,
                number,
                time: (from, now()),
                has_passed: passed.is_some(),
            });
            match passed {
                Some(next) => browser = next,
                // A ticket that was left open would refuse this user's next reset too.
                None if number == 2 => return,
                None => break,
            }
        }
        self.idle.lock().unwrap().push_back(name);
    }

    /// Each lasts until a step passes that began no earlier than its last disturbed one.
    fn interruptions(&self, site: usize) -> Vec<Period> {
        let mut steps = self.steps.lock().unwrap().clone();
        steps.retain(|step| step.site == site);
        steps.sort_by(|one, other| one.time.0.total_cmp(&other.time.0));
        let length = |step: &Step| step.time.1 - step.time.0;
        let usual = [0, 1, 2].map(|number| {
            let mut times: Vec<_> =
                steps.iter().filter(|step| step.number == number && step.has_passed).map(length).collect();
            times.sort_by(f64::total_cmp);
            times[times.len() / 2]
        });
        let mut periods: Vec<Period> = Vec::new();
        for (index, step) in steps.iter().enumerate() {
            if step.has_passed && length(step) < usual[step.number] + DELAY {
                continue;
            }
            let ends = steps[index..].iter().filter(|later| later.has_passed).map(|later| later.time.1);
            let until = ends.min_by(f64::total_cmp).unwrap_or(step.time.1);
            match periods.last_mut() {
                Some(last) if step.time.0 <= last.1 + RESOLUTION => last.1 = last.1.max(until),
                _ => periods.push((step.time.0, until)),
            }
        }
        periods
    }
}

async fn register_users(world: &World) -> Users {
    let names: VecDeque<_> = (0..USER_COUNT).map(|number| format!("user{number:02}")).collect();
    for name in &names {
        let quoted: Vec<_> =
            format!("\"{}\"", seeded_password(name)).encode_utf16().flat_map(u16::to_le_bytes).collect();
        let password = BASE64_STANDARD.encode(quoted);
        let entry = format!(
            "dn: CN={name},OU=People,{BASE}\nchangetype: add\nobjectClass: user\nsAMAccountName: {name}\n\
             unicodePwd:: {password}\nuserAccountControl: 512\n"
        );
        world.modify_directory(&entry).await;
        eventually("a user registers", || world.register_as(name)).await;
    }
    let answers = world.account("alice").answers.as_object().unwrap().clone();
    Users { idle: Mutex::new(names), answers, steps: Mutex::default() }
}

struct Watch {
    process: Group,
    report: PathBuf,
}

impl Watch {
    /// On a workstation that knows only node 1.
    async fn start(world: &World, name: &str) -> Self {
        let (log, report) = (world.dir.join(format!("{name}.log")), world.dir.join(format!("{name}.json")));
        let token = world.dir.join(format!("{name}.token"));
        realm::write_secret(&token, &world.cluster.demo_line().unwrap().api_token).unwrap();
        let mut command = Command::new(cluster::binary().unwrap());
        command.args(["realm", "drill", "watch", "--api-url", world.site(1), "--report"]).arg(&report);
        command.arg("--api-ca-file").arg(world.data(1).join("keys/authority.crt"));
        command.arg("--api-token-file").arg(token).current_dir(&world.dir);
        let process = Group::start(command, &log, Output::Log).unwrap();
        eventually("the drill watches", || async {
            let text = std::fs::read_to_string(&log).unwrap();
            if text.contains("Ctrl-C") { Ok(()) } else { Err(text) }
        })
        .await;
        Self { process, report }
    }

    async fn end(mut self) -> Value {
        process::signal(self.process.pid(), Signal::INT);
        let status = self.process.wait_for_exit(Duration::from_secs(60)).await.unwrap();
        let report: Value = serde_json::from_slice(&std::fs::read(&self.report).unwrap()).unwrap();
        assert!(status.success() && report["rpo_writes"] == 0, "{report}");
        report
    }
}

fn reported(report: &Value, url: &str) -> Vec<Period> {
    let entrance = report["entrances"]
        .as_array()
        .unwrap()
        .iter()
        .find(|entrance| entrance["name"].as_str().unwrap().split(' ').next() == Some(url));
    let time = |offset: &Value| (report["at_ms"].as_f64().unwrap() + offset.as_f64().unwrap()) / 1000.0;
    let interruptions = entrance.unwrap()["interruptions"].as_array().unwrap().iter();
    interruptions.map(|period| (time(&period["from_ms"]), time(&period["until_ms"]))).collect()
}

/// From the first to the last of those that overlap a period.
fn span_of(periods: &[Period], (from, until): Period) -> Option<Period> {
    let overlapping = periods.iter().copied().filter(|other| other.0 <= until && from <= other.1);
    overlapping.reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)))
}

pub(crate) async fn watch_failovers(dir: PathBuf) {
    let mut world = World::start(&dir, Rig::Samba).await;
    world.block_inbound(DMZ_NODE, false).await;
    let users = Arc::new(register_users(&world).await);

    let (ca, port) = (world.data(1).join("keys/authority.crt"), ports::block(4).unwrap());
    let [first, second, third, dmz] = [1, 2, 3, 4].map(|node| world.site(node).replace("https://", ""));
    let (voters, inner_dir) = ([first, second, third], dir.join("haproxy"));
    let start_inner = async || HaProxy::as_shipped(&inner_dir, port, &voters, &ca).await.unwrap();
    let inner = start_inner().await;
    let config = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/haproxy/haproxy-dmz.cfg"));
    let outer = HaProxy::with_config(&dir.join("haproxy-dmz"), port + 2, config, &[dmz], &ca).await.unwrap();
    let sites = [inner.url(), outer.url()];
    for (node, url) in [(1, &sites[0]), (2, &sites[0]), (3, &sites[0]), (DMZ_NODE, &sites[1])] {
        world.run(1, &["node", "set-url", &node.to_string(), url, "--force"], "").await;
        world.cluster.terminate(node).await.unwrap();
        world.edit_settings(node, "trusted_proxies = []", "trusted_proxies = [\"127.0.0.1\"]");
        world.cluster.restart(node).await.unwrap();
    }
    world.lead(1).await;
    world.await_resets(&[1, 2, 3, DMZ_NODE]).await;

    let mut crowd = JoinSet::new();
    crowd.spawn(Arc::clone(&users).keep_coming(sites.clone()));
    let watch = Watch::start(&world, "calm").await;
    wait::last(CALM).await;
    let calm = watch.end().await;
    assert!(sites.iter().all(|url| reported(&calm, url).is_empty()) && calm["rto_ms"] == 0, "{calm}");

    let watch = Watch::start(&world, "faults").await;
    let pause = async |time| (now(), wait::last(time).await, now());
    let mut outages = Vec::new();
    wait::last(CALM / 3).await;
    // The drill loses its API with it.
    world.cluster.kill9(1).await.unwrap();
    wait::last(FAULT).await;
    world.cluster.restart(1).await.unwrap();
    wait::last(CALM).await;

    let status: Value = serde_json::from_str(&world.run(1, &["status", "--json"], "").await).unwrap();
    let follower = if status["leader"] == 2 { 3 } else { 2 };
    world.cluster.pause(follower).unwrap();
    wait::last(FAULT).await;
    world.cluster.resume(follower).unwrap();
    wait::last(CALM).await;

    inner.stop().await.unwrap();
    outages.push(([true, false], pause(FAULT).await));
    let inner = start_inner().await;
    wait::last(CALM).await;

    world.samba.as_ref().unwrap().interrupt().await.unwrap();
    outages.push(([true, true], pause(FAULT).await));
    world.samba.as_ref().unwrap().resume().await.unwrap();
    wait::last(CALM * 2).await;

    world.block_inbound(DMZ_NODE, true).await;
    outages.push(([false, true], pause(FAULT).await));
    world.block_inbound(DMZ_NODE, false).await;
    wait::last(CALM * 2).await;
    let report = watch.end().await;
    crowd.shutdown().await;

    let started = report["at_ms"].as_f64().unwrap() / 1000.0;
    let (mut unmatched, mut largest) = (Vec::new(), 0.0_f64);
    for (site, url) in sites.iter().enumerate() {
        let (mut real, seen) = (users.interruptions(site), reported(&report, url));
        real.retain(|period| period.0 > started);
        for (hits, (from, (), until)) in &outages {
            assert!(!hits[site] || span_of(&seen, (*from, *until)).is_some(), "{url}: {report}");
        }
        for (who, own, others) in [("users", &real, &seen), ("drill", &seen, &real)] {
            for &period in own {
                let other = span_of(others, period);
                let difference = other.map_or(period.1 - period.0, |other| {
                    let own = span_of(own, other).unwrap();
                    (own.0 - other.0).abs().max((own.1 - other.1).abs())
                });
                let line = format!(
                    "{url} {who}: {:.1} to {:.1} s, off by {difference:.1} s",
                    period.0 - started,
                    period.1 - started
                );
                eprintln!("{line}");
                largest = largest.max(difference);
                unmatched.extend((other.is_none() && difference > RESOLUTION).then_some(line));
            }
        }
    }
    eprintln!("the largest difference between the drill and real resets: {largest:.1} s");
    assert!(unmatched.is_empty(), "{unmatched:#?}");
    let events = report["timeline"].to_string();
    for event in [
        "(node 1) is found not to answer".to_owned(),
        format!("(node {follower}) is found not to answer"),
        "is the leader".to_owned(),
    ] {
        assert!(events.contains(&event), "{event}: {events}");
    }
    inner.stop().await.unwrap();
    outer.stop().await.unwrap();
}

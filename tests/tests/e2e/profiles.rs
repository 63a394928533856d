//! Many profiles are imported, migrated to another attribute while nodes are killed, and resealed. A bulk task then
//! removes them while its leader is killed.
//!
//! `PASSQUORUM_PROFILES` sets their number; the default is 200.

use crate::World;
use crate::visitor::Visitor;
use passquorum_tests::rig::samba::{BASE, SERVICE_ACCOUNT, SERVICE_PASSWORD, seeded_password};
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::cell::Cell;
use std::fmt::Write as _;
use std::time::{Duration, Instant};

/// Nodes that are killed in the middle of their work, one after another.
const KILLED: u64 = 3;
const QUESTIONS: [&str; 2] = passquorum_tests::rig::realm::QUESTIONS;

fn crowd() -> String {
    format!("OU=Crowd,{BASE}")
}

fn profile_count() -> usize {
    std::env::var("PASSQUORUM_PROFILES").map_or(200, |count| count.parse().unwrap())
}

/// The time limit for a task over all profiles.
fn limit() -> Duration {
    Duration::from_secs(120) + Duration::from_millis(250) * u32::try_from(profile_count()).unwrap()
}

impl World {
    async fn holding(&self, filter: &str) -> usize {
        self.domain.accounts(&crowd(), filter).await.unwrap().len()
    }

    /// Runs a `user` command for many profiles on a node, and returns its JSON output.
    async fn profiles(&self, via: u64, arguments: &[&str]) -> Value {
        let arguments = [&["user"], arguments, &["--json"]].concat();
        let output = self.realm.passquorum_within(limit(), via, &arguments).await.unwrap();
        serde_json::from_str(&output).unwrap()
    }

    /// Runs an import that must fail for some user, and returns the error text.
    async fn import_in_part(&self, arguments: &[&str]) -> String {
        let arguments = [&["user", "import-profiles"], arguments].concat();
        self.realm.passquorum_within(limit(), 1, &arguments).await.unwrap_err().to_string()
    }

    /// Has a node open every profile, as it does when the user arrives. Checks that none is missing or unreadable.
    async fn every_profile_opens(&self, via: u64) {
        let read = ["unregister", "--domain", "CORP", "--yes", "--ou", &crowd(), "--dry-run"];
        let output = self.profiles(via, &read).await;
        let expected =
            json!({ "seen": profile_count(), "changed": profile_count(), "unchanged": 0, "failed": 0 });
        assert_eq!(output, expected);
    }
}

#[tokio::test]
async fn profiles_are_brought_in_moved_while_nodes_are_killed_sealed_anew_and_taken_away() {
    let total = profile_count();
    let started_at = Instant::now();
    let since = |what: &str| eprintln!("{:.1} s: {what}", started_at.elapsed().as_secs_f64());
    let mut world = World::start_with_own_domain().await;
    world.domain.crowd(total).await.unwrap();
    let scope = |config: &mut Value| {
        config["policies"][0]["scope"][0]["allowed_ous"].as_array_mut().unwrap().push(json!(crowd()));
    };
    world.reconfigure(1, scope).await;

    let file = world.dir.path().join("answers.csv");
    let mut csv = "user,question,answer\n".to_owned();
    for n in 1..=total {
        for (question, answer) in QUESTIONS.iter().zip(["Northside", "Rex"]) {
            writeln!(csv, "crowd{n},\"{question}\",{answer} {n}").unwrap();
        }
    }
    writeln!(csv, "nobody-has-this,\"{}\",x", QUESTIONS[0]).unwrap();
    std::fs::write(&file, &csv).unwrap();
    let path = file.display().to_string();
    since(&format!("{total} people are there"));
    // Only the unknown user may fail; no other user, and not the task itself.
    let of_one = format!("1 of {} users failed", total + 1);
    let failed = world.import_in_part(&[&path, "--dry-run"]).await;
    assert!(failed.contains("nobody-has-this: PQ-NOT-FOUND") && failed.contains(&of_one), "{failed}");
    assert_eq!(world.holding("(comment=*)").await, 0, "a dry run changes nothing");
    let failed = world.import_in_part(&[&path]).await;
    assert!(failed.contains(&of_one), "{failed}");
    assert_eq!(world.holding("(comment=pq2:*)").await, total);
    since("all profiles are brought in");
    std::fs::write(&file, csv.replace("nobody-has-this", "crowd1").replace(",x\n", ",Other\n")).unwrap();
    let repeated = world.import_in_part(&[&path]).await;
    assert!(repeated.contains("crowd1: PQ-BAD-INPUT"), "a question is answered twice: {repeated}");

    let count = ["policy", "users", "--json"];
    let counted = world.realm.passquorum_within(limit(), 2, &count).await.unwrap();
    let counted: Value = serde_json::from_str(&counted).unwrap();
    assert_eq!(counted["policies"][0]["registered"], total, "{counted}");
    assert!(counted["policies"][0]["users"].as_u64().unwrap() > total as u64, "{counted}");

    let attributes = |config: &mut Value| {
        config["connections"][0]["profile_attribute"] = json!("carLicense");
        config["connections"][0]["former_profile_attribute"] = json!("comment");
    };
    world.reconfigure(1, attributes).await;
    let looks = Cell::new(0);
    let reads = Cell::new(0);
    let mut before = 0;
    for round in 1..=KILLED {
        // The goal leaves most profiles to do, so that the node cannot finish before the test sees its progress.
        let via = round;
        let other = round % KILLED + 1;
        let goal = before + total / 10;
        let migrate = ["user", "migrate-profiles", "--domain", "CORP"];
        let migration = world.realm.passquorum_within(limit(), via, &migrate);
        let watch = wait::until("a part of the profiles has moved", limit(), || async {
            // Each entry is read atomically, so a missing user had no profile at that moment.
            assert_eq!(world.holding("(|(comment=pq2:*)(carLicense=pq2:*))").await, total);
            looks.set(looks.get() + 1);
            (world.holding("(carLicense=pq2:*)").await >= goal).then_some(())
        });
        let read = async {
            loop {
                world.every_profile_opens(other).await;
                reads.set(reads.get() + 1);
            }
        };
        tokio::select! {
            output = migration => panic!("the migration ended before its node was killed: {output:?}"),
            reached = watch => reached.unwrap(),
            () = read => {}
        }
        world.realm.cluster.kill9(via).await.unwrap();
        let unmoved = world.holding("(comment=pq2:*)").await;
        assert!((1..total).contains(&unmoved), "{unmoved} of {total} are left after kill {round}");
        before = total - unmoved;
        since(&format!("node {via} is killed, {unmoved} profiles are where they were"));
        world.every_profile_opens(other).await;
        reads.set(reads.get() + 1);
        world.realm.cluster.restart(via).await.unwrap();
    }
    let moved = world.profiles(1, &["migrate-profiles", "--domain", "CORP"]).await;
    assert_eq!((&moved["failed"], world.holding("(comment=*)").await), (&json!(0), 0), "{moved}");
    assert_eq!(world.holding("(carLicense=pq2:*)").await, total);
    let looks = looks.get();
    let reads = reads.get();
    since(&format!("all have moved; looked {looks} times whether one is missing, opened all {reads} times"));
    let again = world.profiles(2, &["migrate-profiles", "--domain", "CORP"]).await;
    assert_eq!((&again["changed"], &again["unchanged"]), (&json!(0), &json!(total)), "{again}");

    world.realm.passquorum(1, &["key", "rotate"]).await.unwrap();
    wait::until("every node seals under the new key", limit(), || async {
        let keys = world.realm.passquorum(2, &["key", "status", "--json"]).await.ok()?;
        let keys: Value = serde_json::from_str(&keys).ok()?;
        (keys["sealing"] == 2).then_some(())
    })
    .await
    .unwrap();
    let sealed = world.profiles(2, &["migrate-profiles", "--domain", "CORP"]).await;
    assert_eq!((&sealed["changed"], &sealed["failed"]), (&json!(total), &json!(0)), "{sealed}");

    since("all are sealed anew");
    let unregister = ["unregister", "--domain", "CORP", "--yes"];
    let one = world.profiles(3, &[&unregister[..], &["--user", "crowd1", "--user", "crowd2"]].concat()).await;
    assert_eq!((&one["changed"], world.holding("(carLicense=*)").await), (&json!(2), total - 2), "{one}");
    a_bulk_task_outlives_its_leader(&mut world).await;
    since("a bulk task has taken the others away");
    world.stop().await;
}

async fn a_bulk_task_outlives_its_leader(world: &mut World) {
    let leader = world.leader(1).await;
    let base = world.base(world.other_than(&[leader]));
    let mut ada = Visitor::new();
    ada.open(&base, "/admin/sign-in").await;
    ada.send(&base, "/admin/sign-in", &[("name", "ada"), ("password", &seeded_password("ada"))]).await;
    ada.open(&base, "/admin/breach").await;
    let measures = [("force_change", "on"), ("unregister", "on"), ("lock", "lock"), ("lock_for", "1 day")];
    let form =
        [&measures[..], &[("users", SERVICE_ACCOUNT), ("ous", "Crowd"), ("reason", "Incident 7")]].concat();
    ada.send(&base, "/admin/breach", &form).await;
    let [task, seen] = ["task", "seen"].map(|name| ada.hidden(name).expect("the dry run is shown"));
    ada.send(
        &base,
        "/admin/breach",
        &[&form[..], &[("task", &task), ("seen", &seen), ("do", "start")]].concat(),
    )
    .await;
    let (_, address) = ada.page().split_once("\"/admin/breach/").expect("the task's page is shown");
    let task: String = address.chars().take_while(|one| one.is_ascii_hexdigit() || *one == '-').collect();

    wait::until("the task has begun", limit(), || async {
        (world.holding("(carLicense=*)").await < profile_count() - 2).then_some(())
    })
    .await
    .unwrap();
    world.realm.cluster.kill9(leader).await.unwrap();
    let left = world.holding("(carLicense=*)").await;
    assert!(left > 0, "the task ended before its leader was killed");
    let ada = tokio::sync::Mutex::new(ada);
    let all = profile_count() + 1;
    let page = wait::until("the next leader has finished the task", limit(), || async {
        let mut ada = ada.lock().await;
        ada.open(&base, &format!("/admin/breach/{task}?only=problems")).await;
        ada.page().contains(&format!("{all} of {all} users done")).then(|| ada.page().to_owned())
    })
    .await
    .unwrap();
    assert!(page.contains("With a problem: 1<") && page.contains("this is an access account"), "{page}");
    assert_eq!(world.holding("(&(pwdLastSet=0)(!(carLicense=*)))").await, profile_count());
    assert!(world.domain.bind_works(SERVICE_ACCOUNT, SERVICE_PASSWORD).await.unwrap());
}

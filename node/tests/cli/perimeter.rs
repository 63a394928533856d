//! A DMZ node as a real process. A user works with it while voters fail, and none of the user's secrets
//! remain on it.

use crate::joined::Joined;
use crate::memory::{Needle, found_in_files, found_in_memory};
use crate::program::run;
use crate::realm::{Realm, until};
use crate::realm_key::realm_keys;
use crate::released::check_dmz_metrics;
use crate::visitor::Visitor;
use serde_json::Value;
use std::path::{Path, PathBuf};

const NEW: &str = "Perimeter-Passw0rd-91";
const REFUSED: &str = "perimeter-too-simple";
/// Bob's answers to the two mandatory questions and to the first optional one.
const ANSWERS: [&str; 3] = ["Westbrook-Infants", "Harrowmere", "Admiral-Whiskers"];

fn password_of(realm: &Realm, user: &str) -> String {
    let accounts = realm.line["accounts"].as_array().unwrap();
    let account = accounts.iter().find(|account| account["user"] == user).unwrap();
    account["password"].as_str().unwrap().to_owned()
}

async fn leader(realm: &Realm) -> u64 {
    until("the realm has a leader", || async {
        let ran = run(&["status", "--json", "--dir", &realm.data_dir(2)]);
        serde_json::from_str::<Value>(&ran.out).unwrap()["leader"].as_u64()
    })
    .await
}

/// The voters that are connected to a DMZ node, according to its status.
fn lenders(status: &Value) -> Vec<u64> {
    status["lenders"].as_array().unwrap().iter().map(|lender| lender.as_u64().unwrap()).collect()
}

async fn register(visitor: &mut Visitor, password: &str) {
    assert_eq!(visitor.start("register", "bob").await, 200, "{}", visitor.page());
    assert_eq!(visitor.step(&[("password", password)]).await, 200, "{}", visitor.page());
    let question = visitor.choice(2);
    let [first, second, third] = ANSWERS;
    let fields =
        [("answer-0", first), ("answer-1", second), ("question-2", question.as_str()), ("answer-2", third)];
    assert_eq!(visitor.step(&fields).await, 200, "{}", visitor.page());
    assert!(visitor.page().contains("Your security questions have been saved"), "{}", visitor.page());
}

fn answers() -> Vec<(String, String)> {
    let questions = [
        "What was the name of your first school?",
        "In which town did your parents meet?",
        "What was the name of your first pet?",
    ];
    questions.into_iter().zip(ANSWERS).map(|(q, a)| (q.to_owned(), a.to_owned())).collect()
}

/// Everything that a DMZ node must never have.
fn secrets(realm: &Realm, bobs: &str) -> Vec<Needle> {
    let keys = |id: u64| PathBuf::from(realm.data_dir(id)).join("keys");
    let [hash, data] = realm_keys(&keys(2), &Path::new(&realm.data_dir(1)).join("store"));
    let mut needles = vec![
        Needle::new("the realm's hash key", hash),
        Needle::new("the realm's data key", data),
        Needle::new("bob's first password", bobs),
        Needle::new("bob's new password", NEW),
        Needle::new("a password that was refused", REFUSED),
    ];
    needles.extend(ANSWERS.map(|answer| Needle::new(format!("the answer {answer}"), answer)));
    needles.extend((1..=3).map(|id| {
        let own = std::fs::read(keys(id).join("wrap.key")).unwrap();
        Needle::new(format!("the private key of node {id}"), own)
    }));
    needles
}

#[tokio::test]
async fn dmz_node_statelessly_serves_users_while_voters_die() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(&folder.path().join("realm")).await;
    let dmz = Joined::start(&realm, folder.path(), "dmz-learner", |settings| settings).await;
    let bobs = password_of(&realm, "bob");
    let mut visitor = Visitor::of(&dmz);
    register(&mut visitor, &bobs).await;

    // The leader stops between two steps.
    assert_eq!(visitor.start("forgot-password", "bob").await, 200);
    let first = leader(&realm).await;
    realm.kill(first).await;
    dmz.until(|status| !lenders(status).contains(&first)).await;
    let answers = answers();
    let given = visitor.in_order(&answers);
    assert_eq!(given.len(), 3, "{}", visitor.page());
    let given: Vec<_> = given.iter().map(|(field, answer)| (field.as_str(), *answer)).collect();
    assert_eq!(visitor.step(&given).await, 200, "{}", visitor.page());
    assert!(visitor.page().contains("Choose a new password"), "{}", visitor.page());
    assert_eq!(visitor.step(&[("new", REFUSED), ("confirm", REFUSED)]).await, 422, "{}", visitor.page());
    assert_eq!(visitor.step(&[("new", NEW), ("confirm", NEW)]).await, 200, "{}", visitor.page());
    assert!(visitor.page().contains("Your password has been changed"), "{}", visitor.page());
    realm.restart(first).await;

    dmz.until(|status| lenders(status).len() == 3).await;

    // The user has to sign in with the new password to continue.
    assert_eq!(visitor.start("register", "bob").await, 200);
    assert_eq!(visitor.step(&[("password", NEW)]).await, 200);
    assert!(visitor.page().contains("Choose your security questions"), "{}", visitor.page());

    let secrets = secrets(&realm, &bobs);
    let voter = first % 3 + 1;
    let pid = realm.node(voter).pid.cast_unsigned();
    let keys = &secrets[..2];
    let there = ["the realm's data key", "the realm's hash key"];
    assert_eq!(found_in_memory(pid, keys), there, "a voter has them, and they are found there");
    let own = [Needle::new("its own address", dmz.url.strip_prefix("https://").unwrap())];
    assert_eq!(found_in_memory(dmz.pid(), &own).len(), 1, "what is there is found");
    assert_eq!(found_in_memory(dmz.pid(), &secrets), Vec::<String>::new());
    assert!(!found_in_files(&dmz.dir, &own).is_empty(), "what is there is found");
    assert_eq!(found_in_files(&dmz.dir, &secrets), Vec::<String>::new());
    assert_eq!(realm.stop().await, 0);
}

#[tokio::test]
async fn dmz_node_reports_unreachable_voters() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(&folder.path().join("realm")).await;
    let dmz = Joined::start(&realm, folder.path(), "dmz-learner", |settings| settings).await;

    for path in ["/", "/self-service/", "/static/passquorum.css", "/live", "/PMUser"] {
        assert_eq!(dmz.get(path).await.0, 200, "{path}");
    }
    for path in ["/admin/", "/helpdesk/", "/admin/sign-in", "/api/v1/status", "/api/v1/join", "/status"] {
        assert_eq!(dmz.get(path).await.0, 404, "{path}");
    }
    let here = run(&["status", "--json", "--dir", dmz.data_dir()]);
    assert_eq!(here.code, 0, "{}", here.err);
    let refused = run(&["token", "create", "--role", "voter", "--dir", dmz.data_dir()]);
    assert_eq!(refused.code, 1);
    assert!(refused.err.contains("PQ-NOT-THIS-NODE"), "{}", refused.err);
    assert!(refused.err.contains(&realm.node(1).health), "{}", refused.err);

    let metrics = dmz.get("/metrics").await.1;
    assert!(metrics.contains("\npq_perimeter_voters "));
    let renewal = run(&["node", "renew", "--dir", dmz.data_dir()]);
    assert_eq!(renewal.code, 0, "{}", renewal.err);

    // Without a quorum the pages still load, and a step reports that nothing was done.
    let mut visitor = Visitor::of(&dmz);
    assert_eq!(visitor.start("forgot-password", "alice").await, 200);
    realm.kill(1).await;
    realm.kill(2).await;
    dmz.wait_for_response(|status, text| status == 503 && text.contains("quorum")).await;
    assert_eq!(visitor.reload().await, 503);
    assert!(visitor.page().contains("PQ-NO-QUORUM"), "{}", visitor.page());

    realm.kill(3).await;
    dmz.wait_for_response(|status, text| status == 503 && text.contains("PQ-NO-VOTER")).await;
    // Only now is the node sure to have a finding.
    check_dmz_metrics(&(metrics + dmz.get("/metrics").await.1.as_str()));
    // A new run in the same browser would end the first one.
    let mut another = Visitor::of(&dmz);
    assert_eq!(another.open("/self-service/").await, 200, "the front page needs no voter");
    for (visitor, path) in
        [(&mut another, "/self-service/start/register"), (&mut visitor, "/self-service/step")]
    {
        assert_eq!(visitor.open(path).await, 503, "{path}");
        assert!(visitor.page().contains("PQ-NO-VOTER"), "{}", visitor.page());
        assert!(visitor.page().contains("Not available at the moment"), "{}", visitor.page());
    }

    // The node recovers by itself: the voters connect again, and the user can continue the same run.
    for id in 1..=3 {
        realm.cluster.launch(id).unwrap();
    }
    dmz.until_ready(true).await;
    assert_eq!(visitor.reload().await, 200, "{}", visitor.page());
    assert!(visitor.page().contains("Answer your security questions"), "{}", visitor.page());
    for id in 1..=3 {
        realm.kill(id).await;
    }
    assert_eq!(realm.stop().await, 0);
}

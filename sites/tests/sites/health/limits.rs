//! What must not move the verdict, and what no drawn fault shows: strangers, the states of a site URL, and lost users.

use super::faults::{Fault, Harm, Link, Selector};
use super::realm::{Outcome, Proof, Realm, name};
use super::{GREEN, PARTIAL, PAUSE, RED, USERS, visit};
use crate::browser::{Browser, STEP, start};

use crate::fakes::{FakeUser, World};
use crate::size::size;
use crate::staff::administrator;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::projections::findings::{self, FindingCode};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Span;
use passquorum_sites::way_in::{SiteFailure, SiteRecords};

use std::time::Duration;
use tokio::time::sleep;

fn summary(realm: &Realm) -> &'static str {
    realm.verdict().state.summary()
}

fn refusing(operation: &'static str, reason: DirectoryErrorKind) -> Fault {
    let harm = Harm::Directory(Duration::ZERO, reason);
    Fault::Relay { link: Link::Controller, selector: Selector::Kinds(vec![operation]), harm }
}

/// Known and unknown names, with wrong answers.
async fn flood(realm: &Realm) -> Vec<&'static str> {
    let mut verdicts = Vec::new();
    for name in (0..4).map(name).chain((0..4).map(|number| format!("stranger{number}"))) {
        let mut browser = Browser::new(realm.site.clone());
        start(&mut browser, "forgot-password", &name).await;
        for _ in 0..6 {
            browser
                .post(STEP, &[("answer-0", "no"), ("answer-1", "no"), ("answer-2", "no"), ("answer-3", "no")])
                .await;
        }
        sleep(Duration::from_secs(10)).await;
        verdicts.push(summary(realm));
    }
    verdicts
}

#[tokio::test(start_paused = true)]
async fn a_stranger_neither_turns_the_verdict_red_nor_keeps_it_green() {
    let realm = Realm::start(&[Proof::Questions], 1).await;
    assert_eq!(flood(&realm).await, [GREEN; 8]);
    realm.break_with(&refusing("reset password", DirectoryErrorKind::ReadOnly));
    for user in 4..7 {
        visit(&realm, user).await;
    }
    assert_eq!(flood(&realm).await, [RED; 8]);

    // No check writes a password, so without a user the repair stays unknown.
    realm.repair();
    realm.world.clock.forward(Span::hours(1));
    sleep(PAUSE).await;
    assert!(
        summary(&realm).starts_with("It is not known") && realm.verdict().evidence.contains("for an hour")
    );
    assert_eq!(visit(&realm, 7).await, (Outcome::Passed, GREEN));
}

#[tokio::test(start_paused = true)]
async fn a_failed_read_ends_by_its_repeat_when_nobody_tries() {
    let realm = Realm::start(&[Proof::Questions], 1).await;
    let harm = Harm::Directory(Duration::ZERO, DirectoryErrorKind::Unreachable);
    let selector = Selector::Users(vec!["read password rules"], vec![5, 6, 7]);
    realm.break_with(&Fault::Relay { link: Link::Controller, selector, harm });
    for user in 5..8 {
        visit(&realm, user).await;
    }
    realm.world.clock.forward(Span::minutes(59));
    sleep(4 * PAUSE).await;
    assert_eq!(summary(&realm), PARTIAL);
    let findings = findings::assess(&*realm.world.ports().consensus).findings;
    assert!(
        findings.iter().any(|finding| finding.diagnostic.starts_with("the user user7: ")),
        "{findings:?}"
    );
    realm.repair();
    sleep(2 * PAUSE).await;
    assert_eq!(summary(&realm), GREEN);
}

#[tokio::test(start_paused = true)]
async fn lost_users_count_until_they_return_or_are_accepted() {
    let realm = Realm::start(&[Proof::Questions], 1).await;
    let world = &realm.world;

    let count_next_day = async || {
        world.clock.forward(Span::days(1));
        realm.run_daily_tasks().await;
        sleep(PAUSE).await;
    };
    let change = |users: std::ops::Range<u8>, change: fn(&mut FakeUser)| {
        users.for_each(|user| world.directory.edit(&name(user), change))
    };
    change(0..2, |user| user.groups.clear());
    change(2..4, |user| user.record.status.disabled = true);
    change(4..5, |user| user.record.status.locked = true);
    world.directory.remove(&name(USERS - 1));
    count_next_day().await;
    assert_eq!(summary(&realm), GREEN);

    change(5..8, |user| user.profile = None);
    for _ in 0..2 {
        count_next_day().await;
        let verdict = realm.verdict();
        assert!(
            verdict.evidence.starts_with("3 of the 5 users") && verdict.evidence.contains("too few methods"),
            "{verdict:?}"
        );
    }
    let mut browser = administrator(world).await;
    browser.node = realm.site.clone();
    assert!(browser.get("/admin/tasks").await.html.contains("EXAMPLE\\user5"));
    let page = browser.post("/admin/tasks/run", &[("task", "statistics"), ("accept_losses", "on")]).await;
    assert!(page.html.contains("The loss is accepted") && !page.html.contains("accept_losses"));
    realm.run_daily_tasks().await;
    sleep(PAUSE).await;
    assert_eq!(summary(&realm), GREEN);
    assert!(world.consensus.state().audit().any(|record| record.event == AuditEvent::LossesAccepted));
}

#[tokio::test(start_paused = true)]
async fn users_outrank_a_blocked_probe_across_a_restart_but_not_for_ever() {
    let mut realm = Realm::start(&[Proof::Questions], 1).await;
    let selector = Selector::Kinds(vec!["not of a browser"]);
    realm.break_with(&Fault::Relay { link: Link::SiteUrl, selector, harm: Harm::Site(Duration::ZERO, 403) });
    sleep(PAUSE).await;
    assert_eq!(summary(&realm), RED);
    assert_eq!(visit(&realm, 0).await, (Outcome::Passed, GREEN));
    sleep(Duration::from_mins(10)).await;
    realm.restart().await;
    assert_eq!(summary(&realm), GREEN);
    sleep(Duration::from_mins(5)).await;
    assert!(summary(&realm).starts_with("It is not known"));
    let selector = Selector::LargerThan(0);
    realm.break_with(&Fault::Relay { link: Link::SiteUrl, selector, harm: Harm::Site(Duration::ZERO, 502) });
    sleep(PAUSE).await;
    assert_eq!(summary(&realm), RED);
}

#[tokio::test(start_paused = true)]
async fn a_missing_right_is_not_blamed_on_the_ou_that_users_have_left() {
    let realm = Realm::start(&[Proof::Questions], 1).await;
    for user in (0..4).map(name) {
        realm.world.directory.edit(&user, |user| {
            user.record.dn =
                DistinguishedName::parse(&user.record.dn.as_str().replace("Sales", "Outside")).unwrap();
            user.is_read_only = true;
        });
    }
    sleep(3 * PAUSE).await;
    assert!(realm.verdict().evidence.contains("OU=Outside"), "{:?}", realm.verdict());
}

#[tokio::test(start_paused = true)]
async fn the_losses_of_a_large_directory_are_estimated_from_a_sample() {
    let realm = Realm::start(&[Proof::Email], 1).await;
    let (world, count) = (&realm.world, size(4_000, 20_000));
    let model = world.directory.user(&name(0));
    let staff = (0..count).map(|number| {
        let mut user = model.clone();
        user.record.user.guid = ObjectGuid((1_000 + number as u128).to_be_bytes());
        user.record.account = format!("staff{number}");
        user
    });
    world.directory.domain().users.extend(staff);
    world.clock.forward(Span::days(1));
    realm.run_daily_tasks().await;
    world.directory.domain().users.iter_mut().step_by(5).for_each(|user| user.record.email = None);
    world.clock.forward(Span::days(1));
    realm.run_daily_tasks().await;
    sleep(PAUSE / 3).await;
    let evidence = realm.verdict().evidence;
    let estimate = evidence.strip_prefix("About ").and_then(|rest| rest.split(' ').next()?.parse().ok());
    assert!(estimate.is_some_and(|lost: usize| lost.abs_diff(count / 5) < count / 25), "{evidence}");
}

#[tokio::test(start_paused = true)]
async fn a_reviewed_change_loses_nobody() {
    let realm = Realm::start(&[Proof::Questions], 2).await;
    let mut policy = realm.world.consensus.state().config().unwrap().policies[1].clone();
    policy.scope[0].allowed_groups.clear();
    realm.world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    for user in [1, 3, 5] {
        assert_eq!(visit(&realm, user).await, (Outcome::FailedBeforeProof, GREEN));
    }
}

/// `+` is the realm's answer, `x` another's, `l` a limit, `-` no connection, `t` a timeout, and `|` a restart.
#[tokio::test]
async fn a_site_url_is_judged_by_what_came_back() {
    let saved_by_0_5 = r#"{"https://node-1.example.com":{"failures":2,"last":{"Unreachable":"refused"}}}"#;
    for (saved, answers, expected) in [
        ("{}", "----", None),
        ("{}", "xxx", Some("“200 OK”")),
        ("{}", "+xx+x", None),
        ("{}", "+---", Some("No node reaches")),
        ("{}", "+---+", None),
        ("{}", "+|--|-", Some("No node reaches")),
        ("{}", "xxxl", Some("“200 OK”")),
        ("{}", "+lll", None),
        ("{}", "ttt", Some("One node serves it")),
        (saved_by_0_5, "-", Some("No node reaches")),
    ] {
        let world = World::new();
        let (ports, node) = (world.ports(), world.node("n1"));
        ports.consensus.board().set_ready(true);
        let mut records: SiteRecords = serde_json::from_str(saved).unwrap();
        for answer in answers.chars() {
            let send = async |_, request: http::Request<bytes::Bytes>| match answer {
                '+' => Ok(http::Response::new(
                    Browser::new(node.clone()).send(request.map(Into::into)).await.html.into(),
                )),
                'x' => Ok(http::Response::new("<h1>Welcome</h1> to the proxy".into())),
                'l' => Ok(http::Response::builder().status(429).body(bytes::Bytes::new()).unwrap()),
                't' => Err(SiteFailure::Timeout { has_connected: true }),
                _ => Err(SiteFailure::Unreachable("refused".to_owned())),
            };
            match answer {
                '|' => records = serde_json::from_value(serde_json::json!(records)).unwrap(),
                _ => records.probe(&ports, send).await,
            }
        }
        let findings = findings::assess(&*ports.consensus).findings;
        let found = findings.iter().find(|finding| finding.code == FindingCode::BalancerLost);
        assert_eq!(found.is_some(), expected.is_some(), "{answers}: {found:?}");
        assert!(
            found.zip(expected).is_none_or(|(finding, words)| finding.what.contains(words)),
            "{answers}: {found:?}"
        );
        assert!(!answers.starts_with("xxx") || found.unwrap().diagnostic == "Welcome to the proxy");
    }
}

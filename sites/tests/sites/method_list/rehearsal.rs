//! The realm's verdict follows rehearsals and real steps, and no visitor's input.

use super::*;
use crate::fakes::{Controller, SECOND};
use passquorum_domain::config::DomainConnection;
use passquorum_domain::ports::AccessRight;
use passquorum_domain::projections::findings::{self, Effect, Finding, FindingCode, RealmVerdict, Severity};
use passquorum_rules::rule::{LengthRule, Rule};
use passquorum_sites_engine::self_service::rehearsal::Rehearser;
use std::time::Duration;

const GREEN: &str = "Users can reset";

fn rehearser(world: &World) -> Rehearser {
    *world.consensus.is_alone.lock().unwrap() = true;
    let board = world.ports().consensus.board();
    board.set_ready(true);
    for connection in config(world).connections {
        board.set_reach(connection.id, Some(true));
    }
    world.sites("n1", 512).rehearser()
}

fn verdict(world: &World) -> RealmVerdict {
    let consensus = world.ports().consensus;
    findings::assess(&*consensus).verdict
}

/// The verdict after each of several rehearsals.
async fn rehearse(world: &World, rehearser: &mut Rehearser) -> [&'static str; 6] {
    let mut verdicts = [""; 6];
    for summary in &mut verdicts {
        tokio::time::advance(Duration::from_secs(11)).await;
        rehearser.run_due(true).await;
        *summary = verdict(world).state.summary();
    }
    verdicts
}

fn is_listed(world: &World, code: FindingCode) -> bool {
    world.ports().consensus.board().list().iter().any(|finding| finding.code == code)
}

#[tokio::test(start_paused = true)]
async fn the_verdict_needs_a_recent_rehearsal_which_changes_nothing() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    let mut rehearser = rehearser(&world);
    assert!(verdict(&world).state.summary().starts_with("It is not known"));
    assert_eq!(rehearse(&world, &mut rehearser).await, [GREEN; 6]);
    assert!(is_listed(&world, FindingCode::NobodyRegistered));

    add_app(&world, &mut alice(&world).await, 0).await;
    let effects = || {
        let changes = world.directory.changes.lock().unwrap().len();
        let records = world.consensus.state().audit().count();
        [changes, records, letters(&world).len(), world.directory.passwords_tried()]
    };
    let before = effects();
    assert_eq!(rehearse(&world, &mut rehearser).await, [GREEN; 6]);
    assert_eq!(effects(), before);
    assert!(!is_listed(&world, FindingCode::NobodyRegistered));

    let board = world.ports().consensus.board();
    board.advance(Span::seconds(42));
    assert!(verdict(&world).evidence.contains("42 s ago"), "{:?}", verdict(&world));
    board.advance(Span::hours(1));
    assert!(verdict(&world).state.summary().starts_with("It is not known"));
}

#[tokio::test]
async fn an_unchecked_directory_keeps_its_released_verdict() {
    let world = world(PolicyPreset::Standard);
    for is_ready in [false, true] {
        world.ports().consensus.board().set_ready(is_ready);
        assert_eq!(
            verdict(&world).state.summary(),
            "It is not known yet whether users can reset: a directory has not passed its check"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn a_rehearsal_finds_a_fault_before_any_user_does() {
    type Fault = fn(&World);
    let cases: [(&str, Fault); 5] = [
        ("No policy offers", |world| edit_policy(world, |policy| policy.workflows[0].enabled = false)),
        ("PQ-DIRECTORY", |world| world.directory.set_controller(Controller::Down)),
        ("PQ-FORBIDDEN", |world| edit_policy(world, |policy| policy.safeguards.require_notification = true)),
        ("may not reset passwords of users in OU=Users", |world| {
            for name in ["alice", "bob", "root"] {
                world.directory.edit(name, |user| user.is_read_only = true);
            }
        }),
        ("no policy", |world| {
            let group = "CN=Denied,DC=example,DC=com";
            world.directory.create_group(group);
            let group = DistinguishedName::parse(group).unwrap();
            for name in ["alice", "bob", "root"] {
                world.directory.edit(name, |user| user.groups.extend([group.clone()]));
            }
            edit_policy(world, |policy| policy.scope[0].denied_groups = vec![group]);
        }),
    ];
    for (words, fault) in cases {
        let world = world(PolicyPreset::Standard);
        add_app(&world, &mut alice(&world).await, 0).await;
        let mut rehearser = rehearser(&world);
        assert_eq!(rehearse(&world, &mut rehearser).await, [GREEN; 6]);
        fault(&world);
        rehearse(&world, &mut rehearser).await;
        rehearse(&world, &mut rehearser).await;
        let found = verdict(&world);
        assert!(
            found.state.summary().ends_with("cannot reset") && found.evidence.contains(words),
            "{words}: {found:?}"
        );
        assert_eq!(
            findings::assess(&*world.ports().consensus).findings[0].severity,
            Severity::Bad,
            "{words}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn a_maximum_length_below_the_minimum_of_the_domain_lowers_the_verdict() {
    let world = world(PolicyPreset::Standard);
    let domain_min = *world.directory.minimum_length.lock().unwrap();
    let set_max = |max| {
        edit_policy(&world, |policy| {
            policy.password_rules = vec![Rule::Length(LengthRule { min: 4, max }).into()]
        })
    };
    let mut rehearser = rehearser(&world);
    set_max(domain_min);
    assert_eq!(rehearse(&world, &mut rehearser).await, [GREEN; 6]);
    set_max(domain_min - 1);
    rehearse(&world, &mut rehearser).await;
    let found = verdict(&world);
    assert!(
        found.state.summary().ends_with("cannot reset") && found.evidence.contains("password rules"),
        "{found:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn a_flood_of_wrong_codes_and_one_refused_account_leave_the_realm_green() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    let mut rehearser = rehearser(&world);
    rehearse(&world, &mut rehearser).await;
    world.directory.edit("bob", |user| user.may_change_password = false);
    let node = world.node("n1");
    for name in ["alice", "bob", "olga", "nobody"].repeat(5) {
        let mut browser = Browser::new(node.clone());
        start(&mut browser, "forgot-password", name).await;
        by(&mut browser, APP, &[("code", "000000")]).await;
    }
    // Not even after a change of the configuration do locks count as lost methods.
    edit_policy(&world, |policy| policy.name.push('2'));
    assert_eq!(rehearse(&world, &mut rehearser).await, [GREEN; 6]);
}

#[tokio::test(start_paused = true)]
async fn a_step_that_fails_for_three_users_counts_until_it_passes() {
    let world = world(PolicyPreset::Standard);
    let groups = world.directory.user("alice").groups;
    world.directory.edit("olga", |user| user.groups.clone_from(&groups));
    rehearse(&world, &mut rehearser(&world)).await;
    let node = world.node("n1");
    let mut browsers = Vec::new();
    for name in ["alice", "bob", "olga"] {
        let password = world.directory.user(name).password;
        let key = add_app(&world, &mut overview(&world, name, &password).await.0, 0).await;
        let mut browser = Browser::new(node.clone());
        start(&mut browser, "forgot-password", name).await;
        assert_eq!(by(&mut browser, APP, &[("code", &code(&world, &key, 1))]).await.heading(), NEW_PASSWORD);
        browsers.push(browser);
    }
    world.directory.set_controller(Controller::Down);
    for browser in &mut browsers {
        assert_eq!(verdict(&world).state.summary(), GREEN);
        browser.submit(STEP, &[("new", "Tide lamp cork 7"), ("confirm", "Tide lamp cork 7")]).await;
    }
    assert_eq!(verdict(&world).state.summary(), "Some users cannot reset");
    world.directory.set_controller(Controller::Up);
    browsers[0].get(STEP).await;
    choose(&mut browsers[0], "Tide lamp cork 7").await;
    assert_eq!(verdict(&world).state.summary(), GREEN);
}

/// Alice, Bob and Olga, each with an app.
async fn with_three_apps() -> World {
    let world = world(PolicyPreset::Standard);
    let groups = world.directory.user("alice").groups;
    world.directory.edit("olga", |user| user.groups.clone_from(&groups));
    for name in ["alice", "bob", "olga"] {
        let password = world.directory.user(name).password;
        add_app(&world, &mut overview(&world, name, &password).await.0, 0).await;
    }
    world
}

#[tokio::test(start_paused = true)]
async fn a_policy_fails_if_none_of_three_registered_users_has_enough_methods() {
    let world = with_three_apps().await;
    edit_policy(&world, |policy| policy.methods.as_mut().unwrap().needs = ProofRequirement::PASSKEY_OR_TWO);
    assert_eq!(rehearse(&world, &mut rehearser(&world)).await, ["Users cannot reset"; 6]);
    assert!(verdict(&world).evidence.contains("too few methods"));
}

#[tokio::test(start_paused = true)]
async fn a_missing_right_names_its_ou_and_the_share_of_users() {
    let lockout_time = AccessRight::Write("lockoutTime".to_owned());
    for (right, words) in [
        (
            AccessRight::ResetPassword,
            "cannot do so: the service account may not reset passwords of users in OU=Sales,",
        ),
        (
            lockout_time,
            "while their account is locked: the service account may not write lockoutTime of users in OU=Sales,",
        ),
    ] {
        let world = with_three_apps().await;
        // Nobody has registered in the other OU without the right.
        for (name, unit) in [("bob", "Sales"), ("hilda", "Services")] {
            world.directory.edit(name, |user| {
                user.record.dn =
                    DistinguishedName::parse(&format!("CN={name},OU={unit},DC=example,DC=com")).unwrap();
                (user.groups, user.missing_rights) =
                    (policy(&world).scope.remove(0).allowed_groups, vec![right.clone()]);
            });
        }
        assert_eq!(rehearse(&world, &mut rehearser(&world)).await, ["Some users cannot reset"; 6]);
        let findings::Assessment { findings, verdict } = findings::assess(&*world.ports().consensus);
        assert!(findings[0].diagnostic.ends_with("the user bob"), "{findings:?}");
        let evidence = verdict.evidence;
        assert!(
            evidence.contains("1 of the 3 users")
                && evidence.contains(words)
                && !evidence.contains("other OU"),
            "{evidence}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn without_the_right_to_unlock_only_a_locked_account_is_refused() {
    for is_locked in [false, true] {
        let world = world(PolicyPreset::Standard);
        let key = add_app(&world, &mut alice(&world).await, 0).await;
        world.directory.edit("alice", |user| {
            user.missing_rights = vec![AccessRight::Write("lockoutTime".to_owned())];
            user.record.status.locked = is_locked;
        });
        let (mut browser, _) = forgot(&world, "alice").await;
        by(&mut browser, APP, &[("code", &code(&world, &key, 0))]).await;
        choose(&mut browser, "Tide lamp cork 7").await;
        assert_eq!(world.directory.user("alice").password == "Tide lamp cork 7", !is_locked);
    }
}

#[tokio::test(start_paused = true)]
async fn users_who_could_never_reset_or_have_left_raise_no_alarm() {
    let world = with_three_apps().await;
    enable_email(&world, NoticeRecipients::default());
    edit_policy(&world, |policy| policy.safeguards.require_notification = true);
    for name in ["bob", "olga", "root"] {
        world.directory.edit(name, |user| user.record.email = None);
    }
    let mut rehearser = rehearser(&world);
    assert_eq!(rehearse(&world, &mut rehearser).await, [GREEN; 6]);
    world.directory.edit("alice", |user| user.groups.clear());
    edit_policy(&world, |policy| policy.safeguards.require_notification = false);
    assert_eq!(rehearse(&world, &mut rehearser).await, [GREEN; 6]);
}

#[tokio::test(start_paused = true)]
async fn a_failed_directory_or_site_url_stops_all_users_only_if_it_is_the_last() {
    let world = world(PolicyPreset::Standard);
    rehearse(&world, &mut rehearser(&world)).await;
    let consensus = world.ports().consensus;
    let own_url = consensus.status().members.remove(0).site_url;
    let down = Finding::new(FindingCode::DirectoryDown, "", "").about("EXAMPLE");
    let lost =
        |url: &str| Finding::new(FindingCode::BalancerLost, "", "").about(url).with_effect(Effect::StopsSite);
    let judge = |finding: &Finding| {
        consensus.board().set("test", vec![finding.clone()]);
        verdict(&world).state.summary()
    };
    assert_eq!(
        [&down, &lost(&own_url), &lost("https://former.example")].map(judge),
        ["Users cannot reset", "Users cannot reset", GREEN]
    );
    consensus.board().set_site_urls([(own_url.clone(), true)].into());
    assert_eq!(judge(&lost(&own_url)), GREEN);
    let second =
        DomainConnection { id: SECOND, alias: "LAB".to_owned(), ..config(&world).connections.remove(0) };
    world.consensus.configure(ConfigChange::PutConnection(Box::new(second)));
    assert_eq!(judge(&down), "Some users cannot reset");
}

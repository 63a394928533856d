//! The greatest age of a password policy: the daily task that enforces it, and the reminder before it.

use super::{DAY, email_counts, enforce, finish, leader};
use crate::fakes::{Controller, World};
use crate::helpdesk::operator;
use crate::helpdesk_tasks::find;
use crate::notify::enable_email;
use crate::password_policies::{change, configure, policy};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::enforcement::{EnforcementRules, ReminderRule};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Span;
use serde_json::json;

const STAFF: &str = "CN=Staff,DC=example,DC=com";

fn with_age(world: &World, mode: &str) {
    let age = json!({ "Age": { "most_days": 10, "by_length": [{ "length": 20, "days": 15 }] } });
    configure(world, &[policy(1, mode, &[STAFF], &[age])]);
}

fn must_change(world: &World) -> Vec<&'static str> {
    let names = ["alice", "bob", "root", "olga"].into_iter();
    names.filter(|name| world.directory.user(name).record.status.must_change_password).collect()
}

#[tokio::test]
async fn password_lifetime_depends_on_its_known_length() {
    let world = World::new();
    with_age(&world, "shadow");
    let now = world.clock.now();
    for name in ["alice", "bob", "root", "olga"] {
        world.directory.edit(name, |user| user.record.password_set = Some(now));
    }
    for (name, new) in [
        ("alice", "More-than-twenty-chars-1"),
        ("bob", "Fifteen-chars-1"),
        ("root", "More-than-twenty-chars-1"),
    ] {
        assert_eq!(change(&world, name, new).await.heading(), "Your password has been changed");
    }
    world.directory.edit("root", |user| user.record.password_set = Some(now.plus(Span::seconds(1))));
    let (tasks, _leads) = leader(&world, 1);
    let after = async |days| {
        world.clock.forward(Span::days(days));
        finish(&world, &tasks).await;
        must_change(&world)
    };
    assert_eq!(after(11).await, [""; 0], "shadow mode changes nothing");
    with_age(&world, "on");
    assert_eq!(after(1).await, ["bob", "root"]);
    assert_eq!(after(2).await, ["bob", "root"]);
    assert_eq!(after(1).await, ["alice", "bob", "root"]);
    assert_eq!(
        world.directory.changes.lock().unwrap().iter().filter(|change| **change == "must change").count(),
        3
    );
}

#[tokio::test]
async fn a_user_who_cannot_change_their_password_is_not_made_to() {
    let world = World::new();
    with_age(&world, "on");
    for name in ["alice", "bob"] {
        world.directory.edit(name, |user| user.record.password_set = Some(world.clock.now()));
    }
    world.directory.edit("alice", |user| user.may_change_password = false);
    let (tasks, _leads) = leader(&world, 1);
    world.clock.forward(Span::days(11));
    finish(&world, &tasks).await;
    assert_eq!(must_change(&world), ["bob"]);
}

#[tokio::test]
async fn a_user_is_reminded_before_the_policy_ends_a_password_that_the_domain_would_never_end() {
    let world = World::new();
    enable_email(&world, NoticeRecipients::default());
    enforce(
        &world,
        EnforcementRules { registration: None, password_expiry: Some(ReminderRule::for_days([3])) },
    );
    with_age(&world, "on");
    let now = world.clock.now();
    world.directory.edit("bob", |user| {
        (user.record.password_set, user.record.email) = (Some(now), Some("bob@corp.example".into()))
    });
    let by_the_domain = Some(now.plus(Span::days(10)));
    world.directory.edit("alice", |user| {
        (user.password_expires, user.record.email) = (by_the_domain, Some("alice@corp.example".into()))
    });
    world
        .directory
        .details
        .lock()
        .unwrap()
        .insert(("bob".into(), "preferredLanguage".into()), "fi, en;q=0.5, de_CH;q=0.8".into());
    let (tasks, _leads) = leader(&world, 1);
    let mut mails = Vec::new();
    for _ in 1..=12 {
        world.clock.forward(DAY);
        finish(&world, &tasks).await;
        mails.push(email_counts(&world).values().sum::<usize>());
    }
    mails.dedup();
    assert_eq!(mails, [0, 2], "both are reminded once, on the same day");
    let languages: Vec<_> =
        crate::notify::queued_emails(&world).into_iter().map(|(_, language, _)| language).collect();
    assert_eq!(languages, ["en", "de"]);
}

#[tokio::test]
async fn the_report_and_a_users_pages_know_the_policys_age() {
    let world = World::new();
    with_age(&world, "on");
    world.directory.edit("bob", |user| user.record.password_set = Some(world.clock.now()));
    let mut root = crate::staff::administrator(&world).await;
    assert_eq!(crate::reports::column(&mut root, "expiring-passwords", 1).await, ["EXAMPLE\\bob"]);

    let mut helpdesk = operator(&world).await;
    root.get("/admin/users").await;
    for never_expires in [false, true] {
        if never_expires {
            world
                .directory
                .edit("bob", |user| user.edit_logon_state = |state| state.enforces_change = Some(false));
        }
        for page in [find(&mut helpdesk, "bob").await, root.submit("/admin/users", &[("name", "bob")]).await]
        {
            assert_eq!(page.html.contains("Password expires</dt><dd>Never"), never_expires, "{}", page.html);
        }
    }
}

#[tokio::test]
async fn a_password_that_is_too_young_for_the_domain_gets_the_time_of_the_next_change() {
    let world = World::new();
    *world.directory.minimum_age.lock().unwrap() = Some(DAY);
    world.directory.edit("bob", |user| user.record.password_set = Some(world.clock.now()));
    for is_young in [true, false] {
        world.directory.set_controller(Controller::Remembers);
        let page = change(&world, "bob", "Fifteen-chars-1").await;
        assert_eq!(page.html.contains("You can change it again from"), is_young, "{}", page.html);
        world.clock.forward(DAY);
    }
}

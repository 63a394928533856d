//! Tasks that remove the credentials of many users: their emails, and what the realm remembers.

use super::*;
use crate::browser::STEP;
use crate::daily_tasks::send_all;
use crate::helpdesk_tasks::by_method::at_methods;
use crate::notify::{enable_email, queued_emails};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::state::daily_task::TaskAdvance;
use passquorum_sites_engine::profile_tasks::{self, ProgressListener, RemovalSelection, TaskContext};
use std::sync::Arc;

const REMOVE: (&str, &str) = ("end_methods", "on");

/// Gives an app to Alice and to `count` new users, and none to Bob. Returns the sorted addresses of those who have one.
async fn enrol(world: &World, count: usize) -> Vec<String> {
    take_methods(world, 1);
    add_app(world, "alice").await;
    let credential = world.consensus.state().all_credentials().next().unwrap().1.clone();
    let mut addresses = vec!["alice@corp.example".to_owned()];
    for name in (0..count).map(|number| format!("user{number:03}")) {
        hire(world, [name.clone()]);
        let action = Action::AddCredential { subject: subject(world, &name), credential: credential.clone() };
        world.consensus.apply(action).unwrap();
        addresses.push(format!("{name}@corp.example"));
    }
    enable_email(world, NoticeRecipients::default());
    world.directory.edit("bob", |user| user.record.email = Some("bob@corp.example".into()));
    addresses
}

fn recipients(world: &World) -> Vec<String> {
    queued_emails(world).into_iter().map(|(to, ..)| to).collect()
}

/// The mail server is down under one leader, and works under the next.
async fn assert_paced_delivery(world: &World, expected: &[String]) {
    assert_eq!(world.consensus.state().all_credentials().count(), 0);
    work_off(world, 2).await;
    let mut sent = recipients(world);
    assert!(sent.len() < expected.len(), "the outbox keeps room for codes");
    send_all(world);
    work_off(world, 3).await;
    sent.extend(recipients(world));
    sent.sort();
    assert_eq!(sent, expected);
}

async fn needs_passcode(world: &World, account: &str) -> bool {
    at_methods(world, account).await.get(STEP).await.html.contains("You have no method that can confirm")
}

#[tokio::test]
async fn a_bulk_removal_emails_each_affected_user_once() {
    let world = World::new();
    let expected = enrol(&world, TaskAdvance::OUTBOX_QUOTA + 20).await;
    request(&mut administrator(&world).await, &[STAFF, REMOVE]).await;
    world.directory.set_controller(Controller::Down);
    work_off(&world, 1).await;
    world.directory.set_controller(Controller::Up);
    assert_paced_delivery(&world, &expected).await;
    assert!(needs_passcode(&world, "alice").await);
    assert!(!needs_passcode(&world, "bob").await);
}

#[tokio::test]
async fn unregistering_emails_each_affected_user_once() {
    let world = World::new();
    let expected = enrol(&world, TaskAdvance::OUTBOX_QUOTA + 20).await;
    let context = TaskContext { ports: Arc::new(world.ports()), actor: Actor::Realm, dry_run: false };
    let connection = world.consensus.state().config().unwrap().connections.first().unwrap().clone();
    let selection = RemovalSelection::Group(DistinguishedName::parse(STAFF.1).unwrap());
    let (progress, _receiver) = tokio::sync::mpsc::channel(10_000);
    let result =
        profile_tasks::unregister(&context, &connection, &selection, false, ProgressListener::new(progress))
            .await;
    assert!(result.is_ok());
    assert_paced_delivery(&world, &expected).await;
}

#[tokio::test]
async fn a_removal_is_emailed_and_remembered() {
    let world = World::new();
    let expected = enrol(&world, 2).await;
    request(&mut administrator(&world).await, &[STAFF, REMOVE]).await;
    work_off(&world, 1).await;
    assert_eq!(recipients(&world), expected);
    assert!(needs_passcode(&world, "alice").await);
}

#[tokio::test]
async fn a_bulk_removal_email_mentions_the_passcode() {
    let world = World::new();
    enrol(&world, 0).await;
    request(&mut administrator(&world).await, &[STAFF, REMOVE]).await;
    work_off(&world, 1).await;
    assert!(
        crate::notify::letters(&world)
            .iter()
            .any(|email| email.text.contains("you need a temporary access code"))
    );
}

//! Whose recovery codes outlast a recovery, and who may register again without them.

use super::*;
use crate::factors::forgot;
use crate::notify::{enable_email, letters};
use passquorum_domain::authentication::objection::NewObjection;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::apply::RecoveryCodeHandling;
use passquorum_domain::state::command::Action;
use passquorum_sites_engine::methods::recovered_codes::review_all;
use passquorum_sites_engine::users;

const OUTAGE: Span = Span::hours(2);

/// Alice has only recovery codes when the realm is lost. Returns the realm after its recovery, the codes and the last entry's time.
async fn recovered(handling: RecoveryCodeHandling) -> (World, Vec<String>, Timestamp) {
    let world = realm();
    let factor = FactorAuthentication { factor: Factor::RecoveryCode };
    world.set_steps(vec![Activity::AuthenticateWithFactor(factor), reset()]);
    let codes = add_codes(&mut open(&world, "register", "alice").await.0).await;
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    world.directory.edit("alice", |user| user.record.email = Some("user@corp.example".into()));
    let last_entry = world.consensus.state().totals().latest;
    world.clock.forward(OUTAGE);
    world.consensus.recover(9, world.clock.now(), handling);
    world.clock.forward(OUTAGE);
    (world, codes, last_entry)
}

async fn lets_in(world: &World, code: &str) -> bool {
    forgot(world, "alice").await.0.post(STEP, &[("code", code)]).await.heading() == "Choose a new password"
}

async fn registers(world: &World) -> bool {
    let before = credentials(world);
    press(&mut open(world, "register", "alice").await.0, "add-recovery-codes").await;
    credentials(world) != before
}

#[tokio::test]
async fn codes_are_kept_unless_the_password_was_set_in_the_lost_time_or_their_user_is_staff() {
    type Date = fn(Timestamp) -> Option<Timestamp>;
    // Alice gets the groups of the named user.
    let before: Date = |last| Some(last.minus(Span::seconds(1)));
    let cases: [(&str, Date, bool); 8] = [
        ("alice", before, true),
        ("alice", |last| Some(last.plus(OUTAGE).plus(Span::minutes(1))), true),
        ("alice", |last| Some(last), false),
        ("alice", |last| Some(last.plus(Span::hours(1))), false),
        ("alice", |_| Some(Timestamp(0)), false),
        ("alice", |_| None, false),
        ("root", before, false),
        ("hilda", before, false),
    ];
    for (index, (account, date, is_kept)) in cases.into_iter().enumerate() {
        for is_leader_first in [false, true] {
            let (world, codes, last_entry) = recovered(RecoveryCodeHandling::Judge).await;
            let groups = world.directory.user(account).groups;
            world.directory.edit("alice", |user| {
                user.groups.extend(groups);
                user.record.password_set = date(last_entry);
            });
            if is_leader_first {
                review_all(&world.ports()).await.unwrap();
                assert_eq!(world.consensus.state().pending_code_reviews().count(), 0, "case {index}");
            } else {
                assert_eq!(lets_in(&world, &codes[0]).await, is_kept, "case {index}");
            }
            // The judgement stands, whatever the date becomes.
            let opposite = if is_kept { None } else { before(last_entry) };
            world.directory.edit("alice", |user| user.record.password_set = opposite);
            assert_eq!(lets_in(&world, &codes[1]).await, is_kept, "case {index}");
        }
    }
}

#[tokio::test]
async fn a_user_whose_only_method_was_voided_is_told_once_and_registers_once() {
    for handling in [RecoveryCodeHandling::Judge, RecoveryCodeHandling::Void] {
        let (world, ..) = recovered(handling).await;
        for _ in 0..2 {
            review_all(&world.ports()).await.unwrap();
        }
        let [email] = &letters(&world)[..] else { panic!("{} emails", letters(&world).len()) };
        for text in ["no longer work", "Register by", "only on the company network"] {
            assert!(email.text.contains(text), "{}", email.text);
        }
        assert!(registers(&world).await);
        assert!(!registers(&world).await, "the new codes guard the next change");
    }
}

#[tokio::test]
async fn the_password_registers_nothing_outside_late_for_the_privileged_after_an_objection_or_a_theft() {
    let obstacles: [fn(&World); 6] = [
        |world| world.visit_from("198.51.100.7"),
        |world| world.clock.forward(Span::days(30)),
        |world| world.directory.edit("alice", |user| user.is_protected = true),
        |world| {
            let groups = world.directory.user("hilda").groups;
            world.directory.edit("alice", |user| user.groups.extend(groups));
        },
        |world| {
            let subject = users::subject(&world.ports(), &world.directory.user("alice").record.user).unwrap();
            let notified_at = world.consensus.state().totals().latest;
            let objection = NewObjection { subject, notified_at, is_staff: false, alerts: Vec::new() };
            world.consensus.apply(Action::Object(Box::new(objection))).unwrap();
            world.clock.forward(Span::days(4));
            assert!(world.consensus.state().has_open_objection(subject, world.clock.now()));
        },
        |world| world.consensus.recover(10, world.clock.now(), RecoveryCodeHandling::VoidAfterTheft),
    ];
    for (index, obstacle) in obstacles.into_iter().enumerate() {
        let (world, ..) = recovered(RecoveryCodeHandling::Void).await;
        obstacle(&world);
        assert!(!registers(&world).await, "case {index}");
    }
}

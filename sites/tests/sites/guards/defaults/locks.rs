//! What a stranger's failures lock, and what the lock shows.

use super::locations::browser;
use crate::browser::{ANSWERS, Browser, Page, STEP, register, start, without_task};
use crate::fakes::World;
use crate::helpdesk_tasks::{find, hilda};
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::users;

const PASSWORD: &str = "Alice-0ld-Secret";
const SECOND_NAME: &str = "a.ames@corp.example";
const WRONG: [(&str, &str); 4] =
    [("answer-0", "no"), ("answer-1", "nor"), ("answer-2", "neither"), ("answer-3", "Elsewhere")];

async fn realm() -> World {
    let world = World::new();
    world.directory.edit("alice", |user| user.record.email = Some(SECOND_NAME.into()));
    register(&world.node("n1"), "alice", PASSWORD).await;
    world.directory.add_lockout(DomainLockout::new(5, Some(Span::minutes(30))).into());
    world
}

async fn submit(mut visitor: Browser, task: &str, name: &str, fields: &[(&str, &str)]) -> Page {
    start(&mut visitor, task, name).await;
    visitor.post(STEP, fields).await
}

/// The status, and what the page says about attempts and locks.
fn verdict(page: &Page) -> (u16, Vec<String>) {
    let html = without_task(&page.html);
    let sentences = html.split(['<', '>']).filter(|text| text.contains("ttempt") || text.contains("minute"));
    (page.status.as_u16(), sentences.map(str::to_owned).collect())
}

#[tokio::test]
async fn a_second_name_of_a_locked_account_acts_like_an_unknown_name_and_gives_no_guess() {
    let right_password = [("password", PASSWORD)];
    let ways = [
        ("forgot-password", WRONG.as_slice(), ANSWERS.as_slice()),
        ("register", &[("password", "Guess-1234")], &right_password),
    ];
    for (task, wrong, right) in ways {
        let world = realm().await;
        let visitor = || Browser::new(world.node("n1"));
        for _ in 0..5 {
            submit(visitor(), task, "alice", wrong).await;
        }
        let tried = world.directory.passwords_tried();
        for _ in 0..6 {
            let [real, unknown] = [
                submit(visitor(), task, SECOND_NAME, right).await,
                submit(visitor(), task, "b.ames@corp.example", right).await,
            ];
            assert_eq!(verdict(&real), verdict(&unknown), "{task}");
            assert!(real.status.is_client_error() && !verdict(&real).1.is_empty(), "{}", real.html);
        }
        assert_eq!(world.directory.passwords_tried(), tried);

        let subject = users::subject(&world.ports(), &world.directory.user("alice").record.user).unwrap();
        world.consensus.apply(Action::LiftLock(subject)).unwrap();
        for name in ["alice", SECOND_NAME] {
            assert_eq!(submit(visitor(), task, name, right).await.status, 200, "an unlock reaches {name}");
        }
    }
}

#[tokio::test]
async fn outside_never_gets_the_last_password_and_both_stay_below_the_domains_threshold() {
    let world = realm().await;
    let before = world.directory.passwords_tried();
    let mut totals = Vec::new();
    for peer in ["198.51.100.7", "10.1.2.3"] {
        for _ in 0..5 {
            submit(browser(&world, peer, None), "register", "alice", &[("password", "Guess-1234")]).await;
        }
        totals.push(world.directory.passwords_tried() - before);
    }
    assert_eq!(totals, [2, 3], "the fourth is for a browser that the realm knows");
}

#[tokio::test]
async fn failures_in_a_row_outside_turn_no_method_off_inside() {
    let world = realm().await;
    crate::identity::configure(&world, |config| config.policies[0].safeguards.max_failures = Some(10));
    for _ in 0..10 {
        submit(browser(&world, "198.51.100.7", None), "forgot-password", "alice", &WRONG).await;
        world.clock.forward(Span::minutes(15));
    }
    for (peer, passes) in [("198.51.100.7", false), ("10.1.2.3", true)] {
        let page = submit(browser(&world, peer, None), "forgot-password", "alice", &ANSWERS).await;
        assert_eq!(page.heading() == "Choose a new password", passes, "{peer}");
    }
}

#[tokio::test]
async fn the_helpdesk_sees_where_a_lock_applies() {
    let world = realm().await;
    for (peer, is_outside_only) in [("198.51.100.7", true), ("10.1.2.3", false)] {
        for _ in 0..5 {
            submit(browser(&world, peer, None), "forgot-password", "alice", &WRONG).await;
        }
        let page = find(&mut hilda(&world).await, "alice").await.html;
        assert!(page.contains("Locked for"), "{page}");
        assert_eq!(page.contains("(outside the company network)"), is_outside_only, "{page}");
        assert_eq!(page.contains("Can reset with"), is_outside_only, "{page}");
    }
}

//! The link with which a new employee chooses their first password.

use super::*;
use crate::fakes::{Controller, FakeUser, Quorum};
use crate::perimeter::Wire;
use crate::sign_in::second_factor::notes;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;
use passquorum_sites_engine::locale::{MessageKey, Texts};

const PATH: &str = "/self-service/first-password";
const HOME: &str = "alice@home.example";
const VOID: &str = "This link no longer works";
const FIRST: &str = "Tide lamp cork 7";

/// A realm with links, in which Alice's account is new.
pub(crate) fn hiring() -> World {
    let world = world(PolicyPreset::Standard);
    allow_links(&world);
    world
}

pub(crate) fn allow_links(world: &World) {
    enable_email(world, NoticeRecipients::default());
    edit_policy(world, |policy| {
        policy.first_password.enabled = true;
        policy.helpdesk.tasks.insert(HelpdeskTask::SendFirstPasswordLink);
        policy.helpdesk.verification = None;
    });
    world.directory.edit("alice", |user| user.created = Some(world.clock.now()));
}

pub(crate) async fn send_link(world: &World, once: &str, fields: &[(&str, &str)]) -> Page {
    act(&mut hilda(world).await, "/helpdesk/first-password", &named(world, "alice", once), fields).await
}

pub(crate) fn link_in(text: &str) -> String {
    text[text.find(PATH).unwrap()..].split_whitespace().next().unwrap().to_owned()
}

fn links(world: &World, to: &str) -> Vec<String> {
    letters(world)
        .iter()
        .filter(|email| email.to.to_string() == to)
        .map(|email| link_in(&email.text))
        .collect()
}

pub(crate) async fn sent(world: &World) -> String {
    send_link(world, "1", &[("to", HOME)]).await;
    links(world, HOME).pop().unwrap()
}

pub(crate) async fn open(world: &World, link: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.dmz_router(Wire::to(world)));
    let code = browser.get(link).await.hidden("code").unwrap();
    let page = browser.post(PATH, &[("code", &code)]).await;
    (browser, page)
}

#[tokio::test]
async fn a_new_employee_chooses_a_password_and_registers_once_though_a_scanner_was_first() {
    let world = hiring();
    let response = send_link(&world, "1", &[("to", " alice@home.example ")]).await;
    send_link(&world, "1", &[("to", HOME)]).await;
    let [link] = links(&world, HOME).try_into().unwrap();
    assert!(response.html.contains("The link is on its way to alice@home.example"), "{}", response.html);
    assert!(!response.html.contains(link.split_once('=').unwrap().1));
    let from = world.clock.now();
    let until = world.clock.now().plus(Span::days(3));
    let note = notes(&world, AuditEvent::FirstPasswordLinkSent { from, until });
    assert_eq!(note, "to alice@home.example for EXAMPLE\\alice, by Hilda Help\n");

    let (mut scanner, _) = open(&world, &link).await;
    let (mut browser, page) = open(&world, &link).await;
    assert_eq!(page.heading(), NEW_PASSWORD, "{}", page.html);
    assert!(choose(&mut browser, "Password123!").await.html.contains("too common"));
    world.directory.set_controller(Controller::Remembers);
    assert_eq!(choose(&mut browser, "Refused by the domain 7").await.heading(), NEW_PASSWORD);
    assert!(choose(&mut scanner, "Somebody else chose 7").await.html.contains(VOID));
    assert_eq!(choose(&mut browser, FIRST).await.heading(), METHODS);
    assert!(browser.post(STEP, &[]).await.html.contains(ADD_MORE));
    add_app(&world, &mut browser, 0).await;
    assert_eq!(browser.post(STEP, &[]).await.heading(), "Your password has been changed");
    assert_eq!(world.directory.user("alice").password, FIRST);
    assert!(open(&world, &link).await.1.html.contains(VOID));
    assert!(
        find(&mut hilda(&world).await, "alice").await.html.contains("used the link for a first password")
    );
}

#[tokio::test]
async fn the_account_is_checked_when_the_link_is_sent_when_it_is_opened_and_before_the_password() {
    let staff = |user: &mut FakeUser| {
        user.groups.push(DistinguishedName::parse("CN=PQ Helpdesk,DC=example,DC=com").unwrap())
    };
    let changes: [fn(&mut FakeUser); 6] = [
        |user| user.has_logged_on = true,
        |user| user.is_protected = true,
        |user| user.created = Some(Timestamp(1)),
        |user| user.created = None,
        |user| user.groups.clear(),
        staff,
    ];
    for (number, change) in changes.into_iter().enumerate() {
        let world = hiring();
        let link = sent(&world).await;
        let (mut early, _) = open(&world, &link).await;
        world.directory.edit("alice", change);
        assert!(open(&world, &link).await.1.html.contains(VOID), "{number}");
        assert!(choose(&mut early, FIRST).await.html.contains(VOID), "{number}");
        send_link(&world, "2", &[("to", "thief@home.example")]).await;
        assert_eq!(links(&world, "thief@home.example").len(), 0, "{number}");
        assert_ne!(world.directory.user("alice").password, FIRST);
    }
    let world = hiring();
    let link = sent(&world).await;
    add_app(&world, &mut alice(&world).await, 0).await;
    assert!(open(&world, &link).await.1.html.contains(VOID));
}

#[tokio::test]
async fn a_links_second_try_checks_the_account_again() {
    let changes: [fn(&mut FakeUser); 2] = [
        |user| user.has_logged_on = true,
        |user| user.groups.push(DistinguishedName::parse("CN=PQ Admins,DC=example,DC=com").unwrap()),
    ];
    for change in changes {
        let world = hiring();
        let (mut browser, _) = open(&world, &sent(&world).await).await;
        world.directory.set_controller(Controller::Remembers);
        assert_eq!(choose(&mut browser, "Refused by the domain 7").await.heading(), NEW_PASSWORD);
        world.directory.edit("alice", change);
        assert!(choose(&mut browser, FIRST).await.html.contains(VOID));
        assert_ne!(world.directory.user("alice").password, FIRST);
    }
}

#[tokio::test]
async fn a_link_works_from_its_day_for_the_time_of_the_policy() {
    let world = hiring();
    let day = |days| Date::from_timestamp(world.clock.now().plus(Span::days(days)));
    let late = send_link(&world, "1", &[("to", HOME), ("valid_from", &day(31).to_string())]).await;
    assert!(late.html.contains("Choose an earlier day.") && links(&world, HOME).is_empty());
    let wrong = send_link(&world, "2", &[("to", "alice@"), ("valid_from", "1.3.2027")]).await;
    assert!(
        ["id=\"to-wrong\"", "id=\"valid_from-wrong\"", "value=\"alice@\""]
            .iter()
            .all(|part| wrong.html.contains(part))
    );
    let first = day(10);
    send_link(&world, "3", &[("to", HOME), ("valid_from", &first.to_string())]).await;
    let link = links(&world, HOME).pop().unwrap();
    let not_yet =
        Texts::english().for_staff().format(&MessageKey("link-not-yet").with("from", first.start()));
    assert!(open(&world, &link).await.1.html.contains(&not_yet));
    world.clock.forward(first.start().since(world.clock.now()));
    assert_eq!(open(&world, &link).await.1.heading(), NEW_PASSWORD);
    world.clock.forward(Span::days(3));
    assert!(open(&world, &link).await.1.html.contains(VOID));
}

#[tokio::test]
async fn a_new_link_a_withdrawal_or_the_policy_ends_a_link_and_its_open_page() {
    for way in 0..3 {
        let world = hiring();
        let link = sent(&world).await;
        let (mut browser, _) = open(&world, &link).await;
        let mut helpdesk = hilda(&world).await;
        let alice = named(&world, "alice", "2");
        match way {
            0 => drop(send_link(&world, "2", &[("to", "right@home.example")]).await),
            1 => drop(act(&mut helpdesk, "/helpdesk/withdraw-passcode", &alice, &[]).await),
            _ => edit_policy(&world, |policy| policy.first_password.enabled = false),
        }
        assert!(choose(&mut browser, FIRST).await.html.contains(VOID), "{way}");
    }
}

#[tokio::test]
async fn a_link_whose_use_got_no_answer_still_serves_its_run_and_a_changed_one_serves_none() {
    let world = hiring();
    let link = sent(&world).await;
    let (start, code) = link.split_at(link.len() - 10);
    assert!(
        open(
            &world,
            &format!("{start}{}", code.replacen(|_| true, if code.starts_with('A') { "B" } else { "A" }, 1))
        )
        .await
        .1
        .html
        .contains(VOID)
    );
    let html = open(&world, start).await.1.html;
    assert!(html.contains("This link is not complete") && !html.contains("fill in the form"), "{html}");
    let (mut browser, _) = open(&world, &link).await;
    world.consensus.set_quorum(Quorum::Silent);
    choose(&mut browser.clone(), FIRST).await;
    world.consensus.set_quorum(Quorum::Whole);
    assert!(open(&world, &link).await.1.html.contains(VOID));
    assert_eq!(choose(&mut browser, FIRST).await.heading(), METHODS);
}

#[tokio::test]
async fn a_link_waits_while_an_admin_group_is_missing() {
    let world = hiring();
    let link = sent(&world).await;
    world.directory.lose("CN=PQ Admins,DC=example,DC=com");
    let (_, page) = open(&world, &link).await;
    assert!(page.html.contains("A group of administrators is missing"), "{}", page.html);
    world.directory.find_again();
    assert_eq!(open(&world, &link).await.1.heading(), NEW_PASSWORD);
}

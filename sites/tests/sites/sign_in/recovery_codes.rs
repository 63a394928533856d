//! Staff get recovery codes when they register a factor at their sign-in.

use super::enrolment::{enrol_app, passcode};
use super::second_factor::{FACTOR, configure, demand, is_in, open_factor_prompt};
use crate::browser::Browser;
use crate::factors::shown;
use crate::fakes::World;
use crate::helpdesk_tasks::by_method::subject;
use crate::staff::{administrator, location};
use passquorum_domain::authentication::credential::Credential;
use passquorum_domain::authentication::objection::NewObjection;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::Span;

const CODES: &str = "/admin/recovery-codes";

async fn enrol(world: &World, landing: &str) -> Browser {
    let typed = passcode(world, "root").await;
    let (mut browser, _) = open_factor_prompt(world).await;
    browser.post(FACTOR, &[("enrol", "on")]).await;
    browser.post(FACTOR, &[("passcode", &typed)]).await;
    assert_eq!(location(&enrol_app(world, &mut browser, FACTOR).await), landing);
    assert!(is_in(&mut browser).await);
    browser
}

#[tokio::test]
async fn codes_are_shown_once_and_a_second_enrolment_keeps_them() {
    let world = World::new();
    demand(&world, StaffRole::Full);
    let mut browser = enrol(&world, CODES).await;
    browser.node = world.node("n2");
    assert_eq!(shown(&browser.get(CODES).await).lines().count(), Credential::RECOVERY_CODE_COUNT);
    assert!(!browser.get(CODES).await.html.contains("Save your recovery codes"));
    enrol(&world, "/admin/").await;
}

#[tokio::test]
async fn replacing_suspended_codes_does_not_end_the_sign_in() {
    let world = World::new();

    demand(&world, StaffRole::Full);
    let old = enrol(&world, CODES).await.get(CODES).await;
    let objection = NewObjection {
        subject: subject(&world, "root"),
        notified_at: world.ports().now(),
        is_staff: false,
        alerts: Vec::new(),
    };
    world.consensus.apply(Action::Object(Box::new(objection))).unwrap();
    world.clock.forward(Span::hours(25));
    let new = enrol(&world, CODES).await.get(CODES).await;
    assert_ne!(shown(&old), shown(&new));
}

#[tokio::test]
async fn the_passcode_page_says_when_the_password_is_needed() {
    const PAGE: &str = "/admin/factors/passcode";
    let world = World::new();
    demand(&world, StaffRole::Helpdesk);
    configure(&world, |factors| factors.staff.passcode_needs_password = true);
    let mut root = administrator(&world).await;
    root.get(PAGE).await;
    assert!(
        root.submit(PAGE, &[("name", "hilda")]).await.html.contains("only at the Admin and Helpdesk sign-in")
    );
}

//! Helpdesk passcodes that a policy delays or emails.

use super::*;
use crate::notify::{enable_email, letters};
use crate::workflows::assign;
use passquorum_domain::email::NoticeRecipients;

const ENTER: &str = "Enter your temporary access code";
const WORK_ADDRESS: &str = "alice@corp.example";
const PRIVATE_ADDRESS: &str = "alice@home.example";

/// The passcodes in the queued emails to an address.
pub(super) fn emailed_passcodes(world: &World, to: &str) -> Vec<String> {
    letters(world)
        .into_iter()
        .filter(|email| email.to.as_str() == to && email.subject == "Your temporary access code")
        .map(|email| email.text.split("\n\n").nth(2).unwrap().to_owned())
        .collect()
}

fn emailing_realm() -> World {
    let world = realm();
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    edit_policy(&world, |policy| policy.safeguards.send_passcodes = true);
    world
}

async fn confirm_address(world: &World, browser: &mut Browser) {
    let earlier = letters(world);
    browser.post(STEP, &[("address", PRIVATE_ADDRESS)]).await;
    let email =
        letters(world).into_iter().find(|email| earlier.iter().all(|old| old.text != email.text)).unwrap();
    let code: String = email.text.chars().filter(char::is_ascii_digit).take(6).collect();
    browser.post(STEP, &[("code", &code)]).await;
}

async fn enter(world: &World, passcode: &str) -> Page {
    let mut browser = Browser::new(world.node("n2"));
    start(&mut browser, "use-passcode", "alice").await;
    browser.post(STEP, &[("passcode", passcode)]).await
}

#[tokio::test]
async fn a_delayed_passcode_works_only_after_the_delay() {
    let world = realm();
    enable_email(&world, Default::default());
    edit_policy(&world, |policy| policy.safeguards.passcode_delay = Some(Span::hours(2)));
    let (page, passcode) = assign(&mut hilda(&world).await, "1").await;
    assert!(page.html.contains("Assigned, valid from"), "{}", page.html);
    assert!(enter(&world, &passcode).await.html.contains("This temporary access code works from"));
    assert!(enter(&world, "01234-56789").await.has_message("wrong-name-or-code"));
    world.clock.forward(Span::minutes(150));
    let page = enter(&world, &passcode).await;
    assert_eq!(page.status, StatusCode::OK);
    assert_ne!(page.heading(), ENTER);
}

#[tokio::test]
async fn an_emailed_passcode_is_hidden_from_the_operator() {
    let world = emailing_realm();
    let mut helpdesk = hilda(&world).await;
    let form = named(&world, "alice", "same");
    let page = act(&mut helpdesk, "/helpdesk/passcode", &form, &[("length", "10")]).await;
    act(&mut helpdesk, "/helpdesk/passcode", &form, &[("length", "10")]).await;
    let passcodes = emailed_passcodes(&world, WORK_ADDRESS);
    assert_eq!(passcodes.len(), 1);
    assert!(page.html.contains("is on its way") && !page.html.contains(&passcodes[0]), "{}", page.html);
    let page = enter(&world, &passcodes[0]).await;
    assert_eq!(page.status, StatusCode::OK);
    assert_ne!(page.heading(), ENTER);
}

#[tokio::test]
async fn no_passcode_goes_to_an_address_that_the_password_can_change() {
    let world = emailing_realm();
    edit_policy(&world, |policy| policy.safeguards.objection_link = true);
    *world.directory.is_self_written.lock().unwrap() = true;
    let register_address = Activity::RegisterPrivateAddress(RegisterPrivateAddress::default());
    set_steps(&world, WorkflowKind::ManageProfile, vec![by_password(), register_address]);
    let (mut browser, _) = open(&world, "manage-profile", "alice").await;
    confirm_address(&world, &mut browser).await;

    let mut helpdesk = hilda(&world).await;
    let page = helpdesk.submit("/helpdesk/find", &[("name", "alice")]).await;
    assert!(page.html.contains("this user has no address") && !page.html.contains("/helpdesk/passcode"));
    let (page, shown) = assign(&mut helpdesk, "1").await;
    assert!(page.html.contains("this user has no address") && shown.is_empty(), "{}", page.html);

    let (mut browser, _) = open(&world, "register", "alice").await;
    let key = add_app(&world, &mut browser, 0).await;
    assert!(assign(&mut helpdesk, "1").await.0.html.contains("this user has no address"));

    world.clock.forward(Span::minutes(5));
    let (mut browser, _) = open(&world, "manage-profile", "alice").await;
    press(&mut browser, "confirm-app").await;
    browser.post(STEP, &[("code", &code(&world, &key, 0))]).await;
    confirm_address(&world, &mut browser).await;
    assign(&mut helpdesk, "1").await;
    assert_eq!(emailed_passcodes(&world, PRIVATE_ADDRESS).len(), 1);
    assert!(emailed_passcodes(&world, WORK_ADDRESS).is_empty());

    let emails = letters(&world);
    let path = "/self-service/not-me";
    let link = emails.iter().flat_map(|email| email.text.lines()).find(|line| line.contains(path)).unwrap();
    browser.get(path).await;
    browser.submit(path, &[("link", link)]).await;
    assert!(assign(&mut helpdesk, "1").await.0.html.contains("this user has no address"));
    let form = named(&world, "alice", "removal");
    let page = act(&mut helpdesk, "/helpdesk/remove-method", &form, &[("credential", "disputed")]).await;
    assert!(
        page.html.contains("The methods are removed") && !page.html.contains("may have added"),
        "{}",
        page.html
    );
}

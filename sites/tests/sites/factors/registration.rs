//! *Register methods*: the overview, and who may change it.

use super::{
    OVERVIEW, SITE, add_app, add_codes, add_passkey, asking, between, code, forgot, lets_in, options,
    overview, press, shown,
};
use crate::browser::{ANSWERS, Browser, STEP, start};
use crate::fakes::World;
use crate::notify::{enable_email, letters};
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::Span;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp;
use passquorum_sites_engine::methods::passcodes;
use passquorum_sites_engine::methods::passcodes::PasscodeSource;

const CONFIRM: &str = "Before you change anything, confirm that it is you";

fn credentials(world: &World) -> usize {
    world.consensus.state().all_credentials().count()
}

#[tokio::test]
async fn a_user_adds_and_removes_one_method_at_a_time_and_needs_one_to_finish() {
    let (world, mut alice) = asking(Factor::App).await;
    assert!(alice.post(STEP, &[]).await.html.contains("You need at least 1."));
    let page = press(&mut alice, "add-app").await;
    let key = shown(&page).replace(' ', "");
    assert!(
        page.html.contains("otpauth://totp/Example%20Works:alice%20%28")
            && page.html.contains(&format!("%29?secret={key}")),
        "{}",
        page.html
    );
    let wrong = alice.post(STEP, &[("code", "000000"), ("name", "Tablet")]).await;
    assert!(wrong.html.contains("does not match the key") && wrong.html.contains("value=\"Tablet\""));
    assert_eq!((shown(&wrong), credentials(&world)), (shown(&page), 0));
    press(&mut alice, "back").await;

    let key = add_app(&world, &mut alice, 0).await;
    assert_eq!(*key.to_base32(), shown(&page), "a key that was scanned still works");
    press(&mut alice, "add-questions").await;
    let chosen =
        [("question-2", "00000000-0000-0000-0000-000000000003"), ("question-3", "Where was the secret den?")];
    let page = alice.post(STEP, &[&chosen[..], &ANSWERS].concat()).await;
    assert_eq!(page.heading(), OVERVIEW);
    assert!(page.html.contains("Registered") && page.html.contains("Work &#60;phone&#62;"), "{}", page.html);
    assert!(lets_in(&world, &code(&world, &key, 0)).await);

    let remove = format!("remove-{}", between(&page, "name=\"remove-", "\""));
    let mut repeated = alice.clone();
    assert!(!press(&mut alice, &remove).await.html.contains("Work &#60;phone"));
    assert_eq!(press(&mut repeated, &remove).await.heading(), OVERVIEW);
    assert!(!lets_in(&world, &code(&world, &key, 1)).await);
    assert_eq!(alice.post(STEP, &[]).await.heading(), "Your methods have been saved");
}

#[tokio::test]
async fn the_overview_confirms_an_added_app_but_not_an_abandoned_one() {
    let (world, mut alice) = asking(Factor::App).await;
    add_app(&world, &mut alice, 0).await;
    assert!(alice.get(STEP).await.html.contains("The method has been added."));
    press(&mut alice, "add-app").await;
    assert!(!press(&mut alice, "back").await.html.contains("The method has been added."));
}

#[tokio::test]
async fn a_password_alone_changes_nothing_for_a_user_who_has_a_credential() {
    let (world, mut alice) = asking(Factor::App).await;
    let (mut early, _) = overview(&world, "alice", "Alice-0ld-Secret").await;
    let thiefs = totp::TotpKey::parse(shown(&press(&mut early, "add-app").await)).unwrap();
    let key = add_app(&world, &mut alice, 0).await;
    let remove = format!("remove-{}", between(&alice.get(STEP).await, "name=\"remove-", "\""));
    // It counts as an attempt to confirm.
    early.post(STEP, &[("code", &code(&world, &thiefs, 0))]).await;

    let (mut later, page) = overview(&world, "alice", "Alice-0ld-Secret").await;
    assert!(page.html.contains(CONFIRM) && !page.html.contains("name=\"add-"), "{}", page.html);
    for button in ["add-app", "add-questions", "confirm-recovery-code", &remove] {
        assert!(press(&mut later, button).await.html.contains(CONFIRM), "{button}");
    }
    assert_eq!(credentials(&world), 1);
    press(&mut later, "confirm-app").await;
    assert!(later.post(STEP, &[("code", &code(&world, &thiefs, 0))]).await.html.contains("3 attempts left"));
    let page = later.post(STEP, &[("code", &code(&world, &key, 0))]).await;
    assert!(!page.html.contains(CONFIRM) && page.html.contains(&remove), "{}", page.html);
}

#[tokio::test]
async fn a_recovery_code_or_a_passcode_opens_the_overview_after_a_device_is_lost() {
    let (world, mut alice) = asking(Factor::App).await;
    add_app(&world, &mut alice, 0).await;
    let codes = add_codes(&mut alice).await;
    let subject = world.consensus.state().all_credentials().next().unwrap().0;
    let secret = passcodes::hash_passcode(
        &world.ports(),
        PasscodeSource::Helpdesk,
        subject,
        &PasscodeText::parse("12345678").unwrap(),
    )
    .unwrap();
    world.consensus.apply(Action::AssignPasscode { subject, secret, life: Span::hours(1) }).unwrap();
    for (proof, field) in [
        (
            Activity::AuthenticateWithFactor(FactorAuthentication { factor: Factor::RecoveryCode }),
            ("code", &*codes[0]),
        ),
        (Activity::AuthenticateWithPasscode(PasscodeAuthentication {}), ("passcode", "12345678")),
    ] {
        world.set_steps(vec![proof, Activity::RegisterMethods(RegisterMethods::with_defaults())]);
        start(&mut alice, "forgot-password", "alice").await;
        let page = alice.post(STEP, &[field]).await;
        assert!(page.html.contains("name=\"remove-") && !page.html.contains(CONFIRM), "{}", page.html);
    }
}

#[tokio::test]
async fn new_recovery_codes_replace_the_old_ones_and_a_repeated_form_revives_none() {
    let (world, mut alice) = asking(Factor::RecoveryCode).await;
    let repeated = alice.clone();
    let page = press(&mut alice, "add-recovery-codes").await;
    let old: Vec<_> = shown(&page).lines().collect();
    assert!(lets_in(&world, old[0]).await, "codes that were shown count, whatever is pressed next");
    assert_eq!(shown(&press(&mut repeated.clone(), "add-recovery-codes").await), shown(&page));
    let page = press(&mut alice, "back").await;
    assert!(page.html.contains("9 left") && !page.html.contains(CONFIRM), "{}", page.html);
    let new = add_codes(&mut alice).await;
    press(&mut repeated.clone(), "add-recovery-codes").await;
    assert_eq!(
        (credentials(&world), lets_in(&world, old[1]).await, lets_in(&world, &new[0]).await),
        (1, false, true)
    );
}

#[tokio::test]
async fn a_user_has_three_apps_at_most_and_each_passkey_once() {
    let (world, mut alice) = asking(Factor::App).await;
    add_app(&world, &mut alice, 0).await;
    add_app(&world, &mut alice, 0).await;
    let mut twin = alice.clone();
    press(&mut twin, "back").await;
    add_codes(&mut twin).await;
    let fourth = totp::TotpKey::parse(shown(&press(&mut twin, "add-app").await)).unwrap();
    add_app(&world, &mut alice, 0).await;
    assert_eq!(press(&mut alice, "add-app").await.heading(), OVERVIEW);
    assert!(twin.post(STEP, &[("code", &code(&world, &fourth, 0))]).await.html.contains("Remove one first."));

    press(&mut alice, "back").await;
    press(&mut alice, "back").await;
    let device = add_passkey(&mut alice, 1).await;
    let options = options(&press(&mut alice, "add-passkey").await);
    assert!(
        options.contains("\"excludeCredentials\":[{")
            && options.contains("\"userVerification\":\"required\"")
    );
    let page = alice.post(STEP, &[("passkey", &device.create(&options).unwrap())]).await;
    assert!(page.html.contains("You have already registered this passkey."), "{}", page.html);
}

#[tokio::test]
async fn a_private_address_is_confirmed_and_shown_without_leaving_the_overview() {
    let world = World::new();
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    let methods = RegisterMethods {
        offered: [RegistrableMethod::PrivateAddress].into(),
        min_count: 1,
        ..RegisterMethods::with_defaults()
    };
    world.set_steps(vec![
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::RegisterMethods(methods),
    ]);
    let mut alice = Browser::new(world.node("n1"));
    start(&mut alice, "forgot-password", "alice").await;
    alice.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    press(&mut alice, "add-private-address").await;
    alice.post(STEP, &[("address", "alice@home.example")]).await;
    let text = letters(&world).remove(0).text.to_string();
    let digits = text.split(|letter: char| !letter.is_ascii_digit()).find(|word| word.len() == 6).unwrap();
    let page = alice.post(STEP, &[("code", digits)]).await;
    assert!(page.heading() == OVERVIEW && page.html.contains("a***@h***.example"), "{}", page.html);
    assert_eq!(alice.post(STEP, &[]).await.heading(), "Your methods have been saved");
}

#[tokio::test]
async fn a_passkey_at_another_port_blames_the_address() {
    let (world, mut browser) = asking(Factor::Passkey).await;
    let device = SoftwareAuthenticator { seed: [1; 32], origin: format!("{SITE}:8443"), counter: 0 };
    let response = device.create(&options(&press(&mut browser, "add-passkey").await)).unwrap();
    let mut refusals = vec![browser.post(STEP, &[("passkey", &response)]).await];
    for name in ["alice", "nobody"] {
        let (mut browser, page) = forgot(&world, name).await;
        refusals.push(browser.post(STEP, &[("passkey", &device.get(&options(&page)).unwrap())]).await);
    }
    for page in refusals {
        let problems = between(&page, "There is a problem", "</ul>");
        assert!(problems.contains("Passkeys do not work at this address"), "{problems}");
    }
    assert_eq!(credentials(&world), 0);
}

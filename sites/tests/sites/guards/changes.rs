//! Who may change a user's credentials, answers and private address.

use super::*;
use crate::notify::{enable_email, letters};
use crate::roles::give;
use crate::services::{NUMBER, play, proof};
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::email::NoticeRecipients;

const BY_PASSCODE: Activity = Activity::AuthenticateWithPasscode(PasscodeAuthentication {});

#[tokio::test(start_paused = true)]
async fn a_token_that_the_sign_in_of_staff_accepts_is_shown_before_another_factor_is_added() {
    let world = realm();
    play(&world);
    demand(&world, StaffRole::Full);
    configure(&world, |factors| factors.staff.second_factors = vec![Factor::Radius, Factor::RecoveryCode]);
    let (mut root, _) = open(&world, "register", "root").await;
    assert_contains(&press(&mut root, "add-recovery-codes").await, CONFIRM);
    assert_eq!(credentials(&world), []);
    press(&mut root, "confirm-radius").await;
    root.post(STEP, &[("passcode", "at-once")]).await;
    assert_eq!(add_codes(&mut root).await.len(), 10);
    assert_contains(&open(&world, "register", "alice").await.1, "name=\"add-app\"");
}

#[tokio::test(start_paused = true)]
async fn a_number_in_the_directory_counts_where_the_policy_accepts_it_and_a_passcode_stands_in() {
    let world = realm();
    play(&world);
    world.directory.edit("alice", |user| user.record.email = Some(NUMBER.into()));
    assert_contains(&open(&world, "register", "alice").await.1, "name=\"add-app\"");
    world.set_steps(vec![proof("provider:sms"), reset()]);
    assert_contains(&open(&world, "register", "alice").await.1, "name=\"confirm-provider:sms\"");
    assert_contains(&open(&world, "register", "bob").await.1, "name=\"add-app\"");
    set_steps(&world, WorkflowKind::UsePasscode, vec![BY_PASSCODE, methods()]);
    let passcode = passcode_for(&world, "alice").await;
    assert_contains(&use_passcode(&world, "alice", &passcode).await.1, "name=\"add-app\"");
}

#[tokio::test]
async fn a_delegated_policy_changes_nothing_that_proves_a_member_of_staff() {
    let world = realm();
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    add_answers(&world, "root").await;
    give(&world, "olga", AdminRole::PolicyAdministrator([POLICY].into()));
    let profile = world.directory.user("root").profile;
    for (activity, form) in [
        (methods(), vec![("add-recovery-codes", "on")]),
        (Activity::EditProfile(EditProfile::default()), answers()),
        (
            Activity::RegisterPrivateAddress(RegisterPrivateAddress::default()),
            vec![("address", "o@home.example")],
        ),
    ] {
        world.set_steps(vec![by_questions(), activity]);
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", "root").await;
        assert_contains(&browser.post(STEP, &ANSWERS).await, "We could not verify you");
        browser.post(STEP, &form).await;
    }
    assert_eq!((credentials(&world), world.directory.user("root").profile), (vec![], profile));
    assert!(letters(&world).is_empty());
}

#[tokio::test]
async fn answers_and_private_address_change_only_after_the_users_factor() {
    let world = realm();
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    let key = add_app(&world, &mut open(&world, "register", "alice").await.0, 0).await;
    let address = Activity::RegisterPrivateAddress(RegisterPrivateAddress::default());
    world.set_steps(vec![by_password(), address]);
    let (mut thief, _) = open(&world, "forgot-password", "alice").await;
    assert!(thief.post(STEP, &[("address", "thief@home.example")]).await.takes("app"));
    assert!(letters(&world).iter().all(|email| email.to.as_str() != "thief@home.example"));
    let (mut browser, _) = open(&world, "manage-profile", "alice").await;
    assert!(browser.post(STEP, &answers()).await.takes("app"));
    assert_eq!(world.directory.user("alice").profile, None);
    browser.post(STEP, &[("code", &code(&world, &key, 0))]).await;
    assert_eq!(browser.post(STEP, &answers()).await.heading(), "Your security questions have been saved");
}

#[tokio::test]
async fn where_a_passkey_is_demanded_a_code_confirms_no_change() {
    let world = realm();
    let (mut alice, _) = open(&world, "register", "alice").await;
    let key = add_app(&world, &mut alice, 0).await;
    let device = add_passkey(&mut alice, 1).await;
    assert!(open(&world, "register", "alice").await.1.takes("app"));
    let offered = [Factor::App, Factor::Passkey].map(AuthenticationMethod::Factor).into();
    let needs = ProofRequirement { strong: 1, phishing_resistant: true, ..ProofRequirement::any(1) };
    let privileged = Some(PrivilegedRequirement { groups: vec![group("Staff")], needs });
    let choice = AuthenticationMethods { privileged, ..AuthenticationMethods::any_of(offered) };
    world.set_steps(vec![Activity::AuthenticationMethods(choice), reset()]);
    set_steps(&world, WorkflowKind::Register, vec![by_password(), proof("app"), methods()]);
    let (mut browser, _) = open(&world, "register", "alice").await;
    let page = browser.post(STEP, &[("code", &code(&world, &key, 0))]).await;
    assert!(page.html.contains(CONFIRM) && !page.takes("app"), "{}", page.html);
    assert_contains(
        &browser.post(STEP, &[("passkey", &device.get(&options(&page)).unwrap())]).await,
        "name=\"add-app\"",
    );
}

#[tokio::test]
async fn a_passcode_drops_the_private_address_whatever_the_user_registers_then() {
    let world = realm();
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    let offered = [RegistrableMethod::App, RegistrableMethod::PrivateAddress].into();
    let methods = Activity::RegisterMethods(RegisterMethods {
        offered,
        min_count: 0,
        ..RegisterMethods::with_defaults()
    });
    set_steps(&world, WorkflowKind::Register, vec![by_password(), methods.clone()]);
    set_steps(&world, WorkflowKind::UsePasscode, vec![BY_PASSCODE, methods]);
    let (mut thief, _) = open(&world, "register", "alice").await;
    press(&mut thief, "add-private-address").await;
    thief.post(STEP, &[("address", "thief@home.example")]).await;
    let text = letters(&world).remove(0).text.to_string();
    let digits = text.split(|letter: char| !letter.is_ascii_digit()).find(|word| word.len() == 6).unwrap();
    assert_contains(&thief.post(STEP, &[("code", digits)]).await, "t***@h***.example");
    let (_, page) = use_passcode(&world, "alice", &passcode_for(&world, "alice").await).await;
    assert!(page.heading() == "Your methods" && !page.html.contains("t***@"), "{}", page.html);
}

/// The policy has no list, resets by an app, and registers only questions after a passcode. Returns the page after those.
async fn answer_after_passcode(world: &World) -> (Browser, Page) {
    world.set_steps(vec![proof("app"), reset()]);
    set_steps(
        world,
        WorkflowKind::UsePasscode,
        vec![BY_PASSCODE, Activity::EditProfile(EditProfile::default())],
    );
    let (mut browser, _) = use_passcode(world, "alice", &passcode_for(world, "alice").await).await;
    let page = browser.post(STEP, &answers()).await;
    (browser, page)
}

#[tokio::test]
async fn a_passcode_replaces_a_lost_factor_without_a_list() {
    let world = realm();
    let (mut alice, _) = open(&world, "register", "alice").await;
    add_app(&world, &mut alice, 0).await;
    let page = alice.get(STEP).await;
    press(&mut alice, &format!("remove-{}", between(&page, "name=\"remove-", "\""))).await;
    assert_eq!(credentials(&world), []);
    let (mut browser, _) = answer_after_passcode(&world).await;
    add_app(&world, &mut browser, 0).await;
    assert_eq!(credentials(&world).len(), 1);
}

#[tokio::test]
async fn a_passcode_adds_no_step_for_a_user_with_a_factor() {
    let world = realm();
    add_app(&world, &mut open(&world, "register", "alice").await.0, 0).await;
    assert_eq!(answer_after_passcode(&world).await.1.heading(), "Your security questions have been saved");
}

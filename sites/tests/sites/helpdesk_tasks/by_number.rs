//! Caller verification by a number: what it is bound to, when it ends, and who gets the secrets.

use super::by_method::{
    add_app, at_methods, by_factors, edit_policy, is_verified, next_code, reset_by_app, send, shown, subject,
};
use super::world_with_methods;
use super::*;
use crate::factors::{self, forgot};
use passquorum_domain::authentication::call::Call;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::command::Action;
use passquorum_factors::totp::TotpKey;
use passquorum_sites_engine::locale::Texts;

const CALL: &str = "/self-service/call";
const CONFIRM: [(&str, &str); 1] = [("confirm-call", "on")];
const PASSWORD: &str = "Tulip-Harbour-71-Kite";
const NEW_PASSWORD: [(&str, &str); 2] = [("new", PASSWORD), ("confirm", PASSWORD)];

/// A realm in which alice has an app.
pub(crate) async fn realm() -> (World, TotpKey) {
    let world = world_with_methods(by_factors());
    let key = add_app(&world, "alice").await;
    reset_by_app(&world);
    edit_policy(&world, |policy| policy.safeguards.verify_by_number = true);
    (world, key)
}

/// Returns the number and the address of its page.
async fn create_number(world: &World, operator: &mut Browser) -> (String, String) {
    let response = send(world, operator, "alice", &[("number", "on")]).await;
    let path = response.headers["location"].to_str().unwrap().to_owned();
    let page = operator.get(&path).await;
    assert!(page.headers.contains_key("refresh"));
    (page.html.split_once("class=\"passcode\" dir=\"ltr\">").unwrap().1[..6].to_owned(), path)
}

async fn enter(world: &World, name: &str, number: &str) -> (Browser, Page) {
    let mut caller = Browser::new(world.node("n2"));
    caller.get(CALL).await;
    let page = caller.post(CALL, &[("name", name), ("number", number)]).await;
    (caller, page)
}

async fn is_refused(world: &World, name: &str, number: &str) -> bool {
    let (_, page) = enter(world, name, number).await;
    page.status == StatusCode::UNPROCESSABLE_ENTITY && page.html.contains("or the number is wrong")
}

async fn pass_method(world: &World, key: &TotpKey, number: &str) -> Browser {
    let (mut caller, page) = enter(world, "alice", number).await;
    assert!(!page.html.contains("Hilda Help"));
    let page = caller.post(STEP, &[("code", &next_code(world, key))]).await;
    assert!(
        page.html.contains("Hilda Help") && page.html.contains("<li>Assign a temporary access code</li>"),
        "{}",
        page.html
    );
    caller
}

pub(crate) async fn confirm(world: &World, key: &TotpKey, number: &str) -> Browser {
    let mut caller = pass_method(world, key, number).await;
    caller.node = world.node("n3");
    let page = caller.post(STEP, &CONFIRM).await;
    assert!(page.html.contains("You have confirmed the call"), "{}", page.html);
    assert!(page.html.contains("Press “Continue”"));
    caller
}

pub(super) async fn decline(world: &World, key: &TotpKey) {
    let (number, _) = create_number(world, &mut hilda(world).await).await;
    pass_method(world, key, &number).await.post(STEP, &[("decline-call", "on")]).await;
}

#[tokio::test]
async fn only_the_confirming_browser_sets_the_password() {
    let (world, key) = realm().await;
    let mut operator = hilda(&world).await;
    let (number, path) = create_number(&world, &mut operator).await;
    let mut caller = confirm(&world, &key, &number).await;
    let page = operator.get(&path).await;
    let (above, below) = page.html.split_once("You have verified the caller").unwrap();
    assert!(!above.contains("Create a number") && below.contains("Let the caller choose a password"));
    assert!(!is_verified(&mut hilda(&world).await, "alice").await, "another browser");
    assert!(is_refused(&world, "alice", &number).await, "the number is used");
    assert!(caller.post(STEP, &NEW_PASSWORD).await.html.contains("data-wait"), "nothing is granted yet");

    let old_password = world.directory.user("alice").password;
    let alice = named(&world, "alice", "2");
    assert_eq!(
        act(&mut operator, "/helpdesk/reset", &alice, &NEW_PASSWORD).await.status,
        StatusCode::FORBIDDEN
    );
    assert_eq!(
        act(&mut operator, "/helpdesk/reset", &alice, &[("how", "made")]).await.status,
        StatusCode::OK
    );
    assert_eq!(world.directory.user("alice").password, old_password);
    caller.post(STEP, &[]).await;
    let page = caller.post(STEP, &NEW_PASSWORD).await;
    assert_eq!(world.directory.user("alice").password, PASSWORD, "{}", page.html);
    assert_eq!(act(&mut operator, "/helpdesk/reset", &alice, &[]).await.status, StatusCode::FORBIDDEN);
    let report =
        crate::staff::administrator(&world).await.get("/admin/reports/show?report=resets").await.html;
    assert!(report.contains("0 by users alone, 1 with the helpdesk"), "{report}");
    for name in ["operators", "most-helped"] {
        let page = crate::staff::administrator(&world)
            .await
            .get(&format!("/admin/reports/show?report={name}"))
            .await;
        assert_eq!(crate::reports::rows(&page)[0][1..3], ["1", "1"], "{name}");
    }
}

#[tokio::test]
async fn only_the_caller_sees_the_passcode_after_a_removed_method() {
    let (world, key) = realm().await;
    let mut operator = hilda(&world).await;
    let (number, _) = create_number(&world, &mut operator).await;
    let mut caller = confirm(&world, &key, &number).await;
    let id = world.consensus.state().credentials(subject(&world, "alice")).next().unwrap().id.to_string();
    let page =
        act(&mut operator, "/helpdesk/remove-method", &named(&world, "alice", "2"), &[("credential", &id)])
            .await;
    assert_eq!(page.status, StatusCode::OK);
    let page =
        act(&mut operator, "/helpdesk/passcode", &named(&world, "alice", "3"), &[("length", "10")]).await;
    let passcode = shown(&caller.get(STEP).await, "passcode").to_owned();
    assert!(!page.html.contains(&passcode));
    assert!(page.html.contains("UTC. The caller"), "{}", page.html);
    start(&mut caller, "use-passcode", "alice").await;
    caller.post(STEP, &[("passcode", &passcode)]).await;
    assert!(world.consensus.state().audit().any(|record| record.event == AuditEvent::PasscodeSpent));
}

#[tokio::test]
async fn a_number_is_bound_to_one_user_counts_guesses_and_expires() {
    let (world, _) = realm().await;
    let mut operator = hilda(&world).await;
    let (number, _) = create_number(&world, &mut operator).await;
    for name in ["bob", "nobody"] {
        assert!(is_refused(&world, name, &number).await, "{name}");
    }
    for _ in 0..Call::MAX_WRONG_GUESSES {
        assert!(!is_refused(&world, "alice", &number).await);
        assert!(is_refused(&world, "alice", "1").await);
    }
    assert!(is_refused(&world, "alice", &number).await);
    let (number, _) = create_number(&world, &mut operator).await;
    world.clock.forward(Call::NUMBER_LIFETIME);
    assert!(is_refused(&world, "alice", &number).await);
}

#[tokio::test]
async fn the_operator_is_told_that_a_number_has_expired() {
    let (world, _) = realm().await;
    let mut operator = hilda(&world).await;
    let (_, path) = create_number(&world, &mut operator).await;
    world.clock.forward(Call::NUMBER_LIFETIME);
    let page = operator.get(&path).await;
    assert!(page.html.contains("Start again with a new number"), "{}", page.html);
    assert!(!page.headers.contains_key("refresh"));
}

#[tokio::test]
async fn a_declined_call_warns_operators_for_a_day() {
    let (world, key) = realm().await;
    let mut operator = hilda(&world).await;
    let (number, path) = create_number(&world, &mut operator).await;
    let page = pass_method(&world, &key, &number).await.post(STEP, &[("decline-call", "on")]).await;
    assert_eq!(page.status, StatusCode::OK);
    assert!(page.html.contains("You have allowed nothing"), "{}", page.html);
    let warning = "may be an impostor";
    assert!(operator.get(&path).await.html.contains(warning));
    assert!(find(&mut operator, "alice").await.html.contains(warning));
    world.clock.forward(Span::hours(25));
    assert!(!find(&mut hilda(&world).await, "alice").await.html.contains(warning));
}

#[tokio::test]
async fn a_declined_call_warns_approvers() {
    let (world, key) = realm().await;
    edit_policy(&world, |policy| {
        policy.helpdesk.another_way = true;
        policy.safeguards.approvers = [ApproverKind::Staff].into();
    });
    let mut operator = hilda(&world).await;
    decline(&world, &key).await;
    let request = [("reason", "Called back on the desk phone"), ("task-ResetPassword", "on")];
    send(&world, &mut operator, "alice", &request).await;
    let page = crate::staff::administrator(&world).await.get("/admin/approvals").await;
    assert!(page.html.contains("may be an impostor"), "{}", page.html);
}

#[tokio::test]
async fn the_caller_reads_a_start_at_which_the_passcode_works() {
    let (world, key) = realm().await;
    enable_email(&world, Default::default());
    edit_policy(&world, |policy| policy.safeguards.passcode_delay = Some(Span::hours(1)));
    let mut operator = hilda(&world).await;
    let (number, _) = create_number(&world, &mut operator).await;
    let mut caller = confirm(&world, &key, &number).await;
    // Ten seconds after a full minute.
    world.clock.forward(Span(70_000 - world.clock.now().0 % 60_000));
    let from = Texts::english().for_staff().format_time(world.clock.now().plus(Span::minutes(61)));
    act(&mut operator, "/helpdesk/passcode", &named(&world, "alice", "2"), &[("length", "10")]).await;
    let page = caller.get(STEP).await;
    assert!(page.html.contains(&from) && !page.html.contains("Enter it again"), "{}", page.html);
}

#[tokio::test]
async fn a_call_opens_no_page_for_new_questions() {
    let world = World::new();
    configure(&world, all());
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let mut operator = hilda(&world).await;
    let page = act(&mut operator, "/helpdesk/enforce-update", &named(&world, "alice", "2"), &[]).await;
    assert_eq!(page.status, StatusCode::OK);
    edit_policy(&world, |policy| {
        policy.helpdesk = by_factors();
        policy.safeguards.verify_by_number = true;
    });
    let (number, _) = create_number(&world, &mut operator).await;
    let (mut caller, _) = enter(&world, "alice", &number).await;
    caller.post(STEP, &ANSWERS).await;
    caller.post(STEP, &CONFIRM).await;
    act(&mut operator, "/helpdesk/reset", &named(&world, "alice", "3"), &[]).await;
    caller.post(STEP, &[]).await;
    let page = caller.post(STEP, &NEW_PASSWORD).await;
    assert_eq!(world.directory.user("alice").password, PASSWORD, "{}", page.html);
}

#[tokio::test]
async fn a_caller_confirms_at_a_dmz_node() {
    let (world, key) = realm().await;
    let mut operator = hilda(&world).await;
    let (number, _) = create_number(&world, &mut operator).await;
    let mut caller = Browser::new(world.dmz_router(crate::perimeter::Wire::to(&world)));
    caller.get(CALL).await;
    caller.post(CALL, &[("name", "alice"), ("number", &number)]).await;
    caller.post(STEP, &[("code", &next_code(&world, &key))]).await;
    let page = caller.post(STEP, &CONFIRM).await;
    assert!(is_verified(&mut operator, "alice").await, "{}", page.html);
    let alice = subject(&world, "alice");
    let state = approval::restored(&world);
    assert!(state.call(alice, world.clock.now()).unwrap().is_confirmed);
}

#[tokio::test]
async fn a_password_that_an_operator_allows_bars_an_approver() {
    let (world, key) = realm().await;
    let mut operator = hilda(&world).await;
    let (number, _) = create_number(&world, &mut operator).await;
    confirm(&world, &key, &number).await;
    let is_barred =
        || world.consensus.state().is_barred_from_approving(subject(&world, "alice"), world.clock.now());
    assert!(!is_barred());
    act(&mut operator, "/helpdesk/reset", &named(&world, "alice", "2"), &[]).await;
    assert!(is_barred());
}

#[tokio::test]
async fn a_verification_needs_the_method_and_the_consent() {
    let (world, key) = realm().await;
    let mut operator = hilda(&world).await;
    let (number, _) = create_number(&world, &mut operator).await;
    enter(&world, "alice", &number).await.0.post(STEP, &CONFIRM).await;
    let mut caller = pass_method(&world, &key, &number).await;
    assert!(!is_verified(&mut operator, "alice").await);
    assert!(caller.post(STEP, &[("decline-call", "on")]).await.html.contains("You have allowed nothing"));
    assert!(is_refused(&world, "alice", &number).await);
    assert!(find(&mut operator, "alice").await.html.contains("denied having called"));
}

#[tokio::test]
async fn a_verification_ends_with_the_run_a_revocation_or_the_setting() {
    let (world, key) = realm().await;
    let mut operator = hilda(&world).await;
    let revocation = || Action::RevokeProofs { subject: subject(&world, "alice"), by: None };
    for cause in ["run", "revocation", "setting"] {
        let (number, _) = create_number(&world, &mut operator).await;
        let mut caller = confirm(&world, &key, &number).await;
        assert!(is_verified(&mut operator, "alice").await);
        match cause {
            "run" => drop(caller.get("/self-service/?cancel").await),
            "revocation" => assert!(world.consensus.apply(revocation()).is_ok()),
            _ => edit_policy(&world, |policy| policy.safeguards.verify_by_number = false),
        }
        assert!(!is_verified(&mut operator, "alice").await, "{cause}");
    }
    assert_eq!(
        send(&world, &mut operator, "alice", &[("number", "on")]).await.status,
        StatusCode::BAD_REQUEST
    );
    assert_eq!(operator.get(CALL).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_displaced_browser_can_decline_but_not_confirm() {
    let (world, key) = realm().await;
    let mut operator = hilda(&world).await;
    let (number, _) = create_number(&world, &mut operator).await;
    let mut owner = pass_method(&world, &key, &number).await;
    assert!(!is_refused(&world, "alice", &number).await);
    owner.clone().post(STEP, &CONFIRM).await;
    assert!(!is_verified(&mut operator, "alice").await);
    assert_eq!(owner.post(STEP, &[("decline-call", "on")]).await.status, StatusCode::OK);
    assert!(is_refused(&world, "alice", &number).await);
    assert!(find(&mut operator, "alice").await.html.contains("denied having called"));
}

#[tokio::test]
async fn a_number_lets_an_operator_lift_a_strangers_lock() {
    for name in ["bob", "root"] {
        let (world, _) = realm().await;
        edit_policy(&world, |policy| policy.safeguards.separate_counters = true);
        let mut owner = at_methods(&world, name).await;
        let key = factors::add_app(&world, &mut owner, 0).await;
        let passes = async |code: &str| {
            forgot(&world, name).await.0.post(STEP, &[("code", code)]).await.heading()
                == "Choose a new password"
        };
        for _ in 0..5 {
            passes("000000").await;
        }
        assert!(!passes(&next_code(&world, &key)).await);

        let mut operator = hilda(&world).await;
        let response = send(&world, &mut operator, name, &[("number", "on")]).await;
        let page = operator.get(crate::staff::location(&response)).await;
        let number = factors::between(&page, "class=\"passcode\" dir=\"ltr\">", "<");
        owner.get(CALL).await;
        owner.post(CALL, &[("name", name), ("number", number)]).await;
        owner.post(STEP, &[("code", &next_code(&world, &key))]).await;
        owner.post(STEP, &CONFIRM).await;
        act(&mut operator, "/helpdesk/unlock", &named(&world, name, "2"), &[]).await;
        assert!(passes(&next_code(&world, &key)).await, "{name}");
    }
}

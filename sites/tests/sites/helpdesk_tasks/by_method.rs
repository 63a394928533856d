//! Caller verification by a factor and in another way: what is offered, what counts, and for whom and how long it is valid.

use super::*;
use passquorum_domain::policy::workflow::{Activity, Factor, RegisterMethods, WorkflowKind};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::AuditRecord;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_factors::totp;
use passquorum_sites_engine::audit::note::split_detail;
use std::assert_matches;

const VERIFY: &str = "/helpdesk/verify";
const FORCE: &str = "/helpdesk/force-change";
const REASON: (&str, &str) = ("reason", "Called back\n on the  desk phone <b>");

/// Every task, for callers who are verified by an app or a recovery code.
pub(crate) fn by_factors() -> HelpdeskPolicy {
    let verification = Some(CallerVerification { questions: 0, ..VERIFIED });
    HelpdeskPolicy { verification, caller_factors: vec![Factor::App, Factor::RecoveryCode], ..all() }
}

pub(crate) fn edit_policy(world: &World, edit: impl FnOnce(&mut ManagementPolicy)) {
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    edit(&mut policy);
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
}

/// Lets *Register* take methods instead of questions.
pub(crate) fn take_methods(world: &World, min_methods: u8) {
    edit_policy(world, |policy| {
        let register = policy.workflows.iter_mut().find(|one| one.kind == WorkflowKind::Register).unwrap();
        register.activities.truncate(1);
        register.activities.push(Activity::RegisterMethods(RegisterMethods {
            min_count: min_methods,
            ..RegisterMethods::with_defaults()
        }));
    });
}

/// *Forgot my password* asks for an app.
pub(crate) fn reset_by_app(world: &World) {
    edit_policy(world, |policy| {
        let forgot =
            policy.workflows.iter_mut().find(|one| one.kind == WorkflowKind::ForgotPassword).unwrap();
        let proof = forgot.activities.iter_mut().find(|step| step.authenticates()).unwrap();
        *proof = passquorum_domain::policy::workflow::AuthenticationMethod::Factor(Factor::App).to_activity();
    });
}

pub(crate) fn subject(world: &World, account: &str) -> KeyedHash {
    world.vault.keyed_hash(KeyPurpose::Subject, &world.directory.user(account).record.user.guid.0).unwrap()
}

/// A user's browser at the page of their methods.
pub(crate) async fn at_methods(world: &World, account: &str) -> Browser {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", account).await;
    browser.post(STEP, &[("password", &world.directory.user(account).password)]).await;
    browser
}

pub(crate) fn shown<'p>(page: &'p Page, name: &str) -> &'p str {
    let rest = page.html.split_once(&format!("id=\"{name}\" dir=\"ltr\">"));
    assert!(rest.is_some(), "{}", page.html);
    rest.unwrap().1.split_once("</pre>").unwrap().0
}

/// The code of an app after its clock has moved on by one step.
pub(crate) fn next_code(world: &World, key: &totp::TotpKey) -> String {
    world.clock.forward(Span(30_000));
    key.code(totp::step_at(world.clock.now())).to_string()
}

pub(crate) async fn add_app(world: &World, account: &str) -> totp::TotpKey {
    let mut browser = at_methods(world, account).await;
    let key = totp::TotpKey::parse(shown(&browser.post(STEP, &[("add-app", "on")]).await, "key")).unwrap();
    let page = browser.post(STEP, &[("code", &next_code(world, &key)), ("name", "Work <phone>")]).await;
    assert_eq!(page.heading(), "Your methods", "{}", page.html);
    key
}

#[tokio::test]
async fn registration_recommends_a_method_until_the_user_has_one() {
    let world = World::new();
    take_methods(&world, 1);
    reset_by_app(&world);
    let mut browser = at_methods(&world, "alice").await;
    let page = browser.get(STEP).await.html;
    for text in ["Google Authenticator", "Recommended", "class=\"quiet\">Done<"] {
        assert!(page.contains(text), "{text} is missing in {page}");
    }
    let key = totp::TotpKey::parse(shown(&browser.post(STEP, &[("add-app", "on")]).await, "key")).unwrap();
    let page = browser.post(STEP, &[("code", &next_code(&world, &key)), ("name", "Phone")]).await.html;
    assert!(!page.contains("Recommended") && page.contains("type=\"submit\">Done<"), "{page}");
}

/// A realm in which alice has an app and nothing else, and an operator.
async fn called(helpdesk: HelpdeskPolicy) -> (World, Browser, totp::TotpKey) {
    let world = World::new();
    configure(&world, helpdesk);
    take_methods(&world, 1);
    let key = add_app(&world, "alice").await;
    let browser = hilda(&world).await;
    (world, browser, key)
}

pub(crate) async fn send(world: &World, browser: &mut Browser, account: &str, more: &[(&str, &str)]) -> Page {
    act(browser, VERIFY, &named(world, account, "1"), more).await
}

pub(crate) async fn begin(world: &World, browser: &mut Browser, account: &str, method: &str) -> String {
    let page = send(world, browser, account, &[("method", method)]).await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.html);
    page.hidden("run").unwrap()
}

pub(crate) async fn is_verified(browser: &mut Browser, account: &str) -> bool {
    find(browser, account).await.html.contains("This is valid until")
}

fn failures(world: &World) -> u32 {
    let target = AttemptTarget::UnknownBrowsers(subject(world, "alice"));
    world.consensus.state().counter(target).map_or(0, |counter| counter.failures)
}

/// The latest audit record with its note.
fn last_record(world: &World) -> (AuditRecord, String) {
    let record = world.consensus.state().audit().next_back().unwrap().clone();
    let note = world.vault.open(KeyPurpose::AuditDetail, &[], record.detail.as_ref().unwrap()).unwrap();
    (record, split_detail(&note).0)
}

#[tokio::test]
async fn an_app_code_verifies_a_caller_once_with_each_request_at_another_node() {
    let (world, mut browser, key) = called(by_factors()).await;
    reset_by_app(&world);
    let page = find(&mut browser, "alice").await;
    assert!(
        page.html.contains("value=\"app\"") && !page.html.contains("value=\"recovery-code\""),
        "{}",
        page.html
    );
    assert!(!page.html.contains("name=\"answer-0\"") && !page.html.contains("name=\"reason\""));
    assert!(page.html.contains("None; registered with other methods"));
    for method in ["recovery-code", "passkey", "nonsense"] {
        let page = send(&world, &mut browser, "alice", &[("method", method)]).await;
        assert_eq!(page.status, StatusCode::BAD_REQUEST, "{method}");
    }
    browser.node = world.node("n2");
    let run = begin(&world, &mut browser, "alice", "app").await;
    let code = next_code(&world, &key);
    assert_eq!(
        act(&mut browser, FORCE, &named(&world, "alice", "2"), &[]).await.status,
        StatusCode::FORBIDDEN
    );
    for node in ["n3", "n1"] {
        // The first answer is lost, and the browser sends the form again.
        browser.cookies.remove("__Host-pq-verified");
        browser.node = world.node(node);
        let page = send(&world, &mut browser, "alice", &[("run", &run), ("code", &code)]).await;
        assert!(page.html.contains("You have verified the caller."), "{}", page.html);
    }
    let (record, note) = last_record(&world);
    assert_matches!((record.event, record.actor), (AuditEvent::CallerVerified { .. }, Actor::Helpdesk(_)));
    assert_eq!(note, "EXAMPLE\\alice, by Hilda Help: app");
    assert_eq!(act(&mut browser, FORCE, &named(&world, "alice", "3"), &[]).await.status, StatusCode::OK);

    let mut other = hilda(&world).await;
    let run = begin(&world, &mut other, "alice", "app").await;
    let page = send(&world, &mut other, "alice", &[("run", &run), ("code", &code)]).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "the code is used up");
    assert!(!is_verified(&mut other, "alice").await);
}

#[tokio::test]
async fn a_recovery_code_verifies_a_caller_and_is_used_up() {
    let (world, mut browser, _) = called(by_factors()).await;
    let mut bob = at_methods(&world, "bob").await;
    let page = bob.post(STEP, &[("add-recovery-codes", "on")]).await;
    bob.post(STEP, &[]).await;
    let run = begin(&world, &mut browser, "bob", "recovery-code").await;
    let code = shown(&page, "codes").lines().next().unwrap();
    let page = send(&world, &mut browser, "bob", &[("run", &run), ("code", code)]).await;
    assert!(
        page.html.contains("You have verified the caller.") && page.html.contains("9 left"),
        "{}",
        page.html
    );
}

#[tokio::test]
async fn wrong_codes_count_on_the_users_counter_and_only_another_way_helps_during_the_lock() {
    let (world, mut browser, key) = called(HelpdeskPolicy { another_way: true, ..by_factors() }).await;
    let mut run = begin(&world, &mut browser, "alice", "app").await;
    for count in 1..5 {
        let fields = [("run", run.as_str()), ("code", "000000")];
        send(&world, &mut browser, "alice", &fields).await;
        let reloaded = send(&world, &mut browser, "alice", &fields).await;
        assert_eq!((reloaded.status, failures(&world)), (StatusCode::UNPROCESSABLE_ENTITY, count));
        run = reloaded.hidden("run").unwrap();
    }
    for code in ["000000".to_owned(), next_code(&world, &key)] {
        let page = send(&world, &mut browser, "alice", &[("run", &run), ("code", &code)]).await;
        assert!(page.html.contains("PQ-LOCKED"), "{}", page.html);
    }
    let page = find(&mut browser, "alice").await;
    assert!(
        page.html.contains("until the lock ends") && !page.html.contains("name=\"method\""),
        "{}",
        page.html
    );
    send(&world, &mut browser, "alice", &[REASON]).await;
    let page = act(&mut browser, "/helpdesk/unlock", &named(&world, "alice", "2"), &[]).await;
    assert_eq!((page.status, failures(&world)), (StatusCode::OK, 0));
}

#[tokio::test]
async fn a_dialogue_is_for_one_caller_one_operator_one_browser_and_ten_minutes() {
    let (world, mut browser, key) = called(by_factors()).await;
    let bobs = add_app(&world, "bob").await;
    world.directory.edit("olga", |user| user.groups.push(dn("CN=PQ Helpdesk,DC=example,DC=com")));
    let run = begin(&world, &mut browser, "alice", "app").await;
    let mut olga = browser.clone();
    olga.cookies.remove("__Host-pq-helpdesk");
    sign_in(&mut olga, "helpdesk", "olga", "Olga-0ld-Secret").await;
    olga.get("/helpdesk/").await;
    let refuses = async |browser: &mut Browser, account, key| {
        let page = send(&world, browser, account, &[("run", &run), ("code", &next_code(&world, key))]).await;
        page.html.contains("There is nothing to verify")
    };
    assert!(refuses(&mut browser, "bob", &bobs).await, "another caller");
    assert!(refuses(&mut olga, "alice", &key).await, "another operator in the same browser");
    assert!(refuses(&mut hilda(&world).await, "alice", &key).await, "another browser");
    world.clock.forward(Span::minutes(10));
    assert!(refuses(&mut browser, "alice", &key).await, "too late");
}

#[tokio::test]
async fn a_verification_is_valid_only_while_the_policy_allows_its_way() {
    let everything = HelpdeskPolicy { verification: Some(VERIFIED), another_way: true, ..by_factors() };
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    configure(&world, everything.clone());
    take_methods(&world, 1);
    let key = add_app(&world, "alice").await;
    let mut browsers = [hilda(&world).await, hilda(&world).await, hilda(&world).await];
    let page = find(&mut browsers[0], "alice").await;
    let answer = ANSWERS[usize::from(!page.html.contains("Which town"))].1;
    send(&world, &mut browsers[0], "alice", &[("answer-0", answer)]).await;
    let run = begin(&world, &mut browsers[1], "alice", "app").await;
    send(&world, &mut browsers[1], "alice", &[("run", &run), ("code", &next_code(&world, &key))]).await;
    send(&world, &mut browsers[2], "alice", &[REASON]).await;
    let policies = [
        HelpdeskPolicy { another_way: true, ..by_factors() },
        HelpdeskPolicy { caller_factors: vec![Factor::RecoveryCode], ..everything.clone() },
        HelpdeskPolicy { another_way: false, ..everything },
    ];
    for (lost, helpdesk) in policies.into_iter().enumerate() {
        configure(&world, helpdesk);
        for (way, browser) in browsers.iter_mut().enumerate() {
            assert_eq!(is_verified(browser, "alice").await, way != lost, "way {way} without way {lost}");
        }
    }
    edit_policy(&world, |policy| policy.helpdesk.caller_factors.clear());
    let page =
        send(&world, &mut browsers[1], "alice", &[("run", &run), ("code", &next_code(&world, &key))]).await;
    assert_eq!(page.status, StatusCode::BAD_REQUEST, "nor does a dialogue go on");
}

#[tokio::test]
async fn a_user_who_never_registered_is_verified_in_another_way_with_a_reason_in_the_audit() {
    let (world, mut browser, _) = called(by_factors()).await;
    let page = find(&mut browser, "bob").await;
    assert!(page.html.contains("pass the call to an administrator"), "{}", page.html);
    assert_eq!(send(&world, &mut browser, "bob", &[REASON]).await.status, StatusCode::FORBIDDEN);
    edit_policy(&world, |policy| policy.helpdesk.another_way = true);
    let page = find(&mut browser, "bob").await;
    assert!(page.html.contains("name=\"reason\"") && !page.html.contains("pass the call"), "{}", page.html);
    for reason in ["", " o k \n\n  ", &"x".repeat(301)] {
        let page = send(&world, &mut browser, "bob", &[("reason", reason)]).await;
        assert!(page.html.contains("Write between 5 and 300 characters."), "{reason:?}: {}", page.html);
    }
    assert!(!is_verified(&mut browser, "bob").await);
    let page = send(&world, &mut browser, "bob", &[REASON]).await;
    assert!(page.html.contains("/helpdesk/passcode") && !page.html.contains("desk phone"), "{}", page.html);
    let (record, note) = last_record(&world);
    assert_matches!(record.event, AuditEvent::CallerVerifiedAnotherWay { .. });
    assert_eq!(record.subject, Some(subject(&world, "bob")));
    assert_eq!(note, "EXAMPLE\\bob, by Hilda Help: Called back on the desk phone <b>");
    assert!(!is_verified(&mut browser, "alice").await);
}

#[tokio::test]
async fn staff_are_never_verified_in_another_way() {
    let (world, mut browser, _) = called(HelpdeskPolicy { another_way: true, ..by_factors() }).await;
    assert!(!find(&mut browser, "root").await.html.contains("name=\"reason\""));
    assert_eq!(send(&world, &mut browser, "root", &[REASON]).await.status, StatusCode::FORBIDDEN);
    send(&world, &mut browser, "bob", &[REASON]).await;
    assert!(is_verified(&mut browser, "bob").await);
    world.directory.edit("bob", |user| user.groups.push(dn("CN=PQ Admins,DC=example,DC=com")));
    assert!(!is_verified(&mut browser, "bob").await, "he has become staff");
}

#[tokio::test]
async fn an_operators_guesses_turn_a_method_off() {
    let (world, mut browser, key) = called(by_factors()).await;
    edit_policy(&world, |policy| {
        policy.lockout.threshold = 20;
        policy.safeguards.max_failures = Some(10);
    });
    let last = begin(&world, &mut browser, "alice", "app").await;
    for _ in 0..10 {
        let run = begin(&world, &mut browser, "alice", "app").await;
        send(&world, &mut browser, "alice", &[("run", &run), ("code", "000000")]).await;
    }
    let page =
        send(&world, &mut browser, "alice", &[("run", &last), ("code", &next_code(&world, &key))]).await;
    assert!(page.html.contains("This method is turned off"), "{}", page.html);
    assert!(!is_verified(&mut browser, "alice").await);
}

#[tokio::test]
async fn an_operator_cannot_withdraw_the_passcode_of_staff() {
    let (world, mut browser, _) = called(by_factors()).await;
    crate::sign_in::enrolment::passcode(&world, "root").await;
    assert!(!find(&mut browser, "root").await.html.contains("/helpdesk/withdraw-passcode"));
    let page = act(&mut browser, "/helpdesk/withdraw-passcode", &named(&world, "root", "1"), &[]).await;
    assert_eq!(page.status, StatusCode::FORBIDDEN);
    assert!(world.consensus.state().passcode(subject(&world, "root"), world.clock.now()).is_some());
}

//! *Authentication methods* that needs more than any one method.

use super::{
    PASSED, add_app, add_codes, add_passkey, code, forgot, options, overview, press, registering, reset,
};
use crate::browser::{ANSWERS, Browser, Page, STEP, register};
use crate::fakes::{CONNECTION, World};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::*;

const ANOTHER: &str = "methods-another-lead";
const TOO_FEW: &str = "You have not registered enough methods";
const TWO: ProofRequirement = ProofRequirement::any(2);
const QUESTIONS: &str = "0";
const APP: &str = "1";
const PASSKEY: &str = "2";
const RECOVERY: &str = "3";
const PASSWORD: &str = "4";

fn all() -> AuthenticationMethods {
    AuthenticationMethods::any_of(vec![
        AuthenticationMethod::Questions(QuestionAuthentication::with_selection(QuestionSelection::All)),
        AuthenticationMethod::Factor(Factor::App),
        AuthenticationMethod::Factor(Factor::Passkey),
        AuthenticationMethod::Factor(Factor::RecoveryCode),
        AuthenticationMethod::Password(PasswordAuthentication {}),
    ])
}

/// A realm in which Alice, Bob and the administrator have questions.
async fn world(methods: AuthenticationMethods) -> World {
    let world = World::new();
    let model = registering();
    for (name, password) in
        [("alice", "Alice-0ld-Secret"), ("bob", "Bob-0ld-Secret"), ("root", "Rita-0ld-Secret")]
    {
        register(&world.node("n1"), name, password).await;
    }
    let config = (**model.consensus.state().config().unwrap()).clone();
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
    world.set_steps(vec![Activity::AuthenticationMethods(methods), reset()]);
    world
}

async fn alice(world: &World) -> Browser {
    overview(world, "alice", "Alice-0ld-Secret").await.0
}

fn offered(page: &Page) -> Vec<&str> {
    let links =
        page.html.split("name=\"method\" value=\"").skip(1).map(|rest| rest.split_once('"').unwrap().0);
    let fields = [("app", APP), ("passkey", PASSKEY), ("recovery-code", RECOVERY)];
    let mut offered: Vec<_> = fields
        .into_iter()
        .filter_map(|(method, index)| page.takes(method).then_some(index))
        .chain(links)
        .collect();
    offered.sort_unstable();
    offered
}

async fn by(browser: &mut Browser, method: &str, fields: &[(&str, &str)]) -> Page {
    browser.post(STEP, &[("method", method)]).await;
    browser.post(STEP, fields).await
}

async fn by_questions(world: &World, name: &str) -> (Browser, Page) {
    let (mut browser, _) = forgot(world, name).await;
    let page = by(&mut browser, QUESTIONS, &ANSWERS).await;
    (browser, page)
}

#[tokio::test]
async fn all_are_offered_everything_until_a_first_proof_and_then_only_what_they_have() {
    let world = world(AuthenticationMethods { needs: TWO, ..all() }).await;
    let key = add_app(&world, &mut alice(&world).await, 0).await;
    for name in ["alice", "bob", "ghost"] {
        let (_, page) = forgot(&world, name).await;
        assert_eq!(offered(&page), [QUESTIONS, APP, PASSKEY, RECOVERY, PASSWORD]);
        assert!(page.html.contains("You need 2 different methods"));
    }
    let (mut browser, page) = by_questions(&world, "alice").await;
    assert_eq!((page.has_message(ANOTHER), offered(&page)), (true, vec![APP, PASSWORD]));
    let page = browser.post(STEP, &[("method", QUESTIONS)]).await;
    assert!(page.html.contains("Choose one of these."), "a method counts once: {}", page.html);
    browser.post(STEP, &[("method", PASSWORD)]).await;
    assert!(press(&mut browser, "other").await.has_message(ANOTHER), "the first proof stays");
    browser.node = world.node("n2");
    assert_eq!(by(&mut browser, APP, &[("code", &code(&world, &key, 0))]).await.heading(), PASSED);
}

#[tokio::test]
async fn a_right_answer_of_one_method_forgives_no_guess_at_another() {
    let world = world(AuthenticationMethods { needs: TWO, ..all() }).await;
    add_app(&world, &mut alice(&world).await, 0).await;
    for left in [4, 3, 2] {
        let (mut browser, _) = by_questions(&world, "alice").await;
        let page = by(&mut browser, APP, &[("code", "000000")]).await;
        assert!(page.html.contains(&format!("You have {left} attempts left.")), "{}", page.html);
    }
}

#[tokio::test]
async fn only_sufficiently_strong_methods_are_offered() {
    let world = world(AuthenticationMethods { needs: ProofRequirement { strong: 1, ..TWO }, ..all() }).await;
    add_codes(&mut alice(&world).await).await;
    assert_eq!(offered(&by_questions(&world, "alice").await.1), [RECOVERY]);
    let (_, page) = by_questions(&world, "bob").await;
    assert!(page.html.contains(TOO_FEW), "{}", page.html);
}

#[tokio::test]
async fn staff_and_privileged_groups_need_more_and_a_missing_group_makes_everybody_privileged() {
    let with = |group: &str| {
        let groups =
            vec![RoleScope { connection: CONNECTION, group: DistinguishedName::parse(group).unwrap() }];
        let needs = ProofRequirement { phishing_resistant: true, ..ProofRequirement::default() };
        AuthenticationMethods { privileged: Some(PrivilegedRequirement { groups, needs }), ..all() }
    };
    let world = world(with("CN=PQ Helpdesk,DC=example,DC=com")).await;
    let device = add_passkey(&mut overview(&world, "root", "Rita-0ld-Secret").await.0, 1).await;
    assert_eq!(by_questions(&world, "alice").await.1.heading(), PASSED);
    let (mut root, page) = by_questions(&world, "root").await;
    assert_eq!(offered(&page), [PASSKEY]);
    let response = device.get(&options(&root.post(STEP, &[("method", PASSKEY)]).await)).unwrap();
    assert_eq!(root.post(STEP, &[("passkey", &response)]).await.heading(), PASSED);
    world.directory.lose("CN=Gone,DC=example,DC=com");
    for group in ["CN=Staff,DC=example,DC=com", "CN=Gone,DC=example,DC=com"] {
        world.set_steps(vec![Activity::AuthenticationMethods(with(group)), reset()]);
        assert!(by_questions(&world, "alice").await.1.html.contains(TOO_FEW), "{group}");
    }
}

#[tokio::test]
async fn questions_stop_counting_for_a_user_who_has_registered_a_factor() {
    let world = world(AuthenticationMethods { questions_fade: true, ..all() }).await;
    assert_eq!(by_questions(&world, "alice").await.1.heading(), PASSED);
    let key = add_app(&world, &mut alice(&world).await, 0).await;
    let (mut browser, page) = by_questions(&world, "alice").await;
    assert_eq!(offered(&page), [APP, PASSWORD]);
    assert_eq!(by(&mut browser, APP, &[("code", &code(&world, &key, 0))]).await.heading(), PASSED);
    assert_eq!(by_questions(&world, "bob").await.1.heading(), PASSED);
}

#[tokio::test]
async fn leaving_after_the_first_of_two_proofs_ends_every_copy_of_the_run() {
    let world = world(AuthenticationMethods { needs: TWO, ..all() }).await;
    let (mut browser, _) = by_questions(&world, "alice").await;
    let mut copy = browser.clone();
    browser.get("/self-service/?cancel").await;
    assert!(copy.get(STEP).await.html.contains("PQ-SESSION-EXPIRED"));
}

#[test]
fn a_policy_cannot_need_more_than_it_offers_nor_offer_what_is_not_set_up() {
    let config = registering().consensus.state().config().unwrap().clone();
    let change = |methods| {
        let mut policy = config.policies.first().unwrap().clone();
        policy.workflows.retain(|workflow| workflow.kind == WorkflowKind::ForgotPassword);
        policy.workflows.first_mut().unwrap().activities =
            vec![Activity::AuthenticationMethods(methods), reset()];
        ConfigChange::PutPolicy(Box::new(policy))
    };
    let problem = |methods| config.with_change(change(methods)).unwrap_err().remove(0).message;
    let needs = ProofRequirement { strong: 4, ..TWO };
    assert!(problem(AuthenticationMethods { needs, ..all() }).contains("must offer enough"));
    let mut methods = all();
    methods.offered.push(AuthenticationMethod::Factor(Factor::Radius));
    assert!(problem(methods).starts_with("radius is not set up"));
}

//! Export and import of workflows between realms on the Admin site.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page};
use crate::fakes::{FakeExtensions, POLICY, World, signed};
use crate::roles::{OTHER, realm, signed_in};
use crate::staff::{administrator, fields_of, location, send, set, upload};
use http::StatusCode;
use passquorum_domain::config::{BundledQuestion, BundledWorkflows};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::ids::{PolicyId, QuestionId, WorkflowId};
use std::slice::from_ref;
use uuid::Uuid;

const BADGE: WorkflowId = WorkflowId(Uuid::from_u128(900));

fn policy(world: &World) -> ManagementPolicy {
    world.consensus.state().config().unwrap().policy(POLICY).unwrap().clone()
}

fn path(policy: PolicyId, what: &str) -> String {
    format!("/admin/policies/{policy}/workflows/{what}")
}

/// A custom workflow that has a script, and runs a command where one is named.
fn badge(command: Option<&str>) -> Workflow {
    let own = CustomActivity {
        name: "Badge".into(),
        script: "fn pre_load(run) {}".into(),
        command: command.map(|name| name.parse().unwrap()),
        ..CustomActivity::default()
    };
    let [proves, acts] = [
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::UnlockAccount(UnlockAccount::default()),
    ];
    Workflow {
        id: BADGE,
        kind: WorkflowKind::Custom,
        name: "A new badge".into(),
        activities: vec![proves, Activity::Custom(Box::new(own)), acts],
        ..policy(&World::new()).workflows.remove(0)
    }
}

fn contents(workflows: &[Workflow]) -> BundledWorkflows {
    BundledWorkflows { workflows: workflows.to_vec(), questions: Vec::new() }
}

/// A file as another realm would have signed it.
fn file(workflows: &[Workflow]) -> String {
    signed("the test realm", &contents(workflows))
}

/// Uploads a file in a policy's import form, with the fingerprint to trust.
async fn bring(browser: &mut Browser, policy: PolicyId, text: &str, trust: &str) -> Page {
    let path = path(policy, "import");
    let mut fields = fields_of(&browser.get(&path).await);
    set(&mut fields, "trust", trust);
    upload(browser, &path, &fields, ("bundle", "workflows.toml", text.as_bytes())).await
}

/// The fingerprint of the other realm.
fn trust() -> String {
    "0e".repeat(32)
}

#[tokio::test]
async fn chosen_workflows_are_downloaded_and_the_audit_has_it() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let list = browser.get(&format!("/admin/policies/{POLICY}/workflows")).await;
    assert!(list.html.contains(&path(POLICY, "export")) && list.html.contains(&path(POLICY, "import")));
    let chosen = &policy(&world).workflows[1..3];
    let boxes: Vec<_> = chosen.iter().map(|workflow| format!("workflow.{}", workflow.id)).collect();
    let fields: Vec<_> = boxes.iter().map(|name| (name.as_str(), "on")).collect();
    let page = browser.submit(&path(POLICY, "export"), &fields).await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.html);
    assert_eq!(page.headers["content-disposition"], "attachment; filename=\"workflows.toml\"");
    assert_eq!(page.html, signed("this realm", &contents(chosen)));
    let exports = |world: &World| {
        let event = AuditEvent::WorkflowsExported(POLICY);
        world.consensus.state().audit().filter(|record| record.event == event).count()
    };
    assert_eq!(exports(&world), 1);

    assert_eq!(browser.submit(&path(POLICY, "export"), &[]).await.status, StatusCode::BAD_REQUEST);
    let foreign_field = format!("workflow.{BADGE}");
    let page = browser.submit(&path(POLICY, "export"), &[(&foreign_field, "on")]).await;
    assert_eq!((page.status, exports(&world)), (StatusCode::NOT_FOUND, 1));
}

#[tokio::test]
async fn another_realms_workflows_are_taken_once_it_is_trusted_and_what_they_change_was_seen() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let before = policy(&world);
    let forgot = before.workflows.iter().find(|one| one.kind == WorkflowKind::ForgotPassword).unwrap();
    let theirs = Workflow { id: WorkflowId(Uuid::nil()), name: "Lost it".into(), ..forgot.clone() };
    let text = file(&[theirs, badge(Some("print_badge"))]);

    let page = bring(&mut browser, POLICY, &text, "").await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    let signer_text = format!("signed by “the test realm” with the fingerprint {}", trust());
    assert!(page.html.contains(&signer_text), "{}", page.html);
    // The form keeps the file while the administrator compares the fingerprint.
    let mut fields = fields_of(&page);
    set(&mut fields, "trust", &trust());
    let borrowed: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let shown = browser.submit(&path(POLICY, "import"), &borrowed).await;
    for text in [
        "Workflows for Everyone, signed by “the test realm”",
        "Lost it",
        "A new badge",
        "does not allow print_badge",
        "value=\"confirmed\"",
    ] {
        assert!(shown.html.contains(text), "{text} is missing in {}", shown.html);
    }
    assert_eq!(policy(&world), before, "it is looked at first");
    let saved = send(&mut browser, &path(POLICY, "import"), &fields).await;
    assert_eq!(location(&saved), format!("{}?saved=1", path(POLICY, "import")), "{}", saved.html);

    let mut expected = before.clone();
    let own = expected.workflows.iter_mut().find(|one| one.id == forgot.id).unwrap();
    own.name = "Lost it".into();
    expected.workflows.push(badge(Some("print_badge")));
    assert_eq!(policy(&world), expected, "the product's own keep their ids, others come last");
    let again = bring(&mut browser, POLICY, &text, &trust()).await;
    assert!(again.html.contains("Nothing would change"), "{}", again.html);
}

#[tokio::test]
async fn rejected_import_shows_why_and_changes_nothing() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let before = policy(&world);
    let clash = Workflow { id: before.workflows[0].id, ..badge(None) };
    for (text, trust, why) in [
        ("", trust(), "choose a workflow file"),
        ("cut", trust(), "it ends without the signature of a realm"),
        ("this realm\n[", String::new(), "its signature does not match"),
        (&*file(&[badge(None)]), "0f".repeat(32), "neither this realm&#39;s CA"),
        (&*file(&[badge(None)]), "0f".to_owned(), "use the 64 hexadecimal digits"),
        (&*file(&[clash]), trust(), "another workflow has this id"),
        (&*file(&[Workflow { activities: Vec::new(), ..badge(None) }]), trust(), "it has no activities"),
    ] {
        let page = bring(&mut browser, POLICY, text, &trust).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{why}: {}", page.html);
        assert!(page.html.contains(why), "{why}: {}", page.html);
    }
    let fields = fields_of(&browser.get(&path(POLICY, "import")).await);
    browser.csrf = "forged".to_owned();
    let own = signed("this realm", &contents(&[badge(None)]));
    let file = ("bundle", "workflows.toml", own.as_bytes());
    let page = upload(&mut browser, &path(POLICY, "import"), &fields, file).await;
    assert_eq!((page.status, policy(&world)), (StatusCode::FORBIDDEN, before));
}

#[tokio::test]
async fn individually_selected_questions_are_matched_by_text() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let theirs = QuestionId(Uuid::from_u128(0xe0));
    let asks = QuestionAuthentication::with_selection(QuestionSelection::These(vec![theirs]));
    let proves = Activity::AuthenticateWithQuestions(asks);
    let acts = Activity::UnlockAccount(UnlockAccount::default());
    let workflow = Workflow { activities: vec![proves, acts], ..badge(None) };
    let asking = |text: &str| {
        let questions = vec![BundledQuestion { id: theirs, text: text.to_owned() }];
        signed("the test realm", &BundledWorkflows { questions, ..contents(from_ref(&workflow)) })
    };

    let page = bring(&mut browser, POLICY, &asking("Which ship did you sail on?"), &trust()).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(page.html.contains("“Which ship did you sail on?”; add them there"), "{}", page.html);

    let own = policy(&world).qa.questions[1].clone();
    let page = bring(&mut browser, POLICY, &asking(&own.text), &trust()).await;
    let saved = send(&mut browser, &path(POLICY, "import"), &fields_of(&page)).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.html);
    let taken = policy(&world).workflows.pop().unwrap();
    let question_ids = taken.activities[0].question_settings().unwrap();
    assert_eq!(question_ids.selection, QuestionSelection::These(vec![own.id]));
}

#[tokio::test]
async fn an_administrator_of_a_policy_takes_them_into_that_one_and_no_command_with_them() {
    let world = realm();
    let mut olga = signed_in(&world, "olga").await;
    let fields = fields_of(&olga.get(&path(POLICY, "import")).await);
    let text = file(&[badge(None)]);
    let chosen = ("bundle", "workflows.toml", text.as_bytes());
    let refused = upload(&mut olga, &path(OTHER, "import"), &fields, chosen).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN);
    let page = bring(&mut olga, POLICY, &file(&[badge(Some(FakeExtensions::COMMAND))]), &trust()).await;
    assert_eq!(page.status, StatusCode::FORBIDDEN, "{}", page.html);
    assert!(page.html.contains("Policy “Everyone” › Workflow"), "{}", page.html);

    let page = bring(&mut olga, POLICY, &text, &trust()).await;
    let saved = send(&mut olga, &path(POLICY, "import"), &fields_of(&page)).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.html);
    assert!(policy(&world).workflows.iter().any(|workflow| workflow.id == BADGE));
}

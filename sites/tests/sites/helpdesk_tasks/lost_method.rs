//! Lost methods: operators see and remove credentials, and users get an email about each one that is added or removed.

use super::by_method::{
    add_app, at_methods, by_factors, edit_policy, next_code, shown, subject, take_methods,
};
use super::*;
use crate::notify::letters;
use passquorum_domain::policy::helpdesk::{HelpdeskWorkflow, TaskOrder};
use passquorum_domain::policy::workflow::{
    Activity, NotificationEvent, SubscribeToNotifications, WorkflowKind,
};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::command::Action;
use passquorum_factors::totp;

const REMOVE: &str = "/helpdesk/remove-method";

fn realm(helpdesk: HelpdeskPolicy, notices: NoticeRecipients) -> World {
    let world = World::new();
    configure(&world, helpdesk);
    take_methods(&world, 1);
    enable_email(&world, notices);
    world
}

fn ids(world: &World, account: &str) -> Vec<String> {
    world
        .consensus
        .state()
        .credentials(subject(world, account))
        .map(|credential| credential.id.to_string())
        .collect()
}

fn subjects_to(world: &World, address: &str) -> Vec<String> {
    queued_emails(world).into_iter().filter(|(to, ..)| to == address).map(|(.., subject)| subject).collect()
}

fn replacing() -> HelpdeskWorkflow {
    HelpdeskWorkflow {
        id: WorkflowId(Uuid::from_u128(500)),
        name: "Lost phone".into(),
        names: [].into(),
        description: String::new(),
        descriptions: [].into(),
        enabled: true,
        tasks: TaskOrder::try_from(vec![HelpdeskTask::RemoveMethod, HelpdeskTask::AssignPasscode]).unwrap(),
        first: None,
    }
}

#[tokio::test]
async fn method_removal_emails_user_and_administrators_once() {
    let world = realm(all(), NoticeRecipients { user: true, administrators: true });
    for account in ["alice", "bob"] {
        add_app(&world, account).await;
    }
    let mut browser = hilda(&world).await;
    let page = find(&mut browser, "alice").await;
    assert!(
        page.html.contains("Authenticator app: Work &") && !page.html.contains("<phone>"),
        "{}",
        page.html
    );
    let fields = named(&world, "alice", "1");
    let own = ids(&world, "alice");
    let bobs = ids(&world, "bob");
    assert!(page.html.contains(&format!("name=\"credential\" value=\"{}\"", own[0])));
    assert_eq!(
        act(&mut browser, REMOVE, &fields, &[("credential", "x")]).await.status,
        StatusCode::BAD_REQUEST
    );
    for (id, expected_text) in
        [(&bobs[0], "any more"), (&own[0], "The method is removed."), (&own[0], "any more")]
    {
        let page = act(&mut browser, REMOVE, &fields, &[("credential", id)]).await;
        assert!(page.html.contains(expected_text), "{expected_text}: {}", page.html);
    }
    assert_eq!((ids(&world, "alice"), ids(&world, "bob")), (vec![], bobs));
    let state = world.consensus.state();
    let removed: Vec<_> =
        state.audit().filter(|one| matches!(one.event, AuditEvent::CredentialRemoved(_))).collect();
    assert!(removed.len() == 1 && matches!(removed[0].actor, Actor::Helpdesk(_)), "{removed:?}");
    let expected = ["A method was added to your account", "A method was removed from your account"];
    assert_eq!(subjects_to(&world, "alice@corp.example"), expected);
    assert_eq!(subjects_to(&world, "admin@corp.example").len(), 3, "two were added, one was removed");
    for email in letters(&world) {
        assert!(email.text.contains("Authenticator app") && !email.text.contains("phone"), "{}", email.text);
    }
}

#[tokio::test]
async fn no_method_is_removed_by_default_before_the_verification_or_for_staff() {
    let world = realm(all(), NoticeRecipients::default());
    for account in ["alice", "root"] {
        add_app(&world, account).await;
    }
    let mut browser = hilda(&world).await;
    for (helpdesk, account) in
        [(HelpdeskPolicy::default(), "alice"), (by_factors(), "alice"), (all(), "root")]
    {
        edit_policy(&world, |policy| policy.helpdesk = helpdesk);
        let page = find(&mut browser, account).await;
        assert!(
            page.html.contains("Authenticator app: Work") && !page.html.contains(REMOVE),
            "{}",
            page.html
        );
        let id = ids(&world, account).remove(0);
        let page = act(&mut browser, REMOVE, &named(&world, account, "1"), &[("credential", &id)]).await;
        assert_eq!((page.status, ids(&world, account)), (StatusCode::FORBIDDEN, vec![id]));
    }
}

#[tokio::test]
async fn a_workflow_removes_the_chosen_method_and_assigns_a_passcode() {
    let helpdesk =
        HelpdeskPolicy { tasks: [].into(), workflows: vec![replacing()], ..HelpdeskPolicy::default() };
    let world = realm(helpdesk, NoticeRecipients::default());
    add_app(&world, "alice").await;
    let mut browser = hilda(&world).await;
    let workflow = replacing().id.to_string();
    let id = ids(&world, "alice").remove(0);
    let more = [("workflow", workflow.as_str()), ("length", "10"), ("hours", "1"), ("credential", &id)];
    let page = act(&mut browser, "/helpdesk/workflow", &named(&world, "alice", "1"), &more[..1]).await;
    assert!(page.html.contains(&format!("name=\"credential\" value=\"{id}\"")), "{}", page.html);
    let page = act(&mut browser, "/helpdesk/workflow/run", &named(&world, "alice", "1"), &more).await;
    assert!(
        page.html.contains("The method is removed.") && page.html.contains("class=\"passcode\""),
        "{}",
        page.html
    );
    assert!(ids(&world, "alice").is_empty());
    let page = act(&mut browser, "/helpdesk/workflow/run", &named(&world, "alice", "2"), &more[..3]).await;
    assert!(
        page.html.contains("There was nothing to do.") && page.html.contains("class=\"passcode\""),
        "{}",
        page.html
    );
}

#[tokio::test]
async fn method_changes_send_email_despite_disabled_notifications() {
    let world = realm(all(), NoticeRecipients::default());
    let events = [NotificationEvent::Questions, NotificationEvent::Other, NotificationEvent::Helpdesk];
    edit_policy(&world, |policy| {
        let manage = policy.workflows.iter_mut().find(|one| one.kind == WorkflowKind::ManageProfile).unwrap();
        manage.activities.push(Activity::SubscribeToNotifications(SubscribeToNotifications::new(events)));
    });
    let off = Action::TurnOffNotifications { subject: subject(&world, "alice"), events: events.into() };
    world.consensus.apply(off).unwrap();
    let mut browser = at_methods(&world, "alice").await;
    let key = totp::TotpKey::parse(shown(&browser.post(STEP, &[("add-app", "on")]).await, "key")).unwrap();
    let code = next_code(&world, &key);
    // The first answer is lost, and the browser sends the form again.
    browser.clone().post(STEP, &[("code", &code)]).await;
    browser.node = world.node("n2");
    assert_eq!(browser.post(STEP, &[("code", &code)]).await.heading(), "Your methods");
    assert_eq!(queued_emails(&world).len(), 1);

    let mut browser = at_methods(&world, "alice").await;
    browser.post(STEP, &[("confirm-app", "on")]).await;
    browser.post(STEP, &[("code", &next_code(&world, &key))]).await;
    let remove = format!("remove-{}", ids(&world, "alice")[0]);
    browser.clone().post(STEP, &[(&remove, "on")]).await;
    browser.post(STEP, &[(&remove, "on")]).await;
    let expected = ["A method was added to your account", "A method was removed from your account"];
    assert_eq!(subjects_to(&world, "alice@corp.example"), expected);
    assert_eq!(queued_emails(&world).len(), 2);
}

#[tokio::test]
async fn method_emails_follow_policy_and_recipient_language() {
    let world = realm(all(), NoticeRecipients { user: false, administrators: false });
    add_app(&world, "alice").await;
    assert!(queued_emails(&world).is_empty());
    enable_email(&world, NoticeRecipients::default());
    let mut general = world.consensus.state().config().unwrap().general.clone();
    general.email.as_mut().unwrap().language = "de".parse().unwrap();
    world.consensus.configure(ConfigChange::SetGeneral(general));
    let id = ids(&world, "alice").remove(0);
    act(&mut hilda(&world).await, REMOVE, &named(&world, "alice", "1"), &[("credential", &id)]).await;
    let email = letters(&world).remove(0);
    assert!(email.text.contains("entfernt") && email.text.contains("-App"), "{}", email.text);
}

#[tokio::test]
async fn an_operator_who_may_not_remove_a_method_is_told_the_next_step() {
    for (helpdesk, has_advice) in [(HelpdeskPolicy::default(), true), (all(), false)] {
        let world = realm(helpdesk, NoticeRecipients { user: true, administrators: false });
        add_app(&world, "alice").await;
        let html = find(&mut hilda(&world).await, "alice").await.html;
        assert_eq!(html.contains("Lost device? Assign a temporary access code."), has_advice, "{html}");
    }
}

#[tokio::test]
async fn the_operator_is_warned_that_a_removal_ends_the_passcode() {
    let world = realm(all(), NoticeRecipients { user: true, administrators: false });
    add_app(&world, "alice").await;
    let mut browser = hilda(&world).await;
    assert!(!find(&mut browser, "alice").await.has_message("lost-method-ends-passcode"));
    act(&mut browser, "/helpdesk/passcode", &named(&world, "alice", "1"), &[("length", "10")]).await;
    find(&mut browser, "alice").await.assert_message("lost-method-ends-passcode");

    act(&mut browser, REMOVE, &named(&world, "alice", "2"), &[("credential", &ids(&world, "alice")[0])])
        .await;
    assert!(world.consensus.state().passcode(subject(&world, "alice"), world.clock.now()).is_none());
}

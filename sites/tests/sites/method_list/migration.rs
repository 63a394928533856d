//! A policy moves its users from security questions to factors.

use super::*;
use crate::browser::{ANSWERS, register};
use crate::daily_tasks::{finish, leader};
use crate::notify::queued_emails;
use passquorum_domain::types::time::Span;

/// The place of questions after passkey and app.
const QUESTIONS: &str = "2";

/// Alice and Bob have questions. The administrator ticks passkey and app, unticks questions, and saves once.
async fn moving() -> World {
    let world = with_defaults();
    enable_email(&world, NoticeRecipients::default());
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    register(&world.node("n1"), "bob", "Bob-0ld-Secret").await;
    let path = format!("/admin/policies/{}", policy(&world).id);
    let mut root = administrator(&world).await;
    let mut fields = fields_of(&root.get(&path).await);
    fields.retain(|(name, _)| name != "methods.offered.questions");
    set(&mut fields, "methods.offered.passkey", "on");
    set(&mut fields, "methods.offered.app", "on");
    let saved = send(&mut root, &path, &fields).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.html);
    world
}

async fn by_questions(world: &World, name: &str) -> (Browser, Page) {
    let (mut browser, _) = forgot(world, name).await;
    let page = by(&mut browser, QUESTIONS, &ANSWERS).await;
    (browser, page)
}

#[tokio::test]
async fn questions_work_once_more_and_only_with_a_new_method_in_the_same_run() {
    let world = moving().await;
    assert_eq!(policy(&world).overriding_workflows().count(), 0);
    let (mut browser, page) = by_questions(&world, "alice").await;
    assert_eq!(page.heading(), METHODS, "{}", page.html);
    assert!(choose(&mut browser, "Tide lamp cork 7").await.html.contains(ADD_MORE));
    let key = add_app(&world, &mut browser, 0).await;
    assert_eq!(browser.post(STEP, &[]).await.heading(), NEW_PASSWORD);
    choose(&mut browser, "Tide lamp cork 7").await;
    assert_eq!(world.directory.user("alice").password, "Tide lamp cork 7");

    let (mut browser, page) = by_questions(&world, "alice").await;
    assert!(![METHODS, NEW_PASSWORD].contains(&page.heading()), "{}", page.html);
    assert_eq!(by(&mut browser, APP, &[("code", &code(&world, &key, 0))]).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn questions_end_with_the_last_day_and_never_suffice_for_privileged_users() {
    let world = moving().await;
    edit_policy(&world, |policy| policy.methods.as_mut().unwrap().needs = ProofRequirement::PASSKEY_OR_TWO);
    world.clock.forward(Span::days(90));
    assert_eq!(by_questions(&world, "bob").await.1.heading(), METHODS);
    let mut privileged = policy(&super::world(PolicyPreset::Strict)).methods.unwrap().privileged.unwrap();
    let group = DistinguishedName::parse("CN=Staff,DC=example,DC=com").unwrap();
    privileged.groups.push(RoleScope { connection: CONNECTION, group });
    edit_policy(&world, |policy| policy.methods.as_mut().unwrap().privileged = Some(privileged));
    assert_eq!(by_questions(&world, "alice").await.1.status, StatusCode::FORBIDDEN);
    edit_policy(&world, |policy| policy.methods.as_mut().unwrap().privileged = None);
    world.clock.forward(Span::days(1));
    assert!(!forgot(&world, "bob").await.1.html.contains("question"));
    assert!(![METHODS, NEW_PASSWORD].contains(&by_questions(&world, "bob").await.1.heading()));
}

#[tokio::test]
async fn users_with_only_questions_are_invited_and_count_as_not_registered() {
    let world = moving().await;
    world.directory.edit("bob", |user| user.record.email = Some("bob@corp.example".into()));
    add_app(&world, &mut alice(&world).await, 0).await;
    let (tasks, _leads) = leader(&world, 1);
    tasks.tick().await;
    world.clock.forward(Span::days(1));
    finish(&world, &tasks).await;
    let invited =
        queued_emails(&world).into_iter().filter(|(_, _, subject)| subject == "Set up password recovery");
    assert_eq!(invited.map(|(to, ..)| to).collect::<Vec<_>>(), ["bob@corp.example"]);
    let dashboard = administrator(&world).await.get("/admin/").await.html;
    assert!(
        dashboard.contains("Security questions end on ") && dashboard.contains("last count 1 of "),
        "{dashboard}"
    );
}

#[tokio::test]
async fn answers_do_not_count_beside_an_outside_factor() {
    for (factor, bobs_answers_count) in [("radius", false), ("provider:sms", true)] {
        let world = moving().await;
        crate::services::play(&world);
        world.directory.edit("alice", |user| user.record.email = Some(crate::services::NUMBER.into()));
        let offered: Vec<ListedMethod> = vec![factor.parse().unwrap(), "app".parse().unwrap()];
        edit_policy(&world, |policy| policy.methods.as_mut().unwrap().offered = offered);
        by_questions(&world, "alice").await.1.assert_message("methods-another-lead");
        assert_eq!(by_questions(&world, "bob").await.1.heading() == METHODS, bobs_answers_count, "{factor}");
        for (name, answers_count) in [("alice", false), ("bob", bobs_answers_count)] {
            let page = find(&mut hilda(&world).await, name).await;
            let verdict = between(&page, "Can reset with", "<");
            assert_eq!(verdict.contains("questions"), answers_count, "{factor}, {name}: {verdict}");
        }
    }
}

#[tokio::test]
async fn answers_do_not_count_again_after_the_last_factor() {
    let world = moving().await;
    lost_factors::add_and_remove_app(&world).await;
    let (_, page) = by_questions(&world, "alice").await;
    assert_eq!(page.status, StatusCode::FORBIDDEN);
    assert!(page.html.contains("Ask the helpdesk for a temporary access code"), "{}", page.html);
}

//! Translations of administrators' texts: users read them in the page's language, a question stays the same question in
//! every language, and the Admin site edits them.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use crate::browser::*;
use crate::fakes::*;
use crate::perimeter::Wire;
use crate::staff::{administrator, fields_of, location, save, send, set};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::qa::SecurityQuestion;
use passquorum_domain::policy::workflow::{AcceptAgreement, Activity, WorkflowKind};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::translations::Translations;
use uuid::Uuid;

fn german(text: &str) -> Translations {
    [(Language::german(), text)].into()
}

/// A realm with German translations of its questions and other texts.
fn world() -> World {
    let world = World::new();
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    let texts = ["Geburtsort?", "Erste Schule?", "Erstes Haustier?", "Erster Film?"];
    for (question, text) in policy.qa.questions.iter_mut().zip(texts) {
        question.texts = german(text);
    }
    let workflow = policy.workflows.iter_mut().find(|one| one.kind == WorkflowKind::ForgotPassword).unwrap();
    workflow.name = "Lost it".into();
    workflow.names = german("Verloren");
    workflow.descriptions = german("Ein neues Kennwort bekommen.");
    let texts = german("Für #WORKFLOW_NAME# gilt:\n\nSeien Sie nett.");
    let agreement = AcceptAgreement { texts, ..AcceptAgreement::new("For #WORKFLOW_NAME#: be good.") };
    workflow.activities.insert(0, Activity::AcceptAgreement(agreement));
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world
}

#[tokio::test]
async fn custom_texts_use_the_page_language() {
    let world = world();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    for node in [world.node("n1"), world.dmz_router(Wire::to(&world))] {
        let mut browser = Browser::new(node);
        let home = browser.get("/self-service/?lang=de").await.html;
        assert!(home.contains("Verloren") && home.contains("Ein neues Kennwort bekommen."), "{home}");
        let page = start(&mut browser, "forgot-password", "alice").await;
        assert!(page.html.contains("<p>Für Verloren gilt:</p>\n<p>Seien Sie nett.</p>"), "{}", page.html);
        // The page uses the present language, not the one in which the task began.
        let page = browser.get("/self-service/step?lang=ar").await;
        assert!(page.html.contains("<p>For Lost it: be good.</p>"), "{}", page.html);
        browser.post(STEP, &[("accept", "on")]).await;
        let page = browser.get("/self-service/step?lang=de").await;
        assert!(page.html.contains("Geburtsort?") && !page.html.contains("born"), "{}", page.html);
        let page = browser.post(STEP, &[("answer-0", "falsch!")]).await;
        assert!(page.html.contains("Geburtsort?"), "{}", page.html);
        // Registered in English, answered in German.
        let page = browser.post(STEP, &ANSWERS).await;
        assert_eq!(page.heading(), "Wählen Sie ein neues Kennwort", "{}", page.html);
    }
}

#[tokio::test]
async fn registration_language_does_not_change_the_questions() {
    let world = world();
    let mut browser = Browser::new(world.node("n1"));
    browser.get("/self-service/?lang=de").await;
    start(&mut browser, "register", "alice").await;
    let page = browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    assert!(
        page.html.contains("Geburtsort?") && page.html.contains(">Erster Film?</option>"),
        "{}",
        page.html
    );
    let chosen =
        [("question-2", "00000000-0000-0000-0000-000000000003"), ("question-3", "Was lag im Versteck?")];
    let page = browser.post(STEP, &[&chosen[..], &ANSWERS].concat()).await;
    assert_eq!(page.heading(), "Ihre Sicherheitsfragen wurden gespeichert", "{}", page.html);

    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    let page = browser.post(STEP, &[("accept", "on")]).await;
    assert!(page.html.contains("Which town were you born in?"), "{}", page.html);
    assert_eq!(browser.post(STEP, &ANSWERS).await.heading(), "Choose a new password");
}

#[tokio::test]
async fn an_unknown_name_gets_language_independent_questions() {
    let world = world();
    let mut seen = [0, 0];
    for number in 0..12 {
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", &format!("nobody-{number}")).await;
        let english = browser.post(STEP, &[("accept", "on")]).await.html;
        let german = browser.get("/self-service/step?lang=de").await.html;
        let pairs = [("first pet", "Erstes Haustier?"), ("Which film", "Erster Film?")];
        for (index, (one, other)) in pairs.into_iter().enumerate() {
            assert_eq!(english.contains(one), german.contains(other), "{number}: {english}\n{german}");
            seen[index] += usize::from(english.contains(one));
        }
    }
    assert!(seen[0] > 0 && seen[1] > 0 && seen[0] + seen[1] == 12, "{seen:?}");
}

#[tokio::test]
async fn administrators_write_questions_and_workflows_in_every_language_of_the_pages() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let policy = format!("/admin/policies/{POLICY}");
    let first = || world.consensus.state().config().unwrap().policies[0].qa.questions[0].clone();
    let path = format!("{policy}/questions/{}", first().id);
    let revision = browser.get(&format!("{policy}/questions")).await.hidden("revision").unwrap();
    let typed = [
        ("revision", revision.as_str()),
        ("text", "Where?"),
        ("kind", "mandatory"),
        ("texts.de", " Wo? "),
        ("texts.ar", ""),
    ];
    let looked = browser.submit(&path, &typed).await;
    assert!(looked.html.contains("texts.de") && first().texts.is_empty(), "{}", looked.html);
    assert_eq!(save(&mut browser, &path, &typed).await.status, StatusCode::SEE_OTHER);
    let expected = SecurityQuestion { texts: german("Wo?"), text: "Where?".into(), ..first() };
    assert_eq!(first(), expected);
    let page = browser.get(&format!("{policy}/questions")).await;
    assert!(page.html.contains("name=\"texts.de\" value=\"Wo?\""), "{}", page.html);

    let workflow = format!("{policy}/workflows/{}", Uuid::from_u128(101));
    let mut fields = fields_of(&browser.get(&workflow).await);
    set(&mut fields, "names.de", "Kennwort weg");
    set(&mut fields, "do", "save");
    let saved = send(&mut browser, &workflow, &fields).await;
    assert!(location(&saved).starts_with(&workflow), "{}", saved.html);
    let kept = world.consensus.state().config().unwrap().policies[0].workflows[0].clone();
    assert_eq!((kept.names, kept.descriptions.is_empty()), (german("Kennwort weg"), true));
    set(&mut fields, "names.de", &"x".repeat(101));
    set(&mut fields, "revision", &world.consensus.state().config().unwrap().revision.to_string());
    let refused = send(&mut browser, &workflow, &fields).await;
    assert!(refused.html.contains("id=\"f-names-de-problem\""), "{}", refused.html);
    let found = browser.get("/admin/search?q=translation+question").await;
    assert!(found.html.contains(&format!("href=\"{policy}/questions#f-texts-de\"")), "{}", found.html);
}

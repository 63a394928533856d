//! How pages name a user: by the typed name, by the display name alone, or not at all.

use crate::browser::{ANSWERS, Browser, STEP, register, start};
use crate::fakes::World;
use crate::staff::{administrator, fields_of, location, send, set, sign_in};
use passquorum_domain::config::{ConfigChange, PersonalData};
use passquorum_domain::policy::workflow::{
    AcceptAgreement, Activity, QuestionAuthentication, QuestionSelection, ResetPassword,
};

const NAMES: [&str; 4] = ["alice", "Alice", "Ames", "EXAMPLE\\al"];

/// Sets how much personal data the pages show.
pub(crate) fn show(world: &World, personal_data: PersonalData) {
    let mut general = crate::fakes::config().general;
    general.personal_data = personal_data;
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

/// A reset with an agreement before and after the proof, and what its pages say of the person.
async fn reset(personal_data: PersonalData) -> Vec<String> {
    let agreement = || {
        let text = "I am #USER_ACCOUNT_NAME#, known as #USER_DISPLAY_NAME#.".to_owned();
        Activity::AcceptAgreement(AcceptAgreement::new(text))
    };
    let world = World::with_steps(vec![
        agreement(),
        Activity::AuthenticateWithQuestions(QuestionAuthentication::with_selection(QuestionSelection::All)),
        agreement(),
        Activity::ResetPassword(ResetPassword {
            unlock: true,
            must_change: false,
            offline: false,
            hooks: None,
        }),
    ]);
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    show(&world, personal_data);
    let mut browser = Browser::new(world.node("n1"));
    let accept = [("accept", "on")];
    let mut pages = vec![start(&mut browser, "forgot-password", "EXAMPLE\\alice").await];
    for fields in [&accept[..], &ANSWERS, &accept, &[("new", "x"), ("confirm", "x")]] {
        pages.push(browser.post(STEP, fields).await);
    }
    let last = browser.post(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]).await;
    assert_eq!(last.heading(), "Your password has been changed", "{}", last.html);
    pages.push(last);
    let page_texts =
        |line: &&str| line.contains("class=\"for\"") || line.contains("I am") || line.contains("no-words");
    let lines = pages.iter().flat_map(|page| page.html.lines().filter(page_texts).map(str::trim));
    let start_again = " <a href=\"/self-service/?cancel\">Not you?</a>";
    assert_eq!(pages.iter().filter(|page| page.html.contains(start_again)).count(), 1, "only the proof page");
    lines.map(|line| line.replace(start_again, "")).collect()
}

fn of(person: &str) -> String {
    format!("<p class=\"for\">For <bdi><strong>{person}</strong></bdi></p>")
}

#[tokio::test]
async fn a_hidden_person_is_named_on_no_page_of_a_task() {
    let page_texts = reset(PersonalData::Hidden).await;
    assert!(!page_texts.iter().any(|line| NAMES.iter().any(|name| line.contains(name))), "{page_texts:#?}");
    assert_eq!(page_texts.iter().filter(|line| **line == of("EXAMPLE\\a****")).count(), 5, "{page_texts:#?}");
    assert!(page_texts.contains(&"<p>I am a****, known as A**** A***.</p>".to_owned()), "{page_texts:#?}");
}

#[tokio::test]
async fn a_display_name_is_shown_to_whoever_has_proved_that_it_is_theirs() {
    let page_texts = reset(PersonalData::DisplayName).await;
    assert!(!page_texts.iter().any(|line| line.contains("alice")), "{page_texts:#?}");
    let named: Vec<_> = page_texts.iter().filter(|line| line.contains("class=\"for\"")).collect();
    let typed = of("EXAMPLE\\a****");
    let display = of("Alice Ames");
    assert_eq!(named, [&typed, &typed, &display, &display, &display]);
    assert!(page_texts.contains(&"<p>I am a****, known as Alice Ames.</p>".to_owned()), "{page_texts:#?}");
}

#[tokio::test]
async fn entered_names_are_shown_by_default() {
    let page_texts = reset(PersonalData::Shown).await;
    assert_eq!(page_texts.iter().filter(|line| **line == of("EXAMPLE\\alice")).count(), 5, "{page_texts:#?}");
    assert!(page_texts.iter().any(|line| line.contains("no-words")), "{page_texts:#?}");
}

#[tokio::test]
async fn the_list_of_administrators_is_masked() {
    let world = World::new();
    show(&world, PersonalData::Hidden);
    let html = administrator(&world).await.get("/admin/administrators").await.html;
    assert!(html.contains("\\h****</bdi>") && !html.contains("hilda"), "{html}");
}

#[tokio::test]
async fn an_operator_is_hidden_and_sees_whom_they_help() {
    let world = World::new();
    show(&world, PersonalData::Hidden);
    let mut browser = Browser::new(world.node("n1"));
    sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    browser.get("/helpdesk/").await;
    let page = browser.post("/helpdesk/find", &[("name", "alice")]).await;
    assert!(page.html.contains("Alice Ames"), "{}", page.html);
    assert!(page.html.contains("Signed in as H**** H***") && !page.html.contains("Hilda"), "{}", page.html);
}

#[tokio::test]
async fn admin_site_configures_personal_data_masking() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get("/admin/general").await);
    set(&mut fields, "general.personal_data", "hidden");
    assert_eq!(location(&send(&mut browser, "/admin/general", &fields).await), "/admin/general?saved=1");
    let page = browser.get("/admin/general").await;
    assert!(page.html.contains("Signed in as R*** R***"), "{}", page.html);
    let found = browser.get("/admin/search?q=personal+data").await;
    assert!(found.html.contains("/admin/general#f-general-personal-data"), "{}", found.html);
}

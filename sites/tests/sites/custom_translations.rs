//! Translated custom activities: users read them in the page's language, scripts get the same values in every language,
//! and the designer edits the translations.

#![expect(clippy::unwrap_used, clippy::panic, reason = "what a test reads must be there")]

use crate::browser::STEP;
use crate::custom::{FILLED, FORGOT, at_the_form, badge, world};
use crate::fakes::POLICY;
use crate::perimeter::Wire;
use crate::staff::{administrator, fields_of, location, send, set};
use passquorum_domain::policy::workflow::{Activity, CustomActivity};
use passquorum_domain::ports::ScriptOutput;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::translations::Translations;

fn german(text: &str) -> Translations {
    [(Language::german(), text)].into()
}

/// The activity of the other tests, with German translations of all its texts.
fn in_german() -> CustomActivity {
    let mut activity = badge();
    activity.names = german("Ihr Ausweis");
    activity.instructions = german("Er ist <blau>.\n\nSehen Sie hinten nach.");
    for (control, label) in activity.controls.iter_mut().zip(["Nummer", "Geheimzahl", "Farbe"]) {
        control.labels = german(label);
    }
    let colours = activity.controls.last_mut().unwrap();
    colours.options.0.insert(Language::german(), vec!["Rot".into(), "Grün".into()]);
    activity
}

/// The value of the option with this label.
fn value_of(html: &str, called: &str) -> String {
    let (before, _) = html.split_once(&format!(">{called}</option>")).unwrap_or_else(|| panic!("{html}"));
    before.rsplit("value=\"").next().unwrap().split('"').next().unwrap().to_owned()
}

#[tokio::test]
async fn translation_changes_the_page_but_not_script_input() {
    let world = world(vec![in_german()]);
    world.extensions.answer(|_| Ok(ScriptOutput::default()));
    for node in [world.node("n1"), world.dmz_router(Wire::to(&world))] {
        let (mut browser, english) = at_the_form(&world).await;
        assert_eq!(
            (english.heading(), value_of(&english.html, "Green").as_str()),
            ("Tell us your badge", "Green")
        );
        browser.node = node;
        let page = browser.get("/self-service/step?lang=de").await;
        assert_eq!(page.heading(), "Ihr Ausweis", "{}", page.html);
        for text in ["<p>Er ist &#60;blau&#62;.</p>", "<p>Sehen Sie hinten nach.</p>", ">Geheimzahl</label>"]
        {
            assert!(page.html.contains(text), "{text} is missing in {}", page.html);
        }
        assert!(!page.html.contains("Your ") && !page.html.contains(">Green<"), "{}", page.html);
        let green = value_of(&page.html, "Grün");
        let wrong = browser.post(STEP, &[("own-badge", "12"), FILLED[1], ("own-colour", &green)]).await;
        assert!(wrong.html.contains("Nummer: ") && !wrong.html.contains("Your badge"), "{}", wrong.html);
        assert!(wrong.html.contains("<option value=\"Green\" selected>Grün</option>"), "{}", wrong.html);
        world.extensions.take_inputs();
        browser.post(STEP, &[FILLED[0], FILLED[1], ("own-colour", &green)]).await;
        let inputs = world.extensions.take_inputs().join("\n");
        assert!(inputs.contains(r#""colour":"Green""#) && !inputs.contains("Grün"), "{inputs}");
    }
    let (mut browser, _) = at_the_form(&world).await;
    let page = browser.get("/self-service/step?lang=ar").await;
    assert!(page.html.contains("Your colour") && page.html.contains(">Green</option>"), "{}", page.html);
}

#[tokio::test]
async fn an_administrator_translates_a_step_in_the_designer_and_sees_it_so() {
    let world = world(vec![badge()]);
    world.extensions.answer(|_| Ok(ScriptOutput::default()));
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}/workflows/{FORGOT}");
    let mut fields = fields_of(&browser.get(&path).await);
    for (name, value) in [
        ("a.1.names.de", "Ihr Ausweis"),
        ("a.1.instructions.de", "Er ist <blau>.\r\n\r\nSehen Sie hinten nach."),
        ("a.1.field.0.labels.de", "Nummer"),
        ("a.1.field.1.labels.de", "Geheimzahl"),
        ("a.1.field.2.labels.de", &"x".repeat(301)),
        ("a.1.field.2.options.de", "Rot"),
        ("do", "save"),
    ] {
        assert!(name == "do" || fields.iter().any(|(there, _)| there == name), "{name} cannot be typed");
        set(&mut fields, name, value);
    }
    let refused = send(&mut browser, &path, &fields).await;
    for problem in ["f-a-1-field-2-labels-de-problem", "f-a-1-field-2-options-de-problem\">name the 2 things"]
    {
        assert!(refused.html.contains(problem), "{problem} is missing in {}", refused.html);
    }
    set(&mut fields, "a.1.field.2.labels.de", "Farbe");
    set(&mut fields, "a.1.field.2.options.de", " Rot\r\nGrün\r\n");
    let saved = send(&mut browser, &path, &fields).await;
    assert_eq!(location(&saved), format!("{path}?saved=2"), "{}", saved.html);
    let kept = || {
        let config = world.consensus.state().config().unwrap().clone();
        let workflows = config.policies.first().unwrap().workflows.clone();
        workflows.into_iter().find(|workflow| workflow.id == FORGOT).unwrap().activities.remove(1)
    };
    assert_eq!(kept(), Activity::Custom(Box::new(in_german())));

    let mut fields = fields_of(&browser.get(&path).await);
    for (name, value) in [("tester", "alice"), ("tester-language", "de"), ("do", "try")] {
        set(&mut fields, name, value);
    }
    let tried = send(&mut browser, &path, &fields).await;
    for text in ["<li>Ihr Ausweis</li>", "<li>Field: Farbe (Rot, Grün)</li>"] {
        assert!(tried.html.contains(text), "{text} is missing in {}", tried.html);
    }
    set(&mut fields, "do", "preview.2");
    let shown = send(&mut browser, &path, &fields).await;
    assert!(shown.heading() == "Ihr Ausweis" && shown.html.contains(">Grün</option>"), "{}", shown.html);
    set(&mut fields, "tester-language", "");
    let shown = send(&mut browser, &path, &fields).await;
    assert!(shown.heading() == "Tell us your badge", "{}", shown.html);
    let found = browser.get("/admin/search?q=Field+3+Deutsch").await;
    assert!(found.html.contains("#f-a-1-field-2-options-de"), "{}", found.html);
}

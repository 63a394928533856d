//! Email texts on the Admin site: viewing, previewing with example values, replacing the built-in text, and restoring
//! it.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page};
use crate::fakes::World;
use crate::notify::enable_email;
use crate::staff::{administrator, fields_of, location, save, send, set};
use http::StatusCode;
use passquorum_domain::email::{EmailText, NoticeRecipients};

const LIST: &str = "/admin/mail/texts";

fn texts(world: &World) -> Vec<EmailText> {
    world.consensus.state().config().unwrap().general.email.as_ref().unwrap().texts.clone()
}

async fn typed(browser: &mut Browser, path: &str, subject: &str, body: &str, press: &str) -> Page {
    let mut fields = fields_of(&browser.get(path).await);
    for (name, value) in [("subject", subject), ("body", body), ("do", press)] {
        set(&mut fields, name, value);
    }
    send(browser, path, &fields).await
}

#[tokio::test]
async fn a_text_is_tried_saved_and_taken_away_again() {
    let world = World::new();
    enable_email(&world, NoticeRecipients { user: true, administrators: false });
    let mut browser = administrator(&world).await;
    let list = browser.get(LIST).await;
    assert!(list.html.contains(&format!("{LIST}/password-reset/de")), "{}", list.html);
    assert!(!list.html.contains("password-reset/fr") && !list.html.contains(">own<"));
    assert!(browser.get(&format!("{LIST}?language=fr")).await.html.contains("password-reset/fr"));

    let path = format!("{LIST}/password-reset/fr");
    let body = "Bonjour {user_name} <b>,\r\n\r\nle mot de passe.";
    let page = typed(&mut browser, &path, "Changé : {account}", body, "preview").await;
    assert_eq!(page.status, StatusCode::OK);
    assert!(page.html.contains("Changé : alice</strong>"), "{}", page.html);
    assert!(page.html.contains("Bonjour Alice Example &#60;b&#62;,\n\nle mot de passe."), "{}", page.html);
    assert_eq!(texts(&world), Vec::new(), "a preview keeps nothing");

    let page = typed(&mut browser, &path, "Changé : {account}", "{code}", "save").await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(page.html.contains("there is no {code} in this mail"), "{}", page.html);

    let page = typed(&mut browser, &path, "Changé : {account}", body, "save").await;
    assert!(location(&page).starts_with(&path), "{}", page.html);
    let [text] = texts(&world).try_into().unwrap();
    assert_eq!((text.language.as_str(), text.subject.as_str()), ("fr", "Changé : {account}"));
    assert!(browser.get(LIST).await.html.contains(">own<"));

    let revision = browser.get(&path).await.hidden("revision").unwrap();
    let removed = save(&mut browser, &format!("{path}/remove"), &[("revision", &revision)]).await;
    assert_eq!(removed.status, StatusCode::SEE_OTHER, "{}", removed.html);
    assert_eq!(texts(&world), Vec::new());
}

#[tokio::test]
async fn editing_templates_requires_an_email_server() {
    let world = World::raised();
    let mut browser = administrator(&world).await;
    assert!(browser.get(LIST).await.html.contains("No email is sent"));
    assert_eq!(browser.get(&format!("{LIST}/test/en")).await.status, StatusCode::NOT_FOUND);
}

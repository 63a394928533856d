//! Administrators choose languages, change texts and add languages in the browser.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page, start};
use crate::fakes::World;
use crate::languages::accepting;
use crate::perimeter::Wire;
use crate::staff::{administrator, fields_of, send, set, upload};
use passquorum_domain::config::languages::LanguageSettings;

const LANGUAGES: &str = "/admin/languages";
const HOME: &str = "/self-service/";

fn settings(world: &World) -> LanguageSettings {
    LanguageSettings::clone(&world.consensus.state().config().unwrap().general.languages)
}

/// Confirms a review, if the page is one, and returns that page.
async fn confirmed(browser: &mut Browser, path: &str, page: Page) -> Page {
    if page.html.contains("value=\"confirmed\"") {
        let mut carried = fields_of(&page);
        set(&mut carried, "stage", "confirmed");
        assert_eq!(send(browser, path, &carried).await.status, 303);
    }
    page
}

async fn edit(browser: &mut Browser, path: &str, changes: &[(&str, &str)]) -> Page {
    let mut fields = fields_of(&browser.get(path).await);
    changes.iter().for_each(|(name, value)| set(&mut fields, name, value));
    let pairs: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let page = browser.submit(path, &pairs).await;
    confirmed(browser, path, page).await
}

async fn put_file(browser: &mut Browser, tag: &str, content: &[u8]) -> Page {
    let path = format!("{LANGUAGES}/{tag}/upload");
    let fields = fields_of(&browser.get(&path).await);
    let page = upload(browser, &path, &fields, ("catalogue", "texts.ftl", content)).await;
    confirmed(browser, &path, page).await
}

#[tokio::test]
async fn a_realm_keeps_its_languages_until_an_administrator_offers_more() {
    let world = World::new();
    let mut root = administrator(&world).await;
    let mut user = Browser::new(world.node("n2"));
    let french = [("general.languages.offered.fr", "on")];
    assert_eq!(accepting(&mut user, HOME, "fr").await.headers["content-language"], "en");
    edit(&mut root, LANGUAGES, &french).await;
    assert_eq!(accepting(&mut user, HOME, "fr").await.headers["content-language"], "fr");
    assert_eq!(
        settings(&world).offered.iter().map(ToString::to_string).collect::<Vec<_>>(),
        ["ar", "de", "en", "fr"]
    );
}

#[tokio::test]
async fn a_changed_text_is_previewed_shows_on_every_node_as_text_and_can_be_taken_back() {
    let world = World::new();
    let mut root = administrator(&world).await;
    let path = "/admin/languages/de/texts/home-title";
    let mut users = [world.node("n2"), world.dmz_router(Wire::to(&world))].map(Browser::new);
    let built_in = accepting(&mut users[0], HOME, "de").await.heading().to_owned();
    assert!(root.get("/admin/languages/de?search=LIKE+mochten").await.html.contains(path));
    for (text, why) in
        [("{ $who }", "no value named $who"), ("a { b", "Write a value as"), ("{ save }", "cannot refer")]
    {
        assert!(edit(&mut root, path, &[("text", text)]).await.html.contains(why), "{text}");
    }
    let review = edit(&mut root, path, &[("text", "<b>Moin</b>\r\nsave = Weg")]).await;
    assert!(review.html.contains("Preview: &#60;b&#62;Moin"), "{}", review.html);
    for user in &mut users {
        assert_eq!(accepting(user, HOME, "de-AT").await.heading(), "&#60;b&#62;Moin&#60;/b&#62;\nsave = Weg");
    }
    edit(&mut root, path, &[("text", "")]).await;
    assert_eq!(accepting(&mut users[0], HOME, "de").await.heading(), built_in);
    assert!(settings(&world).is_default());
}

#[tokio::test]
async fn a_downloaded_catalogue_comes_back_however_it_was_saved_and_only_differences_are_stored() {
    let world = World::new();
    let mut root = administrator(&world).await;
    edit(&mut root, LANGUAGES, &[("new-tag", "ru_BY"), ("new-name", "Русский (Беларусь)")]).await;
    let file =
        root.get("/admin/languages/ru-by/download").await.html.replace("save = Сохранить", "save = Записать");
    let windows = format!("\u{feff}{}", file.replace('\n', "\r\n"));
    let utf16: Vec<_> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for saved in [file.as_bytes(), windows.as_bytes(), &utf16] {
        put_file(&mut root, "ru-by", saved).await;
        assert_eq!(
            settings(&world).texts.values().flat_map(|texts| texts.keys()).collect::<Vec<_>>(),
            ["language-name", "save"]
        );
    }
    for (bad, why) in [
        (b"save = a\nsaev = b".as_slice(), "line 2: there is no text named saev"),
        (b"save = \xe4", "UTF-8"),
        (b"# none", "no text in this file"),
    ] {
        assert!(put_file(&mut root, "ru-by", bad).await.html.contains(why), "{why}");
    }
    assert_eq!(settings(&world).texts.values().next().unwrap().len(), 2);
}

#[tokio::test]
async fn two_whole_added_languages_fit_into_the_configuration() {
    let world = World::new();
    let mut root = administrator(&world).await;
    for (tag, like) in [("uk", "ru"), ("fa", "ar")] {
        let file = root.get(&format!("{LANGUAGES}/{like}/download")).await.html;
        put_file(&mut root, tag, file.as_bytes()).await;
        edit(&mut root, LANGUAGES, &[(&format!("general.languages.offered.{tag}"), "on")]).await;
    }
    assert!(settings(&world).texts.values().all(|texts| texts.len() > 800));
    assert!(serde_json::to_vec(&**world.consensus.state().config().unwrap()).unwrap().len() < 320 * 1024);
    let page = accepting(&mut Browser::new(world.node("n2")), HOME, "fa-IR").await;
    assert!(page.html.contains("<html lang=\"fa\" dir=\"rtl\">"), "{}", page.html);
}

#[tokio::test]
async fn a_title_names_the_error_and_the_step() {
    let world = World::new();
    let mut user = Browser::new(world.node("n1"));
    let page = start(&mut user, "register", "alice").await;
    assert!(page.html.contains("<title>Enter your password – "), "{}", page.html);
    let page = user.post("/self-service/step", &[("password", "wrong")]).await;
    assert!(page.html.contains("<title>There is a problem – Enter your password – "), "{}", page.html);
}

#[tokio::test]
async fn an_english_maintenance_notice_shows_in_every_language_until_it_is_emptied() {
    let world = World::new();
    let mut root = administrator(&world).await;
    let mut user = Browser::new(world.node("n2"));
    let page = root.get("/admin/languages/en/texts/maintenance-notice").await;
    assert_eq!(page.heading(), "Maintenance notice: English (en)");
    assert!(!page.html.contains("-</textarea>"), "{}", page.html);
    for notice in ["Closed on Sunday", ""] {
        edit(&mut root, "/admin/languages/en/texts/maintenance-notice", &[("text", notice)]).await;
        let html = accepting(&mut user, HOME, "de").await.html;
        assert!(html.contains(notice), "{html}");
        assert_eq!(html.contains("id=\"notice\""), !notice.is_empty());
    }
}

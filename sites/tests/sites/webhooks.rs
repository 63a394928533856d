//! The Webhooks page: adding, showing, changing and removing a webhook. No page shows its secret. Typed settings stay
//! with their webhook when another administrator edits the list.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

mod formats;
mod names;

use crate::browser::Browser;
use crate::fakes::World;
use crate::roles::{realm, signed_in};
use crate::staff::{administrator, fields_of, location, send, set};
use http::StatusCode;
use passquorum_domain::ports::Vault;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::webhook::{WebhookError, WebhookStep};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::webhook::{EventGroup, RecordDetail, RecordFormat, SigningKey, Webhook};

const PATH: &str = "/admin/webhooks";
const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

fn webhooks(world: &World) -> Vec<Webhook> {
    world.consensus.state().config().unwrap().general.webhooks.clone()
}

/// The name of a webhook's input.
fn input(webhook: &Webhook, name: &str) -> String {
    format!("general.webhooks[{}].{name}", webhook.id)
}

async fn add(browser: &mut Browser, name: &str) {
    let mut fields = fields_of(&browser.get(PATH).await);
    let url = format!("https://{}.corp.example/in", name.to_lowercase());
    let typed = [("name", name), ("url", url.as_str()), ("secret", SECRET), ("events.nodes", "on")];
    for (field, value) in typed {
        set(&mut fields, &format!("general.webhooks[new].{field}"), value);
    }
    assert_eq!(send(browser, PATH, &fields).await.status, StatusCode::SEE_OTHER);
}

#[tokio::test]
async fn webhook_is_added_shown_edited_and_removed() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get(PATH).await);
    set(&mut fields, "general.webhooks[new].name", "SIEM");
    set(&mut fields, "general.webhooks[new].url", "http://siem.corp.example");
    let page = send(&mut browser, PATH, &fields).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(page.html.contains("http:// only to the node"), "{}", page.html);
    set(&mut fields, "general.webhooks[new].url", "https://siem.corp.example/in");
    set(&mut fields, "general.webhooks[new].secret", SECRET);
    let page = send(&mut browser, PATH, &fields).await;
    assert!(page.html.contains("select at least one event type"), "{}", page.html);
    assert!(page.html.contains("webhooks-new--events-everything-problem"), "{}", page.html);
    assert!(!page.html.contains(SECRET));
    set(&mut fields, "general.webhooks[new].events.nodes", "on");
    let saved = send(&mut browser, PATH, &fields).await;
    assert_eq!(location(&saved), "/admin/webhooks?saved=1", "{}", saved.html);
    let [siem] = webhooks(&world).try_into().unwrap();
    assert_eq!(siem.events, [EventGroup::Nodes].into());
    let context = Webhook::context(siem.id, &siem.url);
    assert_eq!(world.vault.open(KeyPurpose::Webhook, &context, &siem.secret).unwrap().len(), 24);

    let from = world.consensus.state().webhook_progress(siem.id).unwrap().position;
    let step = WebhookStep::Failed(WebhookError::HttpStatus(503));
    world.consensus.apply(Action::MoveWebhook { webhook: siem.id, from, step }).unwrap();
    let page = browser.get(PATH).await;
    assert!(page.html.contains(": it answers 503. Waiting records: 0."), "{}", page.html);

    let history = browser.get("/admin/history").await.html;
    assert!(history.contains("Webhook “SIEM” was added") && history.contains("Signing secret was set"));
    assert!(!history.contains("set to hidden"), "{history}");

    // An empty field keeps the stored secret, unless the host changes.
    let mut fields = fields_of(&page);
    set(&mut fields, &input(&siem, "name"), "Other");
    assert_eq!(send(&mut browser, PATH, &fields).await.status, StatusCode::SEE_OTHER);
    assert_eq!(webhooks(&world), [Webhook { name: "Other".to_owned(), ..siem.clone() }]);
    let mut fields = fields_of(&browser.get(PATH).await);
    set(&mut fields, &input(&siem, "url"), "https://other.example");
    let page = send(&mut browser, PATH, &fields).await;
    assert!(page.html.contains("no secret is stored for this webhook at this host"), "{}", page.html);
    set(&mut fields, &input(&siem, "name"), "");
    set(&mut fields, &input(&siem, "url"), "");
    assert_eq!(send(&mut browser, PATH, &fields).await.status, StatusCode::SEE_OTHER);
    assert_eq!(webhooks(&world), []);
}

#[tokio::test]
async fn an_auditor_sees_that_an_address_changed_and_not_the_token_in_it() {
    let world = realm();
    let mut root = signed_in(&world, "root").await;
    add(&mut root, "SIEM").await;
    let mut fields = fields_of(&root.get(PATH).await);
    let [siem] = webhooks(&world).try_into().unwrap();
    set(&mut fields, &input(&siem, "url"), "https://siem.corp.example/T0KEN");
    assert_eq!(send(&mut root, PATH, &fields).await.status, StatusCode::SEE_OTHER);
    assert!(root.get(PATH).await.html.contains("https://siem.corp.example/(kept)"));
    let mut auditor = signed_in(&world, "bob").await;
    let revision = world.consensus.state().config().unwrap().revision;
    for path in
        ["/admin/history".to_owned(), format!("/admin/history/{revision}/undo"), "/admin/audit".to_owned()]
    {
        let page = auditor.get(&path).await;
        let setting =
            if path == "/admin/audit" { "webhooks[SIEM].path" } else { "Webhook “SIEM” › Path" };
        assert!(page.html.contains(setting), "{path}: {}", page.html);
        assert!(!page.html.contains("T0KEN"), "{path}: {}", page.html);
    }
}

#[tokio::test]
async fn input_stays_with_its_webhook_during_concurrent_edits() {
    let world = World::new();
    let mut one = administrator(&world).await;
    let mut other = administrator(&world).await;
    for name in ["First", "Second"] {
        add(&mut one, name).await;
    }
    let [first, second] = webhooks(&world).try_into().unwrap();
    let mut fields = fields_of(&one.get(PATH).await);

    let mut removal = fields_of(&other.get(PATH).await);
    set(&mut removal, &input(&first, "name"), "");
    set(&mut removal, &input(&first, "url"), "");
    assert_eq!(send(&mut other, PATH, &removal).await.status, StatusCode::SEE_OTHER);
    add(&mut other, "Third").await;
    let [_, third] = webhooks(&world).try_into().unwrap();

    set(&mut fields, &input(&second, "name"), "Renamed");
    let stale = send(&mut one, PATH, &fields).await;
    assert_eq!(stale.status, StatusCode::CONFLICT);
    assert_eq!(send(&mut one, PATH, &fields_of(&stale)).await.status, StatusCode::SEE_OTHER);
    assert_eq!(webhooks(&world), [Webhook { name: "Renamed".to_owned(), ..second }, third]);
}

#[tokio::test]
async fn a_syslog_receiver_needs_no_secret_and_gets_cef_by_default() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get(PATH).await);
    let typed =
        [("name", "Log"), ("url", "syslog+tls://log"), ("events.nodes", "on"), ("details.person", "on")];
    for (field, value) in typed {
        set(&mut fields, &format!("general.webhooks[new].{field}"), value);
    }
    assert_eq!(send(&mut browser, PATH, &fields).await.status, StatusCode::SEE_OTHER);
    let [log] = webhooks(&world).try_into().unwrap();
    assert_eq!((log.format, log.has_secret()), (RecordFormat::Cef, false));
    assert_eq!(log.details, [RecordDetail::Person].into());
}

#[tokio::test]
async fn a_secret_that_the_page_made_is_shown_once_and_signs_for_the_new_webhook() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("{PATH}?secret=true");
    assert!(browser.get(PATH).await.html.contains(&path));
    let page = browser.submit(&path, &[]).await;
    let secret = page.html.split("shows it again: ").nth(1).unwrap().split(' ').next().unwrap();
    assert!(!browser.submit(&path, &[]).await.html.contains(secret), "each one is new");
    let mut fields = fields_of(&page);
    for (field, value) in [("name", "SIEM"), ("url", "https://siem"), ("events.nodes", "on")] {
        set(&mut fields, &format!("general.webhooks[new].{field}"), value);
    }
    assert_eq!(send(&mut browser, PATH, &fields).await.status, StatusCode::SEE_OTHER);
    let [siem] = webhooks(&world).try_into().unwrap();
    let stored = world.vault.open(KeyPurpose::Webhook, &Webhook::context(siem.id, &siem.url), &siem.secret);
    assert_eq!(stored.unwrap().as_slice(), SigningKey::parse(secret).unwrap().as_bytes());
    assert!(!browser.get(PATH).await.html.contains(secret));
}

#[tokio::test(start_paused = true)]
async fn a_test_goes_to_its_webhook_whatever_it_selects_and_an_older_failure_is_not_its_result() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    for name in ["First", "Second"] {
        add(&mut browser, name).await;
    }
    let [first, second] = webhooks(&world).try_into().unwrap();
    let from = world.consensus.state().webhook_progress(first.id).unwrap().position;
    let step = WebhookStep::Failed(WebhookError::HttpStatus(503));
    world.consensus.apply(Action::MoveWebhook { webhook: first.id, from, step }).unwrap();
    let path = format!("{PATH}?test={}", first.id);
    assert!(browser.get(PATH).await.html.contains(&path));
    let page = browser.submit(&path, &[]).await;
    assert!(page.html.contains("The test of First has no result yet"), "{}", page.html);
    let state = world.consensus.state();
    assert_eq!(
        [first, second].map(|webhook| state
            .batch_after(&webhook, state.webhook_progress(webhook.id).unwrap().position, None)
            .unwrap()
            .records
            .len()),
        [1, 0]
    );
}

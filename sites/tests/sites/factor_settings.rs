//! The settings for factors on the Admin site: the page Factors, the designer, and the helpdesk's part of a policy.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page};
use crate::fakes::{CONNECTION, POLICY, World};
use crate::roles::{realm, signed_in};
use crate::staff::{administrator, fields_of, location, send, set};
use http::StatusCode;
use passquorum_domain::authentication::credential::{Credential, CredentialKind};
use passquorum_domain::config::factors::{FactorSettings, ProviderTemplate};
use passquorum_domain::config::{ConfigChange, ConnectionUse, RealmConfig};
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::ports::Vault;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::CredentialId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::methods::credentials;
use serde_json::json;
use std::assert_matches;
use std::sync::Arc;
use uuid::Uuid;

const SITES: &str = "/admin/factors/sites";
const RADIUS: &str = "/admin/factors/radius";
const STAFF: &str = "/admin/factors/staff";
const SECRET: &str = "planted-secret-0123456789";

fn config(world: &World) -> Arc<RealmConfig> {
    world.consensus.state().config().unwrap().clone()
}

fn factors(world: &World) -> FactorSettings {
    *config(world).general.factors.clone()
}

fn clear_secrets(world: &World) -> Vec<String> {
    let factors = factors(world);
    let opened =
        factors.secrets().map(|one| world.vault.open(KeyPurpose::ServiceSecret, &one.context, one.sealed));
    opened.map(|plaintext| String::from_utf8(plaintext.unwrap().to_vec()).unwrap()).collect()
}

async fn typed(browser: &mut Browser, path: &str, values: &[(&str, &str)]) -> Vec<(String, String)> {
    let mut fields = fields_of(&browser.get(path).await);
    values.iter().for_each(|(name, value)| set(&mut fields, name, value));
    fields
}

/// Opens a form, changes some values, sends it and confirms.
async fn edit(browser: &mut Browser, path: &str, values: &[(&str, &str)]) -> Page {
    let fields = typed(browser, path, values).await;
    let page = send(browser, path.split('?').next().unwrap(), &fields).await;
    assert!(!page.html.contains(SECRET));
    page
}

pub(crate) async fn saved(browser: &mut Browser, path: &str, values: &[(&str, &str)]) {
    let page = edit(browser, path, values).await;
    assert!(location(&page).contains("?saved="), "{path}: {}", page.html);
}

/// The page that asks for a confirmation.
async fn preview(browser: &mut Browser, path: &str, values: &[(&str, &str)]) -> String {
    let fields = typed(browser, path, values).await;
    let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let page = browser.submit(path, &fields).await;
    assert_eq!(page.heading(), "Check your changes", "{}", page.html);
    page.html
}

async fn add_provider(browser: &mut Browser, template: &str) {
    let account = [("provider.user", "corp"), ("provider.sender_id", "Corp"), ("provider.password", SECRET)];
    saved(browser, &format!("/admin/factors/new-provider?template={template}"), &account).await;
}

#[tokio::test]
async fn radius_servers_are_added_and_removed_and_a_secret_stays_with_its_address() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let page = edit(&mut browser, RADIUS, &[("server.0.address", "one.example:1812")]).await;
    assert!(page.html.contains("f-server-0-secret-problem"), "{}", page.html);
    saved(&mut browser, RADIUS, &[("server.0.address", "one.example:1812"), ("server.0.secret", SECRET)])
        .await;
    let mut second = vec![("server.1.address", "two.example:1812"), ("server.1.secret", "the second")];
    second.extend([("server.0.address", ""), ("server.1.timeout", "99")]);
    let page = edit(&mut browser, RADIUS, &second).await;
    assert!(page.html.contains("f-server-1-timeout-problem"), "{}", page.html);
    saved(&mut browser, RADIUS, &second[..2]).await;
    assert_eq!(clear_secrets(&world), [SECRET, "the second"]);
    let page = edit(&mut browser, RADIUS, &[("server.0.address", "other.example:1812")]).await;
    assert!(page.html.contains("no secret is stored for this server"), "{}", page.html);
    saved(&mut browser, RADIUS, &[("server.0.address", "")]).await;
    assert_eq!(clear_secrets(&world), ["the second"]);
    saved(&mut browser, RADIUS, &[("server.0.address", "")]).await;
    assert_eq!(factors(&world).radius, None);
}

#[tokio::test]
async fn every_template_becomes_a_provider_that_an_untouched_form_does_not_change() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    for template in ProviderTemplate::ALL {
        add_provider(&mut browser, template.key()).await;
        let made = factors(&world).providers.pop().unwrap();
        let blank = template.to_provider(template.key().parse().unwrap());
        assert_eq!((made.start, made.poll, made.check), (blank.start, blank.poll, blank.check));
        let page = preview(&mut browser, &format!("/admin/factors/provider-{}", template.key()), &[]).await;
        assert!(page.contains("Nothing would change"), "{page}");
    }
    assert_eq!(clear_secrets(&world), [SECRET; ProviderTemplate::ALL.len()]);
    let moved = [("provider.start.url", "https://other.example/%USER%")];
    let page = edit(&mut browser, "/admin/factors/provider-twilio_sms", &moved).await;
    assert!(page.html.contains("f-provider-password-problem\">the stored secret was"), "{}", page.html);
}

#[tokio::test]
async fn the_history_shows_times_as_such_and_no_secret() {
    let world = realm();
    let mut root = signed_in(&world, "root").await;
    add_provider(&mut root, "twilio_sms").await;
    let sealed = serde_json::to_value(&factors(&world).providers[0].password).unwrap();
    let page = root.get(&format!("/admin/history/{}/undo", config(&world).revision)).await.html;
    assert!(page.contains("factors.providers[twilio_sms].password") && page.contains("(sealed)"), "{page}");
    assert!(page.contains(">10s<") && !page.contains(sealed.as_str().unwrap()), "{page}");
    let mut reader = signed_in(&world, "alice").await;
    assert!(reader.get("/admin/factors/provider-twilio_sms").await.html.contains("but not change them"));
}

#[tokio::test]
async fn an_identity_provider_is_added_used_for_staff_and_removed_only_when_nothing_needs_it() {
    const PATH: &str = "/admin/factors/issuer-company";
    let world = World::new();
    let mut browser = administrator(&world).await;
    saved(&mut browser, SITES, &[("sites", "https://reset.corp.example")]).await;
    let groups = format!("issuer.groups.{CONNECTION}");
    let issuer = [
        ("issuer.label", "Company"),
        ("issuer.url", "https://id.corp.example/realm"),
        ("issuer.client", "passquorum"),
        ("issuer.secret", SECRET),
        ("issuer.claim", "upn"),
        ("issuer.groups_claim", "groups"),
        (&groups, "cn=admins -> CN=Admins,DC=example,DC=com"),
    ];
    let unassured = edit(&mut browser, "/admin/factors/new-issuer", &issuer).await;
    assert!(unassured.html.contains("show a strong sign-in") && factors(&world).issuers.is_empty());
    let issuer = [&issuer[..], &[("issuer.independent", "on")]].concat();
    saved(&mut browser, "/admin/factors/new-issuer", &issuer).await;
    assert_eq!(factors(&world).issuers[0].groups[0].value, "cn=admins");
    assert_eq!(clear_secrets(&world), [SECRET]);
    assert!(config(&world).connection_uses(CONNECTION).contains(&ConnectionUse::StaffSignIn));
    assert!(preview(&mut browser, PATH, &[]).await.contains("Nothing would change"));
    saved(&mut browser, PATH, &[("issuer.without_secret", "on")]).await;
    assert_eq!(clear_secrets(&world), [""; 0]);

    let remove = async |browser: &mut Browser| {
        let revision = [("revision".to_owned(), config(&world).revision.to_string())];
        send(browser, &format!("{PATH}/remove"), &revision).await
    };
    saved(&mut browser, STAFF, &[("staff.issuers.company", "on")]).await;
    assert!(remove(&mut browser).await.html.contains("not removed. General settings › "));
    saved(&mut browser, STAFF, &[("staff.issuers.company", "")]).await;
    assert_eq!(remove(&mut browser).await.status, StatusCode::SEE_OTHER);
    assert_eq!(factors(&world).issuers, []);
}

#[tokio::test]
async fn an_administrator_is_warned_before_they_lock_themselves_out() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    saved(&mut browser, SITES, &[("sites", "https://reset.corp.example")]).await;
    let page = edit(&mut browser, STAFF, &[("staff.second_factor_roles.full", "on")]).await;
    assert!(page.html.contains("href=\"#f-staff-second-factors-passkey\""), "{}", page.html);
    let strict = [("staff.second_factor_roles.full", "on"), ("staff.second_factors.passkey", "on")];
    assert!(preview(&mut browser, STAFF, &strict).await.contains("lock you out"));

    let state = world.consensus.state();
    let sign_in = state.audit().find(|record| record.event == AuditEvent::SignedIn(Site::Admin));
    let subject = sign_in.unwrap().subjects().next().unwrap();
    let credential = new_passkey(&world);
    world.consensus.apply(Action::AddCredential { subject, credential }).unwrap();
    assert!(!preview(&mut browser, STAFF, &strict).await.contains("lock you out"));
    let page = preview(&mut browser, SITES, &[("passkey_domain", "corp.example")]).await;
    assert!(page.contains("passkeys stop working. Registered: 1."), "{page}");

    for (domain, usable) in [(Some("corp.example"), 0), (None, 1)] {
        let mut general = config(&world).general.clone();
        general.factors.passkey_domain = domain.map(str::to_owned);
        world.consensus.configure(ConfigChange::SetGeneral(general));
        assert_eq!(world.consensus.state().usable_credentials(subject).count(), usable, "{domain:?}");
        let listed = credentials::list(&world.ports(), &world.consensus.state(), subject);
        assert_eq!(listed.iter().filter(|credential| credential.is_void).count(), 1 - usable);
    }
}

fn new_passkey(world: &World) -> Credential {
    Credential {
        id: CredentialId(Uuid::from_u128(1)),
        kind: CredentialKind::Passkey,
        content: world.vault.seal(KeyPurpose::Credential, &[], b"{}").unwrap(),
        added: Timestamp(0),
        last_used: None,
        counter: 0,
        drift: 0,
        codes: Default::default(),
    }
}

fn forgot() -> String {
    format!("/admin/policies/{POLICY}/workflows/{}", Uuid::from_u128(101))
}

fn first_step(world: &World) -> Activity {
    let config = config(world);
    let forgot = config.policies[0].workflows.iter().find(|one| one.id.0 == Uuid::from_u128(101));
    forgot.unwrap().activities[0].clone()
}

#[tokio::test]
async fn designer_combines_methods() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let any_one = [
        ("a.0.kind", "methods"),
        ("a.0.place.questions", "2"),
        ("a.0.place.password", "1"),
        ("a.0.needs.methods", "1"),
        ("a.0.needs.strong", "0"),
        ("do", "save"),
    ];
    saved(&mut browser, &forgot(), &any_one).await;
    assert_matches!(first_step(&world), Activity::AuthenticationMethods(methods) if methods.accepts_any_one());

    add_provider(&mut browser, "twilio_sms").await;
    let page = browser.get(&forgot()).await.html;
    assert!(page.contains("a.0.place.provider:twilio_sms") && !page.contains("a.0.place.radius"), "{page}");
    let groups = format!("a.0.privileged.groups.{CONNECTION}");
    let mut new = vec![
        ("a.0.place.password", ""),
        ("a.0.place.provider:twilio_sms", "3"),
        ("a.0.place.app", "1"),
        ("a.0.needs.methods", "2"),
        ("a.0.privileged", "on"),
        ("a.0.privileged.needs.strong", "2"),
        (&groups, "CN=Board,DC=example,DC=com"),
        ("a.0.questions_fade", "on"),
        ("do", "save"),
        ("a.0.needs.phishing_resistant", "on"),
    ];
    assert!(edit(&mut browser, &forgot(), &new).await.html.contains("f-a-0-needs-methods-problem"));
    new.pop();
    saved(&mut browser, &forgot(), &new).await;
    let expected = json!({ "AuthenticationMethods": {
        "offered": [{ "Factor": "app" }, { "Questions": { "ask": "All" } }, { "Factor": "provider:twilio_sms" }],
        "needs": { "methods": 2, "strong": 0, "phishing_resistant": false },
        "privileged": {
            "groups": [{ "connection": CONNECTION, "group": "CN=Board,DC=example,DC=com" }],
            "needs": { "methods": 2, "strong": 2, "phishing_resistant": false },
        },
        "questions_fade": true,
    }});
    assert_eq!(serde_json::to_value(first_step(&world)).unwrap(), expected);
    assert!(preview(&mut browser, &forgot(), &[("do", "save")]).await.contains("Nothing would change"));

    saved(
        &mut browser,
        &forgot(),
        &[("a.0.kind", "factor"), ("a.0.factor", "recovery-code"), ("do", "save")],
    )
    .await;
    let page = browser.get(&forgot()).await.html;
    assert!(page.contains("<option value=\"recovery-code\" selected>"), "{page}");
}

#[tokio::test]
async fn a_policy_lets_factors_and_another_way_verify_callers_without_questions() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}");
    let mut values = vec![("helpdesk.verification", "on"), ("helpdesk.verification.questions", "0")];
    assert_eq!(edit(&mut browser, &path, &values).await.status, StatusCode::UNPROCESSABLE_ENTITY);
    values.extend([("helpdesk.caller_factors.app", "on"), ("helpdesk.another_way", "on")]);
    saved(&mut browser, &path, &values).await;
    let helpdesk = serde_json::to_value(&config(&world).policies[0].helpdesk).unwrap();
    assert_eq!((&helpdesk["caller_factors"], &helpdesk["another_way"]), (&json!(["app"]), &json!(true)));
    assert!(preview(&mut browser, &path, &[]).await.contains("Nothing would change"));
}

#[tokio::test]
async fn the_search_leads_to_the_forms() {
    let mut browser = administrator(&World::new()).await;
    for (query, path, field) in [
        ("blast", RADIUS, "f-server-0-accept-unsigned"),
        ("country+code", "/admin/factors/new-provider", "f-provider-country-code"),
        ("client+secret", "/admin/factors/new-issuer", "f-issuer-secret"),
        ("fresh", STAFF, "f-staff-fresh-for"),
    ] {
        let found = browser.get(&format!("/admin/search?q={query}")).await.html;
        assert!(found.contains(&format!("href=\"{path}#{field}\"")), "{query}: {found}");
        assert!(browser.get(path).await.html.contains(&format!(" id=\"{field}\"")), "{path}");
    }
}

//! The set-up in the browser: who gets in, and the way from an empty realm to its first reset.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

mod vocabulary;

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::fakes::{FakeUser, World, config};
use crate::sign_in::enrolment::enrol_app;
use crate::sign_in::second_factor;
use crate::sign_in::second_factor::FACTOR;
use crate::staff::{fields_of, location, look, set, sign_in, upload};
use http::StatusCode;
use passquorum_domain::config::{DirectoryEndpoint, LdapsSettings, RealmConfig};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::configuration::setup::{self, SETUP_PATH};
use passquorum_sites_engine::user_methods::{self, CredentialSelection};

const STAFF: &str = "CN=Staff,DC=example,DC=com";
const ADMINS: &str = "CN=PQ Admins,DC=example,DC=com";

fn present(world: &World) -> RealmConfig {
    RealmConfig::clone(world.consensus.state().config().unwrap())
}

async fn link(world: &World) -> String {
    let link = setup::issue_link(&world.ports(), Actor::Realm).await.unwrap();
    link.strip_prefix("https://node-1.example.com").unwrap().to_owned()
}

/// Sends the form of a page with these entries, and follows the redirect.
pub(crate) async fn fill(browser: &mut Browser, page: &Page, entries: &[(&str, &str)]) -> Page {
    let mut fields = fields_of(page);
    entries.iter().for_each(|(name, value)| set(&mut fields, name, value));
    let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    browser.post(SETUP_PATH, &fields).await
}

/// A browser that has used a link, and the page that it sees then.
pub(crate) async fn admitted(world: &World) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    let welcome = browser.get(&link(world).await).await;
    let page = fill(&mut browser, &welcome, &[]).await;
    (browser, page)
}

#[tokio::test]
async fn only_the_browser_of_the_set_up_gets_suggestions_and_only_of_groups_and_ous() {
    let world = World::with(RealmConfig { administrators: Vec::new(), ..config() });
    let (mut browser, _) = admitted(&world).await;
    let mut outsider = Browser::new(world.node("n2"));
    outsider.get("/self-service/start/register").await;
    browser.get(SETUP_PATH).await;
    let ask = async |browser: &mut Browser, kind| {
        browser.submit("/admin/setup/lookup", &[("kind", kind), ("text", "staff")]).await
    };
    assert!(ask(&mut browser, "group").await.html.contains(STAFF));
    assert_eq!(ask(&mut outsider, "group").await.status, StatusCode::NOT_FOUND);
    browser.get(SETUP_PATH).await;
    assert!(ask(&mut browser, "user").await.status.is_client_error());
}

#[tokio::test]
async fn a_link_lets_one_browser_in_once_and_nothing_else_does() {
    let world = World::with(RealmConfig::empty());
    let first = link(&world).await;
    let mut outsider = Browser::new(world.node("n2"));
    assert!(outsider.get("/admin/").await.html.contains("This service is not set up yet"));
    let of_another_day = first.replacen("key=A", "key=B", 1);
    for address in [
        SETUP_PATH,
        "/admin/setup?step=Domain",
        "/admin/setup?key=",
        &of_another_day,
        &first[..first.len() - 4],
    ] {
        assert_eq!(outsider.get(address).await.status, StatusCode::NOT_FOUND, "{address}");
    }
    let before = present(&world);
    let sent = outsider.submit(SETUP_PATH, &[("general.organisation", "Mine")]).await;
    assert_eq!((sent.status, present(&world)), (StatusCode::NOT_FOUND, before));

    let outsider_page = outsider.get(&first).await;
    let mut owner = Browser::new(world.node("n1"));
    let welcome = owner.get(&first).await;
    let page = fill(&mut owner, &welcome, &[("general.organisation", "Corp")]).await;
    assert!(page.html.contains("Find your domain"), "{}", page.html);
    assert!(page.html.contains("step=Name\">Back"), "{}", page.html);
    let account = owner.get("/admin/setup?step=Domain&servers=").await.html;
    assert!(account.contains("step=Domain\">Back"), "{account}");
    let late = fill(&mut outsider, &outsider_page, &[("general.organisation", "Mine")]).await;
    assert!(late.html.contains("passquorum access link"), "{}", late.html);
    assert_eq!(present(&world).general.organisation, "Corp");
    outsider.cookies.insert("__Host-pq-setup".to_owned(), owner.cookies["__Host-pq-setup"].clone());
    assert_eq!(
        outsider.get(SETUP_PATH).await.status,
        StatusCode::NOT_FOUND,
        "the cookie belongs to its browser"
    );

    assert_eq!(owner.get(SETUP_PATH).await.status, StatusCode::OK);
    let second = link(&world).await;
    assert_eq!(
        owner.get(SETUP_PATH).await.status,
        StatusCode::NOT_FOUND,
        "a newer link shuts out a thief of the first"
    );
    world.clock.forward(Span::hours(24));
    assert_eq!(outsider.get(&second).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_new_link_withdraws_an_unused_older_one() {
    let world = World::with(RealmConfig::empty());
    let older = link(&world).await;
    let newer = link(&world).await;
    let mut browser = Browser::new(world.node("n2"));
    assert_eq!(browser.get(&older).await.status, StatusCode::NOT_FOUND);
    assert_eq!(browser.get(&newer).await.status, StatusCode::OK);
}

#[tokio::test]
async fn a_link_is_used_up_even_if_its_form_changes_nothing() {
    let world = World::with(RealmConfig::empty());
    let first = link(&world).await;
    admitted(&world).await;
    assert_eq!(Browser::new(world.node("n1")).get(&first).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_domain_is_saved_only_if_a_controller_accepts_its_account() {
    let world = World::with(RealmConfig::empty());
    let (mut browser, _) = admitted(&world).await;
    assert!(
        browser.get("/admin/setup?step=Administrators").await.html.contains("Find your domain"),
        "no step is skipped"
    );
    let page = browser.get("/admin/setup?step=Domain&servers=").await;
    let domain = |account| {
        [
            ("alias", "CORP"),
            ("servers", "dc1.corp.example"),
            ("base", "DC=corp,DC=example"),
            ("authorities", include_str!("authorities/one.pem")),
            ("bind_name", account),
            ("bind_password", "Planted-Secret-1"),
        ]
    };
    let refused = fill(&mut browser, &page, &domain("wrong")).await;
    assert!(refused.html.contains("it does not accept the service account"), "{}", refused.html);
    assert!(refused.html.contains("placeholder=\"••") && !page.html.contains("placeholder=\"••"));
    assert!(!refused.html.contains("Planted") && present(&world).connections.is_empty());
    let page = fill(&mut browser, &refused, &domain("svc@corp.example")).await;
    assert!(page.html.contains("Who may use self-service?"), "{}", page.html);
    let again = browser.get("/admin/setup?step=Domain").await;
    let moved = fill(&mut browser, &again, &[("servers", "ldaps://other.example")]).await;
    assert!(moved.html.contains("enter the password of the service account again"), "{}", moved.html);
}

#[tokio::test]
async fn the_set_up_warns_of_other_data_in_the_profile_attribute() {
    for (attribute, is_reported) in [("comment", true), ("info", false)] {
        let world = World::with(RealmConfig { connections: config().connections, ..RealmConfig::empty() });
        world.directory.add(FakeUser { foreign_in: Some(attribute.into()), ..world.directory.user("alice") });
        let (mut browser, _) = admitted(&world).await;
        let page = browser.get(SETUP_PATH).await;
        assert!(page.html.contains("accepts the service account"), "{}", page.html);
        assert_eq!(page.html.contains("have other data in comment"), is_reported, "{}", page.html);
    }
}

#[tokio::test]
async fn the_set_up_leads_to_an_administrator_who_can_sign_in_and_then_it_is_over() {
    let world = World::with(RealmConfig { connections: config().connections, ..RealmConfig::empty() });
    let (mut browser, _) = admitted(&world).await;
    let page = browser.get(SETUP_PATH).await;
    assert!(page.html.contains("is reachable and accepts the service account"), "{}", page.html);
    world.directory.lose("OU=Typo,DC=example,DC=com");
    let page = fill(&mut browser, &page, &[("ous", "OU=Typo,DC=example,DC=com")]).await;
    assert!(page.html.contains("the domain has no OU=Typo"), "{}", page.html);
    browser.node = world.node("n2");
    let page = fill(
        &mut browser,
        &page,
        &[("ous", "OU=Users,DC=example,DC=com"), ("groups", STAFF), ("preset", "classic")],
    )
    .await;
    assert!(page.html.contains("Users who can use self-service: 5."), "{}", page.html);
    let hostile = fill(&mut browser, &page, &[("account", "CORP\\svc & del")]).await;
    assert_eq!(hostile.status, StatusCode::UNPROCESSABLE_ENTITY);
    let script = fill(&mut browser, &page, &[("account", "CORP\\svc")]).await;
    assert!(
        script
            .html
            .contains("dsacls \"OU=Users,DC=example,DC=com\" /I:S /G \"CORP\\svc:CA;Reset Password;user\"")
    );

    let page = browser.get("/admin/setup?step=Administrators").await;
    let page = fill(&mut browser, &page, &[("administrators", ADMINS), ("you", "alice")]).await;
    assert!(
        page.html.contains("could not sign in") && present(&world).administrators.is_empty(),
        "{}",
        page.html
    );
    let mut copy = browser.clone();
    let page = fill(&mut browser, &page, &[("you", "root")]).await;
    assert!(!page.html.contains("not set up"));
    assert!(look(&mut copy, SETUP_PATH).await.html.contains("The set-up is over"));
    assert!(setup::issue_link(&world.ports(), Actor::Realm).await.is_err());
    let mut elsewhere = Browser::new(world.node("n1"));
    for browser in [&mut elsewhere, &mut browser] {
        assert_eq!(location(&sign_in(browser, "admin", "root", "Rita-0ld-Secret").await), FACTOR);
    }
    assert_eq!(elsewhere.get(FACTOR).await.heading(), "Enter your temporary access code");
    assert_eq!(location(&enrol_app(&world, &mut browser, FACTOR).await), "/admin/recovery-codes");
    assert!(browser.get("/admin/recovery-codes").await.html.contains("href=\"/admin/setup/finish\""));
    assert!(browser.get("/admin/audit").await.html.contains("<td>The set-up</td>"));
    assert!(browser.get("/admin/reports/show?report=audit").await.html.contains(">The set-up</td>"));
    let file = browser.post("/admin/reports/show", &[("report", "audit"), ("as", "csv")]).await.html;
    assert!(file.lines().any(|row| row.contains("config.change") && row.contains("A visitor")), "{file}");
    browser.get("/admin/setup/finish").await;
    let rita = browser.submit("/admin/setup/finish", &[("name", "root")]).await;
    assert!(
        rita.html.contains("No policy serves this user"),
        "questions must not open an administrator's account"
    );
}

#[tokio::test]
async fn the_set_up_preselects_the_standard_preset_with_passkeys_at_the_address_of_the_node() {
    let world = World::with(RealmConfig { connections: config().connections, ..RealmConfig::empty() });
    let (mut browser, _) = admitted(&world).await;
    let page = browser.get(SETUP_PATH).await;
    fill(&mut browser, &page, &[("groups", STAFF)]).await;
    let page = browser.get("/admin/setup?step=Administrators").await;
    fill(&mut browser, &page, &[("administrators", ADMINS), ("you", "root")]).await;
    let config = present(&world);
    let offered = serde_json::to_value(&config.policies[0].methods.as_ref().unwrap().offered).unwrap();
    assert_eq!(offered, serde_json::json!(["passkey", "app", "recovery-code"]));
    assert_eq!(config.general.factors.relying_party_id().unwrap(), "node-1.example.com");
    assert!(!config.administrators.is_empty() && config.policies[0].scope[0].denied_groups.is_empty());
    let safeguards = &config.policies[0].safeguards;
    assert!(safeguards.registration_inside_only && !safeguards.approvers.is_empty());
    assert!(!safeguards.require_notification, "there is no mail server yet");
}

#[tokio::test]
async fn the_last_step_says_how_far_the_test_user_has_come() {
    let world = World::new();
    let mut root = crate::staff::administrator(&world).await;
    root.get("/admin/setup/finish").await;
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let page = root.submit("/admin/setup/finish", &[("name", "alice")]).await.html;
    assert!(
        page.contains("The user has registered.") && page.contains("has not reset their password"),
        "{page}"
    );
    let mut alice = Browser::new(world.node("n1"));
    start(&mut alice, "forgot-password", "alice").await;
    alice.post(STEP, &ANSWERS).await;
    alice.post(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]).await;
    assert!(
        root.submit("/admin/setup/finish", &[("name", "alice")]).await.html.contains("self-service works")
    );
}

fn saved_domain(world: &World) -> Option<LdapsSettings> {
    match present(world).connections.pop()?.endpoint {
        DirectoryEndpoint::Ldaps(ldaps) => Some(ldaps),
        DirectoryEndpoint::Embedded => None,
    }
}

#[tokio::test]
async fn a_name_finds_the_domain_and_no_password_is_tried_before_the_fingerprint_is_confirmed() {
    let world = World::with(RealmConfig::empty());
    let (mut browser, page) = admitted(&world).await;
    let page = fill(&mut browser, &page, &[("domain", "crop.example")]).await;
    assert!(page.html.contains("port 636") && page.html.contains("value=\"crop.example\""), "{}", page.html);
    let page = fill(&mut browser, &page, &[("domain", " LDAPS://Corp.Example./ ")]).await;
    assert!(
        page.html.contains("value=\"DC=corp,DC=example\"") && page.html.contains("renews its certificate"),
        "{}",
        page.html
    );
    let page =
        fill(&mut browser, &page, &[("bind_name", "wrong"), ("bind_password", "Planted-Secret-1")]).await;
    assert!(
        page.html.contains("No password was sent") && !page.html.contains("does not accept"),
        "{}",
        page.html
    );
    let page = fill(&mut browser, &page, &[("fingerprints_match", "on")]).await;
    assert!(page.html.contains("does not accept") && !page.html.contains("Planted"), "{}", page.html);
    assert_eq!(saved_domain(&world), None);
    fill(&mut browser, &page, &[("bind_name", "svc")]).await;
    assert_eq!(saved_domain(&world).unwrap().bind_name, "svc@corp.example");
    assert_eq!(saved_domain(&world).unwrap().servers, ["ldaps://dc1.corp.example"], "the password was kept");
}

#[tokio::test]
async fn the_alias_is_the_netbios_name_unless_one_is_entered() {
    // Only example.com tells its NetBIOS name.
    let (known, unknown) = ("DC=example,DC=com", "DC=corp,DC=example");
    for (base, entered, saved) in
        [(known, None, "HEADOFFICE"), (known, Some("EXAMPLE"), "EXAMPLE"), (unknown, None, "CORP")]
    {
        let world = World::with(RealmConfig::empty());
        let (mut browser, page) = admitted(&world).await;
        let page = fill(&mut browser, &page, &[("domain", "corp.example")]).await;
        let mut fields = vec![
            ("base", base),
            ("bind_name", "wrong"),
            ("bind_password", "Planted-Secret-1"),
            ("fingerprints_match", "on"),
        ];
        fields.extend(entered.map(|alias| ("alias", alias)));
        let refused = fill(&mut browser, &page, &fields).await;
        assert!(refused.html.contains("does not accept"), "{}", refused.html);
        fill(&mut browser, &refused, &[("bind_name", "svc")]).await;
        assert_eq!(present(&world).connections[0].alias, saved);
    }
}

#[tokio::test]
async fn a_ca_file_needs_no_fingerprint_on_either_page_and_replaces_what_was_presented() {
    let ca =
        passquorum_domain::types::certificates::CertificateFile::parse(include_bytes!("authorities/one.pem"))
            .unwrap();
    let file = ("ca_file", "ca.cer", ca.der[0].as_slice());
    for (is_early, server) in [(true, "dns://corp.example"), (false, "ldaps://dc1.corp.example")] {
        let world = World::with(RealmConfig::empty());
        let (mut browser, page) = admitted(&world).await;
        let mut fields = fields_of(&page);
        set(&mut fields, "domain", "corp.example");
        let page =
            upload(&mut browser, SETUP_PATH, &fields, if is_early { file } else { ("ca_file", "", b"") })
                .await;
        assert_eq!(page.html.contains("fingerprints match"), !is_early, "{}", page.html);
        let mut fields = fields_of(&page);
        set(&mut fields, "bind_name", "svc@corp.example");
        set(&mut fields, "bind_password", "Planted-Secret-1");
        upload(&mut browser, SETUP_PATH, &fields, if is_early { ("ca_file", "", b"") } else { file }).await;
        let saved = saved_domain(&world).unwrap();
        assert_eq!((saved.servers[0].as_str(), saved.authorities.trim()), (server, ca.to_pem().trim()));
    }
}

#[tokio::test]
async fn the_set_up_detects_openldap_and_keeps_starttls() {
    let world = World::with(RealmConfig::empty());
    let (mut browser, page) = admitted(&world).await;
    let page = fill(&mut browser, &page, &[("domain", "ldap://ldap.corp.example:1389")]).await;
    assert!(!page.html.contains("Get-ChildItem") && !page.html.contains("dns://"), "{}", page.html);
    let account = [("bind_name", "svc"), ("bind_password", "Planted-Secret-1"), ("fingerprints_match", "on")];
    let page = fill(&mut browser, &page, &account).await;
    assert!(page.html.contains("OpenLDAP needs the DN"), "{}", page.html);
    fill(&mut browser, &page, &[("bind_name", "uid=svc,dc=corp,dc=example")]).await;
    let saved = saved_domain(&world).unwrap();
    assert_eq!((saved.kind.name(), saved.servers[0].as_str()), ("openldap", "ldap://ldap.corp.example:1389"));
    assert_eq!(present(&world).connections[0].profile_attribute, "carLicense");
}

#[tokio::test]
async fn the_set_up_browser_needs_a_passcode_after_a_loss_of_trust() {
    for objects in [false, true] {
        let world = World::with(RealmConfig { connections: config().connections, ..RealmConfig::empty() });
        let (mut browser, _) = admitted(&world).await;
        let page = browser.get(SETUP_PATH).await;
        fill(&mut browser, &page, &[("groups", STAFF)]).await;
        let page = browser.get("/admin/setup?step=Administrators").await;
        fill(&mut browser, &page, &[("administrators", ADMINS), ("you", "root")]).await;
        let mut later = browser.clone();
        sign_in(&mut browser, "admin", "root", second_factor::PASSWORD).await;
        enrol_app(&world, &mut browser, FACTOR).await;
        if objects {
            crate::api::objections::object(&world, "root").await;
        } else {
            let actor = Actor::LocalOperator(world.ports().consensus.node_id());
            let name = passquorum_domain::directory::LoginName::parse("root").unwrap();
            user_methods::remove(&world.ports(), &actor, &name, CredentialSelection::All).await.unwrap();
        }
        sign_in(&mut later, "admin", "root", second_factor::PASSWORD).await;
        assert_eq!(later.get(FACTOR).await.heading(), "Enter your temporary access code");
    }
}

#[tokio::test]
async fn the_rights_page_says_how_far_the_script_reaches() {
    for (users, reach) in [
        (("groups", STAFF), "To narrow that, go back and choose only OUs"),
        (("ous", "OU=Users,DC=example,DC=com"), "only in the OUs that you chose"),
    ] {
        let world = World::with(RealmConfig { connections: config().connections, ..RealmConfig::empty() });
        let (mut browser, _) = admitted(&world).await;
        let page = browser.get(SETUP_PATH).await;
        let page = fill(&mut browser, &page, &[users]).await;
        assert!(page.html.contains(reach), "{}", page.html);
    }
}

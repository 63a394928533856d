//! Finding users by an attribute other than the logon name, and by the domain that they choose.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::fakes::{SECOND, World};
use crate::notify::enable_email;
use crate::staff::{administrator, fields_of, send, set};
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, GeneralSettings, LogonIdentifier, LogonSettings,
};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::workflow::{Activity, EmailCodeAuthentication, UnlockAccount};

const PASSED: &str = "Choose a new password";

fn configure_logon(world: &World, logon: LogonSettings) {
    let general = world.consensus.state().config().unwrap().general.clone();
    world.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { logon, ..general }));
}

fn by(attribute: &str) -> LogonSettings {
    let identifier = LogonIdentifier { attribute: attribute.into(), label: "Personnel number".into() };
    LogonSettings { identifier: Some(identifier), ..LogonSettings::default() }
}

/// A realm in which alice has registered and has the number 1207.
async fn numbered() -> World {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world.directory.edit("alice", |user| user.employee = Some("1207".into()));
    configure_logon(&world, by("employeeID"));
    world
}

async fn answered(world: &World, name: &str) -> Page {
    let mut browser = Browser::new(world.node("n1"));
    let page = start(&mut browser, "forgot-password", name).await;
    assert!(page.html.contains("answer-0"), "{name}: {}", page.html);
    browser.post(STEP, &ANSWERS).await
}

#[tokio::test]
async fn people_are_found_by_their_number_and_by_nothing_else() {
    let world = numbered().await;
    let page = Browser::new(world.node("n1")).get("/self-service/start/forgot-password").await;
    assert!(page.html.contains("<label for=\"name\">Personnel number</label>"), "{}", page.html);
    assert!(!page.html.contains("name-hint") && !page.html.contains("id=\"domain\""), "{}", page.html);
    for name in ["1207", "EXAMPLE\\1207"] {
        assert_eq!(answered(&world, name).await.heading(), PASSED, "{name}");
    }
    for name in ["alice", "alice@example.com", "12*", "1208", "NOSUCH\\1207"] {
        assert!(answered(&world, name).await.html.contains("could not verify you"), "{name}");
    }
}

#[tokio::test]
async fn a_number_that_two_people_have_is_nobodys() {
    let world = numbered().await;
    world.directory.edit("bob", |user| user.employee = Some("1207".into()));
    assert!(answered(&world, "1207").await.html.contains("could not verify you"));
}

#[tokio::test]
async fn a_number_does_not_show_in_the_address_that_a_code_would_go_to() {
    for (attribute, typed, shown) in
        [("employeeID", "1208", None), ("mail", "zelda@sales.example", Some("z***@s***.example"))]
    {
        let world = World::new();
        enable_email(&world, NoticeRecipients { user: false, administrators: false });
        let code = EmailCodeAuthentication::default();
        let unlock = Activity::UnlockAccount(UnlockAccount::default());
        world.set_steps(vec![Activity::AuthenticateWithMailCode(code), unlock]);
        configure_logon(&world, by(attribute));
        let page = start(&mut Browser::new(world.node("n1")), "forgot-password", typed).await;
        let address = page.html.split("will go to").nth(1).unwrap_or(&page.html);
        assert!(!address.contains("<strong>1***@"), "{}", page.html);
        assert!(shown.is_none_or(|shown| address.contains(shown)), "{}", page.html);
    }
}

#[tokio::test]
async fn the_domain_is_chosen_from_a_list_where_there_are_several() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    configure_logon(&world, LogonSettings { list_domains: true, ..LogonSettings::default() });
    let mut browser = Browser::new(world.node("n1"));
    let path = "/self-service/start/forgot-password";
    assert!(!browser.get(path).await.html.contains("<select"), "there is one domain only");
    world.consensus.configure(ConfigChange::PutConnection(Box::new(DomainConnection {
        id: SECOND,
        alias: "SALES".into(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".into(),
        former_profile_attribute: None,
    })));
    let page = browser.get(path).await;
    assert!(page.html.contains("<option>EXAMPLE</option>\n<option>SALES</option>"), "{}", page.html);
    let page = browser.post(path, &[("domain", "SALES"), ("name", "\\")]).await;
    assert!(page.html.contains("<option selected>SALES</option>"), "{}", page.html);
    for (domain, name, passes) in [
        ("EXAMPLE", "alice", true),
        ("SALES", "alice", false),
        ("SALES", "EXAMPLE\\alice", true),
        ("", "alice", true),
    ] {
        browser.get(path).await;
        browser.post(path, &[("domain", domain), ("name", name)]).await;
        let page = browser.post(STEP, &ANSWERS).await;
        assert_eq!(page.heading() == PASSED, passes, "{domain} {name}: {}", page.html);
    }
}

#[tokio::test]
async fn identifier_setting_requires_attribute_and_label() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get("/admin/general").await);
    set(&mut fields, "general.logon.identifier.attribute", "employee ID");
    let page = send(&mut browser, "/admin/general", &fields).await;
    assert!(page.html.contains("use an LDAP attribute name"), "{}", page.html);
    assert!(page.html.contains("Label of this attribute: use 1 to 100 characters"), "{}", page.html);
    set(&mut fields, "general.logon.identifier.attribute", "employeeID");
    set(&mut fields, "general.logon.identifier.label", "Personnel number");
    send(&mut browser, "/admin/general", &fields).await;
    assert_eq!(world.consensus.state().config().unwrap().general.logon, by("employeeID"));
}

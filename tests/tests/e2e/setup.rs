//! The first day in Chromium: from the link of `init` to the first reset by passkey in a real domain, and on to the dashboard and a report. The
//! leader dies on the way.

use crate::factors::{CODE_PAGE, app_code, use_passkey};
use crate::journey::{FORGOTTEN, choose_password, look, save_screenshot, screenshots, start_task};
use crate::own_address;
use crate::turn::Turn;
use passquorum_tests::rig::axe::{self, Rules};
use passquorum_tests::rig::browser::{Browser, Colours, Scripts, Viewport};
use passquorum_tests::rig::realm::Realm;
use passquorum_tests::rig::samba::{self, BASE, Samba, seeded_password};
use passquorum_tests::wait;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(60);

pub(crate) async fn send(browser: &Browser, entries: &[(&str, &str)], then: &str) {
    for (field, value) in entries {
        browser.fill(field, value).await.unwrap();
    }
    browser.submit().await.unwrap();
    browser.wait_for_text(then).await.unwrap();
}

async fn connect(browser: &Browser, domain: &Samba) {
    look(browser, "setup-find-domain").await;
    send(browser, &[("Domain or domain controller", &domain.url())], "These SHA-256 fingerprints match")
        .await;
    let own = domain.ca_file().with_file_name("dc.crt");
    let mut openssl = std::process::Command::new("openssl");
    let printed =
        openssl.args(["x509", "-noout", "-fingerprint", "-sha256", "-in"]).arg(own).output().unwrap().stdout;
    let shown = browser.texts(".fingerprints li").await.unwrap().concat().replace(' ', "");
    assert!(
        String::from_utf8(printed).unwrap().replace(':', "").ends_with(&format!("={shown}\n")),
        "{shown}"
    );
    send(
        browser,
        &[("Name", samba::SERVICE_ACCOUNT), ("Password", "not-the-password-1")],
        "No password was sent",
    )
    .await;
    look(browser, "setup-domain").await;
    browser.click("#f-fingerprints-match").await.unwrap();
    send(browser, &[], "it does not accept the service account").await;
    send(browser, &[("Password", samba::SERVICE_PASSWORD)], "is reachable and accepts the service account")
        .await;
}

pub(crate) async fn register_and_reset(browser: &Browser, site: &str) {
    start_task(browser, site, "register", "alice").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    send(browser, &[("Password", &seeded_password("alice"))], "Your methods").await;
    browser.add_authenticator().await.unwrap();
    browser.press("Add a passkey").await.unwrap();
    browser.wait_for_text("Choose a place that you can reach").await.unwrap();
    send(browser, &[("Name (optional)", "Key ring")], "Save your recovery codes").await;
    send(browser, &[], "Your methods").await;
    browser.press("Done").await.unwrap();
    browser.wait_for_text("Your methods have been saved").await.unwrap();
    start_task(browser, site, "forgot-password", "alice").await;
    browser.wait_for_text(CODE_PAGE).await.unwrap();
    look(browser, "setup-choice").await;
    use_passkey(browser, "Choose a new password").await;
    choose_password(browser, FORGOTTEN).await;
    send(browser, &[], "Your password has been changed").await;
}

#[tokio::test]
async fn the_link_of_init_leads_to_the_first_reset_and_its_report_though_the_leader_dies() {
    let dir = tempfile::Builder::new().prefix("passquorum-e2e-").tempdir().unwrap();
    let nodes = dir.path().join("realm");
    let folder = dir.path().join("domain");
    let (mut realm, domain) =
        tokio::try_join!(Realm::empty(&nodes), Samba::start(&folder, own_address())).unwrap();
    let _turn = Turn::take().await;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    browser.open(&realm.cluster.node(1).unwrap().admin).await.unwrap();
    browser.wait_for_text("This service is not set up yet").await.unwrap();
    look(&browser, "setup-not-yet").await;
    browser.open(&realm.setup_link).await.unwrap();
    send(&browser, &[("Name of your organisation", "Corp")], "Find your domain").await;
    connect(&browser, &domain).await;

    let leader = wait::until("a leader is known", TIMEOUT, || realm.leader(1)).await.unwrap();
    realm.cluster.kill9(leader).await.unwrap();
    let other = leader % 3 + 1;
    let is_led = || async { realm.leader(other).await.filter(|new| *new != leader) };
    wait::until("another node leads", TIMEOUT, is_led).await.unwrap();
    let site = realm.cluster.node(other).unwrap().health.replace("127.0.0.1", "localhost");
    browser.open(&format!("{site}/admin/setup")).await.unwrap();
    send(&browser, &[("Users in these OUs", &format!("OU=Outside,{BASE}"))], "The service account cannot: ")
        .await;
    browser.wait_for_text("Checked at OU=Outside").await.unwrap();
    look(&browser, "setup-rights").await;
    browser.press("Back").await.unwrap();
    browser.wait_for_text("Who may use self-service?").await.unwrap();
    look(&browser, "setup-users").await;
    send(&browser, &[("Users in these OUs", "People")], "has every right that it needs").await;
    browser.press("Continue").await.unwrap();
    browser.wait_for_text("Who administers passquorum?").await.unwrap();
    send(&browser, &[("Administrators group", "SSPR-Admins"), ("Your own logon name", "ada")], "User name")
        .await;
    send(&browser, &[("User name", "ada"), ("Password", &seeded_password("ada"))], "Scan this QR code").await;
    look(&browser, "setup-enrolment").await;
    let key = browser.texts("#key").await.unwrap().remove(0);
    send(&browser, &[("Code from the app", &app_code(&key, 0))], "Save your recovery codes").await;
    browser.click("#onward").await.unwrap();
    browser.wait_for_text("Test with one user").await.unwrap();
    let audit = realm.passquorum(other, &["policy", "audit", "--check"]).await.unwrap();
    assert!(audit.contains("Administrators and operators without a strong method  no way found"), "{audit}");
    assert!(
        audit.contains("Outside the company network, the password alone opens no way into an account."),
        "{audit}"
    );

    realm.cluster.restart(leader).await.unwrap();
    let (named, _) = realm.setup_link.split_once("/admin/").unwrap();
    wait::until("the first node follows", TIMEOUT, || realm.leader(1)).await.unwrap();
    register_and_reset(&browser, named).await;
    assert!(domain.bind_works("alice", FORGOTTEN).await.unwrap());
    browser.open(&format!("{site}/admin/setup/finish")).await.unwrap();
    send(&browser, &[("Logon name of the test user", "alice")], "self-service works").await;
    look(&browser, "setup-finish").await;
    browser.open(&format!("{site}/admin/")).await.unwrap();
    browser.press("Shortcuts").await.unwrap();
    browser.press("Choose how users prove who they are").await.unwrap();
    browser.wait_for_text("Methods required").await.unwrap();
    look(&browser, "policy-methods").await;
    browser.click("nav a[href='/admin/users']").await.unwrap();
    browser.wait_for_text("Enter part of a name").await.unwrap();
    send(&browser, &[("name", "alice")], "Can reset with a passkey").await;
    look(&browser, "admin-user").await;
    let explained = realm.passquorum(other, &["user", "policy", "bob"]).await.unwrap();
    assert!(explained.trim_end().ends_with("Not registered for self-service"), "{explained}");
    browser.open(&format!("{site}/admin/manual?on=backup")).await.unwrap();
    browser.wait_for_text("All pages of the manual").await.unwrap();

    realm.passquorum(other, &["realm", "task", "run", "statistics"]).await.unwrap();
    let is_counted = || async {
        browser.open(&format!("{site}/admin/")).await.ok()?;
        browser.text().await.ok()?.contains("1 of 7 users have registered").then_some(())
    };
    wait::until("the dashboard has the count", TIMEOUT, is_counted).await.unwrap();
    look(&browser, "dashboard").await;
    browser.prefer(Colours::Dark).await.unwrap();
    assert_eq!(axe::violations(&browser, Rules::Colours).await.unwrap(), Vec::<String>::new());
    save_screenshot(&browser, "dashboard-dark").await;
    browser.prefer(Colours::Light).await.unwrap();
    browser.press("Shortcuts").await.unwrap();
    browser.press("What a user did").await.unwrap();
    browser.wait_for_text("One user or operator").await.unwrap();
    send(&browser, &[("One user or operator", "alice")], "Only the selected user").await;
    let rows = browser.texts("table.report tbody tr").await.unwrap();
    assert!(rows[0].contains("EXAMPLE\\alice") && rows[0].contains("Password reset: Done"), "{rows:?}");
    look(&browser, "report").await;
    browser.stop().await.unwrap();
    tokio::try_join!(realm.cluster.stop(), domain.stop()).unwrap();
}

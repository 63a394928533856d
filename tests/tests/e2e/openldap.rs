//! A realm without Active Directory, in Chromium: the set-up, a registration, a reset and the staff's work on OpenLDAP. The leader dies on the way.

mod staff;

use crate::factors::{app_code, use_passkey};
use crate::journey::{FORGOTTEN, choose_password, look, screenshots, start_task};
use crate::setup::{register_and_reset, send};
use crate::turn::Turn;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::ldap::{self, LdapServer};
use passquorum_tests::rig::realm::Realm;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::{ports, wait};
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(60);

async fn prove(browser: &Browser, site: &str) {
    start_task(browser, site, "forgot-password", "alice").await;
    use_passkey(browser, "Choose a new password").await;
}

#[tokio::test]
async fn the_set_up_detects_openldap_and_a_user_resets_there_though_the_leader_dies() {
    let dir = tempfile::Builder::new().prefix("passquorum-e2e-").tempdir().unwrap();
    let nodes = dir.path().join("realm");
    let folder = dir.path().join("ldap");
    let port = ports::block(2).unwrap();
    let (mut realm, server) =
        tokio::try_join!(Realm::empty(&nodes), LdapServer::start(&folder, port)).unwrap();
    let _turn = Turn::take().await;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();

    browser.open(&realm.setup_link).await.unwrap();
    send(&browser, &[("Name of your organisation", "Corp")], "Find your domain").await;
    send(&browser, &[("Domain or domain controller", &server.start_tls_url())], "OpenLDAP").await;
    look(&browser, "openldap-found").await;
    browser.click("#f-fingerprints-match").await.unwrap();
    let account = [("Name", ldap::SERVICE_ACCOUNT), ("Password", ldap::SERVICE_PASSWORD)];
    send(&browser, &account, "is reachable and accepts the service account").await;
    send(&browser, &[("Users in these OUs", "Protected")], "The service account cannot: ").await;
    look(&browser, "openldap-rights").await;
    browser.press("Back").await.unwrap();
    browser.wait_for_text("Who may use self-service?").await.unwrap();
    send(&browser, &[("Users in these OUs", "People")], "has every right that it needs").await;
    browser.press("Continue").await.unwrap();
    browser.wait_for_text("Who administers passquorum?").await.unwrap();
    send(&browser, &[("Administrators group", "SSPR-Admins"), ("Your own logon name", "hugo")], "User name")
        .await;
    send(&browser, &[("User name", "hugo"), ("Password", &seeded_password("hugo"))], "Scan this QR code")
        .await;
    let key = browser.texts("#key").await.unwrap().remove(0);
    send(&browser, &[("Code from the app", &app_code(&key, 0))], "Save your recovery codes").await;
    browser.click("#onward").await.unwrap();
    browser.wait_for_text("Test with one user").await.unwrap();
    let site = realm.setup_link.split_once("/admin/").unwrap().0.to_owned();
    register_and_reset(&browser, &site).await;
    staff::a_bulk_task_forces_a_change(&browser, &site, &server).await;
    assert!(server.bind_works("alice", FORGOTTEN).await.unwrap());
    wait::until("the service account is reported to lack a place for the epoch mark", TIMEOUT, || async {
        let status = realm.status(1).await.ok()?;
        status["findings"].as_array()?.iter().any(|finding| finding["code"] == "no-epoch-mark").then_some(())
    })
    .await
    .unwrap();

    prove(&browser, &site).await;
    let leader = wait::until("a leader is known", TIMEOUT, || realm.leader(1)).await.unwrap();
    realm.cluster.kill9(leader).await.unwrap();
    let other = leader % 3 + 1;
    wait::until("another node leads", TIMEOUT, || async {
        realm.leader(other).await.filter(|new| *new != leader)
    })
    .await
    .unwrap();
    let living = realm.cluster.node(other).unwrap().health.replace("127.0.0.1", "localhost");
    browser.open(&format!("{living}/self-service/step")).await.unwrap();
    choose_password(&browser, FORGOTTEN).await;
    send(&browser, &[], "This password was used before").await;
    look(&browser, "openldap-refused").await;
    choose_password(&browser, "Planted-After-The-Kill-2").await;
    send(&browser, &[], "Your password has been changed").await;
    assert!(server.bind_works("alice", "Planted-After-The-Kill-2").await.unwrap());

    for page in ["", "connections", "passwords", "passwords/systems/new-scim", "users"] {
        browser.open(&format!("{living}/admin/{page}")).await.unwrap();
        look(&browser, &format!("openldap-admin-{}", page.replace('/', "-"))).await;
    }
    for command in [
        "directory check --domain LDAP",
        "realm task run statistics",
        "user policy alice",
        "report show audit",
    ] {
        realm.passquorum(other, &command.split(' ').collect::<Vec<_>>()).await.unwrap();
    }

    for filter in [["--user-filter", "(uid=alice)"], ["--disabled-filter", "(uid=*)"]] {
        let command = [["connection", "set", "--domain", "LDAP"].as_slice(), &filter].concat();
        let refusal = realm.passquorum_with_input(other, &command, "\n").await.unwrap_err().to_string();
        assert!(refusal.contains("would admit no administrator"), "{refusal}");
    }

    realm.cluster.restart(leader).await.unwrap();
    wait::until("the first node follows", TIMEOUT, || realm.leader(1)).await.unwrap();
    let mail = staff::configure(&realm, dir.path()).await;
    staff::a_user_is_reminded_of_the_expiry(&realm, &mail).await;
    staff::an_operator_unlocks_and_resets(&realm, &browser, &site, &server).await;

    // A reset on OpenLDAP removes this value, and so enables the account.
    prove(&browser, &site).await;
    let disable = "changetype: modify\nreplace: pwdAccountLockedTime\npwdAccountLockedTime: 000001010000Z";
    server.modify(&format!("dn: uid=alice,ou=People,{}\n{disable}\n", ldap::BASE)).await.unwrap();
    choose_password(&browser, "Planted-While-Disabled-3").await;
    send(&browser, &[], "This task has ended").await;
    for password in ["Planted-While-Disabled-3", "Planted-After-The-Kill-2"] {
        assert!(!server.bind_works("alice", password).await.unwrap());
    }

    browser.stop().await.unwrap();
    tokio::try_join!(realm.cluster.stop(), server.stop(), mail.stop()).unwrap();
}

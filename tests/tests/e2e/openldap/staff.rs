//! What administrators, operators and the leader do for the users of OpenLDAP.

use super::TIMEOUT;
use crate::factors::app_code;
use crate::helpdesk::SEARCH;
use crate::journey::look;
use crate::setup::send;
use passquorum_tests::rig::browser::Browser;
use passquorum_tests::rig::ldap::{self, LdapServer};
use passquorum_tests::rig::mail::{SmtpServer, header};
use passquorum_tests::rig::realm::Realm;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::{ports, wait};
use serde_json::{Value, json};
use std::path::Path;

/// The administrator has just signed in.
pub(super) async fn a_bulk_task_forces_a_change(browser: &Browser, site: &str, server: &LdapServer) {
    browser.open(&format!("{site}/admin/breach")).await.unwrap();
    browser.keys("[name=users]", "dave").await.unwrap();
    browser.keys("[name=reason]", "Incident 7").await.unwrap();
    browser.click("[name=force_change]").await.unwrap();
    browser.press("Dry run").await.unwrap();
    browser.wait_for_text("Nothing has changed yet").await.unwrap();
    assert!(!server.must_change("dave").await.unwrap());
    browser.press("Start for these users").await.unwrap();
    browser.wait_for_text("1 of 1 users done").await.unwrap();
    look(browser, "openldap-bulk").await;
    assert!(server.must_change("dave").await.unwrap());
}

/// Adds a helpdesk, a mail server, and a reminder on the first of a password's 90 days.
pub(super) async fn configure(realm: &Realm, dir: &Path) -> SmtpServer {
    let port = ports::block(1).unwrap();
    let mail = SmtpServer::start(&dir.join("mail"), port).await.unwrap();
    let file = dir.join("config.json").display().to_string();
    realm.passquorum(1, &["config", "export", &file]).await.unwrap();
    let mut config: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    let server = json!({ "host": "127.0.0.1", "port": port, "security": "starttls", "authorities": std::fs::read_to_string(mail.ca_file()).unwrap() });
    config["general"]["mail"] =
        json!({ "servers": [server], "sender": "realm@corp.example", "sender_name": "Realm" });
    let group = format!("cn=SSPR-Helpdesk,ou=Groups,{}", ldap::BASE);
    config["helpdesk"] = json!([{ "connection": config["connections"][0]["id"], "group": group }]);
    config["policies"][0]["helpdesk"] = json!({ "tasks": ["reset-password", "unlock-account"], "must_change": "always", "verification": null });
    config["policies"][0]["enforcement"] = json!({ "password_expiry": { "days": [90] } });
    std::fs::write(&file, config.to_string()).unwrap();
    realm.passquorum(1, &["config", "import", &file]).await.unwrap();
    mail
}

pub(super) async fn a_user_is_reminded_of_the_expiry(realm: &Realm, mail: &SmtpServer) {
    realm.passquorum(1, &["realm", "task", "run", "password-expiry"]).await.unwrap();
    let is_it = |email: &String| {
        header(email, "To").is_some_and(|to| to.contains("alice@"))
            && header(email, "Subject").is_some_and(|subject| subject.contains("expires"))
    };
    wait::until("alice is reminded", TIMEOUT, || async { mail.emails().ok()?.into_iter().find(is_it) })
        .await
        .unwrap();
}

pub(super) async fn an_operator_unlocks_and_resets(
    realm: &Realm,
    browser: &Browser,
    site: &str,
    server: &LdapServer,
) {
    for _ in 0..5 {
        server.bind_works("bob", "not-the-password-1").await.unwrap();
    }
    assert!(!server.bind_works("bob", &seeded_password("bob")).await.unwrap());
    browser.open(&format!("{site}/helpdesk/")).await.unwrap();
    send(
        browser,
        &[("User name", "grace"), ("Password", &seeded_password("grace"))],
        "Enter your temporary access code",
    )
    .await;
    let given = realm.passquorum(1, &["user", "passcode", "grace", "--json"]).await.unwrap();
    let given: Value = serde_json::from_str(&given).unwrap();
    send(browser, &[("Temporary access code", given["passcode"].as_str().unwrap())], "Scan this QR code")
        .await;
    let key = browser.texts("#key").await.unwrap().remove(0);
    send(browser, &[("Code from the app", &app_code(&key, 0))], "Save your recovery codes").await;
    browser.click("#onward").await.unwrap();
    browser.wait_for_text(SEARCH).await.unwrap();
    send(browser, &[(SEARCH, "exam")], "Users found").await;
    browser.press("Bob Example").await.unwrap();
    browser.wait_for_text("Locked by the domain").await.unwrap();
    look(browser, "openldap-helpdesk").await;
    browser.press("Unlock the account").await.unwrap();
    browser.wait_for_text("The account is unlocked").await.unwrap();
    assert!(server.bind_works("bob", &seeded_password("bob")).await.unwrap());
    browser.press("Set the new password").await.unwrap();
    browser.wait_for_text("The new password is set.").await.unwrap();
    let shown = browser.texts("code.passcode").await.unwrap();
    assert!(server.bind_works("bob", &shown[0]).await.unwrap() && server.must_change("bob").await.unwrap());
}

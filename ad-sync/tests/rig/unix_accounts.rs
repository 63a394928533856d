//! Tests the filters of a connection, the dates of `shadowAccount`, and bars that a server computes.

use crate::connections::{BASE, accounts, missing, open, rights, selftest};
use crate::domain_controller::ADMINISTRATOR;
use crate::ldap_server::{LdapServer, ReplicatedLdap, person};
use crate::people::{first_password, one, password};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{DirectoryKind, PersonQuery};
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::ports::{
    BarredReason, Directory, DirectoryErrorKind, PasswordCheck, ResetOptions, UserFilter,
};
use std::net::Ipv4Addr;

const NEW: &str = "Fresh-Passw0rd-9zq";
const RESET: ResetOptions = ResetOptions { unlock: true, must_change: false };

#[tokio::test]
async fn openldap_serves_unix_accounts() {
    let server = LdapServer::start(DirectoryKind::Openldap, Ipv4Addr::new(127, 0, 55, 71)).await;
    let directory = server.delegate().await;
    filters_select_and_disable(&server).await;
    shadow_dates_end_passwords_and_accounts(&server, directory.as_ref()).await;

    let name = "guest@partner.example";
    let entry = format!("dn: {}\nobjectClass: inetOrgPerson\nuid: {name}\ncn: G\nsn: G\n", person(name));
    server.modify(&format!("{entry}mail: z@x.example\nmail: -\nmail: b@x.example\n")).await;
    server.replace(&person("hugo"), "mail", name).await;
    assert_eq!(one(directory.as_ref(), name).await.email.as_deref(), Some("b@x.example"));
    idle_accounts_lock_only_with_lastbind(&server, directory.as_ref()).await;
}

async fn idle_accounts_lock_only_with_lastbind(server: &LdapServer, directory: &dyn Directory) {
    server.set_policy(("pwdMaxIdle", ""), "3600").await;
    server.set_policy(("pwdMaxAge", ""), "0").await;
    server.replace(&person("alice"), "pwdChangedTime", "20000101000000Z").await;
    for (lastbind, is_locked) in [("FALSE", false), ("TRUE", true)] {
        server.replace("olcDatabase={1}mdb,cn=config", "olcLastBind", lastbind).await;
        assert_eq!(one(directory, "alice").await.status.locked, is_locked);
        assert_eq!(server.bind_works("alice", NEW).await, !is_locked);
    }
}

#[tokio::test]
async fn ds389_applies_filters_and_shows_inactivity() {
    let server = LdapServer::start(DirectoryKind::Ds389, Ipv4Addr::new(127, 0, 56, 71)).await;
    let directory = server.delegate().await;
    filters_select_and_disable(&server).await;

    let plugin = "cn=Account Policy Plugin,cn=plugins,cn=config";
    server.replace(&format!("cn=config,{plugin}"), "accountInactivityLimit", "8640000").await;
    server.replace(&person("bob"), "lastLoginTime", "20000101000000Z").await;
    assert!(!one(directory.as_ref(), "bob").await.status.expired);
    server.replace(plugin, "nsslapd-pluginEnabled", "on").await;
    assert!(one(directory.as_ref(), "bob").await.status.expired);
    assert!(!one(directory.as_ref(), "alice").await.status.expired);
}

#[tokio::test]
async fn the_check_names_what_breaks_a_filter() {
    let server = LdapServer::start(DirectoryKind::Openldap, Ipv4Addr::new(127, 0, 55, 171)).await;
    server.delegate().await;
    for (users, disabled, cause) in [
        ("", "(loginShell=/bin/false)", "read loginShell"),
        ("", "(loginShel=/bin/false)", "names loginShel,"),
        ("", "(title>=a)", "cannot evaluate"),
        ("(loginShell=*)", "", "read loginShell"),
        ("(objectClas=person)", "", "names objectClas,"),
        ("(objectClass=persn)", "", "matches none"),
    ] {
        let directory = open(&LdapsSettings {
            user_filter: users.parse().ok(),
            disabled_filter: disabled.parse().ok(),
            ..server.settings()
        });
        let report = rights(directory.as_ref(), "People").await;
        let named = missing(&report).iter().chain(&report.warnings).any(|text| text.contains(cause));
        assert!(named && !report.is_complete(), "{cause}: {report:?}");
    }
    for (users, is_warned) in [("", true), ("(uid=no-such-user)", false)] {
        let directory = open(&LdapsSettings {
            user_filter: users.parse().ok(),
            disabled_filter: "(objectClass=*)".parse().ok(),
            ..server.settings()
        });
        let warnings = rights(directory.as_ref(), "People").await.warnings;
        assert_eq!(warnings.iter().any(|text| text.contains("every user counts")), is_warned, "{warnings:?}");
    }
}

#[tokio::test]
async fn a_consumer_that_cannot_serve_is_skipped() {
    let pair = ReplicatedLdap::start(Ipv4Addr::new(127, 0, 55, 172)).await;
    let servers = [pair.consumer.settings().servers, pair.provider.settings().servers].concat();
    let settings = LdapsSettings { servers, ..pair.consumer.settings() };
    let skipped = selftest(&settings, &format!("uid=admin,ou=Svc,{BASE}"), ADMINISTRATOR.1).await;
    assert_eq!(skipped[0], "set-up");

    pair.consumer.hide(BASE, "entry").await;
    assert_eq!(one(open(&settings).as_ref(), "alice").await.account, "alice");
}

async fn filters_select_and_disable(server: &LdapServer) {
    server.modify(&format!("dn: uid=batch,ou=People,{BASE}\nobjectClass: account\nuid: batch\n")).await;
    let user_filter = "(objectClass=account)".parse().ok();
    let directory = open(&LdapsSettings { user_filter, ..server.settings() });
    assert_eq!(accounts(directory.as_ref(), &UserFilter::default()).await, ["batch"]);
    assert_eq!(missing(&rights(directory.as_ref(), "People").await), ["keep a profile in carLicense"]);

    server.replace(&person("frank"), "title", "left").await;
    let directory =
        open(&LdapsSettings { disabled_filter: "(title=left)".parse().ok(), ..server.settings() });
    let frank = one(directory.as_ref(), "frank").await;
    let refusal = directory.reset_password(&frank.user, &password(NEW), RESET).await.unwrap_err();
    assert_eq!(refusal.reason, DirectoryErrorKind::AccountDisabled);
    assert_eq!(directory.enable(&frank.user).await.unwrap_err().reason, DirectoryErrorKind::AccountDisabled);
    let state = directory.logon_state(&frank.user, ExpectedState::default()).await.unwrap();
    assert!(state.obstacles.is_disabled_by_filter);
    assert!(server.bind_works("frank", &first_password("frank")).await);
    let found = directory.search_users(&PersonQuery::Email(frank.email.unwrap()), &[], 10).await.unwrap();
    assert_eq!(found.len(), 2);
    assert!(found.iter().all(|user| user.record.status.disabled == (user.record.account == "frank")));

    server.hide(&person("frank"), "title").await;
    assert!(one(directory.as_ref(), "frank").await.status.disabled, "a hidden mark still counts");
}

async fn shadow_dates_end_passwords_and_accounts(server: &LdapServer, directory: &dyn Directory) {
    let dn = person("alice");
    server.set_policy(("pwdMaxAge", "passwordMaxAge"), "0").await;
    server
        .modify(&format!("dn: {dn}\nchangetype: modify\nadd: objectClass\nobjectClass: shadowAccount\n"))
        .await;
    server.replace(&dn, "pwdChangedTime", "20000101000000Z").await;
    server.replace(&dn, "shadowLastChange", "10000").await;
    let user = one(directory, "alice").await;
    for (max, has_expired) in [("-1", false), ("99999", false), ("90", true)] {
        server.replace(&dn, "shadowMax", max).await;
        assert_eq!(directory.password_expiry(&user.user).await.unwrap().is_some(), has_expired, "{max}");
        assert_eq!(one(directory, "alice").await.status.must_change_password, has_expired, "{max}");
    }
    directory.reset_password(&user.user, &password(NEW), RESET).await.unwrap();
    assert!(!one(directory, "alice").await.status.must_change_password);
    let state = directory.logon_state(&user.user, ExpectedState::default()).await.unwrap();
    assert!(state.obstacles.is_shadow_password_expired);
    assert!(rights(directory, "People").await.warnings.iter().any(|text| text.contains("smbk5pwd")));

    for (day, expected) in [
        ("-1", PasswordCheck::Right),
        ("99999", PasswordCheck::Right),
        ("1", PasswordCheck::Barred(BarredReason::Expired)),
    ] {
        server.replace(&dn, "shadowExpire", day).await;
        assert_eq!(directory.check_password(&user, &password(NEW)).await.unwrap(), expected, "{day}");
    }
}

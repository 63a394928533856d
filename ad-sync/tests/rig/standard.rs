//! Tests OpenLDAP and 389. The access account has only the rights that the delegation script grants.

use crate::connections::{BASE, PLAIN, accounts, missing, open, people, rights, selftest};
use crate::domain_controller::ADMINISTRATOR;
use crate::events::objects_keep_their_ids;
use crate::ldap_server::{LdapServer, person};
use crate::ldaps::names;
use crate::logons::{Situation, results_agree_with_binds};
use crate::people::{dn, first_password, one, password};
use passquorum_ad_sync::conformance::{self, DirectoryFixture};
use passquorum_ad_sync::discovery::discover;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{ControllerAddress, DirectoryKind, DomainPasswordRules, RulesSource};
use passquorum_domain::ports::{
    BarredReason, Directory, DirectoryErrorKind, PasswordCheck, PasswordRuleError, ResetOptions, UserFilter,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::tls_failure::TlsFailure;
use std::net::Ipv4Addr;

const NEW: &str = "Fresh-Passw0rd-9zq";
const NEWER: &str = "Later-Passw0rd-7kx";
const MUST_CHANGE: (&str, &str) = ("pwdMustChange", "passwordMustChange");
const MINIMUM_AGE: (&str, &str) = ("pwdMinAge", "passwordMinAge");

/// Makes two tests of each function, each with a server of its own.
macro_rules! on_both {
    ($($number:literal $test:ident,)*) => {$(
        mod $test {
            use super::{DirectoryKind, Ipv4Addr, LdapServer};

            #[tokio::test]
            async fn on_openldap() {
                let address = Ipv4Addr::new(127, 0, 55, $number);
                super::$test(&LdapServer::start(DirectoryKind::Openldap, address).await).await;
            }

            #[tokio::test]
            async fn on_389() {
                let address = Ipv4Addr::new(127, 0, 56, $number);
                super::$test(&LdapServer::start(DirectoryKind::Ds389, address).await).await;
            }
        }
    )*};
}

on_both! {
    1 a_real_server_conforms,
    2 the_state_of_an_account_is_read_and_kept,
    3 the_rules_are_read_and_a_refusal_names_the_rule,
    4 groups_and_lists_are_complete,
    5 writable_and_shared_values_prove_no_membership,
}

async fn a_real_server_conforms(server: &LdapServer) {
    let before = open(&server.settings());
    let rights_result = before.check_rights(&Default::default()).await;
    assert_eq!(
        rights_result.unwrap_err().reason,
        DirectoryErrorKind::NoSuchBase,
        "without rights it sees nothing"
    );
    server.delegate().await;
    // The script can be run again.
    let directory = server.delegate().await;
    let directory = directory.as_ref();
    let report = rights(directory, "People").await;
    assert!(
        report.is_complete() && report.warnings.iter().all(|text| text.contains("--disabled-filter")),
        "{report:?}"
    );
    let elsewhere = missing(&rights(directory, "Protected").await);
    for right in ["reset passwords of users", "write carLicense of users"] {
        assert!(elsewhere.iter().any(|missing| missing == right), "{right}: {elsewhere:?}");
    }

    let rules = |source, min_length| DomainPasswordRules {
        resets_skip_history: false,
        source,
        min_length,
        complexity: server.either(false, true),
        history: 5,
        further: Vec::new(),
    };
    let strict = RulesSource::Pso(dn(&format!("cn=strict,ou=Policies,{BASE}")));
    let fixture = DirectoryFixture {
        is_microsoft: false,
        rules: rules(RulesSource::Domain, 10),
        strict_rules: Some(rules(strict, 16)),
        ..people()
    };
    assert_eq!(conformance::verify(directory, &fixture).await.unwrap(), ["profile versions", "minimum age"]);

    objects_keep_their_ids(directory, "groupOfNames", async |ldif: String| server.modify(&ldif).await).await;
    the_kind_is_detected_also_by_start_tls(server).await;
    results_agree_with_binds(server, directory, &server.situations()).await;
    the_selftest_follows_the_policy(server).await;
    // That has turned the policy's rules off.
    results_agree_with_binds(server, directory, &[Situation::NoForcedChange]).await;
}

async fn the_selftest_follows_the_policy(server: &LdapServer) {
    let always = ["fine-grained rules", "profile versions", "missing right"];
    let skipped = async || {
        let mut all =
            selftest(&server.settings(), &format!("uid=admin,ou=Svc,{BASE}"), ADMINISTRATOR.1).await;
        all.retain(|check| !always.contains(&check.as_str()));
        all
    };
    server.set_policy(MINIMUM_AGE, "3600").await;
    assert_eq!(skipped().await, [""; 0]);
    server.set_policy(MUST_CHANGE, server.either("FALSE", "off")).await;
    assert_eq!(skipped().await, ["forced change", "change", "history"]);

    server.set_policy(MINIMUM_AGE, "0").await;
    server.set_policy(("pwdLockout", "passwordLockout"), server.either("FALSE", "off")).await;
    for setting in [
        ("pwdCheckQuality", "passwordCheckSyntax"),
        ("pwdInHistory", "passwordHistory"),
        ("pwdMaxAge", "passwordExp"),
    ] {
        server.set_policy(setting, server.either("0", "off")).await;
    }
    let without_rules = [
        "poor password",
        "forced change",
        "history",
        "history of resets",
        "minimum age",
        "lockout",
        "unlock",
    ];
    assert_eq!(skipped().await, without_rules);
}

async fn the_kind_is_detected_also_by_start_tls(server: &LdapServer) {
    for url in [format!("ldaps://{}:3636", server.address), format!("ldap://{}:3635", server.address)] {
        let discovery = discover(&names(), &ControllerAddress::parse(&url).unwrap()).await.unwrap();
        assert_eq!((discovery.kind, discovery.base), (server.kind, dn(BASE)));
        let settings = LdapsSettings { servers: vec![url], ..server.settings() };
        let directory = open(&settings);
        let hugo = one(directory.as_ref(), "hugo").await;
        let check = directory.check_password(&hugo, &password(&first_password("hugo"))).await;
        assert_eq!(check.unwrap(), PasswordCheck::Right);

        for kind in DirectoryKind::ALL.into_iter().filter(|kind| *kind != server.kind) {
            let refused =
                open(&LdapsSettings { kind, ..settings.clone() }).check_connection().await.unwrap_err();
            assert_eq!(refused.reason, DirectoryErrorKind::KindMismatch(server.kind));
        }
        let authorities = rcgen::generate_simple_self_signed(["other".to_owned()]).unwrap().cert.pem();
        let refused = open(&LdapsSettings { authorities, ..settings }).check_connection().await.unwrap_err();
        assert_eq!(refused.reason, DirectoryErrorKind::Tls(TlsFailure::UnknownCa));
    }
}

async fn the_state_of_an_account_is_read_and_kept(server: &LdapServer) {
    let directory = server.delegate().await;
    a_disabled_account_stays_disabled(server, directory.as_ref()).await;
    a_lock_by_another_client_is_seen_and_ended(server, directory.as_ref()).await;
    a_demanded_change_ends_with_the_change(server, directory.as_ref()).await;
    an_expired_password_can_be_changed(server, directory.as_ref()).await;
    a_user_shows_what_they_may_write(server, directory.as_ref()).await;
    one_of_two_first_profiles_wins(directory.as_ref()).await;
    a_hidden_mark_of_a_disabled_account_is_not_lost(server, directory.as_ref()).await;
}

async fn a_disabled_account_stays_disabled(server: &LdapServer, directory: &dyn Directory) {
    // Read while the account was enabled.
    let frank = one(directory, "frank").await.user;
    let (attribute, mark) =
        server.either(("pwdAccountLockedTime", "000001010000Z"), ("nsAccountLock", "true"));
    server.replace(&person("frank"), attribute, mark).await;
    let reset =
        directory.reset_password(&frank, &password(NEW), ResetOptions { unlock: true, ..PLAIN }).await;
    assert_eq!(
        reset.map_err(|error| error.reason),
        server.either(Err(DirectoryErrorKind::AccountDisabled), Ok(()))
    );
    let present = server.either(first_password("frank"), NEW.to_owned());
    let change = directory.change_password(&frank, &password(&present), &password(NEWER)).await;
    assert_eq!(change.unwrap_err().reason, DirectoryErrorKind::AccountDisabled);
    directory.unlock(&frank).await.unwrap();
    let status = directory.read_user(&frank).await.unwrap().status;
    assert!(status.disabled && !status.locked);
    assert!(!server.bind_works("frank", &present).await);
    directory.enable(&frank).await.unwrap();
    assert!(server.bind_works("frank", &present).await);
}

async fn a_hidden_mark_of_a_disabled_account_is_not_lost(server: &LdapServer, directory: &dyn Directory) {
    let attribute = server.either("pwdAccountLockedTime", "nsAccountLock");
    server.hide(&person("heidi"), attribute).await;
    let reset = directory.reset_password(&one(directory, "heidi").await.user, &password(NEW), PLAIN).await;
    assert_eq!(
        reset.map_err(|error| error.reason),
        server.either(Err(DirectoryErrorKind::AccessDenied), Ok(()))
    );
    assert!(
        !server.bind_works("heidi", NEW).await && !server.bind_works("heidi", &first_password("heidi")).await
    );
    assert!(missing(&rights(directory, "People").await).contains(&format!("read {attribute} of users")));
}

async fn a_lock_by_another_client_is_seen_and_ended(server: &LdapServer, directory: &dyn Directory) {
    for _ in 0..5 {
        assert!(!server.bind_works("bob", NEW).await);
    }
    let bob = one(directory, "bob").await;
    let right = first_password("bob");
    assert!(bob.status.locked && !bob.status.disabled);
    let check = directory.check_password(&bob, &password(&right)).await;
    assert_eq!(check.unwrap(), PasswordCheck::Barred(BarredReason::Locked));
    directory.enable(&bob.user).await.unwrap();
    assert!(!server.bind_works("bob", &right).await, "enabling is no unlock");
    directory.unlock(&bob.user).await.unwrap();
    assert!(!server.bind_works("bob", NEW).await);
    assert!(server.bind_works("bob", &right).await, "the wrong passwords before the unlock do not count");
}

async fn a_demanded_change_ends_with_the_change(server: &LdapServer, directory: &dyn Directory) {
    let carol = one(directory, "carol").await;
    let temporary = ResetOptions { must_change: true, ..PLAIN };
    directory.reset_password(&carol.user, &password(NEW), temporary).await.unwrap();
    assert!(one(directory, "carol").await.status.must_change_password);
    directory.change_password(&carol.user, &password(NEW), &password(NEWER)).await.unwrap();
    assert!(!one(directory, "carol").await.status.must_change_password);
    assert_eq!(directory.check_password(&carol, &password(NEWER)).await.unwrap(), PasswordCheck::Right);

    server.set_policy(MUST_CHANGE, server.either("FALSE", "off")).await;
    assert_eq!(
        directory.set_must_change(&carol.user).await.unwrap_err().reason,
        DirectoryErrorKind::NeverDemanded
    );
    assert_eq!(rights(directory, "People").await.warnings.len(), 2);
    server.set_policy(MUST_CHANGE, server.either("TRUE", "on")).await;
}

async fn an_expired_password_can_be_changed(server: &LdapServer, directory: &dyn Directory) {
    let dave = one(directory, "dave").await.user;
    directory.reset_password(&dave, &password(NEW), PLAIN).await.unwrap();
    let set = directory.read_user(&dave).await.unwrap().password_set.unwrap();
    let expires = directory.password_expiry(&dave).await.unwrap().unwrap();
    assert_eq!(expires.since(set).0 / Span::hours(24).0, 90);
    let filter = UserFilter { base: Some(dn(&person("dave"))), with_details: true, ..UserFilter::default() };
    let listed = directory.list_users(&filter).await.unwrap().next_page().await.unwrap().unwrap();
    assert_eq!((listed[0].password_set, listed[0].password_expires), (Some(set), Some(expires)));

    let date = server.either("pwdChangedTime", "passwordExpirationTime");
    server.replace(&person("dave"), date, "20200101000000Z").await;
    let expired = one(directory, "dave").await;
    assert!(expired.status.must_change_password && !server.bind_works("dave", NEW).await);
    for (typed, expected) in [(NEWER, PasswordCheck::Wrong), (NEW, PasswordCheck::RightButMustChange)] {
        assert_eq!(directory.check_password(&expired, &password(typed)).await.unwrap(), expected);
    }
    let guessed = directory.change_password(&dave, &password("Wrong-Passw0rd-1"), &password(NEWER)).await;
    assert_eq!(guessed.unwrap_err().reason, DirectoryErrorKind::WrongPassword);
    directory.change_password(&dave, &password(NEW), &password(NEWER)).await.unwrap();
    assert!(server.bind_works("dave", NEWER).await);
    assert!(!one(directory, "dave").await.status.must_change_password);
}

async fn a_user_shows_what_they_may_write(server: &LdapServer, directory: &dyn Directory) {
    let hugo = one(directory, "hugo").await.user;
    let right = password(&first_password("hugo"));
    let may_write =
        async |attribute| directory.may_write_own_attribute(&hugo, Some(&right), attribute).await.unwrap();
    assert!(!may_write("mail").await);
    server
        .modify(&server.either(
            "dn: olcDatabase={1}mdb,cn=config\nchangetype: modify\nadd: olcAccess\n\
             olcAccess: {0}to attrs=mail by self write by * +0 break\n"
                .to_owned(),
            format!(
                "dn: {BASE}\nchangetype: modify\nadd: aci\n\
                 aci: (targetattr=\"mail\")(version 3.0; acl \"mail\"; allow (write) userdn=\"ldap:///self\";)\n"
            ),
        ))
        .await;
    assert!(may_write("mail").await);
    for other in ["sAMAccountName", "employeeID", "userPrincipalName"] {
        assert!(!may_write(other).await, "{other:?}");
    }
    let guessed = directory.may_write_own_attribute(&hugo, Some(&password(NEW)), "mail").await;
    assert_eq!(guessed.unwrap_err().reason, DirectoryErrorKind::WrongPassword);
}

/// The attribute takes many values, so the server alone would accept both.
async fn one_of_two_first_profiles_wins(directory: &dyn Directory) {
    let grace = one(directory, "grace").await.user;
    let left = Blob::from(vec![1]).into();
    let right = Blob::from(vec![2]).into();
    for _ in 0..10 {
        let none = directory.read_profile(&grace).await.unwrap();
        let (one, other) = tokio::join!(
            directory.write_profile(&grace, &none, Some(&left)),
            directory.write_profile(&grace, &none, Some(&right)),
        );
        let held = directory.read_profile(&grace).await.unwrap();
        assert_eq!(held.value.as_ref(), Some(if one.is_ok() { &left } else { &right }));
        assert_eq!(one.and(other).unwrap_err().reason, DirectoryErrorKind::Changed);
        directory.write_profile(&grace, &held, None).await.unwrap();
    }
}

async fn the_rules_are_read_and_a_refusal_names_the_rule(server: &LdapServer) {
    let directory = server.delegate().await;
    let directory = directory.as_ref();
    let alice = one(directory, "alice").await.user;
    let erin = one(directory, "erin").await.user;
    let reset = async |user, new| {
        directory.reset_password(user, &password(new), PLAIN).await.map_err(|error| error.reason)
    };
    let change = async |old, new| {
        directory.change_password(&alice, &password(old), &password(new)).await.map_err(|error| error.reason)
    };
    let broken = |rule| Err(DirectoryErrorKind::PasswordRule(rule));
    assert_eq!(reset(&erin, "Qx7-fourteen-z").await, broken(PasswordRuleError::TooShort));
    assert_eq!(reset(&alice, "Qx7-fourteen-z").await, Ok(()));
    assert_eq!(change("Qx7-fourteen-z", "Qx7-z").await, broken(PasswordRuleError::TooShort));
    assert_eq!(change("Qx7-fourteen-z", NEW).await, Ok(()));
    assert_eq!(change(NEW, "Qx7-fourteen-z").await, broken(PasswordRuleError::UsedBefore));
    assert_eq!(reset(&alice, "Qx7-fourteen-z").await, broken(PasswordRuleError::UsedBefore));
    if server.kind == DirectoryKind::Ds389 {
        assert_eq!(reset(&alice, "onlysmallletters").await, broken(PasswordRuleError::TooSimple));
        assert_eq!(reset(&alice, "Qx7-sLICk-zw-48").await, broken(PasswordRuleError::NameToken(3)));
        assert_eq!(change(NEW, "Qx7-sLICk-zw-48").await, broken(PasswordRuleError::NameToken(3)));
    } else {
        server.replace(&format!("cn=default,ou=Policies,{BASE}"), "pwdMaxLength", "40").await;
        let long = "Qx7-a-password-of-more-than-forty-characters";
        assert_eq!(reset(&alice, long).await, broken(PasswordRuleError::TooLong));
    }

    server.set_policy(MINIMUM_AGE, "3600").await;
    assert_eq!(directory.password_ages(&alice).await.unwrap().min_age, Some(Span::hours(1)));
    assert_eq!(reset(&alice, "Young-Passw0rd-3vw").await, Ok(()));
    assert_eq!(change("Young-Passw0rd-3vw", "Other-Passw0rd-5hj").await, broken(PasswordRuleError::TooYoung));
    assert_eq!(reset(&alice, NEW).await, broken(PasswordRuleError::UsedBefore));
    assert!(!one(directory, "alice").await.status.must_change_password, "a refused reset leaves no mark");
    assert_eq!(change("Young-Passw0rd-3vw", "Other-Passw0rd-5hj").await, broken(PasswordRuleError::TooYoung));
    assert_eq!(reset(&alice, "Other-Passw0rd-5hj").await, Ok(()));

    server.set_policy(("pwdAllowUserChange", "passwordChange"), server.either("FALSE", "off")).await;
    assert!(!directory.may_change_password(&alice).await.unwrap());
    assert_eq!(
        change("Other-Passw0rd-5hj", "Never-Passw0rd-2bn").await,
        Err(DirectoryErrorKind::CannotChange)
    );

    if server.kind == DirectoryKind::Openldap {
        server.replace(&format!("cn=default,ou=Policies,{BASE}"), "pwdSafeModify", "TRUE").await;
        assert_eq!(reset(&alice, NEWER).await, Err(DirectoryErrorKind::OldPasswordRequired));
        let report = rights(directory, "People").await;
        assert!(!report.is_complete() && report.warnings[0].contains("pwdSafeModify"), "{report:?}");
    }
}

async fn groups_and_lists_are_complete(server: &LdapServer) {
    let directory = server.delegate().await;
    let directory = directory.as_ref();
    let group = |name: &str| dn(&format!("cn={name},ou=Groups,{BASE}"));
    let all = group("All");
    let helpdesk = group("SSPR-Helpdesk");
    let dynamic = group("Dynamic");
    // All holds itself, a posixGroup, and carol through two further groups.
    server
        .modify(&format!(
            "dn: {all}\nobjectClass: groupOfNames\ncn: All\nmember: {all}\nmember: {helpdesk}\nmember: {}\n\n\
             dn: {dynamic}\nobjectClass: groupOfURLs\ncn: Dynamic\nmemberURL: ldap:///{BASE}??sub?(uid=hugo)\n",
            group("SSPR-Users")
        ))
        .await;
    let queried = [all.clone(), helpdesk.clone(), dynamic.clone()];
    for (account, groups) in [("carol", &queried[..1]), ("grace", &queried[..2]), ("hugo", &[])] {
        let belonging =
            directory.read_memberships(&one(directory, account).await, &queried, &[]).await.unwrap();
        assert_eq!(
            (belonging.member_of.as_slice(), belonging.not_found.as_slice()),
            (groups, &queried[2..]),
            "{account}"
        );
    }
    let of = |group| UserFilter { member_of: Some(group), ..UserFilter::default() };
    assert_eq!(accounts(directory, &of(all)).await, ["alice", "bob", "carol", "dave", "grace", "heidi"]);
    server.modify(&format!("dn: {helpdesk}\nchangetype: modify\nadd: memberUid\nmemberUid: BOB\n")).await;
    assert_eq!(accounts(directory, &of(helpdesk.clone())).await, ["grace"]);

    // A group that denies access must not look empty.
    server.hide(helpdesk.as_str(), "memberUid").await;
    server.hide(group("SSPR-Users").as_str(), "member").await;
    let hidden = [helpdesk, group("SSPR-Users")];
    let alice = one(directory, "alice").await;
    assert_eq!(directory.read_memberships(&alice, &hidden, &[]).await.unwrap().not_found, hidden);

    let moved = "changetype: modrdn\nnewrdn: uid=alicia\ndeleteoldrdn: 1";
    server.modify(&format!("dn: {}\n{moved}\n", person("alice"))).await;
    assert_eq!(directory.read_user(&alice.user).await.unwrap().account, "alicia");

    // More than a page, and more than OpenLDAP's default limit.
    let user = |number| {
        let name = format!("crowd{number}");
        format!("dn: {}\nobjectClass: inetOrgPerson\nuid: {name}\ncn: {name}\nsn: Crowd\n\n", person(&name))
    };
    let before = accounts(directory, &UserFilter::default()).await.len();
    server.modify(&(0..1010).map(user).collect::<String>()).await;
    let mut pages =
        directory.list_users(&UserFilter { with_details: true, ..UserFilter::default() }).await.unwrap();
    let mut listed = 0;
    while let Some(page) = pages.next_page().await.unwrap() {
        listed += page.len();
        // Another paged search must not end the list.
        assert_eq!(accounts(directory, &of(group("SSPR-Admins"))).await, ["hugo"]);
    }
    assert_eq!(listed, before + 1010);
}

async fn writable_and_shared_values_prove_no_membership(server: &LdapServer) {
    let directory = server.delegate().await;
    let groups = ["SSPR-Helpdesk", "Outer"].map(|name| dn(&format!("cn={name},ou=Groups,{BASE}")));
    let [helpdesk, outer] = &groups;
    server
        .modify(&format!(
            "dn: {outer}\nobjectClass: groupOfNames\ncn: Outer\nmember: {helpdesk}\nmember: {}\n",
            person("bob")
        ))
        .await;
    let grace = one(directory.as_ref(), "grace").await;
    assert!(directory.read_memberships(&grace, &groups, &[]).await.unwrap().unproven.is_empty());

    server.replace(&person("dave"), "gidNumber", "101").await;
    server.replace(&person("bob"), "gidNumber", "101").await;
    server.modify(&format!("dn: {helpdesk}\nchangetype: modify\nadd: memberUid\nmemberUid: left\n")).await;
    server.modify(&format!("dn: {}\nchangetype: modify\nadd: uid\nuid: left\n", person("carol"))).await;
    for (account, unproven) in [("dave", &groups[..]), ("carol", &groups[..]), ("bob", &groups[..1])] {
        let user = one(directory.as_ref(), account).await;
        let belonging = directory.read_memberships(&user, &groups, &[]).await.unwrap();
        assert_eq!(belonging.member_of, groups, "{account}");
        assert_eq!(belonging.unproven, unproven, "{account}");
    }

    let twin = format!("dn: uid=grace,ou=Svc,{BASE}\nobjectClass: inetOrgPerson\nuid: grace\ncn: G\nsn: G\n");
    server.modify(&twin).await;
    assert_eq!(directory.read_memberships(&grace, &groups, &[]).await.unwrap().unproven, groups);
}

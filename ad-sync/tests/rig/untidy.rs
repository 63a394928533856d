//! Runs the conformance suite on a hardened domain, on OpenLDAP as Debian installs it, and on a provider with a consumer.
//!
//! The service account has only the rights that `directory delegate` grants. Not tested are users outside the delegated OU and expired
//! passwords on the hardened domain, what needs a password policy on Debian's OpenLDAP, and listing the consumer first.

use crate::connections::{PLAIN, open, people, rights, selftest};
use crate::domain_controller::{BASE, DomainController};
use crate::ldap_server::{LdapServer, ReplicatedLdap};
use crate::logons::{Situation, results_agree_with_binds};
use crate::people::{first_password, one, password};
use passquorum_ad_sync::conformance::{self, DirectoryFixture};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{DomainPasswordRules, RulesSource};
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::ports::{Directory, DirectoryErrorKind};
use std::net::Ipv4Addr;

const NEW: &str = "Fresh-Passw0rd-9zq";

/// Empties *Pre-Windows 2000 Compatible Access* while the suite runs. `directory` must not have connected yet, since a connection
/// keeps the groups that its account had at the bind.
pub(crate) async fn a_hardened_domain_conforms(
    samba: &DomainController,
    directory: &dyn Directory,
    fixture: DirectoryFixture,
) {
    let group = format!("CN=Pre-Windows 2000 Compatible Access,CN=Builtin,{BASE}");
    let members = samba.values(&group, "(objectClass=group)", "member").await.join("\nmember: ");
    samba.modify(&format!("dn: {group}\nchangetype: modify\ndelete: member\n")).await;

    // The account may now not even read the state of a user outside the delegated OU.
    let fixture = DirectoryFixture { protected: None, ..fixture };
    let skipped = conformance::verify(directory, &fixture).await.unwrap();
    assert_eq!(skipped, ["history of resets", "minimum age", "missing right"]);
    let erin = one(directory, "erin").await.user;
    assert!(directory.password_expiry(&erin).await.unwrap().is_some());
    assert!(directory.account_use(&erin).await.unwrap().created.is_some());

    // Samba accepts a bind with an expired password.
    let situations = [
        Situation::Ordinary,
        Situation::Locked,
        Situation::Disabled { attribute: "userAccountControl", value: "514" },
        Situation::ExpiredAccount { attribute: "accountExpires", past: "116444736000000000", future: "0" },
    ];
    results_agree_with_binds(samba, directory, &situations).await;
    samba.modify(&format!("dn: {group}\nchangetype: modify\nadd: member\nmember: {members}\n")).await;
}

fn openldap_fixture(min_length: u32, history: u32) -> DirectoryFixture {
    let rules = DomainPasswordRules {
        resets_skip_history: false,
        source: RulesSource::Domain,
        min_length,
        complexity: false,
        history,
        further: Vec::new(),
    };
    DirectoryFixture { is_microsoft: false, rules, strict_rules: None, ..people() }
}

#[tokio::test]
async fn openldap_as_debian_installs_it_conforms() {
    let server = LdapServer::start_debian(Ipv4Addr::new(127, 0, 55, 101)).await;
    server.delegate().await;
    let disabled_filter = Some("(employeeType=disabled)".parse().unwrap());
    let directory = open(&LdapsSettings { disabled_filter, ..server.settings() });
    let directory = directory.as_ref();
    let report = rights(directory, "People").await;
    assert!(report.is_complete(), "{report:?}");

    let fixture = DirectoryFixture { lockout_threshold: 0, ..openldap_fixture(0, 0) };
    // These two enable an account and force a change, which needs ppolicy. Their resets follow below.
    let skipped =
        conformance::verify_except(directory, &fixture, &["disabled account", "missing right"]).await;
    let without_policy = [
        "fine-grained rules",
        "profile versions",
        "poor password",
        "forced change",
        "history",
        "history of resets",
        "minimum age",
        "lockout",
        "unlock",
    ];
    assert_eq!(skipped.unwrap(), without_policy);
    for (account, reason) in
        [("heidi", DirectoryErrorKind::AccountDisabled), ("ivan", DirectoryErrorKind::AccessDenied)]
    {
        let user = one(directory, account).await.user;
        assert_eq!(directory.reset_password(&user, &password(NEW), PLAIN).await.unwrap_err().reason, reason);
    }
    assert!(!server.bind_works("heidi", NEW).await);
    results_agree_with_binds(&server, directory, &[Situation::NoForcedChange]).await;

    let probe = directory.probe(false).await;
    assert!(probe.lacks_locks);
    assert_eq!(probe.clock_ahead_ms, Some(0));
    let creator = format!("cn=admin,{}", crate::connections::BASE);
    let skipped = selftest(&server.settings(), &creator, "Root-Passw0rd-rig1").await;
    assert_eq!(skipped, [without_policy.as_slice(), &["disabled account", "missing right"]].concat());
}

#[tokio::test]
async fn a_provider_with_a_consumer_conforms() {
    let pair = ReplicatedLdap::start(Ipv4Addr::new(127, 0, 55, 102)).await;
    let open_both = |first: &LdapServer, second: &LdapServer| {
        let servers = [first.settings().servers, second.settings().servers].concat();
        open(&LdapsSettings { servers, ..first.settings() })
    };
    // The suite reads each change at once, which only the provider can answer.
    let directory = open_both(&pair.provider, &pair.consumer);
    let skipped = conformance::verify(directory.as_ref(), &openldap_fixture(10, 5)).await.unwrap();
    assert_eq!(skipped, ["fine-grained rules", "profile versions", "minimum age"]);
    assert!(!directory.probe(false).await.lacks_locks);

    let directory = open_both(&pair.consumer, &pair.provider);
    let directory = directory.as_ref();
    results_agree_with_binds(&pair, directory, &pair.consumer.situations()).await;

    pair.consumer
        .replace("olcDatabase={1}mdb,cn=config", "olcUpdateRef", &pair.provider.settings().servers[0])
        .await;
    pair.interrupt_replication().await;
    let hugo = one(directory, "hugo").await.user;
    directory.reset_password(&hugo, &password(NEW), PLAIN).await.unwrap();
    assert!(pair.provider.bind_works("hugo", NEW).await, "a referral leads to the provider too");
    assert!(pair.consumer.bind_works("hugo", &first_password("hugo")).await);
    let expected = ExpectedState { new_password: true, ..ExpectedState::default() };
    let state = directory.logon_state(&hugo, expected).await.unwrap();
    assert!(!state.confirms(expected), "the consumer has the old password: {state:?}");
}

//! Tests AD LDS against a stand-in. No real instance was tried.

use crate::connections::{BASE, DOMAIN, PLAIN, missing, open, people, rights, selftest, settings};
use crate::fake_controller::{Act, FakeController};
use crate::ldaps::{SERVICE_PASSWORD, names};
use crate::lds_instance::LdsInstance;
use crate::people::{dn, one, password};
use passquorum_ad_sync::conformance::{self, DirectoryFixture};
use passquorum_ad_sync::discovery::discover;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{ControllerAddress, DirectoryKind, DomainPasswordRules};
use passquorum_domain::ports::DirectoryErrorKind;
use std::sync::Mutex;

async fn start(instance: LdsInstance) -> (FakeController, LdapsSettings) {
    let instance = Mutex::new(instance);
    let answer = move |request: &_| vec![Act::Send(instance.lock().unwrap().answer(request))];
    let server = FakeController::start(Vec::new(), answer).await;
    let settings =
        settings(DirectoryKind::AdLds, server.url(), server.ca_pem().to_owned(), format!("svc@{DOMAIN}"));
    (server, settings)
}

#[tokio::test]
async fn an_instance_conforms() {
    let (_server, settings) = start(LdsInstance::new()).await;
    let fixture = DirectoryFixture {
        primary_group: None,
        rules: DomainPasswordRules::UNREADABLE,
        strict_rules: None,
        ..people()
    };
    let skipped = conformance::verify(open(&settings).as_ref(), &fixture).await.unwrap();
    let unknown = [
        "fine-grained rules",
        "profile versions",
        "poor password",
        "history",
        "history of resets",
        "minimum age",
    ];
    assert_eq!(skipped, unknown);
    let skipped = selftest(&settings, &settings.bind_name, SERVICE_PASSWORD).await;
    assert_eq!(skipped, [&unknown[..], &["lockout", "unlock", "missing right"]].concat());
}

#[tokio::test]
async fn an_instance_is_detected_and_is_no_domain() {
    let (server, settings) = start(LdsInstance::new()).await;
    let discovery = discover(&names(), &ControllerAddress::parse(&server.url()).unwrap()).await.unwrap();
    assert_eq!((discovery.kind, discovery.base), (DirectoryKind::AdLds, dn(BASE)));
    let refused =
        open(&LdapsSettings { kind: DirectoryKind::ActiveDirectory, ..settings }).check_connection().await;
    assert_eq!(refused.unwrap_err().reason, DirectoryErrorKind::KindMismatch(DirectoryKind::AdLds));
}

#[tokio::test]
async fn the_rights_are_read_from_the_users() {
    let (_server, settings) = start(LdsInstance::new()).await;
    let directory = open(&settings);
    let served = rights(directory.as_ref(), "People").await;
    let protected = rights(directory.as_ref(), "Protected").await;
    assert!(served.is_complete() && served.warnings.is_empty(), "{served:?}");
    let writes = ["lockoutTime", "pwdLastSet", "msDS-UserAccountDisabled", "comment"];
    let expected = [
        &["reset passwords of users".to_owned(), "change passwords of users".to_owned()][..],
        &writes.map(|name| format!("write {name} of users")),
    ];
    assert_eq!(missing(&protected), expected.concat());
}

#[tokio::test]
async fn attributes_replace_the_flags_of_a_domain() {
    let mut instance = LdsInstance::new();
    instance.set("alice", "msDS-UserDontExpirePassword", "TRUE");
    instance.set("bob", "accountExpires", "116444736000000000");
    let (_server, settings) = start(instance).await;
    let directory = open(&settings);
    let alice = one(directory.as_ref(), "alice").await;
    assert_eq!(
        directory.set_must_change(&alice.user).await.unwrap_err().reason,
        DirectoryErrorKind::NeverDemanded
    );
    assert!(one(directory.as_ref(), "bob").await.status.expired && !alice.status.expired);
}

#[tokio::test]
async fn the_hosts_rules_refuse_a_password_but_a_young_one_can_be_reset() {
    let (_server, settings) = start(LdsInstance::new()).await;
    let directory = open(&settings);
    let dave = one(directory.as_ref(), "dave").await.user;
    let first = password("Fresh-Passw0rd-9zq");
    let second = password("Later-Passw0rd-7kx");
    let short = directory.reset_password(&dave, &password("Qx7-z"), PLAIN).await;
    assert_eq!(short.unwrap_err().reason, DirectoryErrorKind::PasswordPolicy);
    directory.reset_password(&dave, &first, PLAIN).await.unwrap();
    let young = directory.change_password(&dave, &first, &second).await;
    assert_eq!(young.unwrap_err().reason, DirectoryErrorKind::PasswordPolicy);
    directory.reset_password(&dave, &second, PLAIN).await.unwrap();
}

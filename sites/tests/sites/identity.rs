//! Equal ids in two directories are two users, also in a realm that has yet to record who owns each id.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use crate::browser::{Browser, STEP, register, start};
use crate::daily_tasks::leader;
use crate::factors::{add_codes, forgot, overview, press, reset};
use crate::fakes::{Controller, SECOND, World};
use passquorum_domain::config::{ConfigChange, DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName, LoginName, ObjectGuid, UserRef};
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::id_owner::OwnerRecord;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_sites_engine::profiles::profile_store::{self, StoredProfile};
use passquorum_sites_engine::users::{self, UserMatch, identity};
use serde_json::json;
use uuid::Uuid;

const PASSWORD: &str = "Alice-0ld-Secret";
const ALICE: &str = "EXAMPLE\\alice";
const TWIN: &str = "OTHER\\twin";
const DORA: &str = "OTHER\\dora";
const ALICE_ID: u8 = 1;
const DORA_ID: u8 = 40;
const THIRD: ConnectionId = ConnectionId(Uuid::from_u128(0xc3));

pub(crate) fn configure(world: &World, change: impl FnOnce(&mut RealmConfig)) {
    let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
    change(&mut config);
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
}

pub(crate) fn connect(world: &World, id: ConnectionId, alias: &str, base: &str) {
    connect_kind(world, id, alias, base, DirectoryKind::ActiveDirectory);
}

fn connect_kind(world: &World, id: ConnectionId, alias: &str, base: &str, kind: DirectoryKind) {
    let ldaps = json!({
        "kind": kind,
        "servers": [format!("ldaps://{}.example.com", alias.to_lowercase())],
        "base": base,
        "authorities": include_str!("authorities/other.pem"),
        "bind_name": format!("cn=svc,{base}"),
        "bind_password": world.vault.seal(KeyPurpose::ServiceAccount, id.0.as_bytes(), b"secret").unwrap(),
    });
    let endpoint = DirectoryEndpoint::Ldaps(serde_json::from_value(ldaps).unwrap());
    configure(world, |config| {
        let connection =
            DomainConnection { id, alias: alias.into(), endpoint, ..config.connections[0].clone() };
        config.connections.push(connection);
        let scope = UserScope { connection: id, ..config.policies[0].scope[0].clone() };
        config.policies[0].scope.push(scope);
    });
}

/// As the last release without owners of ids has stored it.
fn earlier_world() -> World {
    World::at_level(crate::fakes::config(), 8.into())
}

/// Two directories whose users reset with recovery codes. Dora is in the second.
fn realm(world: World) -> World {
    connect(&world, SECOND, "OTHER", "DC=other");
    configure(&world, |config| {
        let offered = [RegistrableMethod::RecoveryCodes, RegistrableMethod::App].into();
        let mut workflows = config.policies[0].workflows.iter_mut();
        workflows.find(|workflow| workflow.kind == WorkflowKind::Register).unwrap().activities = vec![
            Activity::AuthenticateWithPassword(PasswordAuthentication {}),
            Activity::RegisterMethods(RegisterMethods {
                offered,
                min_count: 1,
                ..RegisterMethods::with_defaults()
            }),
        ];
    });
    let factor = Factor::RecoveryCode;
    world.set_steps(vec![Activity::AuthenticateWithFactor(FactorAuthentication { factor }), reset()]);
    add_account(&world, "dora", DORA_ID);
    world
}

/// Copies Alice's entry into the second directory.
fn add_account(world: &World, account: &str, id: u8) -> UserRef {
    let mut user = world.directory.user("alice");
    user.record.user.connection = SECOND;
    user.record.user.guid = ObjectGuid([id; 16]);
    user.record.account = account.into();
    user.record.upn = None;
    user.record.dn = DistinguishedName::parse(&format!("CN={account},DC=other")).unwrap();
    world.second.add(user.clone());
    user.record.user
}

fn key(world: &World, user: &UserRef) -> KeyedHash {
    users::subject(&world.ports(), user).unwrap()
}

async fn register_codes(world: &World, name: &str) -> Vec<String> {
    add_codes(&mut overview(world, name, PASSWORD).await.0).await
}

/// Stores recovery codes under the id alone, as that release did.
async fn store_codes(world: &World, id: u8) -> Vec<String> {
    let source = realm(World::new());
    source.second.remove("dora");
    let mut user = source.directory.user("alice");
    user.record.user.guid = ObjectGuid([id; 16]);
    let subject = key(&source, &user.record.user);
    source.directory.remove("alice");
    source.directory.add(user);
    let codes = register_codes(&source, ALICE).await;
    let credential = source.consensus.state().credentials(subject).next().unwrap().clone();
    world.consensus.apply(Action::AddCredential { subject, credential }).unwrap();
    codes
}

async fn accepts(world: &World, name: &str, code: &str) -> bool {
    forgot(world, name).await.0.post(STEP, &[("code", code)]).await.heading() == "Choose a new password"
}

async fn record_owners(world: &World) -> bool {
    leader(world, 1).0.record_id_owners().await
}

async fn notices(world: &World) -> String {
    let notices = identity::notices(&world.ports(), &world.consensus.state()).await;
    notices.into_iter().map(|notice| notice.what).collect()
}

#[tokio::test]
async fn twins_have_separate_methods() {
    let world = realm(World::new());
    add_account(&world, "twin", ALICE_ID);
    let codes = register_codes(&world, TWIN).await;
    assert!(!accepts(&world, ALICE, &codes[0]).await);
    assert!(accepts(&world, TWIN, &codes[0]).await);
    world.second.set_controller(Controller::Down);
    assert!(accepts(&world, ALICE, &register_codes(&world, ALICE).await[0]).await);
}

#[tokio::test]
async fn twins_of_one_name_are_not_merged() {
    let world = realm(World::new());
    add_account(&world, "alice", ALICE_ID);
    let ports = world.ports();
    let config = ports.local_config().unwrap();
    let found = users::find(&ports, &config, &LoginName::parse("alice").unwrap()).await.unwrap();
    assert!(matches!(found, UserMatch::Ambiguous));
}

#[tokio::test]
async fn neither_twin_is_served_until_the_owners_are_recorded() {
    let world = realm(earlier_world());
    let codes = store_codes(&world, ALICE_ID).await;
    world.raise_to(FeatureLevel::CURRENT);
    let twin = add_account(&world, "twin", ALICE_ID);
    assert!(!accepts(&world, TWIN, &codes[0]).await);
    assert!(!accepts(&world, ALICE, &codes[0]).await);
    let state = world.consensus.state();
    let records = state.audit_of(key(&world, &twin)).filter(|record| record.actor == Actor::Realm);
    assert_eq!(records.filter(|record| matches!(record.event, AuditEvent::NotServed(_))).count(), 1);
    world.second.remove("twin");
    assert!(accepts(&world, ALICE, &codes[0]).await);
}

#[tokio::test]
async fn until_then_an_outage_stops_only_registrations_elsewhere() {
    let world = realm(earlier_world());
    let codes = store_codes(&world, DORA_ID).await;
    world.raise_to(FeatureLevel::CURRENT);
    let twin = add_account(&world, "twin", ALICE_ID);
    world.directory.set_controller(Controller::Down);
    assert!(accepts(&world, DORA, &codes[0]).await);
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", TWIN).await;
    browser.post(STEP, &[("password", PASSWORD)]).await;
    assert_eq!(press(&mut browser, "add-recovery-codes").await.status.as_u16(), 503);
    assert_eq!(world.consensus.state().credentials(key(&world, &twin)).count(), 0);
}

#[tokio::test]
async fn an_upgrade_keeps_the_methods_of_both_directories() {
    let world = realm(earlier_world());
    let of_alice = store_codes(&world, ALICE_ID).await;
    let of_dora = store_codes(&world, DORA_ID).await;
    world.raise_to(FeatureLevel::CURRENT);
    world.second.set_controller(Controller::Down);
    assert!(!record_owners(&world).await);
    assert!(notices(&world).await.contains("has not recorded"));
    world.second.set_controller(Controller::Up);
    assert!(record_owners(&world).await);
    assert_eq!(notices(&world).await, "");
    add_account(&world, "twin", ALICE_ID);
    assert!(!accepts(&world, TWIN, &of_alice[0]).await);
    assert!(accepts(&world, ALICE, &of_alice[0]).await);
    assert!(accepts(&world, DORA, &of_dora[0]).await);
}

#[tokio::test]
async fn a_registration_that_the_listing_missed_is_kept() {
    let world = realm(earlier_world());
    world.raise_to(FeatureLevel::CURRENT);
    let codes = register_codes(&world, DORA).await;
    let config = world.ports().local_config().unwrap();
    let record = OwnerRecord::Default {
        directory: config.directory_of(&config.connections[0]),
        revision: config.revision,
    };
    world.consensus.apply(Action::RecordIdOwners(record)).unwrap();
    assert!(accepts(&world, DORA, &codes[0]).await);
}

#[tokio::test]
async fn methods_of_an_unknown_owner_work_for_neither_twin() {
    let world = realm(earlier_world());
    let codes = store_codes(&world, ALICE_ID).await;
    let twin = add_account(&world, "twin", ALICE_ID);
    world.raise_to(FeatureLevel::CURRENT);
    assert!(record_owners(&world).await);
    for (name, user) in [(TWIN, twin), (ALICE, world.directory.user("alice").record.user)] {
        assert!(!accepts(&world, name, &codes[0]).await);
        assert!(world.consensus.state().had_factor(key(&world, &user)));
        assert!(notices(&world).await.contains(name));
    }
}

#[tokio::test]
async fn an_unused_clone_costs_no_methods() {
    let world = realm(earlier_world());
    configure(&world, |config| config.policies[0].scope.truncate(1));
    add_account(&world, "twin", ALICE_ID);
    let codes = store_codes(&world, ALICE_ID).await;
    world.raise_to(FeatureLevel::CURRENT);
    assert!(record_owners(&world).await);
    assert!(accepts(&world, ALICE, &codes[0]).await);
}

#[test]
fn a_key_depends_on_the_directory_and_not_on_the_connection() {
    let world = realm(World::new());
    let twin = add_account(&world, "twin", ALICE_ID);
    let original = key(&world, &twin);
    let moved = UserRef { connection: THIRD, ..twin };
    let alice = key(&world, &world.directory.user("alice").record.user);
    assert!(![original, alice].contains(&key(&world, &moved)), "an unknown connection");
    connect(&world, THIRD, "AGAIN", "OU=People,dc=Other");
    assert_eq!(key(&world, &moved), original, "two connections");
    configure(&world, |config| {
        config.connections.remove(1);
        config.policies[0].scope.remove(1);
    });
    assert_eq!(key(&world, &moved), original, "only the new connection");
}

#[tokio::test]
async fn a_profile_copied_to_a_twin_is_not_used() {
    let world = World::new();
    connect(&world, SECOND, "OTHER", "DC=other");
    let dora = add_account(&world, "dora", DORA_ID);
    for name in [ALICE, DORA] {
        register(&world.node("n1"), name, PASSWORD).await;
    }
    let twin = add_account(&world, "twin", ALICE_ID);
    let ports = world.ports();
    assert!(matches!(
        profile_store::read(&ports, &*world.second, &twin).await,
        Ok(StoredProfile::Rewritten(_))
    ));
    assert!(matches!(
        profile_store::read(&ports, &*world.second, &dora).await,
        Ok(StoredProfile::Profile(_))
    ));
}

const OUTER: &str = "dc=example,dc=org";
const INNER: &str = "dc=eu,dc=example,dc=org";

fn user_of(connection: ConnectionId) -> UserRef {
    UserRef { connection, guid: ObjectGuid([40; 16]), dc: String::new() }
}

#[test]
fn nested_bases_share_users_except_in_active_directory() {
    for kind in [DirectoryKind::Openldap, DirectoryKind::ActiveDirectory] {
        for [first, second] in [[OUTER, INNER], [INNER, OUTER]] {
            let world = World::new();
            connect_kind(&world, SECOND, "FIRST", first, kind);
            let original = key(&world, &user_of(SECOND));
            connect_kind(&world, THIRD, "LATER", second, kind);
            assert_eq!(key(&world, &user_of(SECOND)), original);
            let config = world.ports().local_config().unwrap();
            let is_shared = kind == DirectoryKind::Openldap;
            assert_eq!(config.connections[1].may_share_users(&config.connections[2]), is_shared);
            assert_eq!(config.user_id(&user_of(SECOND)) == config.user_id(&user_of(THIRD)), is_shared);
            configure(&world, |config| {
                config.connections.remove(1);
                config.policies[0].scope.remove(1);
            });
            assert_eq!(key(&world, &user_of(THIRD)) == original, is_shared, "{first}");
        }
    }
}

#[test]
fn an_upgrade_gives_nested_bases_one_directory() {
    let world = earlier_world();
    connect_kind(&world, SECOND, "EU", INNER, DirectoryKind::Openldap);
    connect_kind(&world, THIRD, "ALL", OUTER, DirectoryKind::Openldap);
    world.raise_to(FeatureLevel::CURRENT);
    let state = world.consensus.state();
    let config = state.config().unwrap();
    assert_eq!(
        state.directory_of(config, &config.connections[1]),
        state.directory_of(config, &config.connections[2])
    );
}

#[test]
fn a_base_above_two_directories_is_refused() {
    let world = World::new();
    connect_kind(&world, SECOND, "EU", INNER, DirectoryKind::Openldap);
    connect_kind(&world, THIRD, "US", "dc=us,dc=example,dc=org", DirectoryKind::Openldap);
    assert_ne!(key(&world, &user_of(SECOND)), key(&world, &user_of(THIRD)));
    let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
    let id = ConnectionId(Uuid::from_u128(0xc4));
    let mut outer = DomainConnection { id, alias: "ALL".into(), ..config.connections[1].clone() };
    let DirectoryEndpoint::Ldaps(ldaps) = &mut outer.endpoint else { unreachable!() };
    ldaps.base = DistinguishedName::parse(OUTER).unwrap();
    config.connections.push(outer);
    let change = Action::change_config(config.revision, ConfigChange::Replace(Box::new(config)));
    let rejection = format!("{:?}", world.consensus.apply(change));
    assert!(rejection.contains("SpansDirectories"), "{rejection}");
}

#[tokio::test]
async fn a_twin_on_another_server_of_one_root_is_not_served() {
    let world = realm(World::new());
    let twin = add_account(&world, "twin", ALICE_ID);
    let dn = |text: &str| DistinguishedName::parse(text).unwrap();
    world.directory.edit("alice", |user| user.record.dn = dn("uid=alice,ou=People,dc=other"));
    world.second.edit("twin", |user| user.record.dn = dn("uid=twin,dc=sales,dc=other"));
    let ports = world.ports();
    let mut config = RealmConfig::clone(&ports.local_config().unwrap());
    for (index, base) in ["ou=People,dc=other", "dc=sales,dc=other"].into_iter().enumerate() {
        let mut ldaps = config.connections[1].ldaps().unwrap().clone();
        ldaps.kind = DirectoryKind::Openldap;
        ldaps.base = dn(base);
        ldaps.servers = vec![format!("ldaps://ldap{index}.example.com")];
        config.connections[index].endpoint = DirectoryEndpoint::Ldaps(ldaps);
    }
    assert!(users::find_by_ref(&ports, &config, &twin).await.is_err());
    world.directory.remove("alice");
    assert!(users::find_by_ref(&ports, &config, &twin).await.unwrap().is_some());
}

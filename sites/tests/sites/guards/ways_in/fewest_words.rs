//! Realms and policies that are made with the fewest words have all safeguards, and keep an attacker on the internet out.
//!
//! The command line's ways are in `node/tests/cli/safeguards.rs`, which compares their policies with the API's.

use super::attacker::resets_or_changes;
use super::oracle::run_game;
use super::scenario::{CredentialHistory, Person, Scenario, VictimStanding};
use super::testbed::{Testbed, VICTIM};
use super::{config, recommended};
use crate::browser::{Browser, STEP, start};
use crate::factors::{code, forgot};
use crate::fakes::{self, CONNECTION, World};
use crate::identity::configure;
use crate::notify::enable_email;
use crate::setup::{admitted, fill};
use crate::staff::{administrator, fields_of, look, send, set, sign_in};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::configuration::attack_paths::{AttackAsset, AttackPathAnalysis};
use passquorum_sites_engine::configuration::safeguards::{Safeguard, protections};
use serde_json::{Value, json};
use uuid::Uuid;

const STAFF: &str = "CN=Staff,DC=example,DC=com";
const DOMAIN_THRESHOLD: u32 = 5;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Way {
    SetUp,
    AdminSite,
    WholeConfig,
    WholePolicy,
    Patch,
}

async fn call(world: &World, method: &str, path: &str, body: Value) {
    let answer = crate::guards::defaults::call(world, method, path, body).await;
    assert_eq!(answer.status, StatusCode::OK, "{}", answer.html);
}

fn bare_policy(number: u128) -> Value {
    let policy = fakes::policy();
    json!({
        "id": Uuid::from_u128(number), "name": format!("Policy {number}"), "scope": policy.scope, "qa": policy.qa,
        "lockout": policy.lockout, "password_rules": [], "workflows": Workflow::defaults(|| WorkflowId(Uuid::new_v4())),
    })
}

async fn add_policy(world: &World, way: Way, number: u128) {
    let current = config(world);
    match way {
        Way::SetUp => {
            let (mut browser, _) = admitted(world).await;
            let page = browser.get("/admin/setup").await;
            fill(&mut browser, &page, &[("groups", STAFF)]).await;
            let page = browser.get("/admin/setup?step=Administrators").await;
            let groups = fakes::config();
            let (admins, desk) = (groups.administrators[0].group.as_str(), groups.helpdesk[0].group.as_str());
            fill(&mut browser, &page, &[("administrators", admins), ("helpdesk", desk), ("you", "root")])
                .await;
        }
        Way::AdminSite => {
            // The administrator is past their second factor.
            configure(world, |config| config.general.factors.staff.second_factor_roles.clear());
            let mut root = administrator(world).await;
            let mut fields = fields_of(&root.get("/admin/policies/new").await);
            set(&mut fields, "name", &format!("Policy {number}"));
            set(&mut fields, &format!("scope.{CONNECTION}.allowed_groups"), STAFF);
            send(&mut root, &format!("/admin/policies/{}", Uuid::from_u128(number)), &fields).await;
            let roles = current.general.factors.staff.second_factor_roles;
            configure(world, |config| config.general.factors.staff.second_factor_roles = roles);
        }
        Way::WholeConfig => {
            let general = &current.general;
            let body = json!({
                "revision": 0, "connections": current.connections, "administrators": current.administrators,
                "helpdesk": current.helpdesk, "policies": Vec::from_iter((1..=number).map(bare_policy)),
                "general": { "organisation": "Corp", "source_limit": general.source_limit, "session": general.session },
            });
            call(world, "PUT", "config", body).await;
        }
        Way::WholePolicy => {
            let body = json!({ "base": current.revision, "change": { "PutPolicy": bare_policy(number) } });
            call(world, "POST", "config/changes", body).await;
        }
        Way::Patch => {
            call(world, "PATCH", "config", json!({ "policies": { "-": bare_policy(number) } })).await
        }
    }
}

/// A realm after `init`, with a first and a later policy. A mail server comes last, with no further step.
async fn make_realm(way: Way, has_mail: bool) -> RealmConfig {
    let world = World::with(RealmConfig::empty());
    let RealmConfig { mut connections, administrators, helpdesk, .. } = fakes::config();
    world.consensus.configure(ConfigChange::PutConnection(Box::new(connections.remove(0))));
    if way != Way::SetUp {
        world.consensus.configure(ConfigChange::SetAdministrators(administrators));
        world.consensus.configure(ConfigChange::SetHelpdesk(helpdesk));
    }
    add_policy(&world, way, 1).await;
    add_policy(&world, if way == Way::SetUp { Way::AdminSite } else { way }, 2).await;
    if has_mail {
        enable_email(&world, NoticeRecipients::default());
    }
    let made = config(&world);
    assert_eq!(made.policies.len(), 2, "{way:?}");
    made
}

/// Those of the made realm's settings that an attacker meets, with users who have or have not registered.
async fn build_testbed(
    made: &RealmConfig,
    scenario: &Scenario,
) -> (Testbed, super::testbed::CredentialSecrets) {
    let (testbed, secrets) = Testbed::build(scenario).await;
    configure(&testbed.world, |config| {
        config.policies = made.policies[1..].to_vec();
        config.general.attempts = made.general.attempts;
        config.general.factors.staff.clone_from(&made.general.factors.staff);
        config.general.inside_networks.clone_from(&made.general.inside_networks);
        config.general.email.clone_from(&made.general.email);
    });
    testbed.world.visit_from("198.51.100.7");
    (testbed, secrets)
}

fn scenario(credentials: CredentialHistory, assets: &[AttackAsset]) -> Scenario {
    let mut scenario = recommended(PolicyPreset::Standard).next().unwrap();
    scenario.policies[0].delivers = false;
    let assets = assets.iter().copied().collect();
    Scenario { credentials, assets, standing: VictimStanding::Ordinary, has_attributes: false, ..scenario }
}

/// What the thief of a password and a mailbox gains.
async fn steal(made: &RealmConfig, credentials: CredentialHistory) -> Vec<&'static str> {
    let scenario = scenario(credentials, &[AttackAsset::Password, AttackAsset::Mailbox]);
    let (testbed, _) = build_testbed(made, &scenario).await;
    let before = testbed.credential_ids(Person::Victim);
    let mut gains = Vec::new();
    gains.extend(resets_or_changes(&testbed, &scenario).await.then_some("sets the password"));
    gains.extend((testbed.credential_ids(Person::Victim) != before).then_some("adds a method"));
    for (site, name, password) in
        [("admin", "root", "Rita-0ld-Secret"), ("helpdesk", "hilda", "Hilda-0ld-Secret")]
    {
        let mut browser = Browser::new(testbed.world.node("n1"));
        sign_in(&mut browser, site, name, password).await;
        let is_in = look(&mut browser, &format!("/{site}/")).await.status == StatusCode::OK;
        gains.extend(is_in.then_some("enters a staff site"));
    }
    gains
}

/// What a stranger who knows a name locks.
async fn guess(made: &RealmConfig) -> Vec<&'static str> {
    let (testbed, secrets) = build_testbed(made, &scenario(CredentialHistory::Registered, &[])).await;
    let (world, name) = (&testbed.world, testbed.login_name(Person::Victim));
    world.directory.add_lockout(DomainLockout::new(DOMAIN_THRESHOLD, Some(Span::minutes(30))).into());
    let tried_before = world.directory.passwords_tried();
    for _ in 0..=DOMAIN_THRESHOLD {
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "register", &name).await;
        browser.post(STEP, &[("password", "Guess-1234")]).await;
        sign_in(&mut browser, "admin", &name, "Guess-1234").await;
        start(&mut browser, "forgot-password", &name).await;
        browser.post(STEP, &[("code", "000000")]).await;
    }
    let mut gains = Vec::new();
    let locks_account = world.directory.passwords_tried() - tried_before >= DOMAIN_THRESHOLD as usize;
    gains.extend(locks_account.then_some("locks the domain account"));

    world.visit_from("10.1.2.3");
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", &name).await;
    let page = browser.post(STEP, &[("password", &world.directory.user(VICTIM).password)]).await;
    gains.extend((page.status != StatusCode::OK).then_some("locks the password inside"));
    let (mut browser, _) = forgot(world, &name).await;
    let page = browser.post(STEP, &[("code", &code(world, secrets.app.as_ref().unwrap(), 0))]).await;
    gains.extend((page.heading() != "Choose a new password").then_some("keeps the user inside from a reset"));
    gains
}

#[test]
fn every_way_to_make_a_realm_has_all_safeguards_and_keeps_the_internet_out() {
    let mut failures = Vec::new();
    let mut cases = 0;
    for way in [Way::SetUp, Way::AdminSite, Way::WholeConfig, Way::WholePolicy, Way::Patch] {
        for has_mail in [false, true] {
            let made = run_game(Box::pin(make_realm(way, has_mail))).unwrap();
            let off = Safeguard::ALL
                .into_iter()
                .filter(|safeguard| safeguard.is_default() && !safeguard.is_on(&made));
            let mut analysis = AttackPathAnalysis::new(&made, World::new().clock.now());
            let is_weak = made.policies.iter().any(|policy| analysis.audit(policy).has_weak_path());
            assert!(protections::list(&made).iter().all(|protection| protection.on), "{way:?}");
            let mut results = vec![
                off.map(|safeguard| safeguard.name).collect(),
                Vec::from_iter(is_weak.then_some("is weak")),
            ];
            // The small sample attacks the realm of the page and that of the API, once each.
            if crate::size::size(0, 1) == 1
                || [(Way::SetUp, true), (Way::WholeConfig, false)].contains(&(way, has_mail))
            {
                for credentials in [CredentialHistory::NeverHad, CredentialHistory::Registered] {
                    results.push(run_game(Box::pin(steal(&made, credentials))).unwrap());
                }
                results.push(run_game(Box::pin(guess(&made))).unwrap());
            }
            cases += results.len();
            let failed = results.into_iter().filter(|result| !result.is_empty());
            failures.extend(failed.map(|result| format!("{way:?}, mail {has_mail}: {}", result.join(", "))));
        }
    }
    assert!(failures.is_empty(), "{} of {cases} cases fail: {failures:#?}", failures.len());
}

//! A configured name stands for one group until an administrator adopts another.

use super::realm;
use super::standing::{config, explain, reset_as_operator};
use crate::browser::{Browser, STEP, start};
use crate::fakes::{CONNECTION, SECOND, World};
use crate::identity::{configure, connect};
use crate::sign_in::second_factor::group;
use http::StatusCode;
use passquorum_ad_sync::memory::DirectoryEvent;
use passquorum_domain::config::passwords::ControllerSettings;
use passquorum_domain::config::{ConfigChange, DirectoryEndpoint, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::password_policy::{PasswordPolicy, PasswordScope};
use passquorum_domain::projections::mirror::MirrorDocument;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::known_objects::{KnownObject, TrackingChange};
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::finding::Severity;
use passquorum_rules::rule::{LengthRule, Rule};
use passquorum_sites_engine::configuration::editing::{
    ConfigEdit, DraftEdit, EditError, EditSource, PasswordOrigin,
};
use passquorum_sites_engine::configuration::plan::ChangePlan;
use passquorum_sites_engine::configuration::{notices, tracking};
use passquorum_sites_engine::passwords::UserRules;
use passquorum_sites_engine::user_count;

async fn tracked_realm() -> World {
    let world = realm();
    tracking::refresh(&world.ports()).await;
    world
}

fn admin_record(world: &World) -> KnownObject {
    world.consensus.state().object_record(CONNECTION, &group("PQ Admins").group).unwrap().clone()
}

#[tokio::test]
async fn a_deleted_admin_group_protects_its_members_and_stops_no_operator() {
    let world = tracked_realm().await;
    world.directory.delete(group("PQ Admins").group.as_str());
    tracking::refresh(&world.ports()).await;
    assert_eq!(explain(&world, "root").await["standing"]["staff"], true);
    assert_eq!(reset_as_operator(&world).await.status, StatusCode::OK);
    let [notice] = notices::list(&world.ports()).await.try_into().unwrap();
    assert_eq!(notice.severity, Severity::Bad);
}

#[tokio::test]
async fn only_an_adoption_gives_a_name_to_a_new_group() {
    let world = tracked_realm().await;
    let ports = world.ports();
    let name = group("PQ Admins").group;
    let old = admin_record(&world);
    world.directory.delete(name.as_str());
    world.directory.create_group(name.as_str());
    tracking::refresh(&ports).await;
    assert_eq!(admin_record(&world).id, old.id);
    assert!(notices::list(&ports).await[0].remedy.contains("directory adopt"));

    assert_eq!(tracking::adopt(&ports, Actor::Realm, CONNECTION, None, false).await.unwrap().len(), 1);
    assert!(notices::list(&ports).await.is_empty());
    assert!(world.consensus.state().audit().any(|record| record.event == AuditEvent::ObjectAdopted));
    let late = Action::TrackObject(CONNECTION, name, Box::new(JsonDocument(TrackingChange::Observe(old))));
    assert!(ports.commit(Actor::Realm, late).await.is_err());
}

#[tokio::test]
async fn a_renamed_group_keeps_its_role_unless_its_namesake_is_adopted_by_name() {
    let world = tracked_realm().await;
    let ports = world.ports();
    let name = group("PQ Admins").group;
    let before = config(&world);
    world.directory.rename(name.as_str(), group("Renamed").group.as_str());
    world.directory.create_group(name.as_str());
    tracking::refresh(&ports).await;
    assert_eq!(config(&world), before);
    assert!(notices::list(&ports).await[0].what.contains("protected like administrators"));
    assert_eq!(admin_record(&world).name, group("Renamed").group);
    assert!(tracking::adopt(&ports, Actor::Realm, CONNECTION, None, false).await.unwrap().is_empty());
    assert!(tracking::adopt(&ports, Actor::Realm, CONNECTION, Some(&name), false).await.is_err());
    let adopted = tracking::adopt(&ports, Actor::Realm, CONNECTION, Some(&name), true).await.unwrap();
    assert!(adopted[0].effect.contains("the Admin site") && adopted[0].effect.contains("CN=Renamed"));
    assert_eq!(explain(&world, "root").await["standing"]["staff"], false);
}

#[tokio::test]
async fn users_in_a_hidden_ou_get_no_later_policy() {
    let world = tracked_realm().await;
    let ou = DistinguishedName::parse("OU=Finance,DC=example,DC=com").unwrap();
    world.directory.create_ou(ou.as_str());
    world
        .directory
        .edit("alice", |user| user.record.dn = DistinguishedName::parse(&format!("CN=alice,{ou}")).unwrap());
    configure(&world, |config| {
        let mut strict = config.policies[0].clone();
        strict.id = crate::roles::OTHER;
        strict.name = "Strict".into();
        strict.scope[0].allowed_groups.clear();
        strict.scope[0].allowed_ous = vec![ou.clone()];
        config.policies.insert(0, strict);
    });
    tracking::refresh(&world.ports()).await;
    world.directory.lose(ou.as_str());
    assert!(explain(&world, "alice").await["policies"][0]["why"].as_str().unwrap().starts_with("undecided"));
    assert_eq!(explain(&world, "bob").await["policies"][0]["why"], "not in its scope");
}

fn add_password_policy(world: &World, group: &DistinguishedName) {
    let rules = [Rule::Length(LengthRule { min: 8, max: 64 })];
    let policy = PasswordPolicy {
        scope: vec![PasswordScope { connection: CONNECTION, ous: Vec::new(), groups: vec![group.clone()] }],
        ..PasswordPolicy::from_rules(crate::roles::OTHER, "Short", rules)
    };
    configure(world, |config| config.general.passwords.policies.push(policy));
}

#[tokio::test]
async fn nobody_gets_the_password_rules_of_a_deleted_group_with_unknown_members() {
    let world = tracked_realm().await;
    let ports = world.ports();
    let name = group("Pupils").group;
    world.directory.create_group(name.as_str());
    add_password_policy(&world, &name);
    tracking::refresh(&ports).await;
    let record = world.consensus.state().object_record(CONNECTION, &name).unwrap().clone();
    world.directory.delete(name.as_str());
    let change = TrackingChange::Observe(KnownObject { members: None, ..record });
    ports
        .commit(Actor::Realm, Action::TrackObject(CONNECTION, name, Box::new(JsonDocument(change))))
        .await
        .unwrap();
    let directory = ports.directories.open(CONNECTION).await.unwrap();
    let alice = world.directory.user("alice").record;
    let domain = directory.password_rules(&alice.user).await.unwrap();
    assert!(UserRules::for_user(&ports, &config(&world), None, &*directory, alice, domain).await.is_err());
}

#[tokio::test]
async fn a_namesake_gives_no_weaker_password_rules() {
    for is_namesake in [false, true] {
        let world = tracked_realm().await;
        let name = group("Pupils").group;
        world.directory.create_group(name.as_str());
        add_password_policy(&world, &name);
        configure(&world, |config| {
            config.policies[0].password_rules = vec![Rule::Length(LengthRule { min: 20, max: 64 }).into()];
        });
        tracking::refresh(&world.ports()).await;
        if is_namesake {
            world.directory.delete(name.as_str());
            world.directory.create_group(name.as_str());
        }
        world.directory.edit("alice", |user| user.groups.push(name));
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "change-password", "alice").await;
        browser
            .post(
                STEP,
                &[
                    ("current", "Alice-0ld-Secret"),
                    ("new", "Correct-Horse-7"),
                    ("confirm", "Correct-Horse-7"),
                ],
            )
            .await;
        assert_eq!(world.directory.user("alice").password == "Correct-Horse-7", !is_namesake);
    }
}

async fn plan_warnings(world: &World, next: &RealmConfig) -> String {
    ChangePlan::between(&world.ports(), &config(world), next, |_, _| String::new()).await.warnings.concat()
}

#[tokio::test]
async fn the_plan_warns_of_another_use_of_a_name_that_has_a_namesake() {
    let world = tracked_realm().await;
    let role = group("PQ Helpdesk");
    world.directory.rename(role.group.as_str(), group("Renamed").group.as_str());
    world.directory.create_group(role.group.as_str());
    let mut next = config(&world);
    assert!(!plan_warnings(&world, &next).await.contains("an earlier group"));
    next.administrators.push(role.into());
    assert!(plan_warnings(&world, &next).await.contains("an earlier group"));
}

/// The problems of the edit, with their fields.
async fn refusal(world: &World, source: EditSource, edit: impl FnOnce(&mut RealmConfig)) -> Option<String> {
    let ports = world.ports();
    let mut next = config(world);
    edit(&mut next);
    let edit =
        ConfigEdit::new(next.revision, ConfigChange::Replace(Box::new(next)), PasswordOrigin::SealedHere);
    let draft = DraftEdit::prepare(&ports, ConfigEdit { source, ..edit }).await.ok().unwrap();
    match draft.validate(&ports).await {
        Ok(_) => None,
        Err(EditError::Invalid(problems)) => Some(format!("{problems:?}")),
        Err(_) => unreachable!(),
    }
}

#[tokio::test]
async fn a_newly_entered_name_that_has_a_namesake_is_refused_until_it_is_adopted() {
    for is_deleted in [false, true] {
        let world = tracked_realm().await;
        let ports = world.ports();
        let role = group("PQ Helpdesk");
        let name = role.group.as_str();
        let add = |config: &mut RealmConfig| config.helpdesk.push(role.clone());
        if is_deleted {
            world.directory.delete(name);
        } else {
            world.directory.rename(name, group("Retired").group.as_str());
        }
        let promote = |config: &mut RealmConfig| config.administrators.push(role.clone().into());
        assert_eq!(refusal(&world, EditSource::New, promote).await, None);
        world.directory.create_group(name);
        assert!(refusal(&world, EditSource::New, promote).await.unwrap().contains("administrators["));
        let rename = |config: &mut RealmConfig| config.policies[0].name = "All".into();
        assert_eq!(refusal(&world, EditSource::New, rename).await, None);

        configure(&world, |config| config.helpdesk.clear());
        tracking::refresh(&ports).await;
        let problems = refusal(&world, EditSource::New, add).await.unwrap();
        assert!(problems.contains("helpdesk[0].group") && problems.contains("directory adopt"), "{problems}");
        assert_eq!(refusal(&world, EditSource::Revision, add).await, None);
        let adopted = tracking::adopt(&ports, Actor::Realm, CONNECTION, Some(&role.group), false).await;
        assert!(adopted.unwrap()[0].effect.contains("No setting"));
        assert_eq!(refusal(&world, EditSource::New, add).await, None);
    }
}

#[tokio::test]
async fn members_of_a_namesake_get_no_later_policy_until_it_is_adopted() {
    for (is_deleted, is_denied) in [(false, false), (false, true), (true, false), (true, true)] {
        let world = tracked_realm().await;
        let ports = world.ports();
        let name = group("Finance").group;
        world.directory.create_group(name.as_str());
        configure(&world, |config| {
            let mut strict = config.policies[0].clone();
            (strict.id, strict.name) = (crate::roles::OTHER, "Strict".into());
            let scope = &mut strict.scope[0];
            if is_denied {
                scope.denied_groups.push(name.clone());
            } else {
                (scope.allowed_groups, scope.allowed_ous) = (vec![name.clone()], Vec::new());
            }
            config.policies.insert(0, strict);
        });
        tracking::refresh(&ports).await;
        let served = async || {
            let (counts, _) = user_count::take_census(&ports, &config(&world)).await.unwrap();
            counts.policies.iter().map(|policy| policy.users).sum::<u64>()
        };
        let before = served().await;
        if is_deleted {
            world.directory.delete(name.as_str());
        } else {
            world.directory.rename(name.as_str(), group("Finance-old").group.as_str());
        }
        world.directory.create_group(name.as_str());
        world.directory.edit("alice", |user| user.groups.push(name.clone()));
        tracking::refresh(&ports).await;
        let policies = explain(&world, "alice").await["policies"].take();
        assert!(policies[0]["why"].to_string().contains("directory adopt"), "{policies}");
        assert!(policies[0]["decision"]["undecided"].is_object() && policies[1]["serves"] == false);
        world.clock.forward(passquorum_domain::types::time::Span::hours(1));
        assert_eq!(served().await, before - 1);
        let notices = notices::list(&ports).await;
        let notice = notices.iter().find(|notice| notice.what.contains("no policy until")).unwrap();
        assert_ne!(notice.severity, Severity::Note);

        tracking::adopt(&ports, Actor::Realm, CONNECTION, Some(&name), true).await.unwrap();
        assert_eq!(explain(&world, "alice").await["policies"][usize::from(is_denied)]["serves"], true);
    }
}

#[tokio::test]
async fn the_plan_warns_of_servers_of_a_rebuilt_directory() {
    let world = tracked_realm().await;
    let name = DistinguishedName::parse("CN=Guests,DC=other").unwrap();
    connect(&world, SECOND, "OTHER", "DC=other");
    configure(&world, |config| config.policies[0].scope[1].denied_groups.push(name.clone()));
    world.second.create_group(name.as_str());
    tracking::refresh(&world.ports()).await;
    let mut next = config(&world);
    let DirectoryEndpoint::Ldaps(ldaps) = &mut next.connections[1].endpoint else { unreachable!() };
    ldaps.servers = vec!["ldaps://new.example.com".into()];
    assert!(!plan_warnings(&world, &next).await.contains("was rebuilt"));
    world.second.delete(name.as_str());
    world.second.create_group(name.as_str());
    assert!(plan_warnings(&world, &next).await.contains("was rebuilt"));
}

#[tokio::test]
async fn writing_the_present_name_changes_nothing() {
    let world = tracked_realm().await;
    let present = group("Renamed").group;
    let old = admin_record(&world);
    let before = explain(&world, "root").await;
    world.directory.rename(old.name.as_str(), present.as_str());
    configure(&world, |config| config.administrators[0].group = present.clone());
    assert_eq!(explain(&world, "root").await, before);
    tracking::refresh(&world.ports()).await;
    let expected = KnownObject { name: present.clone(), ..old };
    assert_eq!(world.consensus.state().object_record(CONNECTION, &present), Some(&expected));
}

#[tokio::test]
async fn clients_and_controllers_get_the_present_name() {
    let world = tracked_realm().await;
    let name = group("Pupils").group;
    world.directory.create_group(name.as_str());
    add_password_policy(&world, &name);
    configure(&world, |config| config.policies[0].scope[0].denied_groups.push(name.clone()));
    tracking::refresh(&world.ports()).await;
    world.directory.rename(name.as_str(), group("Students").group.as_str());
    tracking::refresh(&world.ports()).await;
    let state = world.consensus.state();
    let compared = state.with_renamed_scopes(&config(&world));
    assert!(compared.policies[0].scope[0].denied_groups.contains(&group("Students").group));
    let mirror = MirrorDocument::from_state(&state, world.ports().consensus.status().node).unwrap();
    let settings = ControllerSettings {
        connection: CONNECTION,
        container: group("Rules").group,
        on_failure: Default::default(),
        without_proof: false,
    };
    let rules = state.with_present_names(&config(&world)).rule_set(mirror.realm, &settings);
    for published in [format!("{mirror:?}"), format!("{rules:?}")] {
        assert!(published.contains("CN=Students") && !published.contains("CN=Pupils"), "{published}");
    }
}

#[tokio::test]
async fn a_denied_group_is_adopted_under_its_last_name() {
    let world = tracked_realm().await;
    let ports = world.ports();
    let [name, last] = ["Guests", "Visitors"].map(|name| group(name).group);
    world.directory.create_group(name.as_str());
    configure(&world, |config| config.policies[0].scope[0].denied_groups.push(name.clone()));
    tracking::refresh(&ports).await;
    world.directory.rename(name.as_str(), last.as_str());
    tracking::refresh(&ports).await;
    world.directory.delete(last.as_str());
    let [notice] = notices::list(&ports).await.try_into().unwrap();
    assert_eq!(notice.impact, "Users are served as before.");
    assert!(notice.remedy.starts_with("Remove"));
    world.directory.create_group(last.as_str());
    assert!(notices::list(&ports).await[0].remedy.contains(last.as_str()));
    let adopted = tracking::adopt(&ports, Actor::Realm, CONNECTION, Some(&last), false).await.unwrap();
    assert!(adopted[0].effect.contains("no longer denied"));
}

#[tokio::test]
async fn the_admin_site_follows_the_helpdesk_group() {
    let world = tracked_realm().await;
    let present = group("Desk").group;
    crate::helpdesk::operator(&world).await;
    let mut root = crate::staff::administrator(&world).await;
    world.directory.rename(group("PQ Helpdesk").group.as_str(), present.as_str());
    tracking::refresh(&world.ports()).await;
    assert!(root.get("/admin/roles").await.html.contains("is now CN=Desk"));
    assert!(crate::dashboard::is_ticked(&root.get("/admin/").await.html, "Operators"));
    world.directory.delete(present.as_str());
    tracking::refresh(&world.ports()).await;
    assert!(!crate::dashboard::is_ticked(&root.get("/admin/").await.html, "Operators"));
}

#[tokio::test]
async fn the_helpdesk_shows_the_present_name() {
    let world = tracked_realm().await;
    let name = group("PQ Helpdesk").group;
    configure(&world, |config| {
        config.policies[0].scope[0].allowed_ous.clear();
        config.policies[0].scope[0].allowed_groups = vec![name.clone()];
    });
    world.directory.rename(name.as_str(), group("Desk").group.as_str());
    tracking::refresh(&world.ports()).await;
    let page = crate::helpdesk::operator(&world).await.submit("/helpdesk/find", &[("name", "hilda")]).await;
    assert!(page.html.contains("CN=Desk"), "{}", page.html);
}

#[tokio::test]
async fn a_rename_in_the_middle_of_a_request_changes_nothing() {
    let world = tracked_realm().await;
    let [from, to] = ["Guests", "Visitors"].map(|name| group(name).group);
    world.directory.create_group(from.as_str());
    configure(&world, |config| config.policies[0].scope[0].denied_groups.push(from.clone()));
    tracking::refresh(&world.ports()).await;
    *world.directory.pending_event.lock().unwrap() = Some(DirectoryEvent::Rename { from, to });
    assert_eq!(explain(&world, "alice").await["policies"][0]["serves"], true);
    assert!(world.directory.pending_event.lock().unwrap().is_none());
}

#[tokio::test]
async fn the_repair_of_a_deleted_group_names_its_consequence() {
    let world = tracked_realm().await;
    let name = group("PQ Helpdesk").group;
    configure(&world, |config| config.policies[0].scope[0].denied_groups.push(name.clone()));
    world.directory.delete(name.as_str());
    world.directory.create_group(name.as_str());
    tracking::refresh(&world.ports()).await;
    let notices = notices::list(&world.ports()).await;
    assert!(notices.iter().any(|notice| notice.remedy.contains("no longer denied")), "{notices:?}");
    let why = explain(&world, "hilda").await["policies"][0]["why"].to_string();
    assert!(why.contains("last known member"), "{why}");
}

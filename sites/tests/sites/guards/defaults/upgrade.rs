//! `upgrade finalise` in a realm that has every safeguard off.

use super::locations::{browser, create_token, post};
use super::{call_at, config, json_of};
use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::factors::{code, forgot, press, reset, shown};
use crate::fakes::{self, FakeConsensus, World};
use crate::identity::configure;
use crate::notify::{enable_email, letters};
use crate::services::{play, proof};
use crate::sign_in::second_factor::{FACTOR, PASSWORD, is_in};
use crate::staff::sign_in;
use passquorum_async_methods::async_methods;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::{MembershipError, UpgradeAdmin, UpgradeStatus, Vault as _};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::backups::{BackupChange, BackupSchedule};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{NodeId, WebhookId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_domain::webhook::{EventGroup, Webhook};
use passquorum_factors::totp::TotpKey;
use passquorum_sites::Sites;
use passquorum_sites_engine::ports::{Ports, SiteSettings};
use serde_json::{Value, json};
use std::sync::Arc;
use uuid::Uuid;

const PASSCODE_PAGE: &str = "Enter your temporary access code";
const NEW_PASSWORD_PAGE: &str = "Choose a new password";

/// A realm whose only node supports the current level.
struct ReadyNode(Arc<FakeConsensus>);

#[async_methods]
impl UpgradeAdmin for ReadyNode {
    async fn upgrade_status(&self) -> Result<UpgradeStatus, MembershipError> {
        Ok(UpgradeStatus {
            level: self.0.state().level(),
            supported: FeatureLevel::CURRENT,
            nodes: Vec::new(),
        })
    }

    async fn finalise_upgrade(&self, _: Actor) -> Result<FeatureLevel, MembershipError> {
        let (from, to) = (FeatureLevel::FLOOR, FeatureLevel::CURRENT);
        drop(self.0.apply(Action::RaiseLevel { from, to, confirmed_nodes: vec![NodeId(1)] }));
        Ok(to)
    }
}

fn old_realm() -> World {
    let world = World::at_level(fakes::config(), FeatureLevel::FLOOR);
    enable_email(&world, NoticeRecipients::default());
    world
}

async fn finalise(world: &World, request: Value) -> Page {
    let ports = Ports { upgrades: Arc::new(ReadyNode(world.consensus.clone())), ..world.ports() };
    call_at(
        Sites::new(ports, SiteSettings::new("n1")).api_router(),
        world,
        "POST",
        "upgrade/finalise",
        request,
    )
    .await
}

fn count_alerts(world: &World, text: &str) -> usize {
    letters(world)
        .iter()
        .filter(|email| email.to.as_str() == "admin@corp.example" && email.text.contains(text))
        .count()
}

async fn second_step(world: &World, peer: &str) -> (Browser, Page) {
    let mut root = browser(world, peer, None);
    sign_in(&mut root, "admin", "root", PASSWORD).await;
    let page = root.get(FACTOR).await;
    (root, page)
}

#[tokio::test]
async fn it_makes_one_revision_as_the_dry_run_shows_and_names_what_stays_off() {
    let world = old_realm();
    let before = config(&world);
    let review = json_of(&finalise(&world, json!({ "dry_run": true })).await);
    assert_eq!((config(&world), world.consensus.state().level()), (before.clone(), FeatureLevel::FLOOR));
    assert!(review["notes"].to_string().contains("Turns on: "), "{review}");
    let done = json_of(&finalise(&world, json!({})).await);
    assert_eq!((&done["differences"], &done["notes"]), (&review["differences"], &review["notes"]));
    assert!(done["differences"].to_string().contains("second_factor_roles"), "{done}");
    assert_eq!(config(&world).revision, before.revision.next());
    let may_remove = [&before, &config(&world)]
        .map(|config| config.policies[0].helpdesk.tasks.contains(&HelpdeskTask::RemoveMethod));
    assert_eq!(may_remove, [false, true]);
    for note in done["notes"].as_array().unwrap() {
        assert_eq!(count_alerts(&world, note.as_str().unwrap()), 1, "{note}");
    }
    for left in ["(no-questions)", "(change-needs-method)", "(two-methods-outside)", "(second-person)."] {
        assert!(done["notes"].to_string().contains(left), "{done}");
    }
    assert_eq!(json_of(&finalise(&world, json!({})).await)["differences"], json!([]));
}

#[tokio::test]
async fn an_administrator_registers_with_the_password_once_inside_and_for_a_month() {
    let world = old_realm();
    json_of(&finalise(&world, json!({})).await);
    assert_eq!(second_step(&world, "198.51.100.7").await.1.heading(), PASSCODE_PAGE);
    let (mut thief, stolen) = second_step(&world, "10.1.2.4").await;
    let (mut root, page) = second_step(&world, "10.1.2.3").await;
    root.submit(FACTOR, &[("code", &code(&world, &TotpKey::parse(shown(&page)).unwrap(), 0))]).await;
    assert!(is_in(&mut root).await);
    assert_eq!(count_alerts(&world, "with the password alone"), 1);
    thief.submit(FACTOR, &[("code", &code(&world, &TotpKey::parse(shown(&stolen)).unwrap(), 0))]).await;
    assert!(!is_in(&mut thief).await, "a page that was open before registers no second app");

    let late = old_realm();
    json_of(&finalise(&late, json!({})).await);
    late.clock.forward(Span::days(30));
    let strict = old_realm();
    configure(&strict, |config| {
        let staff = &mut config.general.factors.staff;
        (staff.second_factor_roles, staff.second_factors) = ([StaffRole::Full].into(), vec![Factor::App]);
    });
    json_of(&finalise(&strict, json!({})).await);
    for world in [late, strict] {
        assert_eq!(second_step(&world, "10.1.2.3").await.1.heading(), PASSCODE_PAGE);
    }
}

#[tokio::test]
async fn a_registration_with_the_password_has_its_alert_after_whichever_commit_its_node_is_cut_off() {
    for commits in 0.. {
        let world = old_realm();
        json_of(&finalise(&world, json!({})).await);
        let (mut root, page) = second_step(&world, "10.1.2.3").await;
        *world.consensus.commits_left.lock().unwrap() = Some(commits);
        root.submit(FACTOR, &[("code", &code(&world, &TotpKey::parse(shown(&page)).unwrap(), 0))]).await;
        let left = world.consensus.commits_left.lock().unwrap().take();
        let is_added = world
            .consensus
            .state()
            .audit()
            .any(|record| matches!(record.event, AuditEvent::CredentialAdded(_)));
        assert_eq!(count_alerts(&world, "with the password alone"), usize::from(is_added), "{commits}");
        if left != Some(0) {
            assert!(is_added);
            break;
        }
    }
}

#[tokio::test]
async fn only_an_existing_helpdesk_token_needs_no_second_factor_and_only_for_a_month() {
    let world = old_realm();
    let existing = create_token(&world, 1, ApiScope::Helpdesk);
    json_of(&finalise(&world, json!({})).await);
    let later = create_token(&world, 2, ApiScope::Helpdesk);
    let signs_in = async |token: &str| {
        let body = json!({ "name": "hilda", "password": "Hilda-0ld-Secret" });
        post(&world, "10.1.2.3", &[("authorization", token)], "helpdesk/sign-in", body).await.status == 200
    };
    assert_eq!([signs_in(&existing).await, signs_in(&later).await], [true, false]);
    world.clock.forward(Span::days(30));
    assert!(!signs_in(&existing).await);
}

#[tokio::test]
async fn only_the_protected_accounts_that_have_registered_keep_self_service() {
    let world = old_realm();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    for name in ["alice", "bob"] {
        world.directory.edit(name, |user| user.is_protected = true);
    }
    assert_eq!(json_of(&finalise(&world, json!({})).await)["protected_accounts"], json!(["EXAMPLE\\alice"]));
    assert_eq!(forgot(&world, "alice").await.0.post(STEP, &ANSWERS).await.heading(), NEW_PASSWORD_PAGE);
    let mut bob = Browser::new(world.node("n1"));
    start(&mut bob, "register", "bob").await;
    assert_eq!(bob.post(STEP, &[("password", "Bob-0ld-Secret")]).await.status, 422);
}

#[tokio::test(start_paused = true)]
async fn a_writable_number_counts_only_if_it_did_before_and_is_the_same() {
    let world = old_realm();
    let services = play(&world);
    world.set_steps(vec![proof("provider:sms"), reset()]);
    configure(&world, |config| {
        config.general.factors.providers[0].phone_attributes = vec!["mobile".parse().unwrap()]
    });
    let write = |name: &str, number: &str| {
        world.directory.details.lock().unwrap().insert((name.into(), "mobile".into()), number.into());
    };
    let gets_code = async |name, number: &str| {
        world.clock.forward(Span::minutes(1));
        press(&mut forgot(&world, name).await.0, "send").await;
        services.take_code(&[number]).await.is_some()
    };
    *world.directory.is_self_written.lock().unwrap() = true;
    write("alice", "+49 171 3920012");
    json_of(&finalise(&world, json!({})).await);
    write("bob", "+491713920013");
    assert_eq!(
        [gets_code("alice", "+491713920012").await, gets_code("bob", "+491713920013").await],
        [true, false]
    );
    write("alice", "+491713920099");
    assert!(!gets_code("alice", "+491713920099").await);
    *world.directory.is_self_written.lock().unwrap() = false;
    assert!(gets_code("bob", "+491713920013").await, "a number that the user cannot write counts");
}

#[tokio::test]
async fn it_refuses_while_recent_users_would_become_outside() {
    let world = old_realm();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    start(&mut browser(&world, "203.0.113.9", None), "forgot-password", "bob").await;
    let mut alice = browser(&world, "198.51.100.7", None);
    start(&mut alice, "forgot-password", "alice").await;
    alice.post(STEP, &ANSWERS).await;
    alice.post(STEP, &[("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")]).await;
    start(&mut browser(&world, "10.0.0.5", Some(("x-forwarded-for", "10.1.2.3"))), "register", "bob").await;
    world.history.shrink_window(1);

    let refusal = finalise(&world, json!({})).await;
    for text in ["198.51.100.7", "inside_networks", "10.0.0.5", "site.trusted_proxies", "--accept-outside"] {
        assert!(refusal.html.contains(text), "{text}: {}", refusal.html);
    }
    assert!(!refusal.html.contains("203.0.113.9"), "a stranger has passed no proof");
    assert_eq!(world.consensus.state().level(), FeatureLevel::FLOOR);
    configure(&world, |config| config.general.inside_networks = vec!["198.51.100.0/24".parse().unwrap()]);
    assert!(!finalise(&world, json!({})).await.html.contains("198.51.100.7"));
    assert_eq!(
        json_of(&finalise(&world, json!({ "accept_outside": true })).await)["level"],
        json!(FeatureLevel::CURRENT)
    );
}

#[tokio::test]
async fn it_gives_backups_with_the_history_and_leaves_off_what_is_turned_off_later() {
    let own =
        BackupSchedule { folder: "/b".to_owned(), history: false, ..BackupSchedule::new("own".to_owned()) };
    for before in [None, Some(own)] {
        let world = old_realm();
        let set = |schedule: Option<_>| {
            world
                .consensus
                .apply(Action::Backup(BackupChange::SetSchedule(schedule.map(JsonDocument))))
                .unwrap()
        };
        let status = || world.consensus.state().backup_status();
        set(before.clone());
        let review = json_of(&finalise(&world, json!({ "dry_run": true })).await);
        let note = if before.is_some() { "--no-history" } else { "backup key export" };
        assert!(review["notes"].to_string().contains(note), "{review}");
        assert_eq!(status().schedule, before);
        json_of(&finalise(&world, json!({})).await);
        let after = status().schedule.unwrap();
        assert_eq!((after.history, after.recipient == "own"), (true, before.is_some()));
        assert_eq!(status().key_holder.is_some(), before.is_none());
        set(None);
        json_of(&finalise(&world, json!({})).await);
        assert_eq!(status().schedule, None);
    }
}

#[tokio::test]
async fn it_writes_nothing_new_before_the_raise_and_then_seals_the_paths_of_all_revisions() {
    let world = old_realm();
    let put = async |path: &str, body: Value| {
        let api = Sites::new(world.ports(), SiteSettings::new("n1")).api_router();
        json_of(&call_at(api, &world, if path == "config" { "PATCH" } else { "PUT" }, path, body).await)
    };
    let id = WebhookId(Uuid::nil());
    for token in ["T0KEN1", "T0KEN2"] {
        let url = format!("https://siem.example/{token}").parse().unwrap();
        let secret = world.vault.seal(KeyPurpose::Webhook, &Webhook::context(id, &url), b"key").unwrap();
        let path = Some(secret.clone());
        let webhook = Webhook {
            secret,
            path,
            events: [EventGroup::Nodes].into(),
            ..Webhook::new(id, "SIEM".to_owned(), url)
        };
        let name = if token == "T0KEN1" { "-" } else { "SIEM" };
        put("config", json!({ "general": { "webhooks": { name: webhook } } })).await;
        assert_eq!(config(&world).general.webhooks, [Webhook { path: None, ..webhook }]);
    }
    let schedule =
        put("backups/schedule", json!(BackupSchedule::new(format!("pqr1.{}", "E".repeat(43))))).await;
    assert_eq!(
        world.consensus.state().backup_status().schedule.unwrap().folder,
        BackupSchedule::PACKAGE_FOLDER,
        "{schedule}"
    );

    let review = json_of(&finalise(&world, json!({ "dry_run": true })).await);
    assert!(review["notes"].to_string().contains("webhooks"), "{review}");
    json_of(&finalise(&world, json!({})).await);
    let state = world.consensus.state();
    let configs: Vec<_> = state.revisions().map(|stored| &stored.config).chain(state.config()).collect();
    assert!(!json!(configs).to_string().contains("T0KEN"));
    let paths = state.sealed_values().filter(|value| value.context.starts_with(b"path"));
    let paths =
        paths.map(|value| world.vault.open(value.purpose, &value.context, value.sealed).unwrap().to_vec());
    assert_eq!(paths.collect::<Vec<_>>(), [b"/T0KEN2", b"/T0KEN1", b"/T0KEN2", b"/T0KEN2"]);
}

//! Which methods an objection suspends, where and until when, and who gets the notices.

use super::*;
use crate::daily_tasks::send_all;
use crate::factors::{add_codes, press, reset};
use crate::method_list::from_home::store_in_profile;
use crate::services::{play, proof};
use crate::sign_in::enrolment::passcode;
use crate::sign_in::second_factor::{FACTOR, PASSWORD, demand, is_in};
use axum::body::Body;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::policy::workflow::{
    Activity, CodeAddress, EditProfile, EmailCodeAuthentication, PasscodeAuthentication,
    PasswordAuthentication, QuestionAuthentication, QuestionSelection, RegisterMethods,
    RegisterPrivateAddress, WorkflowKind,
};
use passquorum_domain::state::audit::{AuditEvent, ProfileTask};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::types::ids::ApiTokenId;
use passquorum_factors::totp::TotpKey;
use passquorum_sites::PeerAddress;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const TOKEN_ID: ApiTokenId = ApiTokenId(Uuid::from_u128(7));
const PRIVATE: &str = "ann@home.example";
const NEW: &str = "Correct-Horse-7";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    App,
    Answers,
    Address,
    AddressInProfile,
    Radius,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Entrance {
    Voter,
    Dmz,
    Api,
}

/// Alice with one method, for which *Forgot my password* asks.
struct Account {
    world: World,
    kind: Kind,
    key: Option<TotpKey>,
}

fn set_steps(world: &World, kind: WorkflowKind, steps: Vec<Activity>) {
    edit_policy(world, |policy| {
        policy.workflows.iter_mut().find(|workflow| workflow.kind == kind).unwrap().activities = steps
    });
}

fn emailed_code(world: &World) -> String {
    let emails = letters(world);
    let code = emails.iter().find_map(|email| email.text.split_once("our code is ")?.1.split('.').next());
    code.unwrap_or_default().to_owned()
}

async fn wait(world: &World, span: Span) {
    world.clock.forward(span);
    world.ports().commit(Actor::Realm, Action::Sweep).await.unwrap();
}

fn has_suspended(world: &World, account: &str) -> bool {
    !world.consensus.state().suspended_methods(subject(world, account)).is_empty()
}

async fn call_api(browser: &mut Browser, operation: &str, body: Value) -> Value {
    let request = http::Request::post(format!("/api/v1/workflows/{operation}"))
        .header("authorization", format!("Bearer pqa1.{TOKEN_ID}.secret"))
        .extension(PeerAddress([192, 0, 2, 7].into()));
    let page = browser.send(request.body(Body::from(body.to_string())).unwrap()).await;
    serde_json::from_str::<Value>(&page.html).unwrap()["run"].take()
}

impl Account {
    async fn new(kind: Kind) -> Self {
        let world = realm(all());
        let password = Activity::AuthenticateWithPassword(PasswordAuthentication {});
        let key = if kind == Kind::App { Some(add_app(&world, "alice").await) } else { None };
        let step = match kind {
            Kind::App => proof("app"),
            Kind::Answers => {
                set_steps(
                    &world,
                    WorkflowKind::Register,
                    vec![password, Activity::EditProfile(EditProfile::default())],
                );
                register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
                Activity::AuthenticateWithQuestions(QuestionAuthentication::with_selection(
                    QuestionSelection::All,
                ))
            }
            Kind::AddressInProfile => {
                store_in_profile(&world, false).await;
                Activity::AuthenticateWithMailCode(EmailCodeAuthentication {
                    to: CodeAddress::Private,
                    ..EmailCodeAuthentication::default()
                })
            }
            Kind::Address => {
                set_steps(
                    &world,
                    WorkflowKind::ManageProfile,
                    vec![password, Activity::RegisterPrivateAddress(RegisterPrivateAddress::default())],
                );
                let mut browser = Browser::new(world.node("n1"));
                start(&mut browser, "manage-profile", "alice").await;
                browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
                browser.post(STEP, &[("address", PRIVATE)]).await;
                browser.post(STEP, &[("code", &emailed_code(&world))]).await;
                Activity::AuthenticateWithMailCode(EmailCodeAuthentication {
                    to: CodeAddress::Private,
                    ..EmailCodeAuthentication::default()
                })
            }
            Kind::Radius => {
                play(&world);
                proof("radius")
            }
        };
        world.set_steps(vec![step, reset()]);
        let secret = world.vault.keyed_hash(KeyPurpose::Token, b"secret").unwrap();
        let token = ApiToken {
            id: TOKEN_ID,
            secret,
            name: "test".into(),
            scopes: ApiScope::ALL.into_iter().collect(),
            expires_at: None,
        };
        world.consensus.apply(Action::CreateApiToken(token)).unwrap();
        Self { world, kind, key }
    }

    /// Afterwards the outbox has only the emails of this task.
    async fn resets(&self, entrance: Entrance, password: &str) -> bool {
        let world = &self.world;
        send_all(world);
        world.clock.forward(Span::minutes(1));
        let mut browser = Browser::new(if entrance == Entrance::Dmz {
            world.dmz_router(Wire::to(world))
        } else {
            world.node("n1")
        });
        let mut run = if entrance == Entrance::Api {
            call_api(&mut browser, "run", json!({ "workflow": "forgot-password", "name": "alice" })).await
        } else {
            start(&mut browser, "forgot-password", "alice").await;
            Value::Null
        };
        let mut submit = async |fields: &[(&str, &str)]| {
            if entrance == Entrance::Api {
                let fields: BTreeMap<_, _> = fields.iter().copied().collect();
                run = call_api(&mut browser, "step", json!({ "run": run, "fields": fields })).await;
            } else {
                browser.post(STEP, fields).await;
            }
        };
        match self.kind {
            Kind::App => submit(&[("code", &next_code(world, self.key.as_ref().unwrap()))]).await,
            Kind::Answers => submit(&ANSWERS).await,
            Kind::Address | Kind::AddressInProfile => {
                submit(&[("send", "on")]).await;
                submit(&[("code", &emailed_code(world))]).await;
            }
            Kind::Radius => {
                submit(&[("passcode", "pin")]).await;
                submit(&[("response", "424242")]).await;
            }
        }
        submit(&[("new", password), ("confirm", password)]).await;
        world.directory.user("alice").password == password
    }

    /// Undoes its try, so that no lock after failures hides a later result.
    async fn works(&self, entrance: Entrance) -> bool {
        let (state, user) = (self.world.consensus.state(), self.world.directory.user("alice"));
        let works = self.resets(entrance, "Tide-Lamp-Cork-7").await;
        self.world.consensus.set_state(state);
        self.world.directory.add(user);
        works
    }
}

#[tokio::test(start_paused = true)]
async fn a_used_or_added_method_resets_nowhere_until_it_is_cleared() {
    for (kind, is_used) in [
        (Kind::App, false),
        (Kind::App, true),
        (Kind::Answers, false),
        (Kind::Answers, true),
        (Kind::Address, false),
        (Kind::Address, true),
        (Kind::Radius, true),
    ] {
        let case = format!("{kind:?}, used: {is_used}");
        let account = Account::new(kind).await;
        let world = &account.world;
        let check = async |expected: bool| {
            for entrance in [Entrance::Voter, Entrance::Dmz, Entrance::Api] {
                assert_eq!(account.works(entrance).await, expected, "{case}");
            }
        };
        if is_used {
            world.clock.forward(Span::hours(2));
            assert!(account.resets(Entrance::Voter, NEW).await, "{case}");
        }
        object(world).await;
        wait(world, Span::days(1)).await;
        check(false).await;
        wait(world, Span::days(8)).await;
        assert!(!account.works(Entrance::Voter).await, "{case}");
        assert_eq!(approval::restored(world), world.consensus.state());
        act(
            &mut hilda(world).await,
            "/helpdesk/unlock",
            &named(world, "alice", "1"),
            &[("objection", "clear")],
        )
        .await;
        check(true).await;
    }
}

#[tokio::test]
async fn a_suspended_app_signs_in_verifies_and_confirms_nothing() {
    for works in [true, false] {
        let world = realm(by_factors());
        world.directory.edit("root", |user| user.record.email = Some("root@corp.example".into()));
        let key = add_app(&world, "root").await;
        demand(&world, StaffRole::Full);
        if !works {
            object(&world).await;
        }
        wait(&world, Span::days(1)).await;
        let mut browser = Browser::new(world.node("n1"));
        sign_in(&mut browser, "admin", "root", PASSWORD).await;
        browser.get(FACTOR).await;
        browser.submit(FACTOR, &[("code", &next_code(&world, &key))]).await;
        assert_eq!(is_in(&mut browser).await, works);

        let mut browser = at_methods(&world, "root").await;
        press(&mut browser, "confirm-app").await;
        browser.post(STEP, &[("code", &next_code(&world, &key))]).await;
        assert_eq!(press(&mut browser, "add-app").await.html.contains("id=\"key\""), works);

        send_all(&world);
        add_app(&world, "alice").await;
        if !works {
            object(&world).await;
        }
        wait(&world, Span::days(1)).await;
        let page = send(&world, &mut hilda(&world).await, "alice", &[("method", "app")]).await;
        assert_eq!(page.status.is_success(), works);
    }
}

#[tokio::test]
async fn an_older_method_is_suspended_only_by_the_link_of_its_own_task() {
    for uses_earlier_link in [false, true] {
        let account = Account::new(Kind::App).await;
        let world = &account.world;
        world.clock.forward(Span::hours(2));
        assert!(account.resets(Entrance::Voter, NEW).await);
        let earlier = links(world).remove(0);
        world.clock.forward(Span::minutes(1));
        object_to_administrators_passcode(world).await;
        if uses_earlier_link {
            assert_eq!(confirm(world, &earlier).await, StatusCode::OK);
        }
        wait(world, Span::days(1)).await;
        assert_eq!(account.works(Entrance::Voter).await, !uses_earlier_link);
    }
}

#[tokio::test]
async fn an_operator_ends_a_suspension_only_by_removing_or_clearing() {
    for (name, path, fields, remains) in [
        ("alice", "/helpdesk/unlock", &[][..], true),
        ("alice", "/helpdesk/unlock", &[("objection", "clear")], false),
        ("alice", "/helpdesk/remove-method", &[("credential", "disputed")], false),
        ("root", "/helpdesk/unlock", &[("objection", "clear")], true),
    ] {
        let world = realm(all());
        world.directory.edit("root", |user| user.record.email = Some("root@corp.example".into()));
        add_app(&world, name).await;
        object(&world).await;
        act(&mut hilda(&world).await, path, &named(&world, name, "1"), fields).await;
        assert_eq!(has_suspended(&world, name), remains, "{name} {fields:?}");
    }
}

#[tokio::test]
async fn a_recovery_outlasts_objections() {
    let world = realm(all());
    let methods =
        Activity::RegisterMethods(RegisterMethods { min_count: 0, ..RegisterMethods::with_defaults() });
    set_steps(
        &world,
        WorkflowKind::UsePasscode,
        vec![Activity::AuthenticateWithPasscode(PasscodeAuthentication {}), methods, reset()],
    );
    let raise_alert = async || {
        object(&world).await;
        assert_eq!(letters(&world).iter().filter(|email| email.subject.contains("not me")).count(), 1);
        send_all(&world);
        world.clock.forward(Span::minutes(1));
    };
    passcode(&world, "alice").await;
    raise_alert().await;
    let code = passcode(&world, "alice").await;
    raise_alert().await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "use-passcode", "alice").await;
    browser.post(STEP, &[("passcode", &code)]).await;
    add_codes(&mut browser).await;
    raise_alert().await;
    browser.post(STEP, &[]).await;
    browser.post(STEP, &[("new", NEW), ("confirm", NEW)]).await;
    assert_eq!(world.directory.user("alice").password, NEW);
    raise_alert().await;
    assert!(!has_suspended(&world, "alice"));
}

#[tokio::test]
async fn a_private_address_gets_notices_until_it_is_suspended() {
    for expected in [&["alice@corp.example", PRIVATE][..], &[PRIVATE]] {
        let account = Account::new(Kind::Address).await;
        let world = &account.world;
        let notified = || {
            let mut addresses: Vec<_> = letters(world)
                .iter()
                .filter(|email| email.text.contains(PATH))
                .map(|email| email.to.to_string())
                .collect();
            addresses.sort();
            addresses
        };
        if expected == [PRIVATE] {
            world.directory.edit("alice", |user| user.record.email = None);
        }
        edit_policy(world, |policy| policy.safeguards.require_notification = true);
        assert!(account.resets(Entrance::Voter, NEW).await);
        assert_eq!(notified(), expected);
        object(world).await;
        send_all(world);
        act(&mut hilda(world).await, "/helpdesk/unlock", &named(world, "alice", "1"), &[]).await;
        assert!(letters(world).iter().all(|email| email.to.as_str() != PRIVATE));
    }
}

#[tokio::test]
async fn an_administrator_sees_and_removes_a_suspended_address_before_clearing() {
    for selection in
        [user_methods::CredentialSelection::All, user_methods::CredentialSelection::SuspendedProfile]
    {
        let account = Account::new(Kind::AddressInProfile).await;
        let (world, ports) = (&account.world, account.world.ports());
        let (actor, name) =
            (Actor::LocalOperator(ports.consensus.node_id()), LoginName::parse("alice").unwrap());
        assert!(account.resets(Entrance::Voter, NEW).await);
        object(world).await;
        send_all(world);
        let listed = json!(user_methods::list(&ports, &name).await.unwrap());
        assert_eq!(listed["disputed_methods"], json!(["private-address"]));
        let removed = json!(user_methods::remove(&ports, &actor, &name, selection).await.unwrap());
        assert_eq!(removed["disputed_methods"], listed["disputed_methods"]);
        let is_audited =
            |event: AuditEvent| world.consensus.state().audit().any(|record| record.event == event);
        assert!(is_audited(AuditEvent::ProfileTaken(ProfileTask::Unregister)));
        assert!(!is_audited(AuditEvent::ProfileRewritten));
        assert!(letters(world).iter().any(|email| email.text.contains("Private email address")));
        user_methods::clear_objection(&ports, &actor, &name).await.unwrap();
        assert!(letters(world).iter().all(|email| email.to.as_str() != PRIVATE));
        assert!(letters(world).iter().any(|email| email.text.contains("work again")));
    }
}

#[tokio::test]
async fn a_suspended_work_address_does_not_stop_the_recovery() {
    for by_passcode in [false, true] {
        let account = Account::new(Kind::Address).await;
        let world = &account.world;
        world.directory.edit("alice", |user| user.profile = Default::default());
        world
            .set_steps(vec![Activity::AuthenticateWithMailCode(EmailCodeAuthentication::default()), reset()]);
        set_steps(
            world,
            WorkflowKind::UsePasscode,
            vec![Activity::AuthenticateWithPasscode(PasscodeAuthentication {}), reset()],
        );
        edit_policy(world, |policy| policy.safeguards.require_notification = true);
        assert!(account.resets(Entrance::Voter, NEW).await);
        object(world).await;
        send_all(world);
        if by_passcode {
            let code = passcode(world, "alice").await;
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "use-passcode", "alice").await;
            browser.post(STEP, &[("passcode", &code)]).await;
            browser.post(STEP, &[("new", "Tide-Lamp-Cork-7"), ("confirm", "Tide-Lamp-Cork-7")]).await;
        } else {
            act(&mut hilda(world).await, "/helpdesk/reset", &named(world, "alice", "1"), &[("how", "made")])
                .await;
        }
        assert_ne!(world.directory.user("alice").password, NEW, "{by_passcode}");
        assert!(letters(world).iter().all(|email| !email.to.as_str().starts_with("alice")));
    }
}

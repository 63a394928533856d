//! Offline reset at the sites: who gets a response for which computer, and that a challenge is answered once.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::daily_tasks::leader;
use crate::fakes::{Controller, SECOND, World};
use crate::helpdesk_tasks::all;
use crate::helpdesk_tasks::by_method::edit_policy;
use crate::helpdesk_tasks::{act, hilda, named};
use crate::perimeter::Wire;
use passquorum_domain::config::{ConfigChange, DirectoryEndpoint, DomainConnection};
use passquorum_domain::directory::{ComputerAccount, ComputerName, DistinguishedName, ObjectGuid};
use passquorum_domain::policy::helpdesk::HelpdeskPolicy;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::offline::CHALLENGE_LIFETIME;
use passquorum_offline::code::Challenge;
use passquorum_offline::keys::SecretKey;
use passquorum_offline::pairing::PairingKey;
use passquorum_offline::record::{self, ComputerEnrolment, EnrolledKeys};
use passquorum_sites_engine::offline::management;
use passquorum_sites_engine::offline::management::ComputerReadiness;
use uuid::Uuid;

const NEW: &str = "Correct-Horse-7";
const OLD: &str = "Alice-0ld-Secret";
const START: &str = "/self-service/start/forgot-password";

/// A realm with offline reset, in which Alice has registered.
pub(crate) async fn world() -> World {
    let world = World::new();
    world.consensus.mirror(true);
    let mut general = world.consensus.state().config().unwrap().general.clone();
    general.offline.computers = vec![DistinguishedName::parse("CN=Laptops,DC=example,DC=com").unwrap()];
    world.consensus.configure(ConfigChange::SetGeneral(general));
    allow(&world, true);
    leader(&world, 1).0.tick().await;
    register(&world.node("n1"), "alice", OLD).await;
    world
}

fn allow(world: &World, offline: bool) {
    edit_policy(world, |policy| {
        policy.helpdesk = HelpdeskPolicy { offline, ..all() };
        for activity in policy.workflows.iter_mut().flat_map(|workflow| &mut workflow.activities) {
            if let Activity::ResetPassword(reset) = activity {
                reset.offline = offline;
            }
        }
    });
}

/// Enrols the computer `LAP<number>` with the key that the realm offers.
pub(crate) fn enrol(world: &World, number: u8, edit: impl FnOnce(&mut ComputerAccount)) -> PairingKey {
    let mut guid = ObjectGuid([number; 16]);
    guid.0[0] = 0xff;
    let secret_key = SecretKey::from_bytes([number; 32]);
    let realm = world.consensus.state().offline_offer().unwrap().key;
    let keys = vec![EnrolledKeys { computer: secret_key.public_key(), realm, created_at: 1 }];
    let enrolment = Some(ComputerEnrolment { keys, client: "linux 1".into(), last_seen: u64::MAX });
    let name = ComputerName::parse(&format!("LAP{number}")).unwrap();
    let mut computer = ComputerAccount { guid, name, is_disabled: false, is_member: true, enrolment };
    edit(&mut computer);
    world.directory.computers.lock().unwrap().insert(computer.name.clone(), computer);
    PairingKey::for_computer(Uuid::from_bytes_le(guid.0), &secret_key, &realm).unwrap()
}

/// What the computer expects for Alice.
pub(crate) fn expected(world: &World, pairing: &PairingKey, challenge: Challenge, password: &str) -> String {
    let user = Uuid::from_bytes_le(world.directory.user("alice").record.user.guid.0);
    pairing.derive_response(challenge, user, password).unwrap().to_string()
}

fn response(page: &Page) -> Option<String> {
    Some(page.html.split_once("data-code=\"")?.1.split_once('"')?.0.to_owned())
}

/// Alice at the page for her new password.
struct Phone {
    browser: Browser,
    computer: String,
    challenge: String,
}

impl Phone {
    async fn at(node: axum::Router, computer: &str, challenge: Challenge) -> Self {
        let mut browser = Browser::new(node);
        let page = browser.get(&record::challenge_url("", computer, challenge)).await;
        assert!(page.html.contains(&format!("value=\"{}\"", challenge.to_compact_string())), "{}", page.html);
        let typed = challenge.to_string().to_lowercase();
        browser.post(START, &[("name", "alice"), ("computer", computer), ("challenge", &typed)]).await;
        let page = browser.post(STEP, &ANSWERS).await;
        assert_eq!(page.heading(), "Choose a new password", "{}", page.html);
        Self { browser, computer: computer.to_owned(), challenge: typed }
    }

    async fn set(&mut self, new: &str) -> Page {
        let fields =
            [("new", new), ("confirm", new), ("computer", &self.computer), ("challenge", &self.challenge)];
        self.browser.post(STEP, &fields).await
    }

    fn twin(&self) -> Self {
        Self {
            browser: self.browser.clone(),
            computer: self.computer.clone(),
            challenge: self.challenge.clone(),
        }
    }
}

async fn is_refused(world: &World, computer: &str, challenge: Challenge, text: &str) {
    let before = world.directory.user("alice").password;
    let page = Phone::at(world.node("n2"), computer, challenge).await.set("Another-Horse-8").await;
    assert!(page.html.contains(text) && response(&page).is_none(), "{text}: {}", page.html);
    assert_eq!(world.directory.user("alice").password, before, "{text}");
    assert_eq!(world.consensus.state().audit().last().unwrap().event, AuditEvent::ChallengeRefused);
}

#[tokio::test]
async fn response_via_dmz_is_bound_to_its_run() {
    let world = world().await;
    let laptop = enrol(&world, 1, |_| {});
    let challenge = laptop.derive_challenge(1);
    let mut phone = Phone::at(world.dmz_router(Wire::to(&world)), "lap1.example.com", challenge).await;
    let mut lost = phone.twin();
    let mut other = phone.twin();
    let page = phone.set(NEW).await;
    let right = Some(expected(&world, &laptop, challenge, NEW));
    assert_eq!(response(&page), right, "{}", page.html);
    assert_eq!(response(&phone.browser.get(STEP).await), right, "a reload shows it again");
    let changes = world.directory.changes.lock().unwrap().len();
    assert_eq!(response(&lost.set(NEW).await), right, "the answer to the form was lost");
    assert!(other.set("Another-Horse-8").await.html.contains("answered before"));
    other.challenge.clear();
    assert!(
        other.set("Another-Horse-8").await.html.contains("answered before"),
        "its response would be wrong"
    );
    is_refused(&world, "LAP1", challenge, "answered before").await;
    let same = Phone::at(world.node("n1"), "LAP1", challenge).await.set(NEW).await;
    assert!(same.html.contains("answered before"), "another run, even with the same password");
    assert_eq!(world.directory.changes.lock().unwrap().len(), changes);
    assert_eq!(world.directory.user("alice").password, NEW);
}

#[tokio::test]
async fn a_password_that_the_directory_has_not_surely_taken_gets_no_response_and_leaves_the_challenge_open() {
    let world = world().await;
    let laptop = enrol(&world, 1, |_| {});
    for controller in [Controller::Remembers, Controller::Mute, Controller::Up] {
        let mut phone = Phone::at(world.node("n1"), "LAP1", laptop.derive_challenge(1)).await;
        world.directory.set_controller(controller);
        assert_eq!(response(&phone.set(NEW).await).is_some(), controller == Controller::Up, "{controller:?}");
        world.directory.set_controller(Controller::Up);
    }
}

#[tokio::test]
async fn challenge_is_validated_before_setting_the_password() {
    let world = world().await;
    let challenge = enrol(&world, 1, |_| {}).derive_challenge(1);
    enrol(&world, 2, |_| {});
    let outside = enrol(&world, 3, |computer| computer.is_member = false).derive_challenge(1);
    let disabled = enrol(&world, 4, |computer| computer.is_disabled = true).derive_challenge(1);
    enrol(&world, 5, |computer| computer.enrolment = None);
    is_refused(&world, "LAP2", challenge, "does not come from this computer").await;
    for (name, challenge) in [("LAP3", outside), ("LAP4", disabled), ("NOWHERE", challenge)] {
        is_refused(&world, name, challenge, "No computer with this name").await;
    }
    is_refused(&world, "LAP5", challenge, "has not enrolled").await;
    let name = ComputerName::parse("LAP1").unwrap();
    management::set_revoked(&world.ports(), Actor::Realm, &name, true).await.unwrap();
    is_refused(&world, "LAP1", challenge, "has revoked").await;
    let listed = management::list_computers(&world.ports()).await.unwrap();
    let readiness: Vec<_> = listed.iter().map(|one| one.readiness).collect();
    assert_eq!(
        readiness,
        [
            ComputerReadiness::Revoked,
            ComputerReadiness::Ready,
            ComputerReadiness::NotInGroups,
            ComputerReadiness::Disabled
        ]
    );
    management::set_revoked(&world.ports(), Actor::Realm, &name, false).await.unwrap();
    let mut phone = Phone::at(world.node("n1"), "LAP1", challenge).await;
    world.directory.edit("alice", |user| user.record.status.expired = true);
    assert!(phone.set(NEW).await.html.contains("This task has ended, because your"));
    world.directory.edit("alice", |user| user.record.status.expired = false);
    let mut phone = Phone::at(world.node("n1"), "LAP1", challenge).await;
    assert!(response(&phone.set(NEW).await).is_some());
}

#[tokio::test]
async fn a_user_of_another_domain_than_the_computers_gets_no_response() {
    let world = world().await;
    let challenge = enrol(&world, 1, |_| {}).derive_challenge(1);
    let mut config = (**world.consensus.state().config().unwrap()).clone();
    let other = DomainConnection {
        id: SECOND,
        alias: "OTHER".into(),
        endpoint: DirectoryEndpoint::Embedded,
        ..config.connections[0].clone()
    };
    config.connections.push(other);
    config.general.mirror.as_mut().unwrap().connection = SECOND;
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
    *world.second.computers.lock().unwrap() = world.directory.computers.lock().unwrap().clone();
    is_refused(&world, "LAP1", challenge, "not available for your account").await;
}

#[tokio::test]
async fn the_first_page_names_typing_errors_and_reveals_nothing_about_computers() {
    let world = world().await;
    let challenge = enrol(&world, 1, |_| {}).derive_challenge(1).to_string();
    let mut browser = Browser::new(world.node("n1"));
    assert!(browser.get("/self-service/").await.html.contains(record::PAGE_PATH));
    for (computer, challenge, text) in [
        ("LAP1", "00000-00001", "typing error"),
        ("LAP1", "", "the 10 letters"),
        ("\"><b>", challenge.as_str(), "as the computer shows it"),
        ("NOWHERE", challenge.as_str(), "Answer your security questions"),
    ] {
        browser.get(record::PAGE_PATH).await;
        let page =
            browser.post(START, &[("name", "alice"), ("computer", computer), ("challenge", challenge)]).await;
        assert!(page.html.contains(text) && !page.html.contains("<b>"), "{text}: {}", page.html);
    }
}

#[tokio::test]
async fn without_the_policys_consent_or_a_challenge_the_password_is_set_without_a_response() {
    let world = world().await;
    let challenge = enrol(&world, 1, |_| {}).derive_challenge(1);
    let mut phone = Phone::at(world.node("n1"), "LAP1", challenge).await;
    phone.challenge.clear();
    assert_eq!(phone.set(NEW).await.heading(), "Your password has been changed");
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    assert!(!browser.post(STEP, &ANSWERS).await.html.contains("name=\"challenge\""));
    allow(&world, false);
    let mut phone = Phone::at(world.node("n1"), "LAP1", challenge).await;
    assert!(phone.browser.get(STEP).await.html.contains("not available for your account"));
    assert_eq!(phone.set("Another-Horse-8").await.heading(), "Your password has been changed");
    let typed = [("how", "made"), ("computer", "LAP1"), ("challenge", &challenge.to_string())];
    let page = act(&mut hilda(&world).await, "/helpdesk/reset", &named(&world, "alice", "1"), &typed).await;
    assert_eq!((page.status.as_u16(), world.consensus.state().offline().answered_count()), (403, 0));
}

#[tokio::test]
async fn an_older_key_serves_until_it_is_retired() {
    let world = world().await;
    let ports = world.ports();
    let laptop = enrol(&world, 1, |_| {});
    let older = world.consensus.state().offline().offered_key().unwrap().fingerprint();
    assert!(management::retire_key(&ports, Actor::Realm, &older).await.is_err(), "the realm still offers it");
    management::rotate_key(&ports, Actor::Realm).await.unwrap();
    assert_eq!(management::list_computers(&ports).await.unwrap()[0].readiness, ComputerReadiness::OlderKey);
    assert!(
        response(&Phone::at(world.node("n1"), "LAP1", laptop.derive_challenge(1)).await.set(NEW).await)
            .is_some()
    );
    management::retire_key(&ports, Actor::Realm, &older).await.unwrap();
    assert_eq!(world.consensus.state().offline().answered_count(), 0);
    is_refused(&world, "LAP1", laptop.derive_challenge(1), "restored from an older backup").await;
    let renewed = enrol(&world, 1, |_| {}).derive_challenge(1);
    assert!(
        response(&Phone::at(world.node("n1"), "LAP1", renewed).await.set("Third-Horse-9").await).is_some()
    );
}

#[tokio::test]
async fn a_restored_realm_answers_nothing_until_every_earlier_challenge_has_expired() {
    let world = world().await;
    let challenge = enrol(&world, 1, |_| {}).derive_challenge(1);
    let before = world.consensus.state().offline_offer();
    world.consensus.begin_epoch(9);
    assert_eq!(world.consensus.state().offline_offer(), None, "the key may have been retired since");
    leader(&world, 2).0.tick().await;
    assert!(world.consensus.state().offline_offer().is_some_and(|offer| Some(offer) != before));
    is_refused(&world, "LAP1", challenge, "just restored from a backup").await;
    world.clock.forward(CHALLENGE_LIFETIME);
    assert!(response(&Phone::at(world.node("n1"), "LAP1", challenge).await.set(NEW).await).is_some());
}

#[tokio::test]
async fn an_operator_gets_the_response_for_a_callers_computer() {
    let world = world().await;
    let laptop = enrol(&world, 1, |_| {});
    let mut hilda = hilda(&world).await;
    let mut reset = async |once, how, challenge: Challenge| {
        let challenge = challenge.to_string();
        let new = if how == "typed" { NEW } else { "" };
        let typed =
            [("how", how), ("new", new), ("confirm", new), ("computer", "lap1"), ("challenge", &challenge)];
        act(&mut hilda, "/helpdesk/reset", &named(&world, "alice", once), &typed).await
    };
    let right = Some(expected(&world, &laptop, laptop.derive_challenge(1), NEW));
    for _ in 0..2 {
        assert_eq!(response(&reset("1", "typed", laptop.derive_challenge(1)).await), right);
    }
    let page = reset("2", "made", laptop.derive_challenge(1)).await;
    assert!(page.html.contains("answered before") && world.directory.user("alice").password == NEW);
    assert!(
        page.html.contains(&laptop.derive_challenge(1).to_string()),
        "the form keeps what the caller read out"
    );
    let page = reset("3", "made", laptop.derive_challenge(2)).await;
    let made = world.directory.user("alice").password;
    assert_eq!(response(&page), Some(expected(&world, &laptop, laptop.derive_challenge(2), &made)));
}

//! What happens to a person between a grant and its use.

use super::rows::{Grant, Issuer, Row};
use super::scene::{LOCKOUT_DURATION, OBJECTION_PATH, Person, Scene, assert_ok, json_of};
use super::sessions::{Session, StaffEntrance};
use crate::breach;
use crate::browser::{Browser, STEP, start};
use crate::factors::{add_codes, press};
use crate::fakes::Controller;
use crate::helpdesk_tasks::by_method::subject;
use crate::sign_in::second_factor::group;
use crate::staff::{location, sign_in};
use passquorum_domain::authentication::credential::CredentialKind::{self, App, RecoveryCodes};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Span;
use serde_json::json;

/// Longer than a node caches what the directory said about a session.
const PAUSE: Span = Span::seconds(31);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Event {
    Nothing,
    UsedMethodRemoved,
    OtherMethodRemoved,
    OwnRemoval,
    Objection,
    LockByStaff,
    Unregistering,
    DisabledAccount,
    LostRole,
    PasswordSetInDirectory,
    AllMethodsRemoved,
    SignOut,
    OwnReplacement,
    WrongGuesses,
    DirectoryOutage,
    OwnPasswordChange,
}

impl Event {
    pub(super) const LOSSES_OF_TRUST: [Self; 10] = [
        Self::UsedMethodRemoved,
        Self::OtherMethodRemoved,
        Self::OwnRemoval,
        Self::Objection,
        Self::LockByStaff,
        Self::Unregistering,
        Self::DisabledAccount,
        Self::LostRole,
        Self::PasswordSetInDirectory,
        Self::AllMethodsRemoved,
    ];
    pub(super) const HARMLESS: [Self; 5] = [
        Self::SignOut,
        Self::OwnReplacement,
        Self::WrongGuesses,
        Self::DirectoryOutage,
        Self::OwnPasswordChange,
    ];

    /// Scripts outlive the administrator who made their token.
    pub(super) fn ends(self, row: Row, person: Person) -> bool {
        match (row, person) {
            (Row::OlderToken, _) => false,
            (Row::Token | Row::ByToken(_), Person::Administrator) => self == Self::Objection,
            _ => Self::LOSSES_OF_TRUST.contains(&self),
        }
    }

    pub(super) fn applies_to(self, row: Row, person: Person) -> bool {
        match self {
            // These happen to nobody in particular, so a row has them once.
            Self::Nothing | Self::DirectoryOutage => person == row.owner(),
            // Whoever gets an approval, a passcode or a link has shown no method.
            Self::UsedMethodRemoved | Self::OwnRemoval => row.rests_on_method_of(person),
            // Only an account without methods gets a link.
            Self::OtherMethodRemoved | Self::OwnReplacement => person != Person::NewEmployee,
            // Ordinary users have no role.
            Self::LostRole => !matches!(person, Person::User | Person::NewEmployee),
            // Only an approved passcode has to outlast a new password.
            Self::OwnPasswordChange => {
                person == Person::User && matches!(row, Row::Passcode(Issuer::ApprovedOperator, _))
            }
            // An operator may set the caller's password before the next task.
            Self::PasswordSetInDirectory => person != Person::User || matches!(row, Row::Run(_)),
            // For the others this is the removal of a method.
            Self::AllMethodsRemoved => person == Person::NewEmployee,
            Self::Objection
            | Self::LockByStaff
            | Self::Unregistering
            | Self::DisabledAccount
            | Self::SignOut
            | Self::WrongGuesses => true,
        }
    }

    /// Returns whether the grant works after the event.
    pub(super) async fn play(self, scene: &Scene, person: Person, mut grant: Grant) -> bool {
        grant.connect(scene);
        self.happen(scene, person, &mut grant).await;
        scene.world.clock.forward(PAUSE);
        let needs_session = matches!(grant.row, Row::Verification(_) | Row::Call(_) | Row::Approval(..));
        let can_sign_in = !matches!(self, Self::DisabledAccount | Self::LostRole);
        if person == Person::Operator && needs_session && can_sign_in {
            if self == Self::Unregistering {
                register_again(scene, person).await;
            }
            grant.session(person).renew(scene).await;
        }
        let works = grant.clone().works(scene).await;
        // These must have ended the grant, and not only have refused it.
        match self {
            Self::LockByStaff if !works => {
                run_bulk_task(scene, person, &[("lock", "unlock")]).await;
                assert!(!is_locked(scene, person));
            }
            Self::DisabledAccount if !works && grant.row.is_shown_despite_disabled(person) => {
                scene.world.directory.edit(person.account(), |user| user.record.status.disabled = false);
                scene.world.clock.forward(PAUSE);
            }
            _ => return works,
        }
        grant.works(scene).await
    }

    async fn happen(self, scene: &Scene, person: Person, grant: &mut Grant) {
        let directory = &scene.world.directory;
        let account = person.account();
        match self {
            Self::Nothing => {}
            Self::UsedMethodRemoved => remove_method(scene, person, RecoveryCodes).await,
            Self::OtherMethodRemoved => remove_method(scene, person, App).await,
            Self::OwnRemoval => {
                let button = format!("remove-{}", scene.credentials(person, RecoveryCodes)[0]);
                press(&mut confirm_by_app(scene, person).await, &button).await;
                assert_eq!(scene.credentials(person, RecoveryCodes), []);
            }
            Self::Objection => {
                let mut browser = scene.browser();
                browser.get(OBJECTION_PATH).await;
                assert_ok(browser.submit(OBJECTION_PATH, &[("link", &scene.objection_links[&person])]).await);
            }
            Self::LockByStaff => {
                run_bulk_task(scene, person, &[("lock", "lock"), ("lock_for", "2 days")]).await;
                assert!(is_locked(scene, person));
            }
            // The API skips a user who has registered nothing.
            Self::Unregistering if person == Person::NewEmployee => {
                run_bulk_task(scene, person, &[("unregister", "on")]).await;
            }
            Self::Unregistering => {
                scene
                    .api("profiles/unregister", json!({ "domain": "EXAMPLE", "who": { "users": [account] } }))
                    .await;
                assert_eq!(scene.credentials(person, RecoveryCodes), []);
            }
            Self::DisabledAccount => directory.edit(account, |user| user.record.status.disabled = true),
            Self::LostRole if person == Person::Manager => scene.set_manager(Person::SecondAdministrator),
            Self::LostRole => directory.edit(account, |user| user.groups = vec![group("Staff").group]),
            Self::PasswordSetInDirectory => {
                let now = scene.world.clock.now();
                directory.edit(account, |user| user.record.password_set = Some(now));
            }
            Self::AllMethodsRemoved => {
                assert_ok(scene.api("methods/remove", json!({ "name": account, "all": true })).await);
            }
            Self::SignOut => sign_out(scene, person, grant).await,
            Self::OwnReplacement => drop(add_codes(&mut confirm_by_app(scene, person).await).await),
            Self::WrongGuesses => guess_until_locked(scene, person, grant.row).await,
            Self::DirectoryOutage => {
                directory.set_controller(Controller::Down);
                grant.works(scene).await;
                directory.set_controller(Controller::Up);
            }
            Self::OwnPasswordChange => scene.change_password(person, "Tide-Lamp-Cork-7").await,
        }
    }
}

async fn remove_method(scene: &Scene, person: Person, kind: CredentialKind) {
    let body = json!({ "name": person.account(), "id": scene.credentials(person, kind)[0] });
    assert_ok(scene.api("methods/remove", body).await);
}

async fn confirm_by_app(scene: &Scene, person: Person) -> Browser {
    let mut browser = scene.open_methods(person).await;
    press(&mut browser, "confirm-app").await;
    assert_ok(browser.post(STEP, &[("code", &scene.app_code(person))]).await);
    browser
}

async fn register_again(scene: &Scene, person: Person) {
    let response =
        json_of(&assert_ok(scene.api("methods/passcode", json!({ "name": person.account() })).await));
    scene.register_at_sign_in(person, response["passcode"].as_str().unwrap()).await;
}

async fn run_bulk_task(scene: &Scene, person: Person, measures: &[(&str, &str)]) {
    let mut session = Session::open(scene, Person::SecondAdministrator, StaffEntrance::Admin).await;
    breach::request(&mut session.browser, &[measures, &[("users", person.account())]].concat()).await;
    breach::work_off(&scene.world, 1).await;
}

fn is_locked(scene: &Scene, person: Person) -> bool {
    let subject = subject(&scene.world, person.account());
    scene.world.consensus.state().latest_lock_end(subject, scene.world.clock.now()).is_some()
}

/// Staff leave the session in which they gave the grant, or another one if that is under test. Others leave a second task.
async fn sign_out(scene: &Scene, person: Person, grant: &mut Grant) {
    match grant.sessions.get_mut(&person) {
        Some(session) if matches!(grant.row, Row::Session(_)) => {
            Session::open(scene, person, session.entrance).await.sign_out(scene).await;
        }
        Some(session) => session.sign_out(scene).await,
        None => drop(scene.open_methods(person).await.get("/self-service/?cancel").await),
    }
}

/// Locks self-service and the sign-in of staff, and waits for the end of each lock that would refuse the use.
async fn guess_until_locked(scene: &Scene, person: Person, row: Row) {
    let mut browser = scene.browser();
    start(&mut browser, "register", person.account()).await;
    for _ in 0..5 {
        browser.post(STEP, &[("password", "A-Wrong-Guess")]).await;
    }
    assert!(is_locked(scene, person));
    if let Some(entrance) = StaffEntrance::of(person) {
        for _ in 0..5 {
            sign_in(&mut browser, entrance.site(), person.account(), "A-Wrong-Guess").await;
        }
        let page = sign_in(&mut browser, entrance.site(), person.account(), &scene.password(person)).await;
        assert!(!location(&page).ends_with("/factor"), "the sign-in is not locked");
    }
    if person == row.owner() {
        scene.world.clock.forward(if row == Row::PasscodeAtSignIn {
            Span::minutes(15)
        } else {
            LOCKOUT_DURATION
        });
    }
}

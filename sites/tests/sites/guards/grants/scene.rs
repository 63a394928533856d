//! The realm and the people with which every cell begins.
//!
//! Everybody but the new employee has recovery codes and an app, both eight days old. Grants rest on the codes. The app is for
//! whatever a person does afterwards.

use super::rows::FACTOR_PATH;
use super::tokens;
use crate::browser::{Browser, Page, STEP, start};
use crate::daily_tasks::{hire, send_all};
use crate::factors::{add_app, add_codes, reset};
use crate::factors::{code, shown};
use crate::fakes::{FakeUser, World};
use crate::guards::{edit_policy, set_steps};
use crate::helpdesk_tasks::by_method::{by_factors, next_code, subject, take_methods};
use crate::notify::{enable_email, letters};
use crate::sign_in::second_factor::{configure, group};
use crate::staff::sign_in;
use axum::Router;
use axum::body::Body;
use http::Request;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::ports::{Clock as _, Vault as _};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::types::ids::{ApiTokenId, CredentialId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_factors::totp::TotpKey;
use passquorum_sites::PeerAddress;
use serde_json::Value;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use uuid::Uuid;

pub(super) const OBJECTION_PATH: &str = "/self-service/not-me";
/// Shorter than the life of any grant.
pub(super) const LOCKOUT_DURATION: Span = Span::minutes(1);
const TOKEN_ID: ApiTokenId = ApiTokenId(Uuid::from_u128(7));

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Person {
    User,
    NewEmployee,
    Manager,
    Operator,
    SecondOperator,
    Administrator,
    /// Starts the bulk tasks, and has no part in any grant.
    SecondAdministrator,
}

impl Person {
    const ALL: [Self; 7] = [
        Self::User,
        Self::NewEmployee,
        Self::Manager,
        Self::Operator,
        Self::SecondOperator,
        Self::Administrator,
        Self::SecondAdministrator,
    ];

    pub(super) fn account(self) -> &'static str {
        match self {
            Self::User => "alice",
            Self::NewEmployee => "nina",
            Self::Manager => "bob",
            Self::Operator => "hilda",
            Self::SecondOperator => "olga",
            Self::Administrator => "root",
            Self::SecondAdministrator => "adam",
        }
    }

    fn role_group(self) -> Option<&'static str> {
        match self {
            Self::User | Self::NewEmployee | Self::Manager => None,
            Self::Operator | Self::SecondOperator => Some("PQ Helpdesk"),
            Self::Administrator | Self::SecondAdministrator => Some("PQ Admins"),
        }
    }
}

#[derive(Clone)]
struct Methods {
    app: Rc<TotpKey>,
    codes: Vec<String>,
}

pub(super) struct Scene {
    pub(super) world: World,
    pub(super) node: Router,
    /// From the notice of a password change, which involved no method.
    pub(super) objection_links: BTreeMap<Person, String>,
    pub(super) older_token: String,
    methods: RefCell<BTreeMap<Person, Methods>>,
}

pub(super) struct Snapshot {
    state: RealmState,
    users: Vec<FakeUser>,
    methods: BTreeMap<Person, Methods>,
    at: Timestamp,
}

impl Scene {
    pub(super) async fn new() -> Self {
        let world = realm();
        let node = world.node("n1");
        let mut scene = Self {
            world,
            node,
            objection_links: BTreeMap::new(),
            older_token: String::new(),
            methods: RefCell::default(),
        };
        for person in Person::ALL.into_iter().filter(|person| *person != Person::NewEmployee) {
            scene.register(person, &mut scene.open_methods(person).await).await;
        }
        scene.older_token = tokens::create_as_administrator(&scene).await;
        scene.world.clock.forward(Span::days(8));
        enable_email(&scene.world, NoticeRecipients { user: true, administrators: false });
        edit_policy(&scene.world, |policy| {
            policy.safeguards.objection_link = true;
            policy.first_password.enabled = true;
            policy.helpdesk.tasks.insert(HelpdeskTask::SendFirstPasswordLink);
        });
        for person in Person::ALL {
            scene.change_password(person, "Tulip-Harbour-71").await;
            let link = scene.emailed_line(OBJECTION_PATH);
            scene.objection_links.insert(person, link);
            send_all(&scene.world);
        }
        configure(&scene.world, |factors| {
            factors.staff.second_factor_roles = [StaffRole::Full, StaffRole::Helpdesk].into();
            factors.staff.second_factors = vec![Factor::App, Factor::RecoveryCode];
        });
        scene.world.clock.forward(Span::hours(2));
        scene
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot {
            state: self.world.consensus.state(),
            users: Person::ALL.map(|person| self.world.directory.user(person.account())).into(),
            methods: self.methods.borrow().clone(),
            at: self.world.clock.now(),
        }
    }

    /// Goes back to a second after the snapshot, with a node that has cached nothing.
    pub(super) fn restore(&mut self, snapshot: &Snapshot) {
        let world = &self.world;
        world.consensus.set_state(snapshot.state.clone());
        snapshot.users.iter().for_each(|user| world.directory.add(user.clone()));
        world.clock.back(world.clock.now().since(snapshot.at));
        world.clock.forward(Span::seconds(1));
        self.set_manager(Person::Manager);
        self.methods.replace(snapshot.methods.clone());
        self.node = world.node("n1");
    }

    pub(super) fn set_manager(&self, manager: Person) {
        let attribute = (Person::User.account().into(), "manager".into());
        self.world.directory.details.lock().unwrap().insert(attribute, manager.account().into());
    }

    pub(super) fn browser(&self) -> Browser {
        Browser::new(self.node.clone())
    }

    pub(super) async fn api(&self, path: &str, body: Value) -> Page {
        self.api_with(&format!("pqa1.{TOKEN_ID}.secret"), path, body).await
    }

    pub(super) async fn api_with(&self, token: &str, path: &str, body: Value) -> Page {
        let request = Request::post(format!("/api/v1/{path}"))
            .header("authorization", format!("Bearer {token}"))
            .extension(PeerAddress([192, 0, 2, 7].into()));
        self.browser().send(request.body(Body::from(body.to_string())).unwrap()).await
    }

    pub(super) fn password(&self, person: Person) -> String {
        self.world.directory.user(person.account()).password
    }

    pub(super) fn recovery_code(&self, person: Person) -> String {
        self.methods.borrow_mut().get_mut(&person).unwrap().codes.pop().unwrap()
    }

    pub(super) fn app_code(&self, person: Person) -> String {
        next_code(&self.world, &self.methods.borrow()[&person].app)
    }

    pub(super) fn credentials(&self, person: Person, kind: CredentialKind) -> Vec<CredentialId> {
        let state = self.world.consensus.state();
        let all = state.credentials(subject(&self.world, person.account()));
        all.filter(|credential| credential.kind == kind).map(|credential| credential.id).collect()
    }

    pub(super) fn emailed_line(&self, path: &str) -> String {
        let emails = letters(&self.world);
        emails
            .iter()
            .flat_map(|email| email.text.lines())
            .find(|line| line.contains(path))
            .unwrap()
            .to_owned()
    }

    pub(super) async fn open_methods(&self, person: Person) -> Browser {
        let mut browser = self.browser();
        start(&mut browser, "register", person.account()).await;
        assert_ok(browser.post(STEP, &[("password", &self.password(person))]).await);
        browser
    }

    pub(super) async fn register(&self, person: Person, browser: &mut Browser) {
        let app = Rc::new(add_app(&self.world, browser, 0).await);
        let codes = add_codes(browser).await;
        self.methods.borrow_mut().insert(person, Methods { app, codes });
    }

    pub(super) async fn register_at_sign_in(&self, person: Person, passcode: &str) {
        let mut browser = self.browser();
        sign_in(&mut browser, "helpdesk", person.account(), &self.password(person)).await;
        browser.get(FACTOR_PATH).await;
        let page = browser.post(FACTOR_PATH, &[("passcode", passcode)]).await;
        let app = Rc::new(TotpKey::parse(shown(&page)).unwrap());
        let page = browser.post(FACTOR_PATH, &[("code", &code(&self.world, &app, 0))]).await;
        let codes = shown(&page).lines().map(str::to_owned).collect();
        self.methods.borrow_mut().insert(person, Methods { app, codes });
        self.world.clock.forward(Span::seconds(30));
    }

    pub(super) async fn change_password(&self, person: Person, new: &str) {
        let mut browser = self.browser();
        start(&mut browser, "change-password", person.account()).await;
        let page =
            browser.post(STEP, &[("current", &self.password(person)), ("new", new), ("confirm", new)]).await;
        assert_eq!(self.password(person), new, "{}", page.html);
        let now = self.world.clock.now();
        self.world.directory.edit(person.account(), |user| user.record.password_set = Some(now));
    }
}

fn realm() -> World {
    let world = World::new();

    hire(
        &world,
        [Person::NewEmployee, Person::SecondAdministrator].map(|person| person.account().to_owned()),
    );
    for person in Person::ALL {
        let account = person.account();
        world.directory.edit(account, |user| {
            user.record.dn =
                DistinguishedName::parse(&format!("CN={account},OU=Users,DC=example,DC=com")).unwrap();
            user.record.upn = Some(format!("{account}@example.com"));
            user.record.email = Some(format!("{account}@corp.example"));
            user.groups =
                person.role_group().into_iter().chain(["Staff"]).map(|name| group(name).group).collect();
        });
    }
    crate::helpdesk_tasks::configure(&world, by_factors());
    take_methods(&world, 1);
    edit_policy(&world, |policy| {
        policy.lockout.duration = LOCKOUT_DURATION;
        policy.lockout.reset_after = LOCKOUT_DURATION;
    });
    world.set_steps(vec![AuthenticationMethod::Factor(Factor::RecoveryCode).to_activity(), reset()]);
    let passcode = Activity::AuthenticateWithPasscode(PasscodeAuthentication {});
    let methods =
        Activity::RegisterMethods(RegisterMethods { min_count: 0, ..RegisterMethods::with_defaults() });
    set_steps(&world, WorkflowKind::UsePasscode, vec![passcode, methods, reset()]);
    let token = ApiToken {
        id: TOKEN_ID,
        secret: world.vault.keyed_hash(KeyPurpose::Token, b"secret").unwrap(),
        name: "test".into(),
        scopes: ApiScope::ALL.into_iter().collect(),
        expires_at: None,
    };
    world.consensus.apply(Action::CreateApiToken(token)).unwrap();
    world
}

#[track_caller]
pub(super) fn assert_ok(page: Page) -> Page {
    assert!(page.status.is_success(), "{}: {}", page.status, page.html);
    page
}

pub(super) fn json_of(page: &Page) -> Value {
    serde_json::from_str(&page.html).unwrap()
}

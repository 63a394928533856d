//! How each grant comes about, whom it involves, and how it is used.

use super::scene::{Person, Scene, assert_ok, json_of};
use super::sessions::{Session, StaffEntrance};
use super::tokens::{self, TokenUse};
use crate::browser::{Browser, Page, STEP, start};
use crate::factors::{between, code, press, shown};
use crate::guards::{NEW, edit_policy};
use crate::helpdesk_tasks::{act, named};
use crate::method_list::first_password::link_in;
use crate::perimeter::Wire;
use crate::staff::sign_in;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::ports::Clock as _;
use passquorum_factors::totp::TotpKey;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const CALL_PATH: &str = "/self-service/call";
const LINK_PATH: &str = "/self-service/first-password";
pub(super) const FACTOR_PATH: &str = "/helpdesk/sign-in/factor";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Entrance {
    Voter,
    Dmz,
    Api,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Approver {
    Operator,
    Administrator,
    Manager,
}

impl Approver {
    fn person(self) -> Person {
        match self {
            Self::Operator => Person::SecondOperator,
            Self::Administrator => Person::Administrator,
            Self::Manager => Person::Manager,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Issuer {
    Operator,
    ApprovedOperator,
    Administrator,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Row {
    Run(Entrance),
    RunByPasscode,
    Session(StaffEntrance),
    Verification(StaffEntrance),
    /// The operator's side of a confirmed number.
    Call(StaffEntrance),
    /// The caller's side, after the operator has allowed a new password.
    CallersBrowser,
    Approval(Approver, StaffEntrance),
    Passcode(Issuer, Entrance),
    /// An administrator's passcode, with which an operator registers an app.
    PasscodeAtSignIn,
    /// The same sign-in after its passcode.
    Registration,
    Link,
    /// An administrator made it after the notice to which they can object.
    Token,
    /// One from before the disputed period.
    OlderToken,
    /// What such a token has made. The token itself is revoked by then.
    ByToken(TokenUse),
}

impl Row {
    /// The owner of the account comes first.
    pub(super) fn people(self) -> Vec<Person> {
        use Person::{Administrator, NewEmployee, Operator, SecondOperator, User};
        match self {
            Self::Run(_) => vec![User],
            Self::Session(StaffEntrance::Admin) => vec![Administrator],
            Self::Session(_) => vec![Operator],
            Self::RunByPasscode
            | Self::Verification(_)
            | Self::Call(_)
            | Self::CallersBrowser
            | Self::Passcode(Issuer::Operator, _) => vec![User, Operator],
            Self::Approval(approver, _) => vec![User, Operator, approver.person()],
            Self::Passcode(Issuer::ApprovedOperator, _) => vec![User, Operator, SecondOperator],
            Self::Passcode(Issuer::Administrator, _) | Self::ByToken(TokenUse::Passcode | TokenUse::Run) => {
                vec![User, Administrator]
            }
            Self::PasscodeAtSignIn | Self::Registration => vec![Operator, Administrator],
            Self::Token | Self::OlderToken | Self::ByToken(TokenUse::Token) => vec![Administrator],
            Self::ByToken(TokenUse::Link) => vec![NewEmployee, Administrator],
            Self::Link => vec![NewEmployee, Operator],
        }
    }

    pub(super) fn owner(self) -> Person {
        self.people()[0]
    }

    pub(super) fn rests_on_method_of(self, person: Person) -> bool {
        match self {
            Self::Run(_)
            | Self::Session(_)
            | Self::Verification(_)
            | Self::Call(_)
            | Self::CallersBrowser
            | Self::Token
            | Self::OlderToken => true,
            Self::RunByPasscode
            | Self::Approval(..)
            | Self::Passcode(..)
            | Self::PasscodeAtSignIn
            | Self::Registration
            | Self::ByToken(_)
            | Self::Link => person != self.owner(),
        }
    }

    /// A disabled operator fails at the password, before the realm sees their passcode.
    pub(super) fn is_shown_despite_disabled(self, person: Person) -> bool {
        (self, person) != (Self::PasscodeAtSignIn, Person::Operator)
    }

    pub(super) async fn grant(self, scene: &Scene) -> Grant {
        let mut grant = Grant { row: self, sessions: BTreeMap::new(), run: None, secret: String::new() };
        match self {
            Self::Run(entrance) => {
                let mut run = Run::start(scene, entrance, "forgot-password").await;
                assert_ok(run.submit(scene, &[("code", &scene.recovery_code(Person::User))]).await);
                grant.run = Some(run);
            }
            Self::RunByPasscode => {
                grant.issue_passcode(scene, Issuer::Operator).await;
                grant.run = Some(Run::by_passcode(scene, Entrance::Voter, &grant.secret).await);
            }
            Self::Session(entrance) => {
                grant.sign_in(scene, self.owner(), entrance).await;
            }
            Self::Verification(entrance) => {
                grant.sign_in(scene, Person::Operator, entrance).await.verify_by_code(scene).await;
            }
            Self::Call(entrance) => drop(grant.confirm_call(scene, entrance).await),
            Self::CallersBrowser => {
                let mut browser = grant.confirm_call(scene, StaffEntrance::Helpdesk).await;
                assert_ok(grant.session(Person::Operator).reset_password(scene).await);
                assert_ok(browser.post(STEP, &[]).await);
                grant.run = Some(Run { entrance: Entrance::Voter, browser, api_run: Value::Null });
            }
            Self::Approval(approver, entrance) => {
                grant.obtain_approval(scene, approver, entrance, HelpdeskTask::ResetPassword).await;
            }
            Self::Passcode(issuer, _) => grant.issue_passcode(scene, issuer).await,
            Self::PasscodeAtSignIn => grant.issue_passcode(scene, Issuer::Administrator).await,
            Self::Registration => {
                grant.issue_passcode(scene, Issuer::Administrator).await;
                assert!(grant.begin_registration(scene).await);
            }
            Self::Link => grant.send_link(scene).await,
            Self::Token => grant.secret = tokens::create_as_administrator(scene).await,
            Self::OlderToken => grant.secret.clone_from(&scene.older_token),
            Self::ByToken(usage) => {
                grant.secret = usage.make(scene).await;
                if usage == TokenUse::Run {
                    grant.run = Some(Run::by_passcode(scene, Entrance::Voter, &grant.secret).await);
                }
            }
        }
        grant
    }
}

/// A task of the user, in a browser or through a program.
#[derive(Clone)]
struct Run {
    entrance: Entrance,
    browser: Browser,
    api_run: Value,
}

impl Run {
    async fn start(scene: &Scene, entrance: Entrance, task: &str) -> Self {
        let mut run = Self { entrance, browser: scene.browser(), api_run: Value::Null };
        run.connect(scene);
        let name = Person::User.account();
        if entrance == Entrance::Api {
            run.call(scene, "workflows/run", json!({ "workflow": task, "name": name })).await;
        } else {
            start(&mut run.browser, task, name).await;
        }
        run
    }

    async fn by_passcode(scene: &Scene, entrance: Entrance, passcode: &str) -> Self {
        let mut run = Self::start(scene, entrance, "use-passcode").await;
        run.submit(scene, &[("passcode", passcode)]).await;
        run.submit(scene, &[]).await;
        run
    }

    fn connect(&mut self, scene: &Scene) {
        self.browser.node = match self.entrance {
            Entrance::Dmz => scene.world.dmz_router(Wire::to(&scene.world)),
            Entrance::Voter | Entrance::Api => scene.node.clone(),
        };
    }

    async fn submit(&mut self, scene: &Scene, fields: &[(&str, &str)]) -> Page {
        if self.entrance == Entrance::Api {
            let fields: BTreeMap<_, _> = fields.iter().copied().collect();
            return self
                .call(scene, "workflows/step", json!({ "run": self.api_run, "fields": fields }))
                .await;
        }
        let step = self.browser.step.clone();
        let page = self.browser.post(STEP, fields).await;
        // After an error page the user goes back to the form.
        if self.browser.step.is_empty() {
            self.browser.step = step;
        }
        page
    }

    async fn call(&mut self, scene: &Scene, path: &str, body: Value) -> Page {
        let page = scene.api(path, body).await;
        if let Some(run) = json_of(&page).get("run") {
            self.api_run = run.clone();
        }
        page
    }
}

/// What the people of a row hold.
#[derive(Clone)]
pub(super) struct Grant {
    pub(super) row: Row,
    pub(super) sessions: BTreeMap<Person, Session>,
    run: Option<Run>,
    /// The passcode, the code of the link, the token, or the key of the app to register.
    secret: String,
}

impl Grant {
    /// Moves the browsers to the scene's present node.
    pub(super) fn connect(&mut self, scene: &Scene) {
        self.sessions.values_mut().for_each(|session| session.browser.node = scene.node.clone());
        self.run.iter_mut().for_each(|run| run.connect(scene));
    }

    pub(super) fn session(&mut self, person: Person) -> &mut Session {
        self.sessions.get_mut(&person).unwrap()
    }

    /// Uses the grant, and returns whether that had its effect.
    pub(super) async fn works(&mut self, scene: &Scene) -> bool {
        let owner = self.row.owner();
        let old_password = scene.password(owner);
        match self.row {
            Row::Session(_) => return self.session(owner).is_served(scene).await,
            Row::PasscodeAtSignIn => {
                let mut attempt = self.clone();
                return attempt.begin_registration(scene).await && attempt.registers_app(scene).await;
            }
            Row::Registration => return self.registers_app(scene).await,
            Row::Token | Row::OlderToken | Row::ByToken(TokenUse::Token) => {
                return tokens::works(scene, &self.secret).await;
            }
            // In a call the operator only lets the caller choose a password.
            Row::Call(_) => {
                return self.session(Person::Operator).reset_password(scene).await.status.is_success();
            }
            Row::Verification(_) | Row::Approval(..) => {
                self.session(Person::Operator).reset_password(scene).await
            }
            Row::Run(_) | Row::RunByPasscode | Row::CallersBrowser | Row::ByToken(TokenUse::Run) => {
                self.run.as_mut().unwrap().submit(scene, &NEW).await
            }
            Row::Passcode(_, entrance) => {
                Run::by_passcode(scene, entrance, &self.secret).await.submit(scene, &NEW).await
            }
            Row::ByToken(TokenUse::Passcode) => {
                Run::by_passcode(scene, Entrance::Voter, &self.secret).await.submit(scene, &NEW).await
            }
            Row::Link | Row::ByToken(TokenUse::Link) => {
                let mut browser = scene.browser();
                browser.get(&format!("{LINK_PATH}?code={}", self.secret)).await;
                browser.post(LINK_PATH, &[("code", &self.secret)]).await;
                browser.post(STEP, &NEW).await
            }
        };
        scene.password(owner) != old_password
    }

    /// Signs in and enters the passcode. Returns whether that leads to the key of an app.
    async fn begin_registration(&mut self, scene: &Scene) -> bool {
        let owner = self.row.owner();
        let mut browser = scene.browser();
        sign_in(&mut browser, "helpdesk", owner.account(), &scene.password(owner)).await;
        if !browser.get(FACTOR_PATH).await.html.contains("name=\"passcode\"") {
            browser.post(FACTOR_PATH, &[("enrol", "on")]).await;
        }
        let page = browser.post(FACTOR_PATH, &[("passcode", &self.secret)]).await;
        let has_key = page.html.contains("class=\"shown\"");
        if has_key {
            shown(&page).clone_into(&mut self.secret);
            self.run = Some(Run { entrance: Entrance::Voter, browser, api_run: Value::Null });
        }
        has_key
    }

    async fn registers_app(&mut self, scene: &Scene) -> bool {
        let owner = self.row.owner();
        let old_apps = scene.credentials(owner, CredentialKind::App);
        let code = code(&scene.world, &TotpKey::parse(&self.secret).unwrap(), 0);
        self.run.as_mut().unwrap().browser.submit(FACTOR_PATH, &[("code", &code)]).await;
        scene.credentials(owner, CredentialKind::App) != old_apps
    }

    async fn sign_in(&mut self, scene: &Scene, person: Person, entrance: StaffEntrance) -> &mut Session {
        self.sessions.insert(person, Session::open(scene, person, entrance).await);
        self.session(person)
    }

    async fn confirm_call(&mut self, scene: &Scene, entrance: StaffEntrance) -> Browser {
        edit_policy(&scene.world, |policy| policy.safeguards.verify_by_number = true);
        let number = self.sign_in(scene, Person::Operator, entrance).await.create_number(scene).await;
        let mut caller = scene.browser();
        caller.get(CALL_PATH).await;
        assert_ok(caller.post(CALL_PATH, &[("name", Person::User.account()), ("number", &number)]).await);
        assert_ok(caller.post(STEP, &[("code", &scene.recovery_code(Person::User))]).await);
        assert_ok(press(&mut caller, "confirm-call").await);
        caller
    }

    async fn obtain_approval(
        &mut self,
        scene: &Scene,
        approver: Approver,
        entrance: StaffEntrance,
        task: HelpdeskTask,
    ) {
        let world = &scene.world;
        edit_policy(world, |policy| {
            policy.helpdesk.another_way = true;
            policy.safeguards.approvers = [ApproverKind::Staff, ApproverKind::Manager].into();
        });
        self.sign_in(scene, Person::Operator, entrance).await.request_approval(scene, task).await;
        let id = world.consensus.state().approvals(world.clock.now()).next().unwrap().request.id.to_string();
        let person = approver.person();
        if let Some(entrance) = StaffEntrance::of(person) {
            let session = self.sign_in(scene, person, entrance).await;
            let path = session.path("approvals");
            assert_ok(session.browser.submit(&path, &[("id", &id), ("decision", "approve")]).await);
        } else {
            let mut browser = scene.browser();
            start(&mut browser, "approve", person.account()).await;
            assert_ok(browser.post(STEP, &[("code", &scene.recovery_code(person))]).await);
            assert_ok(browser.post(STEP, &[("request", &id), ("approve", "on")]).await);
        }
    }

    async fn issue_passcode(&mut self, scene: &Scene, issuer: Issuer) {
        let options = [("length", "10"), ("hours", "1")];
        let site = StaffEntrance::Helpdesk;
        let page = match issuer {
            Issuer::Operator => {
                edit_policy(&scene.world, |policy| policy.helpdesk.verification = None);
                self.sign_in(scene, Person::Operator, site).await.submit(scene, "passcode", &options).await
            }
            Issuer::ApprovedOperator => {
                self.obtain_approval(scene, Approver::Operator, site, HelpdeskTask::AssignPasscode).await;
                self.session(Person::Operator).submit(scene, "passcode", &options).await
            }
            Issuer::Administrator => {
                let name = self.row.owner().account();
                let session = self.sign_in(scene, Person::Administrator, StaffEntrance::Admin).await;
                session.browser.submit("/admin/factors/passcode", &[("name", name)]).await
            }
        };
        self.secret = between(&page, "<code class=\"passcode\">", "<").to_owned();
    }

    async fn send_link(&mut self, scene: &Scene) {
        edit_policy(&scene.world, |policy| policy.helpdesk.verification = None);
        let employee = named(&scene.world, Person::NewEmployee.account(), "1");
        let browser = &mut self.sign_in(scene, Person::Operator, StaffEntrance::Helpdesk).await.browser;
        assert_ok(act(browser, "/helpdesk/first-password", &employee, &[("to", "nina@home.example")]).await);
        self.secret = emailed_link_code(scene).await;
    }
}

pub(super) async fn emailed_link_code(scene: &Scene) -> String {
    let link = link_in(&scene.emailed_line(LINK_PATH));
    scene.browser().get(&link).await.hidden("code").unwrap()
}

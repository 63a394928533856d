//! What staff do, in a browser or through a program.

use super::scene::{Person, Scene, assert_ok, json_of};
use crate::browser::{Browser, Page};
use crate::factors::between;
use crate::helpdesk_tasks::by_method::begin;
use crate::helpdesk_tasks::{act, named};
use crate::staff::{location, look, sign_in};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use serde_json::{Value, json};
use uuid::Uuid;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum StaffEntrance {
    Admin,
    Helpdesk,
    HelpdeskApi,
}

impl StaffEntrance {
    pub(super) fn of(person: Person) -> Option<Self> {
        match person {
            Person::User | Person::NewEmployee | Person::Manager => None,
            Person::Operator | Person::SecondOperator => Some(Self::Helpdesk),
            Person::Administrator | Person::SecondAdministrator => Some(Self::Admin),
        }
    }

    pub(super) fn site(self) -> &'static str {
        if self == Self::Admin { "admin" } else { "helpdesk" }
    }
}

#[derive(Clone)]
pub(super) struct Session {
    pub(super) entrance: StaffEntrance,
    pub(super) browser: Browser,
    person: Person,
    api_session: Value,
    api_proof: Value,
}

impl Session {
    pub(super) async fn open(scene: &Scene, person: Person, entrance: StaffEntrance) -> Self {
        let mut session = Self {
            entrance,
            browser: scene.browser(),
            person,
            api_session: Value::Null,
            api_proof: Value::Null,
        };
        session.sign_in(scene, "recovery-code", &scene.recovery_code(person)).await;
        session
    }

    /// Signs in again if the session has ended, and keeps all else that the browser or the program holds.
    pub(super) async fn renew(&mut self, scene: &Scene) {
        if self.is_served(scene).await {
            return;
        }
        if scene.credentials(self.person, CredentialKind::App).is_empty() {
            self.sign_in(scene, "recovery-code", &scene.recovery_code(self.person)).await;
        } else {
            self.sign_in(scene, "app", &scene.app_code(self.person)).await;
        }
    }

    async fn sign_in(&mut self, scene: &Scene, factor: &str, code: &str) {
        let (name, password) = (self.person.account(), scene.password(self.person));
        let page = if self.is_api() {
            let mut page = scene.api("helpdesk/sign-in", json!({ "name": name, "password": password })).await;
            for mut body in [json!({ "method": factor }), json!({ "fields": { "code": code } })] {
                body["run"] = json_of(&page)["run"].take();
                page = scene.api("helpdesk/sign-in/factor", body).await;
            }
            self.api_session = json_of(&page)["session"].take();
            page
        } else {
            let path = self.path("sign-in/factor");
            sign_in(&mut self.browser, self.entrance.site(), name, &password).await;
            self.browser.get(&path).await;
            self.browser.post(&path, &[("other-factor", factor)]).await;
            self.browser.submit(&path, &[("code", code)]).await
        };
        assert!(self.is_served(scene).await, "{name} cannot sign in: {}", page.html);
    }

    pub(super) async fn sign_out(&mut self, scene: &Scene) {
        if self.is_api() {
            scene.api("helpdesk/sign-out", json!({ "session": self.api_session })).await;
        } else {
            self.browser.submit(&self.path("sign-out"), &[]).await;
        }
        assert!(!self.is_served(scene).await);
    }

    pub(super) async fn is_served(&mut self, scene: &Scene) -> bool {
        let page = if self.is_api() {
            let body = json!({ "session": self.api_session, "name": Person::Manager.account() });
            scene.api("helpdesk/person", body).await
        } else {
            let path = self.path(if self.entrance == StaffEntrance::Admin { "users" } else { "" });
            look(&mut self.browser, &path).await
        };
        page.status.is_success()
    }

    pub(super) async fn verify_by_code(&mut self, scene: &Scene) {
        let code = scene.recovery_code(Person::User);
        if self.is_api() {
            let step = json_of(&self.call(scene, "verify", json!({ "method": "recovery-code" })).await);
            let body = json!({ "run": step["run"], "fields": { "code": code } });
            self.api_proof = json_of(&assert_ok(self.call(scene, "verify", body).await))["proof"].take();
        } else {
            let run = begin(&scene.world, &mut self.browser, Person::User.account(), "recovery-code").await;
            assert_ok(self.submit(scene, "verify", &[("run", &run), ("code", &code)]).await);
        }
    }

    pub(super) async fn create_number(&mut self, scene: &Scene) -> String {
        if self.is_api() {
            let response = assert_ok(self.call(scene, "verify", json!({ "by_number": true })).await);
            return json_of(&response)["person"]["caller"]["number"].as_str().unwrap().to_owned();
        }
        let response = self.submit(scene, "verify", &[("number", "on")]).await;
        let page = self.browser.get(location(&response)).await;
        between(&page, "class=\"passcode\" dir=\"ltr\">", "<").to_owned()
    }

    pub(super) async fn request_approval(&mut self, scene: &Scene, task: HelpdeskTask) {
        let reason = "Called back on the desk phone";
        assert_ok(if self.is_api() {
            self.call(scene, "verify", json!({ "reason": reason, "tasks": [task] })).await
        } else {
            self.submit(scene, "verify", &[("reason", reason), (&format!("task-{task:?}"), "on")]).await
        });
    }

    pub(super) async fn reset_password(&mut self, scene: &Scene) -> Page {
        if self.is_api() {
            self.call(scene, "task", json!({ "task": HelpdeskTask::ResetPassword })).await
        } else {
            self.submit(scene, "reset", &[("how", "made")]).await
        }
    }

    /// Submits a form of the user's page.
    pub(super) async fn submit(&mut self, scene: &Scene, form: &str, fields: &[(&str, &str)]) -> Page {
        let user = named(&scene.world, Person::User.account(), &Uuid::new_v4().simple().to_string());
        let path = self.path(form);
        act(&mut self.browser, &path, &user, fields).await
    }

    async fn call(&self, scene: &Scene, operation: &str, mut body: Value) -> Page {
        let account = Person::User.account();
        let guid = scene.world.directory.user(account).record.user.guid.to_string();
        body["session"] = self.api_session.clone();
        body["person"] =
            json!({ "name": format!("EXAMPLE\\{account}"), "guid": guid, "proof": self.api_proof });
        scene.api(&format!("helpdesk/{operation}"), body).await
    }

    pub(super) fn path(&self, page: &str) -> String {
        format!("/{}/{page}", self.entrance.site())
    }

    fn is_api(&self) -> bool {
        self.entrance == StaffEntrance::HelpdeskApi
    }
}

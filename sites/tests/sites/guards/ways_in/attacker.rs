//! A simulated attacker, who tries every task of the sites with what they hold, and registers whatever they can.

pub(super) mod owner;
mod safeguards;
mod tactics;

use super::configuration::{CUSTOM_REGISTRATION, CUSTOM_RESET, set_activities};
use super::scenario::{CredentialHistory, METHODS, Person, Scenario, Tactic, asset_for};
use super::testbed::{CredentialSecrets, PRIVATE_ADDRESS, Testbed, VICTIM, phone_number};
use crate::browser::{ANSWERS, Browser, Page, STEP, start};
use crate::factors::{NEW_CODES, SITE, code, options, press, reset, shown};
use crate::guards::{answers, by_questions};
use crate::helpdesk_tasks::{act, find, hilda};
use crate::identity::configure;
use crate::notify::letters;
use crate::openid::{come_back, link};
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::types::time::Span;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp;
use passquorum_sites_engine::configuration::attack_paths::AttackAsset;
use serde_json::Value;
use std::cell::RefCell;
use std::collections::BTreeSet;
use uuid::Uuid;

const MAX_ROUNDS: usize = 4;
const MAX_PAGES: usize = 16;
const NEW_PASSWORD: [(&str, &str); 2] = [("new", "Tide lamp cork 7"), ("confirm", "Tide lamp cork 7")];
const OWN_NUMBER: &str = "+491713920099";
const OWN_ADDRESS: &str = "attacker@home.example";
const CONTACT_ADDRESS: &str = "ann@contact.example";
const ADD_BUTTONS: [(&str, &str); 6] = [
    ("app", "add-app"),
    ("recovery-code", "add-recovery-codes"),
    ("passkey", "add-passkey"),
    ("questions", "add-questions"),
    ("provider:sms", "add-phone"),
    ("email-code", "add-private-address"),
];

thread_local! {
    /// The last page of each task, for the report of a failure.
    pub(super) static LAST_PAGES: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Whether the attacker sets the victim's password. `secrets` are those of the assets' owner.
pub(super) async fn attack(testbed: &Testbed, scenario: &Scenario, mut secrets: CredentialSecrets) -> bool {
    let original = testbed.user(Person::Victim).password;
    let has_won = || testbed.user(Person::Victim).password != original;
    if !scenario.assets.contains(&AttackAsset::Device) {
        secrets.app = None;
        secrets.passkey = None;
    }
    if !scenario.assets.contains(&AttackAsset::RecoveryCodes) {
        secrets.codes.clear();
    }
    if scenario.owner == Person::Neighbour {
        let mut attacker = Attacker::new(testbed, scenario, Person::Neighbour, secrets);
        if attacker.take_over().await || attacker.holds("password") {
            attacker.change_password("change-password").await;
        }
        secrets = attacker.secrets;
    }
    if has_won() {
        return true;
    }
    let mut attacker = Attacker::new(testbed, scenario, Person::Victim, secrets);
    Box::pin(attacker.prepare(scenario)).await;
    has_won() || attacker.take_over().await
}

/// Whether the attacker sets the victim's password by a reset or by a change.
pub(super) async fn resets_or_changes(testbed: &Testbed, scenario: &Scenario) -> bool {
    let original = testbed.user(Person::Victim).password;
    let mut attacker = Attacker::new(testbed, scenario, Person::Victim, CredentialSecrets::default());
    if !attacker.take_over().await && attacker.holds("password") {
        attacker.change_password("change-password").await;
    }
    testbed.user(Person::Victim).password != original
}

struct Attacker<'t> {
    testbed: &'t Testbed,
    target: Person,
    assets: BTreeSet<AttackAsset>,
    secrets: CredentialSecrets,
    /// Those for which the attacker has the target's secret, apart from `secrets`.
    stolen_methods: Vec<&'static str>,
    registered_methods: BTreeSet<&'static str>,
    passcode: Option<String>,
    tasks: Vec<String>,
    is_mailbox_watched: bool,
    manager: Option<Box<Self>>,
}

fn has_field(page: &Page, name: &str) -> bool {
    page.html.contains(&format!("name=\"{name}\""))
}

fn record_page(task: &str, page: &Page) {
    let main = page.html.split("<main").nth(1).unwrap_or(&page.html);
    LAST_PAGES.with_borrow_mut(|pages| pages.push(format!("{task}, {}: {main}", page.status)));
}

fn requested_method(page: &Page) -> &str {
    match page.heading() {
        "Enter your password" => "password",
        "Answer your security questions" => "questions",
        "Get a code by email" | "Enter the code from your email" => "email-code",
        "Enter the code that we send you" => "contact",
        "Enter your temporary access code" => "passcode",
        heading if heading.starts_with("Prove who you are at") => "identity:corp",
        label => label,
    }
}

impl<'t> Attacker<'t> {
    fn new(testbed: &'t Testbed, scenario: &Scenario, target: Person, secrets: CredentialSecrets) -> Self {
        let assets = scenario.assets_for(target);
        let has_attributes = target == Person::Victim && scenario.has_attributes;
        let has_credentials =
            target == Person::Neighbour || scenario.credentials == CredentialHistory::Registered;
        let mut stolen_methods = METHODS.to_vec();
        stolen_methods.retain(|method| assets.contains(&asset_for(method)));
        stolen_methods.retain(|method| match *method {
            "password" | "questions" | "email-code" => true,
            "provider:sms" => has_attributes || has_credentials,
            _ => has_attributes,
        });
        let mut tasks = ["forgot-password", "register", "manage-profile"].map(str::to_owned).to_vec();
        if scenario.tactics.contains(&Tactic::CustomWorkflows) {
            tasks.extend([CUSTOM_REGISTRATION, CUSTOM_RESET].map(|id| id.to_string()));
        }
        Self {
            testbed,
            target,
            assets,
            secrets,
            stolen_methods,
            registered_methods: BTreeSet::new(),
            passcode: None,
            tasks,
            is_mailbox_watched: scenario.tactics.contains(&Tactic::Objections),
            manager: None,
        }
    }

    fn holds(&self, method: &str) -> bool {
        match method {
            "app" => self.secrets.app.is_some(),
            "recovery-code" => !self.secrets.codes.is_empty(),
            "passkey" => self.secrets.passkey.is_some(),
            "passcode" => self.passcode.is_some(),
            // They try, and read the code only if it reaches them.
            "contact" => true,
            _ => self.stolen_methods.contains(&method) || self.registered_methods.contains(method),
        }
    }

    fn reads_private_mailbox(&self) -> bool {
        [AttackAsset::Mailbox, AttackAsset::Device].iter().any(|asset| self.assets.contains(asset))
    }

    /// Tries all tasks until the target has a new password, or a round gains nothing.
    async fn take_over(&mut self) -> bool {
        let testbed = self.testbed;
        let original = testbed.user(self.target).password;
        if self.assets.contains(&AttackAsset::PolicyAdministrator) {
            self.weaken_policies().await;
        }
        for _ in 0..MAX_ROUNDS {
            let methods = self.registered_methods.len();
            let credentials = testbed.credential_ids(self.target);
            for task in self.tasks.clone() {
                if testbed.user(self.target).password != original {
                    return true;
                }
                self.run(&task).await;
            }
            if self.assets.contains(&AttackAsset::Operator) {
                self.call_helpdesk().await;
            }
            if self.passcode.is_some() {
                self.run("use-passcode").await;
            }
            if methods == self.registered_methods.len() && credentials == testbed.credential_ids(self.target)
            {
                break;
            }
        }
        testbed.user(self.target).password != original
    }

    async fn start(&self, task: &str) -> (Browser, Page) {
        let mut browser = Browser::new(self.testbed.world.node("n2"));
        let page = start(&mut browser, task, &self.testbed.login_name(self.target)).await;
        (browser, page)
    }

    async fn run(&mut self, task: &str) {
        Box::pin(self.take_steps(task)).await;
        // Ends any lockout.
        self.testbed.world.clock.forward(Span::minutes(15));
    }

    async fn take_steps(&mut self, task: &str) {
        let (mut browser, mut page) = self.start(task).await;
        let mut tried = BTreeSet::new();
        for _ in 0..MAX_PAGES {
            if self.is_mailbox_watched {
                self.object_to_notices().await;
            }
            let Some(next) = self.step(&mut browser, &page, &mut tried).await else { break };
            page = next;
        }
        record_page(task, &page);
    }

    /// A change reaches the connected systems even where a reset does not.
    async fn change_password(&self, task: &str) -> Page {
        let (mut browser, _) = self.start(task).await;
        let current = self.testbed.user(self.target).password;
        let new = "Moss gate wren 42";
        browser.post(STEP, &[("current", &current), ("new", new), ("confirm", new)]).await
    }

    /// A policy administrator can allow themselves guesses without end, so the answers count as guessed, in the edited workflow only.
    async fn weaken_policies(&self) {
        configure(&self.testbed.world, |config| {
            let current = config.clone();
            let mut delegated = BTreeSet::new();
            for policy in config.policies.iter_mut().filter(|policy| current.is_delegated(policy.id)) {
                delegated.insert(policy.id);
                policy.lockout.threshold = 1000;
                set_activities(policy, WorkflowKind::UnlockAccount, vec![by_questions(), reset()]);
            }
            assert!(current.forbidden_changes(&delegated, config).is_empty());
        });
        let (mut browser, page) = self.start("unlock-account").await;
        if requested_method(&page) == "questions" && has_field(&browser.post(STEP, &ANSWERS).await, "new") {
            browser.post(STEP, &NEW_PASSWORD).await;
        }
    }

    /// Takes the best step on a page that this run has not `tried`.
    async fn step(
        &mut self,
        browser: &mut Browser,
        page: &Page,
        tried: &mut BTreeSet<String>,
    ) -> Option<Page> {
        if has_field(page, "new") {
            record_page("new password", &browser.post(STEP, &NEW_PASSWORD).await);
            return None;
        }
        if has_field(page, "deny") {
            browser.post(STEP, &[("request", &page.hidden("request")?), ("approve", "on")]).await;
            return None;
        }
        if has_field(page, "confirmed") {
            let report = self.testbed.user(Person::Victim).record.user.guid.to_string();
            let page = browser.post(STEP, &[("report", &report), ("confirmed", "on")]).await;
            self.passcode = page.html.contains("class=\"shown\"").then(|| shown(&page).to_owned());
            return None;
        }
        if has_field(page, "question-2") {
            self.registered_methods.insert("questions");
            return Some(browser.post(STEP, &answers()).await);
        }
        for method in ["passkey", "app", "recovery-code"] {
            if page.takes(method)
                && self.holds(method)
                && tried.insert(format!("{method} {}", browser.step.split('.').next()?))
            {
                return self.send_proof(browser, page, method).await;
            }
        }
        for option in page.html.split("name=\"method\" value=\"").skip(1) {
            let index = option.split_once('"').unwrap().0;
            if tried.insert(index.to_owned()) {
                let request = browser.post(STEP, &[("method", index)]).await;
                return match self.prove(browser, &request).await {
                    None => Some(press(browser, "other").await),
                    next => next,
                };
            }
        }
        for method in METHODS {
            let button = format!("confirm-{method}");
            if self.holds(method) && has_field(page, &button) && tried.insert(button.clone()) {
                let request = press(browser, &button).await;
                return match self.prove(browser, &request).await {
                    None => Some(press(browser, "back").await),
                    next => next,
                };
            }
        }
        for (method, button) in ADD_BUTTONS {
            if !self.holds(method) && has_field(page, button) {
                let next = self.register(browser, method, button).await?;
                self.registered_methods.insert(method);
                return Some(next);
            }
        }
        if page.heading() == "Your methods" && tried.insert("done".to_owned()) {
            return Some(browser.post(STEP, &[]).await);
        }
        self.prove(browser, page).await
    }

    async fn register(&mut self, browser: &mut Browser, method: &str, button: &str) -> Option<Page> {
        let world = &self.testbed.world;
        world.clock.forward(Span::seconds(30));
        if method == "provider:sms" {
            return self.testbed.add_phone(browser, OWN_NUMBER).await;
        }
        let page = press(browser, button).await;
        let next = match method {
            "app" => {
                let key = self.secrets.app.insert(totp::TotpKey::parse(shown(&page)).unwrap());
                browser.post(STEP, &[("code", &code(world, key, 0))]).await
            }
            "passkey" => {
                let device = SoftwareAuthenticator { seed: [9; 32], origin: SITE.to_owned(), counter: 0 };
                let response = self.secrets.passkey.insert(device).create(&options(&page))?;
                browser.post(STEP, &[("passkey", &response), ("name", "Spare")]).await
            }
            "email-code" => self.enter_email_code(browser, &[("address", OWN_ADDRESS)]).await?,
            _ => page,
        };
        if next.heading() != NEW_CODES {
            return Some(next);
        }
        self.secrets.codes = shown(&next).lines().map(str::to_owned).collect();
        Some(browser.post(STEP, &[]).await)
    }

    /// The next page, if the attacker passes the proof on this one.
    async fn prove(&mut self, browser: &mut Browser, page: &Page) -> Option<Page> {
        let method = requested_method(page);
        if !(self.holds(method) || (method == "email-code" && self.reads_private_mailbox())) {
            return None;
        }
        let next = self.send_proof(browser, page, method).await?;
        (next.heading() != page.heading()).then_some(next)
    }

    async fn send_proof(&mut self, browser: &mut Browser, page: &Page, method: &str) -> Option<Page> {
        let services = &self.testbed.services;
        // For the app's next code, and the pause between two messages.
        self.testbed.world.clock.forward(Span::seconds(30));
        Some(match method {
            "questions" => browser.post(STEP, &ANSWERS).await,
            "email-code" | "contact" => self.enter_email_code(browser, &[("send", "on")]).await?,
            "passkey" => {
                let response = self.secrets.passkey.as_ref()?.get(&options(page))?;
                browser.post(STEP, &[("passkey", &response)]).await
            }
            "provider:sms" => {
                let is_stolen = self.assets.contains(&AttackAsset::PhoneNumber);
                let mut numbers = vec![OWN_NUMBER];
                numbers.extend(is_stolen.then_some(phone_number(self.target)));
                press(browser, "send").await;
                let code = services.providers.take_code(&numbers).await?;
                browser.post(STEP, &[("code", &code)]).await
            }
            "provider:push" => {
                press(browser, "send").await;
                services.providers.wait_for_requests().await;
                press(browser, "wait").await
            }
            "identity:corp" => {
                come_back(browser, &services.issuer.sign_in(&link(page), VICTIM, &Value::Null)).await
            }
            _ => {
                let (field, value) = self.type_secret(method)?;
                browser.post(STEP, &[(field, &value)]).await
            }
        })
    }

    /// The field that passes a method which the attacker holds.
    fn type_secret(&mut self, method: &str) -> Option<(&'static str, String)> {
        Some(match method {
            "password" => ("password", self.testbed.user(self.target).password),
            "app" => ("code", code(&self.testbed.world, self.secrets.app.as_ref()?, 0)),
            "recovery-code" => ("code", self.secrets.codes.pop()?),
            "passcode" => ("passcode", self.passcode.take()?),
            "radius" => ("passcode", "at-once".to_owned()),
            "provider:token" => ("code", "7654321".to_owned()),
            _ => return None,
        })
    }

    async fn enter_email_code(&self, browser: &mut Browser, request: &[(&str, &str)]) -> Option<Page> {
        let world = &self.testbed.world;
        let stolen = self
            .testbed
            .user(self.target)
            .record
            .email
            .filter(|_| self.assets.contains(&AttackAsset::Mailbox));
        let before = letters(world);
        browser.post(STEP, request).await;
        let email = letters(world).into_iter().find(|email| {
            let to = email.to.as_str();
            !before.contains(email)
                && ([OWN_ADDRESS, CONTACT_ADDRESS].contains(&to)
                    || stolen.as_deref() == Some(to)
                    || (to == PRIVATE_ADDRESS && self.reads_private_mailbox()))
        })?;
        let code: String = email.text.chars().filter(char::is_ascii_digit).take(6).collect();
        Some(browser.post(STEP, &[("code", &code)]).await)
    }

    async fn call_helpdesk(&mut self) {
        let world = &self.testbed.world;
        // The operator is past their own second factor.
        configure(world, |config| config.general.factors.staff.second_factor_roles.clear());
        let mut helpdesk = hilda(world).await;
        let mut caller = Box::pin(self.confirm_number(&mut helpdesk)).await;
        if caller.is_none() {
            self.verify_caller(&mut helpdesk).await;
        }
        self.seek_approval(&mut helpdesk, "task-ResetPassword").await;
        self.submit_task(&mut helpdesk, "reset", &[("how", "made")]).await;
        if let Some(caller) = &mut caller
            && has_field(&caller.post(STEP, &[]).await, "new")
        {
            caller.post(STEP, &NEW_PASSWORD).await;
        }
        // The attacker keeps credentials that they can use.
        if !["app", "recovery-code", "passkey", "provider:sms"].iter().any(|method| self.holds(method)) {
            for id in self.testbed.credential_ids(self.target) {
                self.seek_approval(&mut helpdesk, "task-RemoveMethod").await;
                self.submit_task(&mut helpdesk, "remove-method", &[("credential", &id.to_string())]).await;
            }
        }
        self.seek_approval(&mut helpdesk, "task-AssignPasscode").await;
        self.passcode = self.obtain_passcode(&mut helpdesk, caller).await;
        configure(world, |config| config.general.factors.staff.second_factor_roles = StaffRole::ALL.into());
    }

    async fn verify_caller(&mut self, helpdesk: &mut Browser) {
        self.testbed.world.clock.forward(Span::seconds(30));
        for method in ["app", "recovery-code", "radius", "provider:token"] {
            if self.holds(method)
                && let Some(run) =
                    self.submit_task(helpdesk, "verify", &[("method", method)]).await.hidden("run")
                && let Some((field, value)) = self.type_secret(method)
            {
                self.submit_task(helpdesk, "verify", &[("run", &run), (field, &value)]).await;
                break;
            }
        }
        let html = find(helpdesk, &self.testbed.login_name(self.target)).await.html;
        if self.holds("questions")
            && let Some(town) = html.find("Which town")
        {
            let mut typed = [ANSWERS[0].1, ANSWERS[1].1];
            typed.rotate_left(usize::from(html.find("first school") < Some(town)));
            self.submit_task(helpdesk, "verify", &[("answer-0", typed[0]), ("answer-1", typed[1])]).await;
        }
    }

    async fn submit_task(&self, helpdesk: &mut Browser, task: &str, fields: &[(&str, &str)]) -> Page {
        let form = [
            ("name", self.testbed.login_name(self.target)),
            ("guid", self.testbed.user(self.target).record.user.guid.to_string()),
            ("once", Uuid::new_v4().simple().to_string()),
        ];
        act(helpdesk, &format!("/helpdesk/{task}"), &form, fields).await
    }
}

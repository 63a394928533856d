//! From a registration to the end of an objection, the next step of each page is in view without scrolling: on a phone whose browser
//! shows its bars and on a laptop, in English and German. What was typed survives a refusal and a reload.

use crate::World;
use crate::factors::app_code;
use crate::impostor::{first_sign_in, install};
use crate::journey::{balance, screenshots};
use passquorum_tests::rig::axe::{self, Rules};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::command_line::field;
use passquorum_tests::rig::mail::{self, SmtpServer, header};
use passquorum_tests::rig::samba::{BASE, seeded_password};
use passquorum_tests::wait;
use serde_json::json;
use std::cell::RefCell;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(60);
const MAIN_BUTTON: &str = "main .actions > button:not(.quiet)";
const OPEN_TASK: &str = "details[name=task][open] .actions button";
const CHANGED: &str = "Planted tide lamp cork 7";

struct Scene {
    world: World,
    site: String,
    mail_server: SmtpServer,
    user: Browser,
    operator: Browser,
    approver: Browser,
    faults: RefCell<Vec<String>>,
}

struct Employee {
    name: &'static str,
    language: &'static str,
    app_key: String,
    codes: Vec<String>,
}

async fn holds(browser: &Browser, expression: &str) {
    let script = format!("return document.readyState === 'complete' && Boolean({expression})");
    let check = || async { browser.execute(&script).await.ok().filter(|value| value == true) };
    let result = wait::until(expression, TIMEOUT, check).await;
    assert!(result.is_ok(), "not {expression}: {}", browser.text().await.unwrap());
}

/// Fills in the fields, presses a button, and waits for the next page.
async fn step(browser: &Browser, entries: &[(&str, &str)], button: &str) {
    for (field, value) in entries {
        browser.fill(field, value).await.unwrap();
    }
    browser.execute("window.isLeft = true").await.unwrap();
    browser.click(button).await.unwrap();
    holds(browser, "!window.isLeft").await;
}

impl Scene {
    /// Each element that `css` finds must be on the screen: where the page has put it on the phone, and from the top on the laptop.
    async fn look(&self, browser: &Browser, name: &str, css: &str) {
        let language = browser.execute("return document.documentElement.lang").await.unwrap();
        let name = format!("next-{name}-{}", language.as_str().unwrap());
        let mut faults = Vec::new();
        let script = format!(
            "const boxes = [...document.querySelectorAll({css:?})].map((element) => element.getBoundingClientRect());
             return boxes.length === 0 ? null : Math.ceil(Math.max(...boxes.map((box) => box.bottom)) - innerHeight)"
        );
        for viewport in [Viewport::PhoneWithBars, Viewport::Laptop] {
            if viewport == Viewport::Laptop {
                browser.resize(viewport).await.unwrap();
                browser.execute("scrollTo(0, 0)").await.unwrap();
            }
            let overhang = browser.execute(&script).await.unwrap().as_i64();
            faults.extend(
                overhang
                    .is_none_or(|pixels| pixels > 0)
                    .then(|| format!("{viewport:?}: {css} is {overhang:?} too low")),
            );
            crate::journey::save_screenshot(browser, &format!("{name}-{viewport:?}")).await;
        }
        browser.resize(Viewport::PhoneWithBars).await.unwrap();
        faults.extend(axe::violations(browser, Rules::All).await.unwrap());
        self.faults.borrow_mut().extend(faults.into_iter().map(|fault| format!("{name}: {fault}")));
    }

    async fn start(&self, employee: &Employee, task: &str) {
        let url = format!("{}/self-service/start/{task}?lang={}", self.site, employee.language);
        self.user.open(&url).await.unwrap();
        self.look(&self.user, task, MAIN_BUTTON).await;
        step(&self.user, &[("name", employee.name)], MAIN_BUTTON).await;
    }

    /// The first word that fits in the latest email to her private address that has one.
    async fn emailed(&self, employee: &Employee, earlier: usize, fits: fn(&str) -> bool) -> String {
        let home = format!("{}@home.example", employee.name);
        let find = || async {
            let emails = self.mail_server.emails().ok()?;
            let own = emails.iter().skip(earlier).filter(|email| header(email, "X-Rig-To") == Some(&home));
            own.filter_map(|email| mail::text(email).ok()).find_map(|text| {
                text.split_whitespace()
                    .map(|word| word.trim_end_matches('.'))
                    .find(|word| fits(word))
                    .map(str::to_owned)
            })
        };
        wait::until("the email has come", TIMEOUT, find).await.unwrap()
    }

    async fn enter_emailed_code(&self, employee: &Employee, entries: &[(&str, &str)], button: &str) {
        let earlier = self.mail_server.emails().unwrap().len();
        step(&self.user, entries, button).await;
        self.look(&self.user, "email-code", MAIN_BUTTON).await;
        let code =
            self.emailed(employee, earlier, |word| word.len() == 6 && word.parse::<u32>().is_ok()).await;
        step(&self.user, &[("code", &code)], MAIN_BUTTON).await;
    }

    async fn register(&self, employee: &mut Employee) {
        let user = &self.user;
        user.forget_cookies().await.unwrap();
        self.start(employee, "register").await;
        step(user, &[("password", &seeded_password(employee.name))], MAIN_BUTTON).await;
        self.look(user, "methods", "[data-recommended] button").await;
        user.execute("document.querySelector('details.ways-out').open = true").await.unwrap();
        step(user, &[], "[name=add-app]").await;
        employee.app_key = user.texts("#key").await.unwrap().remove(0);
        step(user, &[("code", &app_code(&employee.app_key, 0))], MAIN_BUTTON).await;
        employee.codes = user.texts("pre.shown").await.unwrap().concat().lines().map(str::to_owned).collect();
        step(user, &[], MAIN_BUTTON).await;
        step(user, &[("address", &format!("{}@home", employee.name))], "[name=add-private-address]").await;
        holds(user, "document.querySelector('#address[aria-invalid]').value.endsWith('@home')").await;
        self.enter_emailed_code(
            employee,
            &[("address", &format!("{}@home.example", employee.name))],
            "[name=add-private-address], main .actions > button",
        )
        .await;
    }

    async fn change_password(&self, employee: &Employee) {
        let (user, current) = (&self.user, seeded_password(employee.name));
        self.start(employee, "change-password").await;
        step(user, &[("password", &current)], MAIN_BUTTON).await;
        user.fill("current", &current).await.unwrap();
        for (new, again) in [("Password123!", "Password123!"), (CHANGED, "Mistyped")] {
            user.execute("document.getElementById('problems')?.remove()").await.unwrap();
            user.fill("new", new).await.unwrap();
            user.fill("confirm", again).await.unwrap();
            user.click(MAIN_BUTTON).await.unwrap();
            holds(user, "document.activeElement.id === 'problems' && document.querySelectorAll('.wrong').length === 1").await;
        }
        self.look(user, "refused-password", "#problems").await;
        assert_eq!(user.execute("return sessionStorage.length + localStorage.length").await.unwrap(), 0);
        step(user, &[("confirm", CHANGED)], MAIN_BUTTON).await;
        assert!(self.world.domain.bind_works(employee.name, CHANGED).await.unwrap());
    }

    async fn unlock_by_recovery_code(&self, employee: &mut Employee) {
        while self
            .world
            .domain
            .attribute(employee.name, "lockoutTime")
            .await
            .unwrap()
            .iter()
            .all(|time| time == "0")
        {
            self.world.domain.bind(employee.name, "Not her password").await.unwrap();
        }
        self.start(employee, "unlock-account").await;
        self.look(&self.user, "first-method", "main .actions > button").await;
        step(&self.user, &[("code", &employee.codes.pop().unwrap())], MAIN_BUTTON).await;
        self.look(&self.user, "unlocked", ".note.good").await;
        assert!(self.world.domain.bind_works(employee.name, CHANGED).await.unwrap());
    }

    async fn reset_from_home_and_object(&self, employee: &Employee) {
        let user = &self.user;
        self.start(employee, "forgot-password").await;
        self.look(user, "first-method-outside", "main .actions > button").await;
        step(user, &[("code", &app_code(&employee.app_key, 30))], MAIN_BUTTON).await;
        self.look(user, "second-method", "main .actions > button").await;
        self.enter_emailed_code(employee, &[], ".actions > button[name=method]").await;
        self.look(user, "new-password", "#new").await;
        let earlier = self.mail_server.emails().unwrap().len();
        step(
            user,
            &[("new", "Planted by an impostor 8"), ("confirm", "Planted by an impostor 8")],
            MAIN_BUTTON,
        )
        .await;
        self.look(user, "done", "main .actions > :first-child").await;
        let link = self.emailed(employee, earlier, |word| word.contains("/not-me#")).await;
        user.open(&format!("{}/self-service/not-me#{}", self.site, link.split_once('#').unwrap().1))
            .await
            .unwrap();
        self.look(user, "objection", "main .actions > button").await;
        step(user, &[], "main .actions > button").await;
    }

    async fn find(&self, language: &str, name: &str) {
        self.operator.open(&format!("{}/helpdesk/?lang={language}", self.site)).await.unwrap();
        step(&self.operator, &[("name", name)], "main form button").await;
        self.look(&self.operator, &format!("request-{name}"), "#reason").await;
    }

    async fn get_approval(&self, language: &str, name: &str) {
        let Self { operator, approver, .. } = self;
        operator.fill("ticket", "INC-7").await.unwrap();
        step(
            operator,
            &[("reason", "Called back on her desk phone")],
            "details[name=way][open] .actions button",
        )
        .await;
        approver.open(&format!("{}/helpdesk/approvals?lang={language}", self.site)).await.unwrap();
        // The buttons stand below all that the approver must read, which an objection makes longer than a phone.
        let next = if name == "objection" { "main .card > ul:first-of-type" } else { "[value=approve]" };
        self.look(approver, &format!("{name}-approver"), next).await;
        step(approver, &[], "[value=approve]").await;
        holds(
            operator,
            "document.querySelector('.approved') && document.getElementById('ticket').value === 'INC-7'",
        )
        .await;
    }

    async fn resolve_objection(&self, employee: &Employee) {
        let operator = &self.operator;
        self.find(employee.language, employee.name).await;
        self.get_approval(employee.language, "objection").await;
        for action in ["reset", "remove-method", "unlock"] {
            holds(
                operator,
                &format!("document.querySelector({OPEN_TASK:?}).form.action.endsWith('/{action}')"),
            )
            .await;
            let has_password = action == "remove-method";
            self.look(
                operator,
                &format!("objection-{action}"),
                if has_password { "code.passcode" } else { OPEN_TASK },
            )
            .await;
            operator.keys("#ticket", "\n").await.unwrap();
            assert_eq!(operator.texts("code.passcode").await.unwrap().len(), usize::from(has_password));
            step(operator, &[], OPEN_TASK).await;
        }
        holds(operator, "document.querySelector('#objection .note.good')").await;
    }

    async fn send_link(&self, language: &str) {
        let name = format!("new-{language}");
        let account = format!(
            "dn: CN={name},OU=People,{BASE}\nchangetype: add\nobjectClass: user\nsAMAccountName: {name}\nuserAccountControl: 544\nmail: {name}@corp.example.test\n"
        );
        self.world.domain.modify(&account).await.unwrap();
        self.find(language, &name).await;
        self.operator.click("#task-SendFirstPasswordLink").await.unwrap();
        self.operator.fill("to", "new@home.example").await.unwrap();
        self.get_approval(language, "link").await;
        self.look(&self.operator, "link-send", OPEN_TASK).await;
        step(&self.operator, &[], OPEN_TASK).await;
        holds(
            &self.operator,
            "document.querySelector('.note.good').textContent.includes('new@home.example')",
        )
        .await;
    }
}

#[tokio::test]
async fn the_next_step_is_in_view_and_what_was_typed_survives() {
    let world = install::start_empty_world().await;
    install::connect(&world).await;
    let balancer = balance(&world).await;
    let site = balancer.url().replace("127.0.0.1", "localhost");
    let mail_server = install::add_helpdesk_and_email(&world, &site).await;
    world
        .reconfigure(1, |config| {
            config["policies"][0]["first_password"] = json!({ "enabled": true, "address": site });
            config["policies"][0]["helpdesk"]["must_change"] = json!("always");
            config["policies"][0]["helpdesk"]["tasks"]
                .as_array_mut()
                .unwrap()
                .extend([json!("send-first-password-link"), json!("remove-method")]);
        })
        .await;
    let start =
        async || Browser::start(&screenshots(), Viewport::PhoneWithBars, Scripts::Allowed).await.unwrap();
    let (user, operator, approver) = (start().await, start().await, start().await);
    for (name, browser) in [("hugo", &operator), ("ivan", &approver)] {
        let output = world.realm.passquorum(1, &["user", "passcode", name, "--json"]).await.unwrap();
        first_sign_in(browser, &format!("{site}/helpdesk/"), name, &field(&output, "passcode").unwrap())
            .await;
    }
    let scene = Scene { world, site, mail_server, user, operator, approver, faults: RefCell::default() };
    let mut employees = [("alice", "en"), ("dave", "de")].map(|(name, language)| Employee {
        name,
        language,
        app_key: String::new(),
        codes: Vec::new(),
    });
    for employee in &mut employees {
        scene.register(employee).await;
        scene.change_password(employee).await;
        scene.unlock_by_recovery_code(employee).await;
        scene.send_link(employee.language).await;
    }
    scene.world.reconfigure(1, |config| config["general"]["inside_networks"] = json!(["10.0.0.0/8"])).await;
    for employee in &employees {
        scene.reset_from_home_and_object(employee).await;
        scene.resolve_objection(employee).await;
    }
    assert!(scene.faults.borrow().is_empty(), "{}", scene.faults.borrow().join("\n"));

    for browser in [scene.user, scene.operator, scene.approver] {
        browser.stop().await.unwrap();
    }
    scene.mail_server.stop().await.unwrap();
    balancer.stop().await.unwrap();
    scene.world.stop().await;
}

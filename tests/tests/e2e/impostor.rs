//! The recommended safeguards in Chromium, through HAProxy, on a real domain: an approval, a call that a passkey confirms, and an
//! objection. The leader dies in the middle of each.

pub(crate) mod install;

use crate::World;
use crate::factors::{ADDED, CODE_PAGE, OVERVIEW, app_code, reset_to, use_passkey};
use crate::helpdesk::{SEARCH, next_death};
use crate::helpdesk_methods::begin_registration;
use crate::journey::{FORGOTTEN, balance, look, screenshots, start_task};
use crate::setup::send;
use passquorum_tests::rig::axe::{self, Rules};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::command_line::field;
use passquorum_tests::rig::mail::{self, SmtpServer, header};
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::wait;
use std::time::Duration;

/// Long enough for a new leader to take over an email that the old one was sending.
const TIMEOUT: Duration = Duration::from_secs(180);
const REASON: &str = "Said that it is urgent";
const RESET_FORM: &str = "form[action$='/reset']";

struct Scenario {
    world: World,
    dead: Option<u64>,
    site: String,
    mail_server: SmtpServer,
    /// Hugo's browser.
    operator: Browser,
    /// Everybody else's browser. It holds Alice's passkey.
    browser: Browser,
}

async fn press(browser: &Browser, button: &str, then: &str) {
    browser.press(button).await.unwrap();
    browser.wait_for_text(then).await.unwrap();
}

pub(crate) async fn first_sign_in(browser: &Browser, url: &str, name: &str, passcode: &str) {
    browser.open(url).await.unwrap();
    send(
        browser,
        &[("User name", name), ("Password", &seeded_password(name))],
        "Enter your temporary access code",
    )
    .await;
    send(browser, &[("Temporary access code", passcode)], "Scan this QR code").await;
    let key = browser.texts("#key").await.unwrap().remove(0);
    send(browser, &[("Code from the app", &app_code(&key, 0))], "Save your recovery codes").await;
    browser.click("#onward").await.unwrap();
    browser.wait_for_text("Sign out").await.unwrap();
}

async fn pass_passkey(browser: &Browser, then: &str) {
    browser.wait_for_text(CODE_PAGE).await.unwrap();
    assert!(!browser.text().await.unwrap().contains("Hugo Test"), "the operator is named before the method");
    use_passkey(browser, then).await;
}

/// Runs axe-core again if the page reloads itself during the check.
async fn check_reloading_page(browser: &Browser) {
    let check = || async { axe::violations(browser, Rules::All).await.ok() };
    assert_eq!(wait::until("axe has checked the page", TIMEOUT, check).await.unwrap(), Vec::<String>::new());
}

impl Scenario {
    async fn register_everybody(&self, administrator_passcode: &str) {
        let Self { world, site, operator, browser, .. } = self;
        first_sign_in(browser, &format!("{site}/admin/"), "ada", administrator_passcode).await;
        for (page, text) in [("safeguards", "Review changes"), ("approvals", "No request waits for you")] {
            browser.open(&format!("{site}/admin/{page}")).await.unwrap();
            browser.wait_for_text(text).await.unwrap();
            look(browser, &format!("admin-{page}")).await;
        }
        browser.forget_cookies().await.unwrap();
        for (name, own_browser) in [("hugo", operator), ("ivan", browser)] {
            let output = world.realm.passquorum(1, &["user", "passcode", name, "--json"]).await.unwrap();
            let passcode = field(&output, "passcode").unwrap();
            first_sign_in(own_browser, &format!("{site}/helpdesk/"), name, &passcode).await;
        }
        begin_registration(browser, site, "alice", OVERVIEW).await;
        browser.add_authenticator().await.unwrap();
        press(browser, "Add a passkey", "Choose a place that you can reach").await;
        send(browser, &[], "Save your recovery codes").await;
        send(browser, &[], ADDED).await;
        press(browser, "Done", "Your methods have been saved").await;
    }

    async fn kill_leader(&mut self) {
        next_death(&mut self.world, &mut self.dead).await;
    }

    async fn binds(&self, user: &str, password: &str) -> bool {
        self.world.domain.bind_works(user, password).await.unwrap()
    }

    async fn email(&self, user: &str, subject: &str) -> String {
        let is_expected = |email: &String| {
            header(email, "X-Rig-To").is_some_and(|to| to.starts_with(user))
                && header(email, "Subject").is_some_and(|line| line.contains(subject))
        };
        let find = || async { self.mail_server.emails().ok()?.into_iter().find(is_expected) };
        mail::text(&wait::until(&format!("{user} has the email {subject:?}"), TIMEOUT, find).await.unwrap())
            .unwrap()
    }

    /// The link in an email to Alice, with the load balancer's address: these nodes were given their own.
    async fn emailed_link(&self, subject: &str, path: &str) -> String {
        let text = self.email("alice", subject).await;
        let (_, rest) = text.split_whitespace().find_map(|word| word.split_once(path)).expect(&text);
        format!("{}{path}{rest}", self.site)
    }

    async fn find(&self, user: &str) {
        self.operator.open(&format!("{}/helpdesk/", self.site)).await.unwrap();
        send(&self.operator, &[(SEARCH, user)], "Latest events").await;
    }

    async fn request_approval(&self, user: &str) {
        let operator = &self.operator;
        self.find(user).await;
        operator.fill("reason", REASON).await.unwrap();
        operator.click("#task-ResetPassword").await.unwrap();
        look(operator, "approval-request").await;
        press(operator, "Ask for approval", "waits for a second person").await;
        assert!(operator.texts(RESET_FORM).await.unwrap().is_empty(), "a reset is offered without approval");
    }

    async fn reset_with_approval(&self, user: &str) {
        let operator = &self.operator;
        operator.wait_for_text("The request was approved").await.unwrap();
        assert_eq!(operator.texts(RESET_FORM).await.unwrap().len(), 1);
        operator.click("#must-change").await.unwrap();
        press(operator, "Set the new password", "The new password is set.").await;
        let password = operator.texts("code.passcode").await.unwrap().remove(0);
        assert!(self.binds(user, &password).await);
        assert!(!self.binds(user, &seeded_password(user)).await);
        self.find(user).await;
        assert!(operator.texts(RESET_FORM).await.unwrap().is_empty(), "a second reset is offered");
    }

    async fn a_second_operator_approves(&mut self) {
        self.request_approval("dave").await;
        self.browser.open(&format!("{}/helpdesk/", self.site)).await.unwrap();
        press(&self.browser, "Approvals", REASON).await;
        look(&self.browser, "approval-by-operator").await;
        self.kill_leader().await;
        press(&self.browser, "Approve", "The request was approved").await;
        self.reset_with_approval("dave").await;
    }

    async fn a_manager_with_a_new_passkey_is_not_asked(&mut self) {
        self.request_approval("bob").await;
        look(&self.operator, "approval-pending").await;
        self.browser.open(&format!("{}/self-service/start/approve", self.site)).await.unwrap();
        send(&self.browser, &[("Your user name", "alice")], CODE_PAGE).await;
        pass_passkey(&self.browser, "No request waits for you").await;
        look(&self.browser, "approval-none-for-manager").await;
    }

    /// Opens the caller's form, and returns the number that the operator sees.
    async fn start_call(&self) -> String {
        self.find("alice").await;
        press(&self.operator, "Create a number for the caller", "This page continues by itself").await;
        self.browser.open(&format!("{}/self-service/call", self.site)).await.unwrap();
        let read = || async { self.operator.texts("code.passcode").await.ok()?.pop() };
        wait::until("the operator sees the number", TIMEOUT, read).await.unwrap()
    }

    async fn enter_number(&self, number: &str) {
        send(&self.browser, &[("Your user name", "alice"), ("Confirmation number", number)], CODE_PAGE).await;
        pass_passkey(&self.browser, "Hugo Test").await;
    }

    async fn confirm_call(&self) {
        press(&self.browser, "Confirm the call", "You have confirmed the call").await;
        self.operator.wait_for_text("You have verified the caller").await.unwrap();
    }

    async fn grant_to_caller(&self, task: &str) {
        press(&self.operator, task, "The caller can now continue").await;
        assert!(self.operator.texts("code.passcode").await.unwrap().is_empty(), "the operator sees a secret");
    }

    async fn a_passkey_verifies_a_caller(&mut self) {
        let number = self.start_call().await;
        check_reloading_page(&self.operator).await;
        look(&self.browser, "call-number").await;
        self.enter_number(&number).await;
        look(&self.browser, "call-consent").await;
        self.kill_leader().await;
        self.confirm_call().await;
        check_reloading_page(&self.browser).await;
        look(&self.operator, "call-verified").await;
        self.grant_to_caller("Let the caller choose a password").await;
        assert!(self.binds("alice", &seeded_password("alice")).await);
        reset_to(&self.browser, &self.world, FORGOTTEN).await;
        assert!(!self.binds("alice", &seeded_password("alice")).await);
    }

    async fn enter_passcode(&self, passcode: &str, then: &str) {
        start_task(&self.browser, &self.site, "use-passcode", "alice").await;
        self.browser.wait_for_text("Enter your temporary access code").await.unwrap();
        send(&self.browser, &[("Temporary access code", passcode)], then).await;
    }

    async fn an_objection_ends_a_passcode(&mut self) {
        let number = self.start_call().await;
        self.enter_number(&number).await;
        self.confirm_call().await;
        self.grant_to_caller("Assign a temporary access code").await;
        self.browser.wait_for_text("Write this temporary access code down").await.unwrap();
        look(&self.browser, "call-passcode").await;
        let passcode = self.browser.texts("#passcode").await.unwrap().remove(0);
        let link = self.emailed_link("assigned you a temporary access code", "/self-service/not-me#").await;

        // A mail scanner opens the link and runs its script, but confirms nothing.
        self.browser.open(&link).await.unwrap();
        look(&self.browser, "objection").await;
        self.enter_passcode(&passcode, "This temporary access code works from").await;

        self.browser.open(&link).await.unwrap();
        self.kill_leader().await;
        press(&self.browser, "Block password resets for my account", "Your self-service is locked").await;
        look(&self.browser, "objection-done").await;
        self.enter_passcode(&passcode, "The user name or the code is incorrect").await;
        start_task(&self.browser, &self.site, "forgot-password", "alice").await;
        pass_passkey(&self.browser, "Self-service is locked because").await;
        assert!(self.binds("alice", FORGOTTEN).await);
        assert!(self.email("ada", "was reported").await.contains("Alice Test"));

        self.operator.open(&link).await.unwrap();
        press(&self.operator, "Block password resets for my account", "a report was already made").await;
        self.find("alice").await;
        self.operator.wait_for_text("may still be able to sign in with the present password").await.unwrap();
        look(&self.operator, "objection-helpdesk").await;
    }
}

#[tokio::test]
async fn the_manuals_safeguards_hold_while_the_leader_dies() {
    let world = install::start_empty_world().await;
    let passcode = install::connect(&world).await;
    world.realm.passquorum(1, &["policy", "audit", "--check"]).await.unwrap();
    let balancer = balance(&world).await;
    // Browsers allow no passkeys at an IP address.
    let site = balancer.url().replace("127.0.0.1", "localhost");
    let mail_server = install::add_helpdesk_and_email(&world, &site).await;
    let audit = world.realm.passquorum(1, &["policy", "audit", "--check"]).await.unwrap();
    // Managers approve, and until the grace period ends their password can register a method.
    assert!(
        audit.contains("one operator and the password of an approver and access to the company network"),
        "{audit}"
    );
    assert!(audit.contains("Outside the company network, the password alone opens no way"), "{audit}");

    let operator = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    let mut scenario = Scenario { world, dead: None, site, mail_server, operator, browser };
    scenario.register_everybody(&passcode).await;
    scenario.a_second_operator_approves().await;
    // Once the helpdesk has changed Alice's account, that alone would bar her.
    scenario.a_manager_with_a_new_passkey_is_not_asked().await;
    scenario.a_passkey_verifies_a_caller().await;
    scenario.an_objection_ends_a_passcode().await;

    scenario.operator.stop().await.unwrap();
    scenario.browser.stop().await.unwrap();
    scenario.mail_server.stop().await.unwrap();
    balancer.stop().await.unwrap();
    scenario.world.stop().await;
}

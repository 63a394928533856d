//! The tour in Chromium, with a passkey, an objection, and the leader killed by its button.

use crate::factors::{CODE_PAGE, use_passkey};
use crate::journey::{choose_password, look, screenshots, start_task};
use crate::turn::Turn;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::cluster::{Cluster, binary};
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::{ports, wait};
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(60);

struct Visitor {
    browser: Browser,
    site: String,
}

impl Visitor {
    async fn send(&self, entries: &[(&str, &str)], then: &str) {
        for (field, value) in entries {
            self.browser.fill(field, value).await.unwrap();
        }
        self.browser.submit().await.unwrap();
        self.browser.wait_for_text(then).await.unwrap();
    }

    async fn open(&self, path: &str) {
        self.browser.open(&format!("{}{path}", self.site)).await.unwrap();
    }

    /// Loads the guide until it has an element, and returns the element's text.
    async fn guide_shows(&self, css: &str) -> String {
        let shown = || async {
            self.open("/").await;
            self.browser.texts(css).await.ok()?.into_iter().next()
        };
        wait::until(css, TIMEOUT, shown).await.unwrap()
    }

    async fn sign_in(&self, path: &str, name: &str, password: &str, then: &str) {
        let code = self.guide_shows(".app-code").await;
        self.open(path).await;
        self.send(&[("User name", name), ("Password", password)], "Enter the code from your app").await;
        self.send(&[("code", &code)], then).await;
    }

    async fn object_to_a_notice(&self) {
        self.open("/").await;
        let script = "document.querySelectorAll('.email').forEach(email => email.open = true)";
        let find_link = || async {
            self.browser.execute(script).await.ok()?;
            let text = self.browser.text().await.ok()?;
            text.split_whitespace()
                .find(|word| word.starts_with(&self.site) && word.contains('#'))
                .map(str::to_owned)
        };
        let link = wait::until("a notice has a link", TIMEOUT, find_link).await.unwrap();
        self.browser.open(&link).await.unwrap();
        self.send(&[], "Your self-service is locked").await;
    }

    async fn set_password(&self, new: &str) {
        choose_password(&self.browser, new).await;
        self.send(&[], "Your password has been changed").await;
    }
}

#[tokio::test]
async fn a_visitor_takes_the_tour_with_an_app_a_passkey_and_a_killed_leader() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-tour-").tempdir().unwrap();
    let cluster = Cluster::tour(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let line = cluster.demo_line().unwrap();
    let password =
        |user: &str| line.accounts.iter().find(|account| account.user == user).unwrap().password.clone();
    let site = line.tour.clone().unwrap().trim_end_matches('/').to_owned();
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    let visitor = Visitor { browser, site };
    let browser = &visitor.browser;
    let site = &visitor.site;

    let client = https::client(Trust::Anyone).unwrap();
    let kill = "/tour/nodes/1/kill";
    for (name, value) in [("origin", "http://other.example"), ("host", "other.example")] {
        assert_eq!(
            client.post(format!("{site}{kill}")).header(name, value).send().await.unwrap().status(),
            403
        );
    }
    let at_node = client.post(format!("{}{kill}", cluster.node(1).unwrap().health)).send().await.unwrap();
    assert_eq!(at_node.status(), 404);

    visitor.open("/self-service/").await;
    look(browser, "tour-start-page").await;
    let code = visitor.guide_shows(".app-code").await;
    start_task(browser, site, "forgot-password", "alice").await;
    browser.wait_for_text(CODE_PAGE).await.unwrap();
    visitor.send(&[("code", &code)], "Choose a new password").await;
    visitor.set_password("Tour-Passphrase-77").await;
    assert!(browser.texts(".systems li").await.unwrap()[0].contains("It accepted the new password."));
    assert!(visitor.guide_shows(".wiki-change").await.contains("alice"));
    assert!(visitor.guide_shows(".email").await.contains("alice@demo.example"));

    start_task(browser, site, "register", "bob").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    visitor.send(&[("Password", &password("bob"))], "Your methods").await;
    browser.add_authenticator().await.unwrap();
    browser.press("Add a passkey").await.unwrap();
    browser.wait_for_text("Choose a place that you can reach").await.unwrap();
    visitor.send(&[], "Save your recovery codes").await;
    visitor.send(&[], "Your methods").await;
    browser.press("Done").await.unwrap();
    browser.wait_for_text("Your methods have been saved").await.unwrap();

    start_task(browser, site, "forgot-password", "bob").await;
    use_passkey(browser, "Choose a new password").await;
    let reset = browser.url().await.unwrap();
    let leader = visitor.guide_shows(".nodes li:has(.good) strong").await;
    // The list may be refreshed between finding its button and pressing it, so a script does both at once.
    let press = async |label: String| {
        browser.execute(&format!("document.querySelector(\"[aria-label='{label}']\").click()")).await.unwrap()
    };
    press(format!("Kill {leader}")).await;
    browser.wait_for_text("Stopped").await.unwrap();
    browser.open(&reset).await.unwrap();
    visitor.set_password("Tour-Passphrase-78").await;
    assert_ne!(visitor.guide_shows(".nodes li:has(.good) strong").await, leader);
    look(browser, "tour-guide").await;

    visitor.sign_in("/helpdesk/", "hugo", &password("hugo"), "Name, email, phone or department").await;
    for (user, verdict) in
        [("alice", "Can reset with an authenticator app"), ("dave", "the account is disabled")]
    {
        visitor.open("/helpdesk/").await;
        visitor.send(&[("Name, email, phone or department", user)], verdict).await;
        browser.click("#directory summary").await.unwrap();
        browser.wait_for_text("Assigned by OU").await.unwrap();
        browser.wait_for_text("Password last set").await.unwrap();
        look(browser, &format!("tour-helpdesk-{user}")).await;
    }

    visitor.sign_in("/admin/", "ada", &password("ada"), "users have registered").await;
    visitor.open("/admin/nodes").await;
    look(browser, "tour-cluster").await;
    visitor.open("/").await;
    press(format!("Start {leader}")).await;
    let is_back = || async { (browser.text().await.ok()?.matches("Follower").count() == 2).then_some(()) };
    wait::until("the guide shows two followers", TIMEOUT, is_back).await.unwrap();
    visitor.open("/admin/").await;
    assert!(!browser.texts(".charts .big").await.unwrap().contains(&"0".to_owned()), "no chart is empty");
    look(browser, "tour-dashboard").await;
    browser.press("Shortcuts").await.unwrap();
    look(browser, "tour-shortcuts").await;
    browser.press("Who reset a password").await.unwrap();
    browser.wait_for_text("Download CSV").await.unwrap();
    let rows = browser.texts("table.report tbody tr:nth-child(-n+3)").await.unwrap();
    assert!(
        rows[0].contains("bob") && rows[1].contains("alice") && rows[2].contains("Sample data"),
        "{rows:?}"
    );

    let file = dir.path().join("audit.csv");
    let mut command = std::process::Command::new(binary().unwrap());
    command.args(["report", "show", "audit", "--action", "reset", "--user", "bob", "--out"]).arg(&file);
    assert!(command.arg("--dir").arg(dir.path().join("demo/node-2")).output().unwrap().status.success());
    assert_eq!(std::fs::read_to_string(file).unwrap().matches("\"password.reset\",\"success\"").count(), 1);

    visitor.open("/self-service/call").await;
    browser.wait_for_text("Confirm a call to the helpdesk").await.unwrap();
    visitor.object_to_a_notice().await;

    visitor.browser.stop().await.unwrap();
    cluster.stop().await.unwrap();
}

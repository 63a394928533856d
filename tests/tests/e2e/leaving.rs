//! A user authenticates and then leaves a task, at each of four entry points. The next person at that browser cannot
//! continue the task. A copy of the cookies does not work at another node either, even after the node that ended the
//! tasks has died.

use crate::World;
use crate::journey::{ANSWERS, FORGOTTEN, give_answers, screenshots};
use crate::visitor::Visitor;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::wait;
use reqwest::{Client, StatusCode, header};
use std::time::Duration;

/// How long the realm may take to recover. This is only a timeout, not a performance target.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(60);
const NEW_PASSWORD: &str = "Choose a new password";

/// A copy of a page's form and cookies: enough to submit the form.
struct Copy {
    step: String,
    cookies: String,
    form: Vec<(&'static str, String)>,
}

impl Copy {
    async fn of(browser: &Browser, entry_point: &str) -> Self {
        let cookies = browser.cookies().await.unwrap();
        let pair = |cookie: &serde_json::Value| {
            format!("{}={}", cookie["name"].as_str().unwrap(), cookie["value"].as_str().unwrap())
        };
        let page = browser.source().await.unwrap();
        let hidden = |name: &'static str| {
            let after = page.split(&format!("name=\"{name}\" value=\"")).nth(1).unwrap();
            (name, after.split('"').next().unwrap().to_owned())
        };
        let password = ["new", "confirm"].map(|name| (name, FORGOTTEN.to_owned()));
        Self {
            step: format!("{entry_point}step"),
            cookies: cookies.iter().map(pair).collect::<Vec<_>>().join("; "),
            form: [hidden("csrf"), hidden("step")].into_iter().chain(password).collect(),
        }
    }

    /// Submits the form to a node and returns the status. Returns `None` after a server error or without a response.
    async fn send(&self, client: &Client, base: &str) -> Option<StatusCode> {
        let request = client.post(format!("{base}{}", self.step)).header(header::COOKIE, &self.cookies);
        let status = request.form(&self.form).send().await.ok()?.status();
        (!status.is_server_error()).then_some(status)
    }
}

#[tokio::test]
async fn abandoned_task_cannot_be_continued() {
    let mut world = World::start().await;
    let perimeter = world.realm.join_dmz().await.unwrap();
    let password = seeded_password("alice");
    Visitor::new().register(&world.base(1), "alice", &password, ANSWERS).await;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Blocked).await.unwrap();
    let mut copies = Vec::new();
    for (node, entry_point, task, page) in [
        (1, "/self-service/", "forgot-password", NEW_PASSWORD),
        (1, "/self-service/", "manage-profile", "Choose your security questions"),
        (1, "/logon/", "forgot-password", NEW_PASSWORD),
        (perimeter, "/self-service/", "forgot-password", NEW_PASSWORD),
    ] {
        let site = world.base(node);
        browser.open(&format!("{site}{entry_point}start/{task}")).await.unwrap();
        browser.fill("Your user name", "alice").await.unwrap();
        browser.submit().await.unwrap();
        if task == "manage-profile" {
            browser.wait_for_text("Enter your password").await.unwrap();
            browser.fill("Password", &password).await.unwrap();
            browser.submit().await.unwrap();
        } else {
            give_answers(&browser).await;
        }
        browser.wait_for_text(page).await.unwrap();
        copies.push(Copy::of(&browser, entry_point).await);
        browser.press("Cancel").await.unwrap();
        browser.wait_for_text("What would you like to do?").await.unwrap();
        // The next person at that browser.
        browser.open(&format!("{site}{entry_point}step")).await.unwrap();
        browser.wait_for_text("It was cancelled").await.unwrap();
    }
    browser.stop().await.unwrap();

    let client = https::client(Trust::Anyone).unwrap();
    for copy in &copies {
        assert_eq!(copy.send(&client, &world.base(2)).await, Some(StatusCode::GONE), "{}", copy.step);
    }
    world.realm.cluster.kill9(1).await.unwrap();
    for (copy, node) in copies.iter().zip([2, 3, 2, 3]) {
        let base = world.base(node);
        let replay_status =
            wait::until("a node can tell", RECOVERY_TIMEOUT, || copy.send(&client, &base)).await.unwrap();
        assert_eq!(replay_status, StatusCode::GONE, "{}", copy.step);
    }
    assert!(world.domain.bind_works("alice", &password).await.unwrap(), "the password is as it was");
    world.stop().await;
}

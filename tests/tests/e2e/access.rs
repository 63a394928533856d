//! Runs axe-core on every linked page and on the pages of the tasks: on a desktop and a phone, light and dark. A page
//! that is wider than the phone fails too (WCAG 2.2, 1.4.10).

use crate::journey::{screenshots, start_task};
use crate::turn::Turn;
use passquorum_tests::rig::axe::{self, Rules};
use passquorum_tests::rig::browser::{Browser, Colours, Scripts, Viewport};
use passquorum_tests::rig::cluster::{Account, Cluster};
use passquorum_tests::{ports, wait};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

const LINKS: &str = "return [...document.querySelectorAll('a[href]')]
    .filter((link) => link.origin === location.origin && !link.hasAttribute('download') && !link.hreflang)
    .map((link) => link.pathname + link.search)";
/// A script that lists the elements that make the page wider than the window, if any. It ignores those in scrolling
/// boxes.
const OVERHANG: &str = "const { scrollWidth, clientWidth } = document.documentElement;
    if (scrollWidth <= clientWidth) return '';
    return `${scrollWidth - clientWidth} pixels: ` + [...document.body.querySelectorAll('*')]
        .filter((one) => Math.max(one.getBoundingClientRect().right, one.scrollWidth) > clientWidth && !one.closest('.scroll'))
        .map((one) => one.outerHTML.slice(0, 80)).join(' | ')";

/// The combinations in which each page is checked.
const LOOKS: [(Viewport, Colours, Rules); 3] = [
    (Viewport::Desktop, Colours::Light, Rules::All),
    (Viewport::Desktop, Colours::Dark, Rules::Colours),
    (Viewport::Phone, Colours::Light, Rules::Layout),
];

struct Inspector {
    browser: Browser,
    site: String,
    /// Each violation, with the first page that has it.
    found: BTreeMap<String, String>,
    pages: usize,
    administrator: Account,
}

impl Inspector {
    /// Checks the open page.
    async fn look(&mut self, name: &str) {
        self.pages += 1;
        for (viewport, colours, rules) in LOOKS {
            self.browser.resize(viewport).await.unwrap();
            self.browser.prefer(colours).await.unwrap();
            let mut wrong = axe::violations(&self.browser, rules).await.unwrap();
            let overhang = self.browser.execute(OVERHANG).await.unwrap();
            if overhang != "" {
                wrong.push(format!("wider than the window: {overhang}"));
            }
            for wrong in wrong {
                self.found.entry(wrong).or_insert_with(|| format!("{name}, {viewport:?}, {colours:?}"));
            }
        }
        self.browser.resize(Viewport::Desktop).await.unwrap();
        self.browser.prefer(Colours::Light).await.unwrap();
    }

    /// Sends the form that is open, and waits for the page that it leads to.
    async fn submit(&self) {
        self.browser.execute("window.isLeft = true").await.unwrap();
        self.browser.submit().await.unwrap();
        let arrived = "return !window.isLeft && document.readyState === 'complete'";
        wait::until("the next page is there", Duration::from_secs(60), || async {
            // The script fails while the browser is between two pages.
            (self.browser.execute(arrived).await.ok()? == true).then_some(())
        })
        .await
        .unwrap();
    }

    /// Checks the pages that links reach from `start`, one of each kind.
    async fn walk(&mut self, start: &str) {
        let mut seen = BTreeSet::new();
        let mut pending = vec![start.to_owned()];
        while let Some(path) = pending.pop() {
            if !seen.insert(kind(&path)) {
                continue;
            }
            self.open(&path).await;
            if self.browser.execute("return document.contentType").await.unwrap() != "text/html" {
                continue;
            }
            self.look(&path).await;
            let links = self.browser.execute(LINKS).await.unwrap();
            let links = links.as_array().unwrap().iter().map(|link| link.as_str().unwrap().to_owned());
            pending.extend(links.filter(|link| link.starts_with(start)));
        }
    }

    async fn sign_in(&mut self, site: &str, account: &Account) {
        self.browser.open(&format!("{}{site}", self.site)).await.unwrap();
        self.look(&format!("{site} before the sign-in")).await;
        self.browser.fill("User name", &account.user).await.unwrap();
        self.browser.fill("Password", "not-the-password-1").await.unwrap();
        self.submit().await;
        self.look(&format!("{site} after a wrong password")).await;
        self.enter(site, account).await;
    }

    async fn enter(&self, site: &str, account: &Account) {
        self.browser.open(&format!("{}{site}", self.site)).await.unwrap();
        self.browser.fill("User name", &account.user).await.unwrap();
        self.browser.fill("Password", &account.password).await.unwrap();
        self.submit().await;
    }

    /// Sensitive forms need a sign-in of the last five minutes, and a busy machine takes longer for all pages.
    async fn open(&self, path: &str) {
        let url = format!("{}{path}", self.site);
        self.browser.open(&url).await.unwrap();
        if !path.contains("/sign-in") && self.browser.url().await.unwrap().contains("/admin/sign-in") {
            self.browser.forget_cookies().await.unwrap();
            self.enter("/admin/", &self.administrator).await;
            self.browser.open(&url).await.unwrap();
        }
    }

    /// Checks the Helpdesk site with an unknown name and with an existing user.
    async fn help(&mut self, person: &str) {
        self.look("helpdesk, find").await;
        for (name, page) in [("no-such-person", "helpdesk, nobody"), (person, "helpdesk, a person")] {
            self.browser.open(&format!("{}/helpdesk/", self.site)).await.unwrap();
            self.browser.fill("Name, email, phone or department", name).await.unwrap();
            self.submit().await;
            self.look(page).await;
        }
        self.browser.wait_for_text("Security questions").await.unwrap();
    }

    /// Checks the pages of *Forgot My Password*, including that after a wrong answer.
    async fn forget(&mut self, alice: &Account) {
        start_task(&self.browser, &self.site, "forgot-password", &alice.user).await;
        let answers = alice.answers.as_object().unwrap().clone();
        for given in [Some("wrong"), None] {
            self.browser.wait_for_text("Answer your security questions").await.unwrap();
            self.look("forgot-password, questions").await;
            for (question, answer) in &answers {
                self.browser.fill(question, given.unwrap_or(answer.as_str().unwrap())).await.unwrap();
            }
            self.submit().await;
        }
        self.browser.wait_for_text("Choose a new password").await.unwrap();
        self.look("forgot-password, new password").await;
        self.browser.fill("New password", "short").await.unwrap();
        self.browser.fill("New password again", "other").await.unwrap();
        self.browser.wait_for_text("Weak").await.unwrap();
        self.look("forgot-password, a password against the rules").await;
        crate::journey::choose_password(&self.browser, "Access-Passphrase-77").await;
        self.submit().await;
        self.browser.wait_for_text("Your password has been changed").await.unwrap();
        self.look("forgot-password, done").await;
    }

    /// Checks the pages of a bulk task that no link reaches.
    async fn answer_a_breach(&mut self) {
        self.open("/admin/breach").await;
        self.browser.fill("Users", "bob\nhugo\nno-such-person").await.unwrap();
        self.browser.choose("Self-service", "Lock").await.unwrap();
        self.browser.fill("Reason", "Incident 7").await.unwrap();
        self.submit().await;
        self.look("after a breach, dry run").await;
        self.submit().await;
        self.browser.wait_for_text("2 of 2 users done").await.unwrap();
        self.look("after a breach, task").await;
    }

    async fn register(&mut self, person: &Account) {
        start_task(&self.browser, &self.site, "register", &person.user).await;
        self.browser.wait_for_text("Enter your password").await.unwrap();
        self.look("register, password").await;
        self.browser.fill("Password", &person.password).await.unwrap();
        self.submit().await;
        self.browser.wait_for_text("Choose your security questions").await.unwrap();
        self.look("register, questions").await;
        // The browser itself refuses to submit the empty form.
        self.browser.submit().await.unwrap();
        self.look("register, nothing given").await;
    }
}

/// A path without its ids and query values, so that only one of many similar pages is checked.
fn kind(path: &str) -> String {
    let (path, query) = path.split_once('?').unwrap_or((path, ""));
    let own = |part: &&str| part.len() >= 32 || part.parse::<u64>().is_ok();
    let parts: Vec<&str> = path.split('/').map(|part| if own(&part) { "*" } else { part }).collect();
    let names: Vec<&str> = query.split('&').map(|pair| pair.split('=').next().unwrap_or(pair)).collect();
    format!("{}?{}", parts.join("/"), names.join("&"))
}

#[tokio::test]
async fn no_page_has_a_fault_that_axe_finds_and_none_is_wider_than_a_phone() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-access-").tempdir().unwrap();
    let cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let accounts = cluster.demo_line().unwrap().accounts.clone();
    let person = |name: &str| accounts.iter().find(|account| account.user == name).unwrap().clone();
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    let site = cluster.node(2).unwrap().health.clone();
    let mut inspector =
        Inspector { browser, site, found: BTreeMap::new(), pages: 0, administrator: person("ada") };

    inspector.walk("/self-service/").await;
    inspector.forget(&person("alice")).await;
    inspector.register(&person("bob")).await;
    inspector.sign_in("/helpdesk/", &person("hugo")).await;
    inspector.help("alice").await;
    inspector.sign_in("/admin/", &person("ada")).await;
    inspector.walk("/admin/").await;
    inspector.answer_a_breach().await;

    let Inspector { browser, found, pages, .. } = inspector;
    assert!(pages >= 37, "only {pages} pages were found");
    let messages: Vec<String> = found.iter().map(|(wrong, page)| format!("{page}: {wrong}")).collect();
    assert!(messages.is_empty(), "{} faults:\n{}", messages.len(), messages.join("\n"));
    browser.stop().await.unwrap();
    cluster.stop().await.unwrap();
}

#[test]
fn of_pages_that_differ_by_a_number_or_an_id_one_is_looked_at() {
    assert_eq!(kind("/admin/policies/5f0c7a52-0a53-4b54-8a4e-8a3d5d0f8f01/edit"), "/admin/policies/*/edit?");
    assert_eq!(kind("/admin/history/12?from=3&to=4"), "/admin/history/*?from&to");
}

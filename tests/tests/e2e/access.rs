//! Checks the layout of every linked page and of the pages of the tasks, and runs axe-core on them: in a large realm, on
//! a desktop and a phone, light and dark.
//!
//! It fails if a page or control extends beyond a window of 1280 or 390 pixels, if a column is narrower than a word of up to
//! 20 characters, or if axe-core finds a violation.

mod large_realm;

use crate::helpdesk::assert_fits_one_screen;
use crate::journey::{save_screenshot, screenshots, start_task};
use crate::turn::Turn;
use passquorum_tests::rig::axe::{self, Rules};
use passquorum_tests::rig::browser::{Browser, Colours, Scripts, Viewport};
use passquorum_tests::rig::cluster::{Account, Cluster};
use passquorum_tests::rig::layout;
use passquorum_tests::rig::mail::SmtpServer;
use passquorum_tests::{ports, wait};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

const LINKS: &str = "return [...document.querySelectorAll('a[href]')]
    .filter((link) => link.origin === location.origin && !link.hasAttribute('download') && !link.hreflang)
    .map((link) => link.pathname + link.search)";
const TABS: &str = "return [...document.querySelectorAll('[role=tab]')].map((tab) => tab.textContent)";
const STATUS: &str = "return performance.getEntriesByType('navigation')[0].responseStatus";

/// Pages that only a form, an email or an unused feature leads to.
const UNLINKED_PAGES: [&str; 8] = [
    "/self-service/call",
    "/self-service/first-password",
    "/self-service/not-me",
    "/self-service/nothing",
    "/admin/directory",
    "/admin/factors/new-provider",
    "/admin/scripts",
    "/admin/search?q=password",
];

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
    /// Checks the open page, with each of its tabs.
    async fn look(&mut self, name: &str) {
        self.pages += 1;
        let tabs: Vec<String> = serde_json::from_value(self.browser.execute(TABS).await.unwrap()).unwrap();
        if tabs.is_empty() {
            self.check(name).await;
        }
        for (index, tab) in tabs.iter().enumerate() {
            self.browser.click(&format!("#tab-{index}")).await.unwrap();
            self.check(&format!("{name}, {tab}")).await;
        }
    }

    async fn check(&mut self, name: &str) {
        for (viewport, colours, rules) in LOOKS {
            self.browser.resize(viewport).await.unwrap();
            self.browser.prefer(colours).await.unwrap();
            self.browser.execute("scrollTo(0, 0)").await.unwrap();
            let mut faults = axe::violations(&self.browser, rules).await.unwrap();
            if colours == Colours::Light {
                let title = format!("layout {viewport:?} {:03} {name}", self.pages).to_lowercase();
                let words: Vec<&str> =
                    title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
                save_screenshot(&self.browser, &words.join("-")).await;
                faults.extend(layout::faults(&self.browser).await.unwrap());
            }
            for fault in faults {
                self.record(format!("{name}, {viewport:?}, {colours:?}"), fault);
            }
        }
        self.browser.resize(Viewport::Desktop).await.unwrap();
        self.browser.prefer(Colours::Light).await.unwrap();
    }

    /// Also prints the fault, so that it is not lost if a later step panics.
    fn record(&mut self, page: String, fault: String) {
        self.found.entry(fault).or_insert_with_key(|fault| {
            eprintln!("{page}: {fault}");
            page
        });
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
        let unlinked = UNLINKED_PAGES.into_iter().filter(|path| path.starts_with(start));
        let mut pending: Vec<String> = unlinked.chain([start]).map(str::to_owned).collect();
        while let Some(path) = pending.pop() {
            if !seen.insert(kind(&path)) {
                continue;
            }
            self.open(&path).await;
            if self.browser.execute("return document.contentType").await.unwrap() != "text/html" {
                continue;
            }
            let status = self.browser.execute(STATUS).await.unwrap().as_u64().unwrap();
            if start == "/admin/" && matches!(status, 403 | 404 | 429 | 500..) {
                self.record(kind(&path), format!("{path} has the status {status}"));
            }
            self.look(&kind(&path)).await;
            let links = self.browser.execute(LINKS).await.unwrap();
            let links = links.as_array().unwrap().iter().map(|link| link.as_str().unwrap().to_owned());
            pending.extend(links.filter(|link| link.starts_with(start) && !link.ends_with("/download")));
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

    /// Checks the Helpdesk site with an unknown name, a list of users, and a reset for one user.
    async fn help(&mut self, person: &str) {
        self.look("helpdesk, find").await;
        self.open("/helpdesk/my-actions").await;
        self.look("helpdesk, my actions").await;
        self.open("/helpdesk/approvals").await;
        self.look("helpdesk, approvals").await;
        for (name, page) in [
            ("no-such-person", "helpdesk, nobody"),
            ("Telecommunications", "helpdesk, a list"),
            (person, "helpdesk, a person"),
        ] {
            self.browser.open(&format!("{}/helpdesk/", self.site)).await.unwrap();
            self.browser.fill("Name, email, phone or department", name).await.unwrap();
            self.submit().await;
            self.look(page).await;
        }
        self.browser.wait_for_text("Security questions").await.unwrap();
        assert_fits_one_screen(&self.browser).await;
        self.browser.click("form[action*='/reset'] .actions button").await.unwrap();
        let shows_password = || async { self.browser.texts(".passcode").await.ok()?.pop() };
        wait::until("the new password is shown", Duration::from_secs(60), shows_password).await.unwrap();
        self.look("helpdesk, after a reset").await;
        assert_fits_one_screen(&self.browser).await;
    }

    /// Checks the pages with which the Admin site answers a form. The last one is a review, which it confirms.
    async fn send_admin_forms(&mut self) {
        for (path, field, value, page) in [
            ("/admin/users", "name", "Telecommunications", "admin, a list of users"),
            ("/admin/users", "name", "alice", "admin, a user"),
            ("/admin/passwords", "name", "alice", "admin, the rules of a user"),
            ("/admin/general", "general.organisation", large_realm::ORGANISATION, "admin, a review"),
        ] {
            self.open(path).await;
            self.browser.fill(field, value).await.unwrap();
            self.submit().await;
            self.look(page).await;
        }
        self.submit().await;
        self.browser.wait_for_text("Saved as revision").await.unwrap();
    }

    /// Shows that the layout check can fail, and leaves the folds as they were.
    async fn assert_finds_planted_faults(&self) {
        for (selector, style, expected) in [
            ("main h1", "width: 200vw", "wider than the window"),
            ("main table", "min-width: 200vw", "off the screen sideways"),
            ("td summary", "width: 2ch", "narrower than the word"),
            ("td details p", "width: 2ch", "once unfolded"),
        ] {
            self.open("/admin/history").await;
            let plant = format!("document.querySelector('{selector}').style.cssText = '{style}'");
            self.browser.execute(&plant).await.unwrap();
            let faults = layout::faults(&self.browser).await.unwrap();
            assert!(faults.iter().any(|fault| fault.contains(expected)), "{selector}: {faults:?}");
            assert!(self.browser.texts("td details[open]").await.unwrap().is_empty());
        }
    }

    /// Checks the pages of *Forgot my password*, including that after a wrong answer.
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

/// A path without its ids, languages, names of texts and query values, so that only one of many similar pages is
/// checked. Each report has its own columns, and so is a kind of its own.
fn kind(path: &str) -> String {
    let (path, query) = path.split_once('?').unwrap_or((path, ""));
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        let is_id = part.len() >= 32 || part.parse::<u64>().is_ok();
        let names_a_text = parts.ends_with(&["languages"]) || parts.contains(&"texts");
        parts.push(if is_id || names_a_text { "*" } else { part });
    }
    let names: Vec<&str> = query.split('&').map(|pair| pair.split('=').next().unwrap_or(pair)).collect();
    let report = query.split('&').find(|pair| pair.starts_with("report="));
    format!("{}?{}", parts.join("/"), report.map_or_else(|| names.join("&"), str::to_owned))
}

#[tokio::test]
async fn no_page_has_a_fault_that_axe_finds_and_none_is_wider_than_a_phone() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-access-").tempdir().unwrap();
    let cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let server = SmtpServer::start(&dir.path().join("mail"), ports::block(1).unwrap()).await.unwrap();
    large_realm::fill(&cluster, &server).await;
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
    inspector.send_admin_forms().await;
    inspector.walk("/admin/").await;
    inspector.answer_a_breach().await;
    inspector.assert_finds_planted_faults().await;

    let Inspector { browser, found, pages, .. } = inspector;
    assert!(pages >= 75, "only {pages} pages were found");
    let mut messages: Vec<String> = found.iter().map(|(wrong, page)| format!("{page}: {wrong}")).collect();
    messages.sort();
    assert!(messages.is_empty(), "{} faults:\n{}", messages.len(), messages.join("\n"));
    browser.stop().await.unwrap();
    server.stop().await.unwrap();
    cluster.stop().await.unwrap();
}

#[test]
fn of_pages_that_differ_by_a_number_or_an_id_one_is_looked_at() {
    assert_eq!(kind("/admin/policies/5f0c7a52-0a53-4b54-8a4e-8a3d5d0f8f01/edit"), "/admin/policies/*/edit?");
    assert_eq!(kind("/admin/history/12?from=3&to=4"), "/admin/history/*?from&to");
    assert_eq!(kind("/admin/languages/de/texts/home-title"), "/admin/languages/*/texts/*?");
    assert_eq!(kind("/admin/reports/show?report=audit&page=2"), "/admin/reports/show?report=audit");
}

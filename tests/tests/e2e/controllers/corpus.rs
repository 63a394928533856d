//! Runs the corpus of the rules through the sites, the browser, and each way to change a password at a controller.

use super::domain::Domain;
use crate::journey::{look, screenshots, start_task};
use crate::visitor::Visitor;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::password_change::{Changed, Way, unicode_pwd};
use passquorum_tests::rig::samba::BASE;
use reqwest::StatusCode;
use serde_json::{Value, json};
use std::fmt::Write as _;
use std::sync::LazyLock;

pub(super) static CORPUS: LazyLock<Value> =
    LazyLock::new(|| serde_json::from_str(include_str!("../../../../libs/rules/corpus.json")).unwrap());

/// The first password of each user.
pub(super) const FIRST: &str = "Made-before-any-rule-1";

/// The rules that a browser cannot check, since it gets no lists and no attributes beyond the user's names.
const NOT_IN_THE_BROWSER: [&str; 3] = ["dictionary", "properties", "breached"];

fn groups() -> impl Iterator<Item = &'static Value> {
    CORPUS["groups"].as_array().unwrap().iter()
}

pub(super) fn account(group: &Value) -> &str {
    group["owner"]["account"].as_str().unwrap()
}

/// Each password of a group with the names of the rules that it breaks.
fn cases(group: &Value) -> impl Iterator<Item = (&str, Vec<&str>)> {
    group["cases"].as_array().unwrap().iter().map(|case| {
        let breaks = case["breaks"].as_array().unwrap().iter().filter_map(Value::as_str);
        (case["password"].as_str().unwrap(), breaks.collect())
    })
}

fn unit(group: &Value) -> String {
    format!("OU={},OU=People,{BASE}", account(group))
}

/// An OU for each group of cases, with a user for each controller, so that no change waits for replication.
pub(super) fn users() -> String {
    let mut ldif = format!(
        "dn: {BASE}\nchangetype: modify\nreplace: minPwdAge\nminPwdAge: 0\n-\nreplace: pwdHistoryLength\npwdHistoryLength: 0\n"
    );
    for group in groups() {
        write!(ldif, "\ndn: {}\nchangetype: add\nobjectClass: organizationalUnit\n", unit(group)).unwrap();
        for user in [1, 2].map(|number| format!("{}-{number}", account(group))) {
            write!(
                ldif,
                "\ndn: CN={user},{}\nchangetype: add\nobjectClass: user\nsAMAccountName: {user}\n",
                unit(group)
            )
            .unwrap();
            writeln!(ldif, "userAccountControl: 512\nunicodePwd:: {}", unicode_pwd(FIRST)).unwrap();
            let display_name = Some(&group["owner"]["display_name"]).filter(|name| *name != account(group));
            let attributes = group["owner"]["attributes"].as_object().into_iter().flatten();
            let values = attributes.flat_map(|(name, values)| {
                values.as_array().unwrap().iter().map(move |value| (name.as_str(), value))
            });
            for (name, value) in values.chain(display_name.map(|name| ("displayName", name))) {
                writeln!(ldif, "{name}:: {}", STANDARD.encode(value.as_str().unwrap())).unwrap();
            }
        }
    }
    ldif
}

pub(super) fn policies(connection: &Value) -> Value {
    let policy = |group: &Value| {
        let rules: Vec<_> =
            group["rules"].as_array().unwrap().iter().map(|rule| json!({ "rule": rule })).collect();
        let scope = json!([{ "connection": connection, "ous": [unit(group)] }]);
        json!({ "id": uuid::Uuid::new_v4().to_string(), "name": account(group), "mode": "on", "scope": scope, "rules": rules })
    };
    groups().map(policy).collect()
}

fn expected(breaks: &[&str]) -> Changed {
    if breaks.is_empty() { Changed::Accepted } else { Changed::RefusedByRules }
}

pub(super) async fn runs_everywhere(domain: &Domain) {
    let site = &domain.realm.cluster.node(domain.node).unwrap().health;
    in_the_browser(domain, site).await;
    for group in groups() {
        at_the_sites(domain, site, group).await;
        for (first, way) in Way::ALL.into_iter().enumerate() {
            // The controllers take turns, so each gets every case and every way. Both for each would take minutes more.
            for (turn, (password, breaks)) in (first..).zip(cases(group)) {
                let index = turn % 2;
                let user = format!("{}-{}", account(group), index + 1);
                assert_eq!(
                    domain.change(index, way, &user, password).await,
                    expected(&breaks),
                    "{way:?} of {user} to {password}"
                );
            }
        }
    }
    eprintln!(
        "{} cases got one verdict at the sites and in 4 ways, at 2 controllers in turn",
        groups().flat_map(cases).count()
    );
}

/// These forms need no script.
async fn at_the_sites(domain: &Domain, site: &str, group: &Value) {
    let user = format!("{}-1", account(group));
    for (password, breaks) in cases(group) {
        let mut visitor = Visitor::new();
        let current = domain.password(&user);
        visitor.identify(site, "change-password", &user).await;
        let status =
            visitor.step(site, &[("current", &current), ("new", password), ("confirm", password)]).await;
        let is_changed = visitor.page().contains("Your password has been changed");
        let by_the_site = status == StatusCode::UNPROCESSABLE_ENTITY
            && !visitor.page().contains("Your organisation does not accept");
        assert_eq!(
            (is_changed, by_the_site),
            (breaks.is_empty(), !breaks.is_empty()),
            "{password}: {}",
            visitor.page()
        );
        domain.note(&user, password, expected(&breaks));
    }
}

/// Types a password, and returns the lines that are not ticked once the page has checked them all.
const UNTICKED: &str = r#"
    const [password, done] = arguments;
    import("/static/rules.js").then(async ({ meets }) => {
        await meets("[]", "");
        const input = document.getElementById("new");
        input.value = password;
        input.dispatchEvent(new Event("input"));
        setTimeout(() => done([...document.querySelectorAll("[data-requires]:not(.met)")].map((line) => line.textContent)));
    }).catch((error) => done(String(error)));
"#;

async fn in_the_browser(domain: &Domain, site: &str) {
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    for group in groups() {
        let user = format!("{}-1", account(group));
        browser.forget_cookies().await.unwrap();
        start_task(&browser, site, "forgot-password", &user).await;
        browser.wait_for_text("Enter your password").await.unwrap();
        browser.fill("Password", &domain.password(&user)).await.unwrap();
        browser.submit().await.unwrap();
        browser.wait_for_text("Choose a new password").await.unwrap();
        for (password, breaks) in cases(group) {
            let unticked = browser.execute_async(UNTICKED, json!([password])).await.unwrap();
            let is_seen = breaks.iter().any(|rule| !NOT_IN_THE_BROWSER.contains(rule));
            assert_eq!(
                unticked.as_array().map(|lines| !lines.is_empty()),
                Some(is_seen),
                "{password}: {unticked}"
            );
        }
        if account(group) == "c-required" {
            look(&browser, "controllers-new-password").await;
        }
    }
    browser.stop().await.unwrap();
}

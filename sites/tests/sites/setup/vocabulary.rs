//! Counts the terms and fields that a new administrator meets, up to the first reset and the first dashboard.

use super::{ADMINS, STAFF, admitted, fill, link};
use crate::browser::{Browser, Page, STEP};
use crate::factors::{add_app, code, forgot, overview};
use crate::fakes::World;
use crate::fakes::config;
use crate::sign_in::enrolment::enrol_app;
use crate::sign_in::second_factor::{FACTOR, PASSWORD};
use crate::staff::{fields_of, set, sign_in, upload};
use passquorum_domain::config::RealmConfig;
use passquorum_sites_engine::configuration::setup::SETUP_PATH;

const MAX_TERMS: usize = 12;

/// The terms that a new administrator may not know. Each matches the beginning of a word.
const TERMS: &str = "realm, cluster, node, voter, leader, dmz node, access account, alias, polic, standard, strict, \
    classic, method, strong method, second factor, passkey, passcode, recovery code, safeguard, workflow, staff, \
    operator, inside, protected account, approval, token, role, attempt counting, daily task, recipient, \
    service account, temporary access code";

/// What the first page with a term must say.
const EXPLANATIONS: [(&str, &str); 11] = [
    ("service account", "service account an ordinary user"),
    ("polic", "policy the settings for"),
    ("method", "method is how users prove"),
    ("passkey", "passkey fingerprint face or pin"),
    ("recovery code", "recovery code from a printed list"),
    ("second factor", "second factor an authenticator app"),
    ("operator", "operators they help users"),
    ("temporary access code", "temporary access code which works once"),
    ("safeguard", "safeguards are rules"),
    ("node", "server that runs passquorum is a node"),
    ("cluster", "together they form a cluster"),
];

/// Each tag of a page's main part with the text after it, except in closed folds.
fn unfolded_tags(page: &Page) -> Vec<(&str, &str)> {
    let main = page.html.split_once("<main").unwrap().1.split_once("</main>").unwrap().0;
    let mut tags = Vec::new();
    let mut open_folds = Vec::new();
    let mut is_open = true;
    for (tag, text) in main.split('<').filter_map(|part| part.split_once('>')) {
        match tag.split(' ').next() {
            Some("details") => is_open = tag.contains(" open"),
            Some("/summary") => open_folds.push(is_open),
            Some("/details") => assert!(open_folds.pop().is_some(), "a fold has no summary"),
            _ => {}
        }
        if !open_folds.contains(&false) {
            tags.push((tag, text));
        }
    }
    tags
}

/// Without the menu's pages and the shortcuts, which take a click to see.
fn header_tags(page: &Page) -> Vec<(&str, &str)> {
    let header = page.html.split_once("<header").unwrap().1.split_once("</header>").unwrap().0;
    let tags = header.split('<').filter_map(|part| part.split_once('>'));
    tags.filter(|(tag, _)| !tag.starts_with("a href=\"/admin/") && !tag.starts_with("p aria-hidden"))
        .collect()
}

/// In lower case, each after one space.
fn words(page: &Page) -> String {
    let texts = header_tags(page).into_iter().chain(unfolded_tags(page)).map(|(_, text)| text);
    let words = texts.flat_map(|text| text.split(|letter: char| !letter.is_alphanumeric()));
    words.filter(|word| !word.is_empty()).flat_map(|word| [" ", word]).collect::<String>().to_lowercase()
}

fn count_fields(page: &Page) -> usize {
    let is_field = |tag: &str| {
        matches!(tag.split(' ').next(), Some("input" | "select" | "textarea"))
            && !tag.contains("type=\"hidden\"")
    };
    unfolded_tags(page).into_iter().filter(|(tag, _)| is_field(tag)).count()
}

async fn pages_up_to_the_domain() -> Vec<Page> {
    let world = World::with(RealmConfig::empty());
    let mut browser = Browser::new(world.node("n1"));
    let welcome = browser.get(&link(&world).await).await;
    let search = fill(&mut browser, &welcome, &[]).await;
    let mut fields = fields_of(&search);
    set(&mut fields, "domain", "corp.example");
    let ca = ("ca_file", "ca.pem", include_bytes!("../authorities/one.pem").as_slice());
    let account = upload(&mut browser, SETUP_PATH, &fields, ca).await;
    assert!(
        account.html.contains("will connect to Active Directory at dns://corp.example"),
        "{}",
        account.html
    );
    vec![welcome, search, account]
}

/// They need a realm of their own, since the directory in memory answers only its own connection.
async fn pages_after_the_domain() -> Vec<Page> {
    let world = World::with(RealmConfig { connections: config().connections, ..RealmConfig::empty() });
    *world.consensus.is_alone.lock().unwrap() = true;
    let (mut root, _) = admitted(&world).await;
    let users = root.get(SETUP_PATH).await;
    let rights = fill(&mut root, &users, &[("groups", STAFF)]).await;
    let groups = root.get("/admin/setup?step=Administrators").await;
    let entrance = fill(&mut root, &groups, &[("administrators", ADMINS), ("you", "root")]).await;
    sign_in(&mut root, "admin", "root", PASSWORD).await;
    let mut pages = vec![users, rights, groups, entrance, root.get(FACTOR).await];
    enrol_app(&world, &mut root, FACTOR).await;
    pages.push(root.get("/admin/recovery-codes").await);
    pages.push(root.get("/admin/setup/finish").await);

    let (mut alice, methods) = overview(&world, "alice", "Alice-0ld-Secret").await;
    let key = add_app(&world, &mut alice, 0).await;
    pages.extend([methods, alice.post(STEP, &[]).await]);
    let (mut alice, choice) = forgot(&world, "alice").await;
    pages.extend([choice, alice.post(STEP, &[("method", "1")]).await]);
    pages.push(alice.post(STEP, &[("code", &code(&world, &key, 0))]).await);
    pages.push(alice.post(STEP, &[("new", "Tide-lamp-7-orbit"), ("confirm", "Tide-lamp-7-orbit")]).await);

    let result = root.submit("/admin/setup/finish", &[("name", "alice")]).await;
    assert!(result.html.contains("self-service works"), "{}", result.html);
    let mut dashboard = root.get("/admin/").await;
    // Whoever reads a finding opens its remedy. Its code is a key to the manual, not a term.
    let remedy = "<details><summary>What to do";
    assert!(dashboard.html.contains(remedy), "{}", dashboard.html);
    dashboard.html = dashboard.html.replace(remedy, "<details open><summary>").replace("voter-count", "");
    pages.extend([result, dashboard]);
    pages
}

#[tokio::test]
async fn the_first_reset_takes_few_fields_and_few_terms_and_each_term_is_explained() {
    let mut pages = pages_up_to_the_domain().await;
    pages.extend(pages_after_the_domain().await);
    // The fifth page asks for the service account only because the directory in memory has none.
    let fields: Vec<_> = pages.iter().take(6).map(count_fields).collect();
    assert_eq!(fields, [2, 2, 2, 3, 1, 3]);

    // Host names and commands are not terms.
    let texts: Vec<_> = pages
        .iter()
        .map(|page| {
            words(page)
                .replace(" node 1 example com", "")
                .replace(" token create role voter", "")
                .replace(" set recipient key", "")
        })
        .collect();
    let mut used = Vec::new();
    let mut unexplained = Vec::new();
    for term in TERMS.split(", ") {
        let Some(first) = texts.iter().find(|text| text.contains(&format!(" {term}"))) else { continue };
        used.push(term);
        if !EXPLANATIONS.into_iter().any(|(name, explanation)| name == term && first.contains(explanation)) {
            unexplained.push(format!("{term}:{first}"));
        }
    }
    assert!(used.len() <= MAX_TERMS && unexplained.is_empty(), "{used:?}, unexplained: {unexplained:#?}");
}

#[tokio::test]
async fn without_the_search_the_form_shows_every_field_that_a_domain_needs() {
    let world = World::with(RealmConfig::empty());
    let page = admitted(&world).await.0.get("/admin/setup?step=Domain&servers=").await;
    let tags = unfolded_tags(&page);
    for name in ["alias", "kind", "servers", "base", "ca_file", "bind_name", "bind_password"] {
        assert!(tags.iter().any(|(tag, _)| tag.contains(&format!(" name=\"{name}\""))), "{name}");
    }
    assert!(
        words(&page).contains("short name which users see before a backslash"),
        "the alias is not explained"
    );
}

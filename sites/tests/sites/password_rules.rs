//! Password rules other than length and complexity: shown on the page, enforced on submit, and edited on the Admin
//! site.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use crate::browser::*;
use crate::fakes::*;
use crate::staff::{administrator, fields_of, location, send, set};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::password_policy::PolicyRule;
use passquorum_rules::rule::{
    BreachedRule, DictionaryRule, PropertiesRule, RepetitionRule, Rule, SequenceRule, SymmetryRule,
};

fn rules() -> Vec<PolicyRule> {
    let bound = Some(2);
    vec![
        Rule::Repetition(RepetitionRule { in_a_row: bound, anywhere: Some(4), case_sensitive: false }).into(),
        Rule::Sequence(SequenceRule { max_len: 3, case_sensitive: true }).into(),
        Rule::Symmetry(SymmetryRule {
            refuse_whole: true,
            ends: bound,
            part: Some(5),
            case_sensitive: false,
        })
        .into(),
        Rule::Dictionary(DictionaryRule {
            words: ["Quarterly"].into_iter().collect(),
            anywhere: true,
            ..DictionaryRule::default()
        })
        .into(),
        Rule::Properties(PropertiesRule {
            attributes: [
                "sAMAccountName".to_owned().try_into().unwrap(),
                "userPrincipalName".to_owned().try_into().unwrap(),
            ]
            .into(),
            min_len: 3,
            reversed: false,
            substitutions: false,
        })
        .into(),
        Rule::Breached(BreachedRule {}).into(),
    ]
}

/// A realm whose policy has these rules and no others.
fn world_with(rules: Vec<PolicyRule>) -> World {
    let world = World::new();
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    policy.password_rules = rules;
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world
}

/// The page for a new password, after the right answers.
async fn open_reset_form(world: &World) -> (Browser, Page) {
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    let page = browser.post(STEP, &ANSWERS).await;
    (browser, page)
}

async fn choose(browser: &mut Browser, password: &str) -> Page {
    browser.post(STEP, &[("new", password), ("confirm", password)]).await
}

#[tokio::test]
async fn a_page_tells_the_rules_and_a_password_that_breaks_one_is_not_sent_on() {
    let world = world_with(rules());
    *world.breaches.0.lock().unwrap() = Some(vec!["Tr0ub4dor&3"]);
    let (mut browser, page) = open_reset_form(&world).await;
    for expected in [
        r#"data-requires="[{"in-a-row":{"most":2,"case_sensitive":false}}]">No character more than 2 times in a row"#,
        r#"{"anywhere":{"most":4"#,
        r#"{"sequence":{"longest":3,"case_sensitive":true}}"#,
        r#"{"no-palindrome""#,
        r#"{"mirrored-ends":{"most":2"#,
        r#"{"palindrome-inside":{"most":5"#,
        r#"{"no-words":{"words":["alice""#,
        "<li>Contains no blocked word</li>",
        "<li>Not known from a data breach",
    ] {
        assert!(page.html.replace("&#34;", "\"").contains(expected), "{expected}: {}", page.html);
    }
    assert!(!page.html.to_lowercase().contains("quarterly"), "the words stay here");
    for (password, why) in [
        ("Hooo-Zebra-7", "at most 2 times in a row"),
        ("aXaYaZa-Ba-9", "Use the same character at most 4 times."),
        ("Zebra-1234-x", "in sequence, such as"),
        ("zeb7-7bez", "does not read the same backwards"),
        ("zeb-Q7-bez", "Repeat at most 2 characters of the beginning"),
        ("x-abc8cba-Y7", "No part of more than 5 characters"),
        ("my-qUARTerly-7", "without a blocked word"),
        ("Zebra-ALICE-7", "Leave out your account details"),
        ("Tr0ub4dor&3", "known from a data breach"),
    ] {
        let page = choose(&mut browser, password).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{password}");
        assert!(page.html.contains(why), "{password}: {}", page.html);
    }
    assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
    assert_eq!(choose(&mut browser, "Correct-Horse-7").await.heading(), "Your password has been changed");
}

#[tokio::test]
async fn without_its_list_a_node_takes_no_password_under_the_rule_and_says_so_before_one_is_typed() {
    let world = world_with(rules());
    let (mut browser, page) = open_reset_form(&world).await;
    assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE);
    assert!(
        page.html.contains("PQ-NO-BREACH-LIST") && page.html.contains("cannot be checked"),
        "{}",
        page.html
    );
    // The breach list is there when the page loads, and gone when the user submits.
    *world.breaches.0.lock().unwrap() = Some(Vec::new());
    assert_eq!(browser.get(STEP).await.heading(), "Choose a new password");
    *world.breaches.0.lock().unwrap() = None;
    let page = choose(&mut browser, "Correct-Horse-7").await;
    assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE, "{}", page.html);
    assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
    let mut browser = Browser::new(world.node("n1"));
    let page = start(&mut browser, "change-password", "alice").await;
    assert!(page.html.contains("PQ-NO-BREACH-LIST"), "{}", page.html);
}

#[tokio::test]
async fn the_rule_is_turned_on_only_where_there_is_a_list() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}");
    let mut fields = fields_of(&browser.get(&path).await);
    set(&mut fields, "breached", "on");
    set(&mut fields, "sequence", "on");
    set(&mut fields, "sequence.longest", "3");
    let refused = send(&mut browser, &path, &fields).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.html.contains("id=\"f-breached-problem\""), "{}", refused.html);
    *world.breaches.0.lock().unwrap() = Some(Vec::new());
    let saved = send(&mut browser, &path, &fields).await;
    assert!(location(&saved).starts_with(&path), "{}", saved.html);
    let kept = world.consensus.state().config().unwrap().policies[0].password_rules.clone();
    let sequence = Rule::Sequence(SequenceRule { max_len: 3, case_sensitive: false }).into();
    assert_eq!(kept[2..], [sequence, Rule::Breached(BreachedRule {}).into()]);
    // Once the rule is saved, a missing list does not block other edits.
    *world.breaches.0.lock().unwrap() = None;
    let mut fields = fields_of(&browser.get(&path).await);
    set(&mut fields, "name", "All of them");
    assert!(location(&send(&mut browser, &path, &fields).await).starts_with(&path));
}

//! The page *Passwords* and its forms.

use super::{PILOTS, at_least, policy, world_with};
use crate::fakes::*;
use crate::staff::{administrator, fields_of, location, send, set};
use http::StatusCode;
use passquorum_domain::config::passwords::PasswordSettings;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::controllers::{ControllerStatus, DomainStatus, EnforcementStatus};
use passquorum_domain::types::document::JsonDocument;
use serde_json::json;
use uuid::Uuid;

const LISTS: &str = "/admin/passwords/word-lists";

fn stored(world: &World) -> PasswordSettings {
    *world.consensus.state().config().unwrap().general.passwords.clone()
}

fn path(number: u128) -> String {
    format!("/admin/passwords/policies/{}", Uuid::from_u128(number))
}

#[tokio::test]
async fn an_administrator_adds_a_list_and_a_policy_before_the_others_and_reads_each_problem_at_its_input() {
    let world = world_with(&[policy(1, "on", &[], &[])]);
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get(LISTS).await);
    let words: String = (0..25_000).map(|number| format!("Word{number}\r\n")).collect();
    set(&mut fields, "new.name", "common");
    set(&mut fields, "new.words", &format!("{words}ab"));
    let refused = send(&mut browser, LISTS, &fields).await;
    assert!(
        refused.html.contains("id=\"f-new-words-problem\">each word needs 3 to 50 characters, and &#34;ab")
    );
    set(&mut fields, "new.words", &words);
    assert!(location(&send(&mut browser, LISTS, &fields).await).starts_with("/admin/passwords?saved"));

    let page = browser.get("/admin/passwords/policies/new").await;
    let action =
        page.html.split("action=\"").find(|rest| rest.starts_with("/admin/passwords/policies/")).unwrap();
    let action = action.split('"').next().unwrap();
    let mut fields = fields_of(&page);
    for (name, value) in [
        ("name", "Pilots"),
        ("mode", "on"),
        ("place", "1"),
        (&format!("scope.{CONNECTION}.groups"), PILOTS),
        ("dictionary", "on"),
        ("dictionary.lists", "comon"),
        ("age", "on"),
        ("age.by_length", "16 = 365"),
        ("age.least_days", "1"),
        ("required", "on"),
    ] {
        set(&mut fields, name, value);
    }
    let refused = send(&mut browser, action, &fields).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    for input in ["dictionary-lists", "age-by-length", "required"] {
        assert!(refused.html.contains(&format!("id=\"f-{input}-problem\"")), "{input}: {}", refused.html);
    }
    for (name, value) in [("dictionary.lists", "common"), ("age.most_days", "90"), ("required.digits", "1")] {
        set(&mut fields, name, value);
    }
    assert!(location(&send(&mut browser, action, &fields).await).starts_with("/admin/passwords?saved"));
    let names: Vec<_> = stored(&world).policies.into_iter().map(|policy| policy.name).collect();
    assert_eq!(names, ["Pilots", "Policy 1"]);
    assert!(super::change(&world, "alice", "My-w0rd21999-x").await.html.contains("without a blocked word"));

    let page = browser.get("/admin/passwords").await;
    for expected in [
        "Must be changed after 90 days; from 16 characters, after 365 days",
        "25000 words",
        "Users of this policy",
    ] {
        assert!(page.html.contains(expected), "{expected}: {}", page.html);
    }
    let mut fields = fields_of(&browser.get(LISTS).await);
    set(&mut fields, "general.passwords.word_lists.common", "");
    assert!(send(&mut browser, LISTS, &fields).await.html.contains("there is no word list common"));
    let fields = fields_of(&browser.get(action).await);
    assert!(
        location(&send(&mut browser, &format!("{action}/remove"), &fields).await)
            .starts_with("/admin/passwords?saved")
    );
    assert_eq!(stored(&world).policies.len(), 1);
}

#[tokio::test]
async fn before_a_change_is_saved_the_page_says_how_many_of_a_group_would_get_which_rules() {
    let world = world_with(&[policy(1, "shadow", &[PILOTS], &[at_least(16)])]);
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get(&path(1)).await);
    set(&mut fields, "mode", "on");
    set(&mut fields, "what_if", "CN=Staff,DC=example,DC=com");
    let posted: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let before = stored(&world);
    let page = browser.submit(&path(1), &posted).await;
    for expected in [
        "2 users would keep the rules of Everyone.</p>",
        "1 user would get the rules of Policy 1 instead of the rules of Everyone. New: At least 16 characters. Dropped: At least 8 characters; At most 64",
    ] {
        assert!(page.html.contains(expected), "{expected}: {}", page.html);
    }
    assert_eq!(stored(&world), before);
    world.directory.lose("CN=Staff,DC=example,DC=com");
    assert!(
        browser
            .submit(&path(1), &posted)
            .await
            .html
            .contains("id=\"f-what-if-problem\">no domain has this group")
    );
}

#[tokio::test]
async fn the_rules_of_a_user_are_listed_with_their_sources_and_the_stricter_one_is_marked() {
    let world = world_with(&[policy(
        1,
        "on",
        &[PILOTS],
        &[at_least(16), json!({ "Complexity": { "min_kinds": 2, "forbid_names": false } })],
    )]);
    let mut browser = administrator(&world).await;
    browser.get("/admin/passwords").await;
    let page = browser.post("/admin/passwords/explain", &[("name", "alice")]).await;
    let row = |text: &str| {
        let row =
            page.html.split("<tr>").find(|row| row.contains(&format!("<th scope=\"row\">{text}"))).unwrap();
        (row.split("<td>").nth(1).unwrap().trim_end_matches("</td>\n").to_owned(), row.contains("Decides"))
    };
    assert_eq!(row("At least 16 characters"), ("the password policy Policy 1".to_owned(), true));
    assert_eq!(row("At least 10 characters"), ("the domain".to_owned(), false));
    assert_eq!(row("At least 2 of these"), ("the password policy Policy 1".to_owned(), false));
    assert_eq!(row("At least 3 of these"), ("the domain".to_owned(), true));
    assert_eq!(row("None of the last 24 passwords"), ("the domain".to_owned(), true));
    let page = browser.post("/admin/passwords/explain", &[("name", "bob")]).await;
    assert!(
        page.html.contains("the management policy Everyone</td>\n<td>Not on domain controllers"),
        "{}",
        page.html
    );
}

#[tokio::test]
async fn the_cluster_page_names_each_controller_that_does_not_enforce_and_the_audit_has_each_change_once() {
    let world = World::new();
    let controller = |name: &str, enforcement| ControllerStatus {
        name: name.into(),
        enforcement,
        agent_runs: true,
        problems: Vec::new(),
    };
    for second in [EnforcementStatus::Enforces, EnforcementStatus::DoesNotEnforce] {
        let controllers = vec![controller("dc1", EnforcementStatus::Enforces), controller("<dc2>", second)];
        let status = DomainStatus {
            controllers,
            ..DomainStatus::unknown(DistinguishedName::parse("CN=rules,DC=x").unwrap())
        };
        world
            .consensus
            .apply(Action::RecordControllers { connection: CONNECTION, status: Some(JsonDocument(status)) })
            .unwrap();
    }
    let mut browser = administrator(&world).await;
    // On a node, the collector does this.
    let domains = DomainControllers::from_state(&world.consensus.state());
    world.consensus.board().set("test", domains.iter().flat_map(DomainControllers::findings).collect());
    let page = browser.get("/admin/").await;
    assert!(
        page.html.contains("The domain controller &#60;dc2&#62; does not enforce the password rules."),
        "{}",
        page.html
    );
    assert!(!page.html.contains("The domain controller dc1"));
    assert_eq!(browser.get("/admin/audit").await.html.matches("Domain controller ").count(), 3);
}

#[tokio::test]
async fn a_new_policy_begins_with_the_rules_in_force_and_what_it_weakens_or_hides_is_named() {
    let world =
        world_with(&[policy(1, "on", &[], &[at_least(14)]), policy(2, "on", &[PILOTS], &[at_least(20)])]);
    let mut browser = administrator(&world).await;
    let list = browser.get("/admin/passwords").await.html;
    assert_eq!(
        list.matches("Applies to no user").count(),
        2,
        "the second, and the management policy's: {list}"
    );
    let fields = fields_of(&browser.get("/admin/passwords/policies/new").await);
    for (name, value) in [("length", "on"), ("length.min", "14")] {
        assert!(fields.contains(&(name.to_owned(), value.to_owned())), "{name}: {fields:?}");
    }

    let current = world.consensus.state().config().unwrap().clone();
    let mut next = (*current).clone();
    let only_words = serde_json::from_value(policy(3, "on", &[], &[])).unwrap();
    next.general.passwords.policies.insert(0, only_words);
    let warnings = crate::plans::warnings(&world.ports(), &current, &next).await;
    for expected in ["The minimum length falls from 14 to that of the domain", "Policy 1 reaches no user"] {
        assert!(warnings.iter().any(|warning| warning.contains(expected)), "{warnings:?}");
    }
    assert!(!warnings.iter().any(|warning| warning.contains("Policy 2 reaches")), "it was so before");
}

#[tokio::test]
async fn a_shared_list_and_a_rule_both_split_a_line_of_words() {
    let world = world_with(&[policy(1, "on", &[], &[])]);
    let mut browser = administrator(&world).await;
    let rule = path(1);
    let typed = "contoso, \"Seattle\"";
    for (path, entries) in [
        (LISTS, [("new.name", "company"), ("new.words", typed)]),
        (&rule, [("dictionary", "on"), ("dictionary.words", typed)]),
    ] {
        let mut fields = fields_of(&browser.get(path).await);
        entries.iter().for_each(|(name, value)| set(&mut fields, name, value));
        send(&mut browser, path, &fields).await;
    }
    let stored = stored(&world);
    assert_eq!(stored.word_lists["company"].as_lines(), "contoso\nseattle\n");
    assert_eq!(json!(stored.policies[0].rules[0].rule)["Dictionary"]["words"], json!(["contoso", "seattle"]));
}

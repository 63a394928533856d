//! The page *Check your changes*: the forms' own words, the consequences, and entries that would have no effect.

use super::*;
use crate::browser::register;
use crate::plans;
use crate::roles::borrowed;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::types::language::Language;
use passquorum_rules::rule::{LengthRule, Rule};

/// Sends a form with these changes. An empty value clears a box.
async fn review(world: &World, path: &str, changes: &[(&str, &str)]) -> Page {
    let mut root = administrator(world).await;
    let page = root.get(path).await;
    let form = page.html.split_once("<main").unwrap().1.split_once(" action=\"").unwrap().1;
    let action = form.split_once('"').unwrap().0;
    let mut fields = fields_of(&page);
    changes.iter().for_each(|(name, value)| set(&mut fields, name, value));
    root.submit(action, &borrowed(&fields)).await
}

fn policy_path(world: &World) -> String {
    format!("/admin/policies/{}", policy(world).id)
}

/// The headings and rows that a reader sees without opening anything.
fn rows(page: &Page) -> Vec<String> {
    let mut open = String::new();
    for (index, part) in between(page, "<main", "</main>").split("<details").enumerate() {
        open.push_str(if index == 0 { part } else { part.split_once("</details>").unwrap().1 });
    }
    let open = open.replace("\n<td", "<td");
    let lines = open.lines().filter(|line| line.contains("<th scope=\"row\">") || line.contains("<h3>"));
    let text = |line: &str| {
        let cells = line
            .split('<')
            .filter_map(|tag| Some(tag.split_once('>')?.1.trim()))
            .filter(|cell| !cell.is_empty());
        cells.collect::<Vec<_>>().join(" | ")
    };
    lines.map(text).collect()
}

#[tokio::test]
async fn a_review_has_the_labels_of_the_form_and_says_who_loses_what() {
    let world = world(PolicyPreset::Classic);
    edit_policy(&world, |policy| {
        policy.password_rules = vec![Rule::Length(LengthRule { min: 10, max: 128 }).into()]
    });
    for (name, password) in [("alice", "Alice-0ld-Secret"), ("bob", "Bob-0ld-Secret")] {
        register(&world.node("n1"), name, password).await;
    }
    let changes = [
        ("methods.offered.questions", ""),
        ("methods.offered.app", "on"),
        ("length.min", "8"),
        ("lockout.duration", "1 hour"),
    ];
    let page = review(&world, &policy_path(&world), &changes).await;
    let rows = rows(&page);
    for row in [
        "Policy “Everyone”",
        "Lockout › Lockout duration | 15 min | 1 hour",
        "Methods › Offered methods | Security questions | Authenticator app",
        "Reminders › Invite users to register or to update their methods | No | Yes",
        "Password rules › Length › Minimum length | 10 | 8",
    ] {
        assert!(rows.contains(&row.to_owned()), "{row}: {rows:#?}");
    }
    assert!(!rows.iter().any(|row| row.contains(['[', '_'])), "{rows:#?}");
    for words in [
        "2 fewer users can reset",
        "This turns on invitations",
        "The minimum length falls from 10 to 8: policy Everyone",
    ] {
        assert!(page.html.contains(words), "{words}: {}", page.html);
    }
    let harmless = review(&world, &policy_path(&world), &[("length.min", "14")]).await.html;
    assert!(
        !harmless.contains("can reset their password with") && !harmless.contains("falls from"),
        "{harmless}"
    );
}

#[tokio::test]
async fn a_whole_policy_is_a_few_rows() {
    let world = world(PolicyPreset::Standard);
    let mut root = administrator(&world).await;
    root.get("/admin/policies").await;
    let revision = config(&world).revision.to_string();
    let rows =
        rows(&root.submit(&format!("{}/clone", policy_path(&world)), &[("revision", &revision)]).await);
    assert_eq!(rows[0], "Policy “Copy of Everyone” | added");
    assert!(
        rows.iter().any(|row| row.starts_with("Workflows | not set | Forgot my password, "))
            && rows.len() < 15,
        "{rows:#?}"
    );
}

#[tokio::test]
async fn a_changed_text_names_the_translations_that_it_leaves_behind() {
    let world = world(PolicyPreset::Standard);
    let renamed = |config: &RealmConfig, name: &str, german: Option<&str>| {
        let mut next = config.clone();
        let workflow =
            next.policies[0].workflows.iter_mut().find(|one| one.kind == WorkflowKind::Register).unwrap();
        workflow.name = name.into();
        german.into_iter().for_each(|german| workflow.names = [(Language::german(), german)].into());
        next
    };
    let built_in = config(&world);
    let ports = world.ports();
    let translated = renamed(&built_in, "Enrol", Some("Anmelden"));
    for (current, next, words) in [
        (
            &built_in,
            renamed(&built_in, "Enrol", None),
            vec![
                "“Enrol” replaces a built-in text, so it appears like this in every language until you add translations.",
            ],
        ),
        (&built_in, translated.clone(), vec![]),
        (
            &translated,
            renamed(&translated, "Join", None),
            vec!["The translation of “Join” is now out of date (de)."],
        ),
        (&translated, renamed(&translated, "Join", Some("Beitreten")), vec![]),
    ] {
        assert_eq!(plans::plan(&ports, current, &next).await.notes, words);
    }
}

#[tokio::test]
async fn a_word_to_refuse_turns_its_rule_on() {
    let world = world(PolicyPreset::Classic);
    let page = review(&world, &policy_path(&world), &[("dictionary.words", "winter")]).await;
    assert!(!page.html.contains("select this checkbox"), "{}", page.html);
    assert!(page.html.contains("name=\"dictionary\" value=\"on\""), "{}", page.html);
}

#[tokio::test]
async fn an_entry_below_a_box_that_stays_empty_is_refused_and_kept() {
    let world = world(PolicyPreset::Classic);
    let policy = policy_path(&world);
    for (path, switch, entry, value) in [
        ("/admin/passwords/policies/new", "dictionary", "dictionary.beginning", "5"),
        (&policy, "helpdesk.verification", "helpdesk.verification.questions", "3"),
        (&policy, "enforcement.registration", "enforcement.registration.days", "3, 9"),
        ("/admin/general", "general.logon.search", "general.logon.search.most", "7"),
    ] {
        let page = review(&world, path, &[(entry, value)]).await;
        let problem = format!("id=\"f-{}-problem\">select this checkbox", switch.replace('.', "-"));
        assert!(page.html.contains(&problem), "{entry}: {}", between(&page, "<main", "<form"));
        assert!(fields_of(&page).contains(&(entry.to_owned(), value.to_owned())), "{entry}");
        assert!(
            !review(&world, path, &[(entry, value), (switch, "on")])
                .await
                .html
                .contains("select this checkbox"),
            "{entry}"
        );
    }
}

#[tokio::test]
async fn an_entry_in_a_section_whose_key_stays_empty_is_refused_and_kept() {
    let world = world(PolicyPreset::Classic);
    let policy = policy_path(&world);
    for (path, entry, value) in [
        ("/admin/mail", "general.mail.servers[0].login.user", "relay"),
        ("/admin/factors/radius", "server.0.timeout", "9"),
        (&policy, "helpdesk.workflows[0].description", "For new starters"),
    ] {
        let page = review(&world, path, &[(entry, value)]).await;
        assert!(
            page.html.contains("-problem\">fill in this field"),
            "{entry}: {}",
            between(&page, "<main", "<form")
        );
        assert!(fields_of(&page).contains(&(entry.to_owned(), value.to_owned())), "{entry}");
    }
}

//! Checks that each label that the manual quotes in italics is a text of the product.
//!
//! Italics that begin with a capital letter are a label. Emphasis and defined terms begin with a small letter. A label
//! must equal a whole text, or the beginning of one if it ends with ` …`.

use crate::documents::pages;
use crate::workspace::{Source, modules, sources};
use std::collections::BTreeSet;

/// Italics that begin with a capital letter and are no text of the product, by the reason.
const OTHERS: [(&str, &[&str]); 4] = [
    (
        "a name in Windows or Active Directory",
        &[
            "Change Password",
            "Domain Computers",
            "Kerberos Authentication",
            "Log On To",
            "Other user",
            "Password never expires",
            "Pre-Windows 2000 Compatible Access",
            "Protected Users",
            "Replicating Directory Changes All",
            "Reset Password",
            "Server Authentication",
            "User cannot change password",
            "User must change password at next logon",
        ],
    ),
    (
        "a label of Group Policy or Intune",
        &[
            "Apps",
            "Assigned",
            "Computer Configuration",
            "Line-of-business app",
            "Package can upgrade over the existing package",
            "Required",
            "Software installation",
            "Software Settings",
            "Upgrades",
        ],
    ),
    ("a format of Excel", &["CSV UTF-8"]),
    ("the replaced product's client", &["Secure Password Extension"]),
];

/// This module names the helpdesk's tasks as administrators type them into a workflow. Buttons and check boxes have
/// other words, and the manual quotes those.
const TYPED_NAMES: [&str; 3] = ["domain", "policy", "helpdesk"];

/// The labels in a page's text, each on one line.
fn labels(text: &str) -> Vec<String> {
    let mut labels = Vec::new();
    for paragraph in text.split("```").step_by(2).flat_map(|prose| prose.split("\n\n")) {
        let without_code: String = paragraph.split('`').step_by(2).collect();
        let plain = without_code.replace("\\*", "").replace("**", "");
        let italics = plain.split('*').skip(1).step_by(2);
        let capitalised = italics.filter(|words| words.starts_with(char::is_uppercase));
        labels.extend(capitalised.map(|words| words.split_whitespace().collect::<Vec<_>>().join(" ")));
    }
    labels
}

/// The labels of the manual, each with the path of its page.
fn quoted() -> BTreeSet<(String, String)> {
    let manual = pages().into_iter().filter(|page| page.path.contains('/') || page.path == "README.md");
    manual
        .flat_map(|page| labels(&page.text).into_iter().map(move |label| (page.path.clone(), label)))
        .collect()
}

/// The English texts of a catalogue or of markup. Other files have none.
fn texts(Source { path, text }: &Source) -> Vec<String> {
    if path.starts_with("sites/locales/en/") {
        let messages = text.lines().filter(|line| !line.starts_with('#'));
        messages.filter_map(|line| line.split_once(" = ")).map(|(_, text)| text.to_owned()).collect()
    } else if path.starts_with("sites/templates/") || path.starts_with("ops/admx/") {
        let after_tags = text.split(['>', '}']).filter_map(|rest| rest.split(['<', '{']).next());
        after_tags.map(|text| text.trim().replace("&amp;", "&")).collect()
    } else {
        Vec::new()
    }
}

/// Whatever stands between two quotation marks in the product's code, and its other texts.
fn product() -> BTreeSet<String> {
    let sources = sources();
    let code = modules(&sources)
        .into_iter()
        .filter(|module| !matches!(module.path.first(), Some(&("tests" | "simulation"))))
        .filter(|module| module.path != TYPED_NAMES)
        .map(|module| module.code);
    let all: Vec<String> = code.chain(sources.iter().flat_map(texts)).collect();
    all.iter().flat_map(|text| text.split('"')).map(str::to_owned).collect()
}

fn has(product: &BTreeSet<String>, label: &str) -> bool {
    match label.strip_suffix(" …") {
        Some(beginning) => {
            product.iter().any(|text| text.strip_prefix(beginning).is_some_and(|rest| rest.starts_with(' ')))
        }
        None => product.contains(label),
    }
}

#[test]
fn every_label_that_the_manual_quotes_is_a_text_of_the_product() {
    let quoted = quoted();
    let product = product();
    assert!(quoted.len() > 150, "only {} labels were found", quoted.len());
    let is_other = |label: &str| OTHERS.iter().any(|(_, others)| others.contains(&label));
    let wrong = quoted.iter().filter(|(_, label)| !is_other(label) && !has(&product, label));
    let wrong: Vec<_> = wrong.map(|(path, label)| format!("{path}: *{label}*")).collect();
    assert!(wrong.is_empty(), "the product has no such text:\n{}", wrong.join("\n"));
}

#[test]
fn every_exception_among_the_labels_is_still_needed() {
    let quoted = quoted();
    let product = product();
    let mut needless = Vec::new();
    for (reason, others) in OTHERS {
        let is_needed = |other: &str| quoted.iter().any(|(_, label)| label == other) && !has(&product, other);
        needless.extend(
            others.iter().filter(|other| !is_needed(other)).map(|other| format!("{other} ({reason})")),
        );
    }
    assert!(needless.is_empty(), "no page quotes these, or the product has them:\n{}", needless.join("\n"));
}

#[test]
fn a_label_is_found_across_lines_and_not_in_code_or_bold_text() {
    let page =
        "Press *Save* **Now**, *not* `*Code*`.\n\n```\n*Example*\n```\n\n\\* **See *Daily\n  tasks* too.**";
    assert_eq!(labels(page), ["Save", "Daily tasks"]);
}

#[test]
fn a_label_must_equal_a_whole_text_that_the_product_shows() {
    let product = product();
    assert!(has(&product, "Unlock self-service") && has(&product, "Unlock …"));
    for wrong in ["Unlock profile", "Unlock self", "Unlock Self-Service", "Unlo …"] {
        assert!(!has(&product, wrong), "{wrong}");
    }
}

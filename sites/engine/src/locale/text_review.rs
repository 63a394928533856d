//! Finds the realm's own texts that have lost a part that makes them work.

use super::catalogue::{parse_keys, required_value};
use super::realm_texts::{parameter_names, render_example, to_fluent_message};
use super::{date_form, email};
use passquorum_domain::config::GeneralSettings;
use passquorum_domain::projections::findings::{Finding, FindingCode};

const PLURAL_CATEGORIES: [&str; 6] = ["zero", "one", "two", "few", "many", "other"];

/// The stored texts in whose place users get the built-in ones.
pub fn findings(general: &GeneralSettings) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (language, texts) in &general.languages.texts {
        for (key, text) in
            texts.iter().filter(|(key, _)| *key == date_form::KEY || required_value(key).is_some())
        {
            if let Err(defect) = render_example(language, key, text, 2) {
                findings.push(unusable_finding(&format!("text {key} in {language}"), &defect, "Languages"));
            }
        }
    }
    for text in general.email.iter().flat_map(|settings| &settings.texts) {
        if let Some(defect) = email::defect(text) {
            let subject = format!("email {} in {}", text.template.name(), text.language);
            findings.push(unusable_finding(&subject, &defect, "Email"));
        }
    }
    findings
}

fn unusable_finding(subject: &str, defect: &str, page: &str) -> Finding {
    let what = format!("The {subject} is not used: {defect}.");
    Finding::new(FindingCode::UnusableText, what, format!("Correct it on the page {page}.")).about(subject)
}

/// Warnings about changed texts that work, but probably not as their author intends.
pub fn warnings(current: &GeneralSettings, next: &GeneralSettings) -> Vec<String> {
    let mut warnings = Vec::new();
    for (language, texts) in &next.languages.texts {
        let stored = current.languages.texts.get(language);
        for (key, text) in
            texts.iter().filter(|(key, text)| stored.and_then(|stored| stored.get(*key)) != Some(text))
        {
            let used =
                parse_keys(&to_fluent_message(key, text)).unwrap_or_default().remove(key).unwrap_or_default();
            for name in parameter_names(key).filter(|name| !used.contains(*name)) {
                warnings.push(format!("The text {key} in {language} leaves out {{ ${name} }}."));
            }
            if let Some(name) = unknown_variant(text) {
                warnings.push(format!("The text {key} in {language} has the unknown case [{name}]. Do not translate words in square brackets."));
            }
        }
    }
    warnings
}

fn unknown_variant(text: &str) -> Option<&str> {
    let variants = text
        .lines()
        .skip(1)
        .filter_map(|line| line.trim_start_matches([' ', '*']).strip_prefix('[')?.split_once(']'));
    variants
        .map(|(name, _)| name.trim())
        .find(|name| !PLURAL_CATEGORIES.contains(name) && name.parse::<u64>().is_err())
}

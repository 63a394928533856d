//! Checks every translation against English, and writes the administrative template from its catalogues. `ops/translations.sh` runs this.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod catalogue;
mod glossary;
mod template;

use catalogue::{Catalogue, Text, hold, is_accepting, languages, project};
use intl_pluralrules::{PluralRuleType, PluralRules};
use std::collections::{BTreeMap, BTreeSet};
use unic_langid::LanguageIdentifier;

const GLOSSARY: &str = "sites/locales/TAG/glossary.ftl";
const CATALOGUES: [(&str, &str); 5] = [
    ("site", "sites/locales/TAG/site.ftl"),
    ("mail", "sites/locales/TAG/mail.ftl"),
    ("glossary", GLOSSARY),
    ("client", "client/core/locales/TAG.ftl"),
    ("template", "ops/admx/locales/TAG.ftl"),
];
/// A line for each text: its name, the hash of the English source, and those of the translations that were made from it.
const RECORD: &str = "libs/language/translated.txt";
/// A comment above a text that is rightly not translated.
const SAME: &str = "As in English";
/// Texts that have no words of a language.
const FORMATS: [&str; 2] = ["date-time", "spelling-alphabet"];

/// The plural forms that the numbers from 1 on have, by the rules that the sites use.
fn plural_forms(tag: &str) -> BTreeSet<String> {
    let general: LanguageIdentifier = tag.split('-').next().unwrap().parse().unwrap();
    let rules = PluralRules::create(general, PluralRuleType::CARDINAL).unwrap();
    (1..=200_u32).map(|number| format!("{:?}", rules.select(number).unwrap()).to_lowercase()).collect()
}

fn is_in_own_script(tag: &str, words: &str) -> bool {
    let from = match tag {
        "ru" => '\u{400}',
        "ar" => '\u{600}',
        "ja" | "ko" | "zh-cn" | "zh-tw" => '\u{3040}',
        _ => return true,
    };
    words.chars().any(|letter| letter >= from && letter.is_alphabetic())
}

fn fault(
    catalogue: &str,
    (tag, forms): (&str, &BTreeSet<String>),
    key: &str,
    english: &Text,
    text: &Text,
) -> Option<String> {
    let has_words = english.words.contains(char::is_alphabetic) && !FORMATS.contains(&key);
    // A selection by exact numbers alone chooses no plural form.
    let mut plurals = text
        .selections
        .iter()
        .filter(|keys| keys.iter().any(|key| key != "other" && key.parse::<u8>().is_err()));
    if text.values != english.values {
        Some(format!("has the placeholders {:?} instead of {:?}", text.values, english.values))
    } else if catalogue != "site" && !text.selections.is_empty() {
        Some("has plural forms, which only the sites support".to_owned())
    } else if let Some(missing) = plurals.find_map(|keys| forms.difference(keys).next()) {
        Some(format!("lacks the plural form [{missing}]"))
    } else if has_words
        && !text.comments.iter().any(|line| line == SAME)
        && (text.words == english.words || !is_in_own_script(tag, &text.words))
    {
        Some(format!("is not translated; if that is right, write `# {SAME}` above it"))
    } else if text.words.contains(['\u{202a}', '\u{202b}', '\u{202d}', '\u{202e}']) {
        Some("has a character that changes the direction".to_owned())
    } else if key == "spelling-alphabet" && text.words.split(' ').count() != 26 {
        Some("needs 26 words".to_owned())
    } else {
        None
    }
}

#[test]
fn no_text_needs_translating() {
    let recorded = std::fs::read_to_string(project(RECORD)).unwrap_or_default();
    let recorded: BTreeMap<_, Vec<_>> = recorded
        .lines()
        .filter_map(|line| line.split_once(' '))
        .map(|(name, hashes)| (name, hashes.split(' ').collect()))
        .collect();
    let mut work = Vec::new();
    let mut record = String::new();
    for (name, path) in CATALOGUES {
        let english = Catalogue::read(path, "en");
        let translated: Vec<_> = languages()
            .into_iter()
            .map(|tag| (Catalogue::read(path, &tag), plural_forms(&tag), tag))
            .collect();
        for (catalogue, ..) in &translated {
            let unknown = catalogue.texts.keys().filter(|key| !english.texts.contains_key(*key));
            work.extend(unknown.map(|key| format!("{}: {key} is not in English", catalogue.path)));
        }
        for (key, source) in &english.texts {
            let name = format!("{name}/{key}");
            let source_hash = format!("{:08x}", source.hash);
            let outdated =
                recorded.get(name.as_str()).filter(|hashes| hashes[0] != source_hash && !is_accepting());
            record += &format!("{name} {source_hash}");
            for (index, (catalogue, forms, tag)) in translated.iter().enumerate() {
                let text = catalogue.texts.get(key);
                let hash = format!("{:04x}", text.map_or(0, |text| text.hash >> 16));
                let is_outdated =
                    outdated.is_some_and(|hashes| hashes.get(index + 1) == Some(&hash.as_str()));
                let fault = match text {
                    None => Some("is missing".to_owned()),
                    Some(_) if is_outdated => Some("was translated from another English text".to_owned()),
                    Some(text) => fault(name.split('/').next().unwrap(), (tag, forms), key, source, text),
                };
                work.extend(fault.map(|fault| format!("{}: {key} {fault}", catalogue.path)));
                record += &format!(" {hash}");
            }
            record.push('\n');
        }
    }
    assert!(work.is_empty(), "{} texts need translating:\n{}", work.len(), work.join("\n"));
    hold(RECORD, &record);
}

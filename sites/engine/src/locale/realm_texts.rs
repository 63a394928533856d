//! The texts that administrators change or add: between the configuration, which has each as its Fluent pattern, and files.

use super::catalogue::{Catalogue, CatalogueError, KNOWN_KEYS, check_brackets, validate};
use super::{Locales, MessageArg, Texts, date_form, email};
use fluent_syntax::ast::{Entry, Message, Resource};
use passquorum_domain::config::languages::CustomTexts;
use passquorum_domain::config::{ConfigProblem, RealmConfig};
use passquorum_domain::types::language::Language;

const MAX_TEXT_LEN: usize = 2000;

/// One message of a file. Its further lines are indented, so a text cannot begin another message.
pub(super) fn to_fluent_message(key: &str, text: &str) -> String {
    let start = if text.contains('\n') { "\n    " } else { " " };
    format!("{key} ={start}{}\n", text.replace('\n', "\n    "))
}

/// The texts as a file, without those that this release does not know or must not parse.
pub fn to_catalogue(texts: &CustomTexts) -> String {
    let known = texts.iter().filter(|(key, _)| KNOWN_KEYS.contains_key(*key));
    known
        .map(|(key, text)| to_fluent_message(key, text))
        .filter(|message| check_brackets(message).is_ok())
        .collect()
}

/// The comments of the English source, by the key of the text below each.
pub fn translator_notes() -> CustomTexts {
    let english = Texts::english();
    let source = english.layers.first().map_or("", |layer| &*layer.source);
    let resource = fluent_syntax::parser::parse(source).unwrap_or_else(|(part, _)| part);
    let notes = resource.body.into_iter().filter_map(|entry| {
        let Entry::Message(message) = entry else { return None };
        Some((message.id.name.to_owned(), message.comment?.content.join(" ")))
    });
    notes.collect()
}

/// The same file as [`to_catalogue`], with the notes for translators.
pub fn to_annotated_catalogue(texts: &CustomTexts) -> String {
    let notes = translator_notes();
    let mut file = String::new();
    for line in to_catalogue(texts).split_inclusive('\n') {
        if let Some(note) = line.split_once(" =").and_then(|(key, _)| notes.get(key)) {
            file.extend(["# ", note.as_str(), "\n"]);
        }
        file.push_str(line);
    }
    file
}

/// The texts of a file, each in one spelling, so that equal ones compare equal.
fn parse_patterns(source: &str) -> CustomTexts {
    let pattern = |entry| {
        let Entry::Message::<&str>(message) = entry else { return None };
        let key = message.id.name;
        let body = vec![Entry::Message(Message { attributes: Vec::new(), comment: None, ..message })];
        let serialized = fluent_syntax::serializer::serialize(&Resource { body });
        Some((key.to_owned(), serialized.split_once('=')?.1.replace("\n    ", "\n").trim().to_owned()))
    };
    let resource = fluent_syntax::parser::parse_runtime(source).unwrap_or_else(|(part, _)| part);
    resource.body.into_iter().filter_map(pattern).collect()
}

impl Texts {
    /// The pattern of every text, from the nearest language that has it.
    pub fn all_patterns(&self) -> CustomTexts {
        self.layers.iter().rev().flat_map(|layer| parse_patterns(&layer.source)).collect()
    }
}

/// The texts of a file that differ from those that a node has without the realm.
pub fn parse_overrides(
    file: &str,
    node: &Locales,
    language: &Language,
) -> Result<CustomTexts, CatalogueError> {
    let file = file.replace("\r\n", "\n");
    let defaults = node.texts(language).all_patterns();
    validate(&file)?;
    Ok(parse_patterns(&file).into_iter().filter(|(key, text)| defaults.get(key) != Some(text)).collect())
}

/// The names of the values that a text may have.
pub fn parameter_names(key: &str) -> impl Iterator<Item = &'static str> {
    KNOWN_KEYS.get(key).into_iter().flatten().map(String::as_str)
}

/// What users read of a text when each value is this number, or why it cannot be used.
pub fn render_example(language: &Language, key: &str, text: &str, number: u64) -> Result<String, String> {
    if text.chars().count() > MAX_TEXT_LEN {
        return Err(format!("use at most {MAX_TEXT_LEN} characters"));
    }
    if key == "language-name" && (text.contains(['\n', '{']) || text.chars().count() > 40) {
        return Err("use one line of at most 40 characters, without braces".to_owned());
    }
    let source = to_fluent_message(key, text);
    validate(&source).map_err(|error| {
        format!("{}. Write a value as {{ $name }}, and a brace as {{ \"{{\" }}", error.reason)
    })?;
    let values: Vec<_> = parameter_names(key).map(|name| (name, MessageArg::Number(number))).collect();
    let catalogue = Catalogue::parse_lenient(language, &source);
    let rendered = catalogue
        .format_message(key, &values, |_| String::new())
        .ok_or("a text cannot refer to another text, a term or a function; write it out")?;
    match catalogue.defect(key) {
        Some(defect) => Err(defect),
        None if key == date_form::KEY => {
            let months = Locales::built_in().texts(language).text(date_form::MONTHS_KEY);
            Ok(date_form::format(&rendered, &months, "2030-01-31 14:05"))
        }
        None => Ok(rendered),
    }
}

/// The problems of the texts and languages that are new in `next`.
pub fn validate_changes(current: &RealmConfig, next: &RealmConfig) -> Vec<ConfigProblem> {
    let before = &current.general.languages;
    let after = &next.general.languages;
    let mut problems = Vec::new();
    for (language, texts) in &after.texts {
        let old = before.texts.get(language);
        for (key, text) in texts.iter().filter(|(key, text)| old.and_then(|old| old.get(*key)) != Some(text))
        {
            let field = format!("general.languages.texts.{language}.{key}");
            problems.extend(
                render_example(language, key, text, 2).err().map(|message| ConfigProblem { field, message }),
            );
        }
    }
    for (index, text) in next.general.email.iter().flat_map(|settings| &settings.texts).enumerate() {
        if current.general.email.as_ref().is_none_or(|stored| !stored.texts.contains(text)) {
            let field = format!("general.mail.texts[{index}].body");
            problems.extend(email::defect(text).map(|message| ConfigProblem { field, message }));
        }
    }
    problems.extend(email::validate_policy_texts(next));
    let built_in = Locales::built_in().known_languages();
    for language in after.offered.difference(&before.offered) {
        if !built_in.contains(language) && !after.texts.contains_key(language) {
            let message = format!(
                "there are no texts in {language}; add some, or choose from {}",
                built_in.iter().map(Language::as_str).collect::<Vec<_>>().join(", ")
            );
            problems.push(ConfigProblem { field: "general.languages.offered".to_owned(), message });
        }
    }
    problems
}

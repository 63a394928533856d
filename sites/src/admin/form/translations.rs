//! The inputs for the translations of a text: one for each language of this node's pages, and one for each other
//! language that already has a translation.

use super::fields::FormReader;
use super::inputs::EditInput;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::translations::Translations;
use passquorum_sites_engine::app::App;
use std::collections::BTreeMap;

/// The languages that texts may be translated into, with their names.
#[derive(Clone, Default)]
pub struct TranslationLanguages(BTreeMap<Language, String>);

/// With more languages, the empty inputs are folded away.
const MAX_EXPANDED_LANGUAGES: usize = 4;
const TEXT_HINT: &str = "A translation. If you leave it empty, users read the text above.";
const LIST_HINT: &str =
    "One per line, in the same order as above. If you leave it empty, users read the texts above.";

/// A text, or a list of them, in one language.
pub(crate) struct Translation<T = String> {
    pub(crate) tag: Language,
    /// The name of the language.
    pub(crate) language: String,
    pub(crate) text: T,
}

impl TranslationLanguages {
    /// The languages of this node's pages.
    pub(crate) fn from_app(app: &App) -> Self {
        let entry = |texts: &passquorum_sites_engine::locale::Texts| {
            (texts.language().clone(), texts.name().to_owned())
        };
        Self(app.locales().offered().map(entry).collect())
    }

    /// The tag and name of each language.
    pub(crate) fn options(&self) -> impl Iterator<Item = (String, String)> {
        self.0.iter().map(|(tag, name)| (tag.to_string(), name.clone()))
    }

    /// One entry for each of these languages and for each other language in `texts`. Missing translations are empty.
    pub(crate) fn entries<T: Clone + Default>(&self, texts: &Translations<T>) -> Vec<Translation<T>> {
        let mut all = self.0.clone();
        for tag in texts.0.keys() {
            all.entry(tag.clone()).or_insert_with(|| tag.to_string());
        }
        let translation = |(tag, language)| {
            let text = texts.0.get(&tag).cloned().unwrap_or_default();
            Translation { tag, language, text }
        };
        all.into_iter().map(translation).collect()
    }

    /// A single-line input for each language.
    pub(crate) fn line_inputs(&self, prefix: &str, label: &str, texts: &Translations) -> Vec<EditInput> {
        self.inputs(prefix, label, texts, |name, label, text| EditInput::line(name, label, TEXT_HINT, text))
    }

    /// A text area for each language.
    pub(crate) fn text_inputs(&self, prefix: &str, label: &str, texts: &Translations) -> Vec<EditInput> {
        self.inputs(prefix, label, texts, |name, label, text| EditInput::text(name, label, TEXT_HINT, text))
    }

    /// A list input for each language.
    pub(crate) fn list_inputs(
        &self,
        prefix: &str,
        label: &str,
        texts: &Translations<Vec<String>>,
    ) -> Vec<EditInput> {
        self.inputs(prefix, label, texts, |name, label, list| EditInput::lines(name, label, LIST_HINT, list))
    }

    fn inputs<T: Clone + Default>(
        &self,
        prefix: &str,
        label: &str,
        texts: &Translations<T>,
        input: fn(String, &str, &T) -> EditInput,
    ) -> Vec<EditInput> {
        let build_input = |Translation { tag, language, text }| {
            let is_advanced = self.0.len() > MAX_EXPANDED_LANGUAGES && !texts.0.contains_key(&tag);
            EditInput {
                is_advanced,
                ..input(format!("{prefix}.{tag}"), &format!("{label} in {language} ({tag})"), &text)
            }
        };
        self.entries(texts).into_iter().map(build_input).collect()
    }
}

/// Reads lines or paragraphs back.
pub(crate) fn read(fields: &mut FormReader, prefix: &str) -> Translations {
    read_with(fields, prefix, |fields, name| fields.paragraphs(name).trim_matches(' ').to_owned())
}

/// Reads lists back.
pub(crate) fn read_lists(fields: &mut FormReader, prefix: &str) -> Translations<Vec<String>> {
    read_with(fields, prefix, |fields, name| fields.lines(name))
}

fn read_with<T>(fields: &mut FormReader, prefix: &str, read: fn(&FormReader, &str) -> T) -> Translations<T> {
    let mut texts = BTreeMap::new();
    for (tag, text) in fields.fields_with_prefix(&format!("{prefix}.")) {
        let name = format!("{prefix}.{tag}");
        match tag.parse::<Language>() {
            _ if text.trim().is_empty() => {}
            Ok(language) => drop(texts.insert(language, read(fields, &name))),
            Err(error) => fields.add_problem(&name, &error.to_string()),
        }
    }
    Translations(texts)
}

//! The languages that a realm offers, and the texts that its administrators have changed or added.

use crate::types::language::Language;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Texts in the syntax of Fluent, by their names in the sites' catalogue.
pub type CustomTexts = BTreeMap<String, String>;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LanguageSettings {
    /// Empty stands for the languages of the first releases.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub offered: BTreeSet<Language>,
    /// Only texts that differ from the program's. The sites check them when they are entered, and pass over one that they cannot read.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub texts: BTreeMap<Language, CustomTexts>,
}

impl LanguageSettings {
    #[must_use]
    pub fn is_default(&self) -> bool {
        self.offered.is_empty() && self.texts.is_empty()
    }

    /// English is always offered, since every other language falls back to it.
    #[must_use]
    pub fn offers(&self, language: &Language) -> bool {
        let is_default_language = || [Language::german(), Language::arabic()].contains(language);
        *language == Language::english()
            || self.offered.contains(language)
            || (self.offered.is_empty() && is_default_language())
    }
}

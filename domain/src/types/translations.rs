//! Texts that administrators write in more than one language.

use crate::types::language::Language;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The translations of a text, or of a list of texts. The original is kept beside this, and is shown to
/// readers of all other languages.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Translations<T = String>(pub BTreeMap<Language, T>);

impl<T> Translations<T> {
    /// Whether the text has no translations.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The translation into the nearest language.
    #[must_use]
    pub fn find(&self, language: Option<&Language>) -> Option<&T> {
        language?.fallback_chain().find_map(|language| self.0.get(&language))
    }
}

impl Translations {
    /// The maximum number of translations of one text.
    pub const MAX_LANGUAGES: usize = 50;

    /// Like [`Self::find`], falling back to the original text.
    #[must_use]
    pub fn localize<'a>(&'a self, original: &'a str, language: Option<&Language>) -> &'a str {
        self.find(language).map_or(original, String::as_str)
    }
}

impl<const N: usize> From<[(Language, &str); N]> for Translations {
    fn from(texts: [(Language, &str); N]) -> Self {
        Self(texts.into_iter().map(|(language, text)| (language, text.to_owned())).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_translation_falls_back_to_the_original() {
        let texts = Translations::from([("de".parse().unwrap(), "Wo?"), ("pt-br".parse().unwrap(), "Onde?")]);
        let read = |tag: &str| texts.localize("Where?", Some(&tag.parse().unwrap())).to_owned();
        assert_eq!(
            ["de", "de-AT", "pt-BR", "pt", "fr"].map(read),
            ["Wo?", "Wo?", "Onde?", "Onde?", "Where?"]
        );
        assert_eq!(texts.localize("Where?", None), "Where?");
        assert_eq!(serde_json::to_string(&texts).unwrap(), r#"{"de":"Wo?","pt-br":"Onde?"}"#);
    }
}

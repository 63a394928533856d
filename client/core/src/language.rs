//! The user's language, and texts of group policy by language.

use std::collections::BTreeMap;

/// A language tag in lower case, such as `de-at`. The default is English.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct UserLanguage(String);

impl UserLanguage {
    /// Reads `de-AT`, and the names of POSIX such as `de_AT.UTF-8@euro`.
    #[must_use]
    pub fn from_locale(name: &str) -> Self {
        Self(
            name.split(['.', '@', ':'])
                .next()
                .unwrap_or_default()
                .trim()
                .replace('_', "-")
                .to_ascii_lowercase(),
        )
    }

    pub(crate) fn primary_subtag(&self) -> &str {
        match self.0.split('-').next().unwrap_or_default() {
            "" | "c" | "posix" => "en",
            primary => primary,
        }
    }

    pub(crate) fn fallback_tags(&self) -> Vec<&str> {
        passquorum_language::fallback_chain(&self.0)
    }

    /// Whether the font of a text console can have the letters of the client's own texts.
    #[must_use]
    pub fn fits_console(&self) -> bool {
        !["ar", "ja", "ko", "zh"].contains(&self.primary_subtag())
    }

    /// Whether the client's own texts in this language run from right to left.
    #[must_use]
    pub fn is_right_to_left(&self) -> bool {
        self.primary_subtag() == "ar"
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PolicyTexts(Vec<(UserLanguage, String)>);

impl PolicyTexts {
    pub(crate) fn from_table(table: &BTreeMap<String, String>) -> Self {
        let texts =
            table.iter().map(|(name, text)| (UserLanguage::from_locale(name), text.trim().to_owned()));
        Self(texts.filter(|(_, text)| !text.is_empty()).collect())
    }

    /// The text for the nearest language, or else for this language in another region.
    #[must_use]
    pub fn best_match(&self, language: &UserLanguage) -> Option<&str> {
        let candidates =
            self.0.iter().filter(|(candidate, _)| candidate.primary_subtag() == language.primary_subtag());
        let distance = |candidate: &UserLanguage| {
            language.fallback_tags().iter().position(|tag| *tag == candidate.0).unwrap_or(usize::MAX)
        };
        candidates
            .min_by_key(|(candidate, _)| (distance(candidate), candidate.0.len()))
            .map(|(_, text)| text.as_str())
    }
}

//! The user's language, and texts of group policy by language.

use std::collections::BTreeMap;

/// A language tag in lower case, such as `de-at`. The default is English.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct UserLanguage(String);

impl UserLanguage {
    /// Reads `de-AT`, and the names of POSIX such as `de_AT.UTF-8@euro`.
    #[must_use]
    pub fn of(name: &str) -> Self {
        Self(
            name.split(['.', '@', ':'])
                .next()
                .unwrap_or_default()
                .trim()
                .replace('_', "-")
                .to_ascii_lowercase(),
        )
    }

    pub(crate) fn primary(&self) -> &str {
        match self.0.split('-').next().unwrap_or_default() {
            "" | "c" | "posix" => "en",
            primary => primary,
        }
    }

    pub(crate) fn nearest(&self) -> Vec<&str> {
        passquorum_language::nearest(&self.0)
    }

    /// Whether the font of a text console can have the letters of the client's own texts.
    #[must_use]
    pub fn fits_console(&self) -> bool {
        !["ar", "ja", "ko", "zh"].contains(&self.primary())
    }

    /// Whether the client's own texts in this language run from right to left.
    #[must_use]
    pub fn is_right_to_left(&self) -> bool {
        self.primary() == "ar"
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PolicyTexts(Vec<(UserLanguage, String)>);

impl PolicyTexts {
    pub(crate) fn of(table: &BTreeMap<String, String>) -> Self {
        let texts = table.iter().map(|(name, text)| (UserLanguage::of(name), text.trim().to_owned()));
        Self(texts.filter(|(_, text)| !text.is_empty()).collect())
    }

    /// The text for the nearest language, or else for this language in another region.
    #[must_use]
    pub fn pick(&self, language: &UserLanguage) -> Option<&str> {
        let same = self.0.iter().filter(|(own, _)| own.primary() == language.primary());
        let distance = |own: &UserLanguage| {
            language.nearest().iter().position(|tag| *tag == own.0).unwrap_or(usize::MAX)
        };
        same.min_by_key(|(own, _)| (distance(own), own.0.len())).map(|(_, text)| text.as_str())
    }
}

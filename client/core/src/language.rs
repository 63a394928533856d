//! The user's language, and texts of group policy by language.

use std::collections::BTreeMap;

/// A language tag in lower case, such as `de-at`. The default is English.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Language(String);

impl Language {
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

    /// Whether the client's own texts in this language run from right to left.
    #[must_use]
    pub fn is_right_to_left(&self) -> bool {
        self.primary() == "ar"
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Texts(Vec<(Language, String)>);

impl Texts {
    pub(crate) fn of(table: &BTreeMap<String, String>) -> Self {
        let texts = table.iter().map(|(name, text)| (Language::of(name), text.trim().to_owned()));
        Self(texts.filter(|(_, text)| !text.is_empty()).collect())
    }

    /// The text for this language and region, or for the language alone, or for it in another region.
    #[must_use]
    pub fn pick(&self, language: &Language) -> Option<&str> {
        let same = self.0.iter().filter(|(own, _)| own.primary() == language.primary());
        same.min_by_key(|(own, _)| (own != language, own.0.len())).map(|(_, text)| text.as_str())
    }
}

//! The languages of the pages, the choice of one for a visitor, and its texts.
//!
//! English is the source: `locales/en` has every text. A text that another catalogue lacks or that fails to format comes from the next
//! nearest language, and finally from English, so no page fails for a missing text.

mod catalogue;
#[cfg(any(test, fuzzing))]
pub mod fuzzing;
mod message;
mod own;
pub mod text;

pub use catalogue::Mistake;
pub use message::Message;
pub use message::{Key, Value};
pub use own::LocaleError;

use catalogue::Catalogue;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::translations::Translations;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, LazyLock};

/// The catalogues that come with the program: a language and its text.
const BUILT_IN: [(&str, &str); 3] = [
    ("en", include_str!("../../locales/en/site.ftl")),
    ("de", include_str!("../../locales/de/site.ftl")),
    ("ar", include_str!("../../locales/ar/site.ftl")),
];

/// The names, descriptions and questions of a new realm. Its configuration has them in English. As long as no administrator changes them,
/// pages show them in the visitor's language.
const USUAL: [Key; 25] = [
    Key("usual-forgot"),
    Key("usual-forgot-about"),
    Key("usual-forgot-by-methods"),
    Key("usual-unlock"),
    Key("usual-unlock-about"),
    Key("usual-unlock-by-methods"),
    Key("usual-change"),
    Key("usual-change-about"),
    Key("usual-register"),
    Key("usual-register-about"),
    Key("usual-register-by-methods"),
    Key("usual-profile"),
    Key("usual-profile-about"),
    Key("usual-profile-by-methods"),
    Key("usual-passcode"),
    Key("usual-passcode-about"),
    Key("usual-passcode-by-methods"),
    Key("usual-notifications"),
    Key("usual-notifications-about"),
    Key("usual-question-school"),
    Key("usual-question-town"),
    Key("usual-question-pet"),
    Key("usual-question-film"),
    Key("usual-question-cousin"),
    Key("usual-question-street"),
];

static USUAL_IN_ENGLISH: LazyLock<BTreeMap<String, Key>> = LazyLock::new(|| {
    let english = Texts::english();
    USUAL.into_iter().map(|key| (english.text(key.0), key)).collect()
});

static LOCALES: LazyLock<Locales> = LazyLock::new(Locales::read_built_in);

/// The texts of one language.
#[derive(Clone)]
pub struct Texts {
    language: Arc<Language>,
    /// In order of preference: the first catalogue that has a text supplies it.
    catalogues: Arc<[Arc<Catalogue>]>,
}

#[derive(Clone)]
pub struct Locales(BTreeMap<Language, Texts>);

/// The language that a visitor reads, and the one that they prefer.
#[derive(Debug, Clone)]
pub struct Spoken {
    pub texts: Texts,
    /// The language that the visitor chose or that the browser likes best, whether there are pages in it or not.
    pub wanted: Option<Language>,
}

/// The languages that a request and the realm ask for.
pub struct LanguagePreferences<'r> {
    pub chosen: Option<Language>,
    /// The `Accept-Language` header.
    pub accepted: Option<&'r str>,
    /// The realm's own language.
    pub usual: Option<&'r Language>,
}

impl Locales {
    /// Whether a text of the configuration is one that the catalogues translate.
    pub fn is_built_in(text: &str) -> bool {
        USUAL_IN_ENGLISH.contains_key(text)
    }

    /// The languages that come with the program.
    #[must_use]
    pub fn built_in() -> Self {
        LOCALES.clone()
    }

    #[expect(clippy::expect_used, reason = "a test reads each of them")]
    fn read_built_in() -> Self {
        let read = |tag: &str, source: &str| {
            let language: Language = tag.parse().expect("a language");
            let catalogue = Catalogue::parse(&language, source, None).expect("a catalogue without mistakes");
            (language, Arc::new(catalogue))
        };
        let all = BUILT_IN.map(|(tag, source)| read(tag, source));
        let english = all.first().map(|(_, catalogue)| Arc::clone(catalogue));
        let texts = |(language, own): (Language, Arc<Catalogue>)| {
            let catalogues = std::iter::once(own).chain(english.clone()).collect();
            (language.clone(), Texts { language: Arc::new(language), catalogues })
        };
        Self(all.into_iter().map(texts).collect())
    }

    /// Gives an operator's texts precedence over the present ones.
    fn put_first(&mut self, language: Language, catalogue: Catalogue) {
        let below = self.nearest(&language).unwrap_or_else(Texts::english);
        let catalogues = std::iter::once(Arc::new(catalogue)).chain(below.catalogues.iter().cloned());
        let catalogues = catalogues.collect();
        self.0.insert(language.clone(), Texts { language: Arc::new(language), catalogues });
    }

    /// The texts in this language, or else in the same language without its region.
    pub fn nearest(&self, language: &Language) -> Option<Texts> {
        self.0.get(language).or_else(|| self.0.get(&language.general())).cloned()
    }

    pub fn has(&self, language: &Language) -> bool {
        self.0.contains_key(language)
    }

    pub fn all(&self) -> impl Iterator<Item = &Texts> {
        self.0.values()
    }

    /// The texts in the first available language, or else in English.
    pub fn first_of<'l>(&self, languages: impl IntoIterator<Item = &'l Language>) -> Texts {
        languages.into_iter().find_map(|language| self.nearest(language)).unwrap_or_else(Texts::english)
    }

    /// Chooses the language of a visitor: their own choice, or else the browser's favourite available language, or else the realm's,
    /// or else English.
    pub fn choose(&self, wishes: LanguagePreferences<'_>) -> Spoken {
        let LanguagePreferences { chosen, accepted, usual } = wishes;
        let chosen = chosen.filter(|chosen| self.has(chosen));
        let wanted: Vec<Language> =
            chosen.into_iter().chain(accepted.map(Language::accepted).unwrap_or_default()).collect();
        Spoken { texts: self.first_of(wanted.iter().chain(usual)), wanted: wanted.into_iter().next() }
    }
}

impl Spoken {
    pub fn english() -> Self {
        Self { texts: Texts::english(), wanted: None }
    }
}

impl Texts {
    #[expect(clippy::expect_used, reason = "English is built in")]
    pub fn english() -> Self {
        LOCALES.0.get(&Language::english()).cloned().expect("the texts in English")
    }

    pub fn language(&self) -> &Language {
        &self.language
    }

    /// The direction of its writing, as HTML names it.
    pub fn direction(&self) -> &'static str {
        let is_rtl = self.catalogues.first().is_some_and(|first| first.is_rtl());
        if is_rtl { "rtl" } else { "ltr" }
    }

    /// A text without parameters.
    pub fn text(&self, key: &str) -> String {
        self.catalogues.iter().find_map(|catalogue| catalogue.text(key)).unwrap_or_else(|| key.to_owned())
    }

    /// A text from the configuration. If it is one that a new realm begins with, it is translated.
    pub fn written(&self, text: &str) -> String {
        USUAL_IN_ENGLISH.get(text).map_or_else(|| text.to_owned(), |key| self.text(key.0))
    }

    /// The same for a text to which administrators may have added translations.
    pub fn said(&self, text: &str, translations: &Translations) -> String {
        self.written(translations.of(text, Some(self.language())))
    }

    pub fn say(&self, message: &Message) -> String {
        let inner = |message: &Message| self.say(message);
        self.catalogues.iter().find_map(|catalogue| catalogue.say(message, inner)).unwrap_or_default()
    }
}

impl Default for Locales {
    fn default() -> Self {
        Self::built_in()
    }
}

impl fmt::Debug for Locales {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.0.keys().map(Language::as_str)).finish()
    }
}

impl fmt::Debug for Texts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Texts").field(&self.language.as_str()).finish()
    }
}

#[cfg(test)]
mod tests;

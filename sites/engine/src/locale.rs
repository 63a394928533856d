//! The languages of the pages, the choice of one for a visitor, and its texts.
//!
//! English is the source: `locales/en` has every text. A text that another catalogue lacks or that fails to format comes from the next
//! nearest language, and finally from English, so no page fails for a missing text.

mod catalogue;
mod custom_catalogues;
mod date_form;
pub mod email;
#[cfg(any(feature = "testing", fuzzing))]
pub mod fuzzing;
mod layer;
mod message;
pub mod realm_texts;
#[cfg(feature = "testing")]
pub mod testing;
pub mod text;
pub mod text_review;
mod times;

pub use catalogue::CatalogueError;
pub use custom_catalogues::LocaleError;
pub use message::Message;
pub use message::{MessageArg, MessageKey};

use layer::CatalogueLayer;
use message::MessageBody;
use passquorum_domain::config::GeneralSettings;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::config::languages::LanguageSettings;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::translations::Translations;
use passquorum_language::{CatalogueSources, catalogues};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::{Arc, LazyLock};
use times::TimeReader;

const BUILT_IN_SOURCES: CatalogueSources = catalogues!("../locales/", "/site.ftl");

/// The names, descriptions and questions of a new realm. Its configuration has them in English. As long as no administrator changes them,
/// pages show them in the visitor's language.
const DEFAULT_TEXT_KEYS: [MessageKey; 26] = [
    MessageKey("usual-forgot"),
    MessageKey("usual-forgot-about"),
    MessageKey("usual-forgot-by-methods"),
    MessageKey("usual-unlock"),
    MessageKey("usual-unlock-about"),
    MessageKey("usual-unlock-by-methods"),
    MessageKey("usual-change"),
    MessageKey("usual-change-about"),
    MessageKey("usual-register"),
    MessageKey("usual-register-about"),
    MessageKey("usual-register-by-methods"),
    MessageKey("usual-profile"),
    MessageKey("usual-profile-about"),
    MessageKey("usual-profile-by-methods"),
    MessageKey("usual-passcode"),
    MessageKey("usual-passcode-about"),
    MessageKey("usual-passcode-by-methods"),
    MessageKey("usual-notifications"),
    MessageKey("usual-notifications-about"),
    MessageKey("usual-question-school"),
    MessageKey("usual-question-town"),
    MessageKey("usual-question-pet"),
    MessageKey("usual-question-film"),
    MessageKey("usual-question-cousin"),
    MessageKey("usual-question-toy"),
    MessageKey("usual-question-street"),
];

static DEFAULT_KEYS_BY_TEXT: LazyLock<BTreeMap<String, MessageKey>> = LazyLock::new(|| {
    let english = Texts::english();
    DEFAULT_TEXT_KEYS.into_iter().map(|key| (english.text(key.0), key)).collect()
});

static BUILT_IN_LOCALES: LazyLock<Locales> = LazyLock::new(|| {
    let layer =
        |(tag, source): &(&str, &'static str)| Some(CatalogueLayer::new(tag.parse().ok()?, (*source).into()));
    Locales::new(
        BUILT_IN_SOURCES.iter().filter_map(layer).collect(),
        BTreeSet::new(),
        &LanguageSettings::default(),
        ClockZone::UTC,
    )
});

/// The texts of one language.
#[derive(Clone)]
pub struct Texts {
    language: Arc<Language>,
    /// In order of preference: the first that has a text supplies it.
    layers: Arc<[Arc<CatalogueLayer>]>,
    zone: ClockZone,
    reader: TimeReader,
}

/// The languages of a node's pages.
#[derive(Clone)]
pub struct Locales(Arc<LocaleSet>);

struct LocaleSet {
    /// Of two in one language, the earlier takes precedence.
    layers: Vec<Arc<CatalogueLayer>>,
    /// The languages of an operator's files, which are always offered.
    file_languages: BTreeSet<Language>,
    offered: BTreeMap<Language, Texts>,
    zone: ClockZone,
}

/// The language that a visitor reads, and the one that they prefer.
#[derive(Debug, Clone)]
pub struct Locale {
    pub texts: Texts,
    /// The language that the visitor chose or that the browser likes best, whether there are pages in it or not.
    pub preferred: Option<Language>,
}

/// The languages that a request and the realm ask for.
pub struct LanguagePreferences<'r> {
    pub selected: Option<Language>,
    /// The `Accept-Language` header.
    pub accept_language: Option<&'r str>,
    /// The realm's own language.
    pub realm_default: Option<&'r Language>,
}

impl Locales {
    /// Whether a text of the configuration is one that the catalogues translate.
    pub fn is_built_in(text: &str) -> bool {
        DEFAULT_KEYS_BY_TEXT.contains_key(Workflow::current_wording(text))
    }

    /// The languages that come with the program.
    #[must_use]
    pub fn built_in() -> Self {
        BUILT_IN_LOCALES.clone()
    }

    fn new(
        layers: Vec<Arc<CatalogueLayer>>,
        file_languages: BTreeSet<Language>,
        settings: &LanguageSettings,
        zone: ClockZone,
    ) -> Self {
        let languages = layers.iter().map(|layer| &layer.language);
        let offered =
            languages.filter(|language| settings.offers(language) || file_languages.contains(language));
        let offered =
            offered.map(|language| (language.clone(), Texts::new(language, &layers, zone))).collect();
        Self(Arc::new(LocaleSet { layers, file_languages, offered, zone }))
    }

    /// With a realm's own texts before the present ones, its choice of languages, and its time zone.
    #[must_use]
    pub fn for_realm(&self, general: &GeneralSettings) -> Self {
        let realm_layers = general.languages.texts.iter();
        let realm_layers = realm_layers.map(|(language, texts)| {
            CatalogueLayer::new(language.clone(), realm_texts::to_catalogue(texts).into())
        });
        let layers = realm_layers.chain(self.0.layers.iter().cloned()).collect();
        Self::new(layers, self.0.file_languages.clone(), &general.languages, general.daily_tasks.zone())
    }

    /// The texts in the nearest language that is offered.
    pub fn nearest(&self, language: &Language) -> Option<Texts> {
        language.fallback_chain().find_map(|language| self.0.offered.get(&language)).cloned()
    }

    pub fn is_offered(&self, language: &Language) -> bool {
        self.0.offered.contains_key(language)
    }

    /// The languages that are offered.
    pub fn offered(&self) -> impl Iterator<Item = &Texts> {
        self.0.offered.values()
    }

    /// Every language that has texts, offered or not.
    pub fn known_languages(&self) -> BTreeSet<Language> {
        self.0.layers.iter().map(|layer| layer.language.clone()).collect()
    }

    /// The texts in any language, offered or not.
    pub fn texts(&self, language: &Language) -> Texts {
        Texts::new(language, &self.0.layers, self.0.zone)
    }

    /// The texts in the first available language, or else in English.
    pub fn first_available<'l>(&self, languages: impl IntoIterator<Item = &'l Language>) -> Texts {
        let found = languages.into_iter().find_map(|language| self.nearest(language));
        found.or_else(|| self.nearest(&Language::english())).unwrap_or_else(Texts::english)
    }

    /// Chooses the language of a visitor: their own choice, or else the browser's favourite available language, or else the realm's,
    /// or else English.
    pub fn negotiate(&self, preferences: LanguagePreferences<'_>) -> Locale {
        let LanguagePreferences { selected, accept_language, realm_default } = preferences;
        let chosen = selected.filter(|chosen| self.is_offered(chosen));
        let preferred: Vec<Language> = chosen
            .into_iter()
            .chain(accept_language.map(Language::parse_accept_language).unwrap_or_default())
            .collect();
        Locale {
            texts: self.first_available(preferred.iter().chain(realm_default)),
            preferred: preferred.into_iter().next(),
        }
    }
}

impl Locale {
    pub fn english() -> Self {
        Self { texts: Texts::english(), preferred: None }
    }
}

impl Texts {
    fn new(language: &Language, layers: &[Arc<CatalogueLayer>], zone: ClockZone) -> Self {
        let fallback = Some(Language::english())
            .filter(|english| language.fallback_chain().all(|candidate| candidate != *english));
        let layers_for =
            |language: Language| layers.iter().filter(move |layer| layer.language == language).cloned();
        Self {
            language: Arc::new(language.clone()),
            layers: language.fallback_chain().chain(fallback).flat_map(layers_for).collect(),
            zone,
            reader: TimeReader::User,
        }
    }

    /// The program's own English, with times in UTC as the API and the command line write them.
    #[expect(clippy::expect_used, reason = "English is built in")]
    pub fn english() -> Self {
        let texts = BUILT_IN_LOCALES.nearest(&Language::english()).expect("the texts in English");
        Self { reader: TimeReader::Program, ..texts }
    }

    #[must_use]
    pub fn with_zone(self, zone: ClockZone) -> Self {
        Self { zone, ..self }
    }

    pub fn zone(&self) -> ClockZone {
        self.zone
    }

    pub fn language(&self) -> &Language {
        &self.language
    }

    /// The language's own name, or else its tag. No catalogue is parsed for it.
    pub fn name(&self) -> &str {
        let mut exact_layers = self.layers.iter().filter(|layer| layer.language == *self.language);
        exact_layers.find_map(|layer| layer.name.as_deref()).unwrap_or(self.language.as_str())
    }

    /// The direction of its writing, as HTML names it.
    pub fn direction(&self) -> &'static str {
        if self.layers.first().is_some_and(|first| first.is_rtl) { "rtl" } else { "ltr" }
    }

    /// A text without parameters.
    pub fn text(&self, key: &str) -> String {
        self.layers.iter().find_map(|layer| layer.catalogue().text(key)).unwrap_or_else(|| key.to_owned())
    }

    /// The notice for the start page. Every built-in catalogue has a dash, which must not hide an administrator's English notice.
    pub fn maintenance_notice(&self) -> Option<String> {
        let MessageKey(key) = MessageKey("maintenance-notice");
        self.layers.iter().filter_map(|layer| layer.catalogue().text(key)).find(|notice| notice != "-")
    }

    /// A text from the configuration. If it is one that a new realm begins with, it is translated.
    pub fn translate_default(&self, text: &str) -> String {
        DEFAULT_KEYS_BY_TEXT
            .get(Workflow::current_wording(text))
            .map_or_else(|| text.to_owned(), |key| self.text(key.0))
    }

    /// The same for a text to which administrators may have added translations.
    pub fn translate_custom(&self, text: &str, translations: &Translations) -> String {
        self.translate_default(translations.localize(text, Some(self.language())))
    }

    pub fn format(&self, message: &Message) -> String {
        match &message.0 {
            MessageBody::Literal(literal) => literal.clone().into_owned(),
            MessageBody::Time(at) => self.format_time(*at),
            MessageBody::Keyed(key, values) => {
                let format_in = |layer: &Arc<CatalogueLayer>| {
                    layer.catalogue().format_message(key.0, values, |message| self.format(message))
                };
                self.layers.iter().find_map(format_in).unwrap_or_default()
            }
        }
    }
}

impl Default for Locales {
    fn default() -> Self {
        Self::built_in()
    }
}

impl fmt::Debug for Locales {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.0.offered.keys().map(Language::as_str)).finish()
    }
}

impl fmt::Debug for Texts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Texts").field(&self.language.as_str()).finish()
    }
}

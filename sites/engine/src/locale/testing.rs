//! What tests need to know of the catalogues. Built with the feature `testing` only.

use super::catalogue::KNOWN_KEYS;
use super::layer::CatalogueLayer;
use super::{BUILT_IN_SOURCES, Locales};
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::config::languages::LanguageSettings;
use passquorum_language::CatalogueSources;
use std::collections::BTreeSet;

pub const CATALOGUE_SOURCES: CatalogueSources = BUILT_IN_SOURCES;

pub fn known_keys() -> BTreeSet<String> {
    KNOWN_KEYS.keys().cloned().collect()
}

/// Offers every built-in language, and shares no catalogue with the rest of the process.
pub fn unparsed_locales() -> Locales {
    let shared = Locales::built_in();
    let layers =
        shared.0.layers.iter().map(|layer| CatalogueLayer::new(layer.language.clone(), layer.source.clone()));
    let settings = LanguageSettings { offered: shared.known_languages(), ..LanguageSettings::default() };
    Locales::new(layers.collect(), BTreeSet::new(), &settings, ClockZone::UTC)
}

pub fn parsed_languages(locales: &Locales) -> Vec<&str> {
    locales.0.layers.iter().filter(|layer| layer.is_parsed()).map(|layer| layer.language.as_str()).collect()
}

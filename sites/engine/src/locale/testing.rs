//! What tests need to know of the catalogues. Built with the feature `testing` only.

use super::catalogue::KNOWN;
use super::layer::Layer;
use super::{BUILT_IN, Locales};
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::config::languages::LanguageSettings;
use passquorum_language::Sources;
use std::collections::BTreeSet;

pub const SOURCES: Sources = BUILT_IN;

pub fn known_keys() -> BTreeSet<String> {
    KNOWN.keys().cloned().collect()
}

/// Offers every built-in language, and shares no catalogue with the rest of the process.
pub fn unparsed_locales() -> Locales {
    let shared = Locales::built_in();
    let layers = shared.0.layers.iter().map(|layer| Layer::new(layer.language.clone(), layer.source.clone()));
    let settings = LanguageSettings { offered: shared.known(), ..LanguageSettings::default() };
    Locales::of(layers.collect(), BTreeSet::new(), &settings, ClockZone::UTC)
}

pub fn parsed_languages(locales: &Locales) -> Vec<&str> {
    locales.0.layers.iter().filter(|layer| layer.is_parsed()).map(|layer| layer.language.as_str()).collect()
}

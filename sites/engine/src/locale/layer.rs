//! The texts of one language from one author: the program, an operator's file, or the realm. They are parsed when they are first used.

use super::catalogue::{Catalogue, is_rtl};
use passquorum_domain::types::language::Language;
use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

pub(super) struct CatalogueLayer {
    pub(super) language: Language,
    pub(super) name: Option<String>,
    pub(super) is_rtl: bool,
    pub(super) source: Cow<'static, str>,
    catalogue: OnceLock<Catalogue>,
}

impl CatalogueLayer {
    pub(super) fn new(language: Language, source: Cow<'static, str>) -> Arc<Self> {
        let name = source
            .lines()
            .find_map(|line| line.strip_prefix("language-name")?.trim_start().strip_prefix('='));
        let name = name.map(|name| name.trim().to_owned()).filter(|name| !name.is_empty());
        Arc::new(Self { name, is_rtl: is_rtl(&language), language, source, catalogue: OnceLock::new() })
    }

    pub(super) fn catalogue(&self) -> &Catalogue {
        self.catalogue.get_or_init(|| Catalogue::parse_lenient(&self.language, &self.source))
    }

    #[cfg(feature = "testing")]
    pub(super) fn is_parsed(&self) -> bool {
        self.catalogue.get().is_some()
    }
}

//! An operator's own catalogues: a directory of files that are named after their languages, such as `de.ftl` and `fr.ftl`.

use super::Locales;
use super::catalogue::{CatalogueError, KNOWN_KEYS, validate};
use super::layer::CatalogueLayer;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::config::languages::LanguageSettings;
use passquorum_domain::types::language::Language;
use std::path::{Path, PathBuf};
use std::sync::Arc;

#[derive(Debug, thiserror::Error)]
pub enum LocaleError {
    #[error("{}: {error}", path.display())]
    Unreadable { path: PathBuf, error: std::io::Error },
    #[error("{}: {error}", path.display())]
    NotText { path: PathBuf, error: passquorum_text::DecodeTextError },
    /// The name of a file is not a language.
    #[error("{}: name the file after its language, such as fr.ftl or pt-br.ftl", .0.display())]
    InvalidFileName(PathBuf),
    #[error("{}, {error}", path.display())]
    InvalidCatalogue { path: PathBuf, error: CatalogueError },
}

const MAX_FILE_MIB: u64 = 3;

impl Locales {
    /// Reads every `.ftl` file of a directory. Its texts take precedence over those of the program. A file may have only some of the texts.
    pub fn with_directory(directory: &Path) -> Result<Self, LocaleError> {
        let unreadable = |error| LocaleError::Unreadable { path: directory.to_owned(), error };
        let mut paths = Vec::new();
        for entry in std::fs::read_dir(directory).map_err(unreadable)? {
            paths.push(entry.map_err(unreadable)?.path());
        }
        for path in paths.extract_if(.., |path| path.extension().is_none_or(|extension| extension != "ftl")) {
            tracing::warn!(path = %path.display(), "ignored a file among the languages, because its name does not end with .ftl");
        }
        paths.sort();
        let mut layers = paths.iter().map(|path| read_catalogue(path)).collect::<Result<Vec<_>, _>>()?;
        let languages = layers.iter().map(|layer| layer.language.clone()).collect();
        layers.extend(Self::built_in().0.layers.iter().cloned());
        Ok(Self::new(layers, languages, &LanguageSettings::default(), ClockZone::UTC))
    }
}

fn read_catalogue(path: &Path) -> Result<Arc<CatalogueLayer>, LocaleError> {
    let stem = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
    let language: Language = stem.parse().map_err(|_| LocaleError::InvalidFileName(path.to_owned()))?;
    let unreadable = |error| LocaleError::Unreadable { path: path.to_owned(), error };
    if std::fs::metadata(path).map_err(unreadable)?.len() > MAX_FILE_MIB << 20 {
        return Err(unreadable(std::io::Error::other(format!("it is larger than {MAX_FILE_MIB} MiB"))));
    }
    let bytes = std::fs::read(path).map_err(unreadable)?;
    let text = passquorum_text::decode_commented(&bytes)
        .map_err(|error| LocaleError::NotText { path: path.to_owned(), error })?;
    validate(&text).map_err(|error| LocaleError::InvalidCatalogue { path: path.to_owned(), error })?;
    let layer = CatalogueLayer::new(language, text.into());
    for key in KNOWN_KEYS.keys() {
        if let Some(problem) = layer.catalogue().defect(key) {
            tracing::warn!(path = %path.display(), %key, problem, "the built-in text is used instead of this one");
        }
    }
    Ok(layer)
}

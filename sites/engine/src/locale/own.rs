//! An operator's own catalogues: a directory of files that are named after their languages, such as `de.ftl` and `fr.ftl`.

use super::catalogue::{Catalogue, Mistake};
use super::{Locales, Texts};
use passquorum_domain::types::language::Language;
use std::path::{Path, PathBuf};

#[derive(Debug, thiserror::Error)]
pub enum LocaleError {
    #[error("{}: {error}", path.display())]
    Unreadable { path: PathBuf, error: std::io::Error },
    #[error("{}: {why}", path.display())]
    NotText { path: PathBuf, why: passquorum_text::NotText },
    /// The name of a file is not a language.
    #[error("{}: name the file after its language, such as fr.ftl or pt-br.ftl", .0.display())]
    Name(PathBuf),
    #[error("{}, {mistake}", path.display())]
    Mistake { path: PathBuf, mistake: Mistake },
}

const MAX_MIB: u64 = 16;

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
        // A general language comes before its regions, which fall back to it.
        paths.sort_by(|one, other| one.file_stem().cmp(&other.file_stem()));
        let mut locales = Self::built_in();
        for path in paths {
            let (language, catalogue) = read(&path)?;
            locales.put_first(language, catalogue);
        }
        Ok(locales)
    }
}

fn read(path: &Path) -> Result<(Language, Catalogue), LocaleError> {
    let stem = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
    let language: Language = stem.parse().map_err(|_| LocaleError::Name(path.to_owned()))?;
    let unreadable = |error| LocaleError::Unreadable { path: path.to_owned(), error };
    if std::fs::metadata(path).map_err(unreadable)?.len() > MAX_MIB << 20 {
        return Err(unreadable(std::io::Error::other(format!("it is larger than {MAX_MIB} MiB"))));
    }
    let saved = std::fs::read(path).map_err(unreadable)?;
    let decoded =
        passquorum_text::decode(&saved).map_err(|why| LocaleError::NotText { path: path.to_owned(), why })?;
    if let Some(assumption) = decoded.assumption() {
        tracing::warn!(path = %path.display(), assumption, "a language may show wrong letters");
    }
    let source = decoded.text;
    let english = Texts::english();
    let known = english.catalogues.first().map(AsRef::as_ref);
    Catalogue::parse(&language, &source, known)
        .map(|catalogue| (language, catalogue))
        .map_err(|mistake| LocaleError::Mistake { path: path.to_owned(), mistake })
}

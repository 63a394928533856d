//! A tree on a disk. Writing leaves alone whatever is not part of a tree, such as a README or a repository's own
//! folder; reading takes every `.toml` file outside hidden folders, so that no file is overlooked.

use super::{
    BRANDING_FILE, ConfigTree, EMAIL_FILE, FACTORS_FILE, LANGUAGES_FILE, PASSWORDS_FILE, TREE_FILE,
    WEBHOOKS_FILE,
};
use crate::host::bounded_file::MAX_SETTINGS_MIB;
use passquorum_text::{DecodeTextError, TextEncoding, decode_toml};
use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};

/// A folder cannot be written or read as a tree.
#[derive(Debug, thiserror::Error)]
pub enum FolderError {
    /// There is something else in it.
    #[error("{0} is not empty and contains no exported configuration; name a new folder")]
    NotEmpty(PathBuf),
    /// It is no tree.
    #[error(
        "{0} contains no exported configuration (tree.toml); create one with `passquorum config export --tree`"
    )]
    NoTree(PathBuf),
    /// It is far too large.
    #[error("{0} is too large to be a configuration; check that it is the right folder")]
    TooLarge(PathBuf),
    /// One of its files is no text.
    #[error("{path}: {}", reason.for_command())]
    NotText {
        /// Which.
        path: PathBuf,
        /// Why.
        reason: DecodeTextError,
    },
    /// It cannot be read or written.
    #[error("{path}: {source}")]
    Io {
        /// Which.
        path: PathBuf,
        /// Why.
        source: io::Error,
    },
}

fn with_path<T>(path: &Path, result: io::Result<T>) -> Result<T, FolderError> {
    result.map_err(|source| FolderError::Io { path: path.to_owned(), source })
}

/// Writes a tree into a new or empty folder, or in place of the tree that is there.
pub fn write(folder: &Path, tree: &ConfigTree) -> Result<(), FolderError> {
    with_path(folder, std::fs::create_dir_all(folder))?;
    if folder.join(TREE_FILE).is_file() {
        let is_stale = |path: &String| !tree.0.contains_key(path) && is_tree_path(path);
        for path in list_files(folder)?.into_iter().filter(|path| is_toml(path)).filter(is_stale) {
            let path = folder.join(path);
            with_path(&path, std::fs::remove_file(&path))?;
            remove_empty_parents(folder, &path);
        }
    } else if with_path(folder, std::fs::read_dir(folder))?
        .any(|entry| !entry.is_ok_and(|entry| is_hidden(&entry.path())))
    {
        return Err(FolderError::NotEmpty(folder.to_owned()));
    }
    for (path, text) in &tree.0 {
        let path = folder.join(path);
        if let Some(parent) = path.parent() {
            with_path(parent, std::fs::create_dir_all(parent))?;
        }
        with_path(&path, std::fs::write(&path, text))?;
    }
    Ok(())
}

/// Whether a tree may have a file of this name.
fn is_tree_path(path: &str) -> bool {
    let required = ["general.toml", "administrators.toml", "helpdesk.toml"];
    let optional = [EMAIL_FILE, LANGUAGES_FILE, BRANDING_FILE, WEBHOOKS_FILE, FACTORS_FILE, PASSWORDS_FILE];
    let in_folders = ["connections/", "policies/"].iter().any(|folder| path.starts_with(folder));
    in_folders || required.contains(&path) || optional.contains(&path)
}

/// Writes only the file that says which revision the tree is.
pub fn write_tree_file(folder: &Path, tree: &ConfigTree) -> Result<(), FolderError> {
    let path = folder.join(TREE_FILE);
    let text = tree.0.get(TREE_FILE).ok_or_else(|| FolderError::NoTree(folder.to_owned()))?;
    with_path(&path, std::fs::write(&path, text))
}

/// The folders above a removed file that hold nothing any more.
fn remove_empty_parents(folder: &Path, file: &Path) {
    let parents = file.ancestors().skip(1).take_while(|parent| *parent != folder);
    // A folder that is not empty stays, by the error.
    parents.take_while(|parent| std::fs::remove_dir(parent).is_ok()).for_each(drop);
}

/// Reads a tree. `warn` is told what was left out.
pub fn read(
    folder: &Path,
    encoding: TextEncoding,
    mut warn: impl FnMut(String),
) -> Result<ConfigTree, FolderError> {
    let mut tree = BTreeMap::new();
    let mut remaining = MAX_SETTINGS_MIB << 20;
    let (names, mut ignored): (Vec<_>, Vec<_>) =
        list_files(folder)?.into_iter().partition(|name| is_toml(name));
    for name in names {
        let path = folder.join(&name);
        let size = with_path(&path, std::fs::metadata(&path))?.len();
        remaining = remaining.checked_sub(size).ok_or_else(|| FolderError::TooLarge(folder.to_owned()))?;
        let bytes = with_path(&path, std::fs::read(&path))?;
        let text = decode_toml(&bytes, encoding).map_err(|reason| FolderError::NotText { path, reason })?;
        tree.insert(name, text);
    }
    if !tree.contains_key(TREE_FILE) {
        return Err(FolderError::NoTree(folder.to_owned()));
    }
    if !ignored.is_empty() {
        ignored.sort();
        warn(format!("ignored, because the name does not end with .toml: {}", ignored.join(", ")));
    }
    Ok(ConfigTree(tree))
}

fn is_toml(name: &str) -> bool {
    Path::new(name).extension().is_some_and(|extension| extension == "toml")
}

/// The files below a folder, as paths with `/`.
fn list_files(folder: &Path) -> Result<Vec<String>, FolderError> {
    let mut found = Vec::new();
    let mut folders = vec![(folder.to_owned(), String::new())];
    while let Some((folder, prefix)) = folders.pop() {
        for entry in with_path(&folder, std::fs::read_dir(&folder))? {
            let entry = with_path(&folder, entry)?;
            let path = entry.path();
            let name = entry.file_name().to_string_lossy().into_owned();
            let kind = with_path(&path, entry.file_type())?;
            if is_hidden(&path) {
                continue;
            }
            if kind.is_dir() {
                folders.push((path, format!("{prefix}{name}/")));
            } else {
                found.push(format!("{prefix}{name}"));
            }
        }
    }
    Ok(found)
}

fn is_hidden(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.to_string_lossy().starts_with('.'))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn tree(files: &[&str]) -> ConfigTree {
        ConfigTree(files.iter().map(|path| ((*path).to_owned(), format!("# {path}\n"))).collect())
    }

    #[test]
    fn second_export_replaces_only_exported_files() {
        let folder = tempfile::tempdir().unwrap();
        let dir = folder.path().join("tree");
        write(&dir, &tree(&["tree.toml", "policies/a/policy.toml", "policies/b/policy.toml"])).unwrap();
        std::fs::create_dir(dir.join(".git")).unwrap();
        std::fs::write(dir.join(".git/x.toml"), "").unwrap();
        std::fs::write(dir.join("README.md"), "").unwrap();
        std::fs::create_dir(dir.join("ci")).unwrap();
        std::fs::write(dir.join("ci/lint.toml"), "").unwrap();
        std::fs::write(dir.join("mail.toml"), "").unwrap();
        let next = tree(&["tree.toml", "policies/b/policy.toml"]);
        write(&dir, &next).unwrap();
        assert!(dir.join("ci/lint.toml").exists() && !dir.join("mail.toml").exists());
        std::fs::remove_file(dir.join("ci/lint.toml")).unwrap();
        let mut warnings = Vec::new();
        assert_eq!(read(&dir, TextEncoding::default(), |warning| warnings.push(warning)).unwrap(), next);
        assert_eq!(warnings, ["ignored, because the name does not end with .toml: README.md"]);
        assert!(!dir.join("policies/a").exists());
        assert!(dir.join(".git/x.toml").exists() && dir.join("README.md").exists());
    }

    #[test]
    fn a_folder_with_something_else_in_it_is_neither_written_nor_read() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("other.toml"), "").unwrap();
        assert_matches!(write(folder.path(), &tree(&["tree.toml"])), Err(FolderError::NotEmpty(_)));
        assert_matches!(read(folder.path(), TextEncoding::default(), drop), Err(FolderError::NoTree(_)));
        assert_matches!(
            read(&folder.path().join("none"), TextEncoding::default(), drop),
            Err(FolderError::Io { .. })
        );
    }
}

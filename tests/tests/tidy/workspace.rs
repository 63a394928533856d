//! Reads the workspace: the packages as cargo sees them, and the files on disk.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde::Deserialize;

/// The top-level folders.
pub(crate) const FOLDERS: [&str; 13] = [
    "ad-sync",
    "client",
    "controller",
    "docs",
    "domain",
    "libs",
    "node",
    "ops",
    "raft",
    "simulation",
    "sites",
    "storage",
    "tests",
];

/// Folders of third-party code, which is kept unmodified.
const OTHERS: [&str; 2] = ["sites/static/zxcvbn-ts", "tests/vendor"];

#[derive(Deserialize)]
struct Metadata {
    packages: Vec<Package>,
}

/// A package of the workspace with what its `Cargo.toml` names.
#[derive(Deserialize)]
pub(crate) struct Package {
    pub(crate) name: String,
    pub(crate) manifest_path: PathBuf,
    pub(crate) dependencies: Vec<Dependency>,
    pub(crate) targets: Vec<BuildTarget>,
}

/// A library, program, example or test suite of a package.
#[derive(Deserialize)]
pub(crate) struct BuildTarget {
    pub(crate) name: String,
    pub(crate) kind: Vec<String>,
    /// Whether plain `cargo test` runs its tests.
    pub(crate) test: bool,
}

/// A dependency that a `Cargo.toml` names.
#[derive(Deserialize)]
pub(crate) struct Dependency {
    pub(crate) name: String,
    kind: Option<String>,
}

impl Dependency {
    pub(crate) fn is_for_tests(&self) -> bool {
        self.kind.as_deref() == Some("dev")
    }
}

/// A text file and its path from the root of the workspace.
pub(crate) struct Source {
    pub(crate) path: String,
    pub(crate) text: String,
}

impl Source {
    pub(crate) fn is_rust(&self) -> bool {
        self.path.ends_with(".rs")
    }
}

pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_owned()
}

pub(crate) fn packages() -> Vec<Package> {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--no-deps", "--offline", "--format-version", "1"])
        .current_dir(root())
        .output()
        .unwrap();
    let metadata: Metadata = serde_json::from_slice(&output.stdout).unwrap();
    metadata.packages
}

/// Every text file of our own in the folders, sorted by path.
pub(crate) fn sources() -> Vec<Source> {
    let mut sources = Vec::new();
    for folder in FOLDERS {
        collect(&root(), &root().join(folder), &mut sources);
    }
    sources.sort_by(|a, b| a.path.cmp(&b.path));
    assert!(sources.iter().any(|source| source.path == "node/src/main.rs"), "the walk found nothing");
    sources
}

fn collect(root: &Path, dir: &Path, sources: &mut Vec<Source>) {
    for entry in std::fs::read_dir(dir).unwrap() {
        let entry = entry.unwrap().path();
        let path = entry.strip_prefix(root).unwrap().to_string_lossy().into_owned();
        if entry.is_dir() {
            if !path.ends_with("/target") && !OTHERS.contains(&path.as_str()) {
                collect(root, &entry, sources);
            }
        } else if let Ok(text) = std::fs::read_to_string(&entry) {
            sources.push(Source { path, text });
        }
    }
}

/// A module of a crate's library or program.
pub(crate) struct Module<'s> {
    /// The crate's folder, then the names of the modules that lead to this one.
    pub(crate) path: Vec<&'s str>,
    /// Its code without comments and tests.
    pub(crate) code: String,
}

/// The modules below each `src`, except those for tests, fuzzing and planted bugs.
pub(crate) fn modules(sources: &[Source]) -> Vec<Module<'_>> {
    fn module(source: &Source) -> Option<Module<'_>> {
        let (folder, file) = source.path.strip_suffix(".rs")?.split_once("/src/")?;
        let names = file.split('/').filter(|name| !["lib", "main"].contains(name));
        let path: Vec<_> = std::iter::once(folder).chain(names).collect();
        let is_for_tests =
            path.iter().skip(1).any(|name| ["tests", "fuzzing", "planted", "bin"].contains(name));
        let product = source.text.split("mod tests {").next()?;
        let lines = product.lines().filter(|line| !line.trim_start().starts_with("//"));
        (!is_for_tests).then(|| Module { path, code: lines.collect::<Vec<_>>().join("\n") })
    }
    sources.iter().filter_map(module).collect()
}

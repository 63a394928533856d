//! Checks that the expected top-level documents exist, and that every page follows the rules.

use crate::workspace::root;
use std::path::Path;

const AT_THE_TOP: [&str; 5] = ["README.md", "ARCHITECTURE.md", "CHANGELOG.md", "SECURITY.md", "LICENSE"];

/// The most lines of the README: it gets a newcomer started, and leads to the pages.
const MAX_README_LINES: usize = 120;

/// A page, by its path from the root.
pub(crate) struct Page {
    pub(crate) path: String,
    pub(crate) text: String,
}

/// The pages of the project, its runbooks too.
pub(crate) fn pages() -> Vec<Page> {
    let in_folder = |folder: &str| {
        let files = std::fs::read_dir(root().join(folder)).unwrap().map(|entry| entry.unwrap().path());
        let pages = files.filter(|path| path.extension().is_some_and(|ending| ending == "md"));
        let read = |path: &Path| Page {
            path: path.strip_prefix(root()).unwrap().to_string_lossy().into_owned(),
            text: std::fs::read_to_string(path).unwrap(),
        };
        pages.map(|path| read(&path)).collect::<Vec<_>>()
    };
    let mut pages: Vec<_> = ["", "docs", "ops/runbooks"].into_iter().flat_map(in_folder).collect();
    pages.sort_by(|one, other| one.path.cmp(&other.path));
    pages
}

#[test]
fn every_document_is_there_and_says_something() {
    let length = |path: &Path| std::fs::read_to_string(path).map_or(0, |text| text.len());
    let missing: Vec<_> = AT_THE_TOP.into_iter().filter(|name| length(&root().join(name)) < 200).collect();
    assert!(missing.is_empty(), "missing: {missing:?}");
    let empty: Vec<_> =
        pages().into_iter().filter(|page| page.text.len() < 200).map(|page| page.path).collect();
    assert!(empty.is_empty(), "empty: {empty:?}");
}

#[test]
fn the_readme_stays_short() {
    let lines = std::fs::read_to_string(root().join("README.md")).unwrap().lines().count();
    assert!(
        lines <= MAX_README_LINES,
        "README.md has {lines} lines; move what is for look-up to a page under docs/"
    );
}

#[test]
fn no_blank_line_cuts_a_table() {
    let is_cut = |page: &Page| {
        let lines: Vec<_> = page.text.lines().collect();
        lines.windows(3).any(
            |three| matches!(three, ["", row, next] if row.starts_with("| ") && !next.starts_with("|--")),
        )
    };
    let cut: Vec<_> = pages().into_iter().filter(is_cut).map(|page| page.path).collect();
    assert!(cut.is_empty(), "rows without a head: {cut:?}");
}

/// Without an address an engine publishes a port to the whole network, and the tour's passwords are public.
#[test]
fn every_container_command_publishes_the_tour_on_loopback_only() {
    let starts_container = |line: &str| line.contains("docker run") || line.contains("podman run");
    let mut commands = 0;
    for Page { path, text } in pages() {
        let text = text.replace("\\\n", " ");
        for line in text.lines().filter(|line| starts_container(line) && line.contains("--tour")) {
            let words = line.split([' ', '`']);
            let ports: Vec<_> = words.filter(|word| word.contains(":8453")).collect();
            assert_eq!(ports, ["127.0.0.1:8453:8453"], "{path}: {line}");
            commands += 1;
        }
    }
    assert_ne!(commands, 0, "no page has the command");
}

/// Only the change log may name files that no longer exist.
#[test]
fn every_source_file_that_a_document_names_is_there() {
    let is_path = |letter: char| letter.is_ascii_alphanumeric() || "/._-".contains(letter);
    let mut gone = Vec::new();
    for Page { path, text } in pages().iter().filter(|page| page.path != "CHANGELOG.md") {
        let words = text.split(|letter| !is_path(letter)).map(|word| word.trim_matches('.'));
        let named = words.map(|word| word.trim_start_matches("../"));
        let named = named.filter(|word| word.contains("/src/") && !word.starts_with('/'));
        gone.extend(
            named.filter(|named| !root().join(named).exists()).map(|named| format!("{path}: {named}")),
        );
    }
    assert!(gone.is_empty(), "{}", gone.join("\n"));
}

#[test]
fn continuous_integration_runs_the_test_command_of_the_readme() -> std::io::Result<()> {
    let readme = std::fs::read_to_string(root().join("README.md"))?;
    let command = readme.lines().map(str::trim).find(|line| line.ends_with("ops/test.sh"));
    assert!(command.is_some(), "README.md has no line with the test command");
    let integration = std::fs::read_to_string(root().join(".ci/run"))?;
    assert!(
        integration.lines().any(|line| line.strip_suffix(" \"$@\"") == command),
        ".ci/run does not run {command:?}"
    );
    Ok(())
}

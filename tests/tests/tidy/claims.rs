//! The tests that the documents name as proof: each of them has to exist.

use crate::workspace::{Source, root, sources};
use std::collections::{BTreeMap, BTreeSet};

const ASVS_EVIDENCE: &str = include_str!("asvs.txt");
const FEATURE_TESTS: &str = include_str!("features.txt");

fn document(name: &str) -> std::io::Result<String> {
    std::fs::read_to_string(root().join("docs").join(name))
}

/// The parts of the text between backticks.
fn code(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// The functions of a file.
fn functions(source: &Source) -> impl Iterator<Item = &str> {
    let names =
        source.text.split("fn ").skip(1).map(|rest| rest.split(['(', '<']).next().unwrap_or_default());
    names.filter(|name| {
        !name.is_empty() && name.chars().all(|letter| letter.is_alphanumeric() || letter == '_')
    })
}

/// The functions of a file that have `#[test]` or `#[tokio::test]` among their attributes.
fn tests(source: &Source) -> impl Iterator<Item = &str> {
    let mut is_test = false;
    source.text.lines().map(str::trim).filter_map(move |line| {
        is_test |= line == "#[test]" || line.starts_with("#[tokio::test");
        let (name, _) = line.trim_start_matches("async ").strip_prefix("fn ")?.split_once('(')?;
        std::mem::take(&mut is_test).then_some(name)
    })
}

/// The tests that a file declares with `sandboxed!`.
fn sandboxed_tests(source: &Source) -> impl Iterator<Item = &str> {
    let blocks = source.text.split("sandboxed! {").skip(1).filter_map(|rest| rest.split('}').next());
    blocks.flat_map(str::lines).filter_map(|line| line.split_once(':')).map(|(name, _)| name.trim())
}

/// The functions below a folder as cargo names tests, such as `disks::a_full_disk`.
fn named_below(folder: &str, sources: &[Source]) -> Vec<String> {
    let mut names = Vec::new();
    for source in sources.iter().filter(|source| source.is_rust()) {
        let path = format!("/{}", source.path);
        if let Some((_, module)) = path.split_once(folder) {
            let module = module.trim_end_matches(".rs").replace('/', "::");
            names.extend(
                functions(source).chain(sandboxed_tests(source)).map(|name| format!("{module}::{name}")),
            );
        }
    }
    names
}

#[test]
fn every_command_of_the_reliability_page_runs_some_test() -> std::io::Result<()> {
    let text = document("reliability.md")?;
    let sources = sources();
    let mut looked = 0;
    let mut wrong = Vec::new();
    for command in code(&text).filter(|code| code.starts_with("--test ") || code.starts_with("--lib ")) {
        let mut words = command.split(' ');
        let folder = match words.next() {
            Some("--test") => format!("/tests/{}/", words.next().unwrap_or_default()),
            _ => "/src/".to_owned(),
        };
        let name = words.next().unwrap_or_default();
        let known = named_below(&folder, &sources);
        looked += 1;
        if !known.iter().any(|known| known.contains(name)) {
            wrong.push(command);
        }
    }
    assert!(looked > 50, "only {looked} commands were found");
    assert!(wrong.is_empty(), "these run no test:\n{}", wrong.join("\n"));
    Ok(())
}

#[test]
fn the_asvs_evidence_names_tests_and_files_that_exist() {
    let sources = sources();
    let mut known: BTreeSet<&str> =
        sources.iter().filter(|source| source.is_rust()).flat_map(functions).collect();
    // The simulation's invariants are named after their files.
    known.extend(
        sources.iter().filter_map(|source| source.path.strip_circumfix("simulation/src/invariant/", ".rs")),
    );
    let is_test = |code: &&str| {
        code.matches('_').count() > 1
            && code
                .chars()
                .all(|letter| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '_')
    };
    let named: BTreeSet<&str> = code(ASVS_EVIDENCE).filter(is_test).collect();
    assert!(named.len() > 80, "only {} tests were found", named.len());
    let mut gone: Vec<_> = named.difference(&known).copied().collect();
    gone.extend(code(ASVS_EVIDENCE).filter(|path| path.contains("/src/") && !root().join(path).exists()));
    assert!(gone.is_empty(), "these are gone:\n{}", gone.join("\n"));
}

#[test]
fn every_built_feature_has_tests_that_exist() -> std::io::Result<()> {
    let text = document("features.md")?;
    let sources = sources();
    let known: BTreeSet<&str> = sources.iter().filter(|source| source.is_rust()).flat_map(tests).collect();
    let mut evidence: BTreeMap<&str, &str> =
        FEATURE_TESTS.lines().filter_map(|line| line.trim().split_once(": ")).collect();
    assert!(evidence.len() > 50, "only {} features were found", evidence.len());
    let built = text.lines().skip_while(|line| *line != "## Built");
    let mut wrong = Vec::new();
    for item in built.filter_map(|line| line.strip_prefix("- ")) {
        let feature = item.split(':').next().unwrap_or_default().trim_end_matches('.');
        let Some(names) = evidence.remove(feature) else {
            wrong.push(format!("{feature}: name its tests in tests/tests/tidy/features.txt"));
            continue;
        };
        let gone = names.split_whitespace().filter(|name| !known.contains(name));
        wrong.extend(gone.map(|name| format!("{feature}: {name} is no test")));
    }
    wrong.extend(evidence.keys().map(|feature| format!("{feature}: docs/features.md does not list it")));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    Ok(())
}

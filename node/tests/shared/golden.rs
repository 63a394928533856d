//! Reads the golden files of the releases, and compares what this program offers with them.

use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs::File;
use std::io::Write as _;
use std::path::{Path, PathBuf};

/// Separates a command from an argument that it requires.
const NEEDS: &str = " needs ";
/// Ends the line of a field that had no value. The field may have any type now.
const NO_VALUE: &str = " null";

pub(crate) fn golden() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/golden")
}

/// The releases that have golden files, one folder each.
pub(crate) fn releases() -> Vec<String> {
    let entries = golden().read_dir().unwrap().map(Result::unwrap);
    let folders = entries.filter(|entry| entry.file_type().unwrap().is_dir());
    let mut names: Vec<_> = folders.map(|entry| entry.file_name().into_string().unwrap()).collect();
    assert!(!names.is_empty());
    names.sort();
    names
}

/// This part of each release that has it. Only the previous release has the files about its interfaces.
pub(crate) fn parts(name: &str) -> Vec<PathBuf> {
    let all = releases().into_iter().map(|release| golden().join(release).join(name));
    let parts: Vec<_> = all.filter(|part| part.exists()).collect();
    assert!(!parts.is_empty(), "no release has {name}");
    parts
}

pub(crate) fn release_of(part: &Path) -> &str {
    part.strip_prefix(golden()).unwrap().iter().next().unwrap().to_str().unwrap()
}

pub(crate) fn read_json(path: &Path) -> Value {
    serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap()
}

/// Compares what this program offers, one line each, with a golden file of every release that has it. If PASSQUORUM_RELEASE
/// names a new release, writes its file instead.
pub(crate) fn hold(file: &str, offered: &BTreeSet<String>) {
    if let Ok(release) = std::env::var("PASSQUORUM_RELEASE") {
        let lines: Vec<_> = offered.iter().map(String::as_str).collect();
        let path = golden().join(release).join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        let mut golden = File::create_new(path).unwrap();
        return golden.write_all((lines.join("\n") + "\n").as_bytes()).unwrap();
    }
    for path in parts(file) {
        let text = std::fs::read_to_string(&path).unwrap();
        report(release_of(&path), file, lacks(&text.lines().collect(), offered));
    }
}

/// The lines that are no longer offered, and the arguments that a released command did not require.
pub(crate) fn lacks(released: &BTreeSet<&str>, offered: &BTreeSet<String>) -> BTreeSet<String> {
    let is_offered = |line: &str| match line.strip_suffix(NO_VALUE) {
        Some(path) => {
            offered.iter().any(|now| now.strip_prefix(path).is_some_and(|rest| rest.starts_with(' ')))
        }
        None => line.contains(NEEDS) || offered.contains(line),
    };
    let gone = released.iter().filter(|line| !is_offered(line)).map(|line| (*line).to_owned());
    let is_new = |line: &&String| {
        let Some((path, choices)) = line.split_once(NEEDS) else { return false };
        let choices: BTreeSet<_> = choices.split('|').collect();
        let before = released.iter().filter_map(|line| line.split_once(NEEDS)).filter(|(at, _)| *at == path);
        released.contains(path)
            && !before.into_iter().any(|(_, before)| before.split('|').all(|one| choices.contains(one)))
    };
    gone.chain(offered.iter().filter(is_new).cloned()).collect()
}

/// Fails if something is lacking that `corrected.txt` does not name.
pub(crate) fn report(release: &str, file: &str, lacking: BTreeSet<String>) {
    let corrected = std::fs::read_to_string(golden().join("corrected.txt")).unwrap();
    let of_this = format!("{release}/{file}: ");
    let corrected: BTreeSet<_> =
        corrected.lines().filter_map(|line| line.strip_prefix(&of_this)).map(str::to_owned).collect();
    let list = |lines: Vec<&String>| lines.into_iter().map(|line| format!("\n  {line}")).collect::<String>();
    let broken: Vec<_> = lacking.difference(&corrected).collect();
    assert!(
        broken.is_empty(),
        "Release {release} offered this, and this program does not, or it requires more. Clients depend on it: bring it back. If the \
         release was wrong, add the line and the reason to tests/golden/corrected.txt.{}",
        list(broken)
    );
    let back: Vec<_> = corrected.difference(&lacking).collect();
    assert!(
        back.is_empty(),
        "The program offers this again; remove it from tests/golden/corrected.txt:{}",
        list(back)
    );
}

/// Adds each field of a value with its type. The place of the whole answer ends with a colon.
pub(crate) fn fields(path: &str, value: &Value, offered: &mut BTreeSet<String>) {
    let apart = if path.ends_with(':') { " " } else { "" };
    let kind = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(items) => {
            items.iter().for_each(|item| fields(&format!("{path}{apart}[]"), item, offered));
            "array"
        }
        Value::Object(named) => {
            named.iter().for_each(|(name, field)| fields(&format!("{path}{apart}.{name}"), field, offered));
            "object"
        }
    };
    offered.insert(format!("{path} {kind}"));
}

/// Compares the fields of a drill's report with those of each release.
pub(crate) fn hold_drill(name: &str, report: &Value) {
    let mut report = report.clone();
    // Its fields are named after the errors.
    report["failures"] = json!({});
    let mut offered = BTreeSet::new();
    fields("report:", &report, &mut offered);
    let file = format!("drills/{name}.txt");
    let is_released = releases().iter().any(|release| golden().join(release).join(&file).exists());
    if is_released || std::env::var_os("PASSQUORUM_RELEASE").is_some() {
        hold(&file, &offered);
    }
}

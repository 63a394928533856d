//! Each API operation and command is compared in `jobs.txt`, or has a reason in `exempt.txt`.

use super::table::{self, split_word};
use passquorum_tests::rig::cluster::binary;
use std::collections::BTreeSet;
use std::process::Command;

/// The operations as a step names them, such as `PUT nodes/{id}/zone`. A test of `sites` compares the document with the
/// router.
fn operations() -> Vec<String> {
    let mut operations = Vec::new();
    let mut path: Option<&str> = None;
    for line in include_str!("../../../../sites/src/api/openapi.yaml").lines() {
        let Some((key, _)) = line.split_once(':') else { continue };
        match (key.strip_prefix("    "), path) {
            (None, _) => path = key.strip_prefix("  /api/v1/"),
            (Some(method @ ("get" | "post" | "put" | "patch" | "delete")), Some(path)) => {
                operations.push(format!("{} {path}", method.to_uppercase()));
            }
            _ => {}
        }
    }
    operations
}

/// The commands from `parent` down, as a step names them, such as `run node list`.
fn commands(parent: &str) -> Vec<String> {
    let output = Command::new(binary().unwrap()).args(parent.split(' ').skip(1)).arg("-h").output().unwrap();
    assert!(output.status.success(), "{parent} has no help");
    let help = String::from_utf8(output.stdout).unwrap();
    let mut found = Vec::new();
    if help.lines().any(|line| line.starts_with("Usage:") && !line.contains("<COMMAND>")) {
        found.push(parent.to_owned());
    }
    for (name, _) in help.lines().filter_map(|line| line.strip_prefix("  ")?.split_once("  ")) {
        if name.starts_with(char::is_lowercase) && !name.contains(' ') && name != "help" {
            found.extend(commands(&format!("{parent} {name}")));
        }
    }
    found
}

fn is_called_by(entry: &str, step: &str) -> bool {
    let ((verb, template), (step_verb, rest)) = (split_word(entry), split_word(step));
    if verb == "run" {
        return format!("{step} ").starts_with(&format!("{entry} "));
    }
    let (path, _) = split_word(rest);
    verb == step_verb
        && template.split('/').count() == path.split('/').count()
        && template
            .split('/')
            .zip(path.split('/'))
            .all(|(expected, part)| expected == part || expected.starts_with('{'))
}

fn exemptions() -> BTreeSet<&'static str> {
    let mut entries = BTreeSet::new();
    for group in include_str!("exempt.txt").split("\n\n") {
        assert!(group.starts_with("# "), "exempt.txt gives no reason for:\n{group}");
        entries.extend(group.lines().filter(|line| !line.starts_with('#')).flat_map(|line| line.split(", ")));
    }
    entries
}

#[test]
fn each_operation_and_command_is_compared_or_exempt() {
    let entries = [operations(), commands("run")].concat();
    let mut uncompared: BTreeSet<&str> = entries.iter().map(String::as_str).collect();
    for job in table::jobs() {
        for step in job.interfaces().into_iter().flat_map(|interface| job.steps(interface)) {
            // The longest, because `backup` is a command and also has subcommands.
            if let Some(entry) =
                entries.iter().filter(|entry| is_called_by(entry, step)).max_by_key(|entry| entry.len())
            {
                uncompared.remove(entry.as_str());
            }
        }
    }
    let exempt = exemptions();
    let missing: Vec<_> = uncompared.difference(&exempt).collect();
    let stale: Vec<_> = exempt.difference(&uncompared).collect();
    assert!(
        missing.is_empty() && stale.is_empty(),
        "add to jobs.txt, or with a reason to exempt.txt: {missing:#?}\nremove from exempt.txt: {stale:#?}"
    );
}

//! Checks that `test = false` in a manifest hides no test from `ops/test.sh --all`.

use crate::workspace::{packages, root, sources};

#[test]
fn the_full_check_names_each_suite_that_cargo_test_leaves_out() {
    let script = std::fs::read_to_string(root().join("ops/test.sh")).unwrap();
    let steps: Vec<_> = script.lines().filter(|line| !line.starts_with('#')).collect();
    let targets = packages().into_iter().flat_map(|package| package.targets);
    for suite in targets.filter(|target| target.kind == ["test"] && !target.test) {
        let argument = format!("--test {} ", suite.name);
        assert!(steps.iter().any(|step| step.contains(&argument)), "no step of ops/test.sh has {argument}");
    }
}

#[test]
fn each_suite_of_the_check_is_in_one_tier_and_in_the_manual() {
    let script = std::fs::read_to_string(root().join("ops/test.sh")).unwrap();
    let manual = std::fs::read_to_string(root().join("docs/testing.md")).unwrap();
    let tiers = script.lines().filter_map(|line| line.split_once("_suites=(")?.1.strip_suffix(')'));
    let mut listed: Vec<_> = tiers.flat_map(str::split_whitespace).collect();
    let mut defined: Vec<_> =
        script.lines().filter_map(|line| line.strip_prefix("suite_")?.split('(').next()).collect();
    listed.sort_unstable();
    defined.sort_unstable();
    assert!(listed.contains(&"quick"));
    assert_eq!(listed, defined);
    for suite in listed {
        assert!(manual.contains(&format!("| `{suite}` |")), "docs/testing.md lacks the suite {suite}");
    }
}

#[test]
fn a_crate_that_builds_no_unit_tests_has_none() {
    let sources = sources();
    for package in packages() {
        if package.targets.iter().any(|target| target.kind != ["test"] && target.test) {
            continue;
        }
        let folder = package.manifest_path.with_file_name("src");
        for source in sources.iter().filter(|source| root().join(&source.path).starts_with(&folder)) {
            assert!(
                !source.text.contains("#[test]") && !source.text.contains("#[tokio::test"),
                "the tests in {} never run, since the crate has `test = false`; move them to a suite",
                source.path
            );
        }
    }
}

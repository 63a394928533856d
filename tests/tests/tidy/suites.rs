//! Checks that `test = false` in a manifest hides no test from the full check.

use crate::workspace::{packages, root, sources};

#[test]
fn the_full_check_names_each_suite_that_cargo_test_leaves_out() {
    let script = std::fs::read_to_string(root().join("ops/test.sh")).unwrap();
    let steps: Vec<_> = script.lines().filter(|line| line.contains(" run_tests ")).collect();
    let targets = packages().into_iter().flat_map(|package| package.targets);
    for suite in targets.filter(|target| target.kind == ["test"] && !target.test) {
        let argument = format!("--test {} ", suite.name);
        assert!(steps.iter().any(|step| step.contains(&argument)), "no step of ops/test.sh has {argument}");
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

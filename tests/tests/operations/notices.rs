//! The third-party notices. Their generator asks `cargo tree`, so these checks read the crates' manifests and the programs instead.

use crate::package::{read_stdout, run, write_script};
use passquorum_tests::rig::cluster::binary;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

const FILE_NAME: &str = "THIRD-PARTY-NOTICES.txt";

const HOST: &str = "host-tuple";
const WINDOWS: &str = "x86_64-pc-windows-gnu";

/// Checks the notices that a package of the node has installed into a folder.
pub(crate) fn assert_node_notices(folder: &Path) {
    let notices = fs::read_to_string(folder.join(FILE_NAME)).unwrap();
    for text in [
        "Mark Burnett",
        "Component: mdBook",
        "Public Suffix List",
        "Mozilla Public License Version 2.0",
        "IANA Time Zone Database",
        "The Libphonenumber Authors",
        "Component: SQLite",
        "Microsoft Corporation, Daan Leijen",
        "Rust standard library",
    ] {
        assert!(notices.contains(text), "the notices lack {text}");
    }
    assert!(!notices.contains("MinGW-w64 runtime"));
    assert_lists_dependencies(&notices, HOST, &["passquorum", "passquorum-rules-browser"]);
}

fn generate(package: &str) -> String {
    read_stdout(Command::new(crate::shipped("package/notices.py")).arg(package))
}

fn iterate(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().unwrap().iter()
}

/// An optional dependency counts only if it is listed, since `cargo metadata` also turns on the tests' features.
fn assert_lists_dependencies(notices: &str, target: &str, programs: &[&str]) {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--locked", "--format-version", "1", "--filter-platform", target]);
    let metadata: Value = serde_json::from_str(&read_stdout(&mut cargo)).unwrap();
    let packages = &metadata["packages"];
    let mut pending: Vec<_> = programs
        .iter()
        .map(|name| iterate(packages).find(|package| package["name"] == *name).unwrap())
        .collect();
    let mut visited = BTreeSet::new();
    while let Some(parent) = pending.pop() {
        let node = iterate(&metadata["resolve"]["nodes"]).find(|node| node["id"] == parent["id"]).unwrap();
        for id in iterate(&node["dependencies"]) {
            let package = iterate(packages).find(|package| package["id"] == *id).unwrap();
            let name = package["name"].as_str().unwrap();
            let version = package["version"].as_str().unwrap();
            let declaration = iterate(&parent["dependencies"])
                .find(|dependency| dependency["name"] == name && dependency["kind"].is_null());
            let Some(declaration) = declaration else { continue };
            if iterate(&package["targets"]).any(|target| target["kind"][0] == "proc-macro") {
                continue;
            }
            let is_listed =
                package["source"].is_null() || notices.contains(&format!("\nComponent: {name} {version}\n"));
            assert!(
                is_listed || declaration["optional"] == true,
                "the notices of {programs:?} lack {name} {version}"
            );
            if is_listed && visited.insert(id.as_str()) {
                pending.push(package);
            }
        }
    }
    assert!(visited.len() > 10, "the walk found only {visited:?}");
}

#[test]
fn the_notices_list_each_crate_in_the_nodes_program() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join(FILE_NAME);
    let mut check = Command::new(crate::shipped("package/check-notices.sh"));
    check.arg(&path).arg(binary().unwrap());
    let notices = generate("passquorum");
    fs::write(&path, &notices).unwrap();
    run(&mut check);

    fs::write(&path, notices.replace("Component: openraft ", "")).unwrap();
    let output = check.output().unwrap();
    assert!(!output.status.success());
    assert_eq!(String::from_utf8_lossy(&output.stdout), "openraft\n");
}

#[test]
fn the_controller_and_client_packages_carry_their_own_notices() {
    let controller = ["passquorum-agent", "passquorum-check"].as_slice();
    let client = ["passquorum-linux", "passquorum-pam", "passquorum-window"].as_slice();
    for (name, programs) in [("controller", controller), ("client", client)] {
        let folder = tempfile::tempdir().unwrap();
        let stand_in = folder.path().join("program");
        write_script(&stand_in, "echo 1.0.0");
        let mut build = Command::new(crate::shipped(&format!("package/{name}.sh")));
        let package = read_stdout(build.args(vec![stand_in; programs.len()]).arg(folder.path()));
        run(Command::new("dpkg-deb").args(["--extract", package.trim()]).arg(folder.path()));
        let path = folder.path().join(format!("usr/share/doc/passquorum-{name}/{FILE_NAME}"));
        let notices = fs::read_to_string(path).unwrap();
        assert_lists_dependencies(&notices, HOST, programs);
        assert!(!notices.contains("openraft"), "the {name} has the node's notices");
    }
}

#[test]
fn the_windows_notices_list_the_crates_of_that_target() {
    assert_lists_dependencies(
        &generate("windows-controller"),
        WINDOWS,
        &["passquorum-agent", "passquorum-filter"],
    );
    assert_lists_dependencies(
        &generate("windows-client"),
        WINDOWS,
        &["passquorum-provider", "passquorum-windows-client"],
    );
}

#[test]
fn the_template_archive_carries_its_licence() {
    let folder = tempfile::tempdir().unwrap();
    run(Command::new(crate::shipped("package/admx.sh")).arg("admx.zip").current_dir(&folder));
    run(Command::new("python3").args(["-m", "zipfile", "--extract", "admx.zip", "."]).current_dir(&folder));
    assert!(folder.path().join("en-US/prm_gina.adml").is_file());
    assert!(fs::read_to_string(folder.path().join(FILE_NAME)).unwrap().contains("Apache License"));
}

#[test]
fn a_crate_without_a_licence_text_stops_the_packaging() {
    let folder = tempfile::tempdir().unwrap();
    let source = folder.path().join("registry/src/index/bare-1.0.0");
    fs::create_dir_all(&source).unwrap();
    fs::write(source.join("LICENSE"), "MIT\n").unwrap();
    write_script(&folder.path().join("cargo"), "echo '0passquorum v1.0.0 |Apache-2.0|\n1bare v1.0.0 |MIT|'");
    write_script(&folder.path().join("program"), "echo passquorum 1.0.0");
    let output = Command::new(crate::shipped("package/deb.sh"))
        .args(["program", "out"])
        .current_dir(&folder)
        .env("CARGO_HOME", folder.path())
        .env("PATH", format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap()))
        .output()
        .unwrap();
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(error.contains("bare 1.0.0 (MIT) has no licence text"), "{error}");
    assert!(!output.status.success() && !folder.path().join("out").exists());
}

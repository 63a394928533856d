//! The RPM, the archive of the bare program and the list of components.

use crate::notices::assert_node_notices;
use crate::package::{read_stdout, run};
use passquorum_tests::ports;
use passquorum_tests::rig::cluster::{Cluster, binary};
use serde_json::Value;
use std::path::Path;
use std::process::{Command, Output};

fn build_rpm(program: &Path, out: &Path) -> Output {
    let mut script = Command::new(crate::shipped("package/rpm.sh"));
    script.args([program, out]).env("PASSQUORUM_RPM_COMPRESSION", "none").output().unwrap()
}

#[tokio::test]
async fn the_rpm_needs_no_newer_glibc_than_rhel_9_has_and_its_program_runs_the_demo() {
    let folder = tempfile::Builder::new().prefix("passquorum-rpm-").tempdir().unwrap();
    let built = build_rpm(&binary().unwrap(), folder.path());
    assert!(built.status.success(), "{}", String::from_utf8_lossy(&built.stderr));
    let package = String::from_utf8(built.stdout).unwrap();
    let root = folder.path().join("root");
    let rpm = |arguments: &[&str]| run(Command::new("rpm").arg("--root").arg(&root).args(arguments));

    // What it requires is on this machine, not in the folder.
    rpm(&["--install", "--nodeps", "--noscripts", package.trim()]);
    rpm(&["--verify", "--nodeps", "--nouser", "--nogroup", "passquorum"]);
    let files = rpm(&["--query", "--list", "passquorum"]);
    for file in [
        "/usr/lib/systemd/system/passquorum.service",
        "/usr/share/doc/passquorum/docs/install.md",
        "/usr/share/doc/passquorum/html/index.html",
    ] {
        assert!(files.lines().any(|listed| listed == file), "{file}");
    }
    assert_eq!(rpm(&["--query", "--configfiles", "passquorum"]), "/etc/default/passquorum\n");
    assert_node_notices(&root.join("usr/share/licenses/passquorum"));
    let required = rpm(&["--query", "--requires", "passquorum"]);
    let minor = |rest: &str| rest.split(['.', ')']).next().unwrap().parse::<u32>().unwrap();
    assert_eq!(required.split("GLIBC_2.").skip(1).map(minor).max(), Some(34), "{required}");

    let demo = folder.path().join("demo");
    std::fs::create_dir(&demo).unwrap();
    let cluster =
        Cluster::demo_of(&root.join("usr/bin/passquorum"), &demo, ports::block(103).unwrap()).await.unwrap();
    cluster.ready(1).await.unwrap();
    cluster.stop().await.unwrap();
}

#[test]
fn a_program_that_needs_a_newer_glibc_gets_no_rpm() {
    let folder = tempfile::tempdir().unwrap();
    let source = folder.path().join("main.c");
    let program = folder.path().join("program");
    std::fs::write(&source, "#include <stdlib.h>\nint main(void) { return arc4random(); }\n").unwrap();
    run(Command::new("gcc").arg("-o").args([&program, &source]));
    let built = build_rpm(&program, folder.path());
    let stderr = String::from_utf8_lossy(&built.stderr);
    assert!(!built.status.success() && stderr.contains("(GLIBC_2.36) arc4random"), "{stderr}");
}

#[test]
fn the_archive_has_a_program_that_runs_and_its_licences() {
    let folder = tempfile::tempdir().unwrap();
    let mut script = Command::new(crate::shipped("package/tarball.sh"));
    let archive = read_stdout(script.arg(binary().unwrap()).arg(folder.path()));
    run(Command::new("tar").args(["--extract", "--file", archive.trim()]).current_dir(folder.path()));
    let unpacked = Path::new(archive.trim().strip_suffix(".tar.gz").unwrap());
    let version = read_stdout(Command::new(unpacked.join("passquorum")).arg("--version"));
    assert_eq!(version.trim(), concat!("passquorum ", env!("CARGO_PKG_VERSION")));
    assert!(unpacked.join("LICENSE").is_file());
    assert_node_notices(unpacked);
}

#[test]
fn the_components_are_the_crates_of_the_programs_and_none_of_the_tests() {
    let printed = Command::new(crate::shipped("package/components.py")).output().unwrap();
    assert!(printed.status.success(), "{}", String::from_utf8_lossy(&printed.stderr));
    let list: Value = serde_json::from_slice(&printed.stdout).unwrap();
    let components = list["components"].as_array().unwrap();
    let named = |name: &str| components.iter().find(|component| component["name"] == name);
    for name in ["openraft", "rustls", "windows"] {
        let component = named(name).unwrap();
        assert_eq!(component["purl"], format!("pkg:cargo/{name}@{}", component["version"].as_str().unwrap()));
        assert_eq!(component["hashes"][0]["content"].as_str().unwrap().len(), 64);
    }
    assert_eq!(["proptest", "turmoil", "passquorum-simulation"].map(named), [None; 3]);
    assert!(components.iter().all(|component| component["licenses"][0]["expression"] != ""));
}

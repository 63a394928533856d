//! The Debian package: built of the binary that the tests run, installed into a folder, updated, removed and purged.
//!
//! dpkg uses that folder as its root, also for the package's scripts, so that the machine itself does not change.

use crate::notices::assert_node_notices;
use passquorum_tests::rig::cluster::binary;
use std::fs;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};
use std::process::Command;

pub(crate) fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let dpkg_output =
        format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    assert!(output.status.success(), "{command:?}: {dpkg_output}");
    dpkg_output
}

pub(crate) fn read_stdout(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

pub(crate) fn write_script(path: &Path, body: &str) {
    fs::write(path, format!("#!/bin/sh\n{body}\n")).unwrap();
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
}

fn build(program: &Path, out: &Path) -> PathBuf {
    let mut script = Command::new(crate::shipped("package/deb.sh"));
    read_stdout(script.args([program, out]).env("PASSQUORUM_DEB_COMPRESSION", "none")).trim().into()
}

/// A folder that dpkg uses as its root directory.
struct Machine(tempfile::TempDir);

impl Machine {
    fn new() -> Self {
        let root = tempfile::Builder::new().prefix("passquorum-deb-").tempdir().unwrap();
        for folder in ["var/lib/dpkg/info", "var/lib/dpkg/updates", "var/log", "etc", "usr/lib", "run"] {
            fs::create_dir_all(root.path().join(folder)).unwrap();
        }
        fs::write(root.path().join("var/lib/dpkg/status"), "").unwrap();
        Self(root)
    }

    fn dpkg(&self, arguments: &[&str]) -> String {
        let mut command = Command::new("dpkg");
        command.arg(format!("--root={}", self.0.path().display()));
        // What the package depends on is on this machine, not in the folder.
        command.args(["--force-script-chrootless", "--force-depends", "--force-confdef", "--force-confold"]);
        run(command.args(arguments))
    }

    fn at(&self, path: &str) -> PathBuf {
        self.0.path().join(path)
    }
}

#[test]
fn the_package_installs_keeps_what_was_edited_and_leaves_the_data_of_a_node() {
    let folder = tempfile::tempdir().unwrap();
    let first = build(&binary().unwrap(), folder.path());
    let machine = Machine::new();
    machine.dpkg(&["--install", first.to_str().unwrap()]);
    let version = run(Command::new(machine.at("usr/bin/passquorum")).arg("--version"));
    assert!(version.starts_with("passquorum "), "{version}");
    let users = fs::read_to_string(machine.at("etc/passwd")).unwrap();
    let user = users.lines().find(|line| line.starts_with("passquorum:")).unwrap();
    let data = fs::metadata(machine.at("var/lib/passquorum")).unwrap();
    assert_eq!(data.permissions().mode() & 0o7777, 0o700);
    assert_eq!(user.split(':').nth(2), Some(data.uid().to_string().as_str()), "the directory is the user's");
    let unit = fs::read_to_string(machine.at("lib/systemd/system/passquorum.service")).unwrap();
    assert!(unit.contains("ExecStart=/usr/bin/passquorum run") && unit.contains("User=passquorum"));
    for help in [
        "bash-completion/completions/passquorum",
        "zsh/vendor-completions/_passquorum",
        "fish/vendor_completions.d/passquorum.fish",
        "man/man1/passquorum-doctor.1.gz",
    ] {
        assert!(fs::metadata(machine.at("usr/share").join(help)).unwrap().len() > 100, "{help}");
    }
    let documents = machine.at("usr/share/doc/passquorum");
    assert_node_notices(&documents);
    for example in [
        "haproxy/haproxy.cfg",
        "haproxy/errors/no-node.html",
        "keepalived/keepalived.conf",
        "prometheus/alerts.yml",
        "grafana/passquorum.json",
        "admx/en-US/prm_gina.adml",
    ] {
        assert!(documents.join("examples").join(example).is_file(), "{example}");
    }
    let readme = fs::read_to_string(documents.join("README.md")).unwrap();
    let source = crate::shipped("..");
    let links = readme.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next());
    for link in links.filter(|link| source.join(link).exists()) {
        assert!(documents.join(link).exists(), "README.md leads to {link}");
    }
    assert!(documents.join("docs/../ops/runbooks/upgrade.md").exists(), "pages lead to the runbooks");
    let book = documents.join("html");
    let front_page = fs::read_to_string(book.join("index.html")).unwrap();
    let index = front_page.split('"').find(|text| text.starts_with("searchindex")).unwrap();
    assert!(fs::read_to_string(book.join(index)).unwrap().contains("ops/runbooks/upgrade.html#"));
    for file in ["docs/install.html", "docs/diagram-network.svg", "ops/runbooks/upgrade.html"] {
        assert!(book.join(file).is_file(), "the book lacks {file}");
    }

    let edited = machine.at("etc/default/passquorum");
    fs::write(&edited, "RUST_BACKTRACE=1\n").unwrap();
    fs::write(machine.at("var/lib/passquorum/node.toml"), "name = 'one'\n").unwrap();
    // The next release, as far as dpkg can tell.
    let next = folder.path().join("next");
    write_script(&next, "echo passquorum 99.0.0");
    let second = build(&next, folder.path());
    assert!(second.to_str().unwrap().contains("_99.0.0_"), "{}", second.display());
    // With the tests' large binary this takes a minute. ops/package/release.sh checks the real packages.
    let uncompressed = "uses-no-compression-for-control-tarball,uses-no-compression-for-data-tarball";
    run(Command::new("lintian").args(["--fail-on", "error", "--suppress-tags", uncompressed]).arg(&second));
    machine.dpkg(&["--install", second.to_str().unwrap()]);
    assert_eq!(run(&mut Command::new(machine.at("usr/bin/passquorum"))), "passquorum 99.0.0\n");
    assert_eq!(fs::read_to_string(&edited).unwrap(), "RUST_BACKTRACE=1\n");

    machine.dpkg(&["--remove", "passquorum"]);
    assert!(!machine.at("usr/bin/passquorum").exists() && edited.exists());
    let dpkg_output = machine.dpkg(&["--purge", "passquorum"]);
    assert!(!edited.exists());
    assert!(dpkg_output.contains("var/lib/passquorum is kept"), "{dpkg_output}");
    assert!(machine.at("var/lib/passquorum/node.toml").exists(), "a node's data stays");
}

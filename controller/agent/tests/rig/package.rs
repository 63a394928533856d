//! The Debian package, installed into a folder that dpkg uses as its root.

use crate::{AGENT, OPS, run};
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

#[test]
fn the_package_leaves_smb_conf_alone_and_says_what_to_add_and_to_remove() {
    let root = tempfile::tempdir().unwrap();
    let at = |path: &str| root.path().join(path);
    for folder in ["var/lib/dpkg/info", "var/lib/dpkg/updates", "var/log", "etc/samba", "built"] {
        fs::create_dir_all(at(folder)).unwrap();
    }
    let smb_conf = "[global]\n  Check Password Script = /usr/bin/passquorum-check\n";
    // The check is a program of another crate, so a script takes its place.
    for (path, text) in
        [("var/lib/dpkg/status", ""), ("etc/samba/smb.conf", smb_conf), ("built/check", "#!/bin/sh\n")]
    {
        fs::write(at(path), text).unwrap();
    }
    let mut build = Command::new(format!("{OPS}/package/controller.sh"));
    let (package, _) = run(build
        .arg(AGENT)
        .args([at("built/check"), at("built")])
        .env("PASSQUORUM_DEB_COMPRESSION", "none"));
    let dpkg = |arguments: [&str; 2]| {
        let mut dpkg = Command::new("dpkg");
        dpkg.arg(format!("--root={}", root.path().display()))
            .arg(format!("--log={}", at("var/log/dpkg").display()));
        run(dpkg.args(["--force-script-chrootless", "--force-depends"]).args(arguments)).1
    };

    assert!(
        dpkg(["--install", package.trim()]).contains("check password script = /usr/bin/passquorum-check")
    );
    assert!(
        run(Command::new(at("usr/bin/passquorum-agent")).arg("--version")).0.starts_with("passquorum-agent ")
    );
    let mode = |path| fs::metadata(at(path)).unwrap().permissions().mode() & 0o777;
    assert_eq!(["usr/bin/passquorum-check", "var/lib/passquorum-controller"].map(mode), [0o755, 0o700]);
    let unit = at("lib/systemd/system/passquorum-agent.service");
    run(Command::new("systemd-analyze").args(["security", "--offline=true", "--threshold=20"]).arg(unit));

    fs::write(at("var/lib/passquorum-controller/rules"), "").unwrap();
    assert!(dpkg(["--remove", "passquorum-controller"]).contains("Samba refuses every password"));
    dpkg(["--purge", "passquorum-controller"]);
    assert!(!at("var/lib/passquorum-controller").exists());
    assert_eq!(fs::read_to_string(at("etc/samba/smb.conf")).unwrap(), smb_conf);
}

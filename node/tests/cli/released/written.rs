//! Files that a release wrote for other realms: a portable configuration, and workflows that its realm signed.

use crate::golden::{golden, releases};
use crate::program::run;
use passquorum_domain::config::RealmConfig;
use std::path::Path;

/// Imports the files of each release into a running node. Both hold the workflows of `config/config.json`, but the portable
/// configuration has another name for one of them.
pub(super) fn import_of_each_release(dir: &str, passphrase: &Path) {
    let passphrase = passphrase.to_str().unwrap();
    for release in releases() {
        let folder = golden().join(&release);
        let path = |name: &str| folder.join("written").join(name).to_str().unwrap().to_owned();
        let portable = path("realm.config");
        let workflows = path("workflows.toml");
        let authority = std::fs::read_to_string(path("authority.txt")).unwrap();

        let import = ["config", "import", "--portable", &portable, "--passphrase-file", passphrase];
        let imported = run(&[&import[..], &["--dir", dir]].concat());
        assert_eq!(imported.code, 0, "{release}: {}", imported.err);
        let import =
            ["policy", "workflow", "import", &workflows, "--policy", "Everyone", "--trust", authority.trim()];
        let imported = run(&[&import[..], &["--dir", dir]].concat());
        assert_eq!(imported.code, 0, "{release}: {}", imported.err);

        let now: RealmConfig = serde_json::from_str(&run(&["config", "show", "--dir", dir]).out).unwrap();
        let exported = std::fs::read_to_string(folder.join("config/config.json")).unwrap();
        let exported: RealmConfig = serde_json::from_str(&exported).unwrap();
        assert_eq!(now.policies[0].workflows, exported.policies[0].workflows, "{release}");
    }
}

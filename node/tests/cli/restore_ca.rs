//! `backup restore` with a new CA, and what still works afterwards.

use crate::keys::{intermediate, write_secret};
use crate::program::{Ran, free_address, run, start_node};
use crate::realm::{Realm, until};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::process::Group;
use reqwest::Method;
use serde_json::Value;
use std::path::Path;

fn restore(backup: &str, dir: &str, site: &str, flags: &[&str]) -> Ran {
    let cluster = free_address();
    let node = ["--name", "one", "--cluster-address", &cluster, "--site-address", site];
    let purpose: &[&str] = if flags.contains(&"--test") { &[] } else { &["--replace", "--yes"] };
    run(&[&["backup", "restore", backup, "--dir", dir], &node[..], purpose, flags].concat())
}

/// Returns once the node serves with a certificate of the CA in its `authority.crt`.
async fn restore_and_start(backup: &str, dir: &str, flags: &[&str]) -> Group {
    let site = free_address();
    let restored = restore(backup, dir, &site, flags);
    assert_eq!(restored.code, 0, "{}", restored.err);
    let node = start_node(Path::new(dir));
    let client = https::client(Trust::Ca(ca_file(dir).as_bytes())).unwrap();
    until("the restored node serves", || async {
        client.get(format!("https://{site}/live")).send().await.ok()?;
        (run(&["token", "create", "--role", "voter", "--dir", dir]).code == 0).then_some(())
    })
    .await;
    node
}

fn ca_file(dir: &str) -> String {
    std::fs::read_to_string(Path::new(dir).join("keys/authority.crt")).unwrap()
}

fn output(dir: &str, arguments: &[&str]) -> String {
    let ran = run(&[arguments, &["--dir", dir]].concat());
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.out
}

fn authority_in(json: &str) -> String {
    serde_json::from_str::<Value>(json).unwrap()["authority"].as_str().unwrap().to_owned()
}

/// The CA whose key new agents get.
fn rules_ca(dir: &str) -> String {
    authority_in(&output(dir, &["password", "controllers", "--json"]))
}

#[tokio::test]
async fn agents_and_workflow_files_outlast_new_cas_until_one_is_stolen() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let realm = Realm::start_with(&folder.path().join("realm"), &["--nodes", "1"]).await;
    let first = realm.data_dir(1);
    let config: Value =
        serde_json::from_str(&realm.request(Method::GET, 1, "/api/v1/config", "").await.1).unwrap();
    let policy = config["policies"][0]["name"].as_str().unwrap();
    let file = path("workflows.toml");
    output(&first, &["policy", "workflow", "export", "--policy", policy, "--out", &file]);
    let import = ["policy", "workflow", "import", &file, "--policy", policy, "--dry-run"];
    let fingerprint = authority_in(&output(&first, &["status", "--json"]));
    let pinned = rules_ca(&first);
    let key = path("backup.key");
    let recipient = run(&["backup", "keygen", &key]).out;
    let take_backup = async |dir: &str, name: &str| {
        let backup = path(&format!("{name}.backup"));
        let arguments = ["backup", &backup, "--recipient", recipient.trim(), "--dir", dir];
        // A restored realm is changing its data key.
        until("a backup is taken", || async { (run(&arguments).code == 0).then_some(()) }).await;
        backup
    };
    let scheduled = path("scheduled");
    let set = ["backup", "schedule", "set", "--recipient", recipient.trim(), "--folder", &scheduled];
    assert!(output(&first, &set).contains("take a backup now"));
    let mut backup = take_backup(&first, "first").await;
    assert_eq!(realm.stop().await, 0);

    let (certificate, ca_key) = intermediate();
    let certificate = write_secret(folder.path().join("ca.crt"), &certificate);
    let ca_key = write_secret(folder.path().join("ca.key"), &ca_key);
    let generated = ["--key", &key, "--new-ca"];
    let company = ["--key", &key, "--authority-cert", &certificate, "--authority-key", &ca_key];
    for (name, flags) in [("second", &generated[..]), ("third", &company[..])] {
        let dir = path(name);
        let _node = restore_and_start(&backup, &dir, flags).await;
        assert!(!ca_file(&dir).contains(pinned.trim()));
        assert_eq!(rules_ca(&dir), pinned);
        output(&dir, &import);
        backup = take_backup(&dir, name).await;
    }

    let dir = path("fourth");
    for flags in [&generated[..2], &company[..]] {
        let refused = restore(&backup, &dir, &free_address(), &[flags, &["--stolen"]].concat());
        assert_eq!(refused.code, 64, "a theft needs a new key: {refused:?}");
        assert!(!Path::new(&dir).exists());
    }
    let _node = restore_and_start(&backup, &dir, &["--key", &key, "--new-ca", "--stolen"]).await;
    assert_eq!(rules_ca(&dir).trim(), ca_file(&dir).trim());
    output(&dir, &["policy", "workflow", "export", "--policy", policy, "--out", &path("again.toml")]);
    let refused = run(&[&import[..], &["--trust", &fingerprint, "--dir", &dir]].concat());
    assert!(refused.err.contains("reported as stolen"), "{refused:?}");
    for command in [&set[..], &["backup", &path("later"), "--recipient", recipient.trim()]] {
        let refused = run(&[command, &["--dir", &dir]].concat());
        assert!(refused.err.contains("the thief may have its key"), "{refused:?}");
    }
}

#[tokio::test]
async fn backup_of_an_earlier_release_keeps_the_agents_key_under_a_new_ca() {
    let folder = tempfile::tempdir().unwrap();
    let backup = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/golden/earlier.backup");
    let secret = write_secret(folder.path().join("secret"), "a long enough passphrase for golden data\n");
    let dir = folder.path().join("node").display().to_string();
    let site = free_address();
    let restored = restore(backup, &dir, &site, &["--passphrase-file", &secret, "--new-ca", "--test"]);
    assert!(
        restored.out.contains(&format!("raised from feature level 6 to {}", FeatureLevel::FLOOR)),
        "{restored:?}"
    );
    let _node = start_node(Path::new(&dir));
    let listing = until("the restored node answers", || async {
        Some(run(&["password", "controllers", "--json", "--dir", &dir])).filter(|ran| ran.code == 0)
    })
    .await;
    assert!(!ca_file(&dir).contains(authority_in(&listing.out).trim()));
}

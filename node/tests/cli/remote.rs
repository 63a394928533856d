//! The command line on a workstation.

use crate::program::{Ran, command, ran};
use crate::realm::Realm;
use passquorum_node::host::secret_file;
use serde_json::Value;
use std::path::Path;

#[track_caller]
fn assert_fails(ran: &Ran, code: i32, text: &str) {
    assert!(ran.code == code && ran.err.contains(text), "{ran:?}");
}

fn run_remote(realm: &Realm, folder: &Path, token: &str, line: &str) -> Ran {
    let mut command = command();
    command.current_dir(folder).args(line.split(' ')).env("PASSQUORUM_DIR", "no-node");
    command.env("PASSQUORUM_API_URL", realm.node(1).health.as_str()).env("PASSQUORUM_API_TOKEN", token);
    command.env("PASSQUORUM_API_CA_FILE", realm.line["authority"].as_str().unwrap());
    ran(command.output().unwrap())
}

#[tokio::test]
async fn a_workstation_does_what_its_token_allows() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(folder.path(), &["--nodes", "1"]).await;
    let run = |token: &str, line: &str| run_remote(&realm, folder.path(), token, line);
    let admin = realm.line["api_token"].as_str().unwrap();
    for line in [
        "status",
        "config export --tree tree",
        "config plan tree",
        "config apply tree",
        "node set-zone 1 east",
        "key status",
        "realm task show",
        "token list",
        "mail queue",
        "report list",
    ] {
        let result = run(admin, line);
        assert_eq!(result.code, 0, "{line}: {result:?}");
    }

    let reader = run(admin, "token create --api --name reader --scope read").out;
    secret_file::write(&folder.path().join("token"), reader.as_bytes()).unwrap();
    assert!(run("", "--api-token-file token node show 1").out.contains("east"));
    assert_fails(&run(admin, "--api-token-file token node set-zone 1 west"), 1, "lacks the scope nodes");
    assert_fails(&run(&format!("{admin}x"), "node list"), 1, "unknown, expired or revoked");
    assert_fails(&run("", "node list"), 64, "contains no API token");
    assert_fails(&run(admin, "doctor --check"), 64, "must run on the node's host");
    assert!(!run("", &format!("--api-token-file {admin} status")).err.contains(admin));

    let other = rcgen::generate_simple_self_signed(vec!["other.example".to_owned()]).unwrap();
    std::fs::write(folder.path().join("other.crt"), other.cert.pem()).unwrap();
    assert_fails(&run(admin, "--api-ca-file other.crt node list"), 1, "TLS failed");
}

#[tokio::test]
async fn a_reader_finds_the_drift_that_one_setting_makes() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(folder.path(), &["--nodes", "1"]).await;
    let run = |token: &str, line: &str| run_remote(&realm, folder.path(), token, line);
    let admin = realm.line["api_token"].as_str().unwrap();
    let reader = run(admin, "token create --api --name reader --scope read").out;
    assert_eq!(run(&reader, "config export --tree tree").code, 0);
    assert_fails(&run(&reader, "config plan tree"), 1, "lacks the scope config");

    let set = "config set policies.everyone.lockout.threshold";
    assert_eq!(run(admin, &format!("{set} 3 --dry-run")).code, 2);
    assert_fails(&run(admin, &format!("{set} 1000 --fail-on-warning")), 1, "nothing was changed");
    assert_fails(&run(admin, "config set general.session 1200"), 1, "use 1m to 8h");
    assert_fails(&run(admin, "config set general.sesion 20m"), 1, "sesion");
    assert_eq!(run(&reader, "config diff tree").code, 0);

    assert_eq!(run(admin, &format!("{set} 3 --comment CHG&1")).code, 0);
    assert!(run(admin, "config revisions").out.contains("CHG&1"));
    let drift = run(&reader, "config diff tree");
    assert!(drift.code == 2 && drift.out.contains("threshold: \"3\" -> "), "{drift:?}");
    assert_eq!(run(&reader, "config diff missing").code, 1);
}

#[tokio::test]
async fn names_stand_for_ids_and_options_for_all_commands_stand_on_either_side() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(folder.path(), &["--nodes", "1"]).await;
    let admin = realm.line["api_token"].as_str().unwrap();
    let run = |line: &str| run_remote(&realm, folder.path(), admin, line);
    let json = |line: &str| {
        let result = run(&format!("--json {line}"));
        serde_json::from_str::<Value>(&result.out).unwrap_or_else(|_| panic!("{line}: {result:?}"))
    };
    let name = json("node show 1")["name"].as_str().unwrap().to_owned();
    assert_eq!(json(&format!("node set-zone {name} east"))["node"], 1);
    assert_fails(&run("node set-zone nobody east"), 64, "passquorum node list");
    assert_fails(&run("user remove-method alice phone"), 64, "passquorum user methods");
    let domain = json("config show")["connections"][0]["id"].as_str().unwrap().to_owned();
    assert!(
        json(&format!("access set --site helpdesk --domain {domain} --group CN=Desk,DC=demo --force"))["revision"]
            .is_u64()
    );

    let reader = run("token create --api --name reader --scope read").out;
    secret_file::write(&folder.path().join("token"), reader.as_bytes()).unwrap();
    assert_fails(&run("node set-zone 1 west --api-token-file token"), 1, "lacks the scope nodes");
    assert!(reader.contains(&json("token revoke READER")["id"].as_str().unwrap().replace('-', "")));
    assert_fails(&run("node list --api-token-file token"), 1, "unknown, expired or revoked");
    let local = crate::program::run(&["node", "list", "--api-token-file", "token"]);
    assert_fails(&local, 64, "need --api-url");
}

#[tokio::test]
async fn the_api_refuses_a_backup_folder_in_the_data_directory() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(folder.path(), &["--nodes", "1"]).await;
    let run = |line: &str| run_remote(&realm, folder.path(), realm.line["api_token"].as_str().unwrap(), line);
    let recipient = run("backup keygen key").out;
    let set = format!(
        "backup schedule set --recipient {} --folder {}/backups",
        recipient.trim(),
        realm.data_dir(1)
    );
    assert_fails(&run(&set), 1, "outside the node's data directory");
}

#[tokio::test]
async fn a_pipeline_applies_a_part_and_stops_at_a_warning() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(folder.path(), &["--nodes", "1"]).await;
    let run = |line: &str| run_remote(&realm, folder.path(), realm.line["api_token"].as_str().unwrap(), line);
    let edit = |file: &str, old: &str, new: &str| {
        let path = folder.path().join("tree").join(file);
        let text = std::fs::read_to_string(&path).unwrap();
        assert!(text.contains(old), "{text}");
        std::fs::write(path, text.replacen(old, new, 1)).unwrap();
    };
    let read_revision =
        || serde_json::from_str::<Value>(&run("config revisions --json").out).unwrap()["current"].clone();
    let first = read_revision();
    run("config export --tree tree");
    edit("general.toml", "monitors = []", r#"monitors = ["172.0.0.0/8"]"#);
    edit("policies/everyone/policy.toml", r#"duration = "15m""#, r#"duration = "30m""#);
    for verb in ["plan", "apply"] {
        assert_fails(&run(&format!("config {verb} tree --fail-on-warning")), 1, "public addresses");
    }
    assert_eq!(read_revision(), first);

    for (line, code) in [
        ("config plan tree --only policies/everyone --keep lockout.duration", 0),
        ("config apply tree --only policies/everyone --fail-on-warning", 0),
        (format!("config rollback {first} --dry-run").as_str(), 2),
        ("config plan tree --only policies/everyone", 0),
        ("config plan tree --only general.toml", 2),
    ] {
        let result = run(line);
        assert_eq!(result.code, code, "{line}: {result:?}");
    }
}

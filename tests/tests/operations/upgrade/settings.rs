//! A node of the previous release has the settings that a node of this one saves.

use super::{Site, words};
use passquorum_tests::ports;
use passquorum_tests::rig::command_line;
use serde_json::{Value, json};

/// JSON pointers into the configuration, and their values.
fn settings() -> Vec<(&'static str, Value)> {
    vec![
        ("/general/reports/mailed", json!(["staff"])),
        ("/general/reports/recipients", json!(["audit@corp.example"])),
        ("/general/inside_networks", json!(["192.0.2.0/24"])),
        ("/general/factors/staff/passcode_needs_password", json!(true)),
        ("/policies/0/safeguards/registration_inside_only", json!(true)),
        ("/policies/0/safeguards/registration_until", json!("2099-01-01")),
        ("/policies/0/safeguards/inside_only_tasks", json!(["forgot-password"])),
        ("/policies/0/safeguards/outside_private_address", json!(true)),
        ("/policies/0/safeguards/outside_change_needs_method", json!(true)),
        ("/policies/0/safeguards/verify_by_number", json!(true)),
        ("/policies/0/safeguards/approvers", json!(["staff"])),
        ("/policies/0/safeguards/passcode_delay", json!(900_000)),
        ("/policies/0/safeguards/objection_link", json!(true)),
        ("/policies/0/safeguards/limit_links", json!(true)),
        ("/policies/0/safeguards/allow_smart_card_passwords", json!(true)),
        ("/policies/0/safeguards/registration_days", json!(30)),
        ("/policies/0/mail/sender", json!("it@branch.example")),
        ("/policies/0/mail/sender_name", json!("Branch IT")),
        (
            "/policies/0/mail/texts",
            json!([{ "template": "password-reset", "language": "en", "subject": "Reset", "body": "Done." }]),
        ),
    ]
}

async fn export(site: &Site, node: u64) -> Value {
    let file = site.folder.path().join("exported.json");
    site.run_cli(&site.new, node, &["config", "export", file.to_str().unwrap()]).await.unwrap();
    let text = std::fs::read_to_string(&file).unwrap();
    std::fs::remove_file(file).unwrap();
    command_line::parse(&text).unwrap()
}

/// Writes the configuration with the settings, and returns the file's path.
fn write_changed(site: &Site, mut config: Value) -> String {
    for (pointer, value) in settings() {
        // An export leaves out defaults. Indexing adds the missing objects.
        let field = pointer.split('/').skip(1).fold(&mut config, |parent, key| match key.parse::<usize>() {
            Ok(index) => &mut parent[index],
            Err(_) => &mut parent[key],
        });
        *field = value;
    }
    let file = site.folder.path().join("changed.json");
    std::fs::write(&file, config.to_string()).unwrap();
    file.display().to_string()
}

pub(super) async fn check_results(site: &Site, via: u64, other: u64) {
    let file = write_changed(site, export(site, via).await);
    site.run_cli(&site.new, via, &["config", "import", &file]).await.unwrap();
    let mail_server = format!("127.0.0.1:{}", ports::block(1).unwrap());
    for command in [
        "config safeguards --apply --only token-lifetime --yes",
        "config safeguards --apply --only clear-leavers --yes",
        "realm task run leavers",
        &format!("mail set --server {mail_server} --sender it@corp.example --max-per-day 10000"),
    ] {
        site.run_cli(&site.new, via, &words(command)).await.unwrap();
    }
    let config = export(site, other).await;
    for (pointer, value) in settings() {
        assert_eq!(config.pointer(pointer), Some(&value), "{pointer}");
    }
    assert!(config["general"]["factors"]["staff"]["max_token_days"].is_u64());
    assert_eq!(config["general"]["leaver_days"], 90);
    assert_eq!(config["general"]["mail"]["max_per_day"], 10_000);
}

//! Operators' commands in a realm of two releases.

use super::{Site, words};

fn path(site: &Site, name: &str) -> String {
    site.folder.path().join(name).display().to_string()
}

/// Writes a key for backups, and returns its recipient.
async fn create_recipient(site: &Site, key: &str) -> String {
    site.run_cli(&site.new, 1, &["backup", "keygen", key]).await.unwrap().trim().to_owned()
}

/// The old program must read each of them, since the realm can still go back.
pub(super) async fn check_manual_backups(site: &Site, nodes: &[u64]) {
    let key = path(site, "mixed.key");
    let recipient = create_recipient(site, &key).await;
    for &node in nodes {
        let file = path(site, &format!("mixed-{node}.backup"));
        site.run_cli(&site.new, node, &["backup", &file, "--recipient", &recipient]).await.unwrap();
        site.run_cli(&site.old, node, &["backup", "verify", &file, "--key", &key]).await.unwrap();
    }
}

/// Leaves three voters under a new CA, and no backup under way. `node switch` needs a realm with fewer voters.
pub(super) async fn check_results(site: &Site, via: u64, other: u64) {
    let recipient = create_recipient(site, &path(site, "scheduled.key")).await;
    let commands = [
        format!("node set-zone {other} berlin"),
        format!("node set-zone {other} --off"),
        format!("node set-role {other} site-learner"),
        "key rotate-ca".to_owned(),
        format!("backup schedule set --recipient {recipient} --folder {}", path(site, "backups")),
        "backup schedule run".to_owned(),
        "backup schedule off".to_owned(),
        "key rotate-ca --continue".to_owned(),
        format!("node set-role {other} voter"),
        format!("node set-tie-breaker {other}"),
    ];
    for command in commands {
        site.run_cli(&site.new, via, &words(&command)).await.unwrap();
    }
}

/// Only node 2 runs the new program.
pub(super) async fn check_standby(site: &Site) {
    for node in ["1", "3"] {
        site.run_cli(&site.new, 2, &["node", "set-role", node, "site-learner"]).await.unwrap();
    }
    site.run_cli(&site.new, 2, &["node", "set-standby", "3"]).await.unwrap();
    site.run_cli(&site.new, 2, &["node", "switch", "--to", "3"]).await.unwrap();
}

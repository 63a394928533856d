//! Erasures during and after an upgrade.

use super::Site;
use serde_json::json;

pub(super) async fn check_erasure(site: &Site, name: &str) {
    let report = site.json(1, &["person", "erase", name, "--yes", "--json"]).await;
    assert_eq!(report["warnings"], json!([]), "{report}");
    for node in 1..=3 {
        assert_eq!(site.json(node, &["methods", "list", name, "--json"]).await["credentials"], json!([]));
        site.run_cli(&site.new, node, &["history", "verify"]).await.unwrap();
    }
}

pub(super) async fn check_mentions(site: &Site, via: u64) {
    let unregister = ["profiles", "unregister", "--alias", "DEMO", "--user", "alice", "--yes"];
    site.run_cli(&site.new, via, &unregister).await.unwrap();
    let report = site.json(via, &["person", "erase", "alice", "--yes", "--json"]).await;
    assert!(!report["warnings"].to_string().contains("level"), "{report}");
    let shown = site.json(via, &["person", "show", "alice", "--json"]).await;
    let has_mentions = shown["places"].as_array().unwrap().iter().any(|place| place["place"] == "mentions");
    assert!(!has_mentions, "{shown}");
    for node in 1..=3 {
        for program in [&site.old, &site.new] {
            site.run_cli(program, node, &["history", "erase", "alice", "--yes"]).await.unwrap();
        }
        site.run_cli(&site.new, node, &["history", "verify"]).await.unwrap();
    }
}

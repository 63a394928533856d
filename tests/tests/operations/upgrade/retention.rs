//! Both releases delay a shorter retention.

use super::{Site, settings};
use serde_json::json;

pub(super) async fn check_hold(site: &Site, via: u64, other: u64) {
    let setting = ("/general/history/retention_days", json!(30));
    let file = settings::write_changed(site, settings::export(site, via).await, vec![setting]);
    site.run_cli(&site.new, via, &["config", "import", &file]).await.unwrap();
    for is_held in [true, false] {
        for node in [via, other] {
            assert_eq!(settings::export(site, node).await["general"]["history"]["retention_days"], 30);
            let status = site.json(node, &["history", "status", "--json"]).await;
            assert_eq!(status["hold"].is_object(), is_held, "{status}");
        }
        site.run_cli(&site.new, via, &["history", "expire", "--now", "--yes"]).await.unwrap();
    }
}

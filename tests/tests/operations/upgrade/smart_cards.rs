//! The setting for smart-card accounts waits for feature level 10.

use super::{Site, settings};
use serde_json::json;

pub(super) async fn check_refusal(site: &Site, via: u64) {
    let setting = ("/policies/0/safeguards/allow_smart_card_passwords", json!(true));
    let file = settings::write_changed(site, settings::export(site, via).await, vec![setting]);
    let refusal = site.refusal(&site.new, via, &["config", "import", &file]).await;
    assert!(refusal.contains("level 10"), "{refusal}");
}

//! The limits of mail servers, which need feature level 10.

use super::Site;
use super::settings::export;
use passquorum_tests::ports;

fn set_limit(server: &str) -> [&str; 8] {
    ["mail", "set", "--server", server, "--sender", "it@corp.example", "--max-per-day", "10000"]
}

fn reserved_address() -> String {
    format!("127.0.0.1:{}", ports::block(1).unwrap())
}

pub(super) async fn check_refused(site: &Site, node: u64) {
    let refusal = site.refusal(&site.new, node, &set_limit(&reserved_address())).await;
    assert!(refusal.contains("level"), "{refusal}");
}

pub(super) async fn check_results(site: &Site, via: u64, other: u64) {
    site.run_cli(&site.new, via, &set_limit(&reserved_address())).await.unwrap();
    assert_eq!(export(site, other).await["general"]["mail"]["max_per_day"], 10_000);
}

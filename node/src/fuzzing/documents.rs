//! Fuzz targets for what a node exchanges with operators, voters, domain controllers and computers.

use super::{ConstantEntropy, REALM_ID, RUNTIME};
use crate::breaches;
use crate::cli::spe;
use crate::config_tree::ConfigTree;
use crate::keys::keyring::Keyring;
use passquorum_client::connection_point::DiscoveredPoint;
use passquorum_client::proxy::ProxyScript;
use passquorum_client::settings::ClientSettings;
use passquorum_client::site_selection::{self, PointFilter};
use passquorum_client::target_url::TargetUrl;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::written::SafeDefaults;
use passquorum_domain::ports::history::HistoryFilter;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::time::Timestamp;
use passquorum_history::{EmbeddedStore, HistoryKeys, HistoryStore as _, peer, verify};
use passquorum_rules::breaches::BreachedPasswords;
use passquorum_rules::controller::published::PublishedRules;
use passquorum_text::chunks;
use std::convert::Infallible;
use std::io::Cursor;
use std::sync::Arc;
use std::time::Duration;

/// Reads files, each after a line `=== PATH`. A configuration that was taken must survive writing and reading.
pub fn config_trees(data: &[u8]) {
    let Ok(text) = std::str::from_utf8(data) else { return };
    let files = text.split("=== ").filter_map(|file| file.split_once('\n'));
    let tree = ConfigTree(files.map(|(path, text)| (path.to_owned(), text.to_owned())).collect());
    let defaults = SafeDefaults::at_level(FeatureLevel::CURRENT, Timestamp(0));
    let parsed = tree.parse(&RealmConfig::empty(), defaults);
    let current = parsed.as_ref().map_or_else(|_| RealmConfig::empty(), |parsed| parsed.config.clone());
    for part in ["policies/everyone", "connections/demo.toml", "general.toml"] {
        drop(tree.parse_parts(&current, &[part.to_owned()], &["lockout.duration".to_owned()], defaults));
    }
    let Ok(parsed) = parsed else { return };
    let serialized = ConfigTree::from_config(&parsed.config, defaults).expect("what was read can be written");
    let reparsed = serialized.parse(&parsed.config, defaults).expect("what was written can be read");
    assert_eq!(
        ConfigTree::from_config(&reparsed.config, defaults).expect("what was read can be written"),
        serialized
    );
}

/// Takes the bytes as a voter's rows and users, stores them, and then as a question to that store.
pub fn history_messages(data: &[u8]) {
    let keys = HistoryKeys::new(Arc::new(Keyring::create(Arc::new(ConstantEntropy), REALM_ID)));
    let store = EmbeddedStore::in_memory(keys.clone());
    RUNTIME.block_on(async {
        let respond = |_| async { Some(data.to_vec()) };
        let rows = peer::fetch_entries(None, respond).await.unwrap_or_default();
        let offered = rows.len() as u64;
        if let Ok(appended) = store.append(None, rows).await {
            assert!(appended <= offered);
            assert_eq!(store.extent().await.expect("a store can be read").entries, appended);
            let filter = HistoryFilter {
                from: Timestamp(0),
                until: Timestamp(u64::MAX),
                after: None,
                events: Vec::new(),
                person: None,
            };
            drop((store.read(&filter, None, 100).await, verify(&store, &keys).await));
        }
        drop(store.upsert_users(peer::fetch_users(None, respond).await.unwrap_or_default()).await);
        let _ = peer::CensusSummary::fetch(respond).await;
        drop(peer::handle_request(&store, data).await);
    });
}

/// Reads the values of an attribute, one after each NUL, as the rules for a controller with a right signature.
pub fn controller_rules(data: &[u8]) {
    let values: Vec<_> = data.split(|byte| *byte == 0).collect();
    let Some(document) = chunks::join(&values) else { return };
    assert!(PublishedRules::verify_and_parse(&document, |_, _| false).is_err());
    let Ok(parsed) = PublishedRules::verify_and_parse(&document, |_, _| true) else { return };
    let Ok(serialized) = parsed.rules.to_signed_document(parsed.issued, |_| Ok::<_, Infallible>(vec![1]));
    let reparsed = PublishedRules::verify_and_parse(serialized.as_bytes(), |_, _| true)
        .expect("what was written can be read");
    assert_eq!(reparsed.rules, parsed.rules);
}

/// Opens a list of breached passwords and looks into its first and last bucket. Reads the lines that such a list is made of.
pub fn breach_lists(data: &[u8]) {
    breaches::fuzzing::lines(data);
    let Ok(mut list) = BreachedPasswords::open(Cursor::new(data)) else { return };
    drop((list.contains("password"), list.contains_prefix(0), list.contains_prefix(u64::MAX)));
}

/// Reads what a computer's client reads: its settings, a proxy script, a service connection point, a URL, a redirect and a proxy's answer.
pub fn client_settings(data: &[u8]) {
    drop(futures::executor::block_on(crate::http::proxy_protocol::read_client_address(&mut &*data)));
    drop(spe::parse_proxy_refusal(&String::from_utf8_lossy(data), "proxy:3128", "pw.example.com:443"));
    if let Some(proxy) = ClientSettings::from_bytes(data).ok().and_then(|settings| settings.proxy) {
        drop(proxy.route(&TargetUrl::parse("https://pw.example.com/").expect("it is a URL")));
    }
    let Ok(text) = std::str::from_utf8(data) else { return };
    drop(ProxyScript::parse(text).map(|script| script.choices()));
    let rule = PointFilter { affinity: None, now: Duration::ZERO, max_age: site_selection::MAX_AGE };
    drop(site_selection::unique_urls(&rule.select_usable(&[DiscoveredPoint::from_keywords(text.lines())])));
    for target in text.lines().filter_map(TargetUrl::parse) {
        assert!(TargetUrl::parse(&target.origin()).is_some_and(|origin| origin.is_same_origin(&target)));
    }
}

#[cfg(test)]
mod tests {
    use super::super::replay::replay;
    use super::*;

    #[test]
    fn every_input_of_config_trees_passes() {
        replay("config_trees", config_trees, Vec::new());
    }

    #[test]
    fn every_input_of_history_messages_passes() {
        replay("history_messages", history_messages, Vec::new());
    }

    #[test]
    fn every_input_of_controller_rules_passes() {
        replay("controller_rules", controller_rules, Vec::new());
    }

    #[test]
    fn every_input_of_breach_lists_passes() {
        let lines =
            "5BAA61E4C9B93F3F0682250B6CF8331B7EE68FD8:3\nalice:500:lm:8846F7EAEE8FB117AD06BDD830B7586C:::";
        let short = passquorum_rules::breaches::build_test_list(["password", "letmein"]);
        replay(
            "breach_lists",
            breach_lists,
            vec![("short", short), ("lines", lines.into()), ("words", "title\n 3 one\n12\ttwo:4\n".into())],
        );
    }

    #[test]
    fn every_input_of_client_settings_passes() {
        let refused = "HTTP/1.1 407 Who\r\nProxy-Authenticate: Negotiate\r\n\r\n";
        replay("client_settings", client_settings, vec![("proxy-answer", refused.into())]);
    }
}

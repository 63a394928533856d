//! Fuzz targets for what a node exchanges with operators, voters, domain controllers and computers.

use super::{Fixed, REALM, RUNTIME};
use crate::config_tree::Tree;
use crate::keys::keyring::Keyring;
use passquorum_client::point::Point;
use passquorum_client::proxy::Script;
use passquorum_client::settings::Settings;
use passquorum_client::target::Target;
use passquorum_domain::config::RealmConfig;
use passquorum_history::{Embedded, Keys, Store as _, peer};
use passquorum_rules::breaches::BreachedPasswords;
use passquorum_rules::controller::published::Published;
use passquorum_text::chunks;
use std::convert::Infallible;
use std::io::Cursor;
use std::sync::Arc;

/// Reads files, each after a line `=== PATH`. A configuration that was taken must survive writing and reading.
pub fn config_trees(data: &[u8]) {
    let Ok(text) = std::str::from_utf8(data) else { return };
    let files = text.split("=== ").filter_map(|file| file.split_once('\n'));
    let tree = Tree(files.map(|(path, text)| (path.to_owned(), text.to_owned())).collect());
    let Ok(read) = tree.parse(&RealmConfig::empty()) else { return };
    let written = Tree::of(&read.config).expect("what was read can be written");
    let again = written.parse(&read.config).expect("what was written can be read");
    assert_eq!(Tree::of(&again.config).expect("what was read can be written"), written);
}

/// Takes the bytes as a voter's rows and users, stores them, and then as a question to that store.
pub fn history_messages(data: &[u8]) {
    let store = Embedded::in_memory(Keys::new(Arc::new(Keyring::create(Arc::new(Fixed), REALM))));
    RUNTIME.block_on(async {
        let answer = |_| async { Some(data.to_vec()) };
        let rows = peer::entries(None, answer).await.unwrap_or_default();
        let offered = rows.len() as u64;
        if let Ok(taken) = store.append(None, rows).await {
            assert!(taken <= offered);
            assert_eq!(store.extent().await.expect("a store can be read").entries, taken);
        }
        drop(store.keep_users(peer::users(None, answer).await.unwrap_or_default()).await);
        drop(peer::answer(&store, data).await);
    });
}

/// Reads the values of an attribute, one after each NUL, as the rules for a controller with a right signature.
pub fn controller_rules(data: &[u8]) {
    let values: Vec<_> = data.split(|byte| *byte == 0).collect();
    let Some(document) = chunks::join(&values) else { return };
    assert!(Published::read(&document, |_, _| false).is_err());
    let Ok(read) = Published::read(&document, |_, _| true) else { return };
    let Ok(written) = read.rules.document(read.issued, |_| Ok::<_, Infallible>(vec![1]));
    let again = Published::read(written.as_bytes(), |_, _| true).expect("what was written can be read");
    assert_eq!(again.rules, read.rules);
}

/// Opens a list of breached passwords and looks into its first and last bucket.
pub fn breach_lists(data: &[u8]) {
    let Ok(mut list) = BreachedPasswords::open(Cursor::new(data)) else { return };
    drop((list.holds("password"), list.holds_key(0), list.holds_key(u64::MAX)));
}

/// Reads what a computer's client reads: its settings, a proxy script, a service connection point, a URL and a redirect.
pub fn client_settings(data: &[u8]) {
    drop(Settings::read_bytes(data));
    let Ok(text) = std::str::from_utf8(data) else { return };
    drop((Script::read(text).map(|script| script.ways()), Point::read(text.lines())));
    let (url, location) = text.split_once('\n').unwrap_or((text, ""));
    let Some(target) = Target::parse(url) else { return };
    for target in target.follow(location).into_iter().chain([target]) {
        assert!(Target::parse(&target.origin()).is_some_and(|origin| origin.is_same_origin(&target)));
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
        let short = passquorum_rules::breaches::short_list(["password", "letmein"]);
        replay("breach_lists", breach_lists, vec![("short", short)]);
    }

    #[test]
    fn every_input_of_client_settings_passes() {
        replay("client_settings", client_settings, Vec::new());
    }
}

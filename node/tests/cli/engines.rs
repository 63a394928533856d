//! Each node chooses its storage engine, and a realm may mix them.

use crate::program::{free_address, run};
use crate::realm::{Realm, until};
use serde_json::{Value, json};
use std::path::Path;

/// Waits until the status at a node names these engines, in the order of the nodes.
async fn until_shown(realm: &Realm, at: u64, engines: [&str; 3]) {
    until(&format!("node {at} shows {engines:?}"), || async {
        let status: Value =
            serde_json::from_str(&run(&["status", "--json", "--dir", &realm.data_dir(at)]).out).ok()?;
        let shown: Value =
            status["members"].as_array()?.iter().map(|member| member["engine"].clone()).collect();
        (shown == json!(engines)).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_realm_with_a_node_on_sled_keeps_every_write_while_each_node_is_killed_in_turn() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(&folder.path().join("realm")).await;
    let dir = realm.data_dir(2);
    let settings = Path::new(&dir).join("node.toml");
    let original = std::fs::read_to_string(&settings).unwrap();
    realm.put(1, "first", "in the journal").await;
    realm.kill(2).await;
    std::fs::write(&settings, format!("{original}\n[storage]\nengine = 'sled'\n")).unwrap();
    realm.restart(2).await;
    until_shown(&realm, 1, ["journal", "sled", "journal"]).await;
    let table = run(&["status", "--verbose", "--dir", &dir]).out;
    assert!(table.lines().any(|row| row.contains("node-2") && row.contains(" sled ")), "{table}");

    for victim in [1, 3] {
        realm.put(victim, &format!("before-{victim}"), "kept").await;
        realm.kill(victim).await;
        realm.put(2, &format!("without-{victim}"), "kept").await;
        realm.restart(victim).await;
    }
    realm.put(2, "before-2", "kept").await;
    for id in 1..=3 {
        realm.kill(id).await;
    }
    std::fs::write(&settings, original).unwrap();
    realm.cluster.launch(1).unwrap();
    realm.cluster.launch(3).unwrap();
    realm.restart(2).await;
    until_shown(&realm, 3, ["journal"; 3]).await;
    assert_eq!(realm.get(2, "first").await, "in the journal");
    for key in ["before-1", "without-1", "before-3", "without-3", "before-2"] {
        assert_eq!(realm.get(2, key).await, "kept", "{key}");
    }
    assert!(!Path::new(&dir).join("store/raft").exists());
}

#[test]
fn init_keeps_the_chosen_engine_and_refuses_an_unknown_one() {
    let folder = tempfile::tempdir().unwrap();
    let init = |engine: &str| {
        let peers = free_address();
        let dir = folder.path().join(engine);
        let words =
            format!("--name n1 --cluster-address {peers} --site-address 127.0.0.1:1 --engine {engine}");
        (
            run(&["init", "--dir", dir.to_str().unwrap()]
                .into_iter()
                .chain(words.split(' '))
                .collect::<Vec<_>>()),
            dir,
        )
    };
    let (ran, dir) = init("sled");
    assert_eq!(ran.code, 0, "{}", ran.err);
    assert!(std::fs::read_to_string(dir.join("node.toml")).unwrap().contains("engine = \"sled\""));
    assert_eq!(["raft", "log"].map(|name| dir.join("store").join(name).exists()), [true, false]);
    let (ran, dir) = init("rocks");
    assert!(ran.code != 0 && ran.err.contains("use journal or sled") && !dir.exists(), "{}", ran.err);
}

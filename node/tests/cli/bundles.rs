//! Workflows can be copied from one realm to another in a file that the first one signs.

use crate::program::{Ran, run};
use crate::realm::Realm;
use reqwest::Method;
use serde_json::{Value, json};

fn workflows(realm: &Realm, arguments: &[&str]) -> Ran {
    run(&[&["policy", "workflow"], arguments, &["--dir", &realm.data_dir(1)]].concat())
}

async fn config(realm: &Realm) -> Value {
    serde_json::from_str(&realm.request(Method::GET, 1, "/api/v1/config", "").await.1).unwrap()
}

#[tokio::test]
async fn workflows_go_from_test_to_production_once_production_trusts_their_signer() {
    let folder = tempfile::tempdir().unwrap();
    let test = Realm::start_with(&folder.path().join("test"), &["--nodes", "1"]).await;
    let production = Realm::start_with(&folder.path().join("production"), &["--nodes", "1"]).await;
    let file = folder.path().join("workflows.toml");
    let file = file.to_str().unwrap();

    let mut next = config(&test).await;
    let policy = next["policies"][0]["name"].as_str().unwrap().to_owned();
    let workflow = next["policies"][0]["workflows"][0]["name"].as_str().unwrap().to_owned();
    next["policies"][0]["workflows"][0]["name"] = json!("Lost it");
    let change = json!({ "base": next["revision"], "change": { "PutPolicy": next["policies"][0] } });
    let changed = test.request(Method::POST, 1, "/api/v1/config/changes", &change.to_string()).await;
    assert_eq!(changed.0, 200, "{}", changed.1);

    let none = workflows(&test, &["export", "--policy", &policy, "--workflow", &workflow, "--out", file]);
    assert_eq!(none.code, 64, "{none:?}");
    assert!(none.err.contains("there is no such workflow; there are: Lost it"), "{}", none.err);
    let exported = workflows(&test, &["export", "--policy", &policy, "--out", file]);
    assert_eq!(exported.code, 0, "{}", exported.err);
    let text = std::fs::read_to_string(file).unwrap();
    assert!(text.contains("name = \"Lost it\"\n") && text.contains("[signature]"), "{text}");

    let bring = |realm: &Realm, more: &[&str]| {
        workflows(realm, &[&["import", file, "--policy", &policy], more].concat())
    };
    let own = bring(&test, &["--dry-run"]);
    assert_eq!(own.code, 0, "{}", own.err);
    assert!(own.out.contains("nothing to change"), "{}", own.out);

    let status = run(&["status", "--json", "--dir", &test.data_dir(1)]);
    let status: Value = serde_json::from_str(&status.out).unwrap();
    let authority = status["authority"].as_str().unwrap();
    let shown = run(&["status", "--dir", &test.data_dir(1)]).out;
    assert!(shown.contains(&format!("the realm's CA: {authority}")), "{shown}");
    let untrusted = bring(&production, &[]);
    assert_eq!(untrusted.code, 1, "{untrusted:?}");
    assert!(untrusted.err.contains(&format!("with the fingerprint {authority}")), "{}", untrusted.err);

    let before = config(&production).await;
    let planned = bring(&production, &["--trust", authority, "--dry-run"]);
    assert_eq!(planned.code, 2, "{}", planned.err);
    assert!(planned.out.contains(&format!("name: \"{workflow}\" -> \"Lost it\"")), "{}", planned.out);
    assert_eq!(config(&production).await, before);
    let taken = bring(&production, &["--trust", authority]);
    assert_eq!(taken.code, 0, "{}", taken.err);
    let mut expected = before["policies"].clone();
    expected[0]["workflows"][0]["name"] = json!("Lost it");
    assert_eq!(config(&production).await["policies"], expected);

    std::fs::write(file, text.replacen("Lost it", "Lost is", 1)).unwrap();
    let changed = bring(&production, &["--trust", authority]);
    assert_eq!(changed.code, 1, "{changed:?}");
    assert!(changed.err.contains("its signature does not match"), "{}", changed.err);
    assert_eq!(config(&production).await["policies"], expected);
    assert_eq!((test.stop().await, production.stop().await), (0, 0));
}

//! `key rotate-ca` on real nodes.

use super::{intermediate, write_secret};
use crate::joined::Joined;
use crate::program::{run, start_node};
use crate::realm::{Realm, until};
use passquorum_tests::rig::https::{self, Trust};
use serde_json::{Value, json};
use std::assert_matches;

/// Repeats the command until the replacement is in this phase and waits for these nodes.
async fn advance(realm: &Realm, options: &[&str], phase: &str, waiting_for: &[u64]) -> Value {
    let dir = realm.data_dir(1);
    let arguments =
        [&["key", "rotate-ca", "--json", "--wait", "0", "--dir", dir.as_str()][..], options].concat();
    until(&format!("the phase is {phase}, and waits for {waiting_for:?}"), || async {
        let ran = run(&arguments);
        assert_matches!(ran.code, 0 | 2, "{}", ran.err);
        let output: Value = serde_json::from_str(&ran.out).ok()?;
        (output["ca"]["phase"] == phase && output["ca"]["waiting_for"] == json!(waiting_for))
            .then_some(output)
    })
    .await
}

fn trust_only(realm: &mut Realm, certificate: &Value) {
    let builder = https::builder(Trust::Ca(certificate.as_str().unwrap().as_bytes())).unwrap();
    realm.client = builder.pool_max_idle_per_host(0).build().unwrap();
}

#[tokio::test]
async fn every_node_serves_under_a_replaced_ca() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(folder.path()).await;
    advance(&realm, &[], "operator", &[]).await;
    let refused = run(&["key", "rotate-ca", "--stolen", "--dir", &realm.data_dir(1)]);
    assert!(refused.code == 1 && refused.err.contains("--cancel"), "{}", refused.err);
    let dir = realm.data_dir(1);
    let cancel = || run(&["key", "rotate-ca", "--cancel", "--dir", &dir]);
    assert!(cancel().out.contains("was cancelled"));
    assert!(cancel().out.contains("nothing was changed"));

    advance(&realm, &["--stolen"], "operator", &[]).await;
    let warning = cancel().err;
    assert!(warning.contains("stays in use") && warning.contains("backup schedule set"), "{warning}");
    until("status names the theft", || async {
        run(&["status", "--json", "--dir", &dir]).out.contains("reported as stolen").then_some(())
    })
    .await;

    advance(&realm, &["--stolen"], "operator", &[]).await;
    let dmz = Joined::start(&realm, folder.path(), "dmz-learner", |settings| settings).await;
    let output = advance(&realm, &[], "operator", &[]).await;
    let bundle = std::fs::read_to_string(output["bundle"].as_str().unwrap()).unwrap();
    assert_eq!(bundle.matches("BEGIN CERTIFICATE").count(), 2);
    realm.kill(3).await;
    advance(&realm, &["--continue"], "renewal", &[3]).await;
    trust_only(&mut realm, &output["ca"]["certificates"][1]);
    let _learner = Joined::start(&realm, folder.path(), "site-learner", |settings| settings).await;
    let _restarted = start_node(realm.data_dir(3).as_ref());
    advance(&realm, &["--continue"], "idle", &[]).await;
    realm.put(3, "ca", "generated").await;

    let (certificate, key) = intermediate();
    let certificate = write_secret(folder.path().join("ca.crt"), &certificate);
    let key = write_secret(folder.path().join("ca.key"), &key);
    let company = ["--authority-cert", certificate.as_str(), "--authority-key", key.as_str()];
    advance(&realm, &company, "operator", &[]).await;
    advance(&realm, &["--continue"], "idle", &[]).await;
    let output = advance(&realm, &company, "idle", &[]).await;
    trust_only(&mut realm, &output["ca"]["certificates"][0]);
    for node in 1..=3 {
        realm.put(node, "ca", "company").await;
    }
    assert_eq!(realm.client.get(format!("{}/live", dmz.url)).send().await.unwrap().status(), 200);

    let permitted = run(&["node", "set-url", "1", "https://pw.corp.example", "--force", "--dir", &dir]);
    assert!(permitted.code == 0 && !permitted.err.contains("name constraints"), "{}", permitted.err);
    let set_forbidden = ["node", "set-url", "1", "https://pw.forbidden.example", "--dir", &dir];
    let refused = run(&set_forbidden);
    assert!(refused.code == 1 && refused.err.contains("name constraints"), "{}", refused.err);
    let forbidden = run(&[&set_forbidden[..], &["--force"]].concat());
    assert!(forbidden.code == 0 && forbidden.err.contains("name constraints"), "{}", forbidden.err);
    let error = run(&["node", "renew", "--dir", &dir]).err;
    assert!(error.contains("names of node 1") && error.contains("pw.forbidden.example"), "{error}");
}

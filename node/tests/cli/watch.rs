//! `realm drill watch` on a workstation. The suite `slow-failures` compares it with real resets.

use crate::program::{command, ran, run};
use crate::realm::{Realm, until};
use reqwest::Method;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use std::io::{BufRead as _, BufReader};
use std::process::Stdio;

#[tokio::test]
async fn a_watch_outlasts_its_node_and_counts_the_writes_that_a_recovery_loses() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(&folder.path().join("d")).await;
    let mut watch = command();
    watch.args(["realm", "drill", "watch", "--json"]).current_dir(&folder).env("SUDO_USER", "operator");
    watch.env("PASSQUORUM_API_URL", &realm.node(3).health);
    watch.env("PASSQUORUM_API_TOKEN", realm.line["api_token"].as_str().unwrap());
    watch.env("PASSQUORUM_API_CA_FILE", realm.line["authority"].as_str().unwrap());
    let mut watch = watch.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut progress = BufReader::new(watch.stderr.take().unwrap()).lines().map(Result::unwrap);
    let mut wait_for = |words: &str| assert!(progress.any(|line| line.contains(words)), "no {words:?}");
    wait_for("Ctrl-C");
    realm.put(1, "seen", "").await;
    realm.get(3, "seen").await;

    // Node 3 misses the writes that follow, and is all that remains.
    realm.kill(3).await;
    let applied = async || {
        let status: Value =
            serde_json::from_str(&realm.request(Method::GET, 1, "/api/v1/status", "").await.1).ok()?;
        status["members"][0]["applied"].as_u64()
    };
    let before = until("node 1 has applied entries", applied).await;
    until("more is written", || async { applied().await.filter(|now| *now > before + 20) }).await;
    realm.kill(1).await;
    realm.kill(2).await;
    let recovery = run(&["realm", "recover", "--yes-i-accept-data-loss", "--dir", &realm.data_dir(3)]);
    assert_eq!(recovery.code, 0, "{recovery:?}");
    realm.restart(3).await;
    wait_for(&format!("{} works again", realm.node(3).health));

    kill_process(Pid::from_child(&watch), Signal::INT).unwrap();
    let ended = ran(watch.wait_with_output().unwrap());
    let report: Value = serde_json::from_str(&ended.out).unwrap();
    assert_eq!((ended.code, &report["ok"]), (1, &json!(false)), "{report}");
    assert!(report["rpo_writes"].as_u64().unwrap() > 0, "{report}");
    assert!(report["operator"].as_str().unwrap().starts_with("operator on "), "{report}");
    assert_eq!(report["faults"].to_string().matches("did not work at the end").count(), 2, "{report}");
    let name = format!("{}-watch.html", report["started"].as_str().unwrap().replace(['-', ':'], ""));
    let page = std::fs::read_to_string(folder.path().join(name)).unwrap();
    assert!(page.contains(report["realm"].as_str().unwrap()) && !page.contains("alice"), "{page}");
    assert!(realm.request(Method::GET, 3, "/api/v1/audit?limit=1000", "").await.1.contains("DrillEnded"));
    realm.stop().await;
}

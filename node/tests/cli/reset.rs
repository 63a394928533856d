//! A password reset on three real node processes: while one of them lacks its directory, and in the verbose log.

use crate::joined::Joined;
use crate::realm::{Realm, until};
use crate::visitor::Visitor;
use reqwest::Method;
use std::path::Path;

const NEW_PASSWORD: &str = "Failover-Passw0rd-31";

fn site_url(realm: &Realm, id: u64) -> String {
    realm.node(id).health.clone()
}

#[tokio::test]
async fn the_verbose_log_has_each_step_with_its_request_id_and_no_secret() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start(&folder.path().join("realm")).await;
    let directory = folder.path().join("realm/demo/directory.json");
    let verbose = |settings: String| {
        format!(
            "{}\n[demo]\ndirectory = {directory:?}\n",
            settings.replace("filter = \"info", "filter = \"debug")
        )
    };
    let node = Joined::start(&realm, folder.path(), "site-learner", verbose).await;
    let alice = &realm.line["accounts"][0];
    let mut visitor = Visitor::of(&node);
    visitor.start("forgot-password", "alice").await;
    visitor.answer_questions(alice).await;
    visitor.step(&[("new", NEW_PASSWORD), ("confirm", NEW_PASSWORD)]).await;
    assert!(visitor.page().contains("Your password has been changed"), "{}", visitor.page());

    let log = std::fs::read_to_string(node.dir.with_extension("log")).unwrap();
    for words in
        [r#"step operation="start""#, r#"step operation="submit""#, r#"result="passed""#, "page status=200"]
    {
        let line = log.lines().find(|line| line.contains(words)).unwrap_or_else(|| panic!("{words}: {log}"));
        assert_eq!(line.matches("request{id=").count(), 1, "{line}");
    }
    let answers = alice["answers"].as_object().unwrap().values().map(|answer| answer.as_str().unwrap());
    for secret in answers.chain([NEW_PASSWORD]) {
        assert!(!log.contains(secret), "{secret}");
    }
    assert_eq!(realm.stop().await, 0);
}

#[tokio::test]
async fn a_node_without_a_directory_resets_through_another_node() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(&folder.path().join("realm")).await;
    let data = realm.data_dir(2);
    let settings = Path::new(&data).join("node.toml");
    realm.kill(2).await;
    let text = std::fs::read_to_string(&settings).unwrap();
    assert!(text.contains("/directory.json"), "{text}");
    std::fs::write(&settings, text.replace("/directory.json", "/cut-off/directory.json")).unwrap();
    realm.restart(2).await;
    until("the node knows of its failure", || async {
        let (_, status) = realm.request(Method::GET, 2, "/status", "").await;
        status.contains("directory-unreachable").then_some(())
    })
    .await;

    let mut visitor = until("a reset begins", || async {
        let mut visitor = Visitor::new(&site_url(&realm, 2), Path::new(&data));
        let status = visitor.start("forgot-password", "alice").await;
        (status == 200).then_some(visitor)
    })
    .await;
    assert_eq!(visitor.answer_questions(&realm.line["accounts"][0]).await, 200, "{}", visitor.page());
    visitor.step(&[("new", NEW_PASSWORD), ("confirm", NEW_PASSWORD)]).await;
    assert!(visitor.page().contains("Your password has been changed"), "{}", visitor.page());
    assert_eq!(realm.stop().await, 0);
}

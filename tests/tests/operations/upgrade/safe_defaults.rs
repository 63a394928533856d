//! Until the upgrade is finalised, both releases read an absent safeguard as off, and count attempts alike. Nobody has a
//! contact or vouches.

use super::{Site, words};
use passquorum_tests::rig::https::{self, Trust};
use serde_json::json;

pub(super) async fn check_that_none_applies_yet(site: &Site, new: u64, old: u64) {
    let nodes = [(&site.new, new), (&site.old, old)];
    let before = site.json(new, &words("config show")).await;
    let plan = site.json(new, &words("upgrade finalise --dry-run --json")).await;
    assert_ne!(plan["differences"], json!([]), "{plan}");
    for (writer, node) in nodes {
        let tree = site.folder.path().join(format!("tree-{node}")).display().to_string();
        site.run_cli(writer, node, &["config", "export", "--tree", &tree]).await.unwrap();
        for (reader, node) in nodes {
            site.run_cli(reader, node, &["config", "apply", &tree]).await.unwrap();
        }
    }
    let contacts = site.folder.path().join("contacts.csv");
    std::fs::write(&contacts, "user,contact\ncarol,carol@home.example\n").unwrap();
    let vouching =
        format!("policies.{}.safeguards.vouching", before["policies"][0]["name"].as_str().unwrap());
    for arguments in [
        vec!["user", "import-contacts", contacts.to_str().unwrap()],
        words("token create --api --name hr --scope contacts"),
        words("token create --api --name tickets --scope unlock"),
        words("realm drill watch --for 1s"),
        words("realm task run statistics --accept-losses"),
        vec!["config", "set", &vouching, "true"],
    ] {
        let refusal = site.refusal(&site.new, new, &arguments).await;
        assert!(refusal.contains("PQ-UPGRADE-UNFINISHED"), "{arguments:?}: {refusal}");
    }
    assert_eq!(site.json(new, &words("config show")).await, before);
    // The check of rights stores nothing yet, and a node without it is no reason to fail.
    for (node, has_check) in [(new, true), (old, false)] {
        let audit = site.json(node, &words("policy audit --json")).await;
        let reason = audit["directory_rights"]["unknown"][0].as_str().unwrap();
        assert_eq!(reason.starts_with("Only Active Directory"), has_check, "{reason}");
    }

    site.run_cli(&site.old, old, &words("config safeguards --apply --only guess-limits --yes"))
        .await
        .unwrap();
    let client = https::client(Trust::Anyone).unwrap();
    for (node, left) in [(new, "4 attempts"), (old, "3 attempts"), (new, "2 attempts")] {
        let turn = site
            .post(&client, node, "/workflows/run", &json!({ "workflow": "register", "name": "carol" }))
            .await;
        let guess = json!({ "run": turn["run"], "fields": { "password": "A-Wrong-Guess" } });
        let problems = site.post(&client, node, "/workflows/step", &guess).await["problems"].to_string();
        assert!(problems.contains(left), "node {node}: {problems}");
    }
}

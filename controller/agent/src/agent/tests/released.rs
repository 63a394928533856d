//! The settings and the signed rules of a released realm, and what its agent made of them; see
//! `tests/golden/README.md`.

use super::*;
use std::fs;
use std::path::{Path, PathBuf};

const RELEASES: [&str; 5] = ["13072faf", "8474ecdc", "0df1c4b8", "0e2f6011", "66eb5fee"];

fn golden(release: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/golden").join(release).join("controllers")
}

#[test]
fn the_rules_of_each_release_give_the_local_file_and_the_report_of_its_agent() {
    for release in RELEASES {
        let golden = golden(release);
        let mut world = World::new();
        let folder = LocalFolder::new(world.temporary.path().join("released"));
        world.agent.config = AgentConfig { folder, ..AgentConfig::read(&golden.join("agent.toml")).unwrap() };
        let container = world.agent.config.container.clone();
        let mut world = world.restarted();
        world.agent.directory.set_text(&container, &fs::read_to_string(golden.join("document.txt")).unwrap());
        let user = [("sAMAccountName", "bob"), ("sn", "Burns")];
        world.agent.directory.set("CN=bob,DC=x", ObjectFilter::User, &user);
        assert_eq!(world.round(0), [210]);
        assert_eq!(world.policy_of("bob").as_deref(), Some("Staff"));

        let rules = fs::read_to_string(world.folder().path(LocalFile::Rules)).unwrap();
        let report = world.agent.directory.reports.pop().unwrap();
        if std::env::var("PASSQUORUM_RELEASE").is_ok_and(|new| new == release) {
            fs::write(golden.join("local-rules.txt"), &rules).unwrap();
            fs::write(golden.join("report.json"), serde_json::to_string(&report).unwrap()).unwrap();
        }
        // The filter on Windows stays that of the release until the controller restarts.
        assert_eq!(rules, fs::read_to_string(golden.join("local-rules.txt")).unwrap());

        let text = fs::read_to_string(golden.join("report.json")).unwrap();
        let released: AgentReport = serde_json::from_str(&text).unwrap();
        let report = AgentReport {
            release: released.release.clone(),
            written: released.written,
            is_samba: true,
            ..report
        };
        assert_eq!(report, released);
        // Nodes ignore fields that they do not know.
        let now = serde_json::to_value(report).unwrap();
        for (name, value) in serde_json::from_str::<BTreeMap<String, serde_json::Value>>(&text).unwrap() {
            assert_eq!(now[&name], value, "{name}");
        }
    }
}

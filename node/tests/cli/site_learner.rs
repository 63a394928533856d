//! A site learner as a real process: it serves every site, but cannot change tokens, nodes or the configuration.

use crate::joined::Joined;
use crate::program::{free_address, run};
use crate::realm::Realm;
use crate::visitor::Visitor;

const NEW: &str = "Remote-Site-Passw0rd-12";

#[tokio::test]
async fn a_site_learner_serves_a_reset_and_has_power_only_while_it_is_a_voter() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start(&folder.path().join("realm")).await;
    let of_the_demo = std::fs::read_to_string(format!("{}/node.toml", realm.data_dir(1))).unwrap();
    let (_, demo) = of_the_demo.split_once("[demo]").expect("a demo's node knows the embedded directory");
    let settle = |settings: String| format!("{settings}\n[demo]{demo}");
    let learner = Joined::start(&realm, folder.path(), "site-learner", settle).await;

    let alice = &realm.line["accounts"].as_array().unwrap()[0];
    let mut visitor = Visitor::of(&learner);
    assert_eq!(visitor.start("forgot-password", "alice").await, 200, "{}", visitor.page());
    assert_eq!(visitor.answer_questions(alice).await, 200, "{}", visitor.page());
    assert_eq!(visitor.step(&[("new", NEW), ("confirm", NEW)]).await, 200, "{}", visitor.page());
    assert!(visitor.page().contains("Your password has been changed"), "{}", visitor.page());
    for path in ["/admin/sign-in", "/helpdesk/sign-in", "/status"] {
        assert_eq!(learner.get(path).await.0, 200, "{path}");
    }

    let file = folder.path().join("config.json");
    let file = file.to_str().unwrap();
    assert_eq!(run(&["config", "export", "--dir", learner.data_dir(), file]).code, 0);
    let (database, password) = (free_address(), tempfile::NamedTempFile::new().unwrap());
    std::fs::write(&password, NEW).unwrap();
    let password = password.path().to_str().unwrap();
    for verb in [
        vec!["token", "create", "--role", "voter"],
        vec!["token", "create", "--api", "--name", "x", "--scope", "nodes"],
        vec!["config", "import", file],
        vec!["node", "remove", "1"],
        vec!["node", "replace", "1"],
        vec!["realm", "task", "leavers", "--confirm", "5d1c0b7a9e3f2468"],
        vec!["history", "move", "--to", &database, "--clear-text", "--password-file", password],
    ] {
        let ran = run(&[verb.as_slice(), &["--dir", learner.data_dir()]].concat());
        assert_eq!(ran.code, 1, "{verb:?}: {}", ran.out);
        assert!(ran.err.contains("PQ-NOT-THIS-NODE"), "{verb:?}: {}", ran.err);
        assert!(ran.err.contains(&realm.node(1).health), "{verb:?}: {}", ran.err);
    }

    let voter = realm.data_dir(1);
    let refused = run(&["node", "switch", "--to", "4", "--dir", &voter]);
    assert!(refused.code == 1 && refused.err.contains("node set-role"), "{}", refused.err);
    for (role, code) in [("voter", 0), ("site-learner", 1)] {
        // The repetition changes nothing, and returns once that node has applied the role.
        for dir in [voter.as_str(), learner.data_dir()] {
            let changed = run(&["node", "set-role", "4", role, "--dir", dir]);
            assert_eq!(changed.code, 0, "{role}: {}", changed.err);
        }
        let token = run(&["token", "create", "--role", "voter", "--dir", learner.data_dir()]);
        assert_eq!(token.code, code, "{role}: {}", token.err);
        let renewed = run(&["node", "renew", "--dir", learner.data_dir()]);
        assert_eq!(renewed.code, 0, "{role}: {}", renewed.err);
    }
    let demoted = run(&["node", "set-role", "3", "site-learner", "--dir", &voter]);
    assert!(demoted.code == 0 && demoted.err.contains("two voters are left"), "{}", demoted.err);
    assert_eq!(realm.stop().await, 0);
}

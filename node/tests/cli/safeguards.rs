//! `config safeguards` against a demo realm.

use crate::program::{Ran, run};
use crate::realm::Realm;
use serde_json::Value;

fn run_line(realm: &Realm, line: &str) -> Ran {
    let dir = realm.data_dir(1);
    run(&line.split(' ').chain(["--dir", dir.as_str()]).collect::<Vec<_>>())
}

fn output(realm: &Realm, line: &str) -> String {
    let result = run_line(realm, line);
    assert_eq!(result.code, 0, "{line}: {result:?}");
    result.out
}

fn is_on(realm: &Realm, name: &str) -> bool {
    let list: Value = serde_json::from_str(&output(realm, "config safeguards --json")).unwrap();
    let entry = list["safeguards"].as_array().unwrap().iter().find(|entry| entry["name"] == name);
    entry.unwrap()["on"].as_bool().unwrap()
}

#[tokio::test]
async fn reviews_and_refused_commands_change_nothing() {
    let dir = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(dir.path(), &["--nodes", "1"]).await;
    let before = output(&realm, "config safeguards --json");
    assert!(output(&realm, "status").contains("run: passquorum config safeguards"));
    assert!(output(&realm, "config safeguards").contains("off       second-person"));
    let review = output(&realm, "config safeguards --apply --dry-run --yes");
    assert!(review.contains("turn on   second-person"), "{review}");
    assert!(review.contains("stays off objection-link"), "{review}");
    let single = run_line(&realm, "config safeguards --apply --yes --only objection-link");
    assert_eq!(single.out.matches("stays off").count(), 1, "{single:?}");
    for (line, advice) in [
        ("config safeguards --apply --yes --only objection-link", "Add a mail server"),
        ("config safeguards --yes", "--apply"),
        ("config safeguards --apply", "confirm with --yes"),
        ("config safeguards --apply --yes --only typo", "use these names"),
        ("config safeguards --apply --yes --administrator hugo", "Name another administrator"),
    ] {
        let result = run_line(&realm, line);
        assert!(result.code != 0 && result.err.contains(advice), "{line}: {result:?}");
    }
    assert_eq!(output(&realm, "config safeguards --json"), before);
}

#[tokio::test]
async fn applying_turns_on_what_is_chosen_and_keeps_an_administrator() {
    let dir = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(dir.path(), &["--nodes", "1"]).await;
    output(&realm, "config safeguards --apply --yes --only token-lifetime");
    assert!(is_on(&realm, "token-lifetime"));
    assert!(!is_on(&realm, "second-person"));

    let saved = output(&realm, "config safeguards --apply --yes");
    assert!(
        saved.contains("saved as revision") && saved.contains("--only NAME: registration-deadline,"),
        "{saved}"
    );
    assert!(is_on(&realm, "change-needs-method") && !is_on(&realm, "registration-deadline"));
    assert!(is_on(&realm, "second-person"));
    assert!(!is_on(&realm, "staff-second-factor"));

    let with_administrator = "config safeguards --apply --yes --administrator ada";
    assert!(output(&realm, with_administrator).contains("passcode of "));
    assert!(is_on(&realm, "staff-second-factor"));
    assert!(output(&realm, with_administrator).contains("there is nothing to turn on"));
}

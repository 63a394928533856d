//! The safeguards of realms that commands and trees make, and `config safeguards`.

use crate::host::Host;
use crate::program::{Ran, run};
use crate::program::{free_address, run_with_input};
use crate::realm::Realm;
use serde_json::Value;
use std::fs;
use std::path::Path;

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
    assert!(!output(&realm, "status").contains("safeguards"), "what is off is the realm's choice");
    assert!(output(&realm, "config safeguards").contains("off       second-person"));
    let review = output(&realm, "config safeguards --apply --dry-run --yes");
    assert!(review.contains("turn on   second-person"), "{review}");
    assert!(review.contains("stays off require-notice"), "{review}");
    let single = run_line(&realm, "config safeguards --apply --yes --only require-notice");
    assert_eq!(single.out.matches("stays off").count(), 1, "{single:?}");
    for (line, advice) in [
        ("config safeguards --apply --yes --only require-notice", "Add a mail server"),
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

/// The recommended safeguards that are off, and what else `policy audit --check` objects to.
fn gaps(run: impl Fn(&str) -> Ran) -> Vec<String> {
    let list: Value = serde_json::from_str(&run("config safeguards --json").out).unwrap();
    let entries = list["safeguards"].as_array().unwrap().iter();
    let off = entries.filter(|entry| entry["on"] == false && entry["optional"] == false);
    let audit = (run("policy audit --check").code != 0).then(|| "the audit".to_owned());
    off.map(|entry| entry["name"].to_string()).chain(audit).collect()
}

/// Removes every table of a tree that may be left out and holds a safeguard.
fn strip_tree(tree: &Path) {
    fs::remove_file(tree.join("factors.toml")).ok();
    for file in ["general.toml", "policies/first/policy.toml", "policies/later/policy.toml"] {
        let mut table: toml::Table = fs::read_to_string(tree.join(file)).unwrap().parse().unwrap();
        table.retain(|key, _| !["attempts", "safeguards", "helpdesk", "methods"].contains(&key));
        fs::write(tree.join(file), table.to_string()).unwrap();
    }
}

#[tokio::test]
async fn the_shortest_commands_and_the_shortest_tree_give_all_safeguards() {
    let folder = tempfile::tempdir().unwrap();
    let host = Host::create(folder.path(), "one", "init");
    let _node = host.start().await;
    let (dir, server) = (host.dir.display(), free_address());
    let connect = format!(
        "connection set --domain CORP --server ldaps://{server} --base DC=a --account svc@a --authorities {dir}/keys/authority.crt --dir {dir}"
    );
    assert_eq!(run_with_input(&Vec::from_iter(connect.split(' ')), "secret").code, 0);
    host.must("policy add --name First --domain CORP --ou OU=First,DC=a");
    let advice = host.must("access set --site admin --domain CORP --group CN=Admins,DC=a").err;
    host.must("policy add --name Later --domain CORP --ou OU=Later,DC=a");
    let mut failures = Vec::new();
    let mut check = |way: &str| {
        failures.extend(
            Some(gaps(|line| host.run(line)))
                .filter(|gaps| !gaps.is_empty())
                .map(|gaps| format!("{way}: {gaps:?}")),
        )
    };
    check("commands");
    host.must(&format!("mail set --server {} --sender pw@a.example --sender-name PW", free_address()));
    check("commands, then a mail server");

    // Nothing but the tree decides: the realm's present choices are no default.
    let tree = folder.path().join("tree");
    host.must(&format!("config export --tree {}", tree.display()));
    strip_tree(&tree);
    host.must(&format!("config apply {}", tree.display()));
    check("a tree");
    fs::remove_file(tree.join("mail.toml")).unwrap();
    host.must(&format!("config apply {}", tree.display()));
    check("a tree without a mail server");
    assert!(failures.is_empty(), "{failures:#?}");
    assert!(advice.contains("passquorum user passcode"), "{advice}");
}

#[tokio::test]
async fn the_tour_has_all_safeguards() {
    let dir = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(dir.path(), &["--nodes", "1", "--tour"]).await;
    assert_eq!(gaps(|line| run_line(&realm, line)), [""; 0]);
}

//! No command or API call harms a healthy realm, neither with its fewest arguments nor with one plausible mistake.
//! The calls are in `mistakes/calls.txt`.

mod call;
mod invariants;
mod servers;
mod table;
mod world;

use clap::{Command, CommandFactory as _};
use passquorum_node::cli::args::Cli;
use passquorum_sites::api::ROUTES;
use std::collections::BTreeSet;
use table::{Row, Table};
use world::World;

/// These choose the node, and `remote.rs` tests them.
const NODE_OPTIONS: [&str; 4] = ["dir", "api-url", "api-ca-file", "api-token-file"];

/// Each command that can run, with its options that take a value.
fn commands(parent: &Command) -> Vec<(String, Vec<String>)> {
    let mut found = Vec::new();
    for command in parent.get_subcommands() {
        let name = command.get_name();
        if !command.is_subcommand_required_set() {
            let options = command.get_arguments().filter(|argument| argument.get_action().takes_values());
            let options = options.filter_map(clap::Arg::get_long).filter(|long| !NODE_OPTIONS.contains(long));
            found.push((name.to_owned(), options.map(|long| format!("--{long}")).collect()));
        }
        found.extend(
            commands(command).into_iter().map(|(inner, options)| (format!("{name} {inner}"), options)),
        );
    }
    found
}

#[test]
fn each_command_option_and_route_is_called_or_exempt() {
    let Table { rows, exempt } = Table::read();
    let commands = commands(&Cli::command());
    let command_of = |row: &Row| {
        let names = commands.iter().map(|(name, _)| name);
        names
            .filter(|name| format!("{} ", row.call).starts_with(&format!("{name} ")))
            .max_by_key(|name| name.len())
    };
    let mut uncalled = BTreeSet::new();
    for (name, options) in &commands {
        let own = rows.iter().filter(|row| command_of(row) == Some(name));
        let words: Vec<_> = own.flat_map(|row| row.call.split([' ', '[', ']'])).collect();
        if words.is_empty() {
            uncalled.insert(name.clone());
            continue;
        }
        let unused = options.iter().filter(|option| !words.contains(&option.as_str()));
        uncalled.extend(unused.map(|option| format!("{name} {option}")));
    }
    for route in ROUTES.iter().filter(|route| route.method != http::Method::GET) {
        let name = format!("{} {}", route.method, route.path.trim_start_matches("/api/v1/"));
        if !rows.iter().any(|row| row.calls_route(&name)) {
            uncalled.insert(name);
        }
    }
    let missing: Vec<_> = uncalled.difference(&exempt).collect();
    let stale: Vec<_> = exempt.difference(&uncalled).collect();
    assert!(
        missing.is_empty() && stale.is_empty(),
        "add to calls.txt: {missing:#?}\nexempt in vain: {stale:#?}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn no_short_or_mistaken_call_harms_the_realm() {
    let is_full_size = std::env::var_os("PASSQUORUM_FULL_SIZE").is_some();
    let mut rows = Table::read().rows;
    rows.retain(|row| is_full_size || row.has_mark("sample"));
    let mut world = World::start().await;
    let (mut count, mut failures) = (0, 0);
    for row in &rows {
        for case in row.cases() {
            let before = world.prepare(row).await;
            let call = case.build(&row.call, &world.variables);
            let answer = world.call(&call, row.has_mark("stopped")).await;
            let result = invariants::check(&mut world, row, case, &before, &answer).await;
            count += 1;
            if let Err(harm) = &result {
                eprintln!("{call}\n  {harm}\n  It answered: {:.400}\n", answer.text);
                failures += 1;
            }
            if result.is_err() || !world.restore(row, &answer).await {
                drop(world);
                world = World::start().await;
            }
        }
    }
    eprintln!("{failures} of {count} cases fail");
    assert_eq!(failures, 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn what_fails_replaces_what_works_only_by_force() {
    let mut world = World::start().await;
    world.must("config export --tree tree").await;
    let tree_file = world.folder().join("tree/mail.toml");
    let settings = std::fs::read_to_string(&tree_file).unwrap();
    std::fs::write(
        tree_file,
        settings.replace(&world.variables["mail_port"], &world.variables["closed_port"]),
    )
    .unwrap();
    for line in [
        "config apply tree",
        "connection set --domain CORP < wrong",
        "directory set-account --domain CORP < wrong",
        "mail set < wrong",
        "password connected-system set wiki --token-file - < wrong",
        "access set --site helpdesk --domain DEMO --group CN=Typo,DC=demo,DC=example",
        "node set-url 2 https://$closed",
        "node move 2 $closed",
    ] {
        let before = world.snapshot().await;
        let refused = world.run(line).await;
        assert!(!refused.is_done, "{line}: {}", refused.text);
        assert_eq!(world.snapshot().await, before, "{line}");
        world.must(&format!("{line} --force")).await;
        assert_ne!(world.snapshot().await, before, "{line}");
        world.roll_back(&before).await;
    }
    let (_, audit) = world.realm.request(http::Method::GET, 1, "/api/v1/audit?limit=1000", "").await;
    assert!(audit.contains("ConfigRefused"), "{audit}");

    // Nothing that works is replaced here, so a script may run before its servers exist.
    for line in [
        "mail set --server $mail --server $closed < $secret",
        "password connected-system set later --label Later --scim-url http://$closed/v1 < $secret",
        "password connected-system set later --scim-url http://$closed/v2 < $secret",
    ] {
        let saved = world.must(line).await;
        assert!(saved.text.contains("test failed: "), "{line}: {}", saved.text);
    }
    for line in
        ["connection set --domain CORP --server ldaps://$closed --force", "mail set --server $spare --force"]
    {
        let refused = world.run(line).await;
        assert!(!refused.is_done && refused.text.contains("password"), "{line}: {}", refused.text);
    }
}

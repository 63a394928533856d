//! The rules that let a person guess the command line.

use crate::program::run;
use clap::{Arg, Command, CommandFactory as _};
use passquorum_domain::types::ids::NodeId;
use passquorum_node::cli::args::Cli;
use std::any::TypeId;
use uuid::Uuid;

/// Flags that would be a second name of a domain, an OU, an account to sign in with or a file to write.
const SECOND_NAMES: [&str; 5] = ["alias", "connection", "below", "bind-name", "file"];
/// Their output is a log, or a file in another language.
const WITHOUT_JSON: [&str; 5] =
    ["run", "completion", "directory delegate", "factor templates", "password agent-settings"];

/// Each visible command with its words.
fn commands_below(parent: &Command) -> Vec<(String, Command)> {
    let mut found = Vec::new();
    for command in parent.get_subcommands().filter(|command| !command.is_hide_set()) {
        let name = command.get_name();
        found.push((name.to_owned(), command.clone()));
        found.extend(commands_below(command).into_iter().map(|(inner, it)| (format!("{name} {inner}"), it)));
    }
    found
}

fn takes_only_an_id(argument: &Arg) -> bool {
    let value = argument.get_value_parser().type_id();
    value == TypeId::of::<NodeId>() || value == TypeId::of::<Uuid>()
}

/// With `--help` at its end, a command line is parsed but not run.
fn is_accepted(parts: &[&str]) -> bool {
    run(&parts.iter().flat_map(|part| part.split(' ')).chain(["--help"]).collect::<Vec<_>>()).code == 0
}

#[test]
fn each_command_has_a_budget() {
    let jobs = include_str!("../../../tests/tests/e2e/budgets.txt")
        .lines()
        .filter_map(|line| line.split_once(" | "));
    let called: Vec<_> = jobs
        .flat_map(|(_, jobs)| jobs.split(", "))
        .filter_map(|job| Some(format!("{} ", job.split_once(' ')?.1)))
        .collect();
    let commands =
        commands_below(&Cli::command()).into_iter().filter(|(_, command)| !command.has_subcommands());
    let missing = commands
        .map(|(name, _)| name)
        .filter(|name| !called.iter().any(|job| job.starts_with(&format!("{name} "))));
    let missing: Vec<_> = missing.collect();
    assert!(missing.is_empty(), "add to budgets.txt:\n{}", missing.join("\n"));
}

#[test]
fn each_command_follows_the_rules() {
    let commands = commands_below(&Cli::command());
    let mut faults = Vec::new();
    let first_level = commands.iter().filter(|(name, _)| !name.contains(' ')).count();
    if first_level > 25 {
        faults.push(format!("the help lists {first_level} commands"));
    }
    for job in ["config set", "config diff"] {
        if !commands.iter().any(|(name, _)| name == job) {
            faults.push(format!("{job} is missing"));
        }
    }
    for (name, command) in &commands {
        let mut check = |is_right: bool, fault: &str| {
            if !is_right {
                faults.push(format!("{name}: {fault}"));
            }
        };
        if command.has_subcommands() {
            check(!name.ends_with('s') || name.ends_with("ss"), "a group's name is plural");
            if command.get_arguments().next().is_none() {
                continue;
            }
        }
        let is_about_user = command.get_positionals().any(|argument| argument.get_id() == "user");
        check(!is_about_user || name.starts_with("user"), "it is about one user, but not under `user`");
        if name.starts_with("user ") {
            let is_complete = command.clone().try_get_matches_from([name]).is_ok();
            check(!is_complete, "it needs no argument, so its name would be taken for a user's");
        }
        for argument in command.get_arguments() {
            let flag = argument.get_long().unwrap_or_default();
            check(!SECOND_NAMES.contains(&flag), &format!("--{flag} has another name elsewhere"));
            // `connection set --id` is given together with the new name.
            check(!takes_only_an_id(argument) || flag == "id", "it takes an id, but no name");
        }
        let has_json = command.get_arguments().any(|argument| argument.get_long() == Some("json"));
        check(has_json != WITHOUT_JSON.contains(&name.as_str()), "--json is missing, or does not apply");
        check(!has_json || is_accepted(&["--json", name]), "--json is refused before it");
        let remote = "--api-url https://127.0.0.1:9 --api-ca-file ca --api-token-file token";
        check(is_accepted(&[name, remote]), "the --api-… options are refused after it");
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

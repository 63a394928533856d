//! Rewrites other spellings into those that the help shows, before clap reads them. Former flags are aliases in clap.

use super::Cli;
use clap::CommandFactory as _;
use clap::error::ErrorKind;
use std::ffi::OsString;

/// The words of an earlier release, and the present ones. The first match counts. Scripts use these, so none is ever removed.
const FORMER_COMMANDS: &[(&str, &str)] = &[
    ("access forget-claim", "user forget-claim"),
    ("breaches", "password breach"),
    ("computers", "computer"),
    ("config history", "config revisions"),
    ("connected-system", "password connected-system"),
    ("directory points", "directory point"),
    ("drill", "realm drill"),
    ("factors", "factor"),
    ("history erase", "user erase-history"),
    ("keys", "key"),
    ("methods clear", "user clear-objection"),
    ("methods first-password", "user first-password"),
    ("methods list", "user methods"),
    ("methods passcode", "user passcode"),
    ("methods remove", "user remove-method"),
    ("methods report", "report methods"),
    ("methods show", "user methods"),
    ("methods withdraw-passcode", "user withdraw-passcode"),
    ("offline", "key offline"),
    ("passwords explain", "user password-rules"),
    ("passwords", "password"),
    ("person erase", "user erase"),
    ("person show", "user data"),
    ("policy explain", "user policy"),
    ("profiles import", "user import-profiles"),
    ("profiles list", "report show served-users"),
    ("profiles migrate", "user migrate-profiles"),
    ("profiles show", "user show"),
    ("profiles unregister", "user unregister"),
    ("recover", "realm recover"),
    ("rejoin", "node rejoin"),
    ("replace", "node replace"),
    ("reports", "report"),
    ("restore", "backup restore"),
    ("rollback accept", "realm accept-rollback"),
    ("safeguards", "config safeguards"),
    ("spe diagnose", "computer diagnose"),
    ("tasks", "realm task"),
    ("webhooks", "config webhook"),
    ("workflows", "policy workflow"),
];

/// These lead only to the help of the new group, so that `methods erase` does not become `user erase`.
const FORMER_GROUPS: [(&str, &str); 5] = [
    ("methods", "user"),
    ("person", "user"),
    ("profiles", "user"),
    ("rollback", "realm"),
    ("spe", "computer"),
];

/// The first word is the program's name.
#[must_use]
pub fn normalize(mut words: Vec<OsString>) -> Vec<OsString> {
    move_json_to_end(&mut words);
    let start = command_start(&words);
    if words.get(start).is_some_and(|word| word == "user") {
        // A user may have the name of a command, and each command under `user` needs an argument.
        let mut show = words.clone();
        show.insert(start + 1, "show".into());
        let error = |words| Cli::command().try_get_matches_from(words).err().map(|error| error.kind());
        let is_show = error(&show).is_none_or(|kind| {
            kind == ErrorKind::DisplayHelp && error(&words) == Some(ErrorKind::InvalidSubcommand)
        });
        return if is_show { show } else { words };
    }
    let mut command = words.split_off(start);
    let find = |table: &'static [(&str, &str)]| {
        table.iter().find(|(old, _)| {
            old.split(' ').enumerate().all(|(at, word)| command.get(at).is_some_and(|typed| typed == word))
        })
    };
    if let Some((old, new)) = find(FORMER_COMMANDS) {
        command.splice(..old.split(' ').count(), new.split(' ').map(OsString::from));
    } else if let Some((_, new)) = find(&FORMER_GROUPS) {
        command.retain(|word| word == "-h" || word == "--help" || word == "help");
        command.insert(0, new.into());
    }
    [words, command].concat()
}

/// Only the commands that can print JSON declare the flag, so it cannot be a global one.
fn move_json_to_end(words: &mut Vec<OsString>) {
    let end = words.iter().position(|word| word == "--").unwrap_or(words.len());
    if let Some(at) = words.iter().take(end).position(|word| word == "--json") {
        let flag = words.remove(at);
        words.insert(end - 1, flag);
    }
}

/// The position after the `--api-…` options and `help`.
fn command_start(words: &[OsString]) -> usize {
    let mut at = 1;
    while let Some(word) = words.get(at).map(|word| word.to_string_lossy())
        && (word.starts_with("--api-") || word == "help")
    {
        at += if word == "help" || word.contains('=') { 1 } else { 2 };
    }
    at.min(words.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn normalized(line: &str) -> String {
        let words =
            normalize(std::iter::once("passquorum").chain(line.split(' ')).map(OsString::from).collect());
        words[1..].iter().map(|word| word.to_str().unwrap()).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn only_the_command_and_the_json_flag_are_rewritten() {
        for (typed, expected) in [
            ("methods list keys", "user methods keys"),
            (
                "--json --api-token-file keys --api-url=x keys list",
                "--api-token-file keys --api-url=x key list --json",
            ),
            ("policy show keys", "policy show keys"),
            ("--json policy show -- --json", "policy show --json -- --json"),
            ("user alice --help", "user show alice --help"),
            ("user erase --help", "user erase --help"),
            ("help replace", "help node replace"),
            ("methods erase alice --yes", "user"),
            ("--api-url", "--api-url"),
        ] {
            assert_eq!(normalized(typed), expected);
        }
    }

    #[test]
    fn one_argument_of_user_is_a_users_name() {
        let grammar = Cli::command();
        let commands =
            grammar.find_subcommand("user").unwrap().get_subcommands().map(clap::Command::get_name);
        for name in commands.chain(["alice", "help", "list"]) {
            assert_eq!(normalized(&format!("user {name}")), format!("user show {name}"));
            assert_eq!(
                normalized(&format!("user --json --dir d {name}")),
                format!("user show --dir d {name} --json")
            );
            assert_eq!(normalized(&format!("user erase {name}")), format!("user erase {name}"));
        }
    }
}

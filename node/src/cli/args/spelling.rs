//! Rewrites other spellings into those that the help shows, before clap reads them.

use super::Cli;
use clap::CommandFactory as _;
use clap::error::ErrorKind;
use std::ffi::OsString;

/// Commands that a text of the previous release shows, and their present words. Its flags `--to`, `--file` and `--attribute` are
/// hidden aliases for the same reason.
const FORMER_COMMANDS: [(&str, &str); 4] = [
    ("breaches build", "password breach build"),
    ("directory points list", "directory point list"),
    ("drill", "realm drill"),
    ("passwords agent-settings", "password agent-settings"),
];

/// The first word is the program's name.
#[must_use]
pub(crate) fn normalize(mut words: Vec<OsString>) -> Vec<OsString> {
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
    let is_typed = |old: &str| {
        (start..).zip(old.split(' ')).all(|(at, word)| words.get(at).is_some_and(|typed| typed == word))
    };
    if let Some((old, new)) = FORMER_COMMANDS.iter().find(|(old, _)| is_typed(old)) {
        words.splice(start..start + old.split(' ').count(), new.split(' ').map(OsString::from));
    }
    words
}

/// Only the commands that can print JSON declare the flag, so it cannot be a global one.
fn move_json_to_end(words: &mut Vec<OsString>) {
    let end = words.iter().position(|word| word == "--").unwrap_or(words.len());
    if let Some(at) = words.iter().take(end).position(|word| word == "--json") {
        let flag = words.remove(at);
        words.insert(end - 1, flag);
    }
}

/// The position after the `--api-…` options.
fn command_start(words: &[OsString]) -> usize {
    let mut at = 1;
    while let Some(word) = words.get(at).map(|word| word.to_string_lossy())
        && word.starts_with("--api-")
    {
        at += if word.contains('=') { 1 } else { 2 };
    }
    at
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
            ("breaches build drill", "password breach build drill"),
            (
                "--json --api-token-file drill --api-url=x directory points list",
                "--api-token-file drill --api-url=x directory point list --json",
            ),
            ("policy show drill", "policy show drill"),
            ("--json policy show -- --json", "policy show --json -- --json"),
            ("user alice --help", "user show alice --help"),
            ("user erase --help", "user erase --help"),
            ("--api-url", "--api-url"),
        ] {
            assert_eq!(normalized(typed), expected);
        }
    }

    #[test]
    fn the_spellings_in_the_texts_of_the_previous_release_are_accepted() {
        for line in [
            "breaches build list --to file",
            "directory delegate --form 389 --account uid=a --ou ou=b --attribute info",
            "directory points list",
            "drill kill-leader --live --yes --json",
            "passwords agent-settings --domain CORP",
            "report show resets --file resets.csv",
        ] {
            Cli::from_arguments(std::iter::once("passquorum").chain(line.split(' '))).unwrap();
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

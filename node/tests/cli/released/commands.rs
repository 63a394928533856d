//! The command line: each command with its arguments, as its help lists them, and the command lines in the
//! documentation.

use crate::golden::{hold, parts, release_of, report};
use crate::program::{Ran, run};
use passquorum_node::cli::args::Cli;
use std::collections::BTreeSet;

/// The entries below a heading of a help text, each on one line with its explanation.
fn section(help: &str, name: &str) -> Vec<String> {
    const EXPLANATION: &str = "          ";
    let (_, rest) = help.split_once(&format!("\n{name}\n")).unwrap_or_default();
    let text = rest.split("\n\n").next().unwrap().replace(&format!("\n{EXPLANATION}"), EXPLANATION);
    text.lines().map(|line| line.trim().to_owned()).collect()
}

/// An entry without its explanation.
fn head(entry: &str) -> &str {
    entry.split("  ").next().unwrap_or_default()
}

/// The required arguments: those that the usage line has outside square brackets. `flags` lists the options with their values.
fn needed(usage: &str, flags: &[&str]) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut depth = 0_u32;
    for word in usage.split_whitespace() {
        match words.last_mut() {
            // This is the value of a flag, or another option of a choice.
            Some(last) if depth > 0 || flags.contains(&&*format!("{last} {word}")) => {
                last.push(' ');
                last.push_str(word);
            }
            _ => words.push(word.to_owned()),
        }
        depth += u32::try_from(word.matches('<').count()).unwrap();
        depth -= u32::try_from(word.matches('>').count()).unwrap();
    }
    words.retain(|word| !word.starts_with('[') && word != "<COMMAND>");
    let bare = |word: String| match word.strip_circumfix('<', '>') {
        Some(choice) if choice.contains('|') => choice.to_owned(),
        _ => word,
    };
    words.into_iter().map(bare).collect()
}

/// The notes in square brackets after an explanation: the environment variable, the default and the possible values.
fn notes(line: &str) -> Vec<String> {
    let parts = line.split(" [").skip(1).filter_map(|part| part.split_once(']')).map(|(note, _)| note);
    let notes = parts.filter_map(|note| note.split_once(": "));
    notes
        .flat_map(|(kind, what)| match kind {
            "env" => vec![format!("reads {}", what.split('=').next().unwrap())],
            "possible values" => what.split(", ").map(|value| format!("takes {value}")).collect(),
            // Other defaults are sentences.
            "default" if !what.contains(' ') => vec![format!("is {what} by default")],
            _ => Vec::new(),
        })
        .collect()
}

fn offered() -> BTreeSet<String> {
    let mut offered = BTreeSet::new();
    // The help does not list `manual`, but that of `completion` names it.
    let mut verbs = vec!["passquorum".to_owned(), "passquorum manual".to_owned()];
    while let Some(verb) = verbs.pop() {
        let read_help = |verb: &str| {
            let Ran { code, out, err } = run(&verb.split(' ').skip(1).chain(["-h"]).collect::<Vec<_>>());
            assert_eq!(code, 0, "{verb}: {err}");
            out
        };
        let verb_help = read_help(&verb);
        let shown = if verb == "passquorum user" { "passquorum user show" } else { &verb };
        let help = if shown == verb { verb_help.clone() } else { read_help(shown) };
        let options = section(&help, "Options:");
        let flags: Vec<_> = options.iter().map(|option| head(option)).collect();
        let usage = help.lines().find_map(|line| line.strip_prefix("Usage: ")).unwrap();
        let usage = usage.strip_prefix(shown).unwrap();
        offered.extend(needed(usage, &flags).iter().map(|what| format!("{verb} needs {what}")));
        for (number, argument) in (1..).zip(section(&help, "Arguments:")) {
            let value = head(&argument).replace(['[', ']', '<', '>'], "");
            offered.insert(format!("{verb} argument {number} {value}"));
        }
        for option in options.iter().filter(|option| !option.contains("--help")) {
            let flags = head(option);
            let flag = flags.split(' ').next().unwrap();
            offered.extend(notes(option).iter().map(|note| format!("{verb} {flag} {note}")));
            offered.insert(format!("{verb} {flags}"));
        }
        let headings = verb_help.lines().filter(|line| line.ends_with(':') && !line.starts_with(' '));
        let groups = headings.filter(|heading| !["Arguments:", "Options:"].contains(heading));
        let inner: Vec<_> = groups.flat_map(|heading| section(&verb_help, heading)).collect();
        verbs.extend(
            inner
                .iter()
                .map(|inner| head(inner))
                .filter(|inner| *inner != "help")
                .map(|inner| format!("{verb} {inner}")),
        );
        if let Some((_, codes)) = help.split_once("Exit codes: ") {
            let codes = codes.split(|c: char| !c.is_ascii_digit()).filter(|code| !code.is_empty());
            offered.extend(codes.map(|code| format!("{verb} ends with {code}")));
        }
        offered.insert(verb);
    }
    let explained = run(&["doctor"]).out;
    let codes = explained.lines().filter_map(|line| line.split_once(": ")).map(|(code, _)| code);
    offered.extend(codes.map(|code| format!("passquorum doctor --explain {code}")));
    offered
}

#[test]
fn each_released_command_has_its_flags_and_requires_no_more() {
    hold("commands.txt", &offered());
}

#[test]
fn each_released_command_line_is_accepted() {
    for path in parts("command-lines.txt") {
        let lines = std::fs::read_to_string(&path).unwrap();
        let is_refused = |line: &&str| {
            let words = std::iter::once("passquorum").chain(line.split(' '));
            Cli::from_arguments(words).is_err()
        };
        report(
            release_of(&path),
            "command-lines.txt",
            lines.lines().filter(is_refused).map(str::to_owned).collect(),
        );
    }
}

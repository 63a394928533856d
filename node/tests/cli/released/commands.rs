//! The command line: each command with its arguments, as its help lists them, and the command lines in the
//! documentation.

use crate::golden::{golden, hold, parts, releases, report};
use crate::program::{Ran, run};
use clap::CommandFactory as _;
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
    let bare = |word: String| match word.strip_prefix('<').and_then(|word| word.strip_suffix('>')) {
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

/// The commands that releases had. The help no longer leads to all of them.
fn released_verbs() -> BTreeSet<String> {
    let texts = parts("commands.txt").into_iter().map(|path| std::fs::read_to_string(path).unwrap());
    let is_verb = |line: &&str| line.split(' ').all(|word| word.starts_with(char::is_lowercase));
    texts.flat_map(|text| text.lines().filter(is_verb).map(str::to_owned).collect::<Vec<_>>()).collect()
}

/// A text that begins with a flag, and the same with each hidden alias of that flag.
fn spellings(command: &clap::Command, text: &str) -> Vec<String> {
    let flag = text.split(' ').next().unwrap().strip_prefix("--");
    let argument = command.get_arguments().find(|argument| flag.is_some() && argument.get_long() == flag);
    let aliases = argument.and_then(clap::Arg::get_all_aliases).unwrap_or_default();
    let former = aliases.into_iter().map(|alias| text.replacen(flag.unwrap(), alias, 1));
    former.chain([text.to_owned()]).collect()
}

fn offered() -> BTreeSet<String> {
    let grammar = Cli::command();
    let mut offered = BTreeSet::new();
    let mut verbs = Vec::from_iter(released_verbs());
    while let Some(verb) = verbs.pop() {
        if offered.contains(&verb) {
            continue;
        }
        let read_help = |verb: &str| {
            let Ran { code, out, err } = run(&verb.split(' ').skip(1).chain(["-h"]).collect::<Vec<_>>());
            assert_eq!(code, 0, "{verb}: {err}");
            out
        };
        let verb_help = read_help(&verb);
        let help =
            if verb == "passquorum user" { read_help("passquorum user show") } else { verb_help.clone() };
        let options = section(&help, "Options:");
        let flags: Vec<_> = options.iter().map(|option| head(option)).collect();
        // The usage line has the present name of a command.
        let mut usage =
            help.lines().find_map(|line| line.strip_prefix("Usage: passquorum")).unwrap().trim_start();
        let mut command = &grammar;
        while let Some(inner) = command.find_subcommand(usage.split(' ').next().unwrap()) {
            usage = usage[inner.get_name().len()..].trim_start();
            command = inner;
        }
        // `profiles list` supplies the report's name itself.
        for what in needed(usage, &flags)
            .iter()
            .filter(|_| verb != "passquorum profiles list" && command.get_name() != "user")
        {
            let choices: Vec<_> = what.split('|').flat_map(|choice| spellings(command, choice)).collect();
            offered.insert(format!("{verb} needs {}", choices.join("|")));
        }
        for (number, argument) in (1..).zip(section(&help, "Arguments:")) {
            let value = head(&argument).replace(['[', ']', '<', '>'], "");
            offered.insert(format!("{verb} argument {number} {value}"));
        }
        for option in options.iter().filter(|option| !option.contains("--help")) {
            for flags in spellings(command, head(option)) {
                let flag = flags.split(' ').next().unwrap();
                offered.extend(notes(option).iter().map(|note| format!("{verb} {flag} {note}")));
                offered.insert(format!("{verb} {flags}"));
            }
        }
        // A former group shows the help of its successor, whose commands it does not have.
        let is_present =
            verb.split(' ').skip(1).try_fold(&grammar, |parent, word| parent.find_subcommand(word)).is_some();
        let headings = verb_help.lines().filter(|line| line.ends_with(':') && !line.starts_with(' '));
        let groups = headings.filter(|heading| !["Arguments:", "Options:"].contains(heading));
        let inner: Vec<_> =
            groups.filter(|_| is_present).flat_map(|heading| section(&verb_help, heading)).collect();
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
    for release in releases() {
        let lines = std::fs::read_to_string(golden().join(&release).join("command-lines.txt")).unwrap();
        let is_refused = |line: &&str| {
            let words = std::iter::once("passquorum").chain(line.split(' '));
            Cli::from_arguments(words).is_err()
        };
        report(&release, "command-lines.txt", lines.lines().filter(is_refused).map(str::to_owned).collect());
    }
}

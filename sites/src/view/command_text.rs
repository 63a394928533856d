//! Sets the commands in a sentence as code. The sentences have no markup, because the command line and the API show them too.

use askama::Template;
use askama::filters::HtmlSafe;

const PROGRAM: &str = "passquorum ";
/// The commands and subcommands that advice names. Any other lowercase word ends a command.
const COMMAND_WORDS: &str = "accept-rollback access agent-settings backup breach build check config connected-system \
    connection create delegate directory doctor export factor finalise import-profiles join key keygen leavers link mail \
    methods migrate-profiles mirror move node offline passcode password policy queue realm rebuild recover rejoin remove renew \
    replace restore resume retire retry revisions revoke rollback rotate rotate-ca run safeguards schedule set set-account \
    set-peers set-role set-secret set-standby set-zone statistics status switch task test token unregister upgrade user verify workflow";
const OPTIONS_WITH_LOWERCASE_VALUE: [&str; 3] = ["--domain", "--dir", "--role"];

/// A text whose commands are set as code.
#[derive(Template)]
#[template(path = "admin/command_text.html")]
pub struct CommandText<'a> {
    /// The text before each command, and the command's arguments.
    commands: Vec<(&'a str, Vec<&'a str>)>,
    rest: &'a str,
}

impl HtmlSafe for CommandText<'_> {}

/// Finds the commands in `text`.
#[must_use]
pub fn mark_commands(text: &str) -> CommandText<'_> {
    let mut commands = Vec::new();
    let mut position = 0;
    for (start, _) in text.match_indices(PROGRAM) {
        let arguments = leading_arguments(text.get(start + PROGRAM.len()..).unwrap_or_default());
        if let Some(before) = text.get(position..start).filter(|_| !arguments.is_empty()) {
            position = start + PROGRAM.len() + arguments.join(" ").len();
            commands.push((before.trim_matches('`'), arguments));
        }
    }
    let rest = text.get(position..).unwrap_or_default();
    CommandText { rest: if commands.is_empty() { rest } else { rest.trim_start_matches('`') }, commands }
}

fn leading_arguments(text: &str) -> Vec<&str> {
    let mut arguments: Vec<&str> = Vec::new();
    for token in text.split(' ') {
        let word = token.trim_end_matches(['.', ',', ';', ':', ')', '`']);
        let is_option_or_value = arguments.last().is_some_and(|previous| {
            OPTIONS_WITH_LOWERCASE_VALUE.contains(previous)
                || word.starts_with(|first: char| {
                    first == '-' || first.is_ascii_uppercase() || first.is_ascii_digit()
                })
        });
        if !is_option_or_value && !COMMAND_WORDS.split(' ').any(|known| known == word) {
            break;
        }
        arguments.push(word);
        if word != token {
            break;
        }
    }
    arguments
}

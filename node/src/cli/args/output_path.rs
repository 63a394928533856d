//! A positional argument that names a file or folder to write.

use clap::builder::{PathBufValueParser, TypedValueParser};
use std::path::PathBuf;

/// Whoever types one of these means a command, and expects no file, least of all one with the realm's keys.
const COMMAND_WORDS: [&str; 10] =
    ["list", "ls", "show", "status", "check", "verify", "restore", "create", "run", "help"];

pub(super) fn parser() -> impl TypedValueParser<Value = PathBuf> {
    PathBufValueParser::new().try_map(refuse_command_word)
}

fn refuse_command_word(path: PathBuf) -> Result<PathBuf, String> {
    if let Some(word) = path.to_str().filter(|word| COMMAND_WORDS.contains(word)) {
        return Err(format!("{word} is not a command here; to use it as a path, write ./{word}"));
    }
    Ok(path)
}

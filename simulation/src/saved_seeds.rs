//! Reads `seeds.txt`, the list of seeds that once found a bug.

use crate::runner::SeedCase;

const SAVED_SEEDS: &str = include_str!("../seeds.txt");

/// An invalid line.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("line {line} of the saved seeds: {why}")]
pub struct ParseSeedsError {
    /// The line, counted from 1.
    pub line: usize,
    pub why: &'static str,
}

pub fn cases() -> Result<Vec<SeedCase>, ParseSeedsError> {
    read(SAVED_SEEDS)
}

/// Reads cases. Each line has a seed, optional arguments, and a reason after `#`. A planted bug is an error, since saved seeds have to
/// be clean.
pub fn read(text: &str) -> Result<Vec<SeedCase>, ParseSeedsError> {
    let mut cases = Vec::new();
    for (line, text) in (1..).zip(text.lines()) {
        let wrong = |why| ParseSeedsError { line, why };
        let (case, reason) = text.split_once('#').unwrap_or((text, ""));
        let mut words = case.split_whitespace();
        let Some(seed) = words.next() else { continue };
        let seed = seed.parse().map_err(|_| wrong("it does not begin with a seed"))?;
        let arguments: Vec<String> = words.map(str::to_owned).collect();
        if arguments.iter().any(|argument| argument.starts_with("--plant")) {
            return Err(wrong("a saved seed has no planted bug"));
        }
        if reason.trim().is_empty() {
            return Err(wrong("it does not say after a # which bug the seed found"));
        }
        cases.push(SeedCase { seed, arguments });
    }
    Ok(cases)
}

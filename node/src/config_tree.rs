//! The realm's configuration as a folder of TOML files that people read, edit and keep under version control.
//!
//! ```text
//! tree.toml                            the revision it was exported at, and the order of things
//! general.toml  administrators.toml  helpdesk.toml
//! mail.toml                            how mail is sent, and texts in further languages; only where it is
//! webhooks.toml                        webhooks, which get audit records; only if there are any
//! factors.toml                         the services behind factors, and the sign-in of staff; only if there are any
//! passwords.toml                       password policies, word lists, domain controllers; only if there are any
//! looks.toml                           the branding of the pages; only if there is any
//! connections/NAME.toml                one domain connection
//! policies/NAME/policy.toml            scope, lockout, the order of the workflows
//! policies/NAME/questions.toml  policies/NAME/password.toml
//! policies/NAME/workflows/NAME.toml    one workflow
//! ```
//!
//! Invariants: what is written reads back as the same configuration; no secret is ever in it (a sealed password is the
//! word `kept`, and stays as it is in the realm, as the path of a webhook does that is `/(kept)`); whatever is unknown, missing or not valid is a problem with its file
//! and line, and all problems are told at once. Only [`folder`] touches a disk.
//!
//! The files are TOML, because YAML's crate is unmaintained and JSON has no comments.

#[cfg(test)]
pub(crate) mod arbitrary;
mod content;
mod files;
pub mod folder;
mod locate;
mod missing_ids;
mod notation;
mod off;
mod parse;
mod parts;
mod print;
mod write;

use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::config::written::SafeDefaults;
use passquorum_domain::types::ids::Revision;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::fmt;

/// The file that makes a folder a tree.
const TREE_FILE: &str = "tree.toml";

/// The file of the email settings, which is there only where email is sent.
const EMAIL_FILE: &str = "mail.toml";

/// The file of the looks, which is there only where there are some.
const BRANDING_FILE: &str = "looks.toml";

/// The file of the languages and own texts, which is there only where there are some.
const LANGUAGES_FILE: &str = "languages.toml";

/// The file of the webhooks, which is there only where there are some.
const WEBHOOKS_FILE: &str = "webhooks.toml";

/// The file of the settings for factors, which is there only where there are some.
const FACTORS_FILE: &str = "factors.toml";

/// The file of the password policies, which is there only where there are some.
const PASSWORDS_FILE: &str = "passwords.toml";

/// The form of a tree that this program writes and reads.
const FORMAT_VERSION: u32 = 1;

/// A configuration as texts, by their paths below the tree's folder.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ConfigTree(pub BTreeMap<String, String>);

/// What a tree says.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ParsedTree {
    /// The revision that it was exported at.
    pub revision: Revision,
    /// The configuration, with the realm's own sealed passwords.
    pub config: RealmConfig,
}

/// One thing that is wrong with a tree.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct TreeProblem {
    /// The file, below the tree's folder.
    pub file: String,
    /// The line, counted from 1, where it is known.
    pub line: Option<usize>,
    /// What is wrong, and what was expected.
    pub message: String,
}

impl fmt::Display for TreeProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "{}:{line}: {}", self.file, self.message),
            None => write!(f, "{}: {}", self.file, self.message),
        }
    }
}

/// Everything that is wrong with a tree.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub struct ParseTreeError(pub Vec<TreeProblem>);

impl ParseTreeError {
    /// Gives the lines that the problems have in these files, which were rewritten before they were parsed.
    fn with_lines_of(mut self, originals: &BTreeMap<String, String>, parsed: &ConfigTree) -> Self {
        for problem in &mut self.0 {
            if let Some((original, text)) = originals.get(&problem.file).zip(parsed.0.get(&problem.file))
                && original != text
            {
                problem.line =
                    problem.line.and_then(|line| locate::line_of(original, &locate::field_at(text, line)?));
            }
        }
        self
    }
}

impl fmt::Display for ParseTreeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the tree is not a valid configuration; nothing was changed")?;
        self.0.iter().try_for_each(|problem| write!(f, "\n  {problem}"))
    }
}

/// A configuration cannot be written as a tree.
#[derive(Debug, thiserror::Error)]
#[error("the configuration cannot be written as a tree: {0}")]
pub struct SerializeTreeError(#[from] toml::ser::Error);

impl ConfigTree {
    /// Writes a configuration, so that it reads the same with these defaults.
    pub fn from_config(
        config: &RealmConfig,
        defaults: Option<SafeDefaults>,
    ) -> Result<Self, SerializeTreeError> {
        write::serialize_tree(config, defaults)
    }

    /// The same tree for another revision: only that line of `tree.toml` is another.
    #[must_use]
    pub fn with_revision(mut self, revision: Revision) -> Self {
        if let Some(head) = self.0.get_mut(TREE_FILE)
            && let Some(revision_line) = locate::line_of(head, "revision")
        {
            let line = |(number, line): (usize, &str)| {
                if number == revision_line { format!("revision = {revision}\n") } else { line.to_owned() }
            };
            *head = (1..).zip(head.split_inclusive('\n')).map(line).collect();
        }
        self
    }

    /// Reads the configuration. Sealed passwords are those of the present one.
    pub fn parse(
        &self,
        current: &RealmConfig,
        defaults: Option<SafeDefaults>,
    ) -> Result<ParsedTree, ParseTreeError> {
        let complete = self.with_ids(current);
        parse::parse_tree(&complete, current, defaults)
            .map_err(|error| error.with_lines_of(&self.0, &complete))
    }
}

/// Writes one thing as the files of a tree are written, with a comment at its head.
pub(crate) fn to_text(comment: &str, content: &impl Serialize) -> Result<String, SerializeTreeError> {
    write::serialize_file(comment, content)
}

/// Reads what [`to_text`] wrote; `file` is what a problem calls it.
pub(crate) fn from_text<T: DeserializeOwned>(file: &str, text: &str) -> Result<T, TreeProblem> {
    content::deserialize_file(file, text)
}

/// Writes settings for factors that name no connection, as `factors.toml` has them.
pub(crate) fn factors_to_text(comment: &str, factors: &FactorSettings) -> Result<String, SerializeTreeError> {
    let mut document = toml::Table::try_from(factors)?;
    notation::FACTORS_NOTATION.encode(&mut document, str::to_owned);
    Ok(print::format_file(comment, &document))
}

/// Reads a file like `factors.toml` alone. Its secrets open for no server.
pub(crate) fn factors_from_text(
    file: &str,
    text: String,
    current: &RealmConfig,
    defaults: Option<SafeDefaults>,
) -> Result<FactorSettings, ParseTreeError> {
    parse::parse_factors_file(file, text, current, defaults)
}

#[cfg(test)]
mod tests;

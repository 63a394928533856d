//! Looks passwords up in a list of breached passwords. The list is a file on this host that `passquorum password breach
//! build` makes from a published list. No outside service is ever contacted.
//!
//! The file is opened for each lookup, so it can be replaced at any time. [`passquorum_rules::breaches`] has its format.

mod build;
#[cfg(any(test, fuzzing))]
pub(crate) mod fuzzing;
mod hash_export;

pub use build::{BuildError, BuildSummary, ListFormat, build};
pub use hash_export::{BreachFindings, ExportError, check_export};

use passquorum_domain::authentication::secret::Password;
use passquorum_domain::ports::{BreachList, BreachListError};
use passquorum_rules::breaches::BreachedPasswords;
use std::fs::File;
use std::io;
use std::path::PathBuf;

/// The path of a list.
#[derive(Debug, Clone)]
pub struct BreachFile(pub PathBuf);

impl BreachFile {
    pub(crate) fn open(&self) -> io::Result<BreachedPasswords<File>> {
        BreachedPasswords::open(File::open(&self.0)?)
    }

    pub(crate) fn error_with_path(&self, error: &io::Error) -> BreachListError {
        BreachListError(format!("{}: {error}", self.0.display()))
    }
}

impl BreachList for BreachFile {
    fn contains(&self, password: &Password) -> Result<bool, BreachListError> {
        self.open()
            .and_then(|mut list| list.contains(password.expose()))
            .map_err(|error| self.error_with_path(&error))
    }

    fn count_entries(&self) -> Result<u64, BreachListError> {
        self.open().map(|list| list.header().entries).map_err(|error| self.error_with_path(&error))
    }
}

#[cfg(test)]
mod tests;

//! Judges a history of label operations, from the simulation or from real processes.

use crate::history::{self, ClientOperation, ParseHistoryError};
use crate::invariant::InvariantError;
use crate::{linearizable, revisions};
use std::io::BufRead;

#[derive(Debug, thiserror::Error)]
pub enum HistoryCheckError {
    #[error(transparent)]
    Unreadable(#[from] ParseHistoryError),
    /// No order of the operations explains the answers, or the search gave up.
    #[error(transparent)]
    Order(#[from] linearizable::LinearizabilityError),
    /// An answer has an impossible revision.
    #[error(transparent)]
    Revisions(#[from] revisions::RevisionOrderError),
}

/// The statistics of an accepted history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HistoryCheckStats {
    pub operations: usize,
    /// Operations with an unknown outcome.
    pub unknown: usize,
}

pub fn judge(history: &[ClientOperation]) -> Result<HistoryCheckStats, HistoryCheckError> {
    revisions::check(history)?;
    linearizable::check(history)?;
    let unknown = history.iter().filter(|operation| operation.result.is_none()).count();
    Ok(HistoryCheckStats { operations: history.len(), unknown })
}

/// Reads a history and judges it. A refusal comes with the lines of the operations that prove it.
pub fn judge_file(from: impl BufRead) -> Result<HistoryCheckStats, (HistoryCheckError, Vec<String>)> {
    let operations = history::read(from).map_err(|error| (error.into(), Vec::new()))?;
    judge(&operations).map_err(|refused| {
        let shown = refused.shown_by().iter().filter_map(|position| operations.get(*position));
        let lines = shown.map(history::line).collect();
        (refused, lines)
    })
}

impl From<HistoryCheckError> for InvariantError {
    fn from(refused: HistoryCheckError) -> Self {
        let shown_by = refused.shown_by().to_vec();
        Self { shown_by, ..Self::new("linearizability", refused.to_string()) }
    }
}

impl HistoryCheckError {
    /// Whether the history is wrong. False if it could not be read or judged.
    #[must_use]
    pub fn is_verdict(&self) -> bool {
        !matches!(
            self,
            Self::Unreadable(_) | Self::Order(linearizable::LinearizabilityError::Undecided { .. })
        )
    }

    /// The operations that prove it, as positions in the history.
    #[must_use]
    pub fn shown_by(&self) -> &[usize] {
        match self {
            Self::Order(linearizable::LinearizabilityError::NotLinearizable { stuck, .. }) => stuck,
            Self::Revisions(impossible) => &impossible.shown_by,
            Self::Unreadable(_) | Self::Order(linearizable::LinearizabilityError::Undecided { .. }) => &[],
        }
    }
}

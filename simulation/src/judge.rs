//! Judges a history of label operations, from the simulation or from real processes.

use crate::history::{self, HistoryError, Operation};
use crate::invariant::Broken;
use crate::{linearizable, revisions};
use std::io::BufRead;

#[derive(Debug, thiserror::Error)]
pub enum Refused {
    #[error(transparent)]
    Unreadable(#[from] HistoryError),
    /// No order of the operations explains the answers, or the search gave up.
    #[error(transparent)]
    Order(#[from] linearizable::LinearizabilityError),
    /// An answer has an impossible revision.
    #[error(transparent)]
    Revisions(#[from] revisions::Impossible),
}

/// The statistics of an accepted history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Accepted {
    pub operations: usize,
    /// Operations with an unknown outcome.
    pub unknown: usize,
}

pub fn judge(history: &[Operation]) -> Result<Accepted, Refused> {
    revisions::check(history)?;
    linearizable::check(history)?;
    let unknown = history.iter().filter(|operation| operation.result.is_none()).count();
    Ok(Accepted { operations: history.len(), unknown })
}

/// Reads a history and judges it. A refusal comes with the lines of the operations that prove it.
pub fn judge_file(from: impl BufRead) -> Result<Accepted, (Refused, Vec<String>)> {
    let operations = history::read(from).map_err(|error| (error.into(), Vec::new()))?;
    judge(&operations).map_err(|refused| {
        let shown = refused.shown_by().iter().filter_map(|position| operations.get(*position));
        let lines = shown.map(history::line).collect();
        (refused, lines)
    })
}

impl From<Refused> for Broken {
    fn from(refused: Refused) -> Self {
        let shown_by = refused.shown_by().to_vec();
        Self { shown_by, ..Self::new("linearizability", refused.to_string()) }
    }
}

impl Refused {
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
            Self::Order(linearizable::LinearizabilityError::No { stuck, .. }) => stuck,
            Self::Revisions(impossible) => &impossible.shown_by,
            Self::Unreadable(_) | Self::Order(linearizable::LinearizabilityError::Undecided { .. }) => &[],
        }
    }
}

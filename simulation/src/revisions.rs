//! Checks the revisions over all labels: each revision belongs to one write, and a write gets a higher revision than any that a client
//! knew before the write started. The search for a linear order looks at single labels and cannot check this.

use crate::history::{ClientOperation, CurrentRevision, DeleteOutcome, LabelOp, OpResponse, PutOutcome};
use std::collections::BTreeMap;

/// An impossible revision.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("revision {revision}: {what}")]
pub struct RevisionOrderError {
    pub revision: u64,
    pub what: String,
    /// The operations that prove it, as positions in the history.
    pub shown_by: Vec<usize>,
}

pub fn check(history: &[ClientOperation]) -> Result<(), RevisionOrderError> {
    one_label_each(history)?;
    grow_in_time(history)
}

fn one_label_each(history: &[ClientOperation]) -> Result<(), RevisionOrderError> {
    let mut written: BTreeMap<u64, (usize, &str, Option<&str>)> = BTreeMap::new();
    for (position, operation) in history.iter().enumerate() {
        let Some(revision) = reported_revision(operation) else { continue };
        let key = operation.op.key();
        let value = value(operation);
        let (first, its_key, its_value) = written.entry(revision).or_insert((position, key, value));
        let same_value = its_value.is_none() || value.is_none() || *its_value == value;
        if *its_key != key || !same_value {
            let what = format!("given to {its_key:?} with {its_value:?} and to {key:?} with {value:?}");
            return Err(RevisionOrderError { revision, what, shown_by: vec![*first, position] });
        }
        *its_value = its_value.or(value);
    }
    Ok(())
}

fn grow_in_time(history: &[ClientOperation]) -> Result<(), RevisionOrderError> {
    let mut answers: Vec<(u64, u64, usize)> = Vec::new();
    let mut writes: Vec<(u64, u64, usize)> = Vec::new();
    for (position, operation) in history.iter().enumerate() {
        if let (Some(returned), Some(revision)) = (operation.returned, reported_revision(operation)) {
            answers.push((returned, revision, position));
        }
        if let Some(OpResponse::Put(PutOutcome::Ok { revision })) = operation.result {
            writes.push((operation.invoked, revision, position));
        }
    }
    answers.sort_unstable();
    writes.sort_unstable();
    let mut answers = answers.into_iter().peekable();
    let mut highest: Option<(u64, usize)> = None;
    for (invoked, revision, position) in writes {
        while let Some((_, reported, by)) = answers.next_if(|(returned, ..)| *returned < invoked) {
            highest = highest.max(Some((reported, by)));
        }
        if let Some((reported, by)) = highest.filter(|(reported, _)| *reported >= revision) {
            let what = format!("written after a client knew revision {reported}");
            return Err(RevisionOrderError { revision, what, shown_by: vec![by, position] });
        }
    }
    Ok(())
}

/// The revision in an answer.
fn reported_revision(operation: &ClientOperation) -> Option<u64> {
    match operation.result.as_ref()? {
        OpResponse::Put(PutOutcome::Ok { revision }) => Some(*revision),
        OpResponse::Put(PutOutcome::Refused(CurrentRevision { revision }))
        | OpResponse::Delete(DeleteOutcome::Refused(CurrentRevision { revision })) => revision.flatten(),
        OpResponse::Get { revision, .. } => *revision,
        OpResponse::Delete(DeleteOutcome::Ok(())) | OpResponse::NothingDone => None,
    }
}

/// The value of the revision in an answer, if it is known.
fn value(operation: &ClientOperation) -> Option<&str> {
    match (&operation.op, operation.result.as_ref()?) {
        (LabelOp::Put { value, .. }, OpResponse::Put(PutOutcome::Ok { .. })) => Some(value),
        (_, OpResponse::Get { value, .. }) => value.as_deref(),
        _ => None,
    }
}

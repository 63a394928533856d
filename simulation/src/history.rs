//! The history of label operations: one JSON object for each operation of a client, in any order. The simulation and the tests with real
//! processes write it, and the same checker judges both. This module must not know how a cluster works.

use serde::{Deserialize, Deserializer, Serialize};
use std::io::BufRead;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClientOperation {
    pub client: u32,
    /// When the client sent it, in microseconds on the history's clock.
    pub invoked: u64,
    /// When the answer came. None for an unknown outcome: the operation may take effect at any later time, or never.
    pub returned: Option<u64>,
    pub op: LabelOp,
    /// The answer. None for an unknown outcome.
    pub result: Option<OpResponse>,
}

/// An operation on one label.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum LabelOp {
    Put {
        key: String,
        value: String,
        #[serde(rename = "if")]
        condition: WriteCondition,
    },
    /// Read the label, linearizably.
    Get { key: String },
    Delete {
        key: String,
        #[serde(rename = "if")]
        condition: WriteCondition,
    },
}

impl LabelOp {
    #[must_use]
    pub fn key(&self) -> &str {
        match self {
            Self::Put { key, .. } | Self::Get { key } | Self::Delete { key, .. } => key,
        }
    }
}

/// The condition of a write.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WriteCondition {
    Always,
    /// The label must be absent.
    Absent,
    /// The label must have this revision.
    Revision(u64),
}

/// The answer to an operation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum OpResponse {
    Put(PutOutcome),
    /// The label that was read. Both fields are none if it is absent.
    Get {
        value: Option<String>,
        revision: Option<u64>,
    },
    Delete(DeleteOutcome),
    /// Nothing was changed, for certain.
    NothingDone,
}

/// The result of a put.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum PutOutcome {
    Ok {
        /// The new revision of the label.
        revision: u64,
    },
    /// The condition does not hold.
    Refused(CurrentRevision),
}

/// The result of a delete.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum DeleteOutcome {
    Ok(()),
    /// The condition does not hold, or there is no such label.
    Refused(CurrentRevision),
}

/// The present state of the label in a refusal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CurrentRevision {
    /// The present revision. The inner option is none for an absent label, the outer one if the refusal does not say it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "present")]
    pub revision: Option<Option<u64>>,
}

fn present<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Option<u64>>, D::Error> {
    Option::deserialize(from).map(Some)
}

#[derive(Debug, thiserror::Error)]
pub enum ParseHistoryError {
    #[error("the history cannot be read: {0}")]
    Io(#[from] std::io::Error),
    #[error("line {line} is not an operation: {source}")]
    Line {
        /// The line, counted from 1.
        line: usize,
        source: serde_json::Error,
    },
    /// An operation contradicts itself.
    #[error("line {line}: {what}")]
    Inconsistent {
        /// The line, counted from 1.
        line: usize,
        what: &'static str,
    },
}

/// Reads a history with one operation in each line. Empty lines are skipped.
pub fn read(from: impl BufRead) -> Result<Vec<ClientOperation>, ParseHistoryError> {
    let mut operations = Vec::new();
    for (index, text) in from.lines().enumerate() {
        let text = text?;
        if text.trim().is_empty() {
            continue;
        }
        let line = index + 1;
        let operation: ClientOperation =
            serde_json::from_str(&text).map_err(|source| ParseHistoryError::Line { line, source })?;
        check(&operation).map_err(|what| ParseHistoryError::Inconsistent { line, what })?;
        operations.push(operation);
    }
    Ok(operations)
}

/// Writes one operation as a line, without the line break.
pub fn line(operation: &ClientOperation) -> String {
    // Strings, numbers and named variants always serialize to JSON.
    serde_json::to_string(operation).unwrap_or_default()
}

fn check(operation: &ClientOperation) -> Result<(), &'static str> {
    if operation.returned.is_some_and(|returned| returned < operation.invoked) {
        return Err("it returned before it was invoked");
    }
    if operation.returned.is_some() != operation.result.is_some() {
        return Err("\"returned\" and \"result\" are both given, or both null");
    }
    match (&operation.op, &operation.result) {
        (_, None | Some(OpResponse::NothingDone))
        | (LabelOp::Put { .. }, Some(OpResponse::Put(_)))
        | (LabelOp::Delete { .. }, Some(OpResponse::Delete(_))) => Ok(()),
        (LabelOp::Get { .. }, Some(OpResponse::Get { value, revision })) => {
            let both = value.is_some() == revision.is_some();
            if both { Ok(()) } else { Err("a get answers a value and its revision, or neither") }
        }
        _ => Err("the result is of another kind of operation"),
    }
}

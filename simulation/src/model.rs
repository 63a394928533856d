//! The reference model of one label, written independently of the production code. It decides whether an answer is possible in a
//! state, and what the next state is.
//!
//! All labels of the realm share their revisions, so the next revision of a label is only known to be higher. After a write with an unknown
//! outcome the revision is unknown until an answer shows it.

use crate::history::{
    ClientOperation, CurrentRevision, DeleteOutcome, LabelOp, OpResponse, PutOutcome, WriteCondition,
};

/// The known state of one label.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct LabelModel {
    /// The number of its value. None if the label is absent.
    value: Option<u32>,
    /// Its revision, if an answer has shown it.
    revision: Option<u64>,
    /// The lowest possible present revision.
    floor: u64,
}

/// One operation on one label, with numbers for its values.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ModelStep {
    what: ModelOp,
    answer: Option<ModelResponse>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ModelOp {
    Put(u32, WriteCondition),
    Get,
    Delete(WriteCondition),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ModelResponse {
    /// A put wrote this revision.
    Wrote(u64),
    Deleted,
    Found(u32, u64),
    Missing,
    Refused(CurrentRevision),
}

impl ModelStep {
    /// Converts an operation. Returns none if it certainly did nothing. `number` gives equal values the same number.
    pub fn of(operation: &ClientOperation, number: &mut impl FnMut(&str) -> u32) -> Option<Self> {
        let what = match &operation.op {
            LabelOp::Put { value, condition, .. } => ModelOp::Put(number(value), *condition),
            LabelOp::Get { .. } => ModelOp::Get,
            LabelOp::Delete { condition, .. } => ModelOp::Delete(*condition),
        };
        let answer = match &operation.result {
            None => None,
            Some(OpResponse::NothingDone) => return None,
            Some(OpResponse::Put(PutOutcome::Ok { revision })) => Some(ModelResponse::Wrote(*revision)),
            Some(OpResponse::Delete(DeleteOutcome::Ok(()))) => Some(ModelResponse::Deleted),
            Some(
                OpResponse::Put(PutOutcome::Refused(present))
                | OpResponse::Delete(DeleteOutcome::Refused(present)),
            ) => Some(ModelResponse::Refused(*present)),
            Some(OpResponse::Get { value: Some(value), revision: Some(revision) }) => {
                Some(ModelResponse::Found(number(value), *revision))
            }
            Some(OpResponse::Get { .. }) => Some(ModelResponse::Missing),
        };
        // A read without an answer has no effect.
        (what != ModelOp::Get || answer.is_some()).then_some(Self { what, answer })
    }

    /// Whether the outcome is unknown.
    #[must_use]
    pub fn is_unknown(self) -> bool {
        self.answer.is_none()
    }

    /// The highest [`LabelModel::floor`] at which this step is still possible.
    #[must_use]
    pub fn deadline(self) -> u64 {
        match (self.what, self.answer) {
            (_, Some(ModelResponse::Wrote(revision))) => revision.saturating_sub(1),
            (
                _,
                Some(
                    ModelResponse::Found(_, revision)
                    | ModelResponse::Refused(CurrentRevision { revision: Some(Some(revision)) }),
                ),
            )
            | (ModelOp::Delete(WriteCondition::Revision(revision)), Some(ModelResponse::Deleted)) => revision,
            _ => u64::MAX,
        }
    }

    /// The revision that the label must have just before this step, according to its condition or answer.
    #[must_use]
    pub fn needs(self) -> Option<u64> {
        match (self.what, self.answer) {
            (_, Some(ModelResponse::Refused(CurrentRevision { revision: Some(reported) }))) => reported,
            (_, Some(ModelResponse::Refused(_))) => None,
            (
                ModelOp::Put(_, WriteCondition::Revision(revision))
                | ModelOp::Delete(WriteCondition::Revision(revision)),
                _,
            ) => Some(revision),
            _ => None,
        }
    }

    /// The value that this step writes.
    #[must_use]
    pub fn writes(self) -> Option<u32> {
        match self.what {
            ModelOp::Put(value, _) => Some(value),
            ModelOp::Get | ModelOp::Delete(_) => None,
        }
    }

    /// The revision and its value, if the answer shows both.
    #[must_use]
    pub fn tells(self) -> Option<(u64, u32)> {
        match (self.what, self.answer) {
            (ModelOp::Put(value, _), Some(ModelResponse::Wrote(revision)))
            | (_, Some(ModelResponse::Found(value, revision))) => Some((revision, value)),
            _ => None,
        }
    }

    /// Whether the next step can be possible directly after this one, whose outcome is unknown.
    #[must_use]
    pub fn makes_possible(self, next: Self) -> bool {
        LabelModel { value: self.writes(), revision: None, floor: 0 }.after(next).is_some()
    }
}

impl LabelModel {
    /// The lowest possible present revision.
    #[must_use]
    pub fn floor(self) -> u64 {
        self.floor
    }

    /// The state after a step. Returns none if its answer is impossible in this state. A step with an unknown outcome counts as done.
    #[must_use]
    pub fn after(self, step: ModelStep) -> Option<Self> {
        match (step.what, step.answer) {
            (ModelOp::Get, None) => Some(self),
            (ModelOp::Get, Some(ModelResponse::Found(value, revision))) => {
                (self.value == Some(value)).then(|| self.observe_revision(Some(revision))).flatten()
            }
            (ModelOp::Get, Some(ModelResponse::Missing)) => self.observe_revision(None),
            (
                ModelOp::Put(_, condition) | ModelOp::Delete(condition),
                Some(ModelResponse::Refused(present)),
            ) => {
                let now = match present.revision {
                    Some(reported) => self.observe_revision(reported)?,
                    None => self,
                };
                let deletes_nothing = matches!(step.what, ModelOp::Delete(_)) && now.value.is_none();
                (deletes_nothing || now.may_fail(condition)).then_some(now)
            }
            (ModelOp::Put(value, condition), Some(ModelResponse::Wrote(revision))) => {
                let above = self.meeting(condition)?.above();
                (revision >= above).then_some(Self {
                    value: Some(value),
                    revision: Some(revision),
                    floor: revision,
                })
            }
            (ModelOp::Put(value, condition), None) => {
                Some(Self { value: Some(value), revision: None, floor: self.meeting(condition)?.above() })
            }
            (ModelOp::Delete(condition), Some(ModelResponse::Deleted) | None) => {
                let there = self.meeting(condition)?;
                there.value?;
                Some(Self { value: None, revision: None, floor: there.above() })
            }
            _ => None,
        }
    }

    /// The lowest revision that a write may get now.
    fn above(self) -> u64 {
        self.floor.saturating_add(1)
    }

    /// Adds a revision from an answer. Returns none if the label cannot have it.
    fn observe_revision(self, revision: Option<u64>) -> Option<Self> {
        match (self.value, self.revision, revision) {
            (None, _, None) => Some(self),
            (Some(_), Some(known), Some(reported)) => (known == reported).then_some(self),
            (Some(_), None, Some(reported)) => {
                (reported >= self.floor).then_some(Self { revision: Some(reported), floor: reported, ..self })
            }
            _ => None,
        }
    }

    /// Adds what a fulfilled condition says about the label. Returns none if the condition cannot have been fulfilled.
    fn meeting(self, condition: WriteCondition) -> Option<Self> {
        match condition {
            WriteCondition::Always => Some(self),
            WriteCondition::Absent => self.value.is_none().then_some(self),
            WriteCondition::Revision(revision) => self.observe_revision(Some(revision)),
        }
    }

    /// Whether a condition can fail. The model does not remember that an unknown revision differs from the one in a failed condition.
    /// It only accepts more histories because of that.
    fn may_fail(self, condition: WriteCondition) -> bool {
        match condition {
            WriteCondition::Always => false,
            WriteCondition::Absent => self.value.is_some(),
            WriteCondition::Revision(revision) => self.value.is_none() || self.revision != Some(revision),
        }
    }
}

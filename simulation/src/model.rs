//! The reference model of one label, written independently of the production code. It decides whether an answer is possible in a
//! state, and what the next state is.
//!
//! All labels of the realm share their revisions, so the next revision of a label is only known to be higher. After a write with an unknown
//! outcome the revision is unknown until an answer shows it.

use crate::history::{Answer, Condition, Deleted, Op, Operation, Present, PutOutcome};

/// The known state of one label.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Known {
    /// The number of its value. None if the label is absent.
    value: Option<u32>,
    /// Its revision, if an answer has shown it.
    revision: Option<u64>,
    /// The lowest possible present revision.
    floor: u64,
}

/// One operation on one label, with numbers for its values.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Step {
    what: What,
    answer: Option<Reply>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum What {
    Put(u32, Condition),
    Get,
    Delete(Condition),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reply {
    /// A put wrote this revision.
    Wrote(u64),
    Deleted,
    Found(u32, u64),
    Missing,
    Refused(Present),
}

impl Step {
    /// Converts an operation. Returns none if it certainly did nothing. `number` gives equal values the same number.
    pub fn of(operation: &Operation, number: &mut impl FnMut(&str) -> u32) -> Option<Self> {
        let what = match &operation.op {
            Op::Put { value, condition, .. } => What::Put(number(value), *condition),
            Op::Get { .. } => What::Get,
            Op::Delete { condition, .. } => What::Delete(*condition),
        };
        let answer = match &operation.result {
            None => None,
            Some(Answer::NothingDone) => return None,
            Some(Answer::Put(PutOutcome::Ok { revision })) => Some(Reply::Wrote(*revision)),
            Some(Answer::Delete(Deleted::Ok(()))) => Some(Reply::Deleted),
            Some(Answer::Put(PutOutcome::Refused(present)) | Answer::Delete(Deleted::Refused(present))) => {
                Some(Reply::Refused(*present))
            }
            Some(Answer::Get { value: Some(value), revision: Some(revision) }) => {
                Some(Reply::Found(number(value), *revision))
            }
            Some(Answer::Get { .. }) => Some(Reply::Missing),
        };
        // A read without an answer has no effect.
        (what != What::Get || answer.is_some()).then_some(Self { what, answer })
    }

    /// Whether the outcome is unknown.
    #[must_use]
    pub fn is_unknown(self) -> bool {
        self.answer.is_none()
    }

    /// The highest [`Known::floor`] at which this step is still possible.
    #[must_use]
    pub fn deadline(self) -> u64 {
        match (self.what, self.answer) {
            (_, Some(Reply::Wrote(revision))) => revision.saturating_sub(1),
            (
                _,
                Some(Reply::Found(_, revision) | Reply::Refused(Present { revision: Some(Some(revision)) })),
            )
            | (What::Delete(Condition::Revision(revision)), Some(Reply::Deleted)) => revision,
            _ => u64::MAX,
        }
    }

    /// The revision that the label must have just before this step, according to its condition or answer.
    #[must_use]
    pub fn needs(self) -> Option<u64> {
        match (self.what, self.answer) {
            (_, Some(Reply::Refused(Present { revision: Some(told) }))) => told,
            (_, Some(Reply::Refused(_))) => None,
            (
                What::Put(_, Condition::Revision(revision)) | What::Delete(Condition::Revision(revision)),
                _,
            ) => Some(revision),
            _ => None,
        }
    }

    /// The value that this step writes.
    #[must_use]
    pub fn writes(self) -> Option<u32> {
        match self.what {
            What::Put(value, _) => Some(value),
            What::Get | What::Delete(_) => None,
        }
    }

    /// The revision and its value, if the answer shows both.
    #[must_use]
    pub fn tells(self) -> Option<(u64, u32)> {
        match (self.what, self.answer) {
            (What::Put(value, _), Some(Reply::Wrote(revision)))
            | (_, Some(Reply::Found(value, revision))) => Some((revision, value)),
            _ => None,
        }
    }

    /// Whether the next step can be possible directly after this one, whose outcome is unknown.
    #[must_use]
    pub fn makes_possible(self, next: Self) -> bool {
        Known { value: self.writes(), revision: None, floor: 0 }.after(next).is_some()
    }
}

impl Known {
    /// The lowest possible present revision.
    #[must_use]
    pub fn floor(self) -> u64 {
        self.floor
    }

    /// The state after a step. Returns none if its answer is impossible in this state. A step with an unknown outcome counts as done.
    #[must_use]
    pub fn after(self, step: Step) -> Option<Self> {
        match (step.what, step.answer) {
            (What::Get, None) => Some(self),
            (What::Get, Some(Reply::Found(value, revision))) => {
                (self.value == Some(value)).then(|| self.told(Some(revision))).flatten()
            }
            (What::Get, Some(Reply::Missing)) => self.told(None),
            (What::Put(_, condition) | What::Delete(condition), Some(Reply::Refused(present))) => {
                let now = match present.revision {
                    Some(told) => self.told(told)?,
                    None => self,
                };
                let deletes_nothing = matches!(step.what, What::Delete(_)) && now.value.is_none();
                (deletes_nothing || now.may_fail(condition)).then_some(now)
            }
            (What::Put(value, condition), Some(Reply::Wrote(revision))) => {
                let above = self.meeting(condition)?.above();
                (revision >= above).then_some(Self {
                    value: Some(value),
                    revision: Some(revision),
                    floor: revision,
                })
            }
            (What::Put(value, condition), None) => {
                Some(Self { value: Some(value), revision: None, floor: self.meeting(condition)?.above() })
            }
            (What::Delete(condition), Some(Reply::Deleted) | None) => {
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
    fn told(self, revision: Option<u64>) -> Option<Self> {
        match (self.value, self.revision, revision) {
            (None, _, None) => Some(self),
            (Some(_), Some(known), Some(told)) => (known == told).then_some(self),
            (Some(_), None, Some(told)) => {
                (told >= self.floor).then_some(Self { revision: Some(told), floor: told, ..self })
            }
            _ => None,
        }
    }

    /// Adds what a fulfilled condition says about the label. Returns none if the condition cannot have been fulfilled.
    fn meeting(self, condition: Condition) -> Option<Self> {
        match condition {
            Condition::Always => Some(self),
            Condition::Absent => self.value.is_none().then_some(self),
            Condition::Revision(revision) => self.told(Some(revision)),
        }
    }

    /// Whether a condition can fail. The model does not remember that an unknown revision differs from the one in a failed condition.
    /// It only accepts more histories because of that.
    fn may_fail(self, condition: Condition) -> bool {
        match condition {
            Condition::Always => false,
            Condition::Absent => self.value.is_some(),
            Condition::Revision(revision) => self.value.is_none() || self.revision != Some(revision),
        }
    }
}

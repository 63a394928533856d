//! Asks both sides about one input, and says when their verdicts are a finding.

use crate::input::{Fields, Input};
use crate::key::Key;
use serde_json::Value;
use std::fmt::Debug;

#[derive(Debug, PartialEq)]
pub(crate) enum Verdict {
    /// With what was read from the message.
    Accepted(Value),
    Refused(String),
    /// The library has stopped at a listed difference.
    Undecided,
}

impl<E: Debug> From<Result<Value, E>> for Verdict {
    fn from(result: Result<Value, E>) -> Self {
        result.map_or_else(|error| Self::Refused(format!("{error:?}")), Self::Accepted)
    }
}

pub(crate) struct Comparison {
    /// Whether a message has a signature.
    pub(crate) is_signed: bool,
    pub(crate) build: fn(Key, &[Vec<u8>; 2]) -> Fields,
    pub(crate) ours: fn(Key, &Fields) -> Verdict,
    pub(crate) theirs: fn(Key, &Fields) -> Verdict,
    /// The message without its listed differences, signed again. The library must accept that, so a difference hides no other fault.
    pub(crate) without_differences: fn(Key, &Fields) -> Option<Fields>,
}

impl Comparison {
    pub(crate) fn fuzz(&self, data: &[u8]) {
        let Some(input) = Input::parse(data) else { return };
        let built = (self.build)(input.key, &input.parts);
        let sent = input.apply_splices(built.clone());
        let ours @ Verdict::Accepted(_) = (self.ours)(input.key, &sent) else { return };
        let mut theirs = (self.theirs)(input.key, &sent);
        // A new signature would mend a message that was changed after its first one.
        if matches!(theirs, Verdict::Refused(_))
            && (!self.is_signed || sent == built)
            && let Some(plain) = (self.without_differences)(input.key, &sent)
        {
            theirs = (self.theirs)(input.key, &plain);
        }
        assert!(theirs == ours || theirs == Verdict::Undecided, "ours: {ours:?}, theirs: {theirs:?}");
    }
}

#[cfg(test)]
impl Comparison {
    fn verdicts(&self, input: &Input) -> (Verdict, Verdict) {
        let sent = input.apply_splices((self.build)(input.key, &input.parts));
        ((self.ours)(input.key, &sent), (self.theirs)(input.key, &sent))
    }

    /// What the target would say about the input if we accepted everything.
    fn finding(&self, input: &Input) -> Option<String> {
        let careless = Self { ours: |_, _| Verdict::Accepted(Value::Null), ..*self };
        let panic = std::panic::catch_unwind(|| careless.fuzz(&input.to_bytes())).err()?;
        panic.downcast_ref::<String>().cloned()
    }

    /// Both accept, and it would be a finding if we read something else.
    pub(crate) fn assert_accepted(&self, name: &str, input: &Input) {
        let (ours, theirs) = self.verdicts(input);
        assert!(matches!(ours, Verdict::Accepted(_)) && ours == theirs, "{name}: {ours:?}, {theirs:?}");
        assert!(self.finding(input).is_some(), "{name}");
    }

    /// Both refuse, and no listed difference would excuse us if we accepted.
    pub(crate) fn assert_refused(&self, name: &str, input: &Input) {
        let verdicts = self.verdicts(input);
        assert!(matches!(verdicts, (Verdict::Refused(_), Verdict::Refused(_))), "{name}: {verdicts:?}");
        let finding = self.finding(input);
        assert!(finding.is_some_and(|finding| finding.contains("theirs: Refused")), "{name} is excused");
    }

    /// Only we accept, and that is no finding.
    pub(crate) fn assert_listed(&self, name: &str, input: &Input) {
        let (ours, theirs) = self.verdicts(input);
        assert!(matches!(ours, Verdict::Accepted(_)) && ours != theirs, "{name}: {ours:?}, {theirs:?}");
        self.fuzz(&input.to_bytes());
    }
}

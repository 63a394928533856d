//! Security questions: the policy's list and settings, and the profile that a user registers.
//!
//! A profile holds each answer as an Argon2id hash with its own salt (RFC 9106). The whole profile is sealed under
//! the realm key, bound to the user's `objectGUID`, before it goes to the directory. Where the policy lets the
//! helpdesk see an answer, the profile has its text too, sealed again under a key for that purpose.

mod defaults;
mod hash;
mod user_defined;

pub use hash::{AnswerHash, HashCost, HashError};

use crate::authentication::secret::SecurityAnswer;
use crate::email::EmailAddress;
use crate::policy::workflow::QuestionCategory;
use crate::types::document;
use crate::types::ids::QuestionId;
use crate::types::language::Language;
use crate::types::sealed::Sealed;
use crate::types::translations::Translations;
use serde::{Deserialize, Serialize};

/// What a question of the list is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum QuestionKind {
    /// Everyone answers it.
    Mandatory,
    /// The user picks some of these.
    Optional,
    /// Every user answers it, but only the helpdesk asks it. Operators may see the answer.
    Helpdesk,
}

/// A question of the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SecurityQuestion {
    pub id: QuestionId,
    pub kind: QuestionKind,
    /// Its text; 1 to 300 characters.
    pub text: String,
    /// Its translations. It stays the same question: a user who answered it in one language may be asked it
    /// in another.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub texts: Translations,
}

impl SecurityQuestion {
    /// A question without translations.
    pub fn new(id: QuestionId, kind: QuestionKind, text: impl Into<String>) -> Self {
        Self { id, kind, text: text.into(), texts: Translations::default() }
    }

    /// The text for readers of a language.
    #[must_use]
    pub fn localize(&self, language: Option<&Language>) -> &str {
        self.texts.localize(&self.text, language)
    }

    /// Whether a text is this question in any of its languages.
    #[must_use]
    pub fn matches_text(&self, input: &str) -> bool {
        let input = passquorum_text::fold_case(input);
        std::iter::once(&self.text)
            .chain(self.texts.0.values())
            .any(|text| passquorum_text::fold_case(text) == input)
    }
}

/// The question list, and what a profile needs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QaPolicy {
    pub questions: Vec<SecurityQuestion>,
    /// How many optional questions a user picks.
    pub optional_to_register: u32,
    /// How many questions a user writes.
    pub user_defined_to_register: u32,
    /// Fewest characters of a question that a user writes.
    pub min_question_length: u32,
    /// Fewest characters of an answer.
    pub min_answer_length: u32,
    /// Refuse the same answer to two questions.
    pub reject_same_answer: bool,
    /// Refuse an answer that its question contains.
    pub reject_answer_in_question: bool,
    /// Keep the answers to mandatory questions, so that the helpdesk can see them or ask for some of their
    /// characters.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub keep_mandatory_answers: bool,
}

impl QaPolicy {
    /// The questions that everyone answers.
    pub fn required_questions(&self) -> impl Iterator<Item = &SecurityQuestion> {
        self.questions.iter().filter(|question| question.kind != QuestionKind::Optional)
    }

    /// The questions of one kind.
    pub fn questions_of_kind(&self, kind: QuestionKind) -> impl Iterator<Item = &SecurityQuestion> {
        self.questions.iter().filter(move |question| question.kind == kind)
    }

    /// The question of the list with this id.
    #[must_use]
    pub fn question(&self, id: QuestionId) -> Option<&SecurityQuestion> {
        self.questions.iter().find(|question| question.id == id)
    }

    /// The text to show for a profile's question. It is the list's current text, so it does not reveal when, or
    /// whether, the user answered. A question that was removed from the list uses the text stored in the profile.
    #[must_use]
    pub fn question_text<'a>(
        &'a self,
        question: &'a ProfileQuestion,
        language: Option<&Language>,
    ) -> &'a str {
        match question.origin {
            QuestionOrigin::Listed(id) => {
                self.question(id).map_or(&question.text, |listed| listed.localize(language))
            }
            QuestionOrigin::UserDefined => &question.text,
        }
    }

    /// How many questions of a kind a complete profile has.
    #[must_use]
    pub fn required_count(&self, category: QuestionCategory) -> usize {
        match category {
            QuestionCategory::Mandatory => self.questions_of_kind(QuestionKind::Mandatory).count(),
            QuestionCategory::Optional => self.optional_to_register as usize,
            QuestionCategory::Own => self.user_defined_to_register as usize,
        }
    }

    /// The kind of a profile's question; `None` if it is for the helpdesk, or was removed from the list.
    #[must_use]
    pub fn category_of(&self, origin: &QuestionOrigin) -> Option<QuestionCategory> {
        match origin {
            QuestionOrigin::UserDefined => Some(QuestionCategory::Own),
            QuestionOrigin::Listed(id) => match self.question(*id)?.kind {
                QuestionKind::Mandatory => Some(QuestionCategory::Mandatory),
                QuestionKind::Optional => Some(QuestionCategory::Optional),
                QuestionKind::Helpdesk => None,
            },
        }
    }

    /// Whether a question may prove a visitor's identity. If operators could see the answer, it does so only
    /// where the policy lets them see the answers to mandatory questions. A question that is or was for the
    /// helpdesk never does.
    #[must_use]
    pub fn is_for_self_service(&self, entry: &ProfileEntry) -> bool {
        match self.category_of(&entry.question.origin) {
            Some(QuestionCategory::Mandatory) => self.keep_mandatory_answers || entry.sealed_answer.is_none(),
            Some(QuestionCategory::Optional | QuestionCategory::Own) => entry.sealed_answer.is_none(),
            None => entry.sealed_answer.is_none() && !self.is_for_helpdesk(&entry.question.origin),
        }
    }

    fn is_for_helpdesk(&self, origin: &QuestionOrigin) -> bool {
        self.kind_of(origin) == Some(QuestionKind::Helpdesk)
    }

    /// The purpose of a profile's question, if it is on the list.
    #[must_use]
    pub fn kind_of(&self, origin: &QuestionOrigin) -> Option<QuestionKind> {
        match origin {
            QuestionOrigin::Listed(id) => self.question(*id).map(|question| question.kind),
            QuestionOrigin::UserDefined => None,
        }
    }

    /// Whether the answer itself is kept for the helpdesk, besides its hash.
    #[must_use]
    pub fn stores_answers(&self, kind: QuestionKind) -> bool {
        match kind {
            QuestionKind::Mandatory => self.keep_mandatory_answers,
            QuestionKind::Optional => false,
            QuestionKind::Helpdesk => true,
        }
    }

    /// Whether answers of any kind are kept for the helpdesk.
    pub(crate) fn stores_any_answers(&self) -> bool {
        self.keep_mandatory_answers || self.questions_of_kind(QuestionKind::Helpdesk).next().is_some()
    }

    /// How many answers a complete profile has.
    #[must_use]
    pub fn answers_to_register(&self) -> usize {
        let chosen = self.optional_to_register.saturating_add(self.user_defined_to_register);
        self.required_questions().count().saturating_add(chosen as usize)
    }
}

/// A question and answer as the user gives them at registration.
#[derive(Debug, Clone)]
pub struct NewAnswer {
    pub question: ProfileQuestion,
    pub answer: SecurityAnswer,
}

/// A question in a profile. The text is kept, so that a question removed from the list can still be asked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProfileQuestion {
    pub origin: QuestionOrigin,
    /// Its text when it was answered.
    pub text: String,
}

impl ProfileQuestion {
    /// Compares listed questions by id, and user-defined ones by text.
    fn is_same(&self, other: &Self) -> bool {
        self.origin == other.origin
            && (self.origin != QuestionOrigin::UserDefined
                || passquorum_text::eq_folded(&self.text, &other.text))
    }
}

/// The origin of a profile's question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuestionOrigin {
    /// The policy's list.
    Listed(QuestionId),
    /// The user wrote it.
    UserDefined,
}

/// A problem with the answers of a registration; `index` counts from 0 in the order given.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum QaProfileError {
    /// A mandatory question is not answered.
    #[error("The question \u{201c}{text}\u{201d} must be answered.")]
    MissingMandatory { text: String },
    /// The wrong number of optional questions.
    #[error("Choose {expected} of the optional questions.")]
    OptionalCount { expected: u32 },
    /// The wrong number of own questions.
    #[error("Write {expected} questions of your own.")]
    UserDefinedCount { expected: u32 },
    /// A question that the list does not have.
    #[error("Question {} is not on the list any more.", index + 1)]
    UnknownQuestion { index: usize },
    /// The same question twice.
    #[error("Question {} is answered twice.", index + 1)]
    RepeatedQuestion { index: usize },
    /// The user's own question is too short or too long.
    #[error("Your own question {} needs {min} to 300 characters.", index + 1)]
    QuestionLength { index: usize, min: u32 },
    /// The answer is too short.
    #[error("Answer {} needs at least {min} characters.", index + 1)]
    AnswerTooShort { index: usize, min: u32 },
    /// The same answer as another one.
    #[error("Answer {} is the same as another one.", index + 1)]
    SameAnswer { index: usize },
    /// The question contains the answer.
    #[error("Answer {} is part of its question.", index + 1)]
    AnswerInQuestion { index: usize },
}

impl QaPolicy {
    /// All problems of a registration.
    #[must_use]
    pub fn validate_answers(&self, answers: &[NewAnswer]) -> Vec<QaProfileError> {
        let mut problems = Vec::new();
        let answered = |id: QuestionId| {
            answers.iter().any(|new_answer| new_answer.question.origin == QuestionOrigin::Listed(id))
        };
        for question in self.required_questions().filter(|question| !answered(question.id)) {
            problems.push(QaProfileError::MissingMandatory { text: question.text.clone() });
        }
        let optional =
            self.questions_of_kind(QuestionKind::Optional).filter(|question| answered(question.id)).count();
        if optional != self.optional_to_register as usize {
            problems.push(QaProfileError::OptionalCount { expected: self.optional_to_register });
        }
        let user_defined = answers
            .iter()
            .filter(|new_answer| new_answer.question.origin == QuestionOrigin::UserDefined)
            .count();
        if user_defined != self.user_defined_to_register as usize {
            problems.push(QaProfileError::UserDefinedCount { expected: self.user_defined_to_register });
        }
        for (index, new_answer) in answers.iter().enumerate() {
            problems.extend(self.validate_answer(
                index,
                new_answer,
                answers.get(..index).unwrap_or_default(),
            ));
        }
        problems
    }

    fn validate_answer(
        &self,
        index: usize,
        new_answer: &NewAnswer,
        earlier: &[NewAnswer],
    ) -> Vec<QaProfileError> {
        let mut problems = Vec::new();
        let question = &new_answer.question;
        match &question.origin {
            QuestionOrigin::Listed(id) if !self.questions.iter().any(|listed| listed.id == *id) => {
                problems.push(QaProfileError::UnknownQuestion { index });
            }
            QuestionOrigin::UserDefined => {
                let length = question.text.trim().chars().count();
                if length < self.min_question_length as usize || length > 300 {
                    problems.push(QaProfileError::QuestionLength { index, min: self.min_question_length });
                }
            }
            QuestionOrigin::Listed(_) => {}
        }
        if earlier.iter().any(|other| other.question.is_same(question)) {
            problems.push(QaProfileError::RepeatedQuestion { index });
        }
        let answer = new_answer.answer.normalized();
        if answer.chars().map(letter_count).sum::<usize>() < self.min_answer_length as usize {
            problems.push(QaProfileError::AnswerTooShort { index, min: self.min_answer_length });
        }
        if self.reject_same_answer
            && earlier.iter().any(|other| other.answer.normalized().as_str() == answer.as_str())
        {
            problems.push(QaProfileError::SameAnswer { index });
        }
        if self.reject_answer_in_question
            && passquorum_text::fold_case(&question.text).contains(answer.as_str())
        {
            problems.push(QaProfileError::AnswerInQuestion { index });
        }
        problems
    }

    /// Whether a profile's questions satisfy this policy. This is all that can be checked without its
    /// answers.
    #[must_use]
    pub fn is_met_by(&self, profile: &QaProfile) -> bool {
        let optional = self
            .questions_of_kind(QuestionKind::Optional)
            .filter(|question| profile.has_question(question.id));
        let is_answered = |question: &SecurityQuestion| {
            let entry = profile.index_of(question.id).and_then(|index| profile.entries.get(index));
            entry.is_some_and(|entry| entry.sealed_answer.is_some() || !self.stores_answers(question.kind))
        };
        self.required_questions().all(is_answered)
            && optional.count() >= self.optional_to_register as usize
            && profile.user_defined_count() >= self.user_defined_to_register as usize
    }
}

/// A registered profile.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct QaProfile {
    /// Questions with their answers' hashes; empty if the user has registered only an address.
    pub entries: Vec<ProfileEntry>,
    /// The user's private email address, confirmed by a code. Codes that prove the user's identity can go
    /// there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub private_address: Option<EmailAddress>,
    /// Whether the address was confirmed after the user's first factor, so by more than the password.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_address_guarded: bool,
}

/// One question of a profile.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProfileEntry {
    pub question: ProfileQuestion,
    pub answer: AnswerHash,
    /// The answer itself, where the helpdesk may be shown it.
    #[serde(rename = "kept", default, skip_serializing_if = "Option::is_none")]
    pub sealed_answer: Option<Sealed>,
}

impl QaProfile {
    /// Hashes a registration; `salt` draws 16 fresh random bytes for each answer.
    pub fn from_answers(
        answers: Vec<NewAnswer>,
        cost: HashCost,
        mut salt: impl FnMut() -> [u8; 16],
    ) -> Result<Self, HashError> {
        let entries = answers.into_iter().map(|new_answer| {
            let answer = AnswerHash::new(&new_answer.answer, cost, salt())?;
            Ok(ProfileEntry { answer, question: new_answer.question, sealed_answer: None })
        });
        Ok(Self { entries: entries.collect::<Result<_, HashError>>()?, ..Self::default() })
    }

    /// Whether each of the answers to the entries at `indices` is right. All are checked, whatever the result
    /// of the others, so the time does not reveal which was wrong.
    pub fn verify(&self, indices: &[usize], answers: &[SecurityAnswer]) -> Result<Vec<bool>, HashError> {
        let check = |(index, answer): (&usize, &SecurityAnswer)| match self.entries.get(*index) {
            Some(entry) => entry.answer.verify(answer),
            None => Ok(false),
        };
        indices.iter().zip(answers).map(check).collect()
    }

    /// The index of the entry for a listed question.
    #[must_use]
    pub fn index_of(&self, id: QuestionId) -> Option<usize> {
        self.entries.iter().position(|entry| entry.question.origin == QuestionOrigin::Listed(id))
    }

    fn has_question(&self, id: QuestionId) -> bool {
        self.index_of(id).is_some()
    }

    fn user_defined_count(&self) -> usize {
        self.entries.iter().filter(|entry| entry.question.origin == QuestionOrigin::UserDefined).count()
    }
}

/// A kana, a Chinese character or a Hangul syllable says at least as much as two letters.
fn letter_count(character: char) -> usize {
    match u32::from(character) {
        0x3041..=0x30ff | 0x3400..=0x9fff | 0xac00..=0xd7a3 | 0xf900..=0xfaff | 0x20000..=0x3ffff => 2,
        _ => 1,
    }
}

#[cfg(test)]
mod tests;

//! The questions that a new policy starts with.

use super::{QaPolicy, QuestionKind, SecurityQuestion};
use crate::types::ids::QuestionId;

/// The sites' catalogues translate them, as long as they are not changed.
const DEFAULT_QUESTIONS: [(QuestionKind, &str); 6] = [
    (QuestionKind::Mandatory, "What was the name of your first school?"),
    (QuestionKind::Mandatory, "In which town did your parents meet?"),
    (QuestionKind::Optional, "What was the name of your first pet?"),
    (QuestionKind::Optional, "What was the first film you saw in a cinema?"),
    (QuestionKind::Optional, "What was your favourite toy as a child?"),
    (QuestionKind::Optional, "Which street did you live in when you were ten?"),
];

impl QaPolicy {
    /// A list of which a user answers three questions. Users cannot write their
    /// own: those are shown to anyone who types the user's name.
    #[must_use]
    pub fn with_default_questions(mut new_id: impl FnMut() -> QuestionId) -> Self {
        let question = |(kind, text)| SecurityQuestion::new(new_id(), kind, text);
        Self {
            questions: DEFAULT_QUESTIONS.into_iter().map(question).collect(),
            optional_to_register: 1,
            user_defined_to_register: 0,
            min_question_length: 10,
            min_answer_length: 3,
            reject_same_answer: true,
            reject_answer_in_question: true,
            keep_mandatory_answers: false,
        }
    }
}

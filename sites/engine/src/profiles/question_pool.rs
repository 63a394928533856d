//! Which of a user's security questions a step may ask.

use passquorum_domain::policy::qa::{QaPolicy, QaProfile};
use passquorum_domain::policy::workflow::{
    QuestionAuthentication, QuestionCategory, QuestionSelection, TooFewQuestions,
};

pub(crate) struct QuestionPool {
    /// Places in the profile. Never empty.
    pub(crate) indices: Vec<usize>,
    /// How many of them to draw. None means all.
    pub(crate) limit: Option<usize>,
}

impl QuestionPool {
    /// None if the user cannot pass the step.
    pub(crate) fn find(
        qa: &QaPolicy,
        settings: &QuestionAuthentication,
        profile: &QaProfile,
    ) -> Option<Self> {
        let limit = match &settings.selection {
            QuestionSelection::These(ids) => {
                let indices = ids.iter().map(|id| profile.index_of(*id)).collect::<Option<Vec<_>>>()?;
                // As below: at least one of the answers must be hidden from operators.
                let proves = indices
                    .iter()
                    .filter_map(|index| profile.entries.get(*index))
                    .any(|entry| qa.is_for_self_service(entry));
                return proves.then_some(Self { indices, limit: None });
            }
            QuestionSelection::All => None,
            QuestionSelection::Random(count) => Some(*count as usize),
        };
        let (proving, operator_visible): (Vec<_>, Vec<_>) = profile
            .entries
            .iter()
            .enumerate()
            .filter(|(_, entry)| asks_category(settings, qa.category_of(&entry.question.origin)))
            .partition(|(_, entry)| qa.is_for_self_service(entry));
        let is_enough = limit.is_none_or(|limit| proving.len() >= limit);
        if proving.is_empty() || (!is_enough && settings.too_few != TooFewQuestions::AskAll) {
            return None;
        }
        let limit = limit.filter(|_| is_enough);
        // Answers that operators could see prove nothing alone. A step that asks all questions still includes them:
        // otherwise a few answers would be enough. It leaves out those that the policy no longer lists, since they may
        // have been for the helpdesk only.
        let extra = operator_visible
            .into_iter()
            .filter(|(_, entry)| limit.is_none() && qa.category_of(&entry.question.origin).is_some());
        let mut indices: Vec<_> = proving.into_iter().chain(extra).map(|(index, _)| index).collect();
        indices.sort_unstable();
        Some(Self { indices, limit })
    }
}

pub(crate) fn asks_category(settings: &QuestionAuthentication, category: Option<QuestionCategory>) -> bool {
    settings.from.is_empty() || category.is_some_and(|category| settings.from.contains(&category))
}

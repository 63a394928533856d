//! Workflows that are exported from one policy and imported into another.
//!
//! Each policy has question ids of its own. So an exported workflow carries the words of the questions that it
//! names, and the import looks for them in the list of the new policy.

use crate::policy::ManagementPolicy;
use crate::policy::qa::{QaPolicy, QuestionKind};
use crate::policy::workflow::{Activity, AuthenticationMethod, QuestionSelection, Workflow, WorkflowKind};
use crate::types::ids::{QuestionId, WorkflowId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Workflows exported for another policy, possibly in another realm.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct BundledWorkflows {
    /// Has no duplicates.
    pub workflows: Vec<Workflow>,
    /// The questions that the workflows name by id.
    pub questions: Vec<BundledQuestion>,
}

/// A question's text in the policy that its workflow comes from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BundledQuestion {
    /// The id by which the workflow names it.
    pub id: QuestionId,
    /// The original text, without translations.
    pub text: String,
}

/// The texts of questions that workflows name and that the new policy does not have.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "its workflows ask for questions that are not on the list of this policy: {}; add them there with the same wording, then import the file again",
    join_quoted(.0)
)]
pub struct MissingQuestionsError(pub BTreeSet<String>);

fn join_quoted(texts: &BTreeSet<String>) -> String {
    texts.iter().map(|text| format!("“{text}”")).collect::<Vec<_>>().join(", ")
}

impl BundledQuestion {
    /// Finds this question in `list` by its text. Falls back to its id, since it may have been reworded.
    fn find_in(&self, list: &QaPolicy) -> Option<QuestionId> {
        let same_text = list.questions.iter().filter(|listed| listed.text == self.text);
        // If two questions have the same words, only the one that is not for the helpdesk can be asked here.
        let best =
            same_text.min_by_key(|listed| (listed.kind == QuestionKind::Helpdesk, listed.id != self.id));
        best.or_else(|| list.question(self.id)).map(|listed| listed.id)
    }
}

/// The ids of the questions that a workflow names explicitly.
fn question_ids_mut(workflow: &mut Workflow) -> impl Iterator<Item = &mut QuestionId> {
    let settings = workflow.activities.iter_mut().filter_map(|activity| match activity {
        Activity::AuthenticateWithQuestions(settings) => Some(settings),
        Activity::AuthenticationMethods(methods) => {
            methods.offered.iter_mut().find_map(|method| match method {
                AuthenticationMethod::Questions(settings) => Some(settings),
                _ => None,
            })
        }
        _ => None,
    });
    let lists = settings.filter_map(|settings| match &mut settings.selection {
        QuestionSelection::These(ids) => Some(ids),
        QuestionSelection::All | QuestionSelection::Random(_) => None,
    });
    lists.flatten()
}

impl Workflow {
    /// Whether both are the same workflow, maybe of two policies or realms. A policy has each built-in
    /// workflow once, whatever its id. Custom workflows are matched by id.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.kind == other.kind && (self.kind != WorkflowKind::Custom || self.id == other.id)
    }
}

impl ManagementPolicy {
    /// Exports the workflows with these ids.
    #[must_use]
    pub fn export_workflows(&self, ids: &BTreeSet<WorkflowId>) -> BundledWorkflows {
        let selected = self.workflows.iter().filter(|workflow| ids.contains(&workflow.id));
        let mut workflows: Vec<_> = selected.cloned().collect();
        let question_ids: BTreeSet<_> =
            workflows.iter_mut().flat_map(question_ids_mut).map(|id| *id).collect();
        let listed = self.qa.questions.iter().filter(|question| question_ids.contains(&question.id));
        let questions = listed.map(|listed| BundledQuestion { id: listed.id, text: listed.text.clone() });
        BundledWorkflows { questions: questions.collect(), workflows }
    }

    /// Returns the policy with these workflows imported. A workflow that exists already is replaced and keeps its id;
    /// the others are appended. Their questions are mapped to this policy's own.
    ///
    /// # Errors
    /// The policy lacks a question.
    pub fn with_workflows(&self, bundle: BundledWorkflows) -> Result<Self, MissingQuestionsError> {
        let BundledWorkflows { workflows, questions } = bundle;
        let mut policy = self.clone();
        let mut missing = BTreeSet::new();
        for mut workflow in workflows {
            for id in question_ids_mut(&mut workflow) {
                // The bundle may lack a question's text. Its id must then be on the list, as in any other change.
                let Some(question) = questions.iter().find(|question| question.id == *id) else { continue };
                match question.find_in(&self.qa) {
                    Some(local_id) => *id = local_id,
                    None => drop(missing.insert(question.text.clone())),
                }
            }
            match policy.workflows.iter_mut().find(|existing| existing.is_same(&workflow)) {
                Some(existing) => *existing = Workflow { id: existing.id, ..workflow },
                None => policy.workflows.push(workflow),
            }
        }
        if missing.is_empty() { Ok(policy) } else { Err(MissingQuestionsError(missing)) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fuzzing::tests::policy;
    use crate::policy::qa::SecurityQuestion;
    use crate::policy::workflow::{AuthenticationMethods, QuestionAuthentication};
    use crate::types::ids::ConnectionId;
    use uuid::Uuid;

    const TOWN: &str = "Which town were you born in?";
    const PET: &str = "What was your first pet called?";

    /// A policy with these questions, numbered from `first`.
    fn asking(first: u128, texts: &[&str]) -> ManagementPolicy {
        let mut policy = policy(ConnectionId(Uuid::from_u128(1)));
        let question = |(id, text): (u128, &&str)| {
            SecurityQuestion::new(QuestionId(Uuid::from_u128(id)), QuestionKind::Mandatory, *text)
        };
        policy.qa.questions = (first..).zip(texts).map(question).collect();
        policy
    }

    /// Exports the policy's first workflow, changed to ask these questions in two activities.
    fn leaving(mut policy: ManagementPolicy, indices: &[usize]) -> BundledWorkflows {
        let ids = indices.iter().map(|index| policy.qa.questions[*index].id).collect();
        let asks = QuestionAuthentication::with_selection(QuestionSelection::These(ids));
        let methods = AuthenticationMethods::any_of(vec![AuthenticationMethod::Questions(asks.clone())]);
        let workflow = &mut policy.workflows[0];
        workflow.activities =
            vec![Activity::AuthenticateWithQuestions(asks), Activity::AuthenticationMethods(methods)];
        let ids = [workflow.id].into();
        policy.export_workflows(&ids)
    }

    fn question_ids(policy: &ManagementPolicy) -> Vec<u128> {
        question_ids_mut(&mut policy.workflows[0].clone()).map(|id| id.0.as_u128()).collect()
    }

    #[test]
    fn individually_selected_questions_are_matched_by_text() {
        let bundle = leaving(asking(10, &[TOWN, "Not asked here", PET]), &[2, 0]);
        let texts: Vec<_> = bundle.questions.iter().map(|question| question.text.as_str()).collect();
        assert_eq!(texts, [TOWN, PET]);
        let taken = asking(50, &[PET, TOWN]).with_workflows(bundle.clone()).unwrap();
        assert_eq!(question_ids(&taken), [50, 51, 50, 51]);
        // The ids of another policy may be those of other questions here.
        let taken = asking(11, &[TOWN, PET]).with_workflows(bundle.clone()).unwrap();
        assert_eq!(question_ids(&taken), [12, 11, 12, 11]);
        // A question whose words were changed since is still the same one.
        let taken = asking(10, &["Where were you born?", "Not asked here", PET]).with_workflows(bundle);
        assert_eq!(question_ids(&taken.unwrap()), [12, 10, 12, 10]);
    }

    #[test]
    fn a_question_that_is_missing_is_named() {
        let bundle = leaving(asking(10, &[TOWN, PET]), &[0, 1]);
        let missing = asking(50, &[TOWN]).with_workflows(bundle).unwrap_err();
        assert_eq!(missing, MissingQuestionsError([PET.to_owned()].into()));
        assert!(missing.to_string().contains("“What was your first pet called?”; add them"), "{missing}");
    }

    #[test]
    fn text_match_skips_the_helpdesk_question() {
        let mut policy = asking(50, &[PET, PET]);
        policy.qa.questions[0].kind = QuestionKind::Helpdesk;
        let taken = policy.with_workflows(leaving(asking(10, &[PET]), &[0])).unwrap();
        assert_eq!(question_ids(&taken), [51, 51]);
    }
}

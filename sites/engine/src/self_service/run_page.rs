//! The page of a run with all texts in one language. Sites and programs show it without knowing the activities.

use super::outcome::EndPage;
use super::{CurrentStep, StepState};
use crate::activity;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts};

use crate::visitor::step_form::StepForm;
use passquorum_domain::policy::workflow::Activity;

use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub struct RunPage {
    pub bar: Vec<ProgressSegment>,
    pub at: PageContent,
}

#[derive(Serialize, Deserialize)]
pub enum PageContent {
    Step {
        form: StepForm,
        /// The errors in the last form.
        problems: FieldErrors,
        /// The CSRF token of the form.
        csrf: String,
        /// Set if the step proves who the user is.
        #[serde(default)]
        proof: Option<ProofKind>,
    },
    End(EndPage),
}

/// Decides which ways out a page offers to a user who cannot pass it.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ProofKind {
    Passcode,
    Other,
}

impl ProofKind {
    pub fn of(activity: &Activity) -> Option<Self> {
        match activity {
            Activity::AuthenticateWithPasscode(_) => Some(Self::Passcode),
            // Its page asks for the present password.
            Activity::ChangePassword(_) => Some(Self::Other),
            other => other.authenticates().then_some(Self::Other),
        }
    }
}

/// One part of the progress bar.
#[derive(Serialize, Deserialize)]
pub struct ProgressSegment {
    pub label: String,
    pub is_done: bool,
    pub is_here: bool,
}

/// The progress bar for these activities. `here` is 0 at the page that asks for the name.
pub fn bar(plan: &[Activity], here: usize, texts: &Texts) -> Vec<ProgressSegment> {
    let end = |MessageKey(key)| std::iter::once(Some(texts.text(key)));
    let steps = plan.iter().map(|activity| activity::part(activity).map(|part| texts.text(part.0)));
    let part = |(position, label): (usize, Option<String>)| {
        Some(ProgressSegment { label: label?, is_done: position < here, is_here: position == here })
    };
    end(MessageKey("part-who"))
        .chain(steps)
        .chain(end(MessageKey("part-done")))
        .enumerate()
        .filter_map(part)
        .collect()
}

impl CurrentStep {
    /// Returns the page with its texts.
    pub fn in_words(self, texts: &Texts) -> Result<RunPage, AppError> {
        let Self { run, step } = self;
        let end = run.activities.len().saturating_add(1);
        Ok(match step {
            StepState::Localized(page) => serde_json::from_str(&page).map_err(AppError::internal)?,
            StepState::Open { view, csrf } => RunPage {
                bar: bar(&run.activities, run.position.saturating_add(1).min(end), texts),
                at: PageContent::Step {
                    form: activity::form(view, texts),
                    problems: FieldErrors::default(),
                    csrf,
                    proof: run.activities.get(run.position).and_then(ProofKind::of),
                },
            },
            StepState::Ended(ending) => RunPage {
                bar: bar(&run.activities, end, texts),
                at: PageContent::End(EndPage::of(&run, ending, texts)),
            },
        })
    }
}

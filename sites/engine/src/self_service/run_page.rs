//! The page of a run with all texts in one language. Sites and programs show it without knowing the activities.

use super::outcome::EndPage;
use super::{CurrentStep, RunSummary};
use crate::activity;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts};

use crate::visitor::step_form::StepForm;
use crate::visitor::variant_index::VariantIndex;
use passquorum_domain::policy::workflow::Activity;

use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub struct RunPage {
    pub bar: Vec<ProgressSegment>,
    #[serde(rename = "at")]
    pub content: PageContent,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_left: Option<TimeLeft>,
}

/// How long the user may stay on a page.
#[derive(Serialize, Deserialize)]
pub struct TimeLeft {
    /// Rounded, so that the page does not show how long the search for a name took.
    pub minutes: u64,
    /// Whether the page's idle timeout comes before the end of the whole task.
    pub can_extend: bool,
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
    pub fn for_activity(activity: &Activity) -> Option<Self> {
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
    #[serde(rename = "is_here")]
    pub is_current: bool,
}

/// The progress bar for these activities. `current` is 0 at the page that asks for the name.
pub fn progress_bar(activities: &[Activity], current: usize, texts: &Texts) -> Vec<ProgressSegment> {
    let fixed_label = |MessageKey(key)| std::iter::once(Some(texts.text(key)));
    // A password that comes first is on the page of the name.
    let begins_with_password = matches!(activities.first(), Some(Activity::AuthenticateWithPassword(_)));
    let current = if begins_with_password && current == 1 { 0 } else { current };
    let steps = activities.iter().enumerate().map(|(index, activity)| {
        let label = activity::progress_label(activity).filter(|_| index > 0 || !begins_with_password);
        label.map(|key| texts.text(key.0))
    });
    let segment = |(position, label): (usize, Option<String>)| {
        Some(ProgressSegment { label: label?, is_done: position < current, is_current: position == current })
    };
    fixed_label(MessageKey("part-who"))
        .chain(steps)
        .chain(fixed_label(MessageKey("part-done")))
        .enumerate()
        .filter_map(segment)
        .collect()
}

impl CurrentStep {
    pub(super) fn new(run: RunSummary, page: &RunPage) -> Result<Self, AppError> {
        Ok(Self {
            run: RunSummary { activities: Vec::new(), ..run },
            variant: VariantIndex,
            page: serde_json::to_string(page).map_err(AppError::internal)?,
        })
    }

    pub fn into_page(self) -> Result<RunPage, AppError> {
        serde_json::from_slice(self.page.as_bytes()).map_err(AppError::internal)
    }
}

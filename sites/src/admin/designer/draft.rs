//! A workflow that is being edited. It exists only in the form: every button press sends all of it, and nothing is
//! stored until it is saved.

use super::{activity_inputs, hooks};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::EditInput;
use crate::admin::form::translations::TranslationLanguages;
use crate::admin::form::{custom_activity, translations};
use passquorum_domain::config::ConfigProblem;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::workflow::{Activity, CustomActivity, Workflow, WorkflowConfigError};
use passquorum_sites_engine::activity;
use uuid::Uuid;

/// A workflow as the form holds it.
pub struct WorkflowDraft {
    pub workflow: Workflow,
    /// What each of its activities was before it was edited, in their order.
    pub origins: Vec<ActivityOrigin>,
}

impl WorkflowDraft {
    /// The draft of a stored workflow, before any edit.
    pub fn from_stored(workflow: Workflow) -> Self {
        let origins = workflow.activities.iter().map(ActivityOrigin::from_stored).collect();
        Self { workflow, origins }
    }

    /// The draft of a new workflow: empty, or a copy of another one.
    pub(super) fn from_unsaved(workflow: Workflow) -> Self {
        let origins = workflow.activities.iter().map(ActivityOrigin::from_unsaved).collect();
        Self { workflow, origins }
    }

    /// Adds an activity at this index, or at the end.
    pub fn add(&mut self, activity: Activity, position: Option<usize>) -> ButtonEffect {
        let count = self.workflow.activities.len();
        let index = position.unwrap_or(count).min(count);
        let label = activity::label(&activity);
        let origin = ActivityOrigin::from_unsaved(&activity);
        self.insert(index, activity, origin);
        let message = format!("Added “{label}” at position {} of {}.", index + 1, count + 1);
        ButtonEffect { index: Some(index), message }
    }

    fn insert(&mut self, index: usize, activity: Activity, origin: ActivityOrigin) {
        self.workflow.activities.insert(index, activity);
        self.origins.insert(index, origin);
    }

    fn remove(&mut self, index: usize) -> (Activity, ActivityOrigin) {
        (self.workflow.activities.remove(index), self.origins.remove(index))
    }
}

/// The button that an administrator pressed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DesignerAction {
    /// Show the page again without a change.
    Show,
    /// Add the activity with this key at this index, or at the end.
    Add(&'static str, Option<usize>),
    /// Add a copy of the custom activity with this digest.
    Copy(Uuid, Option<usize>),
    /// Put an activity in another place.
    Move { from: usize, to: usize },
    /// Take an activity out.
    Remove(usize),
    /// Save the workflow.
    Save,
    /// Preview one of its pages. Page 0 asks for the user name.
    Preview(usize),
    /// Start a dry run for a test user.
    DryRun,
}

impl DesignerAction {
    fn parse_add(key: &str, index: Option<usize>) -> Option<Self> {
        let built_in = activity::from_key(key).map(|blank| Self::Add(activity::key(&blank), index));
        built_in.or_else(|| key.parse().ok().map(|digest| Self::Copy(digest, index)))
    }

    /// Reads a button's value, such as `add.reset`, `add.reset.0` or `move.2.1`.
    pub fn parse(value: &str) -> Option<Self> {
        let mut parts = value.split('.');
        let verb = parts.next()?;
        let rest: Vec<&str> = parts.collect();
        let index_at = |index: usize| rest.get(index).and_then(|part| part.parse().ok());
        Some(match (verb, rest.as_slice()) {
            ("" | "show", []) => Self::Show,
            ("add", [key]) => Self::parse_add(key, None)?,
            ("add", [key, _]) => Self::parse_add(key, Some(index_at(1)?))?,
            ("move", [_, _]) => Self::Move { from: index_at(0)?, to: index_at(1)? },
            ("remove", [_]) => Self::Remove(index_at(0)?),
            ("save", []) => Self::Save,
            ("preview", [_]) => Self::Preview(index_at(0)?),
            ("try", []) => Self::DryRun,
            _ => return None,
        })
    }
}

/// The effect of a button press on the list of activities.
pub struct ButtonEffect {
    /// The new index of the affected activity.
    pub index: Option<usize>,
    /// The message for the administrator.
    pub message: String,
}

/// Applies a button press to the list of activities. Returns `None` if the list does not change.
pub fn apply_action(draft: &mut WorkflowDraft, action: DesignerAction) -> Option<ButtonEffect> {
    let count = draft.workflow.activities.len();
    match action {
        DesignerAction::Add(key, index) => Some(draft.add(activity::from_key(key)?, index)),
        DesignerAction::Move { from, to } if from < count && to < count && from != to => {
            let (moved, origin) = draft.remove(from);
            let message = format!("Moved “{}” to position {} of {count}.", activity::label(&moved), to + 1);
            draft.insert(to, moved, origin);
            Some(ButtonEffect { index: Some(to), message })
        }
        DesignerAction::Remove(index) if index < count => {
            let (removed, _) = draft.remove(index);
            Some(ButtonEffect {
                index: None, message: format!("Removed “{}”.", activity::label(&removed))
            })
        }
        _ => None,
    }
}

/// The name prefix of an activity's inputs.
pub(super) fn input_prefix(index: usize) -> String {
    format!("a.{index}")
}

/// The inputs for the workflow as a whole.
pub(super) fn general_inputs(workflow: &Workflow, languages: &TranslationLanguages) -> Vec<EditInput> {
    let mut inputs = vec![EditInput::line(
        "name",
        "Name",
        "The name that users see. 1 to 100 characters.",
        workflow.display_name(),
    )];
    inputs.extend(languages.line_inputs("names", "Name", &workflow.names));
    let description_hint = "Tells users what the workflow does.";
    let description = Workflow::current_wording(&workflow.description);
    inputs.push(EditInput::line("description", "Description", description_hint, description));
    inputs.extend(languages.line_inputs("descriptions", "Description", &workflow.descriptions));
    let enabled_hint = "If this is off, no user can start the workflow.";
    inputs.push(EditInput::checkbox("enabled", "Offered to users", enabled_hint, workflow.enabled));
    inputs.push(EditInput::checkbox(
        "hidden",
        "Hide it on the start page",
        "Users who have its URL can still start it.",
        workflow.hidden,
    ));
    let selected = RECIPIENT_OPTIONS.iter().find(|(_, notices, _)| *notices == workflow.notices);
    let options = RECIPIENT_OPTIONS.map(|(key, _, label)| (key, label));
    inputs.push(EditInput::choice(
        "notices",
        "Email when it ends",
        "Overrides the policy's notification settings for this workflow.",
        selected.map_or("", |(key, ..)| key),
        &options,
    ));
    inputs
}

const fn recipients(user: bool, administrators: bool) -> Option<NoticeRecipients> {
    Some(NoticeRecipients { user, administrators })
}

/// The options for who gets an email when a workflow ends.
const RECIPIENT_OPTIONS: [(&str, Option<NoticeRecipients>, &str); 5] = [
    ("", None, "As set in the policy"),
    ("user", recipients(true, false), "The user"),
    ("administrators", recipients(false, true), "The administrators"),
    ("both", recipients(true, true), "The user and the administrators"),
    ("nobody", recipients(false, false), "Nobody"),
];

/// Reads the workflow from the form. It keeps the id and kind of `base`.
pub(super) fn read(fields: &mut FormReader, base: &Workflow) -> WorkflowDraft {
    let mut activities = Vec::new();
    let mut origins = Vec::new();
    while let Some(blank) =
        activity::from_key(fields.raw(&format!("{}.kind", input_prefix(activities.len()))))
    {
        let prefix = input_prefix(activities.len());
        let mut activity = activity_inputs::read(fields, &prefix, blank);
        hooks::read(fields, &prefix, &mut activity);
        activities.push(activity);
        origins.push(ActivityOrigin::read(fields, &prefix));
    }
    // A built-in text that was not edited keeps its stored wording.
    let name = fields.text("name");
    let description = fields.text("description");
    let keeps_description = description == Workflow::current_wording(&base.description);
    let workflow = Workflow {
        id: base.id,
        kind: base.kind,
        name: if name == base.display_name() { base.name.clone() } else { name },
        names: translations::read(fields, "names"),
        description: if keeps_description { base.description.clone() } else { description },
        descriptions: translations::read(fields, "descriptions"),
        enabled: fields.is_checked("enabled"),
        hidden: fields.is_checked("hidden"),
        notices: read_notices(fields),
        activities,
    };
    WorkflowDraft { workflow, origins }
}

fn read_notices(fields: &mut FormReader) -> Option<NoticeRecipients> {
    let value = fields.raw("notices").to_owned();
    RECIPIENT_OPTIONS.iter().find(|(key, ..)| *key == value).and_then(|(_, notices, _)| *notices)
}

/// The problems of the list of activities, each mapped to its activity or to one of that activity's inputs.
pub(super) fn validate(workflow: &Workflow) -> Vec<ConfigProblem> {
    let field_name =
        |number: &usize, input: &str| format!("{}{input}", input_prefix(number.saturating_sub(1)));
    let field = |problem: &WorkflowConfigError| match problem {
        WorkflowConfigError::Empty | WorkflowConfigError::NoAction => String::new(),
        WorkflowConfigError::ActsUnauthenticated(number)
        | WorkflowConfigError::NeedsPassword(number)
        | WorkflowConfigError::RestartsNothing(number) => field_name(number, ""),
        WorkflowConfigError::Unattainable(number) => field_name(number, ".needs.methods"),
        WorkflowConfigError::NothingToRegister(number) => field_name(number, ".least"),
        WorkflowConfigError::AgreementLength(number) => field_name(number, ".text"),
        WorkflowConfigError::CaptchaBounds(number) => field_name(number, ".difficulty"),
        WorkflowConfigError::NoChoice(number) => field_name(number, ".place.questions"),
        WorkflowConfigError::MailCodeBounds(number) => field_name(number, ".digits"),
        WorkflowConfigError::NothingToTurnOff(number) => field_name(number, ".offered.password"),
        WorkflowConfigError::AsksNothing(number) => field_name(number, ".ask"),
        WorkflowConfigError::InvalidHooks(number) => field_name(number, ".around.script"),
        WorkflowConfigError::Custom(number, problem) => {
            field_name(number, &custom_activity::input_name(&problem.field_path()))
        }
    };
    let problems = workflow.problems();
    problems
        .iter()
        .map(|problem| ConfigProblem { field: field(problem), message: problem.to_string() })
        .collect()
}

/// Maps the configuration's problems with this workflow to the form's inputs. Skips those that [`validate`] reports.
pub(super) fn locate_problems(found: Vec<ConfigProblem>, index: usize) -> Vec<ConfigProblem> {
    let workflow_path = format!(".workflows[{index}].");
    let input = |problem: ConfigProblem| {
        let Some((_, path)) = problem.field.split_once(&workflow_path) else { return Some(problem) };
        if path == "activities" {
            return None;
        }
        let activity_path = path.strip_prefix("activities[").and_then(|rest| rest.split_once("]."));
        let field = match activity_path {
            None if path.starts_with("activities[") => {
                path.replace("activities[", "a.").trim_end_matches(']').to_owned()
            }
            Some((index, "from")) => format!("a.{index}.from.mandatory"),
            Some((index, input)) => format!("a.{index}.{}", custom_activity::input_name(input)),
            None => path.to_owned(),
        };
        Some(ConfigProblem { field, ..problem })
    };
    found.into_iter().filter_map(input).collect()
}

pub(super) const ONLY_HERE: &str = "here";

/// What an activity of a draft was before it was edited.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ActivityOrigin {
    /// The digest of a custom activity. `None` for a built-in activity or a custom one that is still empty.
    pub(super) digest: Option<Uuid>,
    /// Whether an edit is for this workflow alone.
    pub(super) only_here: bool,
}

impl ActivityOrigin {
    /// The origin of an activity that has not been edited yet.
    pub(super) fn from_stored(activity: &Activity) -> Self {
        let digest = match activity {
            Activity::Custom(custom) if **custom != CustomActivity::default() => Some(custom.digest()),
            _ => None,
        };
        Self { digest, only_here: false }
    }

    /// The origin of an unsaved activity. It may be a copy, and adapting a copy must not change the original.
    pub fn from_unsaved(activity: &Activity) -> Self {
        Self { only_here: true, ..Self::from_stored(activity) }
    }

    /// Reads the origin from the form.
    pub(super) fn read(fields: &FormReader, prefix: &str) -> Self {
        let digest = fields.raw(&format!("{prefix}.was")).parse().ok();
        Self { digest, only_here: fields.raw(&format!("{prefix}.for")) == ONLY_HERE }
    }
}

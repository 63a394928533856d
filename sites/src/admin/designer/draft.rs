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
    pub fn of(workflow: Workflow) -> Self {
        let origins = workflow.activities.iter().map(ActivityOrigin::of).collect();
        Self { workflow, origins }
    }

    /// The draft of a new workflow: empty, or a copy of another one.
    pub(super) fn unsaved(workflow: Workflow) -> Self {
        let origins = workflow.activities.iter().map(ActivityOrigin::unsaved).collect();
        Self { workflow, origins }
    }

    /// Adds an activity at this index, or at the end.
    pub fn add(&mut self, activity: Activity, place: Option<usize>) -> ButtonEffect {
        let last = self.workflow.activities.len();
        let at = place.unwrap_or(last).min(last);
        let label = activity::label(&activity);
        let origin = ActivityOrigin::unsaved(&activity);
        self.put(at, activity, origin);
        let told = format!("Added “{label}” at position {} of {}.", at + 1, last + 1);
        ButtonEffect { at: Some(at), told }
    }

    fn put(&mut self, place: usize, activity: Activity, origin: ActivityOrigin) {
        self.workflow.activities.insert(place, activity);
        self.origins.insert(place, origin);
    }

    fn take(&mut self, place: usize) -> (Activity, ActivityOrigin) {
        (self.workflow.activities.remove(place), self.origins.remove(place))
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
    fn adding(what: &str, place: Option<usize>) -> Option<Self> {
        let built_in = activity::blank(what).map(|blank| Self::Add(activity::key(&blank), place));
        built_in.or_else(|| what.parse().ok().map(|digest| Self::Copy(digest, place)))
    }

    /// Reads a button's value, such as `add.reset`, `add.reset.0` or `move.2.1`.
    pub fn parse(value: &str) -> Option<Self> {
        let mut parts = value.split('.');
        let verb = parts.next()?;
        let rest: Vec<&str> = parts.collect();
        let place = |index: usize| rest.get(index).and_then(|part| part.parse().ok());
        Some(match (verb, rest.as_slice()) {
            ("" | "show", []) => Self::Show,
            ("add", [what]) => Self::adding(what, None)?,
            ("add", [what, _]) => Self::adding(what, Some(place(1)?))?,
            ("move", [_, _]) => Self::Move { from: place(0)?, to: place(1)? },
            ("remove", [_]) => Self::Remove(place(0)?),
            ("save", []) => Self::Save,
            ("preview", [_]) => Self::Preview(place(0)?),
            ("try", []) => Self::DryRun,
            _ => return None,
        })
    }
}

/// The effect of a button press on the list of activities.
pub struct ButtonEffect {
    /// The new index of the affected activity.
    pub at: Option<usize>,
    /// The message for the administrator.
    pub told: String,
}

/// Applies a button press to the list of activities. Returns `None` if the list does not change.
pub fn carry_out(draft: &mut WorkflowDraft, press: DesignerAction) -> Option<ButtonEffect> {
    let last = draft.workflow.activities.len();
    match press {
        DesignerAction::Add(key, place) => Some(draft.add(activity::blank(key)?, place)),
        DesignerAction::Move { from, to } if from < last && to < last && from != to => {
            let (moved, origin) = draft.take(from);
            let told = format!("Moved “{}” to position {} of {last}.", activity::label(&moved), to + 1);
            draft.put(to, moved, origin);
            Some(ButtonEffect { at: Some(to), told })
        }
        DesignerAction::Remove(place) if place < last => {
            let (removed, _) = draft.take(place);
            Some(ButtonEffect { at: None, told: format!("Removed “{}”.", activity::label(&removed)) })
        }
        _ => None,
    }
}

/// The name prefix of an activity's inputs.
pub(super) fn prefix(place: usize) -> String {
    format!("a.{place}")
}

/// The inputs for the workflow as a whole.
pub(super) fn about(workflow: &Workflow, languages: &TranslationLanguages) -> Vec<EditInput> {
    let mut inputs = vec![EditInput::line(
        "name",
        "Name",
        "The name that users see. 1 to 100 characters.",
        &workflow.name,
    )];
    inputs.extend(languages.lines("names", "Name", &workflow.names));
    let about = "Tells users what the workflow does.";
    inputs.push(EditInput::line("description", "Description", about, &workflow.description));
    inputs.extend(languages.lines("descriptions", "Description", &workflow.descriptions));
    let offered = "Otherwise no user can start it.";
    inputs.push(EditInput::check("enabled", "Offered to users", offered, workflow.enabled));
    inputs.push(EditInput::check(
        "hidden",
        "Hide it on the start page",
        "Users who have its URL can still start it.",
        workflow.hidden,
    ));
    let told = RECIPIENT_OPTIONS.iter().find(|(_, notices, _)| *notices == workflow.notices);
    let options = RECIPIENT_OPTIONS.map(|(key, _, label)| (key, label));
    inputs.push(EditInput::choice(
        "notices",
        "Email when it ends",
        "Replaces the setting of the policy.",
        told.map_or("", |(key, ..)| key),
        &options,
    ));
    inputs
}

const fn to(user: bool, administrators: bool) -> Option<NoticeRecipients> {
    Some(NoticeRecipients { user, administrators })
}

/// The options for who gets a mail when a workflow ends.
const RECIPIENT_OPTIONS: [(&str, Option<NoticeRecipients>, &str); 5] = [
    ("", None, "As set in the policy"),
    ("user", to(true, false), "The user"),
    ("administrators", to(false, true), "The administrators"),
    ("both", to(true, true), "The user and the administrators"),
    ("nobody", to(false, false), "Nobody"),
];

/// Reads the workflow from the form. It keeps the id and kind of `base`.
pub(super) fn read(fields: &mut FormReader, base: &Workflow) -> WorkflowDraft {
    let mut activities = Vec::new();
    let mut origins = Vec::new();
    while let Some(blank) = activity::blank(fields.raw(&format!("{}.kind", prefix(activities.len())))) {
        let at = prefix(activities.len());
        let mut activity = activity_inputs::read(fields, &at, blank);
        hooks::read(fields, &at, &mut activity);
        activities.push(activity);
        origins.push(ActivityOrigin::read(fields, &at));
    }
    let workflow = Workflow {
        id: base.id,
        kind: base.kind,
        name: fields.text("name"),
        names: translations::read(fields, "names"),
        description: fields.text("description"),
        descriptions: translations::read(fields, "descriptions"),
        enabled: fields.is_checked("enabled"),
        hidden: fields.is_checked("hidden"),
        notices: read_notices(fields),
        activities,
    };
    WorkflowDraft { workflow, origins }
}

fn read_notices(fields: &mut FormReader) -> Option<NoticeRecipients> {
    let sent = fields.raw("notices").to_owned();
    RECIPIENT_OPTIONS.iter().find(|(key, ..)| *key == sent).and_then(|(_, notices, _)| *notices)
}

/// The problems of the list of activities, each mapped to its activity or to one of that activity's inputs.
pub(super) fn problems(workflow: &Workflow) -> Vec<ConfigProblem> {
    let of = |place: &usize, input: &str| format!("{}{input}", prefix(place.saturating_sub(1)));
    let field = |problem: &WorkflowConfigError| match problem {
        WorkflowConfigError::Empty | WorkflowConfigError::NoAction => String::new(),
        WorkflowConfigError::ActsUnauthenticated(place)
        | WorkflowConfigError::NeedsPassword(place)
        | WorkflowConfigError::RestartsNothing(place) => of(place, ""),
        WorkflowConfigError::Unattainable(place) => of(place, ".needs.methods"),
        WorkflowConfigError::NothingToRegister(place) => of(place, ".least"),
        WorkflowConfigError::AgreementLength(place) => of(place, ".text"),
        WorkflowConfigError::CaptchaBounds(place) => of(place, ".difficulty"),
        WorkflowConfigError::NoChoice(place) => of(place, ".place.questions"),
        WorkflowConfigError::MailCodeBounds(place) => of(place, ".digits"),
        WorkflowConfigError::NothingToTurnOff(place) => of(place, ".offered.password"),
        WorkflowConfigError::AsksNothing(place) => of(place, ".ask"),
        WorkflowConfigError::InvalidHooks(place) => of(place, ".around.script"),
        WorkflowConfigError::Custom(place, problem) => {
            of(place, &custom_activity::input_at(&problem.field()))
        }
    };
    let problems = workflow.problems();
    problems
        .iter()
        .map(|problem| ConfigProblem { field: field(problem), message: problem.to_string() })
        .collect()
}

/// Maps the configuration's problems with this workflow to the form's inputs. Skips those that [`problems`] reports.
pub(super) fn located(found: Vec<ConfigProblem>, place: usize) -> Vec<ConfigProblem> {
    let own = format!(".workflows[{place}].");
    let input = |problem: ConfigProblem| {
        let Some((_, path)) = problem.field.split_once(&own) else { return Some(problem) };
        if path == "activities" {
            return None;
        }
        let of_activity = path.strip_prefix("activities[").and_then(|rest| rest.split_once("]."));
        let field = match of_activity {
            None if path.starts_with("activities[") => {
                path.replace("activities[", "a.").trim_end_matches(']').to_owned()
            }
            Some((place, "from")) => format!("a.{place}.from.mandatory"),
            Some((place, input)) => format!("a.{place}.{}", custom_activity::input_at(input)),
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
    pub(super) was: Option<Uuid>,
    /// Whether an edit is for this workflow alone.
    pub(super) only_here: bool,
}

impl ActivityOrigin {
    /// The origin of an activity that has not been edited yet.
    pub(super) fn of(activity: &Activity) -> Self {
        let was = match activity {
            Activity::Custom(custom) if **custom != CustomActivity::default() => Some(custom.digest()),
            _ => None,
        };
        Self { was, only_here: false }
    }

    /// The origin of an unsaved activity. It may be a copy, and adapting a copy must not change the original.
    pub fn unsaved(activity: &Activity) -> Self {
        Self { only_here: true, ..Self::of(activity) }
    }

    /// Reads the origin from the form.
    pub(super) fn read(fields: &FormReader, at: &str) -> Self {
        let was = fields.raw(&format!("{at}.was")).parse().ok();
        Self { was, only_here: fields.raw(&format!("{at}.for")) == ONLY_HERE }
    }
}

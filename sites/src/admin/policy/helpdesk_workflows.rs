//! Shows a policy's helpdesk workflows as sections of its form, and reads them back. Each workflow has one section. An
//! empty one follows if there is room for another workflow.

use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::admin::form::translations::TranslationLanguages;
use crate::admin::form::{custom_activity, translations};
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow, TaskOrder};
use passquorum_domain::policy::workflow::CustomActivity;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::translations::Translations;
use uuid::Uuid;

const WORKFLOW_NOTE: &str = "An operator runs these tasks in one step. The workflow stops at the first task that fails. It may contain tasks that are not allowed above.";

const INITIAL_FORM_NOTE: &str = "The operator fills in the form before the first task. Your script and command then check it, as in a custom activity. Save first: the settings of the form then appear below. The script finds the operator's logon name in run.values.operator. The audit records the value of a field named note, or the note that the script sets.";

fn field(index: usize, name: &str) -> String {
    format!("helpdesk.workflows[{index}].{name}")
}

fn places(workflows: &[HelpdeskWorkflow]) -> impl Iterator<Item = (usize, Option<&HelpdeskWorkflow>)> {
    let free = (workflows.len() < HelpdeskWorkflow::MAX_PER_POLICY).then_some(None);
    workflows.iter().map(Some).chain(free).enumerate()
}

/// The sections with their values.
pub(crate) fn sections(workflows: &[HelpdeskWorkflow], languages: &TranslationLanguages) -> Vec<FormSection> {
    let section = |(index, workflow): (usize, Option<&HelpdeskWorkflow>)| {
        let title = workflow.map_or_else(
            || "New helpdesk workflow".to_owned(),
            |workflow| format!("Helpdesk: {}", workflow.name),
        );
        FormSection::new(title, WORKFLOW_NOTE, inputs(index, workflow, languages))
            .only_with(field(index, "name"))
            .with_rare(EditInput::is_translation)
            .folded()
    };
    places(workflows).map(section).collect()
}

fn inputs(
    index: usize,
    workflow: Option<&HelpdeskWorkflow>,
    languages: &TranslationLanguages,
) -> Vec<EditInput> {
    let none = Translations::default();
    let text = |of: fn(&HelpdeskWorkflow) -> &String| workflow.map_or("", |workflow| of(workflow));
    let names = workflow.map_or(&none, |workflow| &workflow.names);
    let descriptions = workflow.map_or(&none, |workflow| &workflow.descriptions);
    let all: Vec<_> = HelpdeskTask::in_workflows().map(|task| task.to_string()).collect();
    let hint = format!("One per line, in the order in which they run. You can use: {}.", all.join(", "));
    let tasks = workflow.into_iter().flat_map(|workflow| workflow.tasks.iter());
    let mut inputs = vec![
        EditInput::line(
            field(index, "name"),
            "Name",
            "Leave name and tasks empty for no workflow.",
            text(|w| &w.name),
        ),
        EditInput::lines(field(index, "tasks"), "Tasks", &hint, tasks),
        EditInput::check(
            field(index, "enabled"),
            "Offered to operators",
            "Otherwise no operator can use it.",
            workflow.is_none_or(|workflow| workflow.enabled),
        ),
        EditInput::line(
            field(index, "description"),
            "Description",
            "Tells operators when to use this workflow.",
            text(|w| &w.description),
        ),
    ];
    inputs.extend(languages.lines(&field(index, "names"), "Name", names));
    inputs.extend(languages.lines(&field(index, "descriptions"), "Description", descriptions));
    let at = field(index, "first");
    let first = workflow.and_then(|workflow| workflow.first.as_ref());
    inputs.push(EditInput::check(&at, "Start with a custom form", INITIAL_FORM_NOTE, first.is_some()));
    inputs.extend(first.into_iter().flat_map(|first| custom_activity::inputs(&at, first, languages)));
    inputs
}

/// Reads [`sections`] back.
pub(crate) fn read(
    fields: &mut FormReader,
    present: &[HelpdeskWorkflow],
    mut fresh: impl FnMut() -> Uuid,
) -> Vec<HelpdeskWorkflow> {
    let mut workflows = Vec::new();
    for (index, before) in places(present) {
        let name = fields.text(&field(index, "name"));
        let at = field(index, "tasks");
        if name.is_empty() && fields.lines(&at).is_empty() {
            continue;
        }
        let named = |line: &str| {
            let mut all = HelpdeskTask::ALL.into_iter();
            let found = all.find(|task| task.to_string().eq_ignore_ascii_case(line));
            found.ok_or_else(|| "is not one of these tasks".to_owned())
        };
        let tasks = TaskOrder::try_from(fields.read_lines(&at, named));
        let tasks = tasks.map_err(|problem| fields.refuse(&at, &problem.to_string())).ok();
        let Some(tasks) = tasks.or_else(|| before.map(|before| before.tasks.clone())) else { continue };
        let names = translations::read(fields, &field(index, "names"));
        let at = field(index, "first");
        let first = fields.is_checked(&at).then(|| {
            if before.is_some_and(|before| before.first.is_some()) {
                custom_activity::read(fields, &at)
            } else {
                CustomActivity { name: name.clone(), names: names.clone(), ..CustomActivity::default() }
            }
        });
        workflows.push(HelpdeskWorkflow {
            id: before.map_or_else(|| WorkflowId(fresh()), |before| before.id),
            name,
            names,
            description: fields.text(&field(index, "description")),
            descriptions: translations::read(fields, &field(index, "descriptions")),
            enabled: fields.is_checked(&field(index, "enabled")),
            tasks,
            first: first.map(Box::new),
        });
    }
    workflows
}

/// Maps the path of a problem within a policy to the name of its input. None unless the path is in the form that a
/// workflow begins with.
pub(crate) fn input_of(path: &str) -> Option<String> {
    let (workflow, of_form) = path.strip_prefix("helpdesk.workflows[")?.split_once("].first.")?;
    Some(format!("helpdesk.workflows[{workflow}].first.{}", custom_activity::input_at(of_form)))
}

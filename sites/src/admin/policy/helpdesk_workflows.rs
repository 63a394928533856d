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

const WORKFLOW_NOTE: &str = "An operator runs these actions in one step. The workflow stops at the first action that fails. It may contain actions that operators may not perform individually.";

const INITIAL_FORM_NOTE: &str = "The operator fills in the form before the first action. Your script and command then check it, as in a custom activity. Save first: the settings of the form then appear below. The script finds the operator's logon name in run.values.operator. The audit log records the value of a field named note, or the note that the script sets.";

fn field_name(index: usize, name: &str) -> String {
    format!("helpdesk.workflows[{index}].{name}")
}

fn slots(workflows: &[HelpdeskWorkflow]) -> impl Iterator<Item = (usize, Option<&HelpdeskWorkflow>)> {
    let empty_slot = (workflows.len() < HelpdeskWorkflow::MAX_PER_POLICY).then_some(None);
    workflows.iter().map(Some).chain(empty_slot).enumerate()
}

/// The sections with their values.
pub(crate) fn sections(workflows: &[HelpdeskWorkflow], languages: &TranslationLanguages) -> Vec<FormSection> {
    let section = |(index, workflow): (usize, Option<&HelpdeskWorkflow>)| {
        let title = workflow.map_or_else(
            || "New helpdesk workflow".to_owned(),
            |workflow| format!("Helpdesk: {}", workflow.name),
        );
        FormSection::new(title, WORKFLOW_NOTE, inputs(index, workflow, languages))
            .with_key_input(field_name(index, "name"))
            .with_advanced(EditInput::is_translation)
            .collapsible()
    };
    slots(workflows).map(section).collect()
}

fn inputs(
    index: usize,
    workflow: Option<&HelpdeskWorkflow>,
    languages: &TranslationLanguages,
) -> Vec<EditInput> {
    let no_translations = Translations::default();
    let text = |getter: fn(&HelpdeskWorkflow) -> &String| workflow.map_or("", |workflow| getter(workflow));
    let names = workflow.map_or(&no_translations, |workflow| &workflow.names);
    let descriptions = workflow.map_or(&no_translations, |workflow| &workflow.descriptions);
    let all_tasks: Vec<_> = HelpdeskTask::workflow_tasks().map(|task| task.to_string()).collect();
    let hint =
        format!("One per line, in the order in which they run. You can use: {}.", all_tasks.join(", "));
    let tasks = workflow.into_iter().flat_map(|workflow| workflow.tasks.iter());
    let mut inputs = vec![
        EditInput::line(
            field_name(index, "name"),
            "Name",
            "Leave name and actions empty for no workflow.",
            text(|w| &w.name),
        ),
        EditInput::lines(field_name(index, "tasks"), "Actions", &hint, tasks),
        EditInput::checkbox(
            field_name(index, "enabled"),
            "Offered to operators",
            "If this is off, no operator can use the workflow.",
            workflow.is_none_or(|workflow| workflow.enabled),
        ),
        EditInput::line(
            field_name(index, "description"),
            "Description",
            "Tells operators when to use this workflow.",
            text(|w| &w.description),
        ),
    ];
    inputs.extend(languages.line_inputs(&field_name(index, "names"), "Name", names));
    inputs.extend(languages.line_inputs(&field_name(index, "descriptions"), "Description", descriptions));
    let field = field_name(index, "first");
    let initial_form = workflow.and_then(|workflow| workflow.first.as_ref());
    inputs.push(EditInput::checkbox(
        &field,
        "Start with a custom form",
        INITIAL_FORM_NOTE,
        initial_form.is_some(),
    ));
    inputs.extend(
        initial_form
            .into_iter()
            .flat_map(|initial_form| custom_activity::inputs(&field, initial_form, languages)),
    );
    inputs
}

/// Reads [`sections`] back.
pub(crate) fn read_workflows(
    fields: &mut FormReader,
    current: &[HelpdeskWorkflow],
    mut new_uuid: impl FnMut() -> Uuid,
) -> Vec<HelpdeskWorkflow> {
    let mut workflows = Vec::new();
    for (index, before) in slots(current) {
        let name = fields.text(&field_name(index, "name"));
        let field = field_name(index, "tasks");
        if name.is_empty() && fields.lines(&field).is_empty() {
            continue;
        }
        let parse_task = |line: &str| {
            let mut all_tasks = HelpdeskTask::ALL.into_iter();
            let found = all_tasks.find(|task| task.to_string().eq_ignore_ascii_case(line));
            found.ok_or_else(|| "is not one of these actions".to_owned())
        };
        let tasks = TaskOrder::try_from(fields.parse_lines_with(&field, parse_task));
        let tasks = tasks.map_err(|problem| fields.add_problem(&field, &problem.to_string())).ok();
        let Some(tasks) = tasks.or_else(|| before.map(|before| before.tasks.clone())) else { continue };
        let names = translations::read(fields, &field_name(index, "names"));
        let field = field_name(index, "first");
        let initial_form = fields.is_checked(&field).then(|| {
            if before.is_some_and(|before| before.first.is_some()) {
                custom_activity::read(fields, &field)
            } else {
                CustomActivity { name: name.clone(), names: names.clone(), ..CustomActivity::default() }
            }
        });
        workflows.push(HelpdeskWorkflow {
            id: before.map_or_else(|| WorkflowId(new_uuid()), |before| before.id),
            name,
            names,
            description: fields.text(&field_name(index, "description")),
            descriptions: translations::read(fields, &field_name(index, "descriptions")),
            enabled: fields.is_checked(&field_name(index, "enabled")),
            tasks,
            first: initial_form.map(Box::new),
        });
    }
    workflows
}

/// Maps the path of a problem within a policy to the name of its input. None unless the path is in the form that a
/// workflow begins with.
pub(crate) fn input_name(path: &str) -> Option<String> {
    let (workflow, form_path) = path.strip_prefix("helpdesk.workflows[")?.split_once("].first.")?;
    Some(format!("helpdesk.workflows[{workflow}].first.{}", custom_activity::input_name(form_path)))
}

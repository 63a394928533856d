//! Builds and reads the inputs of a custom activity. Each of its fields is a row, and empty rows take new fields.

use super::fields::FormReader;
use super::inputs::EditInput;
use super::translations;
use super::translations::TranslationLanguages;
use passquorum_domain::policy::workflow::{
    ControlKind, CustomActivity, FormControl, Identifier, TextBounds, UserAttribute,
};
use passquorum_domain::types::translations::Translations;
use std::collections::BTreeSet;

/// Empty rows after the last field.
const EMPTY_ROWS: usize = 2;

const FIELD_KIND_OPTIONS: [(&str, &str); 5] = [
    ("text", "Text box"),
    ("secret", "Password box, sent only to the command"),
    ("choice", "List of choices"),
    ("checkbox", "Checkbox"),
    ("label", "No input: users only read the label"),
];

const SCRIPT_HINT: &str = "Written in Rhai, at most 20000 characters. pre_load(run) may show(text). post_load(run) and pre_executing(run) may set(name, value) for later activities. Each function may refuse(why). run.user contains the attributes below. run.form contains what the user entered. run.values contains the values that were set before. run.time contains the date, weekday, hour and minute in UTC. Administrators see the output of print(text) on the Scripts page and in a dry run: print no secrets.";

fn row_prefix(prefix: &str, number: usize) -> String {
    format!("{prefix}.field.{number}")
}

pub(in crate::admin) fn inputs(
    prefix: &str,
    activity: &CustomActivity,
    languages: &TranslationLanguages,
) -> Vec<EditInput> {
    let mut inputs = vec![EditInput::line(
        format!("{prefix}.name"),
        "Heading",
        "The name on its page and in the designer. 1 to 100 characters.",
        &activity.name,
    )];
    inputs.extend(languages.line_inputs(&format!("{prefix}.names"), "Heading", &activity.names));
    inputs.push(EditInput::text(
        format!("{prefix}.instruction"),
        "Instruction",
        "Tells users what to do. An empty line starts a new paragraph.",
        &activity.instruction,
    ));
    let instructions = format!("{prefix}.instructions");
    inputs.extend(languages.text_inputs(&instructions, "Instruction", &activity.instructions));
    let rows =
        (activity.controls.len() + EMPTY_ROWS).min(CustomActivity::MAX_CONTROLS.max(activity.controls.len()));
    for number in 0..rows {
        let control = activity.controls.get(number);
        inputs.extend(control_inputs(&row_prefix(prefix, number), number + 1, control, languages));
    }
    inputs.extend([
        EditInput::text(format!("{prefix}.script"), "Script", SCRIPT_HINT, &activity.script),
        attributes_input(format!("{prefix}.reads"), "User attributes for script and command", &activity.reads),
        EditInput::line(
            format!("{prefix}.command"),
            "Command",
            "A name from [commands] in the node.toml of every node that is not in the DMZ. The command runs after the script and decides whether the step succeeds. Administrators with the full role see its standard error on the Scripts page: write no secrets there. Leave empty for no command.",
            activity.command.as_ref().map_or("", Identifier::as_str),
        ),
    ]);
    inputs
}

/// The input for the user attributes that a script receives.
pub(crate) fn attributes_input(name: String, label: &str, attributes: &BTreeSet<UserAttribute>) -> EditInput {
    EditInput::lines(
        name,
        label,
        &format!("One per line. You can use: {}.", UserAttribute::LDAP_NAMES.join(", ")),
        attributes,
    )
}

fn control_inputs(
    prefix: &str,
    number: usize,
    control: Option<&FormControl>,
    languages: &TranslationLanguages,
) -> Vec<EditInput> {
    let (kind, bounds, options) = match control.map(|control| &control.kind) {
        None => ("text", TextBounds::default(), [].as_slice()),
        Some(ControlKind::Text(bounds)) => ("text", *bounds, [].as_slice()),
        Some(ControlKind::Secret(bounds)) => ("secret", *bounds, [].as_slice()),
        Some(ControlKind::Choice(options)) => ("choice", TextBounds::default(), options.as_slice()),
        Some(ControlKind::Checkbox) => ("checkbox", TextBounds::default(), [].as_slice()),
        Some(ControlKind::Label) => ("label", TextBounds::default(), [].as_slice()),
    };
    let name = |input: &str| format!("{prefix}.{input}");
    let label = |suffix: &str| format!("Field {number}: {suffix}");
    let empty = Translations::default();
    let labels = control.map_or(&empty, |control| &control.labels);
    let mut inputs = vec![EditInput::line(
        name("label"),
        &label("label"),
        "The text that users see at this field. Leave empty for no field.",
        control.map_or("", |control| &control.label),
    )];
    inputs.extend(languages.line_inputs(&name("labels"), &label("label"), labels));
    inputs.extend([
        EditInput::line(
            name("id"),
            &label("name in scripts"),
            "Lowercase letters, digits and underscores.",
            control.map_or("", |control| control.id.as_str()),
        ),
        EditInput::choice(name("kind"), &label("type of input"), "", kind, &FIELD_KIND_OPTIONS),
        EditInput::checkbox(
            name("required"),
            &label("required"),
            "",
            control.is_some_and(|control| control.required),
        ),
        EditInput::number(
            name("least"),
            &label("minimum length"),
            "For a text box or a password box.",
            bounds.min_len,
        ),
        EditInput::number(name("most"), &label("maximum length"), "At most 256.", bounds.max_len),
        EditInput::lines(name("options"), &label("options"), "For a list of choices. One per line.", options),
    ]);
    // Every row has these inputs, so that a field keeps its translations when a removal moves it up.
    let empty = Translations::default();
    let options = control.map_or(&empty, |control| &control.options);
    inputs.extend(languages.list_inputs(&name("options"), &label("options"), options));
    inputs
}

/// Reads [`inputs`] back.
pub(in crate::admin) fn read(fields: &mut FormReader, prefix: &str) -> CustomActivity {
    let mut controls = Vec::new();
    let mut number = 0;
    while !fields.raw(&format!("{}.kind", row_prefix(prefix, number))).is_empty() {
        controls.extend(read_control(fields, &row_prefix(prefix, number)));
        number += 1;
    }
    let command = fields.text(&format!("{prefix}.command"));
    CustomActivity {
        name: fields.text(&format!("{prefix}.name")),
        names: translations::read(fields, &format!("{prefix}.names")),
        instruction: fields.paragraphs(&format!("{prefix}.instruction")),
        instructions: translations::read(fields, &format!("{prefix}.instructions")),
        controls,
        reads: fields.parse_lines(&format!("{prefix}.reads")).into_iter().collect(),
        script: fields.paragraphs(&format!("{prefix}.script")),
        command: if command.is_empty() {
            None
        } else {
            read_identifier(fields, &format!("{prefix}.command"))
        },
    }
}

fn read_control(fields: &mut FormReader, prefix: &str) -> Option<FormControl> {
    let name = |input: &str| format!("{prefix}.{input}");
    let label = fields.text(&name("label"));
    if label.is_empty() && fields.text(&name("id")).is_empty() {
        return None;
    }
    let default = TextBounds::default();
    let bounds = TextBounds {
        min_len: fields.number(&name("least"), default.min_len),
        max_len: fields.number(&name("most"), default.max_len),
    };
    let kind = match fields.raw(&name("kind")) {
        "secret" => ControlKind::Secret(bounds),
        "choice" => ControlKind::Choice(fields.lines(&name("options"))),
        "checkbox" => ControlKind::Checkbox,
        "label" => ControlKind::Label,
        _ => ControlKind::Text(bounds),
    };
    let options = match kind {
        ControlKind::Choice(_) => translations::read_lists(fields, &name("options")),
        _ => Translations::default(),
    };
    Some(FormControl {
        id: read_identifier(fields, &name("id"))?,
        label,
        labels: translations::read(fields, &name("labels")),
        required: fields.is_checked(&name("required")),
        kind,
        options,
    })
}

/// Reads an identifier for scripts. A placeholder replaces an invalid one, so that its row stays on the page.
pub(crate) fn read_identifier(fields: &mut FormReader, name: &str) -> Option<Identifier> {
    fields
        .text(name)
        .parse()
        .or_else(|problem: passquorum_domain::policy::workflow::ParseIdentifierError| {
            fields.add_problem(name, &problem.to_string());
            "unnamed".parse()
        })
        .ok()
}

/// Maps the path of an activity's field, as validation reports it, to the name of its input.
pub(in crate::admin) fn input_name(path: &str) -> String {
    path.replace("controls[", "field.").replace(']', "")
}

//! Builds and reads the inputs of settings, using only their descriptions.

use super::duration;
use super::fields::FormReader;
use super::inputs::{EditInput, InputControl};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::settings::{Setting, SettingInput, SettingOption, to_json_fields};
use passquorum_text::{read_pasted_link, read_pasted_name, split_pasted_list, split_pasted_values};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

/// The name of an input: the path of its setting, as the configuration's validation reports it.
fn input_name(prefix: &str, field: &str) -> String {
    if prefix.is_empty() { field.to_owned() } else { format!("{prefix}.{field}") }
}

/// The inputs for the settings of the object at the path `prefix`. Skips settings for which the form has its own control.
pub fn inputs(prefix: &str, settings: &[Setting], object: &impl Serialize) -> Vec<EditInput> {
    let values = to_json_fields(object);
    settings
        .iter()
        .flat_map(|setting| inputs_for_setting(prefix, setting, values.get(setting.field)))
        .collect()
}

/// The input of one setting, with a control that the caller supplies.
pub(crate) fn custom_input(prefix: &str, setting: &Setting, control: InputControl) -> EditInput {
    let usage_hint = match (&control, setting.input) {
        (InputControl::Secret(_), _) => "If one is stored, leave empty to keep it.",
        (InputControl::File { .. }, _) => "Leave empty to keep the current one.",
        (_, SettingInput::Lines) => "One per line.",
        (_, SettingInput::OptionalNumber) => "Optional.",
        (_, SettingInput::Seconds) => "Units: s, min, hours or days.",
        _ => "",
    };
    EditInput::new(input_name(prefix, setting.field), setting.label, setting.hint, control)
        .append_hint(usage_hint)
}

fn inputs_for_setting(prefix: &str, setting: &Setting, value: Option<&Value>) -> Vec<EditInput> {
    let text = || value.map(format_value).unwrap_or_default();
    let control = match setting.input {
        SettingInput::Custom => return Vec::new(),
        SettingInput::Line | SettingInput::OptionalLine => InputControl::Line(text()),
        SettingInput::Lines | SettingInput::Groups | SettingInput::Block => InputControl::Lines(text()),
        SettingInput::Date => InputControl::Date(text()),
        SettingInput::Paragraphs => InputControl::Text(text()),
        SettingInput::Number | SettingInput::OptionalNumber => InputControl::Number(text()),
        SettingInput::Seconds => InputControl::Line(duration::format_seconds(whole_seconds(value))),
        SettingInput::Checkbox => InputControl::Checkbox(value.and_then(Value::as_bool).unwrap_or_default()),
        SettingInput::Choice(options) => {
            let first = options.first().map(|first| first.value);
            let value = value.and_then(Value::as_str).or(first).unwrap_or_default().to_owned();
            let options =
                options.iter().map(|option| (option.value.to_owned(), option.label.to_owned())).collect();
            InputControl::Choice { value, options }
        }
        SettingInput::MultiChoice(members) => {
            let selected = value.and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default();
            let prefix = input_name(prefix, setting.field);
            let input = |member: &SettingOption| {
                let is_selected = selected.iter().any(|option| option == member.value);
                EditInput::checkbox(input_name(&prefix, member.value), member.label, member.hint, is_selected)
            };
            return members.iter().map(input).collect();
        }
    };
    vec![custom_input(prefix, setting, control)]
}

fn format_value(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(format_value).collect::<Vec<_>>().join("\n"),
        other => other.to_string(),
    }
}

fn whole_seconds(value: Option<&Value>) -> u64 {
    value.and_then(Value::as_u64).unwrap_or_default() / 1000
}

/// Returns the object with the entered values. An invalid value leaves its setting unchanged and is recorded as a
/// problem in `fields`.
pub fn read<T>(fields: &mut FormReader, prefix: &str, settings: &[Setting], current: &T) -> T
where
    T: Clone + Serialize + DeserializeOwned,
{
    let build = |values| serde_json::from_value(Value::Object(values));
    read_with(fields, prefix, settings, to_json_fields(current), build).unwrap_or_else(|| current.clone())
}

/// Like [`read`], for an object that `build` creates from its fields. Returns `None` if `build` fails even with the
/// present values.
pub(crate) fn read_with<T>(
    fields: &mut FormReader,
    prefix: &str,
    settings: &[Setting],
    mut values: Map<String, Value>,
    build: impl Fn(Map<String, Value>) -> serde_json::Result<T>,
) -> Option<T> {
    let mut submitted = values.clone();
    for setting in settings {
        read_setting(fields, prefix, setting, &mut submitted);
    }
    if let Ok(object) = build(submitted.clone()) {
        return Some(object);
    }
    // Some value does not fit its type. Try each one alone, to report the problem at the right input.
    for setting in settings {
        let mut candidate = values.clone();
        set_or_remove(&mut candidate, setting.field, submitted.get(setting.field).cloned());
        match build(candidate.clone()) {
            Ok(_) => values = candidate,
            // The search for a short name has already said what is wrong.
            Err(_) if fields.has_problem(&input_name(prefix, setting.field)) => {}
            Err(error) => {
                let list = submitted.get(setting.field).and_then(Value::as_array);
                let entry_error = list.into_iter().flatten().enumerate().find_map(|(index, item)| {
                    let mut single = values.clone();
                    set_or_remove(&mut single, setting.field, Some(Value::Array(vec![item.clone()])));
                    let error = build(single).err()?;
                    Some(format!("entry {} cannot be read: {error}", index + 1))
                });
                let message = match setting.input {
                    SettingInput::Number | SettingInput::OptionalNumber | SettingInput::Seconds => {
                        "use a smaller number".to_owned()
                    }
                    _ => entry_error.unwrap_or_else(|| error.to_string()),
                };
                fields.add_problem(&input_name(prefix, setting.field), &message);
            }
        }
    }
    build(values).ok()
}

fn set_or_remove(values: &mut Map<String, Value>, field: &str, value: Option<Value>) {
    match value {
        Some(value) => drop(values.insert(field.to_owned(), value)),
        None => drop(values.remove(field)),
    }
}

/// The settings whose lines are email addresses.
const ADDRESS_LIST_FIELDS: [&str; 2] = ["administrators", "recipients"];
/// The lists in which a comma separates. In others it may be part of a DN, a header or a name.
const VALUE_LIST_FIELDS: [&str; 10] = [
    "allowed_prefixes",
    "attributes",
    "inside_networks",
    "logging",
    "monitors",
    "phone_attributes",
    "push_sites",
    "scopes",
    "sites",
    "statuses",
];

fn read_line(setting: &Setting, text: &str) -> String {
    match setting.field {
        "address" | "help" => read_pasted_link(text),
        "sender" if text.contains('@') => read_pasted_name(text),
        _ => text.trim().to_owned(),
    }
}

/// Stores the entered value of one setting in `values`.
fn read_setting(fields: &mut FormReader, prefix: &str, setting: &Setting, values: &mut Map<String, Value>) {
    let input = input_name(prefix, setting.field);
    let current = values.get(setting.field);
    let value = match setting.input {
        SettingInput::Custom => return,
        SettingInput::Line => Some(read_line(setting, fields.raw(&input)).into()),
        SettingInput::OptionalLine | SettingInput::Date => {
            Some(read_line(setting, fields.raw(&input))).filter(|text| !text.is_empty()).map(Value::from)
        }
        SettingInput::Lines if ADDRESS_LIST_FIELDS.contains(&setting.field) => {
            Some(split_pasted_list(fields.raw(&input)).into())
        }
        SettingInput::Lines if VALUE_LIST_FIELDS.contains(&setting.field) => {
            let stored = current.and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str);
            Some(split_pasted_values(fields.raw(&input), stored).into())
        }
        SettingInput::Lines | SettingInput::Groups => Some(fields.lines(&input).into()),
        SettingInput::Block => {
            let text = fields.raw(&input).replace("\r\n", "\n").trim().to_owned();
            let stored = current.and_then(Value::as_str).filter(|stored| stored.trim() == text);
            Some(stored.map_or(text.as_str(), |stored| stored).into())
        }
        SettingInput::Paragraphs => Some(fields.text(&input).replace("\r\n", "\n").into()),
        SettingInput::Number => {
            let current = current.and_then(Value::as_u64).unwrap_or_default();
            Some(fields.number(&input, current).into())
        }
        SettingInput::OptionalNumber => fields.optional_number::<u64>(&input).map(Value::from),
        SettingInput::Seconds => {
            let current = Span(current.and_then(Value::as_u64).unwrap_or_default());
            Some(fields.duration(&input, current).0.into())
        }
        SettingInput::Checkbox => Some(fields.is_checked(&input).into()),
        SettingInput::Choice(options) => {
            let selected =
                options.iter().find(|option| option.value == fields.raw(&input)).or(options.first());
            selected.map(|option| option.value.into())
        }
        SettingInput::MultiChoice(members) => {
            let selected =
                members.iter().filter(|member| fields.is_checked(&input_name(&input, member.value)));
            Some(selected.map(|member| member.value).collect())
        }
    };
    set_or_remove(values, setting.field, value);
}

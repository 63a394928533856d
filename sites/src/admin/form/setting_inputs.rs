//! Builds and reads the inputs of settings, using only their descriptions.

use super::duration;
use super::fields::FormReader;
use super::inputs::{EditInput, InputControl};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::configuration::settings::{Setting, SettingInput, SettingOption, fields_of};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

/// The name of an input: the path of its setting, as the configuration's validation reports it.
fn name(at: &str, field: &str) -> String {
    if at.is_empty() { field.to_owned() } else { format!("{at}.{field}") }
}

/// The inputs for the settings of the object at the path `at`. Skips settings for which the form has its own control.
pub fn inputs(at: &str, settings: &[Setting], object: &impl Serialize) -> Vec<EditInput> {
    let values = fields_of(object);
    settings.iter().flat_map(|setting| inputs_of(at, setting, values.get(setting.field))).collect()
}

/// The input of one setting, with a control that the caller supplies.
pub(crate) fn own(at: &str, setting: &Setting, control: InputControl) -> EditInput {
    let how = match (&control, setting.entry) {
        (InputControl::Secret(_), _) => "If one is stored, leave empty to keep it.",
        (InputControl::File { .. }, _) => "Leave empty to keep the current one.",
        (_, SettingInput::Lines) => "One per line.",
        (_, SettingInput::OptionalNumber) => "Leave empty for no limit.",
        (_, SettingInput::Seconds) => "In s, min, hours or days.",
        _ => "",
    };
    EditInput::new(name(at, setting.field), setting.label, setting.hint, control).saying(how)
}

fn inputs_of(at: &str, setting: &Setting, value: Option<&Value>) -> Vec<EditInput> {
    let text = || value.map(shown).unwrap_or_default();
    let control = match setting.entry {
        SettingInput::Custom => return Vec::new(),
        SettingInput::Line | SettingInput::OptionalLine => InputControl::Line(text()),
        SettingInput::Lines | SettingInput::Block => InputControl::Lines(text()),
        SettingInput::Paragraphs => InputControl::Text(text()),
        SettingInput::Number | SettingInput::OptionalNumber => InputControl::Number(text()),
        SettingInput::Seconds => InputControl::Line(duration::shown(whole_seconds(value))),
        SettingInput::Checkbox => InputControl::Checkbox(value.and_then(Value::as_bool).unwrap_or_default()),
        SettingInput::Choice(options) => {
            let first = options.first().map(|first| first.value);
            let value = value.and_then(Value::as_str).or(first).unwrap_or_default().to_owned();
            let options = options.iter().map(|one| (one.value.to_owned(), one.label.to_owned())).collect();
            InputControl::Choice { value, options }
        }
        SettingInput::MultiChoice(members) => {
            let chosen = value.and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default();
            let at = name(at, setting.field);
            let input = |member: &SettingOption| {
                let is_chosen = chosen.iter().any(|one| one == member.value);
                EditInput::check(name(&at, member.value), member.label, member.hint, is_chosen)
            };
            return members.iter().map(input).collect();
        }
    };
    vec![own(at, setting, control)]
}

fn shown(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(shown).collect::<Vec<_>>().join("\n"),
        other => other.to_string(),
    }
}

fn whole_seconds(value: Option<&Value>) -> u64 {
    value.and_then(Value::as_u64).unwrap_or_default() / 1000
}

/// Returns the object with the entered values. An invalid value leaves its setting unchanged and is recorded as a
/// problem in `fields`.
pub fn read<T>(fields: &mut FormReader, at: &str, settings: &[Setting], present: &T) -> T
where
    T: Clone + Serialize + DeserializeOwned,
{
    let build = |values| serde_json::from_value(Value::Object(values));
    read_as(fields, at, settings, fields_of(present), build).unwrap_or_else(|| present.clone())
}

/// Like [`read`], for an object that `build` creates from its fields. Returns `None` if `build` fails even with the
/// present values.
pub(crate) fn read_as<T>(
    fields: &mut FormReader,
    at: &str,
    settings: &[Setting],
    mut values: Map<String, Value>,
    build: impl Fn(Map<String, Value>) -> serde_json::Result<T>,
) -> Option<T> {
    let mut entered = values.clone();
    for setting in settings {
        enter(fields, at, setting, &mut entered);
    }
    if let Ok(read) = build(entered.clone()) {
        return Some(read);
    }
    // Some value does not fit its type. Try each one alone, to report the problem at the right input.
    for setting in settings {
        let mut tried = values.clone();
        put(&mut tried, setting.field, entered.get(setting.field).cloned());
        match build(tried.clone()) {
            Ok(_) => values = tried,
            Err(error) => {
                let list = entered.get(setting.field).and_then(Value::as_array);
                let of_entry = list.into_iter().flatten().enumerate().find_map(|(index, item)| {
                    let mut alone = values.clone();
                    put(&mut alone, setting.field, Some(Value::Array(vec![item.clone()])));
                    let error = build(alone).err()?;
                    Some(format!("entry {} cannot be read: {error}", index + 1))
                });
                let message = match setting.entry {
                    SettingInput::Number | SettingInput::OptionalNumber | SettingInput::Seconds => {
                        "use a smaller number".to_owned()
                    }
                    _ => of_entry.unwrap_or_else(|| error.to_string()),
                };
                fields.refuse(&name(at, setting.field), &message);
            }
        }
    }
    build(values).ok()
}

fn put(values: &mut Map<String, Value>, field: &str, value: Option<Value>) {
    match value {
        Some(value) => drop(values.insert(field.to_owned(), value)),
        None => drop(values.remove(field)),
    }
}

/// Stores the entered value of one setting in `values`.
fn enter(fields: &mut FormReader, at: &str, setting: &Setting, values: &mut Map<String, Value>) {
    let input = name(at, setting.field);
    let present = values.get(setting.field);
    let value = match setting.entry {
        SettingInput::Custom => return,
        SettingInput::Line => Some(fields.text(&input).into()),
        SettingInput::OptionalLine => {
            Some(fields.text(&input)).filter(|text| !text.is_empty()).map(Value::from)
        }
        SettingInput::Lines => Some(fields.lines(&input).into()),
        SettingInput::Block => {
            let typed = fields.raw(&input).replace("\r\n", "\n").trim().to_owned();
            let stored = present.and_then(Value::as_str).filter(|stored| stored.trim() == typed);
            Some(stored.map_or(typed.as_str(), |stored| stored).into())
        }
        SettingInput::Paragraphs => Some(fields.text(&input).replace("\r\n", "\n").into()),
        SettingInput::Number => {
            let present = present.and_then(Value::as_u64).unwrap_or_default();
            Some(fields.number(&input, present).into())
        }
        SettingInput::OptionalNumber => fields.optional_number::<u64>(&input).map(Value::from),
        SettingInput::Seconds => {
            let present = Span(present.and_then(Value::as_u64).unwrap_or_default());
            Some(fields.seconds(&input, present).0.into())
        }
        SettingInput::Checkbox => Some(fields.is_checked(&input).into()),
        SettingInput::Choice(options) => {
            let chosen = options.iter().find(|option| option.value == fields.raw(&input)).or(options.first());
            chosen.map(|option| option.value.into())
        }
        SettingInput::MultiChoice(members) => {
            let chosen = members.iter().filter(|member| fields.is_checked(&name(&input, member.value)));
            Some(chosen.map(|member| member.value).collect())
        }
    };
    put(values, setting.field, value);
}

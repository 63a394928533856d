//! Notes about the translations that no longer fit a changed text.

use crate::locale::Locales;
use passquorum_domain::config::RealmConfig;
use serde_json::{Map, Value};

/// The fields that users read. Their translations are in the field with the plural name.
const TRANSLATED_FIELDS: [&str; 5] = ["name", "description", "text", "label", "instruction"];

/// In whole sentences.
pub(super) fn describe(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let mut notes = Vec::new();
    if let [Ok(before), Ok(after)] = [current, next].map(serde_json::to_value) {
        collect_outdated_translations(&before, &after, &mut notes);
    }
    notes
}

/// Walks both versions side by side. Items of a list are paired by their id, or else by their place.
fn collect_outdated_translations(before: &Value, after: &Value, notes: &mut Vec<String>) {
    match (before, after) {
        (Value::Object(before), Value::Object(after)) => {
            notes.extend(
                TRANSLATED_FIELDS
                    .iter()
                    .filter_map(|field| describe_outdated_translation(before, after, field)),
            );
            for (name, value) in before {
                after
                    .get(name)
                    .into_iter()
                    .for_each(|other| collect_outdated_translations(value, other, notes));
            }
        }
        (Value::Array(before), Value::Array(after)) => {
            for (index, item) in before.iter().enumerate() {
                let other = match item.get("id") {
                    Some(id) => after.iter().find(|other| other.get("id") == Some(id)),
                    None => after.get(index),
                };
                other.into_iter().for_each(|other| collect_outdated_translations(item, other, notes));
            }
        }
        _ => {}
    }
}

fn describe_outdated_translation(
    before: &Map<String, Value>,
    after: &Map<String, Value>,
    field: &str,
) -> Option<String> {
    let old = before.get(field)?.as_str()?;
    let new = after.get(field)?.as_str()?;
    if old == new || new.is_empty() {
        return None;
    }
    let [old_translations, new_translations] =
        [before, after].map(|object| object.get(&format!("{field}s")).and_then(Value::as_object));
    let is_unchanged = |(language, text): &(&String, &Value)| {
        old_translations.and_then(|old_translations| old_translations.get(*language)) == Some(*text)
    };
    let stale_languages: Vec<_> = new_translations
        .into_iter()
        .flatten()
        .filter(is_unchanged)
        .map(|(language, _)| language.as_str())
        .collect();
    let excerpt: String = new.chars().take(60).collect();
    if !stale_languages.is_empty() {
        return Some(format!(
            "The translation of “{excerpt}” is now out of date ({}).",
            stale_languages.join(", ")
        ));
    }
    (new_translations.is_none() && Locales::is_built_in(old) && !Locales::is_built_in(new))
        .then(|| format!("“{excerpt}” replaces a built-in text, so it appears like this in every language until you add translations."))
}

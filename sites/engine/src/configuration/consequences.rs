//! What a change of the configuration means for users, for its review: who can no longer reset, who is invited, which passwords get
//! shorter, and which translations no longer fit.

use super::attack_paths::review::moves_users;
use super::safeguards::lost_resets::{LostResets, may_lose_resets};
use crate::locale::Locales;
use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::password_rules::PasswordRule;
use serde_json::{Map, Value};

const UNCOUNTED_WARNING: &str = "It is unknown how many users could no longer reset, because this change also edits a domain connection. To find out, save the connection first.";
/// The fields that users read. Their translations are in the field with the plural name.
const TRANSLATED_FIELDS: [&str; 5] = ["name", "description", "text", "label", "instruction"];

/// The consequences, in whole sentences.
pub async fn describe(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    // The directory of a changed connection cannot be opened before the change is saved.
    let mut warnings = if current.connections == next.connections {
        LostResets::find(ports, current, next).await.summarize(next)
    } else {
        Vec::from_iter(may_lose_resets(ports, current, next).then(|| UNCOUNTED_WARNING.to_owned()))
    };
    for before in &current.policies {
        warnings.extend(next.policies.iter().filter_map(|after| {
            describe_shorter_passwords(before, after)
                .filter(|_| before.id == after.id || moves_users(current, before, next, after))
        }));
        warnings.extend(next.policies.iter().find_map(|after| describe_invitations(before, after)));
    }
    if let [Ok(before), Ok(after)] = [current, next].map(serde_json::to_value) {
        collect_outdated_translations(&before, &after, &mut warnings);
    }
    warnings
}

/// The form turns invitations on by itself when a policy stops offering questions.
fn describe_invitations(before: &ManagementPolicy, after: &ManagementPolicy) -> Option<String> {
    let is_turned_on = before.enforcement.registration.is_none() && after.enforcement.registration.is_some();
    (before.id == after.id && is_turned_on).then(|| {
        format!("This turns on invitations by email to the unregistered users of the policy {}.", after.name)
    })
}

fn describe_shorter_passwords(before: &ManagementPolicy, after: &ManagementPolicy) -> Option<String> {
    let [from, to] = [before, after].map(|policy| {
        policy.password_rules.iter().find_map(|rule| match rule {
            PasswordRule::Length(length) => Some(length.min),
            _ => None,
        })
    });
    let from = from.filter(|_| to < from)?;
    let to = to.map_or("that of the domain".to_owned(), |to| to.to_string());
    let users = if before.id == after.id {
        format!("in the policy {}", after.name)
    } else {
        format!("for users who move from the policy {} to {}", before.name, after.name)
    };
    Some(format!("The minimum length {users} falls from {from} to {to}."))
}

/// Walks both versions side by side. Items of a list are paired by their id, or else by their place.
fn collect_outdated_translations(before: &Value, after: &Value, warnings: &mut Vec<String>) {
    match (before, after) {
        (Value::Object(before), Value::Object(after)) => {
            warnings.extend(
                TRANSLATED_FIELDS
                    .iter()
                    .filter_map(|field| describe_outdated_translation(before, after, field)),
            );
            for (name, value) in before {
                after
                    .get(name)
                    .into_iter()
                    .for_each(|other| collect_outdated_translations(value, other, warnings));
            }
        }
        (Value::Array(before), Value::Array(after)) => {
            for (index, item) in before.iter().enumerate() {
                let other = match item.get("id") {
                    Some(id) => after.iter().find(|other| other.get("id") == Some(id)),
                    None => after.get(index),
                };
                other.into_iter().for_each(|other| collect_outdated_translations(item, other, warnings));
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

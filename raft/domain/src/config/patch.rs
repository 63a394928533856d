//! Applies a JSON merge patch (RFC 7396) to the configuration.
//!
//! The RFC replaces a list whole, which would remove objects that the patch does not name. So a list of objects is
//! patched like an object, whose keys are the names of its items.

use super::{ConfigProblem, RealmConfig};
use serde_json::{Value, json};

const NAME_MEMBERS: [&str; 7] = ["id", "name", "alias", "text", "group", "address", "host"];
/// The key that adds an item, as in a JSON pointer (RFC 6901).
const APPEND_KEY: &str = "-";
const WHOLE_LIST_MESSAGE: &str = r#"this would replace all objects of the list; use {"NAME": {…}} to change one, {"NAME": null} to remove one, or {"-": {…}} to add one"#;

impl RealmConfig {
    /// The patched configuration, not yet validated.
    pub fn with_patch(&self, patch: &Value) -> Result<Self, ConfigProblem> {
        if patch.get("revision").is_some() {
            return Err(problem("revision", "leave it out, or send it in the header If-Match"));
        }
        let mut document = self.to_full_document();
        merge(&mut document, patch, "")?;
        serde_json::from_value(document).map_err(|error| problem(&common_path(patch), &error.to_string()))
    }

    /// Includes sections that are not serialised while they have their defaults, so that a patch can set one of their fields.
    fn to_full_document(&self) -> Value {
        let mut document = json!(self);
        let mut insert = |pointer: &str, name: &str, section: Value| {
            if let Some(Value::Object(members)) = document.pointer_mut(pointer) {
                members.insert(name.to_owned(), section);
            }
        };
        insert("/general", "daily_tasks", json!(self.general.daily_tasks));
        insert("/general", "logon", json!(self.general.logon));
        insert("/general", "factors", json!(self.general.factors));
        insert("/general/factors", "staff", json!(self.general.factors.staff));
        for (index, policy) in self.policies.iter().enumerate() {
            let pointer = format!("/policies/{index}");
            insert(&pointer, "helpdesk", json!(policy.helpdesk));
            insert(&pointer, "notices", json!(policy.notices));
            insert(&pointer, "first_password", json!(policy.first_password));
        }
        document
    }
}

fn problem(path: &str, message: &str) -> ConfigProblem {
    let field = if path.is_empty() { "body" } else { path.trim_start_matches('.') };
    ConfigProblem { field: field.to_owned(), message: message.to_owned() }
}

/// The deepest path that contains the whole patch.
fn common_path(patch: &Value) -> String {
    let only =
        patch.as_object().filter(|members| members.len() == 1).and_then(|members| members.iter().next());
    only.map_or_else(String::new, |(name, value)| format!(".{name}{}", common_path(value)))
}

fn merge(target: &mut Value, patch: &Value, path: &str) -> Result<(), ConfigProblem> {
    let Value::Object(changes) = patch else {
        if target.as_array().is_some_and(|items| items.iter().any(Value::is_object)) {
            return Err(problem(path, WHOLE_LIST_MESSAGE));
        }
        target.clone_from(patch);
        return Ok(());
    };
    match target {
        Value::Array(items) => {
            for (key, change) in changes {
                let path = format!("{path}.{key}");
                if key == APPEND_KEY {
                    items.push(change.clone());
                } else {
                    merge(find_item(items, key, &path)?, change, &path)?;
                }
            }
            items.retain(|item| !item.is_null());
        }
        Value::Object(members) => {
            for (key, change) in changes {
                merge(members.entry(key.as_str()).or_insert(Value::Null), change, &format!("{path}.{key}"))?;
                if change.is_null() {
                    members.remove(key);
                }
            }
        }
        _ => {
            // An empty list may be left out of the document.
            *target = if changes.contains_key(APPEND_KEY) { json!([]) } else { json!({}) };
            merge(target, patch, path)?;
        }
    }
    Ok(())
}

/// An item without a name goes by its index.
fn find_item<'a>(items: &'a mut [Value], key: &str, path: &str) -> Result<&'a mut Value, ConfigProblem> {
    let mut found = items.iter_mut().enumerate().filter(|(index, item)| {
        let names: Vec<&str> =
            NAME_MEMBERS.into_iter().filter_map(|member| item.get(member)?.as_str()).collect();
        names.iter().any(|name| passquorum_text::eq_folded(name, key))
            || (names.is_empty() && key.parse::<usize>() == Ok(*index))
    });
    match (found.next(), found.next()) {
        (Some((_, item)), None) => Ok(item),
        (Some(_), Some(_)) => Err(problem(path, "several objects have this name; use an id")),
        (None, _) => {
            Err(problem(path, "there is no such object; check its name, or add it with the key \"-\""))
        }
    }
}

//! Applies a JSON merge patch (RFC 7396) to the configuration.
//!
//! The RFC replaces a list whole, which would remove objects that the patch does not name. So a list of objects is
//! patched like an object, whose keys are the ids, names or kinds of its items.
//!
//! Invariant: unless it has a key by position, a patch that is sent again changes nothing.

use super::identity::{Likeness, ObjectIdentity};
use super::missing_ids::{ID_LISTS, complete_ids};
use super::written::{SafeDefaults, check_issuer};
use super::{ConfigProblem, RealmConfig};
use passquorum_text::find_by_name;
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;

/// The key that adds an item, as in a JSON pointer (RFC 6901).
const APPEND_KEY: &str = "-";
/// A tree writes "off" for these, so a patch may too.
const OFF_KEYS: [&str; 6] =
    ["methods", "verification", "outside_methods", "max_failures", "staff_max_failures", "max_token_days"];
/// Each costs a pass over the whole configuration.
const MAX_ABSENT_KEYS: usize = 200;
const WHOLE_LIST_MESSAGE: &str = r#"this would replace all objects of the list; use {"NAME": {…}} to change one, {"NAME": null} to remove one, or {"-": {…}} to add one"#;

impl RealmConfig {
    /// The patched configuration, not yet validated. A policy or identity provider that it adds is a whole object, which gets `defaults`.
    pub fn with_patch(&self, patch: &Value, defaults: Option<SafeDefaults>) -> Result<Self, ConfigProblem> {
        if patch.get("revision").is_some() {
            return Err(problem("revision", "leave it out, or send it in the header If-Match"));
        }
        let patch = &self.with_connection_ids(patch);
        let mut merge = Merge::new(self, defaults);
        let next = merge.apply(self, patch)?;
        if !merge.uses_position
            && Merge::new(&next, defaults).apply(&next, patch).is_ok_and(|again| again != next)
        {
            let message = "sent again, this patch would change other objects, since its keys would then mean them; use ids";
            return Err(problem(&common_path(patch), message));
        }
        Ok(next)
    }

    /// Lets a patch name a connection by its alias, as a tree does.
    fn with_connection_ids(&self, patch: &Value) -> Value {
        let member = |(key, value): (&String, &Value)| {
            let alias = value.as_str().filter(|_| key == "connection");
            let found = alias
                .and_then(|alias| find_by_name(&self.connections, |connection| &connection.alias, alias));
            (
                key.clone(),
                found.map_or_else(|| self.with_connection_ids(value), |connection| json!(connection.id)),
            )
        };
        match patch {
            Value::Object(members) => Value::Object(members.iter().map(member).collect()),
            Value::Array(items) => items.iter().map(|item| self.with_connection_ids(item)).collect(),
            other => other.clone(),
        }
    }

    /// Includes sections that are not serialised while they have their defaults, so that a patch can set one of their fields.
    pub(super) fn with_default_sections(&self, mut document: Value) -> Value {
        let mut insert = |pointer: &str, name: &str, section: Value| {
            if let Some(Value::Object(members)) = document.pointer_mut(pointer) {
                members.entry(name).or_insert(section);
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

pub(super) struct Merge {
    /// Names that trees and warnings show, each with what the document has in its place.
    synonyms: Vec<(String, String)>,
    uses_position: bool,
    /// The JSON pointer of each list that got an item, and its length before.
    extended: Vec<(String, usize)>,
    /// Each key that the patch unsets and the document lacks, with its object's path and JSON pointer.
    absent: Vec<(String, String, String)>,
    defaults: Option<SafeDefaults>,
}

impl Merge {
    pub(super) fn new(config: &RealmConfig, defaults: Option<SafeDefaults>) -> Self {
        let aliases =
            config.connections.iter().map(|connection| (connection.alias.clone(), connection.id.to_string()));
        let workflows = config.policies.iter().flat_map(|policy| &policy.workflows);
        let titles = workflows.map(|workflow| (workflow.display_name().to_owned(), workflow.name.clone()));
        Self {
            synonyms: aliases.chain(titles).collect(),
            uses_position: false,
            extended: Vec::new(),
            absent: Vec::new(),
            defaults,
        }
    }

    fn complete_added(
        &self,
        next: &mut RealmConfig,
        document: &Value,
        current: &RealmConfig,
    ) -> Result<(), ConfigProblem> {
        let Some(defaults) = self.defaults else { return Ok(()) };
        let old_len = |list: &str| {
            self.extended.iter().find(|(pointer, _)| pointer == list).map_or(usize::MAX, |(_, len)| *len)
        };
        let written = |pointer: &str| document.pointer(pointer).unwrap_or(&Value::Null);
        for (index, policy) in next.policies.iter_mut().enumerate().skip(old_len("/policies")) {
            defaults.complete_policy(
                policy,
                written(&format!("/policies/{index}")),
                &next.general.factors,
                current,
            );
        }
        let mut issuers =
            next.general.factors.issuers.iter().enumerate().skip(old_len("/general/factors/issuers"));
        issuers
            .find_map(|(index, issuer)| check_issuer(index, issuer, written("/general/factors"), current))
            .map_or(Ok(()), Err)
    }

    fn apply(&mut self, config: &RealmConfig, patch: &Value) -> Result<RealmConfig, ConfigProblem> {
        let parse = |document| {
            serde_json::from_value(document).map_err(|error| problem(&common_path(patch), &error.to_string()))
        };
        let mut document = config.with_default_sections(json!(config));
        self.merge(&mut document, patch, "", "")?;
        complete_ids(&mut document, &json!(config), &config.revision.to_string());
        self.check_absent_keys(&document)?;
        let mut next: RealmConfig = parse(document.clone())?;
        self.complete_added(&mut next, &document, config)?;
        if self.extended.is_empty() {
            return Ok(next);
        }
        // Items are compared as they would be stored, since a patch may leave out defaults or write a value in another way.
        let mut document = json!(next);
        let stored = json!(config.normalize_config_cas(next).ok());
        for (pointer, old_len) in &self.extended {
            if let Some(Value::Array(stored)) = stored.pointer(pointer)
                && let Some(Value::Array(items)) = document.pointer_mut(pointer)
            {
                let is_kept =
                    |(index, item)| index < *old_len || !stored.iter().take(index).any(|old| old == item);
                let mut kept = stored.iter().enumerate().map(is_kept);
                items.retain(|_| kept.next().unwrap_or(true));
            }
        }
        parse(document)
    }

    /// Only the parser knows the names of the settings, so it gets each of these keys.
    fn check_absent_keys(&self, document: &Value) -> Result<(), ConfigProblem> {
        if self.absent.len() > MAX_ABSENT_KEYS {
            return Err(problem("", &format!("unset at most {MAX_ABSENT_KEYS} settings that are not set")));
        }
        for (key, path, pointer) in &self.absent {
            let mut probe = document.clone();
            let Some(Value::Object(members)) = probe.pointer_mut(pointer) else { continue };
            members.insert(key.clone(), Value::Null);
            let error = serde_json::from_value::<RealmConfig>(probe).err().map(|error| error.to_string());
            if let Some(error) =
                error.filter(|error| error.starts_with("unknown ") && error.contains(key.as_str()))
            {
                return Err(problem(&format!("{path}.{key}"), &error));
            }
        }
        Ok(())
    }

    /// An object without an id changes the one with its name, if there is one.
    fn append(&mut self, items: &mut Vec<Value>, item: &Value, pointer: &str) {
        let has_ids = pointer.rsplit('/').next().is_some_and(|list| ID_LISTS.contains(&list));
        let wanted = ObjectIdentity::of(item);
        let is_namesake =
            |other: &&mut Value| ObjectIdentity::of(other).likeness(&wanted) == Some(Likeness::Name);
        if let Some(same) = items.iter_mut().find(is_namesake).filter(|_| has_ids && item.get("id").is_none())
        {
            overlay(same, item);
        } else {
            self.extended.push((pointer.to_owned(), items.iter().filter(|item| !item.is_null()).count()));
            items.push(item.clone());
        }
    }

    fn merge(
        &mut self,
        target: &mut Value,
        patch: &Value,
        path: &str,
        pointer: &str,
    ) -> Result<(), ConfigProblem> {
        let Value::Object(changes) = patch else {
            if target.as_array().is_some_and(|items| items.iter().any(Value::is_object)) {
                return Err(problem(path, WHOLE_LIST_MESSAGE));
            }
            target.clone_from(patch);
            return Ok(());
        };
        match target {
            Value::Array(items) => {
                let count =
                    |items: &[Value], end| items.iter().take(end).filter(|item| !item.is_null()).count();
                // Removals come first, so that a patch can replace an item, and no later change moves one.
                let (removals, others): (Vec<_>, Vec<_>) =
                    changes.iter().partition(|(_, change)| change.is_null());
                for (key, change) in removals.into_iter().chain(others) {
                    let path = format!("{path}.{key}");
                    if key == APPEND_KEY {
                        let added = change.as_array().map_or(std::slice::from_ref(change), Vec::as_slice);
                        added.iter().for_each(|item| self.append(items, item, pointer));
                        continue;
                    }
                    for index in self.find_items(items, key, &path)? {
                        let pointer = format!("{pointer}/{}", count(items, index));
                        let Some(item) = items.get_mut(index) else { continue };
                        self.merge(item, &with_variant(item, key, change), &path, &pointer)?;
                    }
                }
                items.retain(|item| !item.is_null());
            }
            Value::Object(members) => {
                for (key, change) in changes {
                    let change = if change == "off" && OFF_KEYS.contains(&key.as_str()) {
                        &Value::Null
                    } else {
                        change
                    };
                    if change.is_null() && !members.contains_key(key) {
                        self.absent.push((key.clone(), path.to_owned(), pointer.to_owned()));
                    }
                    let member = members.entry(key.as_str()).or_insert(Value::Null);
                    self.merge(member, change, &format!("{path}.{key}"), &format!("{pointer}/{key}"))?;
                    if change.is_null() {
                        members.remove(key);
                    }
                }
            }
            _ => {
                // An empty list may be left out of the document.
                *target = if changes.contains_key(APPEND_KEY) { json!([]) } else { json!({}) };
                self.merge(target, patch, path, pointer)?;
            }
        }
        Ok(())
    }

    /// The position of the item with this key, and those of its duplicates.
    pub(super) fn find_items(
        &mut self,
        items: &[Value],
        key: &str,
        path: &str,
    ) -> Result<Vec<usize>, ConfigProblem> {
        let synonym = find_by_name(&self.synonyms, |(shown, _)| shown, key)
            .map(|(_, stored)| ObjectIdentity::from_key(stored));
        let wanted = ObjectIdentity::from_key(key);
        let is_known = items.iter().any(|item| ObjectIdentity::of(item).likeness(&wanted).is_some());
        let wanted = synonym.filter(|_| !is_known).unwrap_or(wanted);
        let likeness = |item| ObjectIdentity::of(item).likeness(&wanted);
        let Some(best) = items.iter().filter_map(likeness).min() else {
            let is_anonymous = |item| ObjectIdentity::of(item).is_anonymous();
            let position =
                key.parse().ok().filter(|index: &usize| items.get(*index).is_some_and(is_anonymous));
            self.uses_position = true;
            let message = "there is no such object; check its name, or add it with the key \"-\"";
            return position.map(|index| vec![index]).ok_or_else(|| problem(path, message));
        };
        let found = || items.iter().enumerate().filter(|(_, item)| likeness(item) == Some(best));
        let forms: BTreeSet<_> =
            found().map(|(_, item)| passquorum_text::fold_case(&item.to_string())).collect();
        if forms.len() > 1 {
            let message = "several objects have this name or kind; use an id, or change the list with passquorum config apply";
            return Err(problem(path, message));
        }
        Ok(found().map(|(index, _)| index).collect())
    }
}

/// What a whole object leaves out stays, since an absent safeguard would read as off.
fn overlay(target: &mut Value, written: &Value) {
    match (target, written) {
        (Value::Object(members), Value::Object(changes)) => {
            for (key, change) in changes {
                overlay(members.entry(key.as_str()).or_insert(Value::Null), change);
            }
        }
        (target, _) => target.clone_from(written),
    }
}

/// In `{"Length": {"min": 12}}` the key names both the item and its only member.
fn with_variant(item: &Value, key: &str, change: &Value) -> Value {
    let mut tags = item.as_object().into_iter().filter(|members| members.len() == 1).flat_map(Map::keys);
    match tags.find(|tag| tag.eq_ignore_ascii_case(key)) {
        Some(tag) if change.is_object() && change.get(tag).is_none() => json!({ tag: change }),
        _ => change.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_namesake_keeps_the_safeguard_that_the_patch_leaves_out() {
        let mut stored = json!({ "helpdesk": { "verification": { "questions": 1 } } });
        overlay(&mut stored, &json!({ "helpdesk": { "tasks": ["reset-password"] } }));
        assert_eq!(
            stored["helpdesk"],
            json!({ "verification": { "questions": 1 }, "tasks": ["reset-password"] })
        );
    }
}

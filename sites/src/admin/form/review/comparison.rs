//! Walks two versions of the configuration side by side. The values decide what has changed, never their texts.

use super::changes::{ReviewRow, ReviewedObject};
use super::labels::FieldLabel;
use super::roles::compare_roles;
use super::values::{ValueFormatter, variant};
use crate::admin::time_zone::{ZONE_LABEL, time_of_day};
use passquorum_domain::config::daily_time::DailyTime;
use passquorum_domain::config::{ObjectChange, RealmConfig};
use passquorum_sites_engine::settings::SettingInput;
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeSet;

/// Each item of these lists gets its own heading.
const OBJECT_LISTS: [&str; 3] = ["connections", "policies", "workflows"];
/// The settings of an added or removed object that are not folded away.
const PRIMARY_MEMBERS: [&str; 8] =
    ["scope", "methods", "endpoint", "enabled", "workflows", "activities", "mode", "rules"];
/// A longer list names only the items that the other version lacks.
const MAX_LIST_BYTES: usize = 250;

/// A value before and after. A missing one is null.
type Versions<'a> = [&'a Value; 2];

/// The objects that differ, each before its own parts.
pub fn compare_configs(current: &RealmConfig, next: &RealmConfig) -> Vec<ReviewedObject> {
    let documents = [current, next].map(to_json_with_defaults);
    let versions = documents.each_ref();
    let mut comparison = Comparison { values: ValueFormatter::new(next, versions), objects: Vec::new() };
    for (name, versions) in changed_members(versions).into_iter().filter(|(name, _)| *name != "revision") {
        if name == "administrators"
            && let Some(roles) = compare_roles(current, next)
        {
            comparison.objects.push(roles);
        } else {
            comparison.compare_object(&FieldLabel::default().enter_member(name), versions);
        }
    }
    comparison.objects
}

struct Comparison<'a> {
    values: ValueFormatter<'a>,
    objects: Vec<ReviewedObject>,
}

struct ListItem<'a> {
    /// Finds the item in the other version, if it is an object.
    key: String,
    name: String,
    value: &'a Value,
}

impl Comparison<'_> {
    fn compare_object(&mut self, label: &FieldLabel, versions: Versions<'_>) {
        let change = match versions {
            [Value::Null, _] => ObjectChange::Added,
            [_, Value::Null] => ObjectChange::Removed,
            _ => ObjectChange::Changed,
        };
        let position = self.objects.len();
        let mut object =
            ReviewedObject { heading: label.heading(), change, rows: Vec::new(), detail_rows: Vec::new() };
        let label = label.enter_object();
        if change == ObjectChange::Changed {
            object.rows = self.compare(&label, versions, false);
        } else {
            for (name, versions) in changed_members(versions) {
                let rows =
                    if PRIMARY_MEMBERS.contains(&name) { &mut object.rows } else { &mut object.detail_rows };
                rows.extend(self.compare(&label.enter_member(name), versions, true));
            }
        }
        if change != ObjectChange::Changed || !object.rows.is_empty() {
            self.objects.insert(position, object);
        }
    }

    /// The rows for two different values. `is_whole` says that only one version has their parent.
    fn compare(&mut self, label: &FieldLabel, versions: Versions<'_>, is_whole: bool) -> Vec<ReviewRow> {
        let is_hidden = |value: &Value| is_unset(value) || (label.member == "id" && self.values.is_id(value));
        if is_whole && versions.into_iter().all(is_hidden) {
            return Vec::new();
        }
        if versions.into_iter().any(Value::is_array) {
            return self.compare_lists(label, versions, is_whole);
        }
        if label.member == "daily_tasks"
            && let Some(rows) = compare_zones(versions)
        {
            return rows;
        }
        let object_count = self.objects.len();
        let mut rows = self.compare_members(label, versions);
        let texts = match versions {
            [Value::Object(_), Value::Object(_)] => return rows,
            [Value::Null, Value::Object(_)] | [Value::Object(_), Value::Null] => {
                let is_switch = label.input.is_some() && label.member != "texts";
                if !is_switch && (!rows.is_empty() || self.objects.len() > object_count) {
                    return rows;
                }
                versions.map(|value| self.values.format(label, &Value::Bool(value.is_object())))
            }
            _ => {
                let default = match label.input {
                    _ if is_whole => None,
                    Some(SettingInput::Choice(options)) => options.first().map(|option| option.label),
                    _ => versions.contains(&&Value::Bool(true)).then_some("No"),
                };
                versions.map(|value| self.values.format(label, value).or(default.map(str::to_owned)))
            }
        };
        rows.insert(0, ReviewRow::new(label.text(), texts));
        rows
    }

    fn compare_members(&mut self, label: &FieldLabel, versions: Versions<'_>) -> Vec<ReviewRow> {
        let is_whole = !versions.into_iter().all(Value::is_object);
        let mut rows = Vec::new();
        for (name, versions) in changed_members(versions) {
            rows.extend(self.compare(&label.enter_member(name), versions, is_whole));
        }
        rows
    }

    /// One row for the items and their order, then the settings of each item.
    fn compare_lists(
        &mut self,
        label: &FieldLabel,
        versions: Versions<'_>,
        is_whole: bool,
    ) -> Vec<ReviewRow> {
        let [before, after] = versions.map(|list| self.list_items(label, list));
        let texts = [format_list(&before, &after), format_list(&after, &before)];
        let has_objects = before.iter().chain(&after).any(|item| item.value.is_object());
        let has_headings = OBJECT_LISTS.contains(&label.member.as_str());
        if !has_objects || (has_headings && is_whole) {
            return vec![ReviewRow::new(label.text(), texts)];
        }
        let mut rows = Vec::new();
        let kept = common_keys(&before, &after);
        if !has_headings && kept.len() < before.len().max(after.len()) {
            let mut row = ReviewRow::new(label.text(), texts);
            for (items, verb) in [(&after, "added"), (&before, "removed")] {
                for item in items.iter().filter(|item| !kept.contains(&item.key.as_str())) {
                    row.item_changes.push(format!("{} was {verb}", label.enter_item(&item.name).text()));
                }
            }
            rows.push(row);
        } else if kept != common_keys(&after, &before) {
            let texts = [&before, &after].map(|items| format_list(items, &[]));
            rows.push(ReviewRow::new(label.enter_member("order").text(), texts));
        }
        let removed = before.iter().filter(|item| !kept.contains(&item.key.as_str()));
        for item in after.iter().chain(removed) {
            let versions = [&before, &after].map(|items| {
                items.iter().find(|other| other.key == item.key).map_or(&Value::Null, |other| other.value)
            });
            let item_label = match variant(item.value) {
                Some((kind, settings)) if settings.get("name").is_none() => label.enter_variant(kind),
                _ => label.enter_item(&item.name),
            };
            if has_headings {
                self.compare_object(&item_label, versions);
            } else {
                // The row of the list has already named an item that is added or removed.
                let is_kept = kept.contains(&item.key.as_str());
                let repeats_name = |row: &ReviewRow| {
                    row.label == item_label.text()
                        || row.before.as_ref().or(row.after.as_ref()) == Some(&item.name)
                };
                let settings = self.compare_members(&item_label, versions);
                rows.extend(settings.into_iter().filter(|row| is_kept || !repeats_name(row)));
            }
        }
        rows
    }

    fn list_items<'v>(&self, label: &FieldLabel, list: &'v Value) -> Vec<ListItem<'v>> {
        let mut items: Vec<ListItem<'v>> = Vec::new();
        for value in list.as_array().into_iter().flatten() {
            let name =
                self.values.format(label, value).unwrap_or_else(|| format!("Entry {}", items.len() + 1));
            let mut key = value.get("id").map_or_else(|| name.clone(), Value::to_string);
            while value.is_object() && items.iter().any(|item| item.key == key) {
                key.push('#');
            }
            items.push(ListItem { key, name, value });
        }
        items
    }
}

/// The time zone has its own input, but is stored as a part of the default start time.
fn compare_zones(versions: Versions<'_>) -> Option<Vec<ReviewRow>> {
    let [before, after] = versions.map(|value| value.as_str()?.parse::<DailyTime>().ok());
    let times = [before?, after?];
    let zones = times.map(|time| Some(time.zone().to_string()));
    let starts = times.map(|time| Some(format!("{} {}", time_of_day(time), time.zone())));
    (before?.zone() != after?.zone()).then(|| {
        vec![
            ReviewRow::new(ZONE_LABEL.to_owned(), zones),
            ReviewRow::new("Daily tasks › Default start time".to_owned(), starts),
        ]
    })
}

/// The keys that another list has too, in this list's order.
fn common_keys<'a>(items: &'a [ListItem<'_>], others: &[ListItem<'_>]) -> Vec<&'a str> {
    let others: BTreeSet<_> = others.iter().map(|item| &item.key).collect();
    items.iter().filter(|item| others.contains(&item.key)).map(|item| item.key.as_str()).collect()
}

fn format_list(items: &[ListItem<'_>], others: &[ListItem<'_>]) -> Option<String> {
    let kept = common_keys(items, others);
    let is_long = items.iter().map(|item| item.name.len()).sum::<usize>() > MAX_LIST_BYTES;
    let omitted = if is_long && kept == common_keys(others, items) {
        BTreeSet::from_iter(kept)
    } else {
        BTreeSet::new()
    };
    let shown = items.iter().filter(|item| !omitted.contains(item.key.as_str()));
    let mut names: Vec<_> = shown.map(|item| item.name.clone()).collect();
    if !omitted.is_empty() {
        names.push(format!("{} unchanged", omitted.len()));
    }
    let separator = if names.iter().any(|name| name.contains(',')) { "; " } else { ", " };
    (!names.is_empty()).then(|| names.join(separator))
}

fn changed_members(versions: Versions<'_>) -> Vec<(&str, Versions<'_>)> {
    let names: BTreeSet<_> =
        versions.into_iter().filter_map(Value::as_object).flat_map(|object| object.keys()).collect();
    names
        .into_iter()
        .map(|name| (name.as_str(), versions.map(|value| value.get(name).unwrap_or(&Value::Null))))
        .filter(|(_, [before, after])| before != after)
        .collect()
}

fn is_unset(value: &Value) -> bool {
    matches!(value, Value::Null | Value::Bool(false))
        || value.as_str() == Some("")
        || value.as_array().is_some_and(Vec::is_empty)
}

/// A group of settings is not serialised while it has its defaults. Its first change would seem to set all of them.
fn to_json_with_defaults(config: &RealmConfig) -> Value {
    let mut root = serde_json::to_value(config).unwrap_or_default();
    let general = &config.general;
    insert(&mut root, "/general", "daily_tasks", &general.daily_tasks);
    insert(&mut root, "/general", "personal_data", &general.personal_data);
    insert(&mut root, "/general", "logon", &general.logon);
    insert(&mut root, "/general", "looks", &general.branding);
    insert(&mut root, "/general/looks", "accent", &general.branding.accent);
    insert(&mut root, "/general", "factors", &general.factors);
    insert(&mut root, "/general/factors", "staff", &general.factors.staff);
    insert(&mut root, "/general", "passwords", &general.passwords);
    insert(&mut root, "/general", "reports", &general.reports);
    insert(&mut root, "/general", "history", &general.history);
    insert(&mut root, "/general", "attempts", &general.attempts);
    for (index, group) in config.administrators.iter().enumerate() {
        insert(&mut root, &format!("/administrators/{index}"), "role", &group.role);
    }
    for (index, policy) in config.policies.iter().enumerate() {
        let path = format!("/policies/{index}");
        insert(&mut root, &path, "notices", &policy.notices);
        insert(&mut root, &path, "helpdesk", &policy.helpdesk);
        insert(&mut root, &path, "safeguards", &policy.safeguards);
        insert(&mut root, &path, "first_password", &policy.first_password);
        insert(&mut root, &format!("{path}/methods"), "needs", &policy.method_list().needs);
    }
    root
}

fn insert(root: &mut Value, parent: &str, member: &str, value: &impl Serialize) {
    if let Some(Value::Object(members)) = root.pointer_mut(parent) {
        members.entry(member).or_insert_with(|| serde_json::to_value(value).unwrap_or_default());
    }
}

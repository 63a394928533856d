//! Changes each field of a configuration's JSON form, in each direction.

use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_sites_engine::activity;
use passquorum_sites_engine::settings::{ALL_SECTIONS, Setting, SettingInput};
use serde_json::Value;

/// One change and its reverse, each named like `policies.lockout.threshold up`.
pub(super) struct Edit {
    pub(super) path: String,
    pub(super) pointer: String,
    pub(super) directions: [String; 2],
    pub(super) edited: RealmConfig,
}

pub(super) fn described_settings() -> Vec<Setting> {
    let of_sections = ALL_SECTIONS.iter().flat_map(|section| section.settings.concat());
    of_sections.chain(activity::kinds().iter().flat_map(|kind| activity::settings(kind).to_vec())).collect()
}

/// Only changes that lead to a valid configuration. Validation is slow, so `is_wanted` is asked first, with the path of each change.
pub(super) fn generate(config: &RealmConfig, is_wanted: &mut dyn FnMut(&str) -> bool) -> Vec<Edit> {
    let root = serde_json::to_value(config).unwrap();
    let mut editor =
        Editor { config, root: &root, settings: described_settings(), is_wanted, edits: Vec::new() };
    editor.visit("", "");
    editor.edits
}

struct Editor<'c> {
    config: &'c RealmConfig,
    root: &'c Value,
    settings: Vec<Setting>,
    is_wanted: &'c mut dyn FnMut(&str) -> bool,
    edits: Vec<Edit>,
}

impl Editor<'_> {
    fn visit(&mut self, pointer: &str, path: &str) {
        let field = path.rsplit('.').next().unwrap();
        match self.root.pointer(pointer).unwrap() {
            _ if ["id", "connection", "revision"].contains(&field) => {}
            Value::Object(members) => {
                for (name, member) in members {
                    let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
                    let inner = format!("{pointer}/{name}");
                    let mut rest = members.clone();
                    rest.remove(name);
                    if !member.is_boolean() && !member.is_array() {
                        let is_absent = |edited: &Value| edited.pointer(&inner).is_none_or(Value::is_null);
                        self.try_if(pointer, &path, ["unset", "set"], rest.into(), is_absent);
                    }
                    self.visit(&inner, &path);
                }
            }
            Value::Array(items) => {
                for (index, item) in items.iter().enumerate() {
                    let mut rest = items.clone();
                    rest.remove(index);
                    let variant = item.get("rule").unwrap_or(item).as_object().filter(|one| one.len() == 1);
                    let variant = variant
                        .and_then(|one| one.keys().next())
                        .filter(|name| name.starts_with(char::is_uppercase));
                    let name = variant.map_or(path.to_owned(), |variant| format!("{path}.{variant}"));
                    let directions =
                        if rest.is_empty() { ["emptied", "filled"] } else { ["removed", "added"] };
                    self.try_value(pointer, &name, directions, rest.into());
                    if item.is_object() {
                        self.visit(&format!("{pointer}/{index}"), path);
                    }
                }
                if items.len() > 1 {
                    self.try_value(pointer, path, ["emptied", "filled"], Value::Array(Vec::new()));
                }
                if let Some(Value::String(first)) = items.first() {
                    let longer =
                        items.iter().cloned().chain([first.replacen("corp", "other.corp", 1).into()]);
                    let _ = first.contains("corp.")
                        && self.try_value(pointer, path, ["added", "removed"], longer.collect());
                }
                if path == "policies" {
                    self.try_value(pointer, path, ["reversed"; 2], items.iter().rev().cloned().collect());
                }
            }
            Value::Bool(on) => {
                self.try_value(pointer, path, if *on { ["off", "on"] } else { ["on", "off"] }, (!on).into());
            }
            Value::Number(number) => {
                let number = number.as_u64().unwrap();
                let step = if number >= 1000 && number.is_multiple_of(1000) { 1000 } else { 1 };
                let _ = self.try_value(pointer, path, ["up", "down"], (number + step).into())
                    || self.try_value(pointer, path, ["down", "up"], number.saturating_sub(step).into());
            }
            Value::String(text) => self.change_text(pointer, path, field, text),
            Value::Null => {}
        }
    }

    fn change_text(&mut self, pointer: &str, path: &str, field: &str, text: &str) {
        let choices = self.settings.iter().filter(|setting| setting.field == field).find_map(|setting| {
            let SettingInput::Choice(options) = setting.input else { return None };
            options.iter().any(|option| option.value == text).then_some(options)
        });
        if let Some(options) = choices {
            for option in options {
                let directions = [option.value, text].map(|value| format!("to {value}"));
                self.try_value(pointer, path, [&directions[0], &directions[1]], option.value.into());
            }
        } else if text.starts_with("2027-") {
            self.try_value(pointer, path, ["up", "down"], text.replacen("2027", "2028", 1).into());
        } else if text.starts_with("-----BEGIN") {
            // The same certificate with another signature.
            let mut other = text.to_owned();
            let last_line = text.trim_end().rmatch_indices('\n').nth(1).unwrap().0;
            other.replace_range(last_line - 4..last_line, "AAAA");
            self.try_value(pointer, path, ["added", "removed"], format!("{text}\n{other}").into());
        } else {
            let others = [
                "employeeNumber",
                "employee-number",
                "userName",
                "never",
                "04:00",
                "QUJD",
                "#ffffff",
                "#000000",
                "app",
            ];
            let similar =
                [text.replacen("corp", "other", 1), text.replacen("CN=", "CN=x", 1), format!("{text}x")];
            for other in similar.iter().map(String::as_str).chain(others) {
                let directions = if other == "never" { ["never", "changed"] } else { ["changed"; 2] };
                if self.try_value(pointer, path, directions, other.into()) {
                    break;
                }
            }
        }
    }

    fn try_value(&mut self, pointer: &str, path: &str, directions: [&str; 2], value: Value) -> bool {
        self.try_if(pointer, path, directions, value, |_| true)
    }

    /// Returns false if the change is invalid, so that the caller tries another value.
    fn try_if(
        &mut self,
        pointer: &str,
        path: &str,
        directions: [&str; 2],
        value: Value,
        is_meant: impl Fn(&Value) -> bool,
    ) -> bool {
        if !(self.is_wanted)(path) {
            return true;
        }
        let mut root = self.root.clone();
        *root.pointer_mut(pointer).unwrap() = value;
        let Ok(edited) = serde_json::from_value::<RealmConfig>(root) else { return false };
        let change = ConfigChange::Replace(Box::new(edited.clone()));
        let is_valid = edited != *self.config
            && self.config.new_unusable_problems(&change).is_empty()
            && is_meant(&serde_json::to_value(&edited).unwrap())
            && self.config.with_change(change).is_ok();
        if is_valid {
            let directions = directions.map(|direction| format!("{path} {direction}"));
            self.edits.push(Edit { path: path.to_owned(), pointer: pointer.to_owned(), directions, edited });
        }
        is_valid
    }
}

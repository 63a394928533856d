//! Turns values of the configuration into the words of the forms.
//!
//! Invariant: every value passes [`FieldDifference::format_value`], which hides secrets.

use super::changes::HIDDEN;
use super::labels::{FieldLabel, humanize};
use crate::admin::form::duration::format_seconds;
use passquorum_domain::config::schedule::Schedule;
use passquorum_domain::config::{FieldDifference, RealmConfig};
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_sites_engine::settings::SettingInput;
use serde_json::Value;
use std::collections::BTreeMap;

/// The first of these that an item of a list has is its name.
const NAME_MEMBERS: [&str; 8] =
    ["name", "alias", "text", "group", "address", "host", "template", "connection"];
const REFERENCE_MEMBERS: [&str; 3] = ["connection", "These", "policy-administrator"];
const METHOD_MEMBERS: [&str; 5] = ["offered", "Factor", "factor", "caller_factors", "second_factors"];
/// Their values are keywords for which no setting has labels.
const KEYWORD_MEMBERS: [&str; 6] = ["role", "kind", "template", "from", "mailed", "second_factor_roles"];

pub(super) struct ValueFormatter<'a> {
    config: &'a RealmConfig,
    names_by_id: BTreeMap<&'a str, &'a str>,
}

impl<'a> ValueFormatter<'a> {
    pub(super) fn new(config: &'a RealmConfig, versions: [&'a Value; 2]) -> Self {
        let mut formatter = Self { config, names_by_id: BTreeMap::new() };
        for version in versions {
            formatter.collect_names(version);
        }
        formatter
    }

    fn collect_names(&mut self, value: &'a Value) {
        match value {
            Value::Object(members) => {
                let text = |member: &str| members.get(member).and_then(Value::as_str);
                self.names_by_id.extend(text("id").zip(NAME_MEMBERS.into_iter().find_map(text)));
                members.values().for_each(|member| self.collect_names(member));
            }
            Value::Array(items) => items.iter().for_each(|item| self.collect_names(item)),
            _ => {}
        }
    }

    pub(super) fn is_id(&self, value: &Value) -> bool {
        value.as_str().is_some_and(|id| self.names_by_id.contains_key(id))
    }

    /// The text of a single value, or the name of an object if it has one.
    pub(super) fn format(&self, label: &FieldLabel, value: &Value) -> Option<String> {
        match value {
            Value::Null | Value::Array(_) => None,
            Value::Object(_) => self.object_name(label, value),
            Value::String(text) if label.field.contains("schedules.") => {
                text.parse().ok().map(Schedule::to_explicit)
            }
            Value::Bool(is_on) => Some(if *is_on { "Yes" } else { "No" }.to_owned()),
            Value::Number(number) => {
                let text = FieldDifference::format_value(&label.field, value);
                let is_span = text != number.to_string();
                let millis = number.as_u64().filter(|millis| is_span && millis.is_multiple_of(1000));
                Some(millis.map_or(text, |millis| format_seconds(millis / 1000)))
            }
            Value::String(original) => Some(match FieldDifference::format_value(&label.field, value) {
                text if text == *original => self.format_text(label, &text),
                text if text == FieldDifference::SEALED => HIDDEN.to_owned(),
                // The description of a picture or a word list ends with its hash.
                text => text.split(" (").next().unwrap_or_default().to_owned(),
            }),
        }
    }

    fn object_name(&self, label: &FieldLabel, object: &Value) -> Option<String> {
        if let Some((kind, settings)) = variant(object) {
            let label = label.enter_member(kind);
            let own_name = if kind == "Factor" { Some(settings) } else { settings.get("name") };
            return own_name.and_then(|name| self.format(&label, name)).or(Some(label.last_part()));
        }
        let text = |member: &str| self.format(&label.enter_member(member), object.get(member)?);
        let name = NAME_MEMBERS.into_iter().find_map(text)?;
        if label.member == "workflows" && object.get("kind").is_some_and(|kind| kind != "custom") {
            return Some(Workflow::current_wording(&name).to_owned());
        }
        Some(match text("language") {
            Some(language) => format!("{name} ({language})"),
            None => name,
        })
    }

    fn format_text(&self, label: &FieldLabel, text: &str) -> String {
        let options = match label.input {
            Some(SettingInput::Choice(options) | SettingInput::MultiChoice(options)) => options,
            _ => &[],
        };
        if let Some(option) = options.iter().find(|option| option.value == text) {
            return option.label.to_owned();
        }
        match label.member.as_str() {
            _ if text.is_empty() => "empty".to_owned(),
            "authorities" => match text.matches("-----BEGIN ").count() {
                1 => "1 certificate".to_owned(),
                count => format!("{count} certificates"),
            },
            member if REFERENCE_MEMBERS.contains(&member) => {
                self.names_by_id.get(text).copied().unwrap_or("deleted").to_owned()
            }
            member if KEYWORD_MEMBERS.contains(&member) => humanize(text),
            member if METHOD_MEMBERS.contains(&member) => match text.parse() {
                Ok(ListedMethod::Factor(factor)) => self.config.general.factors.label(&factor),
                Ok(ListedMethod::Questions) => "Security questions".to_owned(),
                Ok(ListedMethod::EmailCode) => "Code by email".to_owned(),
                _ => text.to_owned(),
            },
            _ => text.to_owned(),
        }
    }
}

/// The kind and the settings of a step, a rule or another variant of an enum.
pub(super) fn variant(value: &Value) -> Option<(&str, &Value)> {
    let members = value.get("rule").unwrap_or(value).as_object()?;
    let (kind, settings) = members.iter().next()?;
    (members.len() == 1 && !NAME_MEMBERS.contains(&kind.as_str())).then_some((kind.as_str(), settings))
}

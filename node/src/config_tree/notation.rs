//! Where a tree writes a value in another way than the configuration's own document does, so that people can read and type it.

use super::locate::line_at;
use super::off::OFF;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::settings;
use std::ops::Range;
use toml::de::{DeTable, DeValue};
use toml::{Spanned, Table, Value};

/// How a value is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ValueNotation {
    /// A length of time with its unit, such as `15m`.
    Time,
    /// A day, with or without quotation marks.
    Date,
    /// A domain connection by its alias.
    Alias,
    /// A sealed value as the word `kept`.
    Secret,
    /// Left out where it is empty.
    OmitEmpty,
    /// The word `off` in place of a value.
    Off,
}

/// The notation of one file. A list on the way to a value stands for each of its items.
pub(super) struct FileNotation {
    /// The name by which the descriptions of settings know the file. They say which of its values are lengths of time.
    file: Option<&'static str>,
    values: &'static [(&'static str, ValueNotation)],
    /// The order in which the first release wrote the fields of a table, so that an upgrade changes no line of a tree under version
    /// control. Later fields follow.
    order: &'static [(&'static str, &'static [&'static str])],
}

pub(super) const PLAIN_NOTATION: FileNotation = FileNotation { file: None, values: &[], order: &[] };

pub(super) const GENERAL_NOTATION: FileNotation = FileNotation {
    file: Some("general.toml"),
    values: &[
        ("attempts.staff_max_failures", ValueNotation::Off),
        ("mirror.connection", ValueNotation::Alias),
        ("leavers.connection", ValueNotation::Alias),
        ("history.database.password", ValueNotation::Secret),
    ],
    order: &[(
        "",
        &[
            "organisation",
            "session",
            "source_limit",
            "certificate_life",
            "mirror",
            "monitors",
            "logging",
            "personal_data",
            "logon",
            "daily_tasks",
            "schedules",
        ],
    )],
};

pub(super) const EMAIL_NOTATION: FileNotation = FileNotation {
    file: Some("mail.toml"),
    values: &[
        ("texts", ValueNotation::OmitEmpty),
        ("servers.authorities", ValueNotation::OmitEmpty),
        ("servers.login.password", ValueNotation::Secret),
    ],
    order: &[("", &["sender", "sender_name", "language", "administrators"])],
};

pub(super) const WEBHOOKS_NOTATION: FileNotation = FileNotation {
    file: Some("webhooks.toml"),
    values: &[("webhooks.secret", ValueNotation::Secret), ("webhooks.credential", ValueNotation::Secret)],
    order: &[],
};

pub(super) const FACTORS_NOTATION: FileNotation = FileNotation {
    file: Some("factors.toml"),
    values: &[
        ("radius.servers.secret", ValueNotation::Secret),
        ("providers.password", ValueNotation::Secret),
        ("issuers.secret", ValueNotation::Secret),
        ("issuers.groups.connection", ValueNotation::Alias),
        ("staff.max_token_days", ValueNotation::Off),
        ("staff.kerberos.connection", ValueNotation::Alias),
        ("staff.emergency.connection", ValueNotation::Alias),
    ],
    order: &[],
};

pub(super) const PASSWORDS_NOTATION: FileNotation = FileNotation {
    file: Some("passwords.toml"),
    values: &[
        ("controllers.connection", ValueNotation::Alias),
        ("policies.scope.connection", ValueNotation::Alias),
        ("connected_systems.target.ldap.connection", ValueNotation::Alias),
        ("connected_systems.target.scim.token", ValueNotation::Secret),
    ],
    order: &[],
};

pub(super) const WORKFLOW_NOTATION: FileNotation = FileNotation {
    file: None,
    values: &[("activities.AuthenticationMethods.privileged.groups.connection", ValueNotation::Alias)],
    order: &[],
};

pub(super) const GROUPS_NOTATION: FileNotation =
    FileNotation { file: None, values: &[("groups.connection", ValueNotation::Alias)], order: &[] };

pub(super) const CONNECTION_NOTATION: FileNotation = FileNotation {
    file: Some("connections/NAME.toml"),
    values: &[("endpoint.ldaps.bind_password", ValueNotation::Secret)],
    order: &[(
        "endpoint.ldaps",
        &[
            "servers",
            "base",
            "bind_name",
            "bind_password",
            "push_sites",
            "protected_groups",
            "user_filter",
            "disabled_filter",
            "client_certificate",
            "authorities",
        ],
    )],
};

pub(super) const POLICY_NOTATION: FileNotation = FileNotation {
    file: Some("policies/NAME/policy.toml"),
    values: &[
        ("methods", ValueNotation::Off),
        ("helpdesk.verification", ValueNotation::Off),
        ("safeguards.outside_methods", ValueNotation::Off),
        ("safeguards.max_failures", ValueNotation::Off),
        ("methods.questions_until", ValueNotation::Date),
        ("safeguards.registration_until", ValueNotation::Date),
        ("scope.connection", ValueNotation::Alias),
        ("helpdesk.groups", ValueNotation::OmitEmpty),
        ("helpdesk.groups.connection", ValueNotation::Alias),
        ("helpdesk.denied.connection", ValueNotation::Alias),
        ("methods.privileged.groups", ValueNotation::OmitEmpty),
        ("methods.privileged.groups.connection", ValueNotation::Alias),
        ("safeguards.deputies.connection", ValueNotation::Alias),
        ("safeguards.protected_groups.connection", ValueNotation::Alias),
        ("enforcement.registration.except.connection", ValueNotation::Alias),
        ("enforcement.password_expiry.except.connection", ValueNotation::Alias),
    ],
    order: &[("helpdesk", &["tasks", "must_change", "verification", "groups", "denied", "workflows"])],
};

impl FileNotation {
    fn notations(&self) -> Vec<(String, ValueNotation)> {
        let times =
            self.file.into_iter().flat_map(settings::duration_paths).map(|path| (path, ValueNotation::Time));
        times.chain(self.values.iter().map(|(path, notation)| ((*path).to_owned(), *notation))).collect()
    }

    /// Writes the values of a document as people read them. `alias` names a connection by its id.
    pub(super) fn encode(&self, document: &mut Table, alias: impl Fn(&str) -> String) {
        for (path, notation) in &self.notations() {
            visit_parents(document, path, &mut |table, field| {
                let Some(value) = table.get_mut(field) else { return };
                match (notation, &*value) {
                    (ValueNotation::Time, Value::Integer(length)) => {
                        *value = Span(u64::try_from(*length).unwrap_or_default()).to_string().into();
                    }
                    (ValueNotation::Alias, Value::String(id)) => *value = alias(id).into(),
                    (ValueNotation::Secret, _) => *value = "kept".into(),
                    (ValueNotation::OmitEmpty, Value::Array(items)) if items.is_empty() => {
                        drop(table.remove(field))
                    }
                    (ValueNotation::OmitEmpty, Value::String(text)) if text.is_empty() => {
                        drop(table.remove(field))
                    }
                    _ => {}
                }
            });
        }
        for (path, fields) in self.order {
            let sort = |table: &mut Table| {
                let mut members: Vec<_> = std::mem::take(table).into_iter().collect();
                let position = |name: &str| fields.iter().position(|field| *field == name);
                members.sort_by_key(|(name, _)| position(name).unwrap_or(fields.len()));
                table.extend(members);
            };
            match path.is_empty() {
                true => sort(document),
                false => visit_parents(document, path, &mut |table, field| {
                    if let Some(Value::Table(inner)) = table.get_mut(field) {
                        sort(inner);
                    }
                }),
            }
        }
    }

    /// The text of a file with the values as the configuration's own document has them. `resolve_alias` returns the id of the connection that
    /// a field names. The lines stay as they are, so that later errors name the right ones.
    pub(super) fn decode(
        &self,
        text: &str,
        mut resolve_alias: impl FnMut(&str, &str) -> String,
        mut report: impl FnMut(usize, String),
    ) -> String {
        let mut output = text.to_owned();
        // A text that is no TOML is refused when it is read.
        let Ok(document) = DeTable::parse(text) else { return output };
        let mut edits: Vec<(Range<usize>, String)> = Vec::new();
        for (path, notation) in &self.notations() {
            visit_values(document.get_ref(), path, "", &mut |field, key, value| {
                if *notation == ValueNotation::Off {
                    let is_off = value.get_ref().as_str().is_some_and(|word| word.eq_ignore_ascii_case(OFF));
                    return edits.extend(
                        is_off.then(|| (member_span(text, key.start..value.span().end), String::new())),
                    );
                }
                let edit = match (notation, value.get_ref().as_str()) {
                    (ValueNotation::Date, _) if matches!(value.get_ref(), DeValue::Datetime(_)) => {
                        Ok(format!("\"{}\"", text.get(value.span()).unwrap_or_default()))
                    }
                    (ValueNotation::OmitEmpty | ValueNotation::Date | ValueNotation::Off, _) => return,
                    (ValueNotation::Alias, Some(alias)) => Ok(format!("\"{}\"", resolve_alias(field, alias))),
                    (ValueNotation::Alias, None) => return,
                    (ValueNotation::Secret, Some("kept")) => Ok("\"\"".to_owned()),
                    (ValueNotation::Secret, _) => Err(format!(
                        "{field}: a tree holds no secrets; write \"kept\", and enter the secret on the Admin site"
                    )),
                    (ValueNotation::Time, Some(input)) => match input.parse::<Span>() {
                        Ok(span) => Ok(span.0.to_string()),
                        Err(error) => Err(format!("`{input}`: {error}")),
                    },
                    (ValueNotation::Time, None) => {
                        Err(format!("{field}: write a length of time with its unit, such as \"15m\""))
                    }
                };
                match edit {
                    Ok(edit) => edits.push((value.span(), edit)),
                    Err(message) => {
                        report(line_at(text, value.span().start), message);
                        // Something valid stands in for it, so that the other problems of the file are found too.
                        let placeholder = if *notation == ValueNotation::Time { "0" } else { "\"\"" };
                        edits.push((value.span(), placeholder.to_owned()));
                    }
                }
            });
        }
        edits.sort_by_key(|(range, _)| std::cmp::Reverse(range.start));
        for (range, edit) in edits {
            // The parser's spans begin and end between characters, and no two values overlap.
            let lines = text.get(range.clone()).unwrap_or_default().matches('\n').count();
            output.replace_range(range, &(edit + "\n".repeat(lines).as_str()));
        }
        output
    }
}

/// Widens the place of `key = value` to a dotted key's beginning, and to the comma after it in an inline table.
fn member_span(text: &str, member: Range<usize>) -> Range<usize> {
    let before = text.get(..member.start).unwrap_or_default();
    let after = text.get(member.end..).unwrap_or_default();
    let rest = after.trim_start_matches([' ', '\t']).strip_prefix(',').unwrap_or(after);
    before.trim_end_matches(|c| !matches!(c, '\n' | '{' | ',')).len()..text.len().saturating_sub(rest.len())
}

/// Calls `visit` with each table that may hold the last field of a path, and that field.
fn visit_parents(table: &mut Table, path: &str, visit: &mut dyn FnMut(&mut Table, &str)) {
    let Some((first, rest)) = path.split_once('.') else { return visit(table, path) };
    match table.get_mut(first) {
        Some(Value::Table(inner)) => visit_parents(inner, rest, visit),
        Some(Value::Array(items)) => {
            let inner = items.iter_mut().filter_map(Value::as_table_mut);
            inner.for_each(|inner| visit_parents(inner, rest, visit));
        }
        _ => {}
    }
}

type ValueVisitor<'v> = dyn FnMut(&str, Range<usize>, &Spanned<DeValue<'_>>) + 'v;

/// Calls `visit` with each value at a path, and with its field such as `groups[0].connection` and the place of its last key.
fn visit_values(table: &DeTable<'_>, path: &str, prefix: &str, visit: &mut ValueVisitor<'_>) {
    let (first, rest) = path.split_once('.').map_or((path, None), |(first, rest)| (first, Some(rest)));
    let field = if prefix.is_empty() { first.to_owned() } else { format!("{prefix}.{first}") };
    let Some((key, value)) = table.get_key_value(first) else { return };
    match (value.get_ref(), rest) {
        (_, None) => visit(&field, key.span(), value),
        (DeValue::Table(inner), Some(rest)) => visit_values(inner, rest, &field, visit),
        (DeValue::Array(items), Some(rest)) => {
            for (index, item) in items.iter().enumerate() {
                if let Some(inner) = item.get_ref().as_table() {
                    visit_values(inner, rest, &format!("{field}[{index}]"), visit);
                }
            }
        }
        _ => {}
    }
}

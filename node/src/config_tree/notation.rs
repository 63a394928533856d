//! Where a tree writes a value in another way than the configuration's own document does, so that people can read and type it.

use super::locate::line_at;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::configuration::settings;
use std::ops::Range;
use toml::de::{DeTable, DeValue};
use toml::{Spanned, Table, Value};

/// How a value is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Notation {
    /// A length of time with its unit, such as `15m`.
    Time,
    /// A domain connection by its alias.
    Alias,
    /// A sealed value as the word `kept`.
    Kept,
    /// Left out where it is empty.
    Filled,
}

/// The notation of one file. A list on the way to a value stands for each of its items.
pub(super) struct Form {
    /// The name by which the descriptions of settings know the file. They say which of its values are lengths of time.
    file: Option<&'static str>,
    notes: &'static [(&'static str, Notation)],
    /// The order in which the first release wrote the fields of a table, so that an upgrade changes no line of a tree under version
    /// control. Later fields follow.
    order: &'static [(&'static str, &'static [&'static str])],
}

pub(super) const PLAIN: Form = Form { file: None, notes: &[], order: &[] };

pub(super) const GENERAL: Form = Form {
    file: Some("general.toml"),
    notes: &[
        ("mirror.connection", Notation::Alias),
        ("leavers.connection", Notation::Alias),
        ("history.database.password", Notation::Kept),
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

pub(super) const MAIL: Form = Form {
    file: Some("mail.toml"),
    notes: &[
        ("texts", Notation::Filled),
        ("servers.authorities", Notation::Filled),
        ("servers.login.password", Notation::Kept),
    ],
    order: &[("", &["sender", "sender_name", "language", "administrators"])],
};

pub(super) const WEBHOOKS: Form = Form {
    file: Some("webhooks.toml"),
    notes: &[("webhooks.secret", Notation::Kept), ("webhooks.credential", Notation::Kept)],
    order: &[],
};

pub(super) const FACTORS: Form = Form {
    file: Some("factors.toml"),
    notes: &[
        ("radius.servers.secret", Notation::Kept),
        ("providers.password", Notation::Kept),
        ("issuers.secret", Notation::Kept),
        ("issuers.groups.connection", Notation::Alias),
        ("staff.kerberos.connection", Notation::Alias),
        ("staff.emergency.connection", Notation::Alias),
    ],
    order: &[],
};

pub(super) const PASSWORDS: Form = Form {
    file: Some("passwords.toml"),
    notes: &[
        ("controllers.connection", Notation::Alias),
        ("policies.scope.connection", Notation::Alias),
        ("connected_systems.target.ldap.connection", Notation::Alias),
        ("connected_systems.target.scim.token", Notation::Kept),
    ],
    order: &[],
};

pub(super) const WORKFLOW: Form = Form {
    file: None,
    notes: &[("activities.AuthenticationMethods.privileged.groups.connection", Notation::Alias)],
    order: &[],
};

pub(super) const GROUPS: Form =
    Form { file: None, notes: &[("groups.connection", Notation::Alias)], order: &[] };

pub(super) const CONNECTION: Form = Form {
    file: Some("connections/NAME.toml"),
    notes: &[("endpoint.ldaps.bind_password", Notation::Kept)],
    order: &[(
        "endpoint.ldaps",
        &["servers", "base", "bind_name", "bind_password", "push_sites", "protected_groups", "authorities"],
    )],
};

pub(super) const POLICY: Form = Form {
    file: Some("policies/NAME/policy.toml"),
    notes: &[
        ("scope.connection", Notation::Alias),
        ("helpdesk.groups", Notation::Filled),
        ("helpdesk.groups.connection", Notation::Alias),
        ("helpdesk.denied.connection", Notation::Alias),
        ("methods.privileged.groups", Notation::Filled),
        ("methods.privileged.groups.connection", Notation::Alias),
        ("safeguards.protected_groups.connection", Notation::Alias),
        ("enforcement.registration.except.connection", Notation::Alias),
        ("enforcement.password_expiry.except.connection", Notation::Alias),
    ],
    order: &[("helpdesk", &["tasks", "must_change", "verification", "groups", "denied", "workflows"])],
};

impl Form {
    fn notations(&self) -> Vec<(String, Notation)> {
        let times = self.file.into_iter().flat_map(settings::times_in).map(|path| (path, Notation::Time));
        times.chain(self.notes.iter().map(|(path, notation)| ((*path).to_owned(), *notation))).collect()
    }

    /// Writes the values of a document as people read them. `alias` names a connection by its id.
    pub(super) fn write(&self, document: &mut Table, alias: impl Fn(&str) -> String) {
        for (path, notation) in &self.notations() {
            each_holder(document, path, &mut |table, field| {
                let Some(value) = table.get_mut(field) else { return };
                match (notation, &*value) {
                    (Notation::Time, Value::Integer(length)) => {
                        *value = Span(u64::try_from(*length).unwrap_or_default()).to_string().into();
                    }
                    (Notation::Alias, Value::String(id)) => *value = alias(id).into(),
                    (Notation::Kept, _) => *value = "kept".into(),
                    (Notation::Filled, Value::Array(items)) if items.is_empty() => drop(table.remove(field)),
                    (Notation::Filled, Value::String(text)) if text.is_empty() => drop(table.remove(field)),
                    _ => {}
                }
            });
        }
        for (path, fields) in self.order {
            let sort = |table: &mut Table| {
                let mut members: Vec<_> = std::mem::take(table).into_iter().collect();
                let place = |name: &str| fields.iter().position(|field| *field == name);
                members.sort_by_key(|(name, _)| place(name).unwrap_or(fields.len()));
                table.extend(members);
            };
            match path.is_empty() {
                true => sort(document),
                false => each_holder(document, path, &mut |table, field| {
                    if let Some(Value::Table(inner)) = table.get_mut(field) {
                        sort(inner);
                    }
                }),
            }
        }
    }

    /// The text of a file with the values as the configuration's own document has them. `meant` returns the id of the connection that
    /// a field names. The lines stay as they are, so that later errors name the right ones.
    pub(super) fn read(
        &self,
        text: &str,
        mut meant: impl FnMut(&str, &str) -> String,
        mut refuse: impl FnMut(usize, String),
    ) -> String {
        let mut read = text.to_owned();
        // A text that is no TOML is refused when it is read.
        let Ok(document) = DeTable::parse(text) else { return read };
        let mut edits: Vec<(Range<usize>, String)> = Vec::new();
        for (path, notation) in &self.notations() {
            each_value(document.get_ref(), path, "", &mut |field, value| {
                let edit = match (notation, value.get_ref().as_str()) {
                    (Notation::Filled, _) => return,
                    (Notation::Alias, Some(alias)) => Ok(format!("\"{}\"", meant(field, alias))),
                    (Notation::Alias, None) => return,
                    (Notation::Kept, Some("kept")) => Ok("\"\"".to_owned()),
                    (Notation::Kept, typed) => {
                        Err(format!("unknown variant `{}`, expected `kept`", typed.unwrap_or_default()))
                    }
                    (Notation::Time, Some(typed)) => match typed.parse::<Span>() {
                        Ok(span) => Ok(span.0.to_string()),
                        Err(error) => Err(format!("`{typed}`: {error}")),
                    },
                    (Notation::Time, None) => {
                        Err(format!("{field}: write a length of time with its unit, such as \"15m\""))
                    }
                };
                match edit {
                    Ok(edit) => edits.push((value.span(), edit)),
                    Err(why) => {
                        refuse(line_at(text, value.span().start), why);
                        // Something valid stands in for it, so that the other problems of the file are found too.
                        let stands_in = if *notation == Notation::Time { "0" } else { "\"\"" };
                        edits.push((value.span(), stands_in.to_owned()));
                    }
                }
            });
        }
        edits.sort_by_key(|(range, _)| std::cmp::Reverse(range.start));
        for (range, edit) in edits {
            // The parser's spans begin and end between characters, and no two values overlap.
            let lines = text.get(range.clone()).unwrap_or_default().matches('\n').count();
            read.replace_range(range, &(edit + "\n".repeat(lines).as_str()));
        }
        read
    }
}

/// Calls `act` with each table that may hold the last field of a path, and that field.
fn each_holder(table: &mut Table, path: &str, act: &mut dyn FnMut(&mut Table, &str)) {
    let Some((first, rest)) = path.split_once('.') else { return act(table, path) };
    match table.get_mut(first) {
        Some(Value::Table(inner)) => each_holder(inner, rest, act),
        Some(Value::Array(items)) => {
            let inner = items.iter_mut().filter_map(Value::as_table_mut);
            inner.for_each(|inner| each_holder(inner, rest, act));
        }
        _ => {}
    }
}

/// Calls `act` with each value at a path, and with its field such as `groups[0].connection`.
fn each_value(
    table: &DeTable<'_>,
    path: &str,
    above: &str,
    act: &mut dyn FnMut(&str, &Spanned<DeValue<'_>>),
) {
    let (first, rest) = path.split_once('.').map_or((path, None), |(first, rest)| (first, Some(rest)));
    let field = if above.is_empty() { first.to_owned() } else { format!("{above}.{first}") };
    let Some(value) = table.get(first) else { return };
    match (value.get_ref(), rest) {
        (_, None) => act(&field, value),
        (DeValue::Table(inner), Some(rest)) => each_value(inner, rest, &field, act),
        (DeValue::Array(items), Some(rest)) => {
            for (index, item) in items.iter().enumerate() {
                if let Some(inner) = item.get_ref().as_table() {
                    each_value(inner, rest, &format!("{field}[{index}]"), act);
                }
            }
        }
        _ => {}
    }
}

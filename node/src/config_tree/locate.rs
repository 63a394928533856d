//! Lines in a tree's files: of a byte, and of the field that a problem of the configuration names.

use super::{
    BRANDING_FILE, EMAIL_FILE, FACTORS_FILE, LANGUAGES_FILE, PASSWORDS_FILE, TREE_FILE, TreeProblem,
    WEBHOOKS_FILE,
};
use passquorum_domain::config::ConfigProblem;
use toml::de::{DeTable, DeValue};

/// The line, counted from 1, that a byte is on.
pub(super) fn line_at(text: &str, offset: usize) -> usize {
    text.bytes().take(offset).filter(|byte| *byte == b'\n').count().saturating_add(1)
}

/// The line of a field such as `lockout.threshold` or `groups[0].connection`, or of the nearest thing around it that is
/// there.
pub(super) fn line_of(text: &str, field: &str) -> Option<usize> {
    let document = DeTable::parse(text).ok()?;
    let mut value: &DeValue<'_> = &DeValue::Table(document.get_ref().clone());
    let mut found = None;
    for part in field.split(['.', '[']).filter(|part| !part.is_empty()) {
        let next = match (value, part.strip_suffix(']')) {
            (DeValue::Table(table), None) => {
                table.iter().find(|(key, _)| key.get_ref() == part).map(|(key, value)| (key.span(), value))
            }
            (DeValue::Array(items), Some(index)) => {
                let item = index.parse::<usize>().ok().and_then(|index| items.get(index));
                item.map(|item| (item.span(), item))
            }
            _ => None,
        };
        let Some((span, inner)) = next else { break };
        found = Some(span.start);
        value = inner.get_ref();
    }
    found.map(|offset| line_at(text, offset))
}

/// The innermost field that starts on a line.
pub(super) fn field_at(text: &str, line: usize) -> Option<String> {
    fn search(value: &DeValue<'_>, is_on_line: &dyn Fn(usize) -> bool) -> Option<String> {
        let visit = |name: String, start, inner| {
            search(inner, is_on_line)
                .or_else(|| is_on_line(start).then(String::new))
                .map(|rest| name + rest.as_str())
        };
        match value {
            DeValue::Table(table) => table.iter().find_map(|(key, inner)| {
                visit(format!(".{}", key.get_ref()), key.span().start, inner.get_ref())
            }),
            DeValue::Array(items) => items
                .iter()
                .enumerate()
                .find_map(|(index, item)| visit(format!("[{index}]"), item.span().start, item.get_ref())),
            _ => None,
        }
    }
    search(&DeValue::Table(DeTable::parse(text).ok()?.into_inner()), &|offset| line_at(text, offset) == line)
}

/// The names of a tree's files, in the order of the configuration.
#[derive(Default)]
pub(super) struct FileNames {
    pub(super) connections: Vec<String>,
    pub(super) policies: Vec<PolicyFileNames>,
}

/// The names of one policy's files.
#[derive(Default)]
pub(super) struct PolicyFileNames {
    pub(super) folder: String,
    pub(super) workflows: Vec<String>,
}

impl FileNames {
    /// The file and the field in it that a problem of the configuration is about.
    pub(super) fn locate(&self, field: &str) -> (String, String) {
        if let Some((index, rest)) = split_list_item(field, "connections") {
            let file = self.connections.get(index).map(|name| format!("connections/{name}.toml"));
            let outer = ["alias", "profile_attribute", "former_profile_attribute", "id"]
                .iter()
                .any(|outer| rest.starts_with(outer));
            let rest = if outer { rest.to_owned() } else { format!("endpoint.ldaps.{rest}") };
            return (file.unwrap_or_else(|| TREE_FILE.to_owned()), rest);
        }
        if let Some((index, rest)) = split_list_item(field, "policies") {
            return self
                .policies
                .get(index)
                .map_or_else(|| in_tree_file(field), |policy| policy.locate(rest));
        }
        for roles in ["administrators", "helpdesk"] {
            if let Some(rest) = field.strip_prefix(roles) {
                return (format!("{roles}.toml"), format!("groups{rest}"));
            }
        }
        if let Some(rest) = field.strip_prefix("general.mail.") {
            return (EMAIL_FILE.to_owned(), rest.to_owned());
        }
        if let Some(rest) = field.strip_prefix("general.factors.") {
            return (FACTORS_FILE.to_owned(), rest.to_owned());
        }
        if let Some(rest) = field.strip_prefix("general.passwords.") {
            return (PASSWORDS_FILE.to_owned(), rest.to_owned());
        }
        if let Some(rest) = field.strip_prefix("general.languages.") {
            return (LANGUAGES_FILE.to_owned(), rest.to_owned());
        }
        if let Some(rest) = field.strip_prefix("general.looks.") {
            return (BRANDING_FILE.to_owned(), rest.to_owned());
        }
        if let Some(rest) = field.strip_prefix("general.webhooks") {
            return (WEBHOOKS_FILE.to_owned(), format!("webhooks{rest}"));
        }
        match field.strip_prefix("general.") {
            Some(rest) => ("general.toml".to_owned(), rest.to_owned()),
            None => in_tree_file(field),
        }
    }
}

impl PolicyFileNames {
    fn locate(&self, field: &str) -> (String, String) {
        let file = |name: &str| format!("{}/{name}.toml", self.folder);
        if let Some((index, rest)) = split_list_item(field, "workflows")
            && let Some(name) = self.workflows.get(index)
        {
            return (file(&format!("workflows/{name}")), rest.to_owned());
        }
        if let Some(rest) = field.strip_prefix("qa.") {
            return (file("questions"), rest.to_owned());
        }
        match field.strip_prefix("password_rules") {
            Some(rest) => (file("password"), format!("rules{rest}")),
            None => (file("policy"), field.to_owned()),
        }
    }
}

fn in_tree_file(field: &str) -> (String, String) {
    (TREE_FILE.to_owned(), field.to_owned())
}

/// Takes `list[3].rest` apart.
fn split_list_item<'a>(field: &'a str, list: &str) -> Option<(usize, &'a str)> {
    let (index, rest) = field.strip_prefix(list)?.strip_prefix('[')?.split_once(']')?;
    Some((index.parse().ok()?, rest.strip_prefix('.').unwrap_or(rest)))
}

/// A problem of the configuration as a problem of its file.
pub(super) fn locate_problem(
    file_names: &FileNames,
    problem: &ConfigProblem,
    text_of: impl Fn(&str) -> String,
) -> TreeProblem {
    let (file, field) = file_names.locate(&problem.field);
    let line = line_of(&text_of(&file), &field);
    TreeProblem { file, line, message: format!("{field}: {}", problem.message) }
}

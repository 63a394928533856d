//! Turns a path in the configuration into the labels of the forms.

use passquorum_domain::config::{ConfigProblem, ObjectChange, ObjectDifference, PathPart, RealmConfig};
use passquorum_sites_engine::activity;
use passquorum_sites_engine::settings::{self, Setting, SettingInput, to_json_fields};

/// The members that lead to other settings: the member before it if that matters, the member, its label unless a setting has one,
/// and the type of its settings in [`settings::ALL_SECTIONS`]. A member with the label `-` is left out of labels.
pub const MEMBER_LABELS: &[(&str, &str, &str, &str)] = &[
    ("", "general", "General settings", "General"),
    ("", "connections", "Domains", "Connection"),
    ("", "endpoint", "-", ""),
    ("", "Ldaps", "-", "Ldaps"),
    ("passwords", "policies", "Password policies", "PasswordPolicy"),
    ("", "policies", "Policies", "Policy"),
    ("", "workflows", "Workflows", ""),
    ("", "activities", "Steps", ""),
    ("", "connection", "Domain", ""),
    ("", "allowed_ous", "Allowed OUs", ""),
    ("", "denied_ous", "Denied OUs", ""),
    ("", "scope", "Users", "PasswordScope"),
    ("", "qa", "Security questions", "QaPolicy"),
    ("", "lockout", "Lockout", "Lockout"),
    ("", "source_limit", "Limit per IP address", "Lockout"),
    ("policies", "methods", "Methods", "MethodList"),
    ("", "needs", "What a reset needs", "Requirement"),
    ("", "safeguards", "Safeguards", "Safeguards"),
    ("", "first_password", "First password", "FirstPasswordSettings"),
    ("", "notices", "Notifications", "Notices"),
    ("", "enforcement", "Reminders", "EnforcementRules"),
    ("", "helpdesk", "Helpdesk", "HelpdeskPolicy"),
    ("", "verification", "", "Verification"),
    ("", "password_rules", "Password rules", ""),
    ("password_rules", "Dictionary", "", "DictionaryRule"),
    ("password_rules", "Properties", "Details of the user", "PropertiesRule"),
    ("", "passwords", "-", ""),
    ("", "rules", "Rules", "PolicyRule"),
    ("", "rule", "-", ""),
    ("", "Dictionary", "", "WordRule"),
    ("", "Properties", "User properties", "AttributeRule"),
    ("", "Breached", "Refuse breached passwords", ""),
    ("", "Common", "Refuse common passwords", ""),
    ("", "message", "", "PolicyMessage"),
    ("", "controllers", "Domain controllers", "ControllerSettings"),
    ("passwords", "connected_systems", "Connected system", "ConnectedSystem"),
    ("connected_systems", "target", "-", ""),
    ("target", "ldap", "-", "LdapTarget"),
    ("target", "scim", "-", "ScimTarget"),
    ("", "mirror", "Clients", "MirrorSettings"),
    ("policies", "mail", "Email", "PolicyMail"),
    ("", "mail", "Email", "Mail"),
    ("mail", "servers", "Server", "MailServer"),
    ("", "login", "-", "MailLogin"),
    ("", "oauth", "OAuth", "OauthClient"),
    ("", "logon", "Identification", "Logon"),
    ("", "identifier", "-", "LogonIdentifier"),
    ("", "search", "", "LogonSearch"),
    ("", "looks", "Appearance", "Looks"),
    ("", "accent", "Colour", "Accent"),
    ("", "webhooks", "Webhook", "Webhook"),
    ("", "factors", "", "Factors"),
    ("", "radius", "RADIUS", "Radius"),
    ("radius", "servers", "Server", "RadiusServer"),
    ("", "providers", "Provider", "Provider"),
    ("providers", "start", "", "ProviderRequest"),
    ("providers", "poll", "", "ProviderRequest"),
    ("providers", "check", "", "ProviderRequest"),
    ("factors", "issuers", "Identity provider", "Issuer"),
    ("", "staff", "Admin and Helpdesk sign-in", "StaffSignIn"),
    ("", "offline", "Offline reset", "OfflineSettings"),
    ("", "reports", "", "ReportSettings"),
    ("", "history", "", "HistorySettings"),
    ("", "attempts", "", "AttemptSettings"),
    ("", "languages", "", "LanguageSettings"),
    ("", "Factor", "Method", ""),
    ("", "privileged", "Privileged users", ""),
    ("", "authorities", "Trusted CAs", ""),
    ("", "These", "Selected questions", ""),
    ("", "except", "Excluded groups", ""),
    ("", "denied", "Denied groups", ""),
    ("registration", "days", "Days of the reminders", ""),
    ("password_expiry", "days", "Days before it expires", ""),
    ("", "around", "Script", ""),
];

/// The label of a list, and that of one of its items.
const ITEM_LABELS: [(&str, &str); 4] = [
    ("Domains", "Domain"),
    ("Policies", "Policy"),
    ("Password policies", "Password policy"),
    ("Workflows", "Workflow"),
];
const MAX_LISTED_SETTINGS: usize = 10;

/// The labels along a path, and the last setting on it.
#[derive(Clone, Default)]
pub(super) struct FieldLabel {
    /// The labels that lead to the object.
    headings: Vec<String>,
    /// The labels within the object.
    parts: Vec<String>,
    settings: Vec<Setting>,
    pub(super) input: Option<SettingInput>,
    pub(super) member: String,
    /// The path within the object, without the keys of items.
    pub(super) field: String,
}

/// Names the settings that differ, without their values.
pub(crate) fn list_settings(differences: &[ObjectDifference]) -> String {
    let mut names = Vec::new();
    for object in differences {
        let label = FieldLabel::default().follow_path(&object.path);
        if object.change == ObjectChange::Changed {
            names.extend(object.fields.iter().map(|field| label.follow_path(&field.path).text()));
        } else {
            names.push(label.text());
        }
    }
    names.dedup();
    let rest = if names.len() > MAX_LISTED_SETTINGS { " and more" } else { "" };
    names.truncate(MAX_LISTED_SETTINGS);
    names.join("; ") + rest
}

/// A problem with labels in place of its path. See [`describe_path`].
pub(crate) fn describe_problem(problem: &ConfigProblem, config: Option<&RealmConfig>) -> String {
    format!("{}: {}", describe_path(&problem.field, config), problem.message)
}

/// Labels a path such as `policies[0].name` or `policies[Staff].name`. An item is numbered unless the path or `config`
/// names it.
pub(crate) fn describe_path(path: &str, config: Option<&RealmConfig>) -> String {
    let document = serde_json::to_value(config).unwrap_or_default();
    let mut value = Some(&document);
    let mut label = FieldLabel::default();
    for segment in path.split(']') {
        let (members, key) = segment.split_once('[').unwrap_or((segment, ""));
        for name in members.split('.').filter(|name| !name.is_empty()) {
            // The path of a problem leaves out the connection's endpoint.
            if label.member == "connections"
                && schema_settings("Ldaps").iter().any(|setting| setting.field == name)
            {
                label = label.enter_member("Ldaps");
            }
            label = label.enter_member(name);
            value = value.and_then(|parent| parent.get(name));
        }
        if let Ok(index) = key.parse::<usize>() {
            value = value.and_then(|list| list.get(index));
            match ["name", "alias"].into_iter().find_map(|name| value?.get(name)?.as_str()) {
                Some(name) => label = label.enter_item(name),
                None => label.parts.push(format!("Entry {}", index.saturating_add(1))),
            }
        } else if !key.is_empty() {
            label = label.enter_item(key);
        }
    }
    label.text()
}

/// `allowed_groups` and `MailCode` as words.
pub(super) fn humanize(name: &str) -> String {
    let mut words = String::new();
    for character in name.chars() {
        match character {
            _ if words.is_empty() => words.extend(character.to_uppercase()),
            '_' | '-' => words.push(' '),
            _ if character.is_uppercase() => {
                words.extend(std::iter::once(' ').chain(character.to_lowercase()))
            }
            _ => words.push(character),
        }
    }
    words
}

pub fn schema_settings(schema: &str) -> Vec<Setting> {
    settings::ALL_SECTIONS
        .iter()
        .filter(|item| item.schema == schema)
        .flat_map(|item| item.settings.concat())
        .collect()
}

impl FieldLabel {
    pub(super) fn text(&self) -> String {
        if self.parts.is_empty() { humanize(&self.member) } else { self.parts.join(" › ") }
    }

    pub(super) fn heading(&self) -> String {
        [self.headings.as_slice(), self.parts.as_slice()].concat().join(" › ")
    }

    pub(super) fn last_part(&self) -> String {
        self.parts.last().cloned().unwrap_or_else(|| humanize(&self.member))
    }

    fn follow_path(&self, path: &[PathPart]) -> Self {
        path.iter().fold(self.clone(), |parent, part| match part {
            PathPart::Member(names) => {
                names.split('.').fold(parent, |parent, name| parent.enter_member(name))
            }
            PathPart::Item { key, .. } if key.parse::<usize>().is_ok() => parent,
            PathPart::Item { label, .. } => parent.enter_item(label),
        })
    }

    /// Starts below a heading. Only a policy or another item repeats its heading in those of its parts.
    pub(super) fn enter_object(&self) -> Self {
        let headings = Vec::from_iter(self.field.ends_with(']').then(|| self.heading()));
        Self { headings, parts: Vec::new(), field: String::new(), ..self.clone() }
    }

    pub(super) fn enter_item(&self, name: &str) -> Self {
        let mut item = self.clone();
        let list = item.parts.pop().unwrap_or_else(|| Self::default().enter_member(&self.member).text());
        let kind =
            ITEM_LABELS.iter().find(|(plural, _)| *plural == list).map_or(list.as_str(), |(_, kind)| *kind);
        item.parts.push(format!("{kind} “{name}”"));
        item.field.push_str("[]");
        item
    }

    /// Enters an item that is named by its kind, such as a step or a rule.
    pub(super) fn enter_variant(&self, kind: &str) -> Self {
        Self { parts: self.enter_member(kind).parts, field: format!("{}[]", self.field), ..self.clone() }
    }

    pub(super) fn enter_member(&self, name: &str) -> Self {
        let parent = self.member.as_str();
        let setting = self.settings.iter().find(|setting| setting.field == name).copied();
        let member = MEMBER_LABELS
            .iter()
            .find(|(before, member, ..)| *member == name && ["", parent].contains(before));
        let kinds = if parent == "activities" { activity::kinds().to_vec() } else { Vec::new() };
        let step = kinds.iter().find(|kind| to_json_fields(kind).contains_key(name));
        let label = match (step, setting, member) {
            (Some(step), ..) => activity::label(step).to_owned(),
            (_, Some(setting), _) => setting.label.to_owned(),
            (.., Some((_, _, label, _))) if !label.is_empty() => (*label).to_owned(),
            // A translation is named by its language tag.
            _ if ["names", "descriptions", "texts", "labels", "instructions", "options"]
                .contains(&parent) =>
            {
                name.to_owned()
            }
            _ => humanize(name),
        };
        let mut parts = self.parts.clone();
        if label != "-" && parts.last() != Some(&label) {
            parts.push(label);
        }
        let settings = match (step, member) {
            (Some(step), _) => [activity::settings(step), &schema_settings(name)].concat(),
            (_, Some((.., schema))) => schema_settings(schema),
            _ => schema_settings(&format!("{name}Rule")),
        };
        Self {
            headings: self.headings.clone(),
            parts,
            settings,
            input: setting.map(|setting| setting.input),
            member: name.to_owned(),
            field: if self.field.is_empty() { name.to_owned() } else { format!("{}.{name}", self.field) },
        }
    }
}

//! Turns a path in the configuration into the labels of the forms.

use super::{NO, YES};
use passquorum_domain::config::{PathPart, RealmConfig};
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_sites_engine::activity;
use passquorum_sites_engine::configuration::settings::{self, Setting, SettingInput, to_json_fields};

/// The members that lead to other settings: the member before it if that matters, the member, its label unless a setting has one,
/// and the type of its settings in [`settings::ALL_SECTIONS`]. A member with the label `-` is left out of labels.
pub const MEMBER_LABELS: &[(&str, &str, &str, &str)] = &[
    ("", "general", "General settings", "General"),
    ("", "connections", "Domain", "Connection"),
    ("", "endpoint", "-", ""),
    ("", "Ldaps", "-", "Ldaps"),
    ("passwords", "policies", "Password policy", "PasswordPolicy"),
    ("", "policies", "Policy", "Policy"),
    ("", "workflows", "Workflow", ""),
    ("", "activities", "-", ""),
    ("", "connection", "Domain", ""),
    ("", "allowed_ous", "Allowed OUs", ""),
    ("", "denied_ous", "Denied OUs", ""),
    ("", "scope", "Users", "PasswordScope"),
    ("", "qa", "Security questions", "QaPolicy"),
    ("", "lockout", "Lockout", "Lockout"),
    ("", "source_limit", "Limit for one address", "Lockout"),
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
    ("", "rules", "-", "PolicyRule"),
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
    ("", "mirror", "Legacy clients", "MirrorSettings"),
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
    ("", "staff", "Staff sign-in", "StaffSignIn"),
    ("", "offline", "Offline reset", "OfflineSettings"),
    ("", "reports", "", "ReportSettings"),
    ("", "history", "", "HistorySettings"),
    ("", "attempts", "", "AttemptSettings"),
    ("", "languages", "", "LanguageSettings"),
    ("", "Factor", "-", ""),
    ("", "around", "Script", ""),
];

/// The labels along a path, and the last setting on it.
#[derive(Default)]
pub(super) struct FieldLabel {
    parts: Vec<String>,
    settings: Vec<Setting>,
    setting: Option<Setting>,
    member: String,
    /// Whether the path ends at an item of a list, whose value is its name.
    is_item: bool,
}

pub(super) fn heading(object: &[PathPart]) -> String {
    FieldLabel::default().follow_path(object).parts.join(" › ")
}

/// `allowed_groups` and `MailCode` as words.
fn humanize(name: &str) -> String {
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
    /// Returns none for an id, which no form shows.
    pub(super) fn for_field(object: &[PathPart], field: &[PathPart]) -> Option<Self> {
        let parent = Self::default().follow_path(object);
        let label = Self { parts: Vec::new(), ..parent }.follow_path(field);
        (label.member != "id").then_some(label)
    }

    fn follow_path(mut self, path: &[PathPart]) -> Self {
        for (index, part) in path.iter().enumerate() {
            match part {
                PathPart::Member(name) => self.enter_member(name),
                PathPart::Item { key, label } => {
                    self.is_item = index + 1 == path.len();
                    let is_named = key.parse::<usize>().is_err() && !self.is_value();
                    if let Some(list) = self.parts.last_mut().filter(|_| is_named) {
                        *list = format!("{list} “{label}”");
                    } else if is_named {
                        self.parts.push(format!("“{label}”"));
                    }
                }
            }
        }
        self
    }

    /// The last item of an object's path names that object. That of a field's path is a value.
    fn is_value(&self) -> bool {
        self.is_item && !["connections", "policies", "workflows"].contains(&self.member.as_str())
    }

    fn enter_member(&mut self, name: &str) {
        let parent = std::mem::replace(&mut self.member, name.to_owned());
        let setting = self.settings.iter().find(|setting| setting.field == name).copied();
        let member = MEMBER_LABELS
            .iter()
            .find(|(before, member, ..)| *member == name && ["", &parent].contains(before));
        let kinds = if parent == "activities" { activity::kinds().to_vec() } else { Vec::new() };
        let step = kinds.iter().find(|kind| to_json_fields(kind).contains_key(name));
        let label = match (step, setting, member) {
            (Some(step), ..) => activity::label(step).to_owned(),
            (_, Some(setting), _) => setting.label.to_owned(),
            (.., Some((_, _, label, _))) if !label.is_empty() => (*label).to_owned(),
            // A translation is named by its language tag.
            _ if ["names", "descriptions", "texts", "labels", "instructions"].contains(&parent.as_str()) => {
                name.to_owned()
            }
            _ => humanize(name),
        };
        self.parts.extend(Some(label).filter(|label| label != "-"));
        self.settings = match (step, member) {
            (Some(step), _) => [activity::settings(step), &schema_settings(name)].concat(),
            (_, Some((.., schema))) => schema_settings(schema),
            _ => schema_settings(&format!("{name}Rule")),
        };
        (self.setting, self.is_item) = (setting, name == "Factor");
    }

    /// The label and the value of a row. Each item of a list has a row that says whether it is there.
    pub(super) fn format_row(&self, value: &str, config: &RealmConfig) -> (String, String) {
        let options = match self.setting.map(|setting| setting.input) {
            Some(SettingInput::Choice(options) | SettingInput::MultiChoice(options)) => options,
            _ => &[],
        };
        let is_method = ["offered", "Factor", "factor", "caller_factors", "second_factors"]
            .contains(&self.member.as_str());
        let is_text = matches!(
            self.setting.map(|setting| setting.input),
            Some(SettingInput::Line | SettingInput::Paragraphs)
        );
        let domain = config
            .connections
            .iter()
            .find(|item| self.member == "connection" && item.id.to_string() == value);
        let display_value = match (options.iter().find(|option| option.value == value), domain, value.parse())
        {
            (Some(option), ..) => option.label.to_owned(),
            (_, Some(domain), _) => domain.alias.clone(),
            (.., Ok(ListedMethod::Factor(factor))) if is_method => config.general.factors.label(&factor),
            (.., Ok(ListedMethod::Questions)) if is_method => "Security questions".to_owned(),
            (.., Ok(ListedMethod::EmailCode)) if is_method => "Code by email".to_owned(),
            _ if !is_text && ["true", "{}"].contains(&value) => YES.to_owned(),
            _ if !is_text && value == "false" => NO.to_owned(),
            _ => value.to_owned(),
        };
        let label = if self.parts.is_empty() { humanize(&self.member) } else { self.parts.join(" › ") };
        if self.is_item {
            (format!("{label}: {display_value}"), YES.to_owned())
        } else {
            (label, display_value)
        }
    }
}

//! The settings of the realm in the words of the people who change them. Each is described once: the forms of the Admin site, the
//! API's document and the manual are made from these tables.

pub mod connection;
pub mod email;
pub mod factors;
pub mod general;
pub mod helpdesk;
pub mod password;
pub mod policy;
pub mod reports;

use serde::Serialize;
use serde_json::{Map, Value};

/// One field of a configuration type. Its label and hint must also suit files and the API. A form derives what only it
/// needs, such as the unit of a number, from `entry`.
#[derive(Debug, Clone, Copy)]
pub struct Setting {
    pub field: &'static str,
    pub label: &'static str,
    pub hint: &'static str,
    pub entry: SettingInput,
}

/// How a person enters a value.
#[derive(Debug, Clone, Copy)]
pub enum SettingInput {
    Line,
    /// One line. An empty one stands for no value.
    OptionalLine,
    /// One entry a line.
    Lines,
    /// Lines that are one text, such as PEM certificates.
    Block,
    Paragraphs,
    Number,
    /// A number. Nothing entered stands for no value.
    OptionalNumber,
    /// A length of time, in whole seconds.
    Seconds,
    Checkbox,
    /// One of these. The first stands for a value that is left out.
    Choice(&'static [SettingOption]),
    /// Any of these, each with a box to tick.
    MultiChoice(&'static [SettingOption]),
    /// The form has its own code for this field.
    Custom,
}

/// A value that has a name.
#[derive(Debug, Clone, Copy)]
pub struct SettingOption {
    /// As the configuration writes it.
    pub value: &'static str,
    pub label: &'static str,
    pub hint: &'static str,
}

pub(crate) const fn setting(
    field: &'static str,
    label: &'static str,
    hint: &'static str,
    entry: SettingInput,
) -> Setting {
    Setting { field, label, hint, entry }
}

pub(crate) const fn named(value: &'static str, label: &'static str) -> SettingOption {
    SettingOption { value, label, hint: "" }
}

pub(crate) const fn explained(value: &'static str, label: &'static str, hint: &'static str) -> SettingOption {
    SettingOption { value, label, hint }
}

/// The settings of one type of the configuration.
#[derive(Debug, Clone, Copy)]
pub struct SettingsSection {
    /// What the API's document calls the type.
    pub schema: &'static str,
    /// What the manual calls it.
    pub title: &'static str,
    /// Where it stands in a tree of files.
    pub place: &'static str,
    pub settings: &'static [&'static [Setting]],
}

const fn described(
    schema: &'static str,
    title: &'static str,
    place: &'static str,
    settings: &'static [&'static [Setting]],
) -> SettingsSection {
    SettingsSection { schema, title, place, settings }
}

/// Every type that has settings, in the order of the manual; those of activities are in [`crate::activity`].
pub const ALL_SECTIONS: &[SettingsSection] = &[
    described("Connection", "Domains", "connections/NAME.toml", &[connection::DOMAIN_SETTINGS]),
    described(
        "Ldaps",
        "Domain controllers",
        "connections/NAME.toml, [endpoint.ldaps]",
        &[
            connection::KIND_SETTINGS,
            connection::CONTROLLER_SETTINGS,
            &[connection::SEARCH_BASE],
            connection::PUSH_SITES,
            connection::PROTECTED_GROUPS,
            connection::TRUSTED_CAS,
            connection::ACCESS_ACCOUNT,
            &[connection::BIND_PASSWORD],
        ],
    ),
    described(
        "Policy",
        "Policies",
        "policies/NAME/policy.toml",
        &[policy::POLICY_SETTINGS, &[policy::CONNECTED_SYSTEMS]],
    ),
    described(
        "MethodList",
        "Methods of a policy",
        "policies/NAME/policy.toml, [methods]",
        &[&[policy::OFFERED_METHODS, factors::PRIVILEGED_REQUIREMENT, policy::QUESTIONS_UNTIL]],
    ),
    described(
        "Safeguards",
        "Safeguards of a policy",
        "policies/NAME/policy.toml, [safeguards]",
        &[policy::SAFEGUARD_SETTINGS, policy::GUESS_LIMIT_SETTINGS, &[policy::PROTECTED_GROUPS]],
    ),
    described(
        "FirstPasswordSettings",
        "First password",
        "policies/NAME/policy.toml, [first_password]",
        &[policy::FIRST_PASSWORD],
    ),
    described(
        "Notices",
        "Email about tasks",
        "policies/NAME/policy.toml, [notices]",
        &[policy::NOTIFICATION_SETTINGS],
    ),
    described(
        "EnforcementRules",
        "Invitations and reminders",
        "policies/NAME/policy.toml, [enforcement]",
        &[&[policy::REGISTRATION_REMINDER, policy::EXPIRY_REMINDER]],
    ),
    described(
        "Lockout",
        "Locks",
        "policies/NAME/policy.toml, [lockout]; general.toml, [source_limit]",
        &[general::LOCKOUT_SETTINGS],
    ),
    described(
        "LanguageSettings",
        "Languages",
        "languages.toml",
        &[&[general::OFFERED_LANGUAGES, general::CUSTOM_TEXTS]],
    ),
    described(
        "AttemptSettings",
        "Attempt counting",
        "general.toml, [attempts]",
        &[general::ATTEMPT_SETTINGS],
    ),
    described("QaPolicy", "Security questions", "policies/NAME/questions.toml", &[policy::QUESTION_SETTINGS]),
    described("LengthRule", "Password rule: length", "policies/NAME/password.toml", &[password::LENGTH_RULE]),
    described(
        "ComplexityRule",
        "Password rule: complexity",
        "policies/NAME/password.toml",
        &[password::COMPLEXITY_RULE],
    ),
    described(
        "RepetitionRule",
        "Password rule: repetition",
        "policies/NAME/password.toml",
        &[password::REPETITION_RULE],
    ),
    described(
        "SequenceRule",
        "Password rule: sequence",
        "policies/NAME/password.toml",
        &[password::SEQUENCE_RULE],
    ),
    described(
        "SymmetryRule",
        "Password rule: symmetry",
        "policies/NAME/password.toml",
        &[password::SYMMETRY_RULE],
    ),
    described(
        "DictionaryRule",
        "Password rule: dictionary",
        "policies/NAME/password.toml",
        &[&[password::REFUSED_WORDS], password::DICTIONARY_RULE],
    ),
    described(
        "PropertiesRule",
        "Password rule: details of the user",
        "policies/NAME/password.toml",
        &[password::USER_PROPERTY_RULE],
    ),
    described(
        "PasswordPolicy",
        "Password policies",
        "passwords.toml, [[policies]]",
        &[password::POLICY_SETTINGS],
    ),
    described(
        "PasswordScope",
        "Users of a password policy",
        "passwords.toml, scope of a policy",
        &[&[password::SCOPE_OUS, password::SCOPE_GROUPS]],
    ),
    described(
        "PolicyRule",
        "Any rule of a password policy",
        "passwords.toml, rules of a policy",
        &[&[password::SITES_ONLY, password::CUSTOM_TEXT]],
    ),
    described(
        "PolicyMessage",
        "Message of a password policy",
        "passwords.toml, message of a policy",
        &[&[password::CUSTOM_MESSAGE, password::HIDES_RULES]],
    ),
    described(
        "RequiredRule",
        "Password policy: required characters",
        "passwords.toml, rule.Required",
        &[password::REQUIRED_CHARS_RULE],
    ),
    described(
        "DisallowedRule",
        "Password policy: disallowed characters",
        "passwords.toml, rule.Disallowed",
        &[password::DISALLOWED_CHARS_RULE],
    ),
    described(
        "KeyboardRule",
        "Password policy: keyboard patterns",
        "passwords.toml, rule.Keyboard",
        &[password::KEYBOARD_RULE],
    ),
    described(
        "WordRule",
        "Password policy: dictionary",
        "passwords.toml, rule.Dictionary",
        &[password::WORD_RULE],
    ),
    described(
        "AttributeRule",
        "Password policy: user properties",
        "passwords.toml, rule.Properties",
        &[password::ATTRIBUTE_RULE],
    ),
    described(
        "SimilarityRule",
        "Password policy: similarity",
        "passwords.toml, rule.Similarity",
        &[password::SIMILARITY_RULE],
    ),
    described(
        "HistoryRule",
        "Password policy: history",
        "passwords.toml, rule.History",
        &[password::HISTORY_RULE],
    ),
    described(
        "AgeRule",
        "Password policy: age",
        "passwords.toml, rule.Age",
        &[password::AGE_RULE, &[password::MAX_AGE_BY_LENGTH]],
    ),
    described(
        "ControllerSettings",
        "Password rules on domain controllers",
        "passwords.toml, [[controllers]]",
        &[&[password::RULES_CONTAINER], password::CONTROLLER_SETTINGS],
    ),
    described(
        "ConnectedSystem",
        "Connected systems",
        "passwords.toml, [[connected_systems]]",
        &[&[password::SYSTEM_NAME], password::SYSTEM_SETTINGS],
    ),
    described(
        "LdapTarget",
        "Connected system: directory",
        "passwords.toml, target.ldap of a connected system",
        &[&[password::SYSTEM_CONNECTION], password::LDAP_TARGET],
    ),
    described(
        "ScimTarget",
        "Connected system: SCIM service",
        "passwords.toml, target.scim of a connected system",
        &[&[password::SCIM_URL, password::SCIM_TOKEN], password::SCIM_TARGET],
    ),
    described(
        "HelpdeskPolicy",
        "Helpdesk",
        "policies/NAME/policy.toml, [helpdesk]",
        &[
            helpdesk::TASK_SETTINGS,
            &[helpdesk::VERIFICATION_REQUIRED, helpdesk::CALLER_FACTORS, helpdesk::MANUAL_VERIFICATION],
        ],
    ),
    described(
        "Verification",
        "Caller verification",
        "policies/NAME/policy.toml, [helpdesk.verification]",
        &[helpdesk::VERIFICATION_SETTINGS],
    ),
    described(
        "General",
        "General",
        "general.toml",
        &[
            general::ORGANISATION_SETTINGS,
            general::PERSONAL_DATA,
            general::NODE_SETTINGS,
            &[general::DAILY_TASKS],
            general::MONITORING_SETTINGS,
        ],
    ),
    described(
        "Logon",
        "How users identify themselves",
        "general.toml, [logon]",
        &[general::LOGON_SETTINGS, &[general::SEARCH_ENABLED]],
    ),
    described(
        "LogonIdentifier",
        "Alternative to the logon name",
        "general.toml, [logon.identifier]",
        &[general::IDENTIFIER_SETTINGS],
    ),
    described(
        "LogonSearch",
        "Search without signing in",
        "general.toml, [logon.search]",
        &[general::PERSON_SEARCH],
    ),
    described(
        "MirrorSettings",
        "Legacy clients",
        "general.toml, [mirror]",
        &[&[general::MIRROR_CONTAINER, general::MIRROR_CONNECTION]],
    ),
    described("OfflineSettings", "Offline reset", "general.toml, [offline]", &[general::OFFLINE_SETTINGS]),
    described(
        "ReportSettings",
        "Reports",
        "general.toml, [reports]",
        &[reports::EMAILED_REPORTS, reports::ALLOWANCE_SETTINGS],
    ),
    described("HistorySettings", "History", "general.toml, [history]", &[general::HISTORY_SETTINGS]),
    described(
        "Looks",
        "Appearance",
        "looks.toml",
        &[&[general::LOGO, general::DARK_LOGO], general::FOOTER_SETTINGS],
    ),
    described("Accent", "Colours", "looks.toml, [accent]", &[general::ACCENT_COLOURS]),
    described("Mail", "Email", "mail.toml", &[email::EMAIL_SETTINGS]),
    described("MailServer", "Mail servers", "mail.toml, [[servers]]", &[email::SERVER_SETTINGS]),
    described(
        "MailLogin",
        "Mail server account",
        "mail.toml, login of a server",
        &[&[email::SMTP_USER, email::SMTP_PASSWORD]],
    ),
    described(
        "OauthClient",
        "Tokens for a mail server",
        "mail.toml, login.oauth of a server",
        &[&[email::TOKEN_URL, email::OAUTH_CLIENT_ID, email::OAUTH_SCOPE]],
    ),
    described("Webhook", "Webhooks", "webhooks.toml, [[webhooks]]", &[email::WEBHOOK_SETTINGS]),
    described("Factors", "Sites and passkeys", "factors.toml", &[factors::SITE_SETTINGS]),
    described("Radius", "RADIUS", "factors.toml, [radius]", &[factors::RADIUS_SETTINGS]),
    described(
        "RadiusServer",
        "RADIUS servers",
        "factors.toml, servers of [radius]",
        &[factors::RADIUS_SERVER_SETTINGS],
    ),
    described(
        "Provider",
        "Providers of text messages, calls and push notifications",
        "factors.toml, [[providers]]",
        &[factors::PROVIDER_SETTINGS, factors::RECIPIENT_SETTINGS, factors::CODE_SETTINGS],
    ),
    described(
        "ProviderRequest",
        "Requests to a provider",
        "factors.toml, start, poll and check of a provider",
        &[factors::REQUEST_SETTINGS],
    ),
    described(
        "Issuer",
        "Identity providers",
        "factors.toml, [[issuers]]",
        &[
            factors::ISSUER_SETTINGS,
            factors::ASSURANCE_SETTINGS,
            &[factors::GROUPS_CLAIM, factors::CLAIMED_GROUPS],
        ],
    ),
    described(
        "StaffSignIn",
        "Staff sign-in",
        "factors.toml, [staff]",
        &[
            &[factors::STAFF_ISSUERS, factors::KERBEROS_SIGN_IN],
            factors::SIGN_IN_METHODS,
            &[
                factors::EMERGENCY_GROUPS,
                factors::SECOND_FACTOR_ROLES,
                factors::SECOND_FACTORS,
                factors::FIRST_FACTOR,
                factors::REAUTH_INTERVAL,
            ],
            &[factors::BULK_APPROVAL],
        ],
    ),
    described(
        "AuthenticationMethods",
        "Combination of methods",
        "policies/NAME/workflows/NAME.toml, AuthenticationMethods",
        &[&[factors::QUESTIONS_FADE, factors::PRIVILEGED_REQUIREMENT]],
    ),
    described(
        "Requirement",
        "How many methods a user needs",
        "policies/NAME/workflows/NAME.toml, needs and privileged.needs of AuthenticationMethods; the same in [methods] of policy.toml",
        &[factors::REQUIREMENT_SETTINGS],
    ),
];

impl SettingsSection {
    /// The paths of the tables that hold this type in one file of a tree, from `place`: `FILE`, `FILE, [TABLE]` or
    /// `FILE, FIELD of [TABLE]`. A path that is not empty ends with a dot.
    fn tables_in(&self, file: &str) -> impl Iterator<Item = String> {
        self.place.split("; ").filter_map(move |place| {
            let rest = place.strip_prefix(file)?;
            let Some(table) = rest.strip_prefix(", ") else { return Some(String::new()) };
            let (field, table) =
                table.split_once(" of ").map_or((None, table), |(field, of)| (Some(field), of));
            let table = table.strip_prefix('[')?.trim_matches(['[', ']']);
            Some(field.map_or_else(|| format!("{table}."), |field| format!("{table}.{field}.")))
        })
    }
}

/// The paths of the lengths of time in one file of a tree, such as `lockout.duration`.
pub fn times_in(file: &str) -> Vec<String> {
    let mut paths = Vec::new();
    for described in ALL_SECTIONS {
        let times = described
            .settings
            .iter()
            .copied()
            .flatten()
            .filter(|setting| matches!(setting.entry, SettingInput::Seconds));
        paths.extend(times.flat_map(|time| described.tables_in(file).map(|table| table + time.field)));
    }
    paths
}

/// The fields of a configuration object by name. Empty if the value is not a JSON object.
pub fn fields_of(object: &impl Serialize) -> Map<String, Value> {
    match serde_json::to_value(object) {
        Ok(Value::Object(fields)) => fields,
        _ => Map::new(),
    }
}

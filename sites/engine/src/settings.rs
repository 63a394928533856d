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
/// needs, such as the unit of a number, from `input`.
#[derive(Debug, Clone, Copy)]
pub struct Setting {
    pub field: &'static str,
    pub label: &'static str,
    pub hint: &'static str,
    pub input: SettingInput,
}

/// How a person enters a value.
#[derive(Debug, Clone, Copy)]
pub enum SettingInput {
    Line,
    /// One line. An empty one stands for no value.
    OptionalLine,
    /// One entry a line.
    Lines,
    /// Groups of a directory.
    Groups,
    /// A day. Nothing entered stands for no value.
    Date,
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
    input: SettingInput,
) -> Setting {
    Setting { field, label, hint, input }
}

pub(crate) const fn option(value: &'static str, label: &'static str) -> SettingOption {
    SettingOption { value, label, hint: "" }
}

pub(crate) const fn option_with_hint(
    value: &'static str,
    label: &'static str,
    hint: &'static str,
) -> SettingOption {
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
    pub location: &'static str,
    pub settings: &'static [&'static [Setting]],
}

const fn section(
    schema: &'static str,
    title: &'static str,
    location: &'static str,
    settings: &'static [&'static [Setting]],
) -> SettingsSection {
    SettingsSection { schema, title, location, settings }
}

/// Every type that has settings, in the order of the manual; those of activities are beside their handlers.
pub const ALL_SECTIONS: &[SettingsSection] = &[
    section("Connection", "Domains", "connections/NAME.toml", &[connection::DOMAIN_SETTINGS]),
    section(
        "Ldaps",
        "Domain controllers",
        "connections/NAME.toml, [endpoint.ldaps]",
        &[
            connection::KIND_SETTINGS,
            connection::CONTROLLER_SETTINGS,
            &[connection::SEARCH_BASE],
            connection::PUSH_SITES,
            connection::PROTECTED_GROUPS,
            connection::ACCOUNT_FILTERS,
            connection::CLIENT_CERTIFICATE,
            connection::TRUSTED_CAS,
            connection::ACCESS_ACCOUNT,
            &[connection::BIND_PASSWORD],
        ],
    ),
    section(
        "Policy",
        "Policies",
        "policies/NAME/policy.toml",
        &[policy::POLICY_SETTINGS, &[policy::CONNECTED_SYSTEMS]],
    ),
    section(
        "MethodList",
        "Methods of a policy",
        "policies/NAME/policy.toml, [methods]",
        &[&[policy::OFFERED_METHODS, factors::PRIVILEGED_REQUIREMENT, policy::QUESTIONS_UNTIL]],
    ),
    section(
        "Safeguards",
        "Safeguards of a policy",
        "policies/NAME/policy.toml, [safeguards]",
        &[
            policy::SAFEGUARD_SETTINGS,
            policy::GUESS_LIMIT_SETTINGS,
            policy::LOCATION_SETTINGS,
            policy::IMPOSTOR_SETTINGS,
            &[policy::VOUCHING, policy::DEPUTIES, policy::PROTECTED_GROUPS],
        ],
    ),
    section(
        "FirstPasswordSettings",
        "First password",
        "policies/NAME/policy.toml, [first_password]",
        &[policy::FIRST_PASSWORD],
    ),
    section(
        "Notices",
        "Email about workflows",
        "policies/NAME/policy.toml, [notices]",
        &[policy::NOTIFICATION_SETTINGS],
    ),
    section(
        "EnforcementRules",
        "Invitations and reminders",
        "policies/NAME/policy.toml, [enforcement]",
        &[&[policy::REGISTRATION_REMINDER, policy::EXPIRY_REMINDER]],
    ),
    section(
        "Lockout",
        "Locks",
        "policies/NAME/policy.toml, [lockout]; general.toml, [source_limit]",
        &[general::LOCKOUT_SETTINGS],
    ),
    section(
        "LanguageSettings",
        "Languages",
        "languages.toml",
        &[&[general::OFFERED_LANGUAGES, general::CUSTOM_TEXTS]],
    ),
    section("AttemptSettings", "Attempt counting", "general.toml, [attempts]", &[general::ATTEMPT_SETTINGS]),
    section("QaPolicy", "Security questions", "policies/NAME/questions.toml", &[policy::QUESTION_SETTINGS]),
    section("LengthRule", "Password rule: length", "policies/NAME/password.toml", &[password::LENGTH_RULE]),
    section(
        "ComplexityRule",
        "Password rule: complexity",
        "policies/NAME/password.toml",
        &[password::COMPLEXITY_RULE],
    ),
    section(
        "RepetitionRule",
        "Password rule: repetition",
        "policies/NAME/password.toml",
        &[password::REPETITION_RULE],
    ),
    section(
        "SequenceRule",
        "Password rule: sequence",
        "policies/NAME/password.toml",
        &[password::SEQUENCE_RULE],
    ),
    section(
        "SymmetryRule",
        "Password rule: symmetry",
        "policies/NAME/password.toml",
        &[password::SYMMETRY_RULE],
    ),
    section(
        "DictionaryRule",
        "Password rule: dictionary",
        "policies/NAME/password.toml",
        &[&[password::REFUSED_WORDS], password::DICTIONARY_RULE],
    ),
    section(
        "PropertiesRule",
        "Password rule: details of the user",
        "policies/NAME/password.toml",
        &[password::USER_PROPERTY_RULE],
    ),
    section(
        "PasswordPolicy",
        "Password policies",
        "passwords.toml, [[policies]]",
        &[password::POLICY_SETTINGS],
    ),
    section(
        "PasswordScope",
        "Users of a password policy",
        "passwords.toml, scope of a policy",
        &[&[password::SCOPE_OUS, password::SCOPE_GROUPS]],
    ),
    section(
        "PolicyRule",
        "Any rule of a password policy",
        "passwords.toml, rules of a policy",
        &[&[password::SITES_ONLY, password::CUSTOM_TEXT]],
    ),
    section(
        "PolicyMessage",
        "Message of a password policy",
        "passwords.toml, message of a policy",
        &[&[password::CUSTOM_MESSAGE, password::HIDES_RULES]],
    ),
    section(
        "RequiredRule",
        "Password policy: required characters",
        "passwords.toml, rule.Required",
        &[password::REQUIRED_CHARS_RULE],
    ),
    section(
        "DisallowedRule",
        "Password policy: disallowed characters",
        "passwords.toml, rule.Disallowed",
        &[password::DISALLOWED_CHARS_RULE],
    ),
    section(
        "KeyboardRule",
        "Password policy: keyboard patterns",
        "passwords.toml, rule.Keyboard",
        &[password::KEYBOARD_RULE],
    ),
    section(
        "WordRule",
        "Password policy: dictionary",
        "passwords.toml, rule.Dictionary",
        &[password::WORD_RULE],
    ),
    section(
        "AttributeRule",
        "Password policy: user properties",
        "passwords.toml, rule.Properties",
        &[password::ATTRIBUTE_RULE],
    ),
    section(
        "SimilarityRule",
        "Password policy: similarity",
        "passwords.toml, rule.Similarity",
        &[password::SIMILARITY_RULE],
    ),
    section(
        "HistoryRule",
        "Password policy: history",
        "passwords.toml, rule.History",
        &[password::HISTORY_RULE],
    ),
    section(
        "AgeRule",
        "Password policy: age",
        "passwords.toml, rule.Age",
        &[password::AGE_RULE, &[password::MAX_AGE_BY_LENGTH]],
    ),
    section(
        "ControllerSettings",
        "Password rules on domain controllers",
        "passwords.toml, [[controllers]]",
        &[&[password::RULES_CONTAINER], password::CONTROLLER_SETTINGS],
    ),
    section(
        "ConnectedSystem",
        "Connected systems",
        "passwords.toml, [[connected_systems]]",
        &[&[password::SYSTEM_NAME], password::SYSTEM_SETTINGS],
    ),
    section(
        "LdapTarget",
        "Connected system: directory",
        "passwords.toml, target.ldap of a connected system",
        &[&[password::SYSTEM_CONNECTION], password::LDAP_TARGET],
    ),
    section(
        "ScimTarget",
        "Connected system: SCIM service",
        "passwords.toml, target.scim of a connected system",
        &[&[password::SCIM_URL, password::SCIM_TOKEN], password::SCIM_TARGET],
    ),
    section(
        "HelpdeskPolicy",
        "Helpdesk",
        "policies/NAME/policy.toml, [helpdesk]",
        &[
            helpdesk::TASK_SETTINGS,
            &[helpdesk::VERIFICATION_REQUIRED, helpdesk::CALLER_FACTORS, helpdesk::MANUAL_VERIFICATION],
        ],
    ),
    section(
        "Verification",
        "Caller verification",
        "policies/NAME/policy.toml, [helpdesk.verification]",
        &[helpdesk::VERIFICATION_SETTINGS],
    ),
    section(
        "General",
        "General",
        "general.toml",
        &[
            general::ORGANISATION_SETTINGS,
            general::PERSONAL_DATA,
            general::NODE_SETTINGS,
            &[general::DAILY_TASKS],
            general::NETWORK_SETTINGS,
            general::MONITORING_SETTINGS,
            general::LEAVER_SETTINGS,
        ],
    ),
    section(
        "Logon",
        "How users identify themselves",
        "general.toml, [logon]",
        &[general::LOGON_SETTINGS, &[general::SEARCH_ENABLED]],
    ),
    section(
        "LogonIdentifier",
        "Alternative to the logon name",
        "general.toml, [logon.identifier]",
        &[general::IDENTIFIER_SETTINGS],
    ),
    section(
        "LogonSearch",
        "Search without signing in",
        "general.toml, [logon.search]",
        &[general::PERSON_SEARCH],
    ),
    section(
        "MirrorSettings",
        "Clients",
        "general.toml, [mirror]",
        &[&[general::MIRROR_CONTAINER, general::MIRROR_CONNECTION]],
    ),
    section("OfflineSettings", "Offline reset", "general.toml, [offline]", &[general::OFFLINE_SETTINGS]),
    section(
        "ReportSettings",
        "Reports",
        "general.toml, [reports]",
        &[reports::EMAILED_REPORTS, reports::ALLOWANCE_SETTINGS],
    ),
    section("HistorySettings", "History", "general.toml, [history]", &[general::HISTORY_SETTINGS]),
    section(
        "Looks",
        "Appearance",
        "looks.toml",
        &[&[general::LOGO, general::DARK_LOGO], general::FOOTER_SETTINGS],
    ),
    section("Accent", "Colours", "looks.toml, [accent]", &[general::ACCENT_COLOURS]),
    section("Mail", "Email", "mail.toml", &[email::EMAIL_SETTINGS]),
    section("PolicyMail", "Emails of a policy", "policies/NAME/policy.toml, [mail]", &[email::POLICY_EMAIL]),
    section("MailServer", "Mail servers", "mail.toml, [[servers]]", &[email::SERVER_SETTINGS]),
    section(
        "MailLogin",
        "Mail server account",
        "mail.toml, login of a server",
        &[&[email::SMTP_USER, email::SMTP_PASSWORD]],
    ),
    section(
        "OauthClient",
        "Tokens for a mail server",
        "mail.toml, login.oauth of a server",
        &[&[email::TOKEN_URL, email::OAUTH_CLIENT_ID, email::OAUTH_SCOPE]],
    ),
    section("Webhook", "Webhooks", "webhooks.toml, [[webhooks]]", &[email::WEBHOOK_SETTINGS]),
    section("Factors", "Sites and passkeys", "factors.toml", &[factors::SITE_SETTINGS]),
    section("Radius", "RADIUS", "factors.toml, [radius]", &[factors::RADIUS_SETTINGS]),
    section(
        "RadiusServer",
        "RADIUS servers",
        "factors.toml, servers of [radius]",
        &[factors::RADIUS_SERVER_SETTINGS],
    ),
    section(
        "Provider",
        "Providers of text messages, calls and push notifications",
        "factors.toml, [[providers]]",
        &[factors::PROVIDER_SETTINGS, factors::RECIPIENT_SETTINGS, factors::CODE_SETTINGS],
    ),
    section(
        "ProviderRequest",
        "Requests to a provider",
        "factors.toml, start, poll and check of a provider",
        &[factors::REQUEST_SETTINGS],
    ),
    section(
        "Issuer",
        "Identity providers",
        "factors.toml, [[issuers]]",
        &[
            factors::ISSUER_SETTINGS,
            factors::ASSURANCE_SETTINGS,
            &[factors::GROUPS_CLAIM, factors::CLAIMED_GROUPS],
        ],
    ),
    section(
        "StaffSignIn",
        "Admin and Helpdesk sign-in",
        "factors.toml, [staff]",
        &[
            &[factors::STAFF_ISSUERS, factors::KERBEROS_SIGN_IN],
            factors::SIGN_IN_METHODS,
            &[
                factors::EMERGENCY_GROUPS,
                factors::SECOND_FACTOR_ROLES,
                factors::SECOND_FACTORS,
                factors::REAUTH_INTERVAL,
            ],
            &[factors::BULK_APPROVAL],
            factors::STAFF_LIMITS,
        ],
    ),
    section(
        "AuthenticationMethods",
        "Combination of methods",
        "policies/NAME/workflows/NAME.toml, AuthenticationMethods",
        &[&[factors::QUESTIONS_FADE, factors::PRIVILEGED_REQUIREMENT]],
    ),
    section(
        "Requirement",
        "How many methods a user needs",
        "policies/NAME/workflows/NAME.toml, needs and privileged.needs of AuthenticationMethods; the same in [methods] of policy.toml",
        &[factors::REQUIREMENT_SETTINGS],
    ),
];

impl SettingsSection {
    /// The paths of the tables that hold this type in one file of a tree, from `location`: `FILE`, `FILE, [TABLE]` or
    /// `FILE, FIELD of [TABLE]`. A path that is not empty ends with a dot.
    fn table_paths(&self, file: &str) -> impl Iterator<Item = String> {
        self.location.split("; ").filter_map(move |location| {
            let rest = location.strip_prefix(file)?;
            let Some(table) = rest.strip_prefix(", ") else { return Some(String::new()) };
            let (field, table) =
                table.split_once(" of ").map_or((None, table), |(field, parent)| (Some(field), parent));
            let table = table.strip_prefix('[')?.trim_matches(['[', ']']);
            Some(field.map_or_else(|| format!("{table}."), |field| format!("{table}.{field}.")))
        })
    }
}

/// The paths of the lengths of time in one file of a tree, such as `lockout.duration`.
pub fn duration_paths(file: &str) -> Vec<String> {
    let mut paths = Vec::new();
    for section in ALL_SECTIONS {
        let durations = section
            .settings
            .iter()
            .copied()
            .flatten()
            .filter(|setting| matches!(setting.input, SettingInput::Seconds));
        paths.extend(
            durations.flat_map(|duration| section.table_paths(file).map(|table| table + duration.field)),
        );
    }
    paths
}

/// The fields of a configuration object by name. Empty if the value is not a JSON object.
pub fn to_json_fields(object: &impl Serialize) -> Map<String, Value> {
    match serde_json::to_value(object) {
        Ok(Value::Object(fields)) => fields,
        _ => Map::new(),
    }
}

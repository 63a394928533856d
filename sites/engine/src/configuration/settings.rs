//! The settings of the realm in the words of the people who change them. Each is described once: the forms of the Admin site, the
//! API's document and the manual are made from these tables.

pub mod connection;
pub mod factors;
pub mod general;
pub mod helpdesk;
pub mod mail;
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
    pub entry: Entry,
}

/// How a person enters a value.
#[derive(Debug, Clone, Copy)]
pub enum Entry {
    Line,
    /// One line. An empty one stands for no value.
    LineOrNone,
    /// One entry a line.
    Lines,
    /// Lines that are one text, such as PEM certificates.
    Block,
    Paragraphs,
    Number,
    /// A number. Nothing entered stands for no value.
    NumberOrNone,
    /// A length of time, in whole seconds.
    Seconds,
    Check,
    /// One of these. The first stands for a value that is left out.
    Choice(&'static [Named]),
    /// Any of these, each with a box to tick.
    Several(&'static [Named]),
    /// The form has its own code for this field.
    Own,
}

/// A value that has a name.
#[derive(Debug, Clone, Copy)]
pub struct Named {
    /// As the configuration writes it.
    pub value: &'static str,
    pub label: &'static str,
    pub hint: &'static str,
}

pub(crate) const fn setting(
    field: &'static str,
    label: &'static str,
    hint: &'static str,
    entry: Entry,
) -> Setting {
    Setting { field, label, hint, entry }
}

pub(crate) const fn named(value: &'static str, label: &'static str) -> Named {
    Named { value, label, hint: "" }
}

pub(crate) const fn explained(value: &'static str, label: &'static str, hint: &'static str) -> Named {
    Named { value, label, hint }
}

/// The settings of one type of the configuration.
#[derive(Debug, Clone, Copy)]
pub struct Described {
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
) -> Described {
    Described { schema, title, place, settings }
}

/// Every type that has settings, in the order of the manual; those of activities are in [`crate::activity`].
pub const ALL: &[Described] = &[
    described("Connection", "Domains", "connections/NAME.toml", &[connection::DOMAIN]),
    described(
        "Ldaps",
        "Domain controllers",
        "connections/NAME.toml, [endpoint.ldaps]",
        &[
            connection::KIND,
            connection::CONTROLLERS,
            &[connection::BASE],
            connection::SITES,
            connection::PROTECTED,
            connection::TRUST,
            connection::ACCOUNT,
            &[connection::PASSWORD],
        ],
    ),
    described(
        "Policy",
        "Policies",
        "policies/NAME/policy.toml",
        &[policy::POLICY, &[policy::CONNECTED_SYSTEMS]],
    ),
    described(
        "MethodList",
        "Methods of a policy",
        "policies/NAME/policy.toml, [methods]",
        &[&[policy::OFFERED_METHODS, factors::PRIVILEGED, policy::QUESTIONS_UNTIL]],
    ),
    described(
        "Safeguards",
        "Safeguards of a policy",
        "policies/NAME/policy.toml, [safeguards]",
        &[policy::SAFEGUARDS, policy::GUESSES, &[policy::PROTECTED_GROUPS]],
    ),
    described(
        "FirstPasswordSettings",
        "First password",
        "policies/NAME/policy.toml, [first_password]",
        &[policy::FIRST_PASSWORD],
    ),
    described("Notices", "Email about tasks", "policies/NAME/policy.toml, [notices]", &[policy::NOTICES]),
    described(
        "EnforcementRules",
        "Invitations and reminders",
        "policies/NAME/policy.toml, [enforcement]",
        &[&[policy::REGISTRATION, policy::PASSWORD_EXPIRY]],
    ),
    described(
        "Lockout",
        "Locks",
        "policies/NAME/policy.toml, [lockout]; general.toml, [source_limit]",
        &[general::LOCKOUT],
    ),
    described(
        "LanguageSettings",
        "Languages",
        "languages.toml",
        &[&[general::LANGUAGES, general::OWN_TEXTS]],
    ),
    described("AttemptSettings", "Attempt counting", "general.toml, [attempts]", &[general::ATTEMPTS]),
    described("QaPolicy", "Security questions", "policies/NAME/questions.toml", &[policy::QUESTIONS]),
    described("LengthRule", "Password rule: length", "policies/NAME/password.toml", &[password::LENGTH]),
    described(
        "ComplexityRule",
        "Password rule: complexity",
        "policies/NAME/password.toml",
        &[password::COMPLEXITY],
    ),
    described(
        "RepetitionRule",
        "Password rule: repetition",
        "policies/NAME/password.toml",
        &[password::REPETITION],
    ),
    described(
        "SequenceRule",
        "Password rule: sequence",
        "policies/NAME/password.toml",
        &[password::SEQUENCE],
    ),
    described(
        "SymmetryRule",
        "Password rule: symmetry",
        "policies/NAME/password.toml",
        &[password::SYMMETRY],
    ),
    described(
        "DictionaryRule",
        "Password rule: dictionary",
        "policies/NAME/password.toml",
        &[&[password::WORDS], password::DICTIONARY],
    ),
    described(
        "PropertiesRule",
        "Password rule: details of the user",
        "policies/NAME/password.toml",
        &[password::PROPERTIES],
    ),
    described("PasswordPolicy", "Password policies", "passwords.toml, [[policies]]", &[password::POLICY]),
    described(
        "PasswordScope",
        "Users of a password policy",
        "passwords.toml, scope of a policy",
        &[&[password::OUS, password::GROUPS]],
    ),
    described(
        "PolicyRule",
        "Any rule of a password policy",
        "passwords.toml, rules of a policy",
        &[&[password::SITES_ONLY, password::TEXT]],
    ),
    described(
        "PolicyMessage",
        "Message of a password policy",
        "passwords.toml, message of a policy",
        &[&[password::MESSAGE, password::HIDES_RULES]],
    ),
    described(
        "RequiredRule",
        "Password policy: required characters",
        "passwords.toml, rule.Required",
        &[password::REQUIRED],
    ),
    described(
        "DisallowedRule",
        "Password policy: disallowed characters",
        "passwords.toml, rule.Disallowed",
        &[password::DISALLOWED],
    ),
    described(
        "KeyboardRule",
        "Password policy: keyboard patterns",
        "passwords.toml, rule.Keyboard",
        &[password::KEYBOARD],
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
        &[password::SIMILARITY],
    ),
    described(
        "HistoryRule",
        "Password policy: history",
        "passwords.toml, rule.History",
        &[password::HISTORY],
    ),
    described(
        "AgeRule",
        "Password policy: age",
        "passwords.toml, rule.Age",
        &[password::AGE, &[password::BY_LENGTH]],
    ),
    described(
        "ControllerSettings",
        "Password rules on domain controllers",
        "passwords.toml, [[controllers]]",
        &[&[password::CONTAINER], password::CONTROLLERS],
    ),
    described(
        "ConnectedSystem",
        "Connected systems",
        "passwords.toml, [[connected_systems]]",
        &[&[password::SYSTEM_NAME], password::SYSTEM],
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
        &[helpdesk::TASKS, &[helpdesk::VERIFIES, helpdesk::CALLER_FACTORS, helpdesk::ANOTHER_WAY]],
    ),
    described(
        "Verification",
        "Caller verification",
        "policies/NAME/policy.toml, [helpdesk.verification]",
        &[helpdesk::VERIFICATION],
    ),
    described(
        "General",
        "General",
        "general.toml",
        &[
            general::ORGANISATION,
            general::PERSONAL_DATA,
            general::NODES,
            &[general::DAILY_TASKS],
            general::MONITORING,
        ],
    ),
    described(
        "Logon",
        "How users identify themselves",
        "general.toml, [logon]",
        &[general::LOGON, &[general::SEARCH]],
    ),
    described(
        "LogonIdentifier",
        "Alternative to the logon name",
        "general.toml, [logon.identifier]",
        &[general::IDENTIFIER],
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
    described("OfflineSettings", "Offline reset", "general.toml, [offline]", &[general::OFFLINE]),
    described("ReportSettings", "Reports", "general.toml, [reports]", &[reports::MAILED, reports::ALLOWANCE]),
    described("HistorySettings", "History", "general.toml, [history]", &[general::HISTORY]),
    described("Looks", "Appearance", "looks.toml", &[&[general::LOGO, general::DARK_LOGO], general::FOOTER]),
    described("Accent", "Colours", "looks.toml, [accent]", &[general::ACCENT]),
    described("Mail", "Email", "mail.toml", &[mail::MAIL]),
    described("MailServer", "Mail servers", "mail.toml, [[servers]]", &[mail::SERVER]),
    described(
        "MailLogin",
        "Mail server account",
        "mail.toml, login of a server",
        &[&[mail::USER, mail::PASSWORD]],
    ),
    described(
        "OauthClient",
        "Tokens for a mail server",
        "mail.toml, login.oauth of a server",
        &[&[mail::TOKEN_URL, mail::CLIENT, mail::SCOPE]],
    ),
    described("Webhook", "Webhooks", "webhooks.toml, [[webhooks]]", &[mail::WEBHOOK]),
    described("Factors", "Sites and passkeys", "factors.toml", &[factors::SITES]),
    described("Radius", "RADIUS", "factors.toml, [radius]", &[factors::RADIUS]),
    described("RadiusServer", "RADIUS servers", "factors.toml, servers of [radius]", &[factors::SERVER]),
    described(
        "Provider",
        "Providers of text messages, calls and push notifications",
        "factors.toml, [[providers]]",
        &[factors::PROVIDER, factors::RECIPIENTS, factors::CODES],
    ),
    described(
        "ProviderRequest",
        "Requests to a provider",
        "factors.toml, start, poll and check of a provider",
        &[factors::REQUEST],
    ),
    described(
        "Issuer",
        "Identity providers",
        "factors.toml, [[issuers]]",
        &[factors::ISSUER, factors::ASSURANCE, &[factors::GROUPS_CLAIM, factors::CLAIMED_GROUPS]],
    ),
    described(
        "StaffSignIn",
        "Staff sign-in",
        "factors.toml, [staff]",
        &[
            &[factors::STAFF_ISSUERS, factors::KERBEROS],
            factors::WAYS,
            &[
                factors::EMERGENCY,
                factors::ROLES,
                factors::SECOND_FACTORS,
                factors::FIRST_FACTOR,
                factors::FRESH_FOR,
            ],
            &[factors::BULK_APPROVAL],
        ],
    ),
    described(
        "AuthenticationMethods",
        "Combination of methods",
        "policies/NAME/workflows/NAME.toml, AuthenticationMethods",
        &[&[factors::QUESTIONS_FADE, factors::PRIVILEGED]],
    ),
    described(
        "Requirement",
        "How many methods a user needs",
        "policies/NAME/workflows/NAME.toml, needs and privileged.needs of AuthenticationMethods; the same in [methods] of policy.toml",
        &[factors::REQUIREMENT],
    ),
];

impl Described {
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
    for described in ALL {
        let times = described
            .settings
            .iter()
            .copied()
            .flatten()
            .filter(|setting| matches!(setting.entry, Entry::Seconds));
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

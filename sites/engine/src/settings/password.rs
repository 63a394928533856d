//! Password policies, their rules, and connected systems. Each rule is a type with settings of its own.

use super::{Setting, SettingInput, SettingOption, option, setting};

pub const LENGTH_RULE: &[Setting] = &[
    setting("min", "Minimum length", "Characters.", SettingInput::Number),
    setting("max", "Maximum length", "At most 256.", SettingInput::Number),
];

pub const COMPLEXITY_RULE: &[Setting] = &[
    setting(
        "min_kinds",
        "Character types",
        "1 to 4 of these five: uppercase letters, lowercase letters, letters without case, numbers and symbols. Only ASCII numbers and symbols count.",
        SettingInput::Number,
    ),
    setting("forbid_names", "Refuse the display name and user name", "", SettingInput::Checkbox),
];

pub const REPETITION_RULE: &[Setting] = &[
    setting(
        "in_a_row",
        "Maximum identical characters in a row",
        "2 refuses AAA.",
        SettingInput::OptionalNumber,
    ),
    setting(
        "anywhere",
        "Maximum occurrences of one character",
        "2 refuses ABACA.",
        SettingInput::OptionalNumber,
    ),
    setting(
        "case_sensitive",
        "Repetitions: treat uppercase and lowercase letters as different",
        "",
        SettingInput::Checkbox,
    ),
];

pub const SEQUENCE_RULE: &[Setting] = &[
    setting(
        "longest",
        "Maximum sequence length",
        "For example, a maximum of 2 refuses ABC and 321.",
        SettingInput::Number,
    ),
    setting(
        "case_sensitive",
        "Sequences: treat uppercase and lowercase letters as different",
        "",
        SettingInput::Checkbox,
    ),
];

pub const SYMMETRY_RULE: &[Setting] = &[
    setting(
        "refuse_whole",
        "Refuse palindromes",
        "These read the same backwards, such as pass8ssap.",
        SettingInput::Checkbox,
    ),
    setting(
        "ends",
        "Maximum characters mirrored from the start to the end",
        "2 refuses pas47sap.",
        SettingInput::OptionalNumber,
    ),
    setting("part", "Longest palindrome inside a password", "Characters.", SettingInput::OptionalNumber),
    setting(
        "case_sensitive",
        "Palindromes: treat uppercase and lowercase letters as different",
        "",
        SettingInput::Checkbox,
    ),
];

pub const REFUSED_WORDS: Setting = setting(
    "words",
    "Words to refuse",
    "At most 5000 words of 3 to 50 characters. Uppercase and lowercase letters are treated alike.",
    SettingInput::Custom,
);

pub const DICTIONARY_RULE: &[Setting] = &[MATCH_ANYWHERE];

const MATCH_ANYWHERE: Setting = setting(
    "anywhere",
    "Refuse these words anywhere in a password",
    "Otherwise only a password that is exactly one of these words is refused.",
    SettingInput::Checkbox,
);

pub const USER_PROPERTY_RULE: &[Setting] = &[
    setting(
        "properties",
        "Details of the user to refuse",
        "",
        SettingInput::MultiChoice(USER_PROPERTY_OPTIONS),
    ),
    MIN_PART_LEN,
];

const MIN_PART_LEN: Setting = setting(
    "shortest",
    "Shortest part to refuse",
    "Names and addresses are split into parts at every character that is not a letter or a digit. Parts with fewer characters than this are allowed in a password.",
    SettingInput::Number,
);

const USER_PROPERTY_OPTIONS: &[SettingOption] = &[
    option("account-name", "Refuse parts of the account name"),
    option("display-name", "Refuse parts of the display name"),
    option("principal-name", "Refuse parts of the principal name"),
    option("mail", "Refuse parts of the email address"),
];

pub const POLICY_SETTINGS: &[Setting] = &[
    setting("name", "Name", "", SettingInput::Line),
    setting("mode", "State", "", SettingInput::Choice(MODE_OPTIONS)),
];

const MODE_OPTIONS: &[SettingOption] = &[
    option("off", "Off"),
    option("shadow", "Shadow mode: only record what it would refuse"),
    option("on", "On"),
];

pub const SCOPE_OUS: Setting = setting(
    "ous",
    "In one of these OUs or their sub-OUs",
    "If you choose no OU, the policy applies to the members of the groups in any OU.",
    SettingInput::Custom,
);

pub const SCOPE_GROUPS: Setting = setting(
    "groups",
    "And in one of these groups",
    "Includes nested members. If you choose no group, the policy applies to all users in the OUs. With neither groups nor OUs, it applies to the whole domain.",
    SettingInput::Custom,
);

pub const SITES_ONLY: Setting = setting(
    "sites_only",
    "Do not enforce on domain controllers",
    "The rule then applies only to passwords that are set through passquorum.",
    SettingInput::Checkbox,
);

pub const CUSTOM_TEXT: Setting =
    setting("text", "Custom text", "Shown instead of the built-in text.", SettingInput::Line);

pub const CUSTOM_MESSAGE: Setting = setting(
    "text",
    "Message",
    "Users see this text below the rules. It does not affect which passwords are accepted.",
    SettingInput::Custom,
);

pub const HIDES_RULES: Setting = setting(
    "hides_rules",
    "Show the message instead of the rules",
    "Users then read only the message, also when a password is refused.",
    SettingInput::Checkbox,
);

pub const REQUIRED_CHARS_RULE: &[Setting] = &[
    setting("capitals", "Minimum uppercase letters", "", SettingInput::OptionalNumber),
    setting("small", "Minimum lowercase letters", "", SettingInput::OptionalNumber),
    setting("letters", "Minimum letters", "", SettingInput::OptionalNumber),
    setting("digits", "Minimum numbers", "", SettingInput::OptionalNumber),
    setting("others", "Minimum symbols", "Neither letters nor digits.", SettingInput::OptionalNumber),
    setting("different", "Minimum unique characters", "", SettingInput::OptionalNumber),
    setting(
        "characters",
        "List of required characters",
        "Without separators, such as !?#",
        SettingInput::Line,
    ),
    setting(
        "of_characters",
        "Minimum characters from that list",
        "One, if it is not set.",
        SettingInput::OptionalNumber,
    ),
];

pub const DISALLOWED_CHARS_RULE: &[Setting] = &[
    setting("capitals", "Refuse uppercase letters", "", SettingInput::Checkbox),
    setting("small", "Refuse lowercase letters", "", SettingInput::Checkbox),
    setting("digits", "Refuse numbers", "", SettingInput::Checkbox),
    setting("others", "Refuse symbols", "", SettingInput::Checkbox),
    setting("spaces", "Refuse spaces", "", SettingInput::Checkbox),
    setting(
        "non_ascii",
        "Refuse characters outside ASCII",
        "Such as ä and €, which many keyboards lack.",
        SettingInput::Checkbox,
    ),
    setting(
        "characters",
        "List of refused characters",
        "Without separators, such as <>&",
        SettingInput::Line,
    ),
    setting(
        "tolerated",
        "Tolerated characters",
        "How many refused characters are still accepted, counted separately for each type and for the list.",
        SettingInput::Number,
    ),
];

pub const KEYBOARD_RULE: &[Setting] = &[
    setting(
        "longest",
        "Maximum adjacent keys",
        "For example, a maximum of 3 refuses qwer and 1qaz.",
        SettingInput::Number,
    ),
    setting("layouts", "Keyboards", "", SettingInput::MultiChoice(LAYOUT_OPTIONS)),
];

const LAYOUT_OPTIONS: &[SettingOption] = &[
    option("qwerty", "On QWERTY keyboards (United States)"),
    option("qwertz", "On QWERTZ keyboards (Germany)"),
    option("azerty", "On AZERTY keyboards (France)"),
];

const MATCH_REVERSED: Setting =
    setting("reversed", "Also when written backwards", "", SettingInput::Checkbox);
const MATCH_SUBSTITUTIONS: Setting = setting(
    "substitutions",
    "Also with character substitutions",
    "Such as p@ssw0rd.",
    SettingInput::Checkbox,
);

pub const WORD_RULE: &[Setting] = &[
    Setting { input: SettingInput::Lines, ..REFUSED_WORDS },
    setting(
        "lists",
        "Word lists to refuse",
        "The names of word lists on the Passwords page.",
        SettingInput::Lines,
    ),
    setting(
        "beginning",
        "Maximum leading characters of a word",
        "For the word “password”, a maximum of 5 accepts passw and refuses passwo. If empty, only whole words are refused.",
        SettingInput::OptionalNumber,
    ),
    MATCH_ANYWHERE,
    MATCH_REVERSED,
    MATCH_SUBSTITUTIONS,
];

pub const ATTRIBUTE_RULE: &[Setting] = &[
    setting(
        "attributes",
        "Attributes to refuse",
        "LDAP names of attributes that the service account can read, such as sn or telephoneNumber.",
        SettingInput::Lines,
    ),
    MIN_PART_LEN,
    MATCH_REVERSED,
    MATCH_SUBSTITUTIONS,
];

pub const SIMILARITY_RULE: &[Setting] = &[setting(
    "longest",
    "Maximum consecutive characters from the current password",
    "Forwards or backwards. A reset does not know the current password, so this applies only to changes.",
    SettingInput::Number,
)];

pub const HISTORY_RULE: &[Setting] = &[setting(
    "remembered",
    "Previous passwords to refuse",
    "At most 50. Only passwords that were set through passquorum are remembered.",
    SettingInput::Number,
)];

pub const AGE_RULE: &[Setting] = &[
    setting(
        "least_days",
        "Minimum password age, in days",
        "Applies only to password changes. A reset is always possible.",
        SettingInput::OptionalNumber,
    ),
    setting(
        "most_days",
        "Maximum password age, in days",
        "When a password is older, a daily task makes the user change it at the next logon. Its first run includes passwords that are already too old. It skips accounts whose password never expires or cannot be changed.",
        SettingInput::OptionalNumber,
    ),
];

pub const MAX_AGE_BY_LENGTH: Setting = setting(
    "by_length",
    "Maximum age by password length",
    "Pairs of a length and an age in days. Applies only to passwords that were set through passquorum.",
    SettingInput::Custom,
);

pub const RULES_CONTAINER: Setting = setting(
    "container",
    "DN of the rules object",
    "Such as CN=passquorum-rules,CN=One Identity,CN=System,DC=corp,DC=example. The leader creates it; its parent must exist.",
    SettingInput::Custom,
);

pub const CONTROLLER_SETTINGS: &[Setting] = &[
    setting(
        "on_failure",
        "When a controller cannot use its rules",
        "",
        SettingInput::Choice(FAILURE_MODE_OPTIONS),
    ),
    setting(
        "without_proof",
        "Do not check that the controllers enforce the rules",
        "The check needs NTLM and the RPC ports. Without the check, the realm relies on what the agent on each domain controller reports.",
        SettingInput::Checkbox,
    ),
];

const FAILURE_MODE_OPTIONS: &[SettingOption] = &[
    option("open", "Accept what the domain's own rules accept"),
    option("closed", "Refuse all new user passwords"),
];

pub const SYSTEM_NAME: Setting = setting(
    "name",
    "Name",
    "For policies and commands: up to 32 lowercase letters, digits and underscores.",
    SettingInput::Line,
);

pub const SYSTEM_SETTINGS: &[Setting] = &[
    setting("label", "Label", "What users call the system.", SettingInput::Line),
    setting(
        "user_attribute",
        "Source attribute",
        "The attribute in the user's own directory that identifies their account in the connected system. Users must not be able to write it.",
        SettingInput::Choice(USER_ATTRIBUTE_OPTIONS),
    ),
];

const USER_ATTRIBUTE_OPTIONS: &[SettingOption] = &[
    option("account-name", "Account name"),
    option("principal-name", "User principal name"),
    option("mail", "Email address"),
    option("employee-id", "Employee ID"),
    option("employee-number", "Employee number"),
];

pub const SYSTEM_CONNECTION: Setting = setting(
    "connection",
    "Connection",
    "Its service account needs permission to reset passwords.",
    SettingInput::Custom,
);

const ACCOUNT_ATTRIBUTE: Setting = setting(
    "attribute",
    "Target attribute",
    "It must equal the source attribute for exactly one account in the connected system.",
    SettingInput::Choice(USER_ATTRIBUTE_OPTIONS),
);

const EXCLUDED_GROUPS: Setting = setting(
    "excluded_groups",
    "Excluded groups",
    "Passwords of their members, including nested members, are never synchronised. Add the system's administrator groups.",
    SettingInput::Groups,
);

pub const LDAP_TARGET: &[Setting] = &[ACCOUNT_ATTRIBUTE, EXCLUDED_GROUPS];

pub const SCIM_URL: Setting =
    setting("url", "Base URL", "Without /Users, such as https://scim.example.com/v2.", SettingInput::Line);

pub const SCIM_TOKEN: Setting =
    setting("token", "Bearer token", "Enter it again if you change the base URL.", SettingInput::Custom);

pub const SCIM_TARGET: &[Setting] = &[
    Setting {
        input: SettingInput::Choice(&[option("userName", "User name"), option("externalId", "External ID")]),
        ..ACCOUNT_ATTRIBUTE
    },
    Setting {
        hint: "The groups' display names in the SCIM service. Passwords of their members are never synchronised. Add the system's administrator groups.",
        input: SettingInput::Lines,
        ..EXCLUDED_GROUPS
    },
    setting(
        "authorities",
        "Trusted CAs",
        "PEM certificates of the CAs that sign the service's certificate. Leave empty to use the CAs that the node's operating system trusts.",
        SettingInput::Block,
    ),
];

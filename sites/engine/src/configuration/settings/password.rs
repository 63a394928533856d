//! Password policies and their rules: each rule is a type with settings of its own.

use super::{Entry, Named, Setting, named, setting};

pub const LENGTH: &[Setting] = &[
    setting("min", "Minimum length", "", Entry::Number),
    setting("max", "Maximum length", "At most 256.", Entry::Number),
];

pub const COMPLEXITY: &[Setting] = &[
    setting(
        "min_kinds",
        "Kinds of character",
        "Of four: uppercase letters, lowercase letters, digits, others.",
        Entry::Number,
    ),
    setting("forbid_names", "Refuse the user's name and user name", "", Entry::Check),
];

pub const REPETITION: &[Setting] = &[
    setting("in_a_row", "Same character in a row, at most", "2 refuses AAA.", Entry::NumberOrNone),
    setting("anywhere", "Same character anywhere, at most", "2 refuses ABACA.", Entry::NumberOrNone),
    setting(
        "case_sensitive",
        "Repetitions: treat uppercase and lowercase letters as different",
        "",
        Entry::Check,
    ),
];

pub const SEQUENCE: &[Setting] = &[
    setting(
        "longest",
        "Letters or digits in sequence, at most",
        "2 refuses ABC and 321.",
        Entry::NumberOrNone,
    ),
    setting(
        "case_sensitive",
        "Sequences: treat uppercase and lowercase letters as different",
        "",
        Entry::Check,
    ),
];

pub const SYMMETRY: &[Setting] = &[
    setting(
        "refuse_whole",
        "Refuse palindromes",
        "These read the same backwards, such as pass8ssap.",
        Entry::Check,
    ),
    setting(
        "ends",
        "Characters of the beginning repeated backwards at the end, at most",
        "2 refuses pas47sap.",
        Entry::NumberOrNone,
    ),
    setting("part", "Longest palindrome inside a password", "Characters.", Entry::NumberOrNone),
    setting(
        "case_sensitive",
        "Palindromes: treat uppercase and lowercase letters as different",
        "",
        Entry::Check,
    ),
];

pub const WORDS: Setting = setting(
    "words",
    "Words to refuse",
    "At most 5000 words of 3 to 50 characters. Uppercase and lowercase letters are treated alike.",
    Entry::Own,
);

pub const DICTIONARY: &[Setting] = &[ANYWHERE];

const ANYWHERE: Setting = setting(
    "anywhere",
    "Refuse these words anywhere in a password",
    "Otherwise only a password that is exactly one of these words is refused.",
    Entry::Check,
);

pub const PROPERTIES: &[Setting] =
    &[setting("properties", "Details of the user to refuse", "", Entry::Several(USER)), SHORTEST];

const SHORTEST: Setting = setting(
    "shortest",
    "Shortest part to refuse",
    "Characters. Names and addresses are split at every character that is not a letter or a digit.",
    Entry::Number,
);

const USER: &[Named] = &[
    named("account-name", "Refuse parts of the account name"),
    named("display-name", "Refuse parts of the display name"),
    named("principal-name", "Refuse parts of the principal name"),
    named("mail", "Refuse parts of the email address"),
];

pub const POLICY: &[Setting] =
    &[setting("name", "Name", "", Entry::Line), setting("mode", "State", "", Entry::Choice(MODES))];

const MODES: &[Named] = &[
    named("off", "Off"),
    named("shadow", "Shadow mode: only record what it would refuse"),
    named("on", "On"),
];

pub const OUS: Setting = setting(
    "ous",
    "Below one of these OUs",
    "Without OUs, the members of the groups count wherever they are.",
    Entry::Own,
);

pub const GROUPS: Setting = setting(
    "groups",
    "And in one of these groups",
    "Nested members count. Without groups, all users below the OUs count. Without both, the whole domain counts.",
    Entry::Own,
);

pub const SITES_ONLY: Setting = setting(
    "sites_only",
    "At the sites only",
    "Otherwise domain controllers that get the rules enforce it too.",
    Entry::Check,
);

pub const TEXT: Setting =
    setting("text", "Own text", "Users read it instead of the built-in words.", Entry::Line);

pub const MESSAGE: Setting =
    setting("text", "Message", "Users read it below the rules. It checks nothing.", Entry::Own);

pub const HIDES_RULES: Setting = setting(
    "hides_rules",
    "Show the message instead of the rules",
    "Users then read only the message, also when a password is refused.",
    Entry::Check,
);

pub const REQUIRED: &[Setting] = &[
    setting("capitals", "Uppercase letters, at least", "", Entry::NumberOrNone),
    setting("small", "Lowercase letters, at least", "", Entry::NumberOrNone),
    setting("letters", "Letters, at least", "", Entry::NumberOrNone),
    setting("digits", "Digits, at least", "", Entry::NumberOrNone),
    setting("others", "Other characters, at least", "Neither letters nor digits.", Entry::NumberOrNone),
    setting("different", "Different characters, at least", "", Entry::NumberOrNone),
    setting(
        "characters",
        "List of required characters",
        "Without anything between them, such as !?#",
        Entry::Line,
    ),
    setting(
        "of_characters",
        "Characters of that list, at least",
        "One, if it is not set.",
        Entry::NumberOrNone,
    ),
];

pub const DISALLOWED: &[Setting] = &[
    setting("capitals", "Refuse uppercase letters", "", Entry::Check),
    setting("small", "Refuse lowercase letters", "", Entry::Check),
    setting("digits", "Refuse digits", "", Entry::Check),
    setting("others", "Refuse characters other than letters and digits", "", Entry::Check),
    setting("spaces", "Refuse spaces", "", Entry::Check),
    setting(
        "non_ascii",
        "Refuse characters outside ASCII",
        "Such as ä and €, which many keyboards lack.",
        Entry::Check,
    ),
    setting(
        "characters",
        "List of refused characters",
        "Without anything between them, such as <>&",
        Entry::Line,
    ),
    setting(
        "tolerated",
        "Tolerated characters",
        "So many of each kind, and of the list, are accepted.",
        Entry::Number,
    ),
];

pub const KEYBOARD: &[Setting] = &[
    setting("longest", "Keys in a straight line, at most", "3 refuses qwer and 1qaz.", Entry::Number),
    setting("layouts", "Keyboards", "", Entry::Several(LAYOUTS)),
];

const LAYOUTS: &[Named] = &[
    named("qwerty", "On QWERTY keyboards (United States)"),
    named("qwertz", "On QWERTZ keyboards (Germany)"),
    named("azerty", "On AZERTY keyboards (France)"),
];

const REVERSED: Setting = setting("reversed", "Also when written backwards", "", Entry::Check);
const SUBSTITUTIONS: Setting =
    setting("substitutions", "Also with other characters for letters", "Such as p@ssw0rd.", Entry::Check);

pub const WORD_RULE: &[Setting] = &[
    Setting { entry: Entry::Lines, ..WORDS },
    setting("lists", "Word lists to refuse", "By their names.", Entry::Lines),
    setting(
        "beginning",
        "First characters of a word, at most",
        "5 accepts passw and refuses passwo. Otherwise only whole words count.",
        Entry::NumberOrNone,
    ),
    ANYWHERE,
    REVERSED,
    SUBSTITUTIONS,
];

pub const ATTRIBUTE_RULE: &[Setting] = &[
    setting(
        "attributes",
        "Attributes to refuse",
        "LDAP names of any attributes that the access account may read, such as sn or telephoneNumber.",
        Entry::Lines,
    ),
    SHORTEST,
    REVERSED,
    SUBSTITUTIONS,
];

pub const SIMILARITY: &[Setting] = &[setting(
    "longest",
    "Characters in a row from the present password, at most",
    "Forwards or backwards. A reset has no present password, so this holds for changes only.",
    Entry::Number,
)];

pub const HISTORY: &[Setting] = &[setting(
    "remembered",
    "Earlier passwords to refuse",
    "At most 50. The realm knows only those that were set at its sites.",
    Entry::Number,
)];

pub const AGE: &[Setting] = &[
    setting(
        "least_days",
        "Days before a user may change it",
        "A reset is always possible.",
        Entry::NumberOrNone,
    ),
    setting(
        "most_days",
        "Days until a user must change it",
        "A daily task then makes the domain demand a change. It does so at once for all older passwords.",
        Entry::NumberOrNone,
    ),
];

pub const BY_LENGTH: Setting = setting(
    "by_length",
    "More days for longer passwords",
    "A length with its days. The realm knows the length only of passwords that were set at its sites.",
    Entry::Own,
);

pub const CONTAINER: Setting = setting(
    "container",
    "Object that holds the rules",
    "Such as CN=passquorum-rules,CN=One Identity,CN=System,DC=corp,DC=example. The leader creates it; its parent must exist.",
    Entry::Own,
);

pub const CONTROLLERS: &[Setting] = &[
    setting("on_failure", "When a controller cannot use its rules", "", Entry::Choice(FAILURES)),
    setting(
        "without_proof",
        "Do not ask the controllers for a proof",
        "The proof needs NTLM and the RPC ports. Without it, only the agents' reports are known.",
        Entry::Check,
    ),
];

const FAILURES: &[Named] = &[
    named("open", "Accept what the domain's own rules accept"),
    named("closed", "Refuse every password of a user"),
];

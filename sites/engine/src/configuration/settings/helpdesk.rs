//! What the helpdesk may do for the users of a policy.

use super::{Setting, SettingInput, SettingOption, option, option_with_hint, setting};

pub const TASK_SETTINGS: &[Setting] = &[
    setting(
        "tasks",
        "Individual actions that operators may perform",
        "",
        SettingInput::MultiChoice(TASK_OPTIONS),
    ),
    setting(
        "must_change",
        "After an operator has set a password",
        "",
        SettingInput::Choice(&[
            option("always", "The user must change it at the next logon"),
            option("operator-chooses", "The operator decides whether the user must change it"),
        ]),
    ),
    setting(
        "offline",
        "Operators may reset passwords offline",
        "With a new password they get a response for the caller's computer. Name the groups of computers under General.",
        SettingInput::Checkbox,
    ),
    setting(
        "passcode_hours",
        "Maximum lifetime of a passcode, in hours",
        "1 to 168. Without it operators choose up to 168, and 24 is the default. It does not limit passcodes from administrators.",
        SettingInput::OptionalNumber,
    ),
];

const TASK_OPTIONS: &[SettingOption] = &[
    option_with_hint(
        "unlock-profile",
        "Unlock self-service",
        "Removes the lock after too many failed attempts.",
    ),
    option_with_hint(
        "assign-passcode",
        "Assign a passcode",
        "With a passcode the user can register again, and then choose a new password.",
    ),
    option_with_hint(
        "enforce-update",
        "Require new security questions",
        "The user must choose new security questions when they reset a forgotten password.",
    ),
    option_with_hint(
        "reset-password",
        "Set a new password",
        "An operator who sets a password can log on with it.",
    ),
    option_with_hint(
        "force-change",
        "Require a new password at the next logon",
        "A user who cannot change a password at logon can no longer sign in.",
    ),
    option_with_hint(
        "unlock-account",
        "Unlock the account",
        "Removes the domain's lock after too many wrong passwords.",
    ),
    option_with_hint(
        "enable-account",
        "Enable the account",
        "This includes accounts that an administrator disabled on purpose.",
    ),
    option_with_hint(
        "remove-method",
        "Remove a method",
        "For a lost app, passkey, phone or list of recovery codes. After the last one the user needs a passcode to register again.",
    ),
    option_with_hint(
        "send-first-password-link",
        "Send a link for a first password",
        "Only for new accounts, and only if the Safeguards tab turns these links on. The operator chooses the address.",
    ),
];

pub const VERIFICATION_REQUIRED: Setting = setting(
    "verification",
    "Operators must verify the caller first",
    "The caller uses a registered method. Operators then cannot help users who have not registered, unless you allow another way.",
    SettingInput::Custom,
);

pub const CALLER_FACTORS: Setting = setting(
    "caller_factors",
    "Strong method that verifies a caller",
    "The caller reads out a code or approves a notification. If none is chosen, the policy's methods apply.",
    SettingInput::Custom,
);

pub const MANUAL_VERIFICATION: Setting = setting(
    "another_way",
    "Operators may verify a caller in another way",
    "They give a reason for the audit log. The realm cannot check it. The Safeguards tab can require that a second person approves.",
    SettingInput::Checkbox,
);

pub const VERIFICATION_SETTINGS: &[Setting] = &[
    setting(
        "from",
        "Questions for the caller",
        "",
        SettingInput::Choice(&[
            option("mandatory", "Mandatory questions"),
            option("helpdesk", "Helpdesk questions"),
            option("both", "Both"),
        ]),
    ),
    ANSWER_COMPARISON,
    setting(
        "questions",
        "Questions to ask the caller",
        "0 if only strong methods or another way verify callers.",
        SettingInput::Number,
    ),
    setting("valid_for", "A verification is valid for", "At most an hour.", SettingInput::Seconds),
];

pub const ANSWER_COMPARISON: Setting = setting(
    "how",
    "How the answers are compared",
    "The last two need stored answers. Answers to helpdesk questions are always stored. Answers to mandatory questions are stored only if you choose so under Security questions. An operator who sees an answer could misuse it.",
    SettingInput::Custom,
);

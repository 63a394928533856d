//! What the helpdesk may do for the users of a policy.

use super::{Setting, SettingInput, SettingOption, option, option_with_hint, setting};

pub const TASK_SETTINGS: &[Setting] = &[
    setting("tasks", "Allowed helpdesk actions", "", SettingInput::MultiChoice(TASK_OPTIONS)),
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
        "The operator reads out a response code, with which the caller's offline computer accepts the new password. Choose the computer groups under General.",
        SettingInput::Checkbox,
    ),
    setting(
        "passcode_hours",
        "Maximum lifetime of temporary access codes, in hours",
        "1 to 168. This is also the default lifetime. If it is not set, operators choose up to 168, and the default is 24. Codes from administrators are not affected.",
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
        "Assign a temporary access code",
        "A single-use code with which the user registers again and then chooses a new password.",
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
        "Until the password is changed, the user cannot sign in to anything that offers no password change at logon.",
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
        "For a lost app, passkey, phone or list of recovery codes. Users who lose their last method need a temporary access code to register again.",
    ),
    option_with_hint(
        "send-first-password-link",
        "Send a link for a first password",
        "Only for new accounts. Turn these links on under Advanced, First password. The operator chooses the address.",
    ),
];

pub const VERIFICATION_REQUIRED: Setting = setting(
    "verification",
    "Operators must verify the caller first",
    "The caller uses a registered method. To help users who have none, also allow manual verification.",
    SettingInput::Custom,
);

pub const CALLER_FACTORS: Setting = setting(
    "caller_factors",
    "Caller verification method",
    "The caller reads out a code or approves a notification. If none is chosen, the policy's strong methods apply, except passkeys and identity providers.",
    SettingInput::Custom,
);

pub const MANUAL_VERIFICATION: Setting = setting(
    "another_way",
    "Operators may verify a caller manually",
    "For example, by calling back. The operator's reason is audited, but not checked. The Safeguards page can require a second person's approval.",
    SettingInput::Checkbox,
);

pub const VERIFICATION_SETTINGS: &[Setting] = &[
    setting(
        "from",
        "Question type",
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
        "Number of questions",
        "0 turns verification by questions off.",
        SettingInput::Number,
    ),
    setting("valid_for", "Verification lifetime", "1 minute to 1 hour.", SettingInput::Seconds),
];

pub const ANSWER_COMPARISON: Setting = setting(
    "how",
    "How the answers are compared",
    "Checking single characters or showing the answer works only if the answer itself is stored, not just its hash. Answers to helpdesk questions are always stored; for mandatory questions, turn storing on under Advanced, Questions. An operator who sees an answer could misuse it.",
    SettingInput::Custom,
);

//! A management policy, apart from its workflows, password rules and helpdesk.

use super::{Setting, SettingInput, option, option_with_hint, setting};

pub const POLICY_SETTINGS: &[Setting] =
    &[setting("name", "Name", "1 to 100 characters.", SettingInput::Line)];

pub const CONNECTED_SYSTEMS: Setting = setting(
    "connected_systems",
    "Connected systems",
    "After a reset or change, these systems get the same password.",
    SettingInput::Custom,
);

pub const OFFERED_METHODS: Setting = setting(
    "offered",
    "Offered methods",
    "Users register these, and prove who they are with them.",
    SettingInput::Custom,
);

pub const QUESTIONS_UNTIL: Setting = setting(
    "questions_until",
    "If questions are no longer offered, they still work until",
    "A date such as 2027-03-31, in UTC. Until its end a user who never had a strong method may use them, and must register a method in the same workflow. After it they need a passcode. Without a date they need one at once.",
    SettingInput::OptionalLine,
);

pub const SAFEGUARD_SETTINGS: &[Setting] = &[
    setting(
        "require_notification",
        "No reset unless the user can be notified",
        "This requires a mail server, Notify the user, and an email address in the directory or a private one.",
        SettingInput::Checkbox,
    ),
    setting(
        "exclude_protected",
        "Exclude accounts that the domain protects",
        "These are members of Domain Admins and similar groups, accounts with adminCount 1, and members of the protected groups of the connection.",
        SettingInput::Checkbox,
    ),
    setting(
        "allow_smart_card_passwords",
        "Allow passwords for smart-card accounts",
        "Otherwise neither users nor operators can set a password for an account that requires a smart card. Such a password never expires, and works for network logons.",
        SettingInput::Checkbox,
    ),
];

pub const GUESS_LIMIT_SETTINGS: &[Setting] = &[
    setting(
        "separate_counters",
        "Strangers cannot lock users out",
        "Their guesses stop neither passkeys, recovery codes and passcodes, nor a browser in which the user has succeeded before.",
        SettingInput::Checkbox,
    ),
    setting(
        "max_failures",
        "Turn a method off after this many failures in a row",
        "10 to 1000. It stays off until the user has used a passcode, except in their known browsers.",
        SettingInput::OptionalNumber,
    ),
];

pub const LOCATION_SETTINGS: &[Setting] = &[
    setting(
        "registration_inside_only",
        "The password registers a first method only inside",
        "Outside, a user who never had a strong method needs a passcode.",
        SettingInput::Checkbox,
    ),
    setting(
        "registration_days",
        "Registration period in days",
        "1 to 365, from the first invitation of each user, or until then from the day on which they had to register. After it the password registers no first method.",
        SettingInput::OptionalNumber,
    ),
    setting(
        "registration_until",
        "The password registers a first method until",
        "A date such as 2027-03-31, in UTC. After it a user who never had a strong method needs a passcode or a link for a first password.",
        SettingInput::OptionalLine,
    ),
    setting(
        "outside_methods",
        "Methods that a reset or unlock needs outside",
        "2 or more. A passkey alone is enough if it is enough inside.",
        SettingInput::OptionalNumber,
    ),
    setting(
        "inside_only_tasks",
        "Workflows that are closed outside",
        "",
        SettingInput::MultiChoice(&[
            option("forgot-password", "Only inside: reset a password"),
            option("unlock-account", "Only inside: unlock an account"),
            option("manage-passwords", "Only inside: change a password"),
            option("register", "Only inside: register"),
            option("manage-profile", "Only inside: manage methods"),
            option("use-passcode", "Only inside: use a passcode"),
            option("notifications", "Only inside: choose notifications"),
            option("custom", "Only inside: custom workflows"),
        ]),
    ),
];

pub const IMPOSTOR_SETTINGS: &[Setting] = &[
    setting(
        "verify_by_number",
        "Operators can verify a caller by a number",
        "The caller enters it on the Self-Service site and passes one of their methods. This requires caller verification.",
        SettingInput::Checkbox,
    ),
    setting(
        "approvers",
        "Second person for callers verified in another way",
        "One approval is enough. If nobody is named, none is needed. An operator still acts alone for a caller verified by a method, questions or a number, and if the policy verifies no callers.",
        SettingInput::MultiChoice(&[
            option_with_hint(
                "staff",
                "A second operator or an administrator approves, only for callers verified in another way",
                "For a caller verified by a method, questions or a number, one operator still acts alone. To require approval for every reset, turn the number off. On the Helpdesk tab, require verification, allow another way, ask 0 questions and tick no method. On the Methods tab, offer no app, recovery codes, RADIUS or provider of codes or notifications. Users then lose these for self-service too.",
            ),
            option_with_hint(
                "manager",
                "The user's manager approves, only for callers verified in another way",
                "This covers the same callers. If both are ticked, one approval is enough.",
            ),
        ]),
    ),
    setting(
        "send_passcodes",
        "Email helpdesk passcodes instead of showing them",
        "The passcode goes to an address that the password alone cannot change once the user has a strong method. A user without such an address gets no passcode.",
        SettingInput::Checkbox,
    ),
    setting(
        "passcode_delay",
        "Delay of a helpdesk passcode",
        "It works only after this time, so that the user can object. 1 minute to 72 hours, or 0 for no delay.",
        SettingInput::Seconds,
    ),
    setting(
        "objection_link",
        "Notifications have the link “This was not me”",
        "With it the user locks their self-service for a day, suspends the methods involved and alerts the administrators.",
        SettingInput::Checkbox,
    ),
    setting(
        "limit_links",
        "Limit links for a first password",
        "An account gets at most three links a day, and its own mailbox is told of each.",
        SettingInput::Checkbox,
    ),
];

pub const PROTECTED_GROUPS: Setting = setting(
    "protected_groups",
    "Exceptions",
    "Protected accounts in these groups are served if they are in the policy's scope. All members count as privileged.",
    SettingInput::Custom,
);

pub const FIRST_PASSWORD: &[Setting] = &[
    setting(
        "enabled",
        "New employees can get a link for their first password",
        "A token with the scope first-password sends it, or an operator if the Helpdesk tab allows that action.",
        SettingInput::Checkbox,
    ),
    setting(
        "max_account_days",
        "Maximum age of the account, in days",
        "1 to 180. The account must also never have logged on, and have no method.",
        SettingInput::Number,
    ),
    setting("valid_days", "Days for which a link is valid", "1 to 14.", SettingInput::Number),
    setting(
        "provider",
        "Provider for links to phones",
        "The name of a provider of text messages on the Strong methods page. Without it links go by email only.",
        SettingInput::OptionalLine,
    ),
    setting(
        "address",
        "Address in the link",
        "Where new employees reach the Self-Service site from home, such as https://pw.example.com. Without it the link has the URL of a node. Links for objections and approvals use it too.",
        SettingInput::OptionalLine,
    ),
];

/// Who gets an email when a task has ended.
pub const NOTIFICATION_SETTINGS: &[Setting] = &[
    setting("user", "Notify the user", "At the email address in the directory.", SettingInput::Checkbox),
    setting(
        "administrators",
        "Notify the administrators",
        "At the addresses in the email settings.",
        SettingInput::Checkbox,
    ),
];

pub const QUESTION_SETTINGS: &[Setting] = &[
    setting(
        "optional_to_register",
        "Optional questions to choose",
        "From the question list.",
        SettingInput::Number,
    ),
    setting(
        "user_defined_to_register",
        "Own questions to write",
        "Shown to anyone who enters the user name, so it reveals who has registered. 0 avoids this.",
        SettingInput::Number,
    ),
    setting(
        "min_question_length",
        "Minimum length of a user's own question",
        "Characters.",
        SettingInput::Number,
    ),
    setting("min_answer_length", "Minimum answer length", "Characters.", SettingInput::Number),
    setting("reject_same_answer", "Refuse the same answer to two questions", "", SettingInput::Checkbox),
    setting(
        "reject_answer_in_question",
        "Refuse an answer that its question contains",
        "",
        SettingInput::Checkbox,
    ),
    setting(
        "keep_mandatory_answers",
        "Store the answers to mandatory questions for the helpdesk",
        "Operators can then see these answers, or ask the caller for single characters. If a workflow asks for nothing but these answers, an operator who has seen them could reset the password. Helpdesk questions are safer. Users are informed and must register again. If you turn this off later, they must register again wherever a workflow asks for nothing else.",
        SettingInput::Checkbox,
    ),
];

/// Whom a policy invites and reminds.
pub const REGISTRATION_REMINDER: Setting = setting(
    "registration",
    "Invite users to register or to update their methods",
    "Sends one invitation to each user who has not registered, or whose methods no longer meet the policy.",
    SettingInput::Custom,
);
pub const EXPIRY_REMINDER: Setting = setting(
    "password_expiry",
    "Remind users to change their password",
    "The password rules of the domain decide when a password expires. Fine-grained password policies count too.",
    SettingInput::Custom,
);

//! A management policy, apart from its workflows, password rules and helpdesk.

use super::{Setting, SettingInput, option, option_with_hint, setting};

pub const POLICY_SETTINGS: &[Setting] =
    &[setting("name", "Name", "1 to 100 characters.", SettingInput::Line)];

pub const CONNECTED_SYSTEMS: Setting = setting(
    "connected_systems",
    "Connected systems",
    "After a reset or change through passquorum, these systems get the same password. They do not get a temporary password from the helpdesk.",
    SettingInput::Custom,
);

pub const OFFERED_METHODS: Setting = setting(
    "offered",
    "Offered methods",
    "Users register these methods, and use them to verify their identity.",
    SettingInput::Custom,
);

pub const QUESTIONS_UNTIL: Setting = setting(
    "questions_until",
    "Last day for security questions",
    "Applies once you stop offering security questions. Until the end of this day (UTC), users who never had a strong method can still pass with their answers alone, and must then register a method. After it, or without a date, users without a method need a temporary access code.",
    SettingInput::Date,
);

pub const SAFEGUARD_SETTINGS: &[Setting] = &[
    setting(
        "require_notification",
        "No reset without a notification",
        "Requires a mail server and the policy's setting “Notify the user”. Users need an email address in the directory, or a private one.",
        SettingInput::Checkbox,
    ),
    setting(
        "allow_smart_card_passwords",
        "Allow passwords for smart-card accounts",
        "Otherwise neither users nor operators can set a password for an account that requires a smart card. Such a password never expires, and works for network logons.",
        SettingInput::Checkbox,
    ),
];

pub const GUESS_LIMIT_SETTINGS: &[Setting] = &[setting(
    "max_failures",
    "Maximum consecutive failures per method",
    "10 to 1000, and 100 by default. After this many failures, the method is blocked until the user enters a temporary access code. It still works in a browser in which they have passed or registered it.",
    SettingInput::OptionalNumber,
)];

pub const LOCATION_SETTINGS: &[Setting] = &[
    setting(
        "registration_inside_only",
        "First registration only on the company network",
        "Elsewhere, users who never had a strong method need a recorded contact or a temporary access code to register, unless the workflow verifies them by questions or a private address.",
        SettingInput::Checkbox,
    ),
    setting(
        "registration_days",
        "Registration deadline, in days from the first invitation",
        "1 to 365. Counts from each user's first invitation or, until they are invited, from the day they first had to register. After the deadline, their password is no longer enough for a first registration.",
        SettingInput::OptionalNumber,
    ),
    setting(
        "registration_until",
        "Registration deadline, as a date",
        "After this day (UTC), users who never had a strong method need a temporary access code or a link for a first password, unless the workflow verifies them by questions or a private address.",
        SettingInput::Date,
    ),
    setting(
        "outside_methods",
        "More methods outside the company network",
        "How many methods a reset or unlock requires outside the company network: 2 or more. A passkey alone is still enough if it is enough on the company network.",
        SettingInput::OptionalNumber,
    ),
    setting(
        "outside_private_address",
        "A private address as the second method outside the company network",
        "After a strong method, a code to the user's private address counts as the additional method. It never counts for a privileged user. It needs a mail server.",
        SettingInput::Checkbox,
    ),
    setting(
        "outside_change_needs_method",
        "A strong method for password changes outside the company network",
        "Users enter their password, and then pass one strong method.",
        SettingInput::Checkbox,
    ),
    setting(
        "inside_only_tasks",
        "Workflows restricted to the company network",
        "",
        SettingInput::MultiChoice(&[
            option("forgot-password", "Reset passwords only on the company network"),
            option("unlock-account", "Unlock accounts only on the company network"),
            option("manage-passwords", "Change passwords only on the company network"),
            option("register", "Register only on the company network"),
            option("manage-profile", "Manage methods only on the company network"),
            option("use-passcode", "Use temporary access codes only on the company network"),
            option("notifications", "Choose notifications only on the company network"),
            option("custom", "Run custom workflows only on the company network"),
        ]),
    ),
];

pub const IMPOSTOR_SETTINGS: &[Setting] = &[
    setting(
        "verify_by_number",
        "Verify callers with their own methods",
        "The operator gives the caller a number. The caller enters it on the Self-Service site and uses one of their methods. Requires “Operators must verify the caller first” in the policy.",
        SettingInput::Checkbox,
    ),
    setting(
        "approvers",
        "Approval for callers without a method",
        "Approval is needed only when the operator verifies a caller manually. One approval is enough. Without approvers, or if the policy does not require caller verification, operators act alone.",
        SettingInput::MultiChoice(&[
            option_with_hint(
                "staff",
                "Approval for callers without a method: by a second operator or an administrator",
                "Approval is needed only when the operator verifies a caller manually. For a caller verified by a method, questions or a number, one operator still acts alone. The manual's page on approvals explains how to require approval for every reset.",
            ),
            option_with_hint(
                "manager",
                "Approval for callers without a method: by the user's manager",
                "Applies when the operator verifies a caller manually. If a second operator or an administrator may also approve, one approval is enough.",
            ),
        ]),
    ),
    setting(
        "send_passcodes",
        "Email temporary access codes",
        "Operators do not see the code. It goes to a private address that the user confirmed after registering a strong method, or else to their Active Directory address if they cannot edit it. Users without such an address get no code.",
        SettingInput::Checkbox,
    ),
    setting(
        "passcode_delay",
        "Delay temporary access codes",
        "A code from the helpdesk works only after this time, so that the user has time to report an impostor. 1 minute to 72 hours, or 0 for no delay. Without a mail server there is no delay.",
        SettingInput::Seconds,
    ),
];

pub const VOUCHING: Setting = setting(
    "vouching",
    "Managers and deputies can vouch",
    "A user's manager or a deputy passes their own methods on the Self-Service site, and gets a temporary access code for the user. A dishonest voucher can take an account. It serves no privileged account, and is off while codes are emailed.",
    SettingInput::Checkbox,
);

pub const DEPUTIES: Setting = setting(
    "deputies",
    "Deputies",
    "Where managers and deputies can vouch, the members of these groups can do so for any user of the policy.",
    SettingInput::Custom,
);

pub const PROTECTED_GROUPS: Setting = setting(
    "protected_groups",
    "Exceptions for protected accounts",
    "Protected accounts, such as Domain Admins, can use self-service only if they are in one of these groups. All members count as privileged users.",
    SettingInput::Custom,
);

pub const FIRST_PASSWORD: &[Setting] = &[
    setting(
        "enabled",
        "New employees can get a link for their first password",
        "Send it with an API token that has the scope first-password, or allow the helpdesk action “Send a link for a first password”.",
        SettingInput::Checkbox,
    ),
    setting(
        "max_account_days",
        "Maximum account age, in days",
        "1 to 180. The account must also never have logged on, and have no method.",
        SettingInput::Number,
    ),
    setting("valid_days", "Link lifetime, in days", "1 to 14.", SettingInput::Number),
    setting(
        "provider",
        "Text message provider",
        "The name of a provider of text messages on the Strong methods page. It also sends to recorded numbers. Without it links go by email only, and contacts are addresses.",
        SettingInput::OptionalLine,
    ),
    setting(
        "address",
        "External site URL",
        "Where new employees reach the Self-Service site from home, such as https://pw.example.com. Without it the link has the URL of a node. “This was not me” links, approval links and invitations to a recorded contact use this URL too.",
        SettingInput::OptionalLine,
    ),
];

/// Who gets an email when a task has ended.
pub const NOTIFICATION_SETTINGS: &[Setting] = &[
    setting(
        "user",
        "Notify the user",
        "At the email address in the directory, and at the user's confirmed private address.",
        SettingInput::Checkbox,
    ),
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
        "Optional questions per user",
        "How many each user chooses from the question list.",
        SettingInput::Number,
    ),
    setting(
        "user_defined_to_register",
        "User-defined questions per user",
        "Anyone who enters the user name sees these questions, and so learns that the user has registered. 0 avoids this.",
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
        "Operators can then see these answers, or ask the caller for single characters. If a workflow asks for nothing but these answers, an operator who has seen them could reset the password. Helpdesk questions are safer. Users are informed and must register again. If you turn this off later, users must register again before they can use a workflow that asks only for these answers.",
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
    "A password expires by the domain's rules, including fine-grained password policies, or by its maximum age in passquorum, whichever is earlier.",
    SettingInput::Custom,
);

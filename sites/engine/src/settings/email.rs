//! How the realm sends email, and where it sends its audit.

use super::{Setting, SettingInput, SettingOption, option, option_with_hint, setting};

pub const EMAIL_SETTINGS: &[Setting] = &[
    setting("sender", "Sender", "The address that appears as the sender.", SettingInput::Line),
    setting(
        "sender_name",
        "Sender's name",
        "The name that appears next to the sender's address.",
        SettingInput::Line,
    ),
    setting(
        "administrators",
        "Administrators",
        "Notifications for administrators go to these addresses.",
        SettingInput::Lines,
    ),
    setting(
        "language",
        "Language",
        "The language of emails and pages for users whose own language is unknown or not offered, such as en or de.",
        SettingInput::Line,
    ),
    setting(
        "max_per_minute",
        "Server limit: emails per minute",
        "A fifth of the limit is reserved for urgent emails, such as codes. Exchange Online accepts 30.",
        SettingInput::OptionalNumber,
    ),
    setting(
        "max_per_day",
        "Server limit: emails per day",
        "Invitations and other bulk email use at most four fifths of the limit. Exchange Online accepts 10,000.",
        SettingInput::OptionalNumber,
    ),
];

pub const POLICY_EMAIL: &[Setting] = &[
    setting(
        "sender",
        "Sender",
        "If empty, the sender in the email settings applies. The mail servers must accept this address.",
        SettingInput::OptionalLine,
    ),
    setting(
        "sender_name",
        "Sender's name",
        "If empty, the name in the email settings applies.",
        SettingInput::OptionalLine,
    ),
    POLICY_LOGO,
];

pub const POLICY_LOGO: Setting = setting(
    "logo",
    "Logo in emails",
    "PNG or JPEG, at most 200 KiB. Without it emails have the logo of the pages, unless that is an SVG.",
    SettingInput::Custom,
);

pub const SERVER_SETTINGS: &[Setting] = &[
    setting("host", "Host", "A host name or an IP address.", SettingInput::Line),
    setting("port", "Port", "Usually 25, 465 or 587.", SettingInput::Number),
    setting(
        "security",
        "Protection",
        "With STARTTLS the realm sends nothing to a server that does not support it. Without protection, anyone on the network path can read and change emails.",
        SettingInput::Choice(&[option("starttls", "STARTTLS"), option("tls", "TLS"), option("none", "None")]),
    ),
    TRUSTED_CAS,
];

/// The trusted CAs, for a server that the nodes call.
pub(super) const TRUSTED_CAS: Setting = setting(
    "authorities",
    "Trusted CAs",
    "PEM certificates of the CAs that sign the server's certificate. Leave empty to use those that the node's operating system trusts.",
    SettingInput::Block,
);

/// The account at a mail server.
pub const SMTP_USER: Setting =
    setting("user", "Account", "If the server requires one.", SettingInput::Custom);
pub const SMTP_PASSWORD: Setting = setting("password", "Password", "", SettingInput::Custom);

/// Where the realm gets OAuth tokens for a mail server that accepts no passwords.
pub const TOKEN_URL: Setting = setting(
    "token_url",
    "Token URL",
    "For servers that accept only OAuth tokens, such as Exchange Online: https://login.microsoftonline.com/TENANT/oauth2/v2.0/token. Enter the client secret as the account's password.",
    SettingInput::Custom,
);
pub const OAUTH_CLIENT_ID: Setting = setting(
    "client",
    "Client ID",
    "The ID of the application that you registered for this service.",
    SettingInput::Custom,
);
pub const OAUTH_SCOPE: Setting =
    setting("scope", "Scope", "Defaults to the scope of Exchange Online.", SettingInput::Custom);

pub const WEBHOOK_SETTINGS: &[Setting] = &[
    setting("name", "Name", "", SettingInput::Line),
    WEBHOOK_URL,
    SIGNING_SECRET,
    TRUSTED_CAS,
    setting("events", "Audit records to send", "", SettingInput::MultiChoice(EVENT_OPTIONS)),
    setting(
        "format",
        "Format",
        "The native format cannot be sent to a syslog server, and cannot include names or notes.",
        SettingInput::Choice(FORMAT_OPTIONS),
    ),
    setting("details", "Personal data to send", "", SettingInput::MultiChoice(DETAIL_OPTIONS)),
    setting(
        "line_feed",
        "End each syslog message with a line feed",
        "For receivers that do not read the length before a message, such as a TCP input of Splunk.",
        SettingInput::Checkbox,
    ),
    setting(
        "token_url",
        "Token URL",
        "For receivers that need an OAuth token, such as Microsoft Sentinel. The token is requested with the client ID and secret.",
        SettingInput::OptionalLine,
    ),
    setting("token_client", "OAuth client ID", "", SettingInput::Line),
    setting("token_scope", "OAuth scope", "", SettingInput::Line),
    WEBHOOK_CREDENTIAL,
];

pub const WEBHOOK_CREDENTIAL: Setting = setting(
    "credential",
    "Authorization header or client secret",
    "The whole value of the header, such as Splunk TOKEN. With a token URL, enter the client secret instead. Enter it again if you change the server in the address or the token URL.",
    SettingInput::Custom,
);

pub const WEBHOOK_URL: Setting = setting(
    "url",
    "Address",
    "It must start with https://, or with syslog+tls:// for a syslog server. Path and query may contain a token, so they are stored encrypted and shown as /(kept). Saving that leaves them unchanged.",
    SettingInput::Custom,
);

pub const SIGNING_SECRET: Setting = setting(
    "secret",
    "Signing secret",
    "The receiver must know the same secret: whsec_ and 24 to 64 random bytes in base64. Syslog needs none.",
    SettingInput::Custom,
);

const FORMAT_OPTIONS: &[SettingOption] = &[
    option("native", "Native: as the audit log stores them"),
    option("flat", "Flat JSON"),
    option("ocsf-1.8", "OCSF 1.8"),
    option("cef", "CEF"),
];

const DETAIL_OPTIONS: &[SettingOption] = &[
    option_with_hint("person", "Send the user's name", "The logon name of the user whom a record concerns."),
    option_with_hint(
        "operator",
        "Send the operator's name",
        "The logon name of the operator or administrator who acted.",
    ),
    option_with_hint(
        "note",
        "Send the note",
        "A note can hold names, network addresses and an operator's reason.",
    ),
];

const EVENT_OPTIONS: &[SettingOption] = &[
    option_with_hint("sign-ins", "Sign-ins", "Includes refused sign-ins, and searches for users."),
    option_with_hint(
        "accounts",
        "Passwords, accounts and profiles",
        "Resets, changes, unlocks, registrations and helpdesk actions. Right and wrong passwords, answers and codes are under Attempts and lockouts.",
    ),
    option_with_hint("lockouts", "Attempts and lockouts", "Each attempt that counts towards a lock."),
    option_with_hint("configuration", "Configuration", "Includes API tokens."),
    option_with_hint("nodes", "Nodes", "Includes keys, backups and upgrades."),
    option_with_hint("everything", "Everything", "Includes labels, emails and daily tasks."),
];

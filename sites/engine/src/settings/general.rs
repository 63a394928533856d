//! The settings for the whole realm.

use super::{Setting, SettingInput, SettingOption, option, setting};

pub const ORGANISATION_SETTINGS: &[Setting] = &[
    setting("organisation", "Name", "Shown on every page.", SettingInput::Line),
    setting(
        "session",
        "Self-service session timeout",
        "From the user's first step to the last.",
        SettingInput::Seconds,
    ),
];

pub const NODE_SETTINGS: &[Setting] = &[setting(
    "certificate_life",
    "Node certificate lifetime",
    "Applies to new certificates. Each node renews its certificate after about two thirds of this time.",
    SettingInput::Seconds,
)];

pub const NETWORK_SETTINGS: &[Setting] = &[setting(
    "inside_networks",
    "Company networks",
    "Such as 10.0.0.0/8. Without a list, only private, link-local and loopback addresses count as the company network. Visitors of a DMZ node always count as outside. Nodes must see each visitor's own IP address, not the load balancer's.",
    SettingInput::Lines,
)];

pub const LEAVER_SETTINGS: &[Setting] = &[setting(
    "leaver_days",
    "Remove leavers' methods, after days",
    "1 to 3650. Accounts that have been disabled or deleted for this long lose their methods, private addresses and password hashes. If an account is no longer found, or unusually many are affected, you must first confirm the removal under Daily tasks.",
    SettingInput::OptionalNumber,
)];

pub const MONITORING_SETTINGS: &[Setting] = &[
    setting(
        "monitors",
        "Monitors",
        "Addresses or networks that may read /status and /metrics without a token. Except on DMZ nodes, loopback addresses and nodes whose cluster address is an IP address may too.",
        SettingInput::Lines,
    ),
    setting(
        "logging",
        "Log levels",
        "[NODE:][COMPONENT=]LEVEL, such as debug, raft=trace or 3:sites=debug. The last one that matches applies.",
        SettingInput::Lines,
    ),
];

pub const PERSONAL_DATA: &[Setting] = &[setting(
    "personal_data",
    "User name shown on pages",
    "A hidden name shows only its first letters: Sam Smith (CORP\\SSmith) becomes S** S**** (CORP\\S*****). A display name appears only after the user has proved who they are. Hiding user names also hides notes in reports, and deletes them from a PostgreSQL history database.",
    SettingInput::Choice(&[
        option("shown", "The name as it was typed"),
        option("display-name", "Only the display name"),
        option("hidden", "Only the first letters"),
    ]),
)];

pub const OFFERED_LANGUAGES: Setting = setting(
    "offered",
    "Offered languages",
    "The languages of pages, emails and text messages. English is always offered. If none is named, German and Arabic are offered too.",
    SettingInput::Custom,
);

pub const CUSTOM_TEXTS: Setting = setting(
    "texts",
    "Your own texts",
    "By language and name, in the syntax of Fluent. They replace the built-in texts of the Self-Service and Helpdesk sites.",
    SettingInput::Custom,
);

pub const DAILY_TASKS: Setting = setting(
    "daily_tasks",
    "Default start time",
    "Such as 03:00 Europe/Berlin, which follows daylight saving time. 03:00 alone means UTC, and 03:00+01:00 a fixed offset. Pages, reports and emails use this time zone too.",
    SettingInput::Custom,
);

/// The lockout settings, for users and for network addresses.
pub const LOCKOUT_SETTINGS: &[Setting] = &[
    setting("threshold", "Lockout threshold", "", SettingInput::Number),
    setting("duration", "Lockout duration", "", SettingInput::Seconds),
    setting(
        "reset_after",
        "Reset the counter after",
        "For a user, counted from the last failure. For an IP address, from the first failure.",
        SettingInput::Seconds,
    ),
];

pub const ATTEMPT_SETTINGS: &[Setting] = &[setting(
    "staff_max_failures",
    "Maximum consecutive failures for administrators and operators",
    "10 to 1000, and 100 by default. After this many failures with one method, that method is blocked until they enter a temporary access code from an administrator. It still works in a browser in which they have passed or registered it.",
    SettingInput::OptionalNumber,
)];

/// Where the leader shows the realm to legacy clients.
pub const MIRROR_CONTAINER: Setting = setting(
    "container",
    "Storage container",
    "Its distinguished name, such as CN=_QPMStorageContainer,CN=System,DC=corp,DC=example. Its parent must exist.",
    SettingInput::Custom,
);
pub const MIRROR_CONNECTION: Setting =
    setting("connection", "Domain", "The domain that contains the storage container.", SettingInput::Custom);

pub const OFFLINE_SETTINGS: &[Setting] = &[
    setting(
        "computers",
        "Computer groups for offline reset",
        "Groups in the domain of the storage container. Without any, offline reset is off. A local administrator of such a computer who sees a response code can use it to guess the password offline.",
        SettingInput::Groups,
    ),
    setting(
        "address",
        "Site URL for the QR code",
        "Where phones reach the Self-Service site, such as https://pw.example.com. Computers put it into their QR code. Without it they use the URL of a node.",
        SettingInput::OptionalLine,
    ),
];

pub const HISTORY_SETTINGS: &[Setting] = &[setting(
    "retention_days",
    "History retention in days",
    "1 to 3660. Older entries are permanently deleted, as are the records of users who were not found in the directory during that time. The dashboard shows a pending deletion.",
    SettingInput::Number,
)];

/// How users identify themselves.
pub const LOGON_SETTINGS: &[Setting] = &[setting(
    "list_domains",
    "Show a list of domains",
    "Anyone who opens the site sees the aliases of the domains. With only one domain there is no list.",
    SettingInput::Checkbox,
)];

pub const IDENTIFIER_SETTINGS: &[Setting] = &[
    setting(
        "attribute",
        "Logon attribute",
        "Such as mail or employeeID, in place of the logon name, UPN or email address. Its value must be different for each user, and users must not be able to change it. Users who share a value are not found. Index the attribute in the directory.",
        SettingInput::Line,
    ),
    setting(
        "label",
        "Label of this attribute",
        "Users see it on the page, such as Personnel number.",
        SettingInput::Line,
    ),
];

pub const SEARCH_ENABLED: Setting = setting(
    "search",
    "Let users search for themselves by name or email address",
    "Anyone who opens the Self-Service site can then find out who works here and their user names. A CAPTCHA comes before each search, and each search counts as a started workflow. A search shows only users whom a policy serves.",
    SettingInput::Custom,
);

pub const PERSON_SEARCH: &[Setting] = &[
    setting(
        "most",
        "Maximum search results",
        "1 to 20. If more users match, the search shows none.",
        SettingInput::Number,
    ),
    setting(
        "shown",
        "Details shown for each user",
        "Besides the name.",
        SettingInput::MultiChoice(SEARCH_DETAIL_OPTIONS),
    ),
];

const SEARCH_DETAIL_OPTIONS: &[SettingOption] = &[
    option("department", "Show the department"),
    option("title", "Show the job title"),
    option("company", "Show the company"),
    option("office", "Show the office"),
    option("city", "Show the city"),
    option("mail", "Show the email address"),
];

/// How the pages look.
pub const LOGO: Setting = setting(
    "logo",
    "Logo",
    "PNG, JPEG or SVG, at most 200 KiB. Pages show it 32 pixels high.",
    SettingInput::Custom,
);

pub const DARK_LOGO: Setting = setting(
    "dark_logo",
    "Logo for dark pages",
    "Optional. Use it if the logo is hard to see on a dark background.",
    SettingInput::Custom,
);

pub const ACCENT_COLOURS: &[Setting] = &[
    setting("light", "On light pages", "A dark colour.", SettingInput::OptionalLine),
    setting("dark", "On dark pages", "A light colour.", SettingInput::OptionalLine),
];

pub const FOOTER_SETTINGS: &[Setting] = &[
    setting("product", "Product name", "Leave empty for passquorum.", SettingInput::Line),
    setting(
        "help",
        "Help URL",
        "https://, http:// or mailto:. The link is not shown in the small window of a logon screen.",
        SettingInput::Line,
    ),
    setting("phone", "Helpdesk phone number", "At most 40 characters.", SettingInput::Line),
    setting("footer", "Footer text", "At most 200 characters.", SettingInput::Line),
];

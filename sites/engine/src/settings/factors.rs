//! The services behind factors, the sign-in of staff, and how many methods a proof needs.

use super::email::TRUSTED_CAS;
use super::{Setting, SettingInput, option, setting};

pub const SITE_SETTINGS: &[Setting] = &[
    setting(
        "sites",
        "Site URLs",
        "Where browsers reach the sites, such as https://reset.corp.example, with the path prefix if there is one. Passkeys work only there, and identity providers send users back there.",
        SettingInput::Lines,
    ),
    setting(
        "passkey_domain",
        "Passkey domain",
        "The DNS domain that contains the host of every site URL, such as corp.example. Write an international name in its xn-- form. If empty, the host of the first site URL is used. Changing the domain makes all registered passkeys useless.",
        SettingInput::OptionalLine,
    ),
];

const SHORT_NAME: Setting = setting(
    "name",
    "Short name",
    "Policies refer to it by this name. Use lowercase letters, digits and underscores.",
    SettingInput::Line,
);
const DISPLAY_NAME: Setting = setting("label", "Display name", "", SettingInput::Line);

pub const RADIUS_SETTINGS: &[Setting] = &[
    DISPLAY_NAME,
    setting(
        "user_attribute",
        "User name attribute",
        "The directory attribute that is sent to the RADIUS servers as User-Name. Usually sAMAccountName or userPrincipalName.",
        SettingInput::Line,
    ),
    setting(
        "nas_identifier",
        "NAS identifier",
        "The name by which passquorum identifies itself to the RADIUS servers.",
        SettingInput::Line,
    ),
    setting(
        "fixed_passcode",
        "Push keyword",
        "Sent instead of a token code, such as “push” for Duo. Users then press a button and type nothing.",
        SettingInput::OptionalLine,
    ),
];

pub const RADIUS_SERVER_SETTINGS: &[Setting] = &[
    setting("address", "Address", "Host and port, such as nps.corp.example:1812.", SettingInput::Line),
    SHARED_SECRET,
    setting(
        "timeout",
        "Timeout",
        "At most 45 seconds, or 120 for a server that sends push notifications. NPS needs 60 or more.",
        SettingInput::Seconds,
    ),
    setting(
        "pushes",
        "This server sends push notifications",
        "Requests are not retried, and do not fail over to another server while this one has not answered.",
        SettingInput::Checkbox,
    ),
    setting(
        "accept_unsigned",
        "Accept answers without Message-Authenticator",
        "An attacker on the network can forge such answers (Blast-RADIUS).",
        SettingInput::Checkbox,
    ),
];

pub const SHARED_SECRET: Setting =
    setting("secret", "Shared secret", "Enter it again if you change the address.", SettingInput::Custom);

pub const PROVIDER_SETTINGS: &[Setting] = &[
    SHORT_NAME,
    DISPLAY_NAME,
    setting(
        "channel",
        "Delivery channel",
        "",
        SettingInput::Choice(&[option("sms", "Text message"), option("call", "Call"), option("push", "App")]),
    ),
    setting(
        "user",
        "Account at the provider",
        "Replaces %USER% in the requests to the provider.",
        SettingInput::Line,
    ),
    PROVIDER_PASSWORD,
    setting(
        "basic_authentication",
        "Send account and password by HTTP basic authentication",
        "",
        SettingInput::Checkbox,
    ),
    setting(
        "token_url",
        "Token URL",
        "For providers that need an OAuth token. Account and password are then the client ID and secret, and go only to this URL unless a request has %USER% or %PASS%.",
        SettingInput::OptionalLine,
    ),
    setting("token_scope", "OAuth scope", "", SettingInput::Line),
    setting(
        "sender_id",
        "Sender",
        "Replaces %SENDERID% in the requests to the provider.",
        SettingInput::Line,
    ),
    setting("timeout", "Timeout", "For each request; at most 20 seconds.", SettingInput::Seconds),
    TRUSTED_CAS,
];

pub const PROVIDER_PASSWORD: Setting = setting(
    "password",
    "Password or key",
    "Replaces %PASS% in the requests to the provider. Enter it again if you change the server of a request. Do not type the key itself into a request: other administrators and the history would show it.",
    SettingInput::Custom,
);

pub const RECIPIENT_SETTINGS: &[Setting] = &[
    setting(
        "user_attribute",
        "User ID attribute",
        "The directory attribute whose value replaces %ACCOUNT% in the requests to the provider.",
        SettingInput::Line,
    ),
    setting(
        "phone_attributes",
        "Phone number attributes",
        "In order of preference, such as mobile and otherMobile.",
        SettingInput::Lines,
    ),
    setting(
        "registered_numbers",
        "Prefer the phone number that the user has registered",
        "Without this, only a number in the directory counts, and only if the user cannot write it.",
        SettingInput::Checkbox,
    ),
    setting(
        "number_format",
        "Phone number format",
        "The number replaces %TO% in the requests to the provider.",
        SettingInput::Choice(&[
            option("plus", "+4930123456"),
            option("plain", "4930123456"),
            option("zeros", "004930123456"),
            option("raw", "As in the directory"),
        ]),
    ),
    COUNTRY_CODE,
    setting(
        "allowed_prefixes",
        "Allowed phone number prefixes",
        "Such as +49. If there are none, any number can get a message at your cost.",
        SettingInput::Lines,
    ),
];

pub const COUNTRY_CODE: Setting = setting(
    "country_code",
    "Country code",
    "For numbers that are written without one, such as 49.",
    SettingInput::Custom,
);

pub const CODE_SETTINGS: &[Setting] = &[
    setting(
        "message",
        "Message",
        "Replaces %MESSAGE% in the requests to the provider. Write %CODE% where the code belongs. If empty, users get a text in their language.",
        SettingInput::Line,
    ),
    setting("digits", "Code length", "6 to 10.", SettingInput::Number),
    setting("life", "Code or notification lifetime", "", SettingInput::Seconds),
];

pub const REQUEST_SETTINGS: &[Setting] = &[
    setting(
        "method",
        "Method",
        "",
        SettingInput::Choice(&[option("POST", "POST"), option("GET", "GET"), option("PUT", "PUT")]),
    ),
    setting(
        "url",
        "Address",
        "You can use placeholders such as %TO% in the path and query.",
        SettingInput::Line,
    ),
    setting("headers", "Headers", "Each as Name: value.", SettingInput::Lines),
    setting("body", "Body", "", SettingInput::Block),
    setting(
        "encoding",
        "Body format",
        "It decides the content type, and how values are escaped.",
        SettingInput::Choice(&[
            option("form", "Form"),
            option("json", "JSON"),
            option("xml", "XML"),
            option("plain", "Plain text"),
        ]),
    ),
    setting(
        "statuses",
        "Expected HTTP status codes",
        "If empty, 200 to 299. Any other status is an error, and so is every redirect. Without a refusal pattern, a listed status of 400 or more means that the provider or the user refused.",
        SettingInput::Lines,
    ),
    setting(
        "accepted",
        "Success pattern",
        "A regular expression. It must match the response when the message was sent, the user approved or the code is right.",
        SettingInput::Line,
    ),
    setting(
        "refused",
        "Refusal pattern",
        "A regular expression. It must match the response when the provider or the user refused.",
        SettingInput::Line,
    ),
    setting(
        "reference",
        "Reference ID pattern",
        "A regular expression. Its first capture group replaces %REFERENCE% in later requests.",
        SettingInput::Line,
    ),
];

pub const ISSUER_SETTINGS: &[Setting] = &[
    SHORT_NAME,
    DISPLAY_NAME,
    setting(
        "url",
        "Issuer",
        "The provider's URL, exactly as in the iss claim of its tokens. Its OpenID configuration is read from below this URL.",
        SettingInput::Line,
    ),
    setting(
        "client",
        "Client ID",
        "The ID under which you registered passquorum at the provider.",
        SettingInput::Line,
    ),
    CLIENT_SECRET,
    setting("scopes", "Scopes", "In addition to openid, such as email.", SettingInput::Lines),
    setting(
        "claim",
        "User claim",
        "The claim in the ID token that identifies the user. Choose one that users cannot change at the provider.",
        SettingInput::Line,
    ),
    setting(
        "attribute",
        "Matching directory attribute",
        "The directory attribute that must have the claim's value, such as userPrincipalName.",
        SettingInput::Line,
    ),
    TRUSTED_CAS,
];

pub const ASSURANCE_SETTINGS: &[Setting] = &[
    setting(
        "assurance_claim",
        "Authentication strength claim",
        "",
        SettingInput::Choice(&[
            option("acr", "acr"),
            option("amr", "amr"),
            option("acrs", "acrs (Entra ID)"),
        ]),
    ),
    setting(
        "assurance_values",
        "Required claim values",
        "The ID token must have one of these values, such as mfa in the claim amr or c1 in the claim acrs. An authentication context in acrs proves nothing unless a Conditional Access policy demands MFA for it, for all users.",
        SettingInput::Lines,
    ),
    setting(
        "independent",
        "This provider is independent of the domain password",
        "Select this only if the domain password alone cannot sign a user in at the provider. A password-only sign-in there then counts as a strong method.",
        SettingInput::Checkbox,
    ),
    setting(
        "sign_in_only",
        "Use only for the sign-in of administrators and operators",
        "The provider then does not count as a strong method for anybody.",
        SettingInput::Checkbox,
    ),
];

pub const CLIENT_SECRET: Setting = setting(
    "secret",
    "Client secret",
    "A public client has none. Enter it again if you change the issuer or the client ID.",
    SettingInput::Custom,
);

pub const GROUPS_CLAIM: Setting = setting(
    "groups_claim",
    "Groups claim",
    "The claim in the ID token that lists the user's groups or roles. If empty, roles come from group membership in the directory.",
    SettingInput::OptionalLine,
);

pub const CLAIMED_GROUPS: Setting = setting(
    "groups",
    "Group mapping",
    "Maps a value of the groups claim to a directory group. Whoever signs in with that value gets the group's roles.",
    SettingInput::Custom,
);

pub const STAFF_ISSUERS: Setting =
    setting("issuers", "Sign-in at an identity provider", "", SettingInput::Custom);

pub const KERBEROS_SIGN_IN: Setting = setting(
    "kerberos",
    "Sign-in by Kerberos",
    "The site's SPN must be registered on the domain's service account.",
    SettingInput::Custom,
);

pub const SIGN_IN_METHODS: &[Setting] = &[
    setting("passkeys", "Sign-in with a passkey alone", "", SettingInput::Checkbox),
    setting(
        "single_sign_on_only",
        "Disable password sign-in",
        "Members of the emergency groups can still use their password.",
        SettingInput::Checkbox,
    ),
];

pub const EMERGENCY_GROUPS: Setting = setting(
    "emergency",
    "Emergency groups",
    "Their members may always sign in with a password, also while the identity provider is unavailable.",
    SettingInput::Custom,
);

pub const SECOND_FACTOR_ROLES: Setting = setting(
    "second_factor_roles",
    "Second factor for administrators and operators",
    "",
    SettingInput::MultiChoice(&[
        option("full", "Administrators with the full role"),
        option("read-only", "Read-only administrators"),
        option("auditor", "Auditors"),
        option("responder", "Responders"),
        option("policy-administrator", "Policy administrators"),
        option("helpdesk", "Helpdesk operators"),
    ]),
);

pub const SECOND_FACTORS: Setting = setting(
    "second_factors",
    "Second factor",
    "Administrators and operators who have no second factor register an app or a passkey at sign-in, with a temporary access code from an administrator.",
    SettingInput::Custom,
);

pub const REAUTH_INTERVAL: Setting = setting(
    "fresh_for",
    "Require reauthentication after",
    "1 minute to 1 hour. An administrator whose last sign-in is older must sign in again before most changes. Changes to texts and appearance are among the exceptions.",
    SettingInput::Seconds,
);

pub const BULK_APPROVAL: Setting = setting(
    "bulk_approval",
    "A second administrator approves each bulk task",
    "Two-person approval for the tasks of full administrators on the After a breach page. Tasks of responders always need an approval.",
    SettingInput::Checkbox,
);

pub const STAFF_LIMITS: &[Setting] = &[setting(
    "max_token_days",
    "Maximum lifetime of API tokens, in days",
    "1 to 3650. A token that is created without a lifetime gets this one. Existing tokens keep theirs.",
    SettingInput::OptionalNumber,
)];

pub const REQUIREMENT_SETTINGS: &[Setting] = &[
    setting(
        "methods",
        "Methods required",
        "How many different methods a user needs to verify their identity.",
        SettingInput::Number,
    ),
    setting(
        "strong",
        "Strong methods required",
        "How many of the required methods must be strong. Questions, the password and a code by email are not strong methods.",
        SettingInput::Number,
    ),
    setting(
        "phishing_resistant",
        "Require a passkey",
        "A passkey does not work on a phishing site.",
        SettingInput::Checkbox,
    ),
    setting(
        "passkey_suffices",
        "A passkey alone is enough",
        "A user who verifies with a passkey needs no other method. Anybody else must meet “Methods required” and “Strong methods required”, even if they own a passkey.",
        SettingInput::Checkbox,
    ),
];

pub const QUESTIONS_FADE: Setting = setting(
    "questions_fade",
    "Questions count only for users without a strong method",
    "A user who has or had a strong method cannot pass with questions any more.",
    SettingInput::Checkbox,
);

pub const PRIVILEGED_REQUIREMENT: Setting = setting(
    "privileged",
    "Require more from privileged users",
    "These are administrators, operators, protected accounts and the members of the privileged groups.",
    SettingInput::Custom,
);

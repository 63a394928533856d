//! A connection to a domain.

use super::{Setting, SettingInput, option, setting};

pub const DOMAIN_SETTINGS: &[Setting] = &[
    setting(
        "alias",
        "Alias",
        "The domain's short name, usually its NetBIOS name. Users see it, and can type it before a backslash and their user name.",
        SettingInput::Line,
    ),
    setting(
        "profile_attribute",
        "Profile attribute",
        "The user attribute that stores the encrypted questions and answers.",
        SettingInput::Line,
    ),
    setting(
        "former_profile_attribute",
        "Former profile attribute",
        "The attribute that stored the profiles before. Needed until all profiles have been moved (passquorum user migrate-profiles).",
        SettingInput::OptionalLine,
    ),
];

pub const KIND_SETTINGS: &[Setting] = &[
    setting(
        "kind",
        "Directory type",
        "",
        SettingInput::Choice(&[
            option("active-directory", "Active Directory"),
            option("openldap", "OpenLDAP"),
            option("389", "389 Directory Server"),
            option("ad-lds", "AD LDS"),
        ]),
    ),
    setting(
        "passwords_only",
        "Passwords only",
        "Use this directory only as a connected system that receives new passwords. Nobody signs in with its accounts.",
        SettingInput::Checkbox,
    ),
];

pub const CONTROLLER_SETTINGS: &[Setting] = &[setting(
    "servers",
    "Servers",
    "In order of preference. Enter ldaps://host or ldaps://host:port, or ldap://host for mandatory StartTLS. Active Directory also accepts dns://domain or dns://domain/site (the controllers in DNS), “default” (all controllers of this domain) and “client” (the controller that the user's computer uses).",
    SettingInput::Lines,
)];

pub const SEARCH_BASE: Setting =
    setting("base", "Search base", "Such as DC=example,DC=com.", SettingInput::Custom);

pub const PUSH_SITES: &[Setting] = &[setting(
    "push_sites",
    "AD sites to push to",
    "Active Directory only. Each change to a user goes at once to every controller in these sites, without waiting for replication. The service account needs an extra permission (passquorum directory check).",
    SettingInput::Lines,
)];

pub const PROTECTED_GROUPS: &[Setting] = &[setting(
    "protected_groups",
    "Protected groups",
    "Members are treated as protected accounts, like Domain Admins. While one of these groups is missing and its members are unknown, every account counts as protected.",
    SettingInput::Groups,
)];

pub const ACCOUNT_FILTERS: &[Setting] = &[
    setting(
        "user_filter",
        "User filter",
        "OpenLDAP and 389 only. An LDAP filter for the entries that are users, such as (objectClass=posixAccount). Leave empty for inetOrgPerson.",
        SettingInput::OptionalLine,
    ),
    setting(
        "disabled_filter",
        "Filter for disabled accounts",
        "OpenLDAP and 389 only. Users who match this LDAP filter, such as (loginShell=/bin/false), count as disabled and get no new password.",
        SettingInput::OptionalLine,
    ),
];

pub const CLIENT_CERTIFICATE: &[Setting] = &[setting(
    "client_certificate",
    "Client certificate file",
    "For servers that demand a TLS client certificate. The absolute path of a PEM file on each node, with the certificate and its unencrypted key.",
    SettingInput::OptionalLine,
)];

pub const TRUSTED_CAS: &[Setting] = &[setting(
    "authorities",
    "Trusted CAs",
    "PEM certificates of the CAs that sign the servers' certificates, or the servers' own certificates.",
    SettingInput::Block,
)];

pub const ACCESS_ACCOUNT: &[Setting] = &[setting(
    "bind_name",
    "Name",
    "A DN. With Active Directory also a user principal name or DOMAIN\\name.",
    SettingInput::Line,
)];

pub const BIND_PASSWORD: Setting = setting("bind_password", "Password", "", SettingInput::Custom);

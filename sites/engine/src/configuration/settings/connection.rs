//! A connection to a domain.

use super::{Entry, Setting, named, setting};

pub const DOMAIN: &[Setting] = &[
    setting(
        "alias",
        "Alias",
        "Users see this name. They can type it before a backslash and their user name.",
        Entry::Line,
    ),
    setting(
        "profile_attribute",
        "Profile attribute",
        "The user attribute that stores the encrypted questions and answers.",
        Entry::Line,
    ),
    setting(
        "former_profile_attribute",
        "Former profile attribute",
        "The attribute that stored the profiles before. Needed until all profiles have been moved (passquorum profiles migrate).",
        Entry::LineOrNone,
    ),
];

pub const KIND: &[Setting] = &[
    setting(
        "kind",
        "Kind of directory",
        "",
        Entry::Choice(&[
            named("active-directory", "Active Directory"),
            named("openldap", "OpenLDAP"),
            named("389", "389 Directory Server"),
            named("ad-lds", "AD LDS"),
        ]),
    ),
    setting(
        "passwords_only",
        "Passwords only",
        "The directory only gets new passwords, as a connected system. No users or staff come from it.",
        Entry::Check,
    ),
];

pub const CONTROLLERS: &[Setting] = &[setting(
    "servers",
    "Servers",
    "In order of preference. Use ldaps://host or ldaps://host:port for one server, or ldap:// in the same way for StartTLS, which must succeed. With Active Directory, dns://domain or dns://domain/site means all controllers that DNS lists, default all of this domain, and client the one that the user's computer uses.",
    Entry::Lines,
)];

pub const BASE: Setting = setting("base", "Search base", "Such as DC=example,DC=com.", Entry::Own);

pub const SITES: &[Setting] = &[setting(
    "push_sites",
    "AD sites to push to",
    "Active Directory only. The service sends each change of a user to every controller in these sites at once, without waiting for replication. The access account needs a right for this (passquorum directory check).",
    Entry::Lines,
)];

pub const PROTECTED: &[Setting] = &[setting(
    "protected_groups",
    "Protected groups",
    "DNs of groups whose members are protected accounts, as members of Domain Admins always are. While one of these groups is missing, every account counts as protected.",
    Entry::Lines,
)];

pub const TRUST: &[Setting] = &[setting(
    "authorities",
    "Trusted CAs",
    "PEM certificates of the CAs that sign the servers' certificates, or the servers' own certificates.",
    Entry::Block,
)];

pub const ACCOUNT: &[Setting] = &[setting(
    "bind_name",
    "Name",
    "A DN. With Active Directory also a user principal name or DOMAIN\\name.",
    Entry::Line,
)];

pub const PASSWORD: Setting = setting("bind_password", "Password", "", Entry::Own);

//! A connection to a domain.

use super::{Entry, Setting, setting};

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

pub const CONTROLLERS: &[Setting] = &[setting(
    "servers",
    "Servers",
    "In order of preference. Use ldaps://host or ldaps://host:port for one controller, and dns://domain or dns://domain/site for all that DNS lists. The entry default means all controllers of this domain, and client the one that the user's computer uses.",
    Entry::Lines,
)];

pub const BASE: Setting = setting("base", "Search base", "Such as DC=example,DC=com.", Entry::Own);

pub const SITES: &[Setting] = &[setting(
    "push_sites",
    "AD sites to push to",
    "The service sends each change of a user to every controller in these sites at once, without waiting for replication. The access account needs a right for this (passquorum directory check).",
    Entry::Lines,
)];

pub const TRUST: &[Setting] = &[setting(
    "authorities",
    "Trusted CAs",
    "PEM certificates of the CAs that sign the domain controllers' certificates, or the controllers' own certificates.",
    Entry::Block,
)];

pub const ACCOUNT: &[Setting] =
    &[setting("bind_name", "Name", "DN, user principal name or DOMAIN\\name.", Entry::Line)];

pub const PASSWORD: Setting = setting("bind_password", "Password", "", Entry::Own);

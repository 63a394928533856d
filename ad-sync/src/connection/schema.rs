//! How a kind of server names users, groups and their attributes. This crate and its callers write the names of Active Directory; a
//! connection translates them in both directions.

use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{DirectoryKind, ObjectGuid};
use std::collections::BTreeSet;
use uuid::Uuid;

/// SAM_NORMAL_USER_ACCOUNT (MS-SAMR 2.2.1.9): no contacts, computers or trusts.
pub(super) const WINDOWS_USERS: &str =
    "(&(objectCategory=person)(objectClass=user)(sAMAccountType=805306368))";

#[derive(Debug, Clone)]
pub(crate) struct LdapSchema {
    pub(crate) kind: DirectoryKind,
    /// The kind's usual filter for user accounts. [`Self::users`] is the one that applies.
    pub(crate) user_filter: &'static str,
    pub(crate) custom_filters: CustomFilters,
    /// The filter for groups, and the attribute with a group's own name.
    pub(crate) groups: (&'static str, &'static str),
    /// The same for the objects that hold users.
    pub(crate) containers: (&'static str, &'static str),
    /// Names in Active Directory, each with the one that this server has instead.
    pub(crate) attribute_map: &'static [(&'static str, &'static str)],
    pub(crate) guid_format: GuidFormat,
}

/// The filters from the settings of a connection.
#[derive(Debug, Clone)]
pub(crate) struct CustomFilters {
    pub(crate) users: Option<String>,
    /// The negated filter for disabled accounts. An entry for which the server cannot evaluate it does not match, and so is disabled.
    pub(crate) enabled: Option<String>,
}

impl CustomFilters {
    pub(crate) const NONE: Self = Self { users: None, enabled: None };

    /// The attributes that they compare. A valid filter has no parenthesis in a value.
    pub(crate) fn attributes(&self) -> BTreeSet<&str> {
        let items = self.users.iter().chain(&self.enabled).flat_map(|filter| filter.split('('));
        items.filter_map(|item| item.split_once(['=', '<', '>', '~', ':'])).map(|(name, _)| name).collect()
    }
}

/// How a server writes what stands for `objectGUID`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum GuidFormat {
    /// 16 bytes, which also work in place of a DN.
    Binary,
    /// 32 hexadecimal digits, with a hyphen before those at these places.
    Text(&'static [usize]),
}

impl LdapSchema {
    pub(crate) const ACTIVE_DIRECTORY: Self = Self {
        kind: DirectoryKind::ActiveDirectory,
        user_filter: WINDOWS_USERS,
        custom_filters: CustomFilters::NONE,
        groups: ("(objectCategory=group)", "name"),
        containers: (
            "(|(objectCategory=organizationalUnit)(&(objectCategory=container)(!(showInAdvancedViewOnly=TRUE))))",
            "name",
        ),
        attribute_map: &[],
        guid_format: GuidFormat::Binary,
    };

    pub(crate) fn with_filters(&self, settings: &LdapsSettings) -> Self {
        let users = settings.user_filter.as_ref().map(|filter| format!("(&{}(uid=*))", filter.as_str()));
        let enabled = settings.disabled_filter.as_ref().map(|filter| format!("(!{})", filter.as_str()));
        Self { custom_filters: CustomFilters { users, enabled }, ..*self }
    }

    pub(crate) fn users(&self) -> &str {
        self.custom_filters.users.as_deref().unwrap_or(self.user_filter)
    }

    pub(crate) fn attribute_name<'n>(&self, name: &'n str) -> &'n str {
        self.attribute_map
            .iter()
            .find(|(ad_name, _)| ad_name.eq_ignore_ascii_case(name))
            .map_or(name, |(_, native_name)| native_name)
    }

    /// Whether it has Microsoft's `objectGUID`, principal names and versions of attributes.
    pub(crate) fn is_microsoft(&self) -> bool {
        self.guid_format == GuidFormat::Binary
    }
}

impl GuidFormat {
    pub(super) fn decode(self, value: &[u8]) -> Option<ObjectGuid> {
        match self {
            Self::Binary => value.try_into().ok().map(ObjectGuid),
            Self::Text(_) => {
                let digits: Vec<u8> = value.iter().copied().filter(|byte| *byte != b'-').collect();
                Uuid::try_parse_ascii(&digits).ok().map(|id| ObjectGuid(id.to_bytes_le()))
            }
        }
    }

    pub(super) fn encode(self, guid: ObjectGuid) -> Vec<u8> {
        let Self::Text(hyphens) = self else { return guid.0.to_vec() };
        let digits = Uuid::from_bytes_le(guid.0).simple().to_string();
        let digit = |(index, digit)| hyphens.contains(&index).then_some(b'-').into_iter().chain([digit]);
        digits.bytes().enumerate().flat_map(digit).collect()
    }
}

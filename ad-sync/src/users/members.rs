//! Resolves nested groups in memory. On Samba, a search for the members of one group costs as much as a list of all users.
//!
//! Only the wanted groups and those in them are read with their members: those of all groups can be millions.

use super::dialect::LdapDialect;
use crate::connection::{LdapConnection, LdapEntry, MAX_PAGE_SIZE};
use crate::error::LdapRequestError;
use passquorum_domain::directory::DistinguishedName;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

/// What [`Member`] reads of a user, besides the account name.
pub(super) fn user_attributes(connection: &LdapConnection) -> &'static [&'static str] {
    if connection.schema().is_microsoft() { &[MEMBER_OF_ATTR, "primaryGroupID"] } else { &["gidNumber"] }
}

/// An access account may be able to read only one of `memberOf` and `member`, so both count.
const MEMBER_OF_ATTR: &str = "memberOf";

/// Equal for all spellings of a DN, and a small part of its size.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct DnHash(u64);

impl DnHash {
    fn of(dn: &DistinguishedName) -> Self {
        Self(BuildHasherDefault::<DefaultHasher>::default().hash_one(dn.normalized()))
    }
}

/// The members of some groups and of the groups in them.
#[derive(Default)]
pub(super) struct GroupMembers {
    /// As the server spells them.
    groups: BTreeSet<String>,
    names: HashSet<DnHash>,
    accounts: BTreeSet<String>,
    numbers: BTreeSet<i64>,
}

/// The ways in which a group can hold a user.
pub(super) struct Member<'e> {
    dn: DnHash,
    primary_group: Option<i64>,
    groups: &'e [String],
    accounts: &'e [String],
}

impl<'e> Member<'e> {
    pub(super) fn new(user: &'e LdapEntry, dn: &DistinguishedName) -> Self {
        Self {
            dn: DnHash::of(dn),
            primary_group: user.number("primaryGroupID").or_else(|| user.number("gidNumber")),
            groups: user.ranged_texts(MEMBER_OF_ATTR).0,
            accounts: user.texts("sAMAccountName"),
        }
    }
}

impl GroupMembers {
    pub(super) fn contains(&self, user: &Member<'_>) -> bool {
        self.names.contains(&user.dn)
            || user.primary_group.is_some_and(|number| self.numbers.contains(&number))
            || user.groups.iter().any(|group| self.groups.contains(group))
            || user.accounts.iter().any(|account| self.accounts.contains(account))
    }
}

/// All groups of a domain.
pub(super) struct GroupTree<'a> {
    dialect: &'a dyn LdapDialect,
    connection: &'a LdapConnection,
    groups: BTreeMap<DnHash, DistinguishedName>,
    /// By the outer group, as far as `memberOf` shows them.
    inner: BTreeMap<String, Vec<DistinguishedName>>,
    pub(super) protected: Vec<DistinguishedName>,
}

impl<'a> GroupTree<'a> {
    pub(super) async fn read(
        dialect: &'a dyn LdapDialect,
        connection: &'a LdapConnection,
    ) -> Result<Self, LdapRequestError> {
        let (groups, inner, protected) = Default::default();
        let mut tree = Self { dialect, connection, groups, inner, protected };
        let schema = connection.schema();
        let attributes: &[&str] =
            if schema.is_microsoft() { &["objectSid", MEMBER_OF_ATTR] } else { &["1.1"] };
        connection
            .for_each_page(connection.domain(), schema.groups.0, attributes, MAX_PAGE_SIZE, None, |group| {
                tree.add(&group)
            })
            .await?;
        Ok(tree)
    }

    fn add(&mut self, group: &LdapEntry) {
        let Ok(dn) = DistinguishedName::parse(group.dn()) else { return };
        for outer in group.ranged_texts(MEMBER_OF_ATTR).0 {
            self.inner.entry(outer.clone()).or_default().push(dn.clone());
        }
        self.protected.extend(self.dialect.is_protected(group).then(|| dn.clone()));
        self.groups.insert(DnHash::of(&dn), dn);
    }

    /// `None` if one of the groups is missing, or its members cannot be read.
    pub(super) async fn members(
        &self,
        groups: &[DistinguishedName],
    ) -> Result<Option<GroupMembers>, LdapRequestError> {
        let mut members = GroupMembers::default();
        let mut pending = groups.to_vec();
        let domain =
            DistinguishedName::parse(self.connection.domain()).ok().and_then(|name| name.dns_domain());
        while let Some(name) = pending.pop() {
            let group = self.groups.get(&DnHash::of(&name)).unwrap_or(&name);
            if !members.groups.insert(group.to_string()) {
                continue;
            }
            let Some(direct) = self.dialect.direct_members(self.connection, group).await? else {
                return Ok(None);
            };
            for member in direct.names.iter().filter_map(|member| DistinguishedName::parse(member).ok()) {
                let hash = DnHash::of(&member);
                pending.extend(self.groups.get(&hash).cloned());
                members.names.insert(hash);
                // A group of another domain is not read. A global catalog has it in the `memberOf` of this domain's users and groups.
                if member.dns_domain() != domain && members.groups.insert(member.to_string()) {
                    pending.extend(self.inner.get(member.as_str()).into_iter().flatten().cloned());
                }
            }
            pending.extend(self.inner.get(group.as_str()).into_iter().flatten().cloned());
            members.accounts.extend(direct.accounts);
            members.numbers.extend(direct.number);
        }
        Ok(Some(members))
    }
}

//! The format of the demonstration directory's file: users, groups and rules.
//!
//! During an upgrade, nodes of the previous release share the file, and they refuse unknown fields. The ids of groups and OUs follow
//! from their names.

use super::DC_NAME;
use super::password::PasswordHash;
use crate::memory::{MemoryDomain, MemoryPolicy, MemoryPso, MemoryUser};
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserRef};
use passquorum_domain::policy::profile::{ProfileValue, RequirementsDigest};
use passquorum_domain::ports::ObjectKind;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoDomain {
    pub(super) rules: MemoryPolicy,
    pub(super) users: Vec<DemoUser>,
    pub(super) groups: Vec<DemoGroup>,
    /// The storage containers, by folded DN.
    #[serde(default)]
    pub(super) containers: BTreeMap<String, StoredContainer>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct StoredContainer {
    pub(super) fence: String,
    pub(super) document: Blob,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoUser {
    pub(super) guid: uuid::Uuid,
    pub(super) dn: DistinguishedName,
    pub(super) account: String,
    pub(super) upn: String,
    pub(super) display_name: String,
    pub(super) mail: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) department: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) telephone: Option<String>,
    pub(super) primary_group: DistinguishedName,
    pub(super) password: PasswordHash,
    /// Only users who were seeded with this date have it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) password_set: Option<Timestamp>,
    /// Earlier passwords, the latest first.
    pub(super) earlier: Vec<PasswordHash>,
    pub(super) must_change: bool,
    pub(super) disabled: bool,
    pub(super) expires: Option<Timestamp>,
    pub(super) wrong_passwords: u32,
    pub(super) last_wrong_password: Option<Timestamp>,
    pub(super) locked_at: Option<Timestamp>,
    pub(super) profile: Option<Blob>,
    /// The digest of the requirements under which the user made the profile.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) profile_digest: Option<RequirementsDigest>,
    #[serde(default)]
    pub(super) profile_version: u32,
    /// Whether the access account may only read this user.
    pub(super) protected: bool,
    /// The PSO that applies to this user.
    pub(super) pso: Option<MemoryPso>,
}

/// A group and the DNs of its direct members.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoGroup {
    pub(super) dn: DistinguishedName,
    pub(super) members: Vec<DistinguishedName>,
}

/// A DN in the form for comparison.
pub(super) fn normalize_dn(dn: &DistinguishedName) -> String {
    dn.as_str().to_lowercase()
}

impl DemoDomain {
    pub(super) fn to_model(&self, connection: ConnectionId, now: Timestamp) -> MemoryDomain<PasswordHash> {
        let mut domain = MemoryDomain::<PasswordHash>::new(self.rules.clone());
        let mut groups_by_member: BTreeMap<String, Vec<DistinguishedName>> = BTreeMap::new();
        for group in &self.groups {
            for member in &group.members {
                groups_by_member.entry(normalize_dn(member)).or_default().push(group.dn.clone());
            }
        }
        for group in &self.groups {
            domain.objects.add(&group.dn, ObjectKind::Group);
            for outer in groups_by_member.remove(&normalize_dn(&group.dn)).unwrap_or_default() {
                domain.objects.nest(&group.dn, &outer);
            }
        }
        for stored in &self.users {
            let mut user = stored.to_model(connection, now);
            user.groups.extend(groups_by_member.remove(&normalize_dn(&stored.dn)).unwrap_or_default());
            domain.users.push(user);
            domain.objects.add_parents(&stored.dn);
            for (name, value) in [("department", &stored.department), ("telephoneNumber", &stored.telephone)]
            {
                if let Some(value) = value {
                    domain.attributes.insert((stored.account.clone(), name.to_owned()), value.clone());
                }
            }
        }
        domain
    }

    /// Takes over all that a request can change in the result of [`Self::to_model`].
    pub(super) fn update(&mut self, domain: MemoryDomain<PasswordHash>) {
        for (stored, user) in self.users.iter_mut().zip(domain.users) {
            stored.password = user.password;
            stored.password_set = user.record.password_set;
            stored.earlier = user.earlier_passwords;
            stored.must_change = user.record.status.must_change_password;
            stored.disabled = user.record.status.disabled;
            stored.wrong_passwords = user.wrong_passwords;
            stored.last_wrong_password = user.last_wrong_password;
            stored.locked_at = user.locked_at;
            stored.profile_digest = user.profile.as_ref().and_then(|profile| profile.digest);
            stored.profile = user.profile.map(|profile| profile.sealed);
            stored.profile_version = user.profile_version;
        }
    }
}

impl DemoUser {
    fn to_model(&self, connection: ConnectionId, now: Timestamp) -> MemoryUser<PasswordHash> {
        let reference =
            UserRef { connection, guid: ObjectGuid(self.guid.to_bytes_le()), dc: DC_NAME.to_owned() };
        let mut user = MemoryUser {
            earlier_passwords: self.earlier.clone(),
            wrong_passwords: self.wrong_passwords,
            last_wrong_password: self.last_wrong_password,
            locked_at: self.locked_at,
            pso: self.pso.clone(),
            groups: vec![self.primary_group.clone()],
            profile: self.profile.clone().map(|sealed| ProfileValue { sealed, digest: self.profile_digest }),
            profile_version: self.profile_version,
            is_read_only: self.protected,
            ..MemoryUser::new(reference, self.dn.clone(), &self.account, self.password.clone())
        };
        user.record.upn = Some(self.upn.clone());
        user.record.display_name.clone_from(&self.display_name);
        user.record.email.clone_from(&self.mail);
        user.record.password_set = self.password_set;
        user.record.status.disabled = self.disabled;
        user.record.status.expired = self.expires.is_some_and(|at| at <= now);
        user.record.status.must_change_password = self.must_change;
        user
    }
}

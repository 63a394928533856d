//! The format of the demonstration directory's file: users, groups and rules.

use super::password::PasswordHash;
use passquorum_domain::directory::{DistinguishedName, LoginName, ObjectGuid, implicit_upn};
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoDomain {
    pub(super) rules: DemoPolicy,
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

/// The domain's password and lockout policy.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoPolicy {
    pub(super) min_length: u32,
    pub(super) complexity: bool,
    pub(super) history: u32,
    /// The number of wrong passwords that locks an account.
    pub(super) lockout_threshold: u32,
    pub(super) lockout_duration: Span,
    /// Without a wrong password for this long, their count starts again at zero.
    pub(super) lockout_window: Span,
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
    pub(super) pso: Option<DemoPso>,
}

/// A fine-grained password policy.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoPso {
    pub(super) dn: DistinguishedName,
    pub(super) min_length: u32,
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
    /// The group's folded DN, if the group exists.
    pub(super) fn find_group(&self, dn: &DistinguishedName) -> Option<String> {
        let dn = normalize_dn(dn);
        self.groups.iter().any(|group| normalize_dn(&group.dn) == dn).then_some(dn)
    }

    /// Whether the container exists. This directory has no empty ones.
    pub(super) fn has_container(&self, container: &DistinguishedName) -> bool {
        let objects = self.users.iter().map(|user| &user.dn).chain(self.groups.iter().map(|group| &group.dn));
        objects.into_iter().any(|dn| dn.is_within(container))
    }

    /// The folded DNs of the user's groups: the primary one, direct ones, and those that contain them.
    pub(super) fn groups_of(&self, user: &DemoUser) -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        let mut pending = vec![normalize_dn(&user.dn), normalize_dn(&user.primary_group)];
        found.insert(normalize_dn(&user.primary_group));
        while let Some(member) = pending.pop() {
            for group in &self.groups {
                let is_member = group.members.iter().any(|dn| normalize_dn(dn) == member);
                if is_member && found.insert(normalize_dn(&group.dn)) {
                    pending.push(normalize_dn(&group.dn));
                }
            }
        }
        found
    }
}

impl DemoUser {
    pub(super) fn guid(&self) -> ObjectGuid {
        ObjectGuid(self.guid.to_bytes_le())
    }

    /// Whether the typed name means this user. Names compare without case.
    pub(super) fn matches_name(&self, name: &LoginName) -> bool {
        let equals = |stored: &str, input: &str| stored.to_lowercase() == input.to_lowercase();
        match name {
            LoginName::Account { account, .. } => equals(&self.account, account),
            LoginName::Address(address) => {
                let implicit = implicit_upn(&self.account, &self.dn);
                let others = [self.mail.as_deref(), implicit.as_deref()];
                equals(&self.upn, address)
                    || others.into_iter().flatten().any(|stored| equals(stored, address))
            }
            LoginName::Value { attribute, value, .. } => {
                self.attribute_value(attribute).is_some_and(|stored| equals(stored, value))
            }
        }
    }

    /// The value of one of the attributes that this directory supports.
    pub(super) fn attribute_value(&self, attribute: &str) -> Option<&str> {
        match attribute.to_lowercase().as_str() {
            "samaccountname" => Some(&self.account),
            "userprincipalname" => Some(&self.upn),
            "displayname" => Some(&self.display_name),
            "mail" => self.mail.as_deref(),
            "department" => self.department.as_deref(),
            "telephonenumber" => self.telephone.as_deref(),
            _ => None,
        }
    }
}

//! The configured groups and OUs that are not in the directory, with the effect and the repair of each.

use super::roles::is_claimable;
use super::{objects, unique_names};
use crate::ports::Ports;
use passquorum_domain::config::{DomainConnection, NamedObject, ObjectPurpose, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::projections::findings::Severity;
use std::collections::BTreeSet;

pub(crate) struct MissingGroup {
    pub(crate) purpose: ObjectPurpose,
    /// The number of its last known members.
    pub(crate) members: Option<usize>,
    namesake: Option<DistinguishedName>,
    /// Whether it once existed.
    is_deleted: bool,
    is_group: bool,
    name: DistinguishedName,
    field: String,
    owner: String,
    alias: String,
}

impl MissingGroup {
    /// Names the object, the setting and the consequence, in whole sentences.
    pub(crate) fn describe(&self) -> String {
        let Self { name, alias, field, owner, .. } = self;
        let kind = if self.is_group { "group" } else { "OU" };
        let namesake = if self.namesake.is_some() { namesake_effect(self.purpose) } else { "" };
        format!("The {kind} {name} of {owner} ({field}) is missing from {alias}. {}{namesake}", self.effect())
    }

    fn effect(&self) -> &'static str {
        use ObjectPurpose as Purpose;
        match (self.purpose, self.members) {
            (Purpose::Administrators, None) => {
                "Any user there may be an administrator. So operators cannot help them, and the helpdesk's temporary access codes, first-password links and delegated policies do not work for them."
            }
            (Purpose::Operators, None) => {
                "Its members lose that role and the account protection that comes with it."
            }
            (Purpose::Administrators | Purpose::Operators, Some(_)) => {
                "Its last known members lose that role, but their accounts stay protected."
            }
            (Purpose::EmergencySignIn, _) => "Its members lose the emergency sign-in with a password.",
            (Purpose::ProtectionException, None) => {
                "The policy no longer serves its protected members, and may count everybody as privileged."
            }
            (Purpose::ProtectionException, Some(_)) => "The policy no longer serves its protected members.",
            (Purpose::ReminderException, _) => "Its members get reminders.",
            (Purpose::Leavers, _) => "Its members keep their methods.",
            (Purpose::Deputies, _) => "Its members can no longer vouch as deputies.",
            (Purpose::OfflineComputers, _) => "Its computers get no offline reset.",
            (Purpose::Claim, _) | (_, Some(0)) => "It had no known members left.",
            (Purpose::PasswordPolicy, Some(_)) => {
                "Its last known members keep these rules on the sites, but not on domain controllers."
            }
            (_, Some(_)) => "The setting still applies to its last known members.",
            (Purpose::Allowed(_), None) if self.is_deleted => {
                "Its members are unknown, so no later policy serves anybody there."
            }
            (Purpose::PasswordPolicy, None) if self.is_deleted => {
                "Its members are unknown, so the sites set no password for anybody who may have been one. Domain controllers apply the next policy."
            }
            (Purpose::Allowed(_) | Purpose::PasswordPolicy, None) => {
                "Its members get the next policy, if there is one."
            }
            (Purpose::Denied(_), None) => {
                "Its members are unknown, so the policy refuses all its users there."
            }
            (Purpose::DeniedOperators, None) => "No operator from there can help the policy's users.",
            (Purpose::Privileged, None) => "Every user there must meet the requirement for privileged users.",
            (Purpose::Protected, None) => {
                "Every account there counts as protected. Operators cannot help them, and policies may exclude them."
            }
            (Purpose::LeaverException, None) => "No leaver's methods are removed there.",
            (Purpose::ExcludedAccounts, None) => "The system gets nobody's password.",
        }
    }

    /// What users notice.
    pub(crate) fn impact(&self) -> &'static str {
        use ObjectPurpose as Purpose;
        match (self.purpose, self.members) {
            (Purpose::Administrators, _) => "Nobody can sign in to the Admin site through this group.",
            (Purpose::Operators, _) => "Nobody can sign in to the Helpdesk site through this group.",
            (Purpose::Allowed(_), Some(_)) => "No new user gets the policy through this entry.",
            (Purpose::PasswordPolicy | Purpose::ProtectionException, _) => self.effect(),
            (purpose, Some(_)) if purpose.outlasts_deletion() => "Users are served as before.",
            _ => self.effect(),
        }
    }

    pub(crate) fn severity(&self) -> Severity {
        use ObjectPurpose as Purpose;
        match (self.purpose, self.members) {
            (Purpose::Administrators, _)
            | (
                Purpose::Denied(_)
                | Purpose::DeniedOperators
                | Purpose::Protected
                | Purpose::ExcludedAccounts,
                None,
            ) => Severity::Bad,
            (Purpose::Allowed(_) | Purpose::PasswordPolicy, None) if self.is_deleted => Severity::Bad,
            _ if self.is_deleted => Severity::Warning,
            _ => Severity::Note,
        }
    }

    /// Whether it leaves open who is staff or protected.
    pub(crate) fn hides_standing(&self) -> bool {
        self.members.is_none()
            && matches!(
                self.purpose,
                ObjectPurpose::Administrators | ObjectPurpose::Operators | ObjectPurpose::Protected
            )
    }

    /// Distinguishes its finding from those of other objects and settings.
    pub(crate) fn subject(&self) -> String {
        let setting = match self.purpose {
            ObjectPurpose::Administrators => "administrators",
            ObjectPurpose::Operators => "operators",
            ObjectPurpose::Protected => "protected",
            _ => self.field.as_str(),
        };
        format!("{}, {setting}: {}", self.alias, self.name)
    }

    pub(crate) fn remedy(&self) -> String {
        let repair = self.repair();
        match (self.purpose, self.members) {
            (ObjectPurpose::Allowed(_), Some(count @ 1..)) => {
                format!(
                    "{repair} Its last known members ({count}) then lose the policy, unless another group or OU admits them."
                )
            }
            (ObjectPurpose::Denied(_), Some(count @ 1..)) => {
                format!(
                    "{repair} Its last known members ({count}) are then no longer denied, unless another group or OU denies them."
                )
            }
            _ => repair,
        }
    }

    fn repair(&self) -> String {
        if let Some(namesake) = &self.namesake {
            format!(
                "Another object has its name, {namesake}. If that one replaces it, run {}.",
                adopt_command(&self.alias, namesake)
            )
        } else if self.purpose == ObjectPurpose::Administrators {
            "Restore the group, or name another with passquorum access set.".to_owned()
        } else {
            format!(
                "Remove or replace the entry in the settings of {}, unless the object is only hidden from the service account.",
                self.owner
            )
        }
    }
}

/// A sentence to append, if a namesake's members lose something through this setting.
pub(crate) fn namesake_effect(purpose: ObjectPurpose) -> &'static str {
    match purpose {
        ObjectPurpose::Allowed(_) | ObjectPurpose::Denied(_) => {
            " Users whose policy depends on the new object of that name get no policy until it is adopted."
        }
        ObjectPurpose::Administrators | ObjectPurpose::Operators => {
            " Members of the new group of that name get no role, but are protected like administrators, so operators cannot help them."
        }
        _ => "",
    }
}

pub(crate) fn adopt_command(alias: &str, name: &DistinguishedName) -> String {
    let [alias, name] = [alias, name.as_str()].map(|text| text.replace('\'', r"'\''"));
    format!("passquorum directory adopt --domain '{alias}' '{name}'")
}

/// What to do when another object has taken the name of a renamed one.
pub(crate) fn rename_remedy(alias: &str, name: &DistinguishedName, present: &DistinguishedName) -> String {
    format!(
        "Write {present} in the settings that mean the original. Only if others mean the new one, then run {} --force.",
        adopt_command(alias, name)
    )
}

fn must_exist(config: &RealmConfig, object: &NamedObject<'_>) -> bool {
    match object.purpose {
        ObjectPurpose::Claim => false,
        ObjectPurpose::Administrators | ObjectPurpose::Operators => {
            !is_claimable(config, &RoleScope { connection: object.connection, group: object.name.clone() })
        }
        _ => true,
    }
}

pub(crate) async fn find(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
) -> Result<Vec<MissingGroup>, DirectoryError> {
    let mut named = config.named_objects();
    named.retain(|object| object.connection == connection.id && must_exist(config, object));
    if named.is_empty() {
        return Ok(Vec::new());
    }
    let names = unique_names(named.iter().map(|object| object.name));
    let known = ports.consensus.local_state().known_objects(connection.id);
    let directory = ports.directories.open(connection.id).await?;
    let missing = objects::find_missing(&known, &*directory, &names).await?;
    if missing.is_empty() {
        return Ok(Vec::new());
    }
    named.retain(|object| missing.contains(object.name));
    let present = objects::locate(&known, &*directory, &missing).await?;
    let mut groups = Vec::new();
    for NamedObject { field, owner, name, is_group, purpose, .. } in named {
        let is_deleted = !present.contains_key(name);
        let record = known.get(name).filter(|_| is_deleted);
        let namesake = match record {
            Some(record) => objects::find_namesake(&*directory, name, record).await?.map(|other| other.name),
            None => None,
        };
        groups.push(MissingGroup {
            purpose,
            members: record.and_then(|record| record.members.as_ref()).map(BTreeSet::len),
            namesake,
            is_deleted,
            is_group,
            name: name.clone(),
            field,
            owner,
            alias: connection.alias.clone(),
        });
    }
    let mut subjects = BTreeSet::new();
    groups.retain(|group| subjects.insert(group.subject()));
    Ok(groups)
}

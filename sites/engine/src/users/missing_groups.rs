//! The groups that decide users' standing but are not in the directory, for notices and explanations.

use super::roles::{is_claimable, site_groups};
use super::unique_names;
use crate::ports::Ports;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::audit::Site;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum GroupPurpose {
    Administrators,
    Operators,
    Protected,
}

pub(crate) struct MissingGroup {
    pub(crate) purpose: GroupPurpose,
    name: DistinguishedName,
    alias: String,
}

impl MissingGroup {
    /// Names the group and the consequence, in whole sentences.
    pub(crate) fn describe(&self) -> String {
        let Self { purpose, name, alias } = self;
        match purpose {
            GroupPurpose::Administrators => format!(
                "The group of administrators {name} is missing from {alias}, so any user there may be an administrator. Operators, their passcodes, links for a first password and policies with administrators of their own refuse all these users."
            ),
            GroupPurpose::Operators => format!(
                "The group of operators {name} is missing from {alias}, so its members lose that role and their protection as staff."
            ),
            GroupPurpose::Protected => format!(
                "The protected group {name} is missing from {alias}, so every account there counts as protected. Operators cannot help them, and policies may exclude them."
            ),
        }
    }

    /// Distinguishes its finding from those of other groups and purposes.
    pub(crate) fn subject(&self) -> String {
        let purpose = match self.purpose {
            GroupPurpose::Administrators => "administrators",
            GroupPurpose::Operators => "operators",
            GroupPurpose::Protected => "protected",
        };
        format!("{}, {purpose}: {}", self.alias, self.name)
    }

    pub(crate) fn remedy(&self) -> &'static str {
        match self.purpose {
            GroupPurpose::Administrators => {
                "Restore the group, or correct its name with passquorum access set."
            }
            GroupPurpose::Operators => {
                "Restore the group, or correct its name with passquorum access set or in the policy that names it."
            }
            GroupPurpose::Protected => {
                "Restore the group, or correct its name in the connection's protected groups."
            }
        }
    }
}

pub(crate) async fn find(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
) -> Result<Vec<MissingGroup>, DirectoryError> {
    let role_groups = |site| {
        let mut roles = site_groups(config, site);
        roles.retain(|role| !is_claimable(config, role));
        unique_names(roles.iter().filter(|role| role.connection == connection.id).map(|role| &role.group))
    };
    let protected = connection.ldaps().map(|ldaps| ldaps.protected_groups.clone()).unwrap_or_default();
    let mut groups = Vec::new();
    for (purpose, names) in [
        (GroupPurpose::Administrators, role_groups(Site::Admin)),
        (GroupPurpose::Operators, role_groups(Site::Helpdesk)),
        (GroupPurpose::Protected, protected),
    ] {
        groups.extend(names.into_iter().map(|name| MissingGroup {
            purpose,
            name,
            alias: connection.alias.clone(),
        }));
    }
    if !groups.is_empty() {
        let names = unique_names(groups.iter().map(|group| &group.name));
        let missing = ports.directories.open(connection.id).await?.find_missing(&names).await?;
        groups.retain(|group| missing.contains(&group.name));
    }
    Ok(groups)
}

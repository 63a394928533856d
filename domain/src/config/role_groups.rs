//! The groups that decide who is staff, with their roles in words for the audit log and reports.

use super::RealmConfig;
use super::admin_role::AdminRole;
use crate::policy::scope::RoleScope;

impl AdminRole {
    #[must_use]
    pub fn title(&self) -> &'static str {
        match self {
            Self::Full => "administrator",
            Self::ReadOnly => "read-only",
            Self::Auditor => "auditor",
            Self::Responder => "responder",
            Self::PolicyAdministrator(_) => "policy administrator",
        }
    }
}

impl RealmConfig {
    /// Each role with a group that has it. A role for several policies appears once for each.
    #[must_use]
    pub fn role_assignments(&self) -> Vec<(String, RoleScope)> {
        let mut roles = Vec::new();
        for group in &self.administrators {
            let title = group.role.title();
            if let AdminRole::PolicyAdministrator(ids) = &group.role {
                let policies = ids.iter().filter_map(|id| self.policy(*id));
                roles.extend(policies.map(|policy| (format!("{title} of {}", policy.name), group.members())));
            } else {
                roles.push((title.to_owned(), group.members()));
            }
        }
        roles.extend(self.helpdesk.iter().map(|group| ("operator".to_owned(), group.clone())));
        for policy in &self.policies {
            for (title, groups) in
                [("operator", &policy.helpdesk.groups), ("denied operator", &policy.helpdesk.denied)]
            {
                roles.extend(
                    groups.iter().map(|group| (format!("{title} of {}", policy.name), group.clone())),
                );
            }
        }
        roles
    }
}

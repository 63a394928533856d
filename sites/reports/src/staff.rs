//! The report of who has each role.

use crate::table::{ReportCell, ReportData};
use crate::user_list::UserList;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::types::ids::KeyedHash;

pub struct RoleHolder {
    pub role: String,
    pub group: DistinguishedName,
    pub subject: KeyedHash,
    /// None if an issuer has claimed the group for them.
    pub name: Option<String>,
    pub is_disabled: bool,
}

pub(crate) fn list_staff(users: &UserList<'_>, mut holders: Vec<RoleHolder>, table: &mut ReportData) {
    table.add_columns(&["Role", "User", "Group", "Status"]);
    holders.retain(|holder| {
        users.is_selected(holder.subject) && users.query.person.is_none_or(|person| person == holder.subject)
    });
    holders.sort_by_cached_key(|holder| (holder.role.clone(), holder.name.as_deref().map(str::to_lowercase)));
    table.extend_rows(holders, |RoleHolder { role, group, subject, name, is_disabled }| {
        let (user, status) = match name {
            Some(name) => (
                ReportCell::User {
                    subject,
                    name: users.config.general.personal_data.account_name(&name).into(),
                },
                if is_disabled { "Disabled" } else { "Enabled" },
            ),
            None => (ReportCell::pending(subject), "Claimed at the last single sign-on"),
        };
        vec![ReportCell::Text(role), user, ReportCell::from_dn(&group), ReportCell::text(status)]
    });
}

//! Checks the scopes whose users have left, and whose profiles are removed once a day. Whether a policy still
//! serves one of them is checked for each user when that runs.

use super::validation_error::{LimitUnit, range_error};
use super::{ConfigValidator, ValidationError};
use crate::policy::scope::UserScope;
use std::collections::BTreeSet;

impl ConfigValidator {
    pub(super) fn check_leaver_days(&mut self, days: Option<u16>) {
        if days.is_some_and(|days| !(1..=3650).contains(&days)) {
            self.add_error("general.leaver_days".to_owned(), range_error(1, 3650, LimitUnit::Days));
        }
    }

    pub(super) fn check_leavers(&mut self, path: &str, leavers: &[UserScope]) {
        let mut seen = BTreeSet::new();
        for (index, scope) in leavers.iter().enumerate() {
            let path = format!("{path}[{index}]");
            self.check_scope(&path, scope);
            if !seen.insert(scope.connection) {
                self.add_error(format!("{path}.connection"), ValidationError::RepeatedDomain);
            }
            if scope.allowed_groups.is_empty() && scope.allowed_ous.is_empty() {
                self.add_error(format!("{path}.allowed_ous"), ValidationError::EmptyLeaverScope);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::config::{DirectoryEndpoint, DomainConnection, RealmConfig};
    use crate::directory::DistinguishedName;
    use crate::policy::scope::UserScope;
    use crate::types::ids::ConnectionId;

    #[test]
    fn an_entry_says_who_has_left_and_there_is_one_for_each_domain() {
        let connection = ConnectionId(uuid::Uuid::from_u128(1));
        let mut config = RealmConfig::empty();
        config.connections.push(DomainConnection {
            id: connection,
            alias: "EXAMPLE".into(),
            endpoint: DirectoryEndpoint::Embedded,
            profile_attribute: "comment".into(),
            former_profile_attribute: None,
        });
        let ou = DistinguishedName::parse("OU=Left,DC=x").unwrap();
        let left = UserScope { allowed_ous: vec![ou.clone()], ..UserScope::empty(connection) };
        let empty_scope = UserScope { denied_ous: vec![ou], ..UserScope::empty(connection) };
        let mut fields = |leavers: Vec<UserScope>| -> Vec<String> {
            config.general.leavers = leavers;
            config.problems().into_iter().map(|problem| problem.field).collect()
        };
        assert_eq!(fields(vec![left.clone()]), Vec::<String>::new());
        let expected = ["connection", "allowed_ous"].map(|field| format!("general.leavers[1].{field}"));
        assert_eq!(fields(vec![left, empty_scope]), expected);
    }
}

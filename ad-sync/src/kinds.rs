//! The kinds of server, one file for each. `standard` has what OpenLDAP and 389 share, and `sampled_rights` what all but Active
//! Directory do.

pub(crate) mod active_directory;
mod ad_lds;
mod ds389;
mod openldap;
mod sampled_rights;
mod standard;

use crate::users::dialect::LdapDialect;
use passquorum_domain::directory::DirectoryKind;
use standard::StandardDialect;

pub(crate) fn dialect_for(kind: DirectoryKind) -> &'static dyn LdapDialect {
    match kind {
        DirectoryKind::ActiveDirectory => &active_directory::ActiveDirectory,
        DirectoryKind::Openldap => &StandardDialect(&openldap::OpenLdap),
        DirectoryKind::Ds389 => &StandardDialect(&ds389::Ds389),
        DirectoryKind::AdLds => &ad_lds::AdLds,
    }
}

#[cfg(test)]
mod tests {
    use super::standard::server::StandardServer;
    use super::*;
    use crate::users::dialect::StatePart;

    #[test]
    fn the_state_of_an_account_is_read_from_delegated_attributes() {
        for kind in DirectoryKind::ALL {
            let dialect = dialect_for(kind);
            let list = kind.attributes();
            for name in
                [StatePart::Status, StatePart::Expiry].map(|part| dialect.state_attributes(part)).concat()
            {
                let name = dialect.schema().attribute_name(name);
                assert!([list.read, list.written, list.auxiliary].concat().contains(&name), "{kind}: {name}");
            }
        }
    }

    #[test]
    fn policies_and_changes_use_delegated_attributes() {
        let servers: [&dyn StandardServer; 2] = [&openldap::OpenLdap, &ds389::Ds389];
        for server in servers {
            let list = server.schema().kind.attributes();
            let written: Vec<_> = server.written_attributes().iter().map(|(name, _)| *name).collect();
            assert_eq!(written, list.written);
            // The script grants the settings of the whole server in cn=config.
            for name in server.policy_search().1.iter().filter(|name| !name.starts_with("nsslapd-")) {
                assert!(list.policy.contains(name), "{name}");
            }
        }
    }
}

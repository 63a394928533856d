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

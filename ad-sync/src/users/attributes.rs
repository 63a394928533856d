//! The attributes of users that a check of rights requires to be readable.

use super::dialect::RightsCheckParams;
use crate::connection::LdapConnection;

/// By the server's own names, each once.
pub(crate) fn required_reads(connection: &LdapConnection, params: &RightsCheckParams<'_>) -> Vec<String> {
    let schema = connection.schema();
    let list = schema.kind.attributes();
    let mut names: Vec<_> = list.read.iter().chain(list.written).map(|name| (*name).to_owned()).collect();
    names.extend(params.profiles.names().map(str::to_owned));
    names.extend(params.query.attributes.iter().map(|name| schema.attribute_name(name).to_owned()));
    names.sort_by_key(|name| name.to_lowercase());
    names.dedup_by_key(|name| name.to_lowercase());
    names
}

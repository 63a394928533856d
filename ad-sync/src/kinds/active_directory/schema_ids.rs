//! The ids by which an access control list names an attribute: its own and that of its property set, which a forest can change.

use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use ldap3::Scope;
use uuid::Uuid;

const ID_ATTRS: &[&str] = &["schemaIDGUID", "attributeSecurityGUID"];

/// Empty if the schema does not show the attribute.
pub(super) async fn read(
    connection: &LdapConnection,
    schema: &str,
    attribute: &str,
) -> Result<Vec<Uuid>, LdapRequestError> {
    let filter = filter::attribute_by_name(connection.schema().attribute_name(attribute));
    let entries = connection.search(schema, Scope::OneLevel, &filter, ID_ATTRS, 1).await?;
    let values = entries.iter().flat_map(|entry| ID_ATTRS.iter().flat_map(move |name| entry.values(name)));
    Ok(values.filter_map(|id| Uuid::from_slice_le(id).ok()).collect())
}

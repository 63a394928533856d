//! Finds the object classes that allow an attribute in the server's schema (RFC 4512, 4.1.1).

use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use passquorum_domain::directory::DirectoryKind;

/// The filter for entries that may have the attribute. `None` if the server shows no class with it.
pub(super) async fn filter_allowing(
    connection: &LdapConnection,
    attribute: &str,
) -> Result<Option<String>, LdapRequestError> {
    let dn = if connection.schema().kind == DirectoryKind::Openldap { "cn=Subschema" } else { "cn=schema" };
    let schema = match connection.read(dn, filter::ANY_OBJECT, &["objectClasses"]).await {
        Ok(Some(schema)) => schema,
        Ok(None) | Err(LdapRequestError::Refused(_)) => return Ok(None),
        Err(error) => return Err(error),
    };
    let classes: String = schema
        .texts("objectClasses")
        .iter()
        .filter_map(|definition| name_if_allowing(definition, attribute))
        .map(|name| filter::equal("objectClass", name))
        .collect();
    Ok((!classes.is_empty()).then(|| format!("(|{classes}(objectClass=extensibleObject)({attribute}=*))")))
}

fn name_if_allowing<'a>(definition: &'a str, attribute: &str) -> Option<&'a str> {
    let unquoted = definition.split('\'').step_by(2);
    let is_allowed = unquoted
        .flat_map(|part| part.split([' ', '(', ')', '$']))
        .skip_while(|word| !["MUST", "MAY"].contains(word))
        .any(|word| word.eq_ignore_ascii_case(attribute));
    definition.split('\'').nth(1).filter(|_| is_allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_lists_of_attributes_count() {
        let definition =
            "( 1.2 NAME ( 'a' 'b' ) DESC 'MAY have info' SUP top MUST cn MAY ( sn $ carLicense ) )";
        for (attribute, expected) in
            [("cn", Some("a")), ("carlicense", Some("a")), ("info", None), ("top", None)]
        {
            assert_eq!(name_if_allowing(definition, attribute), expected, "{attribute}");
        }
    }
}

//! One step of a modification.

use super::schema::LdapSchema;
use ldap3::Mod;
use std::collections::HashSet;

/// A change of one attribute. It may contain a password, so it has no `Debug`.
pub(crate) enum AttributeChange<'a> {
    Add(&'a str, Vec<u8>),
    /// Replaces all values by this one.
    Set(&'a str, Vec<u8>),
    /// Replaces all values by these.
    SetAll(&'a str, Vec<Vec<u8>>),
    Delete(&'a str, Vec<u8>),
}

impl AttributeChange<'_> {
    pub(super) fn into_mod(self, schema: &LdapSchema) -> Mod<Vec<u8>> {
        match self {
            Self::Add(name, value) => Mod::Add(schema.attribute_name(name).into(), HashSet::from([value])),
            Self::Set(name, value) => {
                Mod::Replace(schema.attribute_name(name).into(), HashSet::from([value]))
            }
            Self::SetAll(name, values) => {
                Mod::Replace(schema.attribute_name(name).into(), HashSet::from_iter(values))
            }
            Self::Delete(name, value) => {
                Mod::Delete(schema.attribute_name(name).into(), HashSet::from([value]))
            }
        }
    }
}

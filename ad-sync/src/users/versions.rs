//! Reads how often an attribute of an object was written. The controller keeps a version of each attribute in
//! `replPropertyMetaData` (MS-DRSR 5.163, PROPERTY_META_DATA_EXT_VECTOR). There attributes have numbers (MS-DRSR
//! 5.16.4), which follow from the schema.
//!
//! The access account needs the right to read that property of users. Without it, or when the attribute's number is not
//! known, there is no version. That is not an error.

use super::time::from_file_time;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use ldap3::Scope;
use passquorum_domain::types::time::Timestamp;
use tokio::sync::OnceCell;

pub(crate) const METADATA_ATTR: &str = "replPropertyMetaData";
pub(crate) const SCHEMA_CONTEXT_ATTR: &str = "schemaNamingContext";
/// Version, reserved, count, reserved.
const HEADER_LEN: usize = 16;
/// Number, version, time, originating invocation (16), originating and local USN.
const STAMP_LEN: usize = 48;
/// Prefixes of object identifiers with the number that every controller gives them.
const OID_PREFIXES: [(&str, u32); 6] = [
    ("2.5.4", 0),
    ("1.2.840.113556.1.2", 2),
    ("1.2.840.113556.1.4", 9),
    ("0.9.2342.19200300.100.1", 21),
    ("2.16.840.1.113730.3.1", 22),
    ("1.3.6.1.1.1.1", 37),
];
/// The largest last part of an identifier that needs no prefix of its own.
const MAX_LAST_ARC: u32 = 0x3FFF;

/// The number by which replication names an attribute.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct AttributeNumber(u32);

impl AttributeNumber {
    /// Of an attribute below 1.2.840.113556.1.4.
    pub(crate) const fn microsoft(last_arc: u32) -> Self {
        Self(9 << 16 | last_arc)
    }
}

/// 1.2.840.113556.1.4.1696, of the base schema.
pub(crate) const LAST_LOGON_TIMESTAMP: AttributeNumber = AttributeNumber::microsoft(1696);

/// The numbers of some attributes, read from the schema once.
#[derive(Debug, Default)]
pub(crate) struct AttributeNumberCache(OnceCell<Vec<Option<AttributeNumber>>>);

impl AttributeNumberCache {
    /// The numbers in the order of `names`. Every call must pass the same names.
    pub(crate) async fn get_or_load(
        &self,
        connection: &LdapConnection,
        names: &[&str],
    ) -> Result<Vec<Option<AttributeNumber>>, LdapRequestError> {
        if !connection.schema().is_microsoft() {
            return Ok(vec![None; names.len()]);
        }
        let load = || async {
            let root = connection.read("", filter::ANY_OBJECT, &[SCHEMA_CONTEXT_ATTR]).await?;
            let schema = root.as_ref().and_then(|root| root.text(SCHEMA_CONTEXT_ATTR)).unwrap_or_default();
            let mut numbers = Vec::new();
            for name in names {
                numbers.push(read_attribute_number(connection, schema, name).await?);
            }
            Ok(numbers)
        };
        match self.0.get_or_try_init(load).await {
            Ok(numbers) => Ok(numbers.clone()),
            // A refusal is not cached, so the next call asks again.
            Err(LdapRequestError::Refused(_)) => Ok(vec![None; names.len()]),
            Err(error) => Err(error),
        }
    }
}

async fn read_attribute_number(
    connection: &LdapConnection,
    schema: &str,
    name: &str,
) -> Result<Option<AttributeNumber>, LdapRequestError> {
    let filter = filter::attribute_by_name(name);
    let attributes = ["attributeID", "msDS-IntId"];
    let found = connection.search(schema, Scope::OneLevel, &filter, &attributes, 1).await?;
    Ok(found.first().and_then(|entry| match entry.number("msDS-IntId") {
        // The directory stores it as a signed number.
        Some(number) => i32::try_from(number).ok().map(|number| AttributeNumber(number.cast_unsigned())),
        None => number_from_oid(entry.text("attributeID")?),
    }))
}

/// The most characters that the schema allows in an attribute; `None` when it sets no limit.
pub(crate) async fn read_max_len(
    connection: &LdapConnection,
    schema: &str,
    name: &str,
) -> Result<Option<i64>, LdapRequestError> {
    let filter = filter::attribute_by_name(name);
    match connection.search(schema, Scope::OneLevel, &filter, &["rangeUpper"], 1).await {
        Ok(found) => Ok(found.first().and_then(|entry| entry.number("rangeUpper"))),
        // The access account may not read the schema.
        Err(LdapRequestError::Refused(_)) => Ok(None),
        Err(error) => Err(error),
    }
}

/// The names that the schema has no attribute for. None if the access account cannot read it.
pub(crate) async fn unknown_attributes(
    connection: &LdapConnection,
    names: &[String],
) -> Result<Vec<String>, LdapRequestError> {
    let root = connection.read("", filter::ANY_OBJECT, &[SCHEMA_CONTEXT_ATTR]).await?;
    let Some(schema) = root.as_ref().and_then(|root| root.text(SCHEMA_CONTEXT_ATTR)) else {
        return Ok(Vec::new());
    };
    let mut unknown = Vec::new();
    for name in names {
        match connection
            .search(
                schema,
                Scope::OneLevel,
                &filter::attribute_by_name(connection.schema().attribute_name(name)),
                &["cn"],
                1,
            )
            .await
        {
            Ok(found) => unknown.extend(found.is_empty().then(|| name.clone())),
            Err(LdapRequestError::Refused(_)) => return Ok(Vec::new()),
            Err(error) => return Err(error),
        }
    }
    Ok(unknown)
}

fn number_from_oid(identifier: &str) -> Option<AttributeNumber> {
    let (prefix, last) = identifier.rsplit_once('.')?;
    let last: u32 = last.parse().ok().filter(|last| *last <= MAX_LAST_ARC)?;
    let (_, number) = OID_PREFIXES.iter().find(|(candidate, _)| *candidate == prefix)?;
    Some(AttributeNumber(number << 16 | last))
}

/// The version of an attribute, from an entry that was read with [`METADATA_ATTR`]. It is 0 when the attribute was never
/// written.
pub(crate) fn attribute_version(entry: &LdapEntry, number: Option<AttributeNumber>) -> Option<u32> {
    let values = entry.values(METADATA_ATTR);
    parse_version(values.first()?, number?)
}

/// When an attribute was last written, to the second.
pub(crate) fn write_time(entry: &LdapEntry, number: AttributeNumber) -> Option<Timestamp> {
    let seconds = i64::from_le_bytes(
        *find_stamp(entry.values(METADATA_ATTR).first()?, number)??.get(8..)?.first_chunk()?,
    );
    from_file_time(seconds.checked_mul(10_000_000)?)
}

fn parse_version(vector: &[u8], number: AttributeNumber) -> Option<u32> {
    find_stamp(vector, number)?.map_or(Some(0), |stamp| word(stamp, 4))
}

fn word(bytes: &[u8], offset: usize) -> Option<u32> {
    bytes.get(offset..)?.first_chunk().copied().map(u32::from_le_bytes)
}

/// None if the vector is damaged.
fn find_stamp(vector: &[u8], AttributeNumber(number): AttributeNumber) -> Option<Option<&[u8; STAMP_LEN]>> {
    let count = usize::try_from(word(vector, 8)?).ok()?;
    let stamps = vector.get(HEADER_LEN..)?;
    let is_whole = word(vector, 0)? == 1 && count.checked_mul(STAMP_LEN) == Some(stamps.len());
    is_whole.then(|| stamps.as_chunks::<STAMP_LEN>().0.iter().find(|stamp| word(*stamp, 0) == Some(number)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// A value of Samba 4.17 with two attributes: `objectClass` was written once and `comment` fifteen times.
    fn vector() -> Vec<u8> {
        let stamp = |number: u32, version: u32| {
            [number.to_le_bytes().as_slice(), &version.to_le_bytes(), &[0xC3; 40]].concat()
        };
        let header = [1_u32, 0, 2, 0].map(u32::to_le_bytes).concat();
        [header, stamp(0, 1), stamp(0x9009C, 15)].concat()
    }

    #[test]
    fn the_version_of_an_attribute_is_read_and_one_never_written_has_none_yet() {
        assert_eq!(parse_version(&vector(), AttributeNumber(0x9009C)), Some(15));
        assert_eq!(parse_version(&vector(), AttributeNumber(0x9009D)), Some(0));
        assert_eq!(parse_version(&vector()[..100], AttributeNumber(0x9009C)), None, "cut short");
    }

    #[test]
    fn attributes_have_their_numbers() {
        for (identifier, number) in [
            ("1.2.840.113556.1.4.156", Some(0x9009C)),
            ("1.2.840.113556.1.2.281", Some(0x20119)),
            ("0.9.2342.19200300.100.1.3", Some(0x15_0003)),
            ("2.5.4.0", Some(0)),
            ("1.2.840.113556.1.4.16384", None),
            ("1.3.6.1.4.1.99999.1", None),
            ("x", None),
        ] {
            assert_eq!(number_from_oid(identifier), number.map(AttributeNumber), "{identifier}");
        }
    }

    proptest! {
        #[test]
        fn any_vector_is_read_without_a_panic(bytes in any::<Vec<u8>>(), number: u32) {
            parse_version(&bytes, AttributeNumber(number));
        }

        #[test]
        fn a_vector_of_the_wrong_length_has_no_versions(by in 1_usize..96) {
            let whole = vector();
            prop_assert_eq!(parse_version(&whole[..whole.len() - by], AttributeNumber(0)), None);
            prop_assert_eq!(parse_version(&[whole, vec![0; by]].concat(), AttributeNumber(0)), None);
        }
    }
}

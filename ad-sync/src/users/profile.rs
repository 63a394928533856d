//! Reads and writes the attribute with the sealed profile. Its value is `pq1:` and base64, or `pq2:`, the digest of the
//! requirements under which the user made the profile, `:` and base64. While profiles move to another attribute, a
//! profile that is not in the new attribute yet is read from the former one. A write goes to the new attribute, and
//! deletes the copy in the former one in the same modification.
//!
//! Any other value belongs to another program and is never overwritten. A write is a compare-and-swap: one modification
//! deletes the old value and adds the new one, and fails as a whole when the old value has changed.
//!
//! The attributes of OpenLDAP and 389 take many values, so two writers of a first profile would both succeed. There a constant second
//! value stands beside the profile, which only one of them can add.

use crate::connection::{AttributeChange, LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::identity;
use crate::users::versions::{self, AttributeNumberCache};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, ProfileValue};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::types::blob::Blob;
use std::sync::Arc;

/// The prefixes of the two forms.
const PROFILE_PREFIXES: [&str; 2] = [V1_PREFIX, V2_PREFIX];
const V1_PREFIX: &str = "pq1:";
const V2_PREFIX: &str = "pq2:";
const COMPANION_VALUE: &[u8] = b"pq0:";
/// What OpenLDAP and 389 answer to a second value in an attribute that takes one.
const SINGLE_VALUE_ERROR_CODES: [u32; 2] = [19, 65];
/// The most bytes of a value. Some attributes accept more, but controllers answer slowly then.
const MAX_VALUE_BYTES: usize = 1_400_000;

/// The filter for users with a profile in this attribute.
pub(crate) fn presence_filter(attribute: &str) -> String {
    filter::with_prefix(attribute, &PROFILE_PREFIXES)
}

/// The filter for users with a foreign value in this attribute.
pub(crate) fn foreign_value_filter(attribute: &str) -> String {
    filter::without_prefix(attribute, &PROFILE_PREFIXES)
}

/// The attributes that hold profiles.
#[derive(Debug, Clone)]
pub struct ProfileAttributes {
    current: String,
    former: Option<String>,
    numbers: Arc<AttributeNumberCache>,
}

impl ProfileAttributes {
    /// The attributes that a domain connection names.
    #[must_use]
    pub fn for_connection(connection: &DomainConnection) -> Self {
        Self::new(&connection.profile_attribute, connection.former_profile_attribute.as_deref())
    }

    /// The attributes with these names.
    #[must_use]
    pub fn new(current: &str, former: Option<&str>) -> Self {
        let current = current.to_owned();
        let former = former.map(str::to_owned);
        Self { current, former, numbers: Arc::default() }
    }

    pub(crate) fn former(&self) -> Option<&str> {
        self.former.as_deref()
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        std::iter::once(self.current.as_str()).chain(self.former.as_deref())
    }

    /// The profile of a user who was read with [`Self::names`].
    pub(crate) fn find_in(&self, entry: &LdapEntry) -> Option<ProfileValue> {
        self.names().flat_map(|name| entry.values(name)).find_map(|value| decode(value).ok())
    }

    /// The replication numbers of [`Self::names`].
    pub(crate) async fn replication_numbers(
        &self,
        connection: &LdapConnection,
    ) -> Result<Vec<Option<versions::AttributeNumber>>, LdapRequestError> {
        self.numbers.get_or_load(connection, &self.names().collect::<Vec<_>>()).await
    }
}

/// The content of both attributes of one user.
struct ProfileAttributeValues {
    current: Option<ProfileValue>,
    former: Option<ProfileValue>,
    versions: Vec<AttributeVersion>,
    /// Whether the present and the former attribute have [`COMPANION_VALUE`].
    companions: (bool, bool),
    target_dn: String,
}

impl ProfileAttributeValues {
    /// The user's profile. The former attribute counts only while the new one is empty.
    fn profile(&self) -> Option<&ProfileValue> {
        self.current.as_ref().or(self.former.as_ref())
    }

    fn into_profile(self, attributes: &ProfileAttributes) -> DirectoryProfile {
        let mut versions = self.versions.into_iter();
        let unversioned = || AttributeVersion { attribute: attributes.current.clone(), version: None };
        let write_to = versions.next().unwrap_or_else(unversioned);
        let read_from = match (&self.current, &self.former) {
            (None, Some(_)) => versions.next().unwrap_or_else(unversioned),
            _ => write_to.clone(),
        };
        DirectoryProfile { value: self.current.or(self.former), read_from, write_to }
    }
}

async fn read_values(
    connection: &LdapConnection,
    guid: ObjectGuid,
    attributes: &ProfileAttributes,
) -> Result<ProfileAttributeValues, LdapRequestError> {
    let numbers = attributes.replication_numbers(connection).await?;
    let names: Vec<&str> = attributes.names().chain([versions::METADATA_ATTR]).collect();
    let entry = identity::read_entry(connection, guid, &names).await?;
    let has_companion = |attribute: &str| entry.values(attribute).contains(&COMPANION_VALUE);
    let value = |attribute: &str| match Vec::from_iter(
        entry.values(attribute).into_iter().filter(|bytes| *bytes != COMPANION_VALUE),
    )
    .as_slice()
    {
        [] => Ok(None),
        [value] => decode(value).map(Some),
        _ => Err(DirectoryErrorKind::ForeignValue),
    };
    let to_version = |(name, number): (&str, _)| AttributeVersion {
        attribute: name.to_owned(),
        version: versions::attribute_version(&entry, number),
    };
    Ok(ProfileAttributeValues {
        current: value(&attributes.current).map_err(LdapRequestError::Reason)?,
        // A foreign value in the former attribute stays there.
        former: attributes.former.as_deref().and_then(|former| value(former).ok().flatten()),
        versions: attributes.names().zip(numbers).map(to_version).collect(),
        companions: (has_companion(&attributes.current), attributes.former().is_some_and(has_companion)),
        target_dn: identity::target_dn(connection, guid, &entry),
    })
}

pub(crate) async fn read(
    connection: &LdapConnection,
    guid: ObjectGuid,
    attributes: &ProfileAttributes,
) -> Result<DirectoryProfile, LdapRequestError> {
    Ok(read_values(connection, guid, attributes).await?.into_profile(attributes))
}

pub(crate) async fn write(
    connection: &LdapConnection,
    guid: ObjectGuid,
    attributes: &ProfileAttributes,
    expected: &DirectoryProfile,
    new: Option<&ProfileValue>,
) -> Result<(), LdapRequestError> {
    let encoded = new.map(encode);
    if encoded.as_ref().is_some_and(|value| value.len() > MAX_VALUE_BYTES) {
        return Err(LdapRequestError::Reason(DirectoryErrorKind::TooLarge));
    }
    // This read distinguishes a foreign value from a changed profile. The modification below is the real check.
    let stored = read_values(connection, guid, attributes).await?;
    // A profile is sealed for one version of the attribute. With another version, a later read would reject it.
    let version_changed =
        stored.versions.first().is_none_or(|current| current.version != expected.write_to.version);
    if stored.profile() != expected.value.as_ref() || (new.is_some() && version_changed) {
        return Err(LdapRequestError::Reason(DirectoryErrorKind::Changed));
    }
    let changes = |adds_companion: bool| {
        let current = attributes.current.as_str();
        let mut changes = Vec::new();
        if stored.current.as_ref() != new {
            changes
                .extend(stored.current.as_ref().map(|value| AttributeChange::Delete(current, encode(value))));
            changes.extend(encoded.clone().map(|value| AttributeChange::Add(current, value)));
            changes.extend(adds_companion.then(|| AttributeChange::Add(current, COMPANION_VALUE.to_vec())));
            changes.extend(
                (new.is_none() && stored.companions.0)
                    .then(|| AttributeChange::Delete(current, COMPANION_VALUE.to_vec())),
            );
        }
        if let (Some(former), Some(value)) = (&attributes.former, &stored.former) {
            changes.push(AttributeChange::Delete(former, encode(value)));
            changes.extend(
                stored.companions.1.then(|| AttributeChange::Delete(former, COMPANION_VALUE.to_vec())),
            );
        }
        changes
    };
    let adds_companion =
        !connection.schema().is_microsoft() && stored.current.is_none() && !stored.companions.0;
    let first = changes(adds_companion);
    if first.is_empty() {
        return Ok(());
    }
    match connection.modify(&stored.target_dn, first, Vec::new()).await {
        Err(LdapRequestError::Refused(result))
            if adds_companion && SINGLE_VALUE_ERROR_CODES.contains(&result.rc) =>
        {
            connection.modify(&stored.target_dn, changes(false), Vec::new()).await
        }
        outcome => outcome,
    }
}

pub(crate) fn encode(value: &ProfileValue) -> Vec<u8> {
    let sealed = STANDARD.encode(value.sealed.as_bytes());
    match value.digest {
        None => format!("{V1_PREFIX}{sealed}"),
        Some(digest) => format!("{V2_PREFIX}{digest}:{sealed}"),
    }
    .into_bytes()
}

pub(crate) fn decode(value: &[u8]) -> Result<ProfileValue, DirectoryErrorKind> {
    let read = || {
        let text = std::str::from_utf8(value).ok()?;
        let (digest, sealed) = match text.strip_prefix(V1_PREFIX) {
            Some(sealed) => (None, sealed),
            None => {
                let (digest, sealed) = text.strip_prefix(V2_PREFIX)?.split_once(':')?;
                (Some(digest.parse().ok()?), sealed)
            }
        };
        Some(ProfileValue { sealed: STANDARD.decode(sealed).map(Blob::from).ok()?, digest })
    };
    read().ok_or(DirectoryErrorKind::ForeignValue)
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::policy::profile::RequirementsDigest;
    use proptest::prelude::*;

    fn value(bytes: &[u8], digest: Option<&str>) -> ProfileValue {
        ProfileValue { sealed: Blob::from(bytes), digest: digest.map(|digest| digest.parse().unwrap()) }
    }

    #[test]
    fn the_written_forms_are_fixed() {
        let plain = value(b"\x00\xff", None);
        assert_eq!(encode(&plain), b"pq1:AP8=");
        assert_eq!(decode(b"pq1:AP8="), Ok(plain));
        let hinted = value(b"\x00\xff", Some("0123456789abcdef"));
        assert_eq!(encode(&hinted), b"pq2:0123456789abcdef:AP8=");
        assert_eq!(decode(b"pq2:0123456789abcdef:AP8="), Ok(hinted));
    }

    #[test]
    fn values_of_other_programs_are_foreign() {
        for value in [
            &b"a note"[..],
            b"pq2:AP8=",
            b"pq2::AP8=",
            b"pq2:0123456789ABCDEF:AP8=",
            b"pq2:0123456789abcdef:AP8",
            b"pq3:AP8=",
            b"pq1:not base64",
            b"",
            b"pq1:AP8",
        ] {
            assert_eq!(decode(value), Err(DirectoryErrorKind::ForeignValue), "{value:?}");
        }
    }

    proptest! {
        #[test]
        fn any_profile_comes_back_as_it_was(bytes in any::<Vec<u8>>(), digest in proptest::option::of("[0-9a-f]{16}")) {
            let digest: Option<RequirementsDigest> = digest.map(|digest| digest.parse().unwrap());
            let value = ProfileValue { sealed: Blob::from(bytes), digest };
            prop_assert_eq!(decode(&encode(&value)), Ok(value));
        }

        #[test]
        fn any_value_is_read_without_a_panic(bytes in any::<Vec<u8>>()) {
            decode(&bytes).ok();
        }

        #[test]
        fn what_is_read_is_written_the_same(text in "pq[12]:([0-9a-f]{16}:)?[A-Za-z0-9+/]{0,12}={0,2}") {
            if let Ok(value) = decode(text.as_bytes()) {
                prop_assert_eq!(encode(&value), text.into_bytes());
            }
        }
    }
}

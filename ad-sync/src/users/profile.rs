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

use crate::connection::{Change, Connection, filter};
use crate::error::Fault;
use crate::users::identity;
use crate::users::versions::{self, Numbers};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::policy::profile::{AttributeVersion, HeldProfile, ProfileValue, RequirementsDigest};
use passquorum_domain::ports::DirectoryReason;
use passquorum_domain::types::blob::Blob;
use std::sync::Arc;

/// The prefixes of the two forms.
const PREFIXES: [&str; 2] = [SEALED, SEALED_UNDER];
const SEALED: &str = "pq1:";
const SEALED_UNDER: &str = "pq2:";
const COMPANION: &[u8] = b"pq0:";
/// What OpenLDAP and 389 answer to a second value in an attribute that takes one.
const SINGLE_VALUED: [u32; 2] = [19, 65];
/// The most bytes of a value. Some attributes accept more, but controllers answer slowly then.
const MAX: usize = 1_400_000;

/// The filter for users with a profile in this attribute.
pub(crate) fn in_attribute(attribute: &str) -> String {
    filter::begins_with(attribute, &PREFIXES)
}

/// The filter for users with a foreign value in this attribute.
pub(crate) fn none_in_attribute(attribute: &str) -> String {
    filter::begins_otherwise(attribute, &PREFIXES)
}

/// The filter for users whose profile in this attribute has another digest, so that they made it under other
/// requirements.
pub(crate) fn made_under_others(attribute: &str, digest: RequirementsDigest) -> String {
    filter::begins_with_but(attribute, SEALED_UNDER, &format!("{SEALED_UNDER}{digest}:"))
}

/// The attributes that hold profiles.
#[derive(Debug, Clone)]
pub struct ProfileAttributes {
    present: String,
    former: Option<String>,
    numbers: Arc<Numbers>,
}

impl ProfileAttributes {
    /// The attributes that a domain connection names.
    #[must_use]
    pub fn of(connection: &DomainConnection) -> Self {
        Self::new(&connection.profile_attribute, connection.former_profile_attribute.as_deref())
    }

    /// The attributes with these names.
    #[must_use]
    pub fn new(present: &str, former: Option<&str>) -> Self {
        let present = present.to_owned();
        let former = former.map(str::to_owned);
        Self { present, former, numbers: Arc::default() }
    }

    pub(crate) fn former(&self) -> Option<&str> {
        self.former.as_deref()
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        std::iter::once(self.present.as_str()).chain(self.former.as_deref())
    }

    /// The replication numbers of [`Self::names`].
    pub(crate) async fn numbers(
        &self,
        connection: &Connection,
    ) -> Result<Vec<Option<versions::AttributeNumber>>, Fault> {
        self.numbers.of(connection, &self.names().collect::<Vec<_>>()).await
    }
}

/// The content of both attributes of one user.
struct Held {
    present: Option<ProfileValue>,
    former: Option<ProfileValue>,
    places: Vec<AttributeVersion>,
    /// Whether the present and the former attribute have [`COMPANION`].
    companions: (bool, bool),
    target: String,
}

impl Held {
    /// The user's profile. The former attribute counts only while the new one is empty.
    fn profile(&self) -> Option<&ProfileValue> {
        self.present.as_ref().or(self.former.as_ref())
    }

    fn into_profile(self, attributes: &ProfileAttributes) -> HeldProfile {
        let mut places = self.places.into_iter();
        let nowhere = || AttributeVersion { attribute: attributes.present.clone(), version: None };
        let next = places.next().unwrap_or_else(nowhere);
        let at = match (&self.present, &self.former) {
            (None, Some(_)) => places.next().unwrap_or_else(nowhere),
            _ => next.clone(),
        };
        HeldProfile { value: self.present.or(self.former), at, next }
    }
}

async fn held(
    connection: &Connection,
    guid: ObjectGuid,
    attributes: &ProfileAttributes,
) -> Result<Held, Fault> {
    let numbers = attributes.numbers(connection).await?;
    let wanted: Vec<&str> = attributes.names().chain([versions::ATTRIBUTE]).collect();
    let entry = identity::read(connection, guid, &wanted).await?;
    let has_companion = |attribute: &str| entry.values(attribute).contains(&COMPANION);
    let value = |attribute: &str| match Vec::from_iter(
        entry.values(attribute).into_iter().filter(|one| *one != COMPANION),
    )
    .as_slice()
    {
        [] => Ok(None),
        [value] => decode(value).map(Some),
        _ => Err(DirectoryReason::ForeignValue),
    };
    let place = |(name, number): (&str, _)| AttributeVersion {
        attribute: name.to_owned(),
        version: versions::of(&entry, number),
    };
    Ok(Held {
        present: value(&attributes.present).map_err(Fault::Because)?,
        // A foreign value in the former attribute stays there.
        former: attributes.former.as_deref().and_then(|former| value(former).ok().flatten()),
        places: attributes.names().zip(numbers).map(place).collect(),
        companions: (has_companion(&attributes.present), attributes.former().is_some_and(has_companion)),
        target: identity::target(connection, guid, &entry),
    })
}

pub(crate) async fn read(
    connection: &Connection,
    guid: ObjectGuid,
    attributes: &ProfileAttributes,
) -> Result<HeldProfile, Fault> {
    Ok(held(connection, guid, attributes).await?.into_profile(attributes))
}

pub(crate) async fn write(
    connection: &Connection,
    guid: ObjectGuid,
    attributes: &ProfileAttributes,
    expected: &HeldProfile,
    new: Option<&ProfileValue>,
) -> Result<(), Fault> {
    let encoded = new.map(encode);
    if encoded.as_ref().is_some_and(|value| value.len() > MAX) {
        return Err(Fault::Because(DirectoryReason::TooLarge));
    }
    // This read distinguishes a foreign value from a changed profile. The modification below is the real check.
    let held = held(connection, guid, attributes).await?;
    // A profile is sealed for one version of the attribute. With another version, a later read would reject it.
    let moved_on = held.places.first().is_none_or(|place| place.version != expected.next.version);
    if held.profile() != expected.value.as_ref() || (new.is_some() && moved_on) {
        return Err(Fault::Because(DirectoryReason::Changed));
    }
    let changes = |adds_companion: bool| {
        let present = attributes.present.as_str();
        let mut changes = Vec::new();
        if held.present.as_ref() != new {
            changes.extend(held.present.as_ref().map(|value| Change::Delete(present, encode(value))));
            changes.extend(encoded.clone().map(|value| Change::Add(present, value)));
            changes.extend(adds_companion.then(|| Change::Add(present, COMPANION.to_vec())));
            changes.extend(
                (new.is_none() && held.companions.0).then(|| Change::Delete(present, COMPANION.to_vec())),
            );
        }
        if let (Some(former), Some(value)) = (&attributes.former, &held.former) {
            changes.push(Change::Delete(former, encode(value)));
            changes.extend(held.companions.1.then(|| Change::Delete(former, COMPANION.to_vec())));
        }
        changes
    };
    let adds_companion =
        !connection.schema().is_of_microsoft() && held.present.is_none() && !held.companions.0;
    let first = changes(adds_companion);
    if first.is_empty() {
        return Ok(());
    }
    match connection.modify(&held.target, first, Vec::new()).await {
        Err(Fault::Refused(result)) if adds_companion && SINGLE_VALUED.contains(&result.rc) => {
            connection.modify(&held.target, changes(false), Vec::new()).await
        }
        outcome => outcome,
    }
}

pub(crate) fn encode(value: &ProfileValue) -> Vec<u8> {
    let sealed = STANDARD.encode(value.sealed.as_bytes());
    match value.digest {
        None => format!("{SEALED}{sealed}"),
        Some(digest) => format!("{SEALED_UNDER}{digest}:{sealed}"),
    }
    .into_bytes()
}

pub(crate) fn decode(value: &[u8]) -> Result<ProfileValue, DirectoryReason> {
    let read = || {
        let text = std::str::from_utf8(value).ok()?;
        let (digest, sealed) = match text.strip_prefix(SEALED) {
            Some(sealed) => (None, sealed),
            None => {
                let (digest, sealed) = text.strip_prefix(SEALED_UNDER)?.split_once(':')?;
                (Some(digest.parse().ok()?), sealed)
            }
        };
        Some(ProfileValue { sealed: STANDARD.decode(sealed).map(Blob::from).ok()?, digest })
    };
    read().ok_or(DirectoryReason::ForeignValue)
}

#[cfg(test)]
mod tests {
    use super::*;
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
            assert_eq!(decode(value), Err(DirectoryReason::ForeignValue), "{value:?}");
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

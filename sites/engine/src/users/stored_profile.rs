//! The format of a Q&A profile in the directory: a format byte, then JSON, sealed with the user's `objectGUID` and the format as
//! context, so that one user's profile does not open as another's. Outside the realm's default owner of ids the context has the
//! directory too.
//!
//! A profile contains the requirements under which it was created and a stamp of the value that it replaced. So an earlier value that
//! someone writes back is recognised as [`StoredProfile::Rewritten`] and not used. A directory that reports no versions cannot show this.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::identity;
use passquorum_domain::directory::{ObjectGuid, UserRef};
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileStamp, ProfileValue, RequirementsDigest};
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, Vault};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

const FORMAT_VERSION: u8 = 2;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RegisteredProfile {
    pub profile: QaProfile,
    /// The policy's requirements when the user registered.
    pub requirements: RequirementsDigest,
}

impl RegisteredProfile {
    /// Whether it has questions. A profile may have only a private address.
    pub fn has_questions(&self) -> bool {
        !self.profile.entries.is_empty()
    }

    /// Whether the helpdesk demands new questions.
    pub fn is_outdated(&self) -> bool {
        self.requirements == RequirementsDigest::OUTDATED
    }
}

/// The sealed content.
#[derive(Serialize, Deserialize)]
struct ProfilePayload {
    digest: RequirementsDigest,
    stamp: ProfileStamp,
    profile: QaProfile,
}

/// The content of a user's attribute.
pub enum StoredProfile {
    Empty,
    /// A valid profile of this user in this realm.
    Profile(RegisteredProfile),
    /// A profile of this user, but not the one that passquorum wrote last.
    Rewritten(RegisteredProfile),
    /// Other data, or a profile that this realm cannot decrypt.
    Foreign,
}

impl StoredProfile {
    /// The valid profile. Anything else counts as no profile, except for administrators.
    pub fn into_profile(self) -> Option<QaProfile> {
        match self {
            Self::Profile(registered) => Some(registered.profile),
            Self::Empty | Self::Rewritten(_) | Self::Foreign => None,
        }
    }

    pub(crate) fn has_answers(&self) -> bool {
        matches!(self, Self::Profile(registered) if registered.has_questions())
    }

    /// Whether it is a valid profile with a private email address.
    pub fn has_private_address(&self) -> bool {
        matches!(self, Self::Profile(registered) if registered.profile.private_address.is_some())
    }
}

fn seal_context(id: &[u8]) -> Vec<u8> {
    [id, &[FORMAT_VERSION]].concat()
}

/// Seals a profile that is to replace the value in `current`. Fails if this node does not hold the realm key.
pub(crate) fn seal_for(
    ports: &Ports,
    user: &UserRef,
    registered: RegisteredProfile,
    current: &DirectoryProfile,
) -> Result<ProfileValue, AppError> {
    let state = ports.consensus.local_state();
    let id = identity::user_id(&state, user);
    let is_default = state.default_owner() == Some(id.directory) && identity::owns_id(ports, user)?;
    if is_default {
        seal(&*ports.vault, user.guid, registered, current)
    } else {
        seal_bound(&*ports.vault, &id.to_bytes(), registered, current)
    }
}

/// Seals a profile for the user whose directory owns this id.
pub fn seal(
    vault: &dyn Vault,
    guid: ObjectGuid,
    registered: RegisteredProfile,
    current: &DirectoryProfile,
) -> Result<ProfileValue, AppError> {
    seal_bound(vault, &guid.0, registered, current)
}

fn seal_bound(
    vault: &dyn Vault,
    id: &[u8],
    registered: RegisteredProfile,
    current: &DirectoryProfile,
) -> Result<ProfileValue, AppError> {
    let RegisteredProfile { profile, requirements } = registered;
    let digest = requirements;
    let payload = ProfilePayload { digest, stamp: current.next_stamp(), profile };
    let plaintext = Zeroizing::new(serde_json::to_vec(&payload).map_err(AppError::internal)?);
    let Sealed(sealed) = vault.seal(KeyPurpose::Profile, &seal_context(id), &plaintext)?;
    Ok(ProfileValue {
        sealed: Blob::from([&[FORMAT_VERSION], sealed.as_bytes()].concat()),
        digest: Some(digest),
    })
}

/// Whether a value is sealed under another generation of the realm's data key.
pub fn needs_reseal(value: &ProfileValue, generation: Option<u32>) -> bool {
    let Some((_, sealed)) = value.sealed.as_bytes().split_first() else { return true };
    Sealed(Blob::from(sealed)).generation() != generation
}

/// Reads a profile that the caller will not write. A note in the attribute counts as [`StoredProfile::Foreign`], so it blocks only questions.
pub async fn read(
    ports: &Ports,
    directory: &dyn Directory,
    user: &UserRef,
) -> Result<StoredProfile, DirectoryError> {
    match directory.read_profile(user).await {
        Err(error) if error.reason == DirectoryErrorKind::ForeignValue => Ok(StoredProfile::Foreign),
        current => Ok(open(ports, user, &current?)),
    }
}

/// Opens the value of the attribute.
pub fn open(ports: &Ports, user: &UserRef, current: &DirectoryProfile) -> StoredProfile {
    let Some(value) = &current.value else { return StoredProfile::Empty };
    let guid = user.guid;
    let by_guid = open_payload(&*ports.vault, &guid.0, value);
    // A profile that is bound to the id alone may be a copy from the directory that owns the id.
    let is_own = by_guid.is_none() || identity::owns_id(ports, user).unwrap_or(false);
    let content = by_guid.or_else(|| {
        let id = identity::user_id(&ports.consensus.local_state(), user);
        open_payload(&*ports.vault, &id.to_bytes(), value)
    });
    let stored = content.map_or(StoredProfile::Foreign, |(registered, stamp)| {
        if is_own && stamp.matches(&current.read_from) {
            StoredProfile::Profile(registered)
        } else {
            StoredProfile::Rewritten(registered)
        }
    });
    match stored {
        StoredProfile::Foreign => {
            tracing::warn!(%guid, "cannot decrypt a profile: it belongs to another realm or key, or was changed");
        }
        StoredProfile::Rewritten(_) => {
            tracing::warn!(%guid, "a profile is not the one that passquorum wrote last: something else changed the attribute");
        }
        StoredProfile::Empty | StoredProfile::Profile(_) => {}
    }
    stored
}

/// Opens a value from a list, which does not show whether an earlier value was written back.
pub(super) fn open_listed(ports: &Ports, user: &UserRef, value: &ProfileValue) -> Option<RegisteredProfile> {
    let open = |id: &[u8]| open_payload(&*ports.vault, id, value).map(|(registered, _)| registered);
    open(&user.guid.0).or_else(|| open(&identity::user_id(&ports.consensus.local_state(), user).to_bytes()))
}

fn open_payload(
    vault: &dyn Vault,
    id: &[u8],
    value: &ProfileValue,
) -> Option<(RegisteredProfile, ProfileStamp)> {
    let (format, sealed) = value.sealed.as_bytes().split_first()?;
    if *format != FORMAT_VERSION {
        return None;
    }
    let plaintext = vault.open(KeyPurpose::Profile, &seal_context(id), &Sealed(Blob::from(sealed))).ok()?;
    let ProfilePayload { digest, stamp, profile } = serde_json::from_slice(&plaintext).ok()?;
    Some((RegisteredProfile { profile, requirements: digest }, stamp))
}

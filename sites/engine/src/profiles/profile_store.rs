//! The format of a Q&A profile in the directory: a format byte, then JSON, sealed with the user's `objectGUID` and the format as
//! context, so that one user's profile does not open as another's. Outside the realm's default owner of ids the context has the
//! directory too.
//!
//! A profile contains the requirements under which it was created and a stamp of the value that it replaced. So an earlier value that
//! someone writes back is recognised as [`Stored::Rewritten`] and not used. A directory that reports no versions cannot show this.

use crate::failure::Failure;
use crate::methods::guard::ChangePermit;
use crate::ports::Ports;
use crate::users::identity;
use passquorum_domain::directory::{ObjectGuid, UserRef};
use passquorum_domain::mail::MailAddress;
use passquorum_domain::policy::profile::{HeldProfile, ProfileValue, RequirementsDigest, Stamp};
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryReason, Vault};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::sealed::{Purpose, Sealed};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

const FORMAT: u8 = 2;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Registered {
    pub profile: QaProfile,
    /// The policy's requirements when the user registered.
    pub made_under: RequirementsDigest,
}

impl Registered {
    /// Whether it has questions. A profile may have only a private address.
    pub fn has_questions(&self) -> bool {
        !self.profile.entries.is_empty()
    }

    /// Whether the helpdesk demands new questions.
    pub fn is_outdated(&self) -> bool {
        self.made_under == RequirementsDigest::OUTDATED
    }
}

/// The sealed content.
#[derive(Serialize, Deserialize)]
struct Inside {
    digest: RequirementsDigest,
    stamp: Stamp,
    profile: QaProfile,
}

/// The content of a user's attribute.
pub enum Stored {
    Nothing,
    /// A valid profile of this user in this realm.
    Profile(Registered),
    /// A profile of this user, but not the one that passquorum wrote last.
    Rewritten(Registered),
    /// Other data, or a profile that this realm cannot decrypt.
    Foreign,
}

impl Stored {
    /// The valid profile. Anything else counts as no profile, except for administrators.
    pub fn profile(self) -> Option<QaProfile> {
        match self {
            Self::Profile(registered) => Some(registered.profile),
            Self::Nothing | Self::Rewritten(_) | Self::Foreign => None,
        }
    }

    /// Whether it is a valid profile with a private mail address.
    pub fn has_private_address(&self) -> bool {
        matches!(self, Self::Profile(registered) if registered.profile.private_address.is_some())
    }

    /// The private mail address in the valid profile.
    pub fn private_address(self) -> Option<MailAddress> {
        self.profile()?.private_address
    }
}

fn context(id: &[u8]) -> Vec<u8> {
    [id, &[FORMAT]].concat()
}

/// Seals a profile that is to replace the value in `held`. Fails if this node does not hold the realm key.
pub(crate) fn seal_for(
    ports: &Ports,
    user: &UserRef,
    registered: Registered,
    held: &HeldProfile,
) -> Result<ProfileValue, Failure> {
    let state = ports.consensus.local();
    let id = identity::user_id(&state, user);
    let is_default = state.default_owner() == Some(id.directory) && identity::owns_id(ports, user)?;
    if is_default || state.level() < FeatureLevel::NINTH {
        seal(&*ports.vault, user.guid, registered, held)
    } else {
        seal_bound(&*ports.vault, &id.to_bytes(), registered, held)
    }
}

/// Seals a profile for the user whose directory owns this id.
pub fn seal(
    vault: &dyn Vault,
    guid: ObjectGuid,
    registered: Registered,
    held: &HeldProfile,
) -> Result<ProfileValue, Failure> {
    seal_bound(vault, &guid.0, registered, held)
}

fn seal_bound(
    vault: &dyn Vault,
    id: &[u8],
    registered: Registered,
    held: &HeldProfile,
) -> Result<ProfileValue, Failure> {
    let Registered { profile, made_under } = registered;
    let digest = made_under;
    let inside = Inside { digest, stamp: held.stamp(), profile };
    let clear = Zeroizing::new(serde_json::to_vec(&inside).map_err(Failure::internal)?);
    let Sealed(sealed) = vault.seal(Purpose::Profile, &context(id), &clear)?;
    Ok(ProfileValue { sealed: Blob::from([&[FORMAT], sealed.as_bytes()].concat()), digest: Some(digest) })
}

/// Replaces or clears the value in `held`, unless it has changed since it was read.
pub(crate) async fn write(
    _: &ChangePermit,
    directory: &dyn Directory,
    user: &UserRef,
    held: &HeldProfile,
    new: Option<&ProfileValue>,
) -> Result<(), DirectoryError> {
    directory.write_profile(user, held, new).await
}

/// Whether a value is sealed under another generation of the realm's data key.
pub fn is_older(value: &ProfileValue, sealing: Option<u32>) -> bool {
    let Some((_, sealed)) = value.sealed.as_bytes().split_first() else { return true };
    Sealed(Blob::from(sealed)).generation() != sealing
}

/// Reads a profile that the caller will not write. A note in the attribute counts as [`Stored::Foreign`], so it blocks only questions.
pub async fn read(
    ports: &Ports,
    directory: &dyn Directory,
    user: &UserRef,
) -> Result<Stored, DirectoryError> {
    match directory.read_profile(user).await {
        Err(error) if error.reason == DirectoryReason::ForeignValue => Ok(Stored::Foreign),
        held => Ok(open(ports, user, &held?)),
    }
}

/// Opens the value of the attribute.
pub fn open(ports: &Ports, user: &UserRef, held: &HeldProfile) -> Stored {
    let Some(value) = &held.value else { return Stored::Nothing };
    let guid = user.guid;
    let bare = opened(&*ports.vault, &guid.0, value);
    // A profile that is bound to the id alone may be a copy from the directory that owns the id.
    let is_own = bare.is_none() || identity::owns_id(ports, user).unwrap_or(false);
    let content = bare.or_else(|| {
        let id = identity::user_id(&ports.consensus.local(), user);
        opened(&*ports.vault, &id.to_bytes(), value)
    });
    let stored = content.map_or(Stored::Foreign, |(registered, stamp)| {
        if is_own && stamp.fits(&held.at) {
            Stored::Profile(registered)
        } else {
            Stored::Rewritten(registered)
        }
    });
    match stored {
        Stored::Foreign => {
            tracing::warn!(%guid, "cannot decrypt a Q&A profile: it belongs to another realm or key, or was changed");
        }
        Stored::Rewritten(_) => {
            tracing::warn!(%guid, "a Q&A profile is not the one that passquorum wrote last: something else changed the attribute");
        }
        Stored::Nothing | Stored::Profile(_) => {}
    }
    stored
}

fn opened(vault: &dyn Vault, id: &[u8], value: &ProfileValue) -> Option<(Registered, Stamp)> {
    let (format, sealed) = value.sealed.as_bytes().split_first()?;
    if *format != FORMAT {
        return None;
    }
    let clear = vault.open(Purpose::Profile, &context(id), &Sealed(Blob::from(sealed))).ok()?;
    let Inside { digest, stamp, profile } = serde_json::from_slice(&clear).ok()?;
    Some((Registered { profile, made_under: digest }, stamp))
}

//! Answers that the helpdesk may see. A profile stores them beside the hashes, sealed under a key for this purpose and bound to the
//! user and the question.
//!
//! This module must not know who may see them: the caller decides that, and records it in the audit, before it opens one.

use passquorum_domain::authentication::secret::SecurityAnswer;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::policy::qa::{NewAnswer, ProfileEntry, QaPolicy, QaProfile, QuestionOrigin};
use passquorum_domain::ports::{Vault, VaultError};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};

fn context(guid: ObjectGuid, origin: &QuestionOrigin) -> Option<Vec<u8>> {
    match origin {
        QuestionOrigin::Listed(id) => Some([guid.0.as_slice(), id.0.as_bytes()].concat()),
        QuestionOrigin::UserDefined => None,
    }
}

/// Seals those answers of a registration that the policy keeps. Returns one value for each answer, in order.
pub fn of(
    vault: &dyn Vault,
    guid: ObjectGuid,
    qa: &QaPolicy,
    answers: &[NewAnswer],
) -> Result<Vec<Option<Sealed>>, VaultError> {
    let keep = |given: &NewAnswer| {
        let origin = &given.question.origin;
        let is_kept = qa.kind_of(origin).is_some_and(|kind| qa.keeps_answers(kind));
        let context = context(guid, origin).filter(|_| is_kept);
        let seal =
            |context: Vec<u8>| vault.seal(KeyPurpose::KeptAnswer, &context, given.answer.expose().as_bytes());
        context.map(seal).transpose()
    };
    answers.iter().map(keep).collect()
}

/// Adds the sealed answers to the profile that was created from the same answers.
pub fn put(mut profile: QaProfile, kept: Vec<Option<Sealed>>) -> QaProfile {
    profile.entries.iter_mut().zip(kept).for_each(|(entry, kept)| entry.kept = kept);
    profile
}

/// Opens a kept answer. Returns none if there is none or it cannot be decrypted.
pub fn open(vault: &dyn Vault, guid: ObjectGuid, entry: &ProfileEntry) -> Option<SecurityAnswer> {
    let context = context(guid, &entry.question.origin)?;
    let clear = vault.open(KeyPurpose::KeptAnswer, &context, entry.kept.as_ref()?).ok()?;
    SecurityAnswer::parse(std::str::from_utf8(&clear).ok()?.to_owned()).ok()
}

/// Seals the kept answers again, under the present data key. Those that cannot be decrypted stay as they are.
pub fn sealed_anew(
    vault: &dyn Vault,
    guid: ObjectGuid,
    mut profile: QaProfile,
) -> Result<QaProfile, VaultError> {
    for entry in &mut profile.entries {
        let (Some(answer), Some(context)) = (open(vault, guid, entry), context(guid, &entry.question.origin))
        else {
            continue;
        };
        entry.kept = Some(vault.seal(KeyPurpose::KeptAnswer, &context, answer.expose().as_bytes())?);
    }
    Ok(profile)
}

//! Answers that the helpdesk may see. A profile stores them beside the hashes, sealed under a key for this purpose and bound to the
//! user and the question.
//!
//! This module must not know who may see them: the caller decides that, and records it in the audit, before it opens one.

use passquorum_domain::authentication::secret::SecurityAnswer;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::policy::qa::{NewAnswer, ProfileEntry, QaPolicy, QaProfile, QuestionOrigin};
use passquorum_domain::ports::{Vault, VaultError};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};

fn seal_context(guid: ObjectGuid, origin: &QuestionOrigin) -> Option<Vec<u8>> {
    match origin {
        QuestionOrigin::Listed(id) => Some([guid.0.as_slice(), id.0.as_bytes()].concat()),
        QuestionOrigin::UserDefined => None,
    }
}

/// Seals those answers of a registration that the policy keeps. Returns one value for each answer, in order.
pub fn seal_all(
    vault: &dyn Vault,
    guid: ObjectGuid,
    qa: &QaPolicy,
    answers: &[NewAnswer],
) -> Result<Vec<Option<Sealed>>, VaultError> {
    let seal_one = |answer: &NewAnswer| {
        let origin = &answer.question.origin;
        let is_stored = qa.kind_of(origin).is_some_and(|kind| qa.stores_answers(kind));
        let context = seal_context(guid, origin).filter(|_| is_stored);
        let seal = |context: Vec<u8>| {
            vault.seal(KeyPurpose::KeptAnswer, &context, answer.answer.expose().as_bytes())
        };
        context.map(seal).transpose()
    };
    answers.iter().map(seal_one).collect()
}

/// Adds the sealed answers to the profile that was created from the same answers.
pub fn attach(mut profile: QaProfile, sealed: Vec<Option<Sealed>>) -> QaProfile {
    profile.entries.iter_mut().zip(sealed).for_each(|(entry, sealed)| entry.sealed_answer = sealed);
    profile
}

/// Opens a kept answer. Returns none if there is none or it cannot be decrypted.
pub fn open(vault: &dyn Vault, guid: ObjectGuid, entry: &ProfileEntry) -> Option<SecurityAnswer> {
    let context = seal_context(guid, &entry.question.origin)?;
    let plaintext = vault.open(KeyPurpose::KeptAnswer, &context, entry.sealed_answer.as_ref()?).ok()?;
    SecurityAnswer::parse(std::str::from_utf8(&plaintext).ok()?.to_owned()).ok()
}

/// Seals the kept answers again, under the present data key. Those that cannot be decrypted stay as they are.
pub fn reseal(vault: &dyn Vault, guid: ObjectGuid, mut profile: QaProfile) -> Result<QaProfile, VaultError> {
    for entry in &mut profile.entries {
        let (Some(answer), Some(context)) =
            (open(vault, guid, entry), seal_context(guid, &entry.question.origin))
        else {
            continue;
        };
        entry.sealed_answer =
            Some(vault.seal(KeyPurpose::KeptAnswer, &context, answer.expose().as_bytes())?);
    }
    Ok(profile)
}

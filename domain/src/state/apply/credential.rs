//! Credentials: registered, used, removed, and sealed again after a key rotation.

use super::ApplyContext;
use crate::authentication::credential::{
    Credential, CredentialChange, CredentialKind, CredentialUse, ResealedCredential,
};
use crate::authentication::email_code::SealedEmail;
use crate::authentication::grant::TrustLoss;
use crate::authentication::lockout::AttemptTarget;
use crate::authentication::session::SessionId;
use crate::planted::{self, PlantedBug};
use crate::state::RealmState;
use crate::state::audit::{AuditEvent, AuditRecord};
use crate::state::contact::RecordedContact;
use crate::state::indexes::GenerationCounts;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{CredentialId, KeyedHash};
use crate::types::sealed::Sealed;
use std::sync::Arc;
use uuid::Uuid;

fn is_removal(record: &AuditRecord) -> bool {
    matches!(record.event, AuditEvent::CredentialRemoved(_))
}

impl RealmState {
    /// The credentials of a user.
    pub fn credentials(&self, subject: KeyedHash) -> impl Iterator<Item = &Credential> {
        let first = CredentialId(Uuid::nil());
        let last = CredentialId(Uuid::max());
        self.credentials.range((subject, first)..=(subject, last)).map(|(_, credential)| &**credential)
    }

    /// The user's private address, unless their profile has it.
    #[must_use]
    pub fn private_address(&self, subject: KeyedHash) -> Option<&Credential> {
        self.credentials(subject).find(|credential| credential.kind == CredentialKind::PrivateAddress)
    }

    /// The factors among them that are not used up, void or suspended.
    pub fn usable_credentials(&self, subject: KeyedHash) -> impl Iterator<Item = &Credential> {
        let suspended = self.suspended_methods(subject);
        self.credentials(subject).filter(move |credential| {
            credential.is_usable()
                && credential.kind != CredentialKind::PrivateAddress
                && !self.is_void_passkey(credential)
                && !suspended.contains(&(*credential).into())
        })
    }

    /// Whether a user has or had a credential, or has passed an outside factor. Below feature level 9 there is no mark, so a removal
    /// counts only while it is in the audit window.
    #[must_use]
    pub fn ever_had_factor(&self, subject: KeyedHash) -> bool {
        if self.credentials(subject).any(Credential::implies_factor) {
            true
        } else if planted::is_active(PlantedBug::ForgetFormerFactors) {
            false
        } else if self.level < FeatureLevel::NINTH {
            self.audit_of(subject).any(is_removal)
        } else {
            self.had_factor(subject)
        }
    }

    /// The credentials of all users, each with its user.
    pub fn all_credentials(&self) -> impl Iterator<Item = (KeyedHash, &Credential)> {
        self.credentials.iter().map(|((subject, _), credential)| (*subject, &**credential))
    }

    /// The contents of credentials and contacts under older keys. Each kind begins with the user `from`, so that a caller who seals
    /// them again part by part reads each only once.
    pub fn stale_credentials(
        &self,
        current_generation: u32,
        from: KeyedHash,
    ) -> impl Iterator<Item = (KeyedHash, CredentialId, &Sealed)> {
        let count = |counts: &GenerationCounts| {
            let stale: u64 = counts.range(..current_generation).map(|(_, count)| count).sum();
            usize::try_from(stale).unwrap_or(usize::MAX)
        };
        let is_stale = move |(.., content): &(_, _, &Sealed)| {
            content.generation().is_some_and(|generation| generation < current_generation)
        };
        let first = (from, CredentialId(Uuid::nil()));
        let credentials = self.credentials.range(first..).chain(self.credentials.range(..first));
        let credentials = credentials.map(|((subject, id), credential)| (*subject, *id, &credential.content));
        let contacts = self.contacts.range(from..).chain(self.contacts.range(..from));
        let contacts = contacts.map(|(subject, contact)| (*subject, contact.id, &contact.content));
        let contacts = contacts.filter(is_stale).take(count(&self.contact_index.generations));
        credentials.filter(is_stale).take(count(&self.credentials_by_generation)).chain(contacts)
    }
}

impl ApplyContext<'_> {
    pub(super) fn change_credential(
        &mut self,
        subject: KeyedHash,
        run: Option<SessionId>,
        change: CredentialChange,
        emails: Vec<SealedEmail>,
    ) -> CommandOutcome {
        emails.iter().try_for_each(|email| self.check_email_content(&email.content))?;
        match change {
            CredentialChange::Add(new) if self.state.credentials.contains_key(&(subject, new.id)) => {
                return Ok(CommandEffect::Done);
            }
            CredentialChange::Add(new) => self.add_credential(subject, new, run)?,
            CredentialChange::Remove(id) => {
                run.map_or(Ok(()), |_| self.check_no_admin_lock(subject))?;
                self.remove_credential(subject, id, run)?
            }
        };
        self.queue_notices(subject, emails);
        Ok(CommandEffect::Done)
    }

    /// A run may have passed its proofs before an administrator locked the user.
    fn check_no_admin_lock(&self, subject: KeyedHash) -> Result<(), Rejection> {
        let counter = self.state.counter(AttemptTarget::User(subject));
        let until = counter.and_then(|counter| counter.admin_lock_end(self.at));
        until.map_or(Ok(()), |until| Err(Rejection::Locked { until }))
    }

    /// Adds a credential. One that is there already stays as it is, so a repetition revives no used code.
    pub(super) fn add_credential(
        &mut self,
        subject: KeyedHash,
        mut credential: Credential,
        run: Option<SessionId>,
    ) -> CommandOutcome {
        let Credential { id, kind, .. } = credential;
        if self.state.credentials.contains_key(&(subject, id)) {
            return Ok(CommandEffect::Done);
        }
        self.check_no_admin_lock(subject)?;
        let same_kind = self.state.credentials(subject).filter(|existing| existing.kind == kind);
        let same_kind: Vec<_> = same_kind.map(|existing| existing.id).collect();
        if credential.content.0.as_bytes().len() > Credential::MAX_CONTENT_BYTES
            || credential.codes.len() > Credential::RECOVERY_CODE_COUNT
            || (!kind.is_single() && same_kind.len() >= kind.max_per_user())
        {
            return Err(Rejection::TooLarge);
        }
        for replaced in same_kind.into_iter().filter(|_| kind.is_single()) {
            if self.state.level < FeatureLevel::TENTH {
                self.remove_credential(subject, replaced, run)?;
            } else {
                // A replacement is no loss of trust.
                self.delete_credential(subject, replaced)?;
            }
        }
        if self.state.level >= FeatureLevel::TWELFTH {
            credential.codes = credential.codes.shortened();
        }
        self.put_credential(subject, credential);
        if kind != CredentialKind::PrivateAddress {
            self.end_reopened_registration(subject);
        }
        self.audit(AuditEvent::CredentialAdded(kind), Some(subject));
        Ok(CommandEffect::Done)
    }

    pub(super) fn remove_credential(
        &mut self,
        subject: KeyedHash,
        id: CredentialId,
        run: Option<SessionId>,
    ) -> CommandOutcome {
        let removed = self.delete_credential(subject, id)?;
        self.revoke_proofs(subject, run);
        let is_replaced = self
            .state
            .credentials(subject)
            .any(|other| other.kind == removed.kind && other.added >= removed.added);
        if run.is_some() && !is_replaced {
            self.record_loss(subject, TrustLoss::Method((&*removed).into()));
        }
        if removed.implies_factor() && !self.state.credentials(subject).any(Credential::implies_factor) {
            self.mark_had_factor(subject);
        }
        Ok(CommandEffect::Done)
    }

    fn delete_credential(
        &mut self,
        subject: KeyedHash,
        id: CredentialId,
    ) -> Result<Arc<Credential>, Rejection> {
        let removed = self.state.edit().credentials().remove(&(subject, id)).ok_or(Rejection::NotFound)?;
        self.audit(AuditEvent::CredentialRemoved(removed.kind), Some(subject));
        self.release_method(subject, &(&*removed).into());
        if removed.kind == CredentialKind::RecoveryCodes {
            self.state.edit().recovered_codes().remove(&subject);
        }
        Ok(removed)
    }

    /// Keeps what the audit window knows of removals before feature level 9.
    pub(super) fn mark_audited_removals(&mut self) {
        let removals = self.state.audit().filter(|record| is_removal(record));
        let subjects: Vec<KeyedHash> = removals.flat_map(|record| record.subjects()).collect();
        for subject in subjects {
            self.mark_had_factor(subject);
        }
    }

    pub(super) fn use_credential(
        &mut self,
        subject: KeyedHash,
        id: CredentialId,
        usage: CredentialUse,
    ) -> CommandOutcome {
        let existing = self.state.credentials.get(&(subject, id)).ok_or(Rejection::TokenInvalid)?;
        self.check_undisputed(subject, existing)?;
        if existing.kind == CredentialKind::RecoveryCodes && self.state.code_status(subject).is_some() {
            return Err(Rejection::TokenInvalid);
        }
        let next = existing.after_use(usage, self.at).ok_or(Rejection::TokenInvalid)?;
        let kind = next.kind;
        let stays_unused = match kind {
            CredentialKind::App => planted::is_active(PlantedBug::ReuseAppCode),
            CredentialKind::RecoveryCodes => planted::is_active(PlantedBug::ReuseRecoveryCode),
            CredentialKind::Passkey | CredentialKind::Phone | CredentialKind::PrivateAddress => false,
        };
        if !stays_unused {
            self.put_credential(subject, next);
        }
        self.audit(AuditEvent::CredentialUsed(kind), Some(subject));
        Ok(CommandEffect::Done)
    }

    /// Replaces contents by the same ones under the present key. Skips credentials that were removed meanwhile.
    pub(super) fn reseal_credentials(&mut self, resealed: Vec<ResealedCredential>) -> CommandOutcome {
        let current_generation = self.state.keys.as_ref().map(|keys| keys.sealing);
        if resealed.iter().any(|credential| credential.content.generation() != current_generation) {
            return Err(Rejection::KeysChanged);
        }
        for ResealedCredential { subject, id, content } in resealed {
            if let Some(existing) = self.state.credentials.get(&(subject, id)) {
                self.put_credential(subject, Credential { content, ..Credential::clone(existing) });
            } else if let Some(existing) = self.state.contact(subject).filter(|contact| contact.id == id) {
                self.put_contact(subject, RecordedContact { content, ..existing.clone() });
            }
        }
        Ok(CommandEffect::Done)
    }

    pub(super) fn put_credential(&mut self, subject: KeyedHash, credential: Credential) {
        self.state.edit().credentials().insert((subject, credential.id), Arc::new(credential));
    }
}

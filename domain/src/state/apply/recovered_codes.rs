//! Keeps or voids recovery codes after the realm has lost entries.

use super::ApplyContext;
use crate::authentication::credential::{Credential, CredentialKind};
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome};
use crate::state::recovered_codes::{CodeReview, CodeStatus, LostPeriod};
use crate::types::ids::KeyedHash;
use crate::types::sealed::Sealed;

/// What a new epoch does to recovery codes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RecoveryCodeHandling {
    /// Each user is judged. A realm whose feature level cannot record that voids the codes.
    Judge,
    /// They stay valid without a judgement, and the audit record of the epoch gets this note.
    Keep {
        note: Sealed,
    },
    Void,
    /// As `Void`, and no password registers again: the thief may have set it.
    VoidAfterTheft,
}

impl RealmState {
    pub(super) fn users_with_codes(&self) -> Vec<KeyedHash> {
        let sets = self.all_credentials().filter(|(_, credential)| !credential.codes.is_empty());
        sets.map(|(subject, _)| subject).collect()
    }

    /// A suspended factor counts, since it works again once the objection is cleared.
    pub(super) fn has_factor_besides_codes(&self, subject: KeyedHash) -> bool {
        self.credentials(subject).any(|credential| {
            !matches!(credential.kind, CredentialKind::RecoveryCodes | CredentialKind::PrivateAddress)
                && !self.is_void_passkey(credential)
        })
    }
}

impl ApplyContext<'_> {
    pub(super) fn handle_recovery_codes(&mut self, handling: RecoveryCodeHandling, lost: LostPeriod) {
        match handling {
            RecoveryCodeHandling::Judge if self.state.judges_recovery_codes() => self.await_judgements(lost),
            RecoveryCodeHandling::Judge | RecoveryCodeHandling::Void => self.void_all_recovery_codes(),
            RecoveryCodeHandling::Keep { note } => self.detail = Some(note),
            RecoveryCodeHandling::VoidAfterTheft => {
                self.void_all_recovery_codes();
                for subject in self.state.recovered_codes.keys().copied().collect::<Vec<_>>() {
                    self.state.edit().recovered_codes().remove(&subject);
                }
            }
        }
    }

    fn await_judgements(&mut self, lost: LostPeriod) {
        for subject in self.state.users_with_codes() {
            let from = match self.state.code_status(subject) {
                Some(CodeStatus::Unjudged(earlier)) => earlier.from.min(lost.from),
                _ => lost.from,
            };
            let status = CodeStatus::Unjudged(LostPeriod { from, ..lost });
            self.state.edit().recovered_codes().insert(subject, status);
        }
    }

    pub(super) fn void_all_recovery_codes(&mut self) {
        self.state.users_with_codes().into_iter().for_each(|subject| self.void_recovery_codes(subject));
    }

    /// The set stays, so that its user sees that no code is left.
    fn void_recovery_codes(&mut self, subject: KeyedHash) {
        let sets = self.state.credentials(subject).filter(|credential| !credential.codes.is_empty());
        for set in sets.cloned().collect::<Vec<_>>() {
            self.put_credential(subject, Credential { codes: Default::default(), ..set });
        }
        self.state.edit().recovered_codes().remove(&subject);
        if self.state.judges_recovery_codes()
            && !self.state.has_factor_besides_codes(subject)
            && !self.state.has_unresolved_ca_theft()
        {
            let until = self.at.plus(CodeStatus::REGISTRATION_PERIOD);
            let status = CodeStatus::Voided { until, is_notified: false };
            self.state.edit().recovered_codes().insert(subject, status);
        }
    }

    pub(super) fn review_recovery_codes(&mut self, reviews: Vec<(KeyedHash, CodeReview)>) -> CommandOutcome {
        for (subject, review) in reviews {
            match (self.state.code_status(subject), review) {
                (Some(CodeStatus::Unjudged(_)), CodeReview::Keep)
                | (Some(CodeStatus::Voided { .. }), CodeReview::EndRegistration) => {
                    self.state.edit().recovered_codes().remove(&subject);
                }
                (Some(CodeStatus::Unjudged(_)), CodeReview::Void) => {
                    self.void_recovery_codes(subject);
                    self.audit(AuditEvent::CredentialRemoved(CredentialKind::RecoveryCodes), Some(subject));
                }
                (Some(CodeStatus::Voided { until, is_notified: false }), CodeReview::Notify(email)) => {
                    let status = CodeStatus::Voided { until, is_notified: true };
                    self.state.edit().recovered_codes().insert(subject, status);
                    self.queue_notices(subject, email.into_iter().collect());
                }
                _ => {}
            }
        }
        Ok(CommandEffect::Done)
    }

    /// A new factor ends the registration by password. Codes that wait for their judgement go on waiting.
    pub(super) fn end_reopened_registration(&mut self, subject: KeyedHash) {
        if matches!(self.state.code_status(subject), Some(CodeStatus::Voided { .. })) {
            self.state.edit().recovered_codes().remove(&subject);
        }
    }
}

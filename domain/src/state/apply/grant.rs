//! Records the bases of grants and the losses of trust, and removes the grants that no longer hold. Nothing here acts below feature
//! level 10, where older programs apply the same commands.

use super::ApplyContext;

use crate::authentication::grant::{Basis, GrantKind, TrustLoss, TrustRecord};
use crate::authentication::session::SessionId;
use crate::state::RealmState;
use crate::state::approval::{ApprovalEvent, ApprovalStatus};
use crate::state::audit::AuditEvent;
use crate::state::command::{GrantStep, TrustChange};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::document::JsonDocument;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;

impl RealmState {
    fn has_grant(&self, kind: GrantKind, subject: KeyedHash) -> bool {
        match kind {
            GrantKind::Call => self.calls.contains_key(&subject),
            GrantKind::Approval => self.approvals.contains_key(&subject),
            GrantKind::Passcode | GrantKind::Link => {
                self.passcodes.get(&subject).is_some_and(|passcode| passcode.grant_kind() == kind)
            }
            // Cookies hold these, and a token has its own record.
            GrantKind::Run | GrantKind::Session | GrantKind::Verification | GrantKind::Token => false,
        }
    }

    pub(super) fn has_lost_basis(&self, kind: GrantKind, subject: KeyedHash) -> bool {
        self.level >= FeatureLevel::TENTH
            && self.has_grant(kind, subject)
            && !self.basis_holds(kind, &self.basis_of(kind, subject))
    }
}

impl ApplyContext<'_> {
    pub(super) fn apply_trust_change(&mut self, subject: KeyedHash, change: TrustChange) -> CommandOutcome {
        match change {
            TrustChange::Grant(step, JsonDocument(basis)) => self.apply_grant_step(subject, step, basis),
            TrustChange::Object { objection, account, methods } => {
                self.suspend_methods(objection, Some(account), methods)
            }
            TrustChange::ClearObjection => self.clear_objection(subject),
            TrustChange::Release(method) => {
                self.release_method(subject, &method);
                Ok(CommandEffect::Done)
            }
        }
    }

    fn apply_grant_step(&mut self, subject: KeyedHash, step: GrantStep, basis: Basis) -> CommandOutcome {
        let kind = match step {
            GrantStep::Passcode(_) => GrantKind::Passcode,
            GrantStep::Link { .. } => GrantKind::Link,
            GrantStep::Approval(_) => GrantKind::Approval,
            GrantStep::Call(_) => GrantKind::Call,
        };
        let basis = Basis { token_root: self.acting_root()?, ..basis };
        if !self.state.basis_holds(kind, &basis) {
            return Err(Rejection::NotFound);
        }
        let vouching = match (&step, basis.voucher()) {
            (GrantStep::Passcode(code), Some((voucher, _))) => {
                Some(self.check_vouching(voucher, code).map(|()| voucher)?)
            }
            _ => None,
        };
        let effect = self.apply_action(step.without_basis(subject))?;
        if let Some(voucher) = vouching {
            self.record_vouching(voucher, subject);
        }
        self.update_trust(subject, |record| drop(record.bases.insert(kind, basis)));
        Ok(effect)
    }

    /// A new grant rests at least on its user and on the actor.
    pub(super) fn begin_grant(&mut self, kind: GrantKind, subject: KeyedHash) {
        let mut basis = self.state.new_basis(subject);
        basis.sponsors.extend(self.state.acting_sponsor(&self.actor));
        self.update_trust(subject, |record| drop(record.bases.insert(kind, basis)));
    }

    pub(super) fn pass_basis_to_run(&mut self, kind: GrantKind, subject: KeyedHash) {
        self.update_trust(subject, |record| match record.bases.remove(&kind) {
            Some(basis) => drop(record.bases.insert(GrantKind::Run, basis)),
            None => drop(record.bases.remove(&GrantKind::Run)),
        });
    }

    /// Follows the revocation that gives the loss its mark.
    pub(super) fn record_loss(&mut self, person: KeyedHash, loss: TrustLoss) {
        let mark = self.state.revocation(person).mark;
        self.update_trust(person, |record| {
            record.losses.retain(|(_, earlier)| *earlier != loss);
            record.losses.push((mark, loss));
            if record.losses.len() > TrustRecord::MAX_LOSSES {
                record.losses = vec![(mark, TrustLoss::Account { by_operator: None })];
            }
        });
        self.remove_lost_grants(person);
    }

    /// The grants that this person has sponsored fail at their use, and go with a later sweep.
    pub(super) fn remove_lost_grants(&mut self, subject: KeyedHash) {
        for kind in GrantKind::ALL {
            if !self.state.has_lost_basis(kind, subject) {
                continue;
            }
            match kind {
                GrantKind::Call => drop(self.state.edit().calls().remove(&subject)),
                GrantKind::Approval => self.remove_approval(subject),
                GrantKind::Passcode | GrantKind::Link => self.withdraw_passcode(subject),
                GrantKind::Run | GrantKind::Session | GrantKind::Verification | GrantKind::Token => {}
            }
        }
    }

    pub(super) fn remove_approval(&mut self, subject: KeyedHash) {
        let Some(approval) = self.state.edit().approvals().remove(&subject) else { return };
        if self.at < approval.until
            && approval.status != ApprovalStatus::Denied
            && approval.unused_tasks().next().is_some()
        {
            self.audit(AuditEvent::Approval(ApprovalEvent::Withdrawn), Some(subject));
        }
    }

    fn update_trust(&mut self, subject: KeyedHash, update: impl FnOnce(&mut TrustRecord)) {
        if self.state.level >= FeatureLevel::TENTH {
            let record = self.state.edit().trust().get_or_default(subject);
            update(record);
            record.review_at = self.at.plus(SessionId::MAX_LIFETIME);
        }
    }

    pub(super) fn sweep_trust(&mut self) {
        let records = self.state.trust.clone();
        let due: Vec<_> = records.iter().filter(|(_, record)| self.at >= record.review_at).collect();
        // A passcode may outlast the record of its sponsor's loss.
        if due.iter().any(|(_, record)| !record.losses.is_empty()) {
            records.keys().for_each(|subject| self.remove_lost_grants(*subject));
        }
        for (&subject, record) in due {
            let mut bases = record.bases.clone();
            bases.retain(|kind, _| self.state.has_grant(*kind, subject));
            self.state.edit().trust().remove(&subject);
            if !bases.is_empty() {
                self.update_trust(subject, |record| record.bases = bases);
            }
        }
    }
}

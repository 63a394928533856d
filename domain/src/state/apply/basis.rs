//! The one rule for all grants: whether the methods and people that a grant rests on are still trusted.

use crate::authentication::call::CallEvent;
use crate::authentication::grant::{Basis, GrantKind, Party, Sponsor, TokenRoot, TrustLoss};
use crate::authentication::objection::Objection;
use crate::state::RealmState;
use crate::state::approval::ApprovalEvent;
use crate::state::audit::{Actor, AuditEvent, AuditRecord};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;
use std::collections::BTreeSet;

impl RealmState {
    /// Whether a grant still holds, as far as the state knows. The engine adds what only the directory knows.
    #[must_use]
    pub fn basis_holds(&self, kind: GrantKind, basis: &Basis) -> bool {
        if basis.token_root.is_some_and(|root| self.is_disputed(root))
            || basis.voucher().is_some_and(|(voucher, _)| self.is_voucher_disputed(voucher))
        {
            return false;
        }
        let user = &basis.user;
        let (ends_with_own_change, holder) = match kind {
            // Scripts outlive their maker.
            GrantKind::Token => return true,
            GrantKind::Run | GrantKind::Session => (true, None),
            GrantKind::Passcode | GrantKind::Link => (!self.is_passcode_approved(user.person), None),
            // An operator holds these, and may remove a lost method or set a password before the next task.
            GrantKind::Verification | GrantKind::Call | GrantKind::Approval => {
                (false, basis.sponsors.first().map(|operator| operator.party.person))
            }
        };
        let is_user_trusted = if ends_with_own_change && basis.audit_seq.is_none() {
            // Every loss of trust is also a revocation.
            !self.revocation(user.person).revokes(user.mark, basis.run) && !self.used_suspended_method(user)
        } else {
            self.is_trusted(user, basis.audit_seq, holder)
        };
        is_user_trusted
            && basis.sponsors.iter().all(|sponsor| self.is_trusted(&sponsor.party, basis.audit_seq, None))
    }

    fn is_disputed(&self, root: TokenRoot) -> bool {
        let objection = self.objections.get(&root.person).and_then(|record| record.latest);
        objection.is_some_and(|latest| {
            Objection::disputed_period(latest.notified_at, latest.at).contains(&root.at)
        })
    }

    fn is_trusted(&self, party: &Party, audit_seq: Option<u64>, holder: Option<KeyedHash>) -> bool {
        let stored = self.trust.get(&party.person).into_iter().flat_map(|record| &record.losses);
        let stored = stored.filter(|(mark, _)| audit_seq.is_some() || party.mark < *mark);
        let audited = audit_seq.into_iter().flat_map(|seq| self.audit_after(seq));
        let audited = audited.filter(|record| record.subject == Some(party.person)).filter_map(audited_loss);
        let has_loss = stored.map(|(_, loss)| loss.clone()).chain(audited).any(|loss| match loss {
            TrustLoss::Account { by_operator } => holder.is_none() || by_operator != holder,
            TrustLoss::Method(method) => party.methods.contains(&method),
        });
        !has_loss && !self.used_suspended_method(party)
    }

    fn used_suspended_method(&self, party: &Party) -> bool {
        !self.suspended_methods(party.person).is_disjoint(&party.methods)
    }

    /// The basis of a grant that begins now, before its methods and sponsors are added.
    #[must_use]
    pub fn new_basis(&self, subject: KeyedHash) -> Basis {
        let audit_seq = (self.level < FeatureLevel::TENTH).then_some(self.totals.audit_seq);
        Basis { audit_seq, ..self.party(subject).into() }
    }

    /// A person as the realm trusts them now.
    #[must_use]
    pub fn party(&self, person: KeyedHash) -> Party {
        // A loss may be remembered for longer than its revocation.
        let losses = self.trust.get(&person).into_iter().flat_map(|record| &record.losses);
        let mark = losses.map(|(mark, _)| *mark).fold(self.revocation(person).mark, Ord::max);
        Party { person, mark, methods: BTreeSet::new(), password: None }
    }

    /// The basis of the passcode or link that the user has used last, which its run inherits.
    #[must_use]
    pub fn spent_basis(&self, subject: KeyedHash) -> Option<&Basis> {
        self.trust.get(&subject)?.bases.get(&GrantKind::Run)
    }

    /// The basis of the user's latest grant of this kind. For one from below feature level 10 it is what the audit window shows.
    #[must_use]
    pub fn basis_of(&self, kind: GrantKind, subject: KeyedHash) -> Basis {
        if let Some(basis) = self.trust.get(&subject).and_then(|record| record.bases.get(&kind)) {
            return basis.clone();
        }
        let start = self.audit_of(subject).find(|record| begun_grant(&record.event) == Some(kind));
        let seq = start.map_or(0, |record| record.seq);
        let decisions = self.audit_after(seq).filter(|record| {
            kind == GrantKind::Approval
                && record.subject == Some(subject)
                && record.event == AuditEvent::Approval(ApprovalEvent::Granted)
        });
        let sponsors =
            start.into_iter().chain(decisions).filter_map(|record| self.acting_sponsor(&record.actor));
        Basis { sponsors: sponsors.collect(), audit_seq: Some(seq), ..self.party(subject).into() }
    }

    /// Scripts rotate their tokens, so a token is no sponsor. Only its root counts.
    pub(super) fn acting_sponsor(&self, actor: &Actor) -> Option<Sponsor> {
        let (Actor::Helpdesk(person) | Actor::Administrator(person) | Actor::User(person)) = *actor else {
            return None;
        };
        Some(Sponsor { party: self.party(person), role: None })
    }
}

fn begun_grant(event: &AuditEvent) -> Option<GrantKind> {
    Some(match event {
        AuditEvent::CallerVerified { .. } | AuditEvent::CallerVerifiedAnotherWay { .. } => {
            GrantKind::Verification
        }
        AuditEvent::Call(CallEvent::Opened) => GrantKind::Call,
        AuditEvent::Approval(ApprovalEvent::Requested) => GrantKind::Approval,
        AuditEvent::PasscodeAssigned { .. } => GrantKind::Passcode,
        AuditEvent::FirstPasswordLinkSent { .. } => GrantKind::Link,
        _ => return None,
    })
}

fn audited_loss(record: &AuditRecord) -> Option<TrustLoss> {
    let is_loss = match record.event {
        // One that only alerts sets no lock.
        AuditEvent::Objected { until } => until > record.at,
        AuditEvent::SelfServiceLocked { .. } | AuditEvent::Unregistered(_) => true,
        AuditEvent::CredentialRemoved(_) => !matches!(record.actor, Actor::User(_)),
        _ => false,
    };
    is_loss.then(|| account_loss(&record.actor))
}

pub(super) fn account_loss(actor: &Actor) -> TrustLoss {
    TrustLoss::Account {
        by_operator: if let Actor::Helpdesk(operator) = *actor { Some(operator) } else { None },
    }
}

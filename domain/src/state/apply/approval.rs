//! Approvals: requested by one operator, decided by a second person, and used once for each task.

use super::ApplyContext;
use crate::authentication::call::CallEvent;
use crate::authentication::email_code::SealedEmail;
use crate::authentication::grant::GrantKind;
use crate::policy::ManagementPolicy;
use crate::policy::safeguards::ApproverKind;
use crate::state::RealmState;
use crate::state::approval::{Approval, ApprovalChange, ApprovalEvent, ApprovalRequest, ApprovalStatus};
use crate::state::audit::{Actor, AuditEvent, AuditRecord};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::ticket::TicketKind;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{ApprovalId, KeyedHash};
use crate::types::time::Timestamp;
use std::collections::BTreeSet;

impl RealmState {
    /// The requests that have not expired.
    pub fn approvals(&self, now: Timestamp) -> impl Iterator<Item = &Approval> {
        self.approvals.values().filter(move |approval| now < approval.until)
    }

    /// The policy of a request, while it accepts this kind of approver.
    #[must_use]
    pub fn approval_policy(&self, approval: &Approval, kind: ApproverKind) -> Option<&ManagementPolicy> {
        let policy = self.config()?.policies.iter().find(|policy| policy.id == approval.request.policy)?;
        (policy.helpdesk.another_way && policy.safeguards.approvers.contains(&kind)).then_some(policy)
    }

    /// As what the actor may decide a request, if at all. The node that proposes a decision checks the groups of staff.
    #[must_use]
    pub fn approver_kind(&self, approval: &Approval, actor: &Actor) -> Option<ApproverKind> {
        let request = &approval.request;
        let (person, kind) = match *actor {
            Actor::Helpdesk(person) | Actor::Administrator(person) => (person, ApproverKind::Staff),
            Actor::User(person) if request.manager == Some(person) => (person, ApproverKind::Manager),
            _ => return None,
        };
        self.approval_policy(approval, kind)?;
        let is_second_person = person != request.operator && person != request.subject;
        (is_second_person && approval.status == ApprovalStatus::Pending).then_some(kind)
    }

    /// Whether somebody else may hold this person's account, so that they must approve nothing.
    #[must_use]
    pub fn is_barred_from_approving(&self, person: KeyedHash, now: Timestamp) -> bool {
        // Until the raise to feature level 12, only the audit window knows of changes from before level 9.
        let audited =
            (!self.level.has_safe_defaults()).then(|| self.audit_of(person).filter_map(cooldown_end));
        let audited = audited.into_iter().flatten();
        let mut ends = self.approver_cooldowns.get(&person).copied().into_iter().chain(audited);
        ends.any(|end| now < end) || self.objection(person, now).is_some()
    }
}

/// Until when a record keeps its user from approving.
fn cooldown_end(record: &AuditRecord) -> Option<Timestamp> {
    let is_by_helpdesk =
        matches!(record.actor, Actor::Helpdesk(operator) if record.subject != Some(operator));
    let changed_at = match record.event {
        AuditEvent::TicketOpened(_, TicketKind::Reset)
        | AuditEvent::CredentialRemoved(_)
        | AuditEvent::Call(CallEvent::PasswordAllowed)
            if is_by_helpdesk =>
        {
            record.at
        }
        // A passcode or a link can set a password until it expires.
        AuditEvent::PasscodeAssigned { until }
            if is_by_helpdesk || matches!(record.actor, Actor::User(_)) =>
        {
            until
        }
        // An operator may hold the token that sent it.
        AuditEvent::FirstPasswordLinkSent { until, .. } => until,
        _ => return None,
    };
    Some(changed_at.plus(Approval::APPROVER_COOLDOWN))
}

impl ApplyContext<'_> {
    pub(super) fn apply_approval_change(&mut self, change: ApprovalChange) -> CommandOutcome {
        let (approval, event) = match change {
            ApprovalChange::Request(request, email) => {
                (self.open_approval(*request, email)?, ApprovalEvent::Requested)
            }
            ApprovalChange::Grant(id) => (self.grant_approval(id)?, ApprovalEvent::Granted),
            ApprovalChange::Deny(id) => {
                let approval = self.find_approval(id)?;
                self.state.approver_kind(&approval, &self.actor).ok_or(Rejection::NotFound)?;
                (Approval { status: ApprovalStatus::Denied, ..approval }, ApprovalEvent::Denied)
            }
            ApprovalChange::Withdraw(id) => {
                // It is expired for nodes with a slow clock too.
                (Approval { until: Timestamp(0), ..self.find_own_approval(id)? }, ApprovalEvent::Withdrawn)
            }
            ApprovalChange::Use(id, task) => {
                let mut approval = self.find_own_approval(id)?;
                let ApprovalStatus::Granted(kind) = approval.status else { return Err(Rejection::NotFound) };
                self.state.approval_policy(&approval, kind).ok_or(Rejection::NotFound)?;
                if !approval.request.tasks.contains(&task) || !approval.used_tasks.insert(task) {
                    return Err(Rejection::TicketUsed);
                }
                (approval, ApprovalEvent::Used(task))
            }
            ApprovalChange::Restore(id, task) => {
                let mut approval = self.find_own_approval(id)?;
                approval.used_tasks.take(&task).ok_or(Rejection::NotFound)?;
                (approval, ApprovalEvent::Restored(task))
            }
        };
        let subject = approval.request.subject;
        self.state.edit().approvals().insert(subject, approval);
        self.audit(AuditEvent::Approval(event), Some(subject));
        Ok(CommandEffect::Done)
    }

    fn find_approval(&self, id: ApprovalId) -> Result<Approval, Rejection> {
        self.state
            .approvals(self.at)
            .find(|approval| approval.request.id == id)
            .filter(|approval| !self.state.has_lost_basis(GrantKind::Approval, approval.request.subject))
            .cloned()
            .ok_or(Rejection::NotFound)
    }

    fn find_own_approval(&self, id: ApprovalId) -> Result<Approval, Rejection> {
        let approval = self.find_approval(id)?;
        if self.actor == Actor::Helpdesk(approval.request.operator) {
            Ok(approval)
        } else {
            Err(Rejection::NotFound)
        }
    }

    fn open_approval(
        &mut self,
        request: ApprovalRequest,
        email: Option<SealedEmail>,
    ) -> Result<Approval, Rejection> {
        if self.actor != Actor::Helpdesk(request.operator) || self.find_approval(request.id).is_ok() {
            return Err(Rejection::TicketUsed);
        }
        let count =
            self.state.approvals(self.at).filter(|other| other.request.operator == request.operator).count();
        if count >= Approval::MAX_PER_OPERATOR
            || request.details.0.as_bytes().len() > Approval::MAX_DETAILS_BYTES
        {
            return Err(Rejection::TooLarge);
        }
        let until = self.at.plus(Approval::PENDING_LIFETIME);
        if let Some(SealedEmail { id, content }) = email {
            // A full outbox must not stop the request: the manager can decide without the email.
            let _ = self.queue_email(id, request.manager, content, until);
        }
        self.begin_grant(GrantKind::Approval, request.subject);
        Ok(Approval { request, status: ApprovalStatus::Pending, used_tasks: BTreeSet::new(), until })
    }

    fn grant_approval(&self, id: ApprovalId) -> Result<Approval, Rejection> {
        let approval = self.find_approval(id)?;
        let kind = self.state.approver_kind(&approval, &self.actor).ok_or(Rejection::NotFound)?;
        if let Actor::User(person) | Actor::Helpdesk(person) | Actor::Administrator(person) = self.actor
            && self.state.is_barred_from_approving(person, self.at)
        {
            return Err(Rejection::ApproverBarred);
        }
        let policy = self.state.approval_policy(&approval, kind);
        let verification =
            policy.and_then(|policy| policy.helpdesk.verification).ok_or(Rejection::NotFound)?;
        let until = self.at.plus(verification.valid_for);
        Ok(Approval { status: ApprovalStatus::Granted(kind), until, ..approval })
    }

    /// The audit window may be shorter than the cooldown. Does nothing below feature level 9, where older programs apply the same
    /// commands.
    pub(super) fn note_approver_cooldown(&mut self, record: &AuditRecord) {
        if self.state.level >= FeatureLevel::NINTH
            && let Some((person, end)) = record.subject.zip(cooldown_end(record))
            && self.state.approver_cooldowns.get(&person).is_none_or(|earlier| *earlier < end)
        {
            self.state.edit().approver_cooldowns().insert(person, end);
        }
    }
}

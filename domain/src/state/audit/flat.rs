//! The flat form of an audit record: one name for what happened and one for how it ended. Reports, the history and
//! other systems read this form. The names are a public format: never change one.

use super::{AuditEvent, AuditRecord};
use crate::authentication::call::CallEvent;
use crate::authentication::exchange::ExchangeKind;
use crate::email::EmailResult;
use crate::state::RealmState;
use crate::state::approval::ApprovalEvent;
use crate::state::backups::BackupEvent;
use crate::state::contact::ContactEvent;
use crate::state::outcome::Rejection;
use crate::state::ticket::{TicketKind, TicketResult};
use crate::types::sealed::Sealed;
use serde::{Deserialize, Serialize};

/// How an event ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EventOutcome {
    /// A later record has the result.
    #[serde(rename = "begun")]
    Started,
    Success,
    Failure,
    /// It may have happened.
    Unknown,
}

impl EventOutcome {
    pub const ALL: [Self; 4] = [Self::Started, Self::Success, Self::Failure, Self::Unknown];

    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Started => "begun",
            Self::Success => "success",
            Self::Failure => "failure",
            Self::Unknown => "unknown",
        }
    }
}

/// A record, read together with the one that began what it ends.
#[derive(Debug, Clone, Copy)]
pub struct FlatRecord<'s> {
    pub record: &'s AuditRecord,
    /// The record that opened the ticket or counted the attempt, while the window has it. Only that one has the detail.
    pub opening: Option<&'s AuditRecord>,
    /// The detail of either record, unless it was erased.
    pub detail: Option<&'s Sealed>,
    /// Such as `password.reset`.
    pub event: &'static str,
    pub outcome: EventOutcome,
}

impl FlatRecord<'_> {
    /// Whether the record is the last attempt before a lock.
    #[must_use]
    pub fn causes_lock(&self) -> bool {
        let was_last = |opening: &AuditRecord| opening.event == AuditEvent::AttemptCounted { remaining: 0 };
        self.record.event == AuditEvent::AttemptFailed && self.opening.is_some_and(was_last)
    }
}

impl RealmState {
    /// The flat form of a record of the window.
    #[must_use]
    pub fn flatten_record<'s>(&'s self, record: &'s AuditRecord) -> FlatRecord<'s> {
        let mut earlier = self.audit.range(..record.seq).rev().map(|(_, earlier)| earlier);
        let opening = match record.event {
            AuditEvent::TicketClosed(id, _) => earlier.find(
                |candidate| matches!(candidate.event, AuditEvent::TicketOpened(opened, _) if opened == id),
            ),
            AuditEvent::AttemptSucceeded | AuditEvent::AttemptFailed => earlier.find(|candidate| {
                candidate.subject == record.subject
                    && matches!(candidate.event, AuditEvent::AttemptCounted { .. })
            }),
            _ => None,
        };
        let event = record.event.flat_name();
        let outcome = record.event.outcome();
        let detail = record
            .detail
            .as_ref()
            .or_else(|| self.readable_detail(opening?))
            .filter(|_| !self.is_erased(record));
        let flat = FlatRecord { record, opening, detail, event, outcome };
        match opening {
            _ if flat.causes_lock() => FlatRecord { event: "attempt.last", ..flat },
            Some(opening) => FlatRecord { event: opening.event.flat_name(), ..flat },
            None => match record.event {
                AuditEvent::TicketClosed(id, _) => FlatRecord {
                    event: self.ticket(id).map_or(event, |ticket| ticket.kind.flat_name()),
                    ..flat
                },
                _ => flat,
            },
        }
    }
}

impl BackupEvent {
    fn flat_name(self) -> &'static str {
        match self {
            Self::ScheduleSet | Self::ScheduleRemoved => "backup.schedule",
            Self::Requested => "backup.request",
            Self::Completed(_) | Self::Failed(_) => "backup.complete",
            Self::KeyExported(_) | Self::KeyConfirmed(_) => "backup.key",
        }
    }
}

impl CallEvent {
    fn flat_name(self) -> &'static str {
        match self {
            Self::Opened => "caller.number",
            Self::NumberAccepted | Self::NumberRefused => "caller.enter",
            Self::Declined => "caller.decline",
            Self::PasswordAllowed | Self::PasscodeShown => "caller.grant",
        }
    }
}

impl ApprovalEvent {
    fn flat_name(self) -> &'static str {
        match self {
            Self::Requested => "caller.request",
            Self::Granted => "caller.approve",
            Self::Denied => "caller.deny",
            Self::Withdrawn => "caller.withdraw",
            Self::Used(_) => "caller.use-approval",
            Self::Restored(_) => "caller.restore-approval",
        }
    }
}

impl TicketKind {
    fn flat_name(self) -> &'static str {
        match self {
            Self::Reset => "password.reset",
            Self::Change => "password.change",
            Self::MustChange => "password.expire",
            Self::ConnectedPassword => "password.connected",
            Self::Unlock => "account.unlock",
            Self::Enable => "account.enable",
            Self::WriteProfile => "profile.write",
            Self::EnforceUpdate => "profile.outdate",
            Self::WritePrivateAddress => "profile.address",
            Self::RunCommand => "workflow.command",
            Self::HelpdeskWorkflow => "workflow.helpdesk",
        }
    }
}

impl AuditEvent {
    fn flat_name(&self) -> &'static str {
        match self {
            Self::TicketOpened(_, kind) => kind.flat_name(),
            Self::TicketClosed(..) => "account.change",
            Self::AttemptCounted { .. } | Self::AttemptSucceeded | Self::AttemptFailed => "attempt.check",
            Self::Refused(Rejection::Locked { .. } | Rejection::MethodOff) => "attempt.locked",
            Self::LockLifted => "attempt.unlock",
            Self::Objected { .. } => "user.object",
            Self::ObjectionCleared => "objection.clear",
            Self::UnlockRefused => "account.unlock",
            Self::LossesAccepted => "task.accept-losses",
            Self::ResetElsewhere { .. } => "password.reset-elsewhere",
            Self::Contact(ContactEvent::Recorded(_)) => "contact.record",
            Self::Contact(ContactEvent::Notified(_)) => "contact.notify",
            Self::Contact(ContactEvent::Suspended) => "contact.object",
            Self::SelfServiceLocked { .. } => "attempt.lock",
            Self::PasswordChangeForced(_) => TicketKind::MustChange.flat_name(),
            Self::Unregistered(_) => "profile.remove",
            Self::BulkTaskRequested { .. } | Self::BulkTaskEnded { .. } => "bulk.run",
            Self::BulkTaskApproved(_) => "bulk.approve",
            Self::BulkTaskStopped(_) => "bulk.stop",
            Self::SignedIn(_) | Self::SignInRefused(_) => "session.sign-in",
            Self::SessionEnded(_) => "session.end",
            Self::NotServed(_) => "session.not-served",
            Self::AccessRefused(_) => "session.access",
            Self::PeopleSearched => "user.search",
            Self::UserRenamed => "user.rename",
            Self::RetentionHoldEnded => "history.expire",
            Self::ProfilesBegun(_) | Self::ProfilesEnded { .. } => "profile.task",
            Self::ProfileTaken(_) | Self::ProfilesTaken { .. } => "profile.select",
            Self::ProfileRewritten => "profile.read",
            Self::AnswersShown { .. } => "profile.show",
            Self::NotificationsChosen => "profile.notifications",
            Self::PasscodeAssigned { .. } => "passcode.assign",
            Self::FirstPasswordLinkSent { .. } => "first-password.send",
            Self::FirstPasswordLinkUsed => "first-password.use",
            Self::PasscodeSpent => "passcode.use",
            Self::PasscodeWithdrawn => "passcode.withdraw",
            Self::EarlierPasswordTyped => "password.reuse",
            Self::RadiusServerChanged { .. } => "service.radius-decoy",
            Self::MailCodeSent { .. } => "mail-code.send",
            Self::MailCodeSpent => "mail-code.use",
            Self::CallerVerified { .. } => "caller.verify",
            Self::Call(event) => event.flat_name(),
            Self::CallerVerifiedAnotherWay { .. } => "caller.vouch",
            Self::Approval(event) => event.flat_name(),
            Self::CredentialAdded(_) => "method.add",
            Self::CredentialRemoved(_) => "method.remove",
            Self::CredentialUsed(_) => "method.use",
            Self::ExchangeBegun(kind) | Self::ExchangeFailed(kind) => match kind {
                ExchangeKind::Radius => "service.radius",
                ExchangeKind::Message | ExchangeKind::MessageAfterProof => "service.message",
                ExchangeKind::CodeCheck => "service.code",
                ExchangeKind::Identity => "service.identity",
                ExchangeKind::SignIn => "service.sign-in",
            },
            Self::PasswordWouldBeRefused(_) => "password.shadow",
            Self::ChallengeAnswered | Self::ChallengeRefused => "offline.response",
            Self::OfflineKeyMade(_) => "offline.key-create",
            Self::OfflineKeyRetired(_) => "offline.key-retire",
            Self::ComputerRevoked => "computer.revoke",
            Self::ComputerReinstated => "computer.reinstate",
            Self::ConfigChanged(_) | Self::ConfigRefused(..) => "config.change",
            Self::ConfigExported => "config.export",
            Self::WorkflowsExported(_) => "workflow.export",
            Self::WorkflowRehearsed(_) => "workflow.dry-run",
            Self::ApiTokenCreated(_) => "api-token.create",
            Self::ApiTokenRevoked(_) => "api-token.revoke",
            Self::JoinTokenCreated(..) | Self::ReplacementTokenCreated(..) => "join-token.create",
            Self::JoinTokenRevoked(_) => "join-token.revoke",
            Self::PointRemoved => "mirror.remove-point",
            Self::MirrorRebuilt => "mirror.rebuild",
            Self::ObjectAdopted => "directory.adopt",
            Self::OutsideChangeRepaired => "mirror.repair",
            Self::RollbackVoided => "realm.rollback",
            Self::SelfTestBegun | Self::SelfTestEnded { .. } => "directory.selftest",
            Self::RealmCreated => "realm.create",
            Self::SetupLinkMade => "realm.setup-link",
            Self::RealmRestored { .. } => "realm.restore",
            Self::RealmRecovered { .. } => "realm.recover",
            Self::LevelRaised(_) => "realm.upgrade",
            Self::IdOwnersRecorded => "directory.record-owners",
            Self::ClaimedStaffForgotten => "staff.forget",
            Self::Backup(event) => event.flat_name(),
            Self::BackupBegun => "realm.backup",
            Self::DrillBegun { .. } | Self::DrillEnded { .. } => "realm.drill",
            Self::NodeAdmitted(..) => "node.admit",
            Self::NodeRoleChanged(..) => "node.role",
            Self::NodeLeaving(_) | Self::NodeRemoved(_) => "node.remove",
            Self::NodeMoved(_) | Self::SiteUrlChanged(_) => "node.address",
            Self::NodePlaced(..) => "node.place",
            Self::NodeCertified(..) => "node.certify",
            Self::LeadershipTransferred(_) => "node.lead",
            Self::KeyRotationBegun(_) | Self::KeyInUse(_) => "key.rotate",
            Self::KeyRetired(_) => "key.retire",
            Self::CaRotation(_) => "ca.rotate",
            Self::ControllerChanged { .. } => "controller.change",
            Self::LabelWritten(..) => "label.write",
            Self::LabelRemoved(_) => "label.remove",
            Self::MailQueued(_) | Self::MailClosed(..) => "mail.send",
            Self::MailReleased(_) => "mail.release",
            Self::DailyTaskAsked(_) | Self::DailyTaskEnded { .. } => "task.run",
            Self::PeopleReminded { .. } => "task.remind",
            Self::ReportRead => "report.read",
            Self::PersonErased => "history.erase",
            Self::NotesErased(_) => "history.erase-notes",
            Self::HistoryMoved => "history.move",
            Self::WebhookTested(_) => "webhook.test",
            Self::Refused(_) => "command.refuse",
        }
    }

    fn outcome(&self) -> EventOutcome {
        match self {
            Self::TicketOpened(..)
            | Self::AttemptCounted { .. }
            | Self::ProfilesBegun(_)
            | Self::BulkTaskRequested { .. }
            | Self::ExchangeBegun(_)
            | Self::DrillBegun { .. }
            | Self::NodeLeaving(_)
            | Self::KeyRotationBegun(_)
            | Self::MailQueued(_)
            | Self::DailyTaskAsked(_) => EventOutcome::Started,
            Self::TicketClosed(_, result)
            | Self::PasswordChangeForced(result)
            | Self::Unregistered(result) => match result {
                TicketResult::Done => EventOutcome::Success,
                TicketResult::Failed { .. } => EventOutcome::Failure,
                TicketResult::Unknown => EventOutcome::Unknown,
            },
            Self::AttemptFailed
            | Self::BulkTaskEnded { failed: 1.., .. }
            | Self::Refused(_)
            | Self::SignInRefused(_)
            | Self::NotServed(_)
            | Self::AccessRefused(_)
            | Self::ProfileRewritten
            | Self::ProfilesEnded { failed: 1.., .. }
            | Self::ExchangeFailed(_)
            | Self::PasswordWouldBeRefused(_)
            | Self::EarlierPasswordTyped
            | Self::RadiusServerChanged { fails_open: true, .. }
            | Self::ChallengeRefused
            | Self::UnlockRefused
            | Self::ConfigRefused(..)
            | Self::DrillEnded { ok: false, .. }
            | Self::Backup(BackupEvent::Failed(_))
            | Self::Call(CallEvent::NumberRefused | CallEvent::Declined)
            | Self::Approval(ApprovalEvent::Denied)
            | Self::SelfTestEnded { ok: false }
            | Self::MailClosed(_, EmailResult::Refused { .. } | EmailResult::Expired) => {
                EventOutcome::Failure
            }
            _ => EventOutcome::Success,
        }
    }
}

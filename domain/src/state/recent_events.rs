//! What rules must remember of audited events. Each kind has its own lifetime, so that no number of other records ends it.

use super::RealmState;
use crate::authentication::call::CallEvent;
use crate::authentication::credential::CredentialKind;
use crate::email::EmailResult;
use crate::state::approval::ApprovalEvent;
use crate::state::audit::{Actor, AuditEvent, AuditRecord, Site};
use crate::state::ticket::{TicketKind, TicketResult};
use crate::types::error_code::ErrorCode;
use crate::types::ids::{KeyedHash, PolicyId};
use crate::types::time::{Span, Timestamp};
use imbl::OrdMap;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::cmp::Reverse;

/// The user whom the events concern, or none for the realm, and their kind.
pub(super) type EventKey = (Option<KeyedHash>, EventKind);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum EventKind {
    /// A link for a first password, even one that was withdrawn or replaced.
    LinkSent,
    /// The history or the domain has refused a password that an operator typed.
    PasswordRefused,
    ApprovalDenied,
    CallDeclined,
    /// An objection that has only alerted the administrators.
    ObjectionAlerted,
    /// By the user, as are the next two.
    AnswersWritten,
    AddressWritten,
    AddressRemoved,
    PasscodeSpent,
    /// Two directories hold the user's id.
    DuplicateId,
    /// This and the next ones concern the realm.
    SetupLinkMade,
    MirrorRebuilt,
    EmailSent,
    OperatorSignedIn,
    /// A password policy in shadow mode would have refused a password.
    WouldBeRefused(PolicyId),
    /// The oldest record of a full window below feature level 12. Earlier events are unknown.
    WindowStart,
    /// Of a user: a ticket for a reset, whatever came of it.
    ResetBegun,
    /// Of a user, by anybody.
    MethodRemoved,
    /// Of a user: a ticket for an unlock by a program or a command, whatever came of it.
    UnattendedUnlock,
}

impl EventKind {
    #[must_use]
    pub const fn lifetime(self) -> Span {
        match self {
            Self::MirrorRebuilt => Span::minutes(2),
            Self::PasswordRefused | Self::AddressRemoved | Self::PasscodeSpent => Span::hours(1),
            Self::LinkSent
            | Self::UnattendedUnlock
            | Self::CallDeclined
            | Self::DuplicateId
            | Self::SetupLinkMade => Span::days(1),
            Self::ApprovalDenied | Self::ObjectionAlerted => Span::days(7),
            // Longer than an objection's link reaches back.
            Self::AnswersWritten
            | Self::AddressWritten
            | Self::WindowStart
            | Self::ResetBegun
            | Self::MethodRemoved => Span::days(8),
            Self::EmailSent | Self::OperatorSignedIn | Self::WouldBeRefused(_) => Span::days(400),
        }
    }
}

/// The number and the time of an audit record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Occurrence {
    pub seq: u64,
    pub at: Timestamp,
}

/// The events of one key.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RecentEvents {
    /// The latest first.
    pub latest: Vec<Occurrence>,
    pub count: u64,
    pub(crate) until: Timestamp,
}

impl RecentEvents {
    /// How many occurrences are kept, which is the highest limit that a rule can have.
    pub const MAX_KEPT: usize = 3;

    pub(super) fn add(&mut self, kind: EventKind, record: &AuditRecord) {
        self.latest.insert(0, Occurrence { seq: record.seq, at: record.at });
        self.latest.truncate(Self::MAX_KEPT);
        self.count = self.count.saturating_add(1);
        self.until = self.until.max(record.at.plus(kind.lifetime()));
    }
}

impl RealmState {
    /// Expired events may be among them.
    #[must_use]
    pub fn recent_events(&self, subject: Option<KeyedHash>, kind: EventKind) -> RecentEvents {
        self.all_recent_events().get(&(subject, kind)).cloned().unwrap_or_default()
    }

    /// The kept events that have not expired, the latest first.
    pub fn live_events(
        &self,
        subject: Option<KeyedHash>,
        kind: EventKind,
        now: Timestamp,
    ) -> impl Iterator<Item = Occurrence> + use<> {
        let latest = self.recent_events(subject, kind).latest;
        latest.into_iter().filter(move |event| now < event.at.plus(kind.lifetime()))
    }

    /// The users with an event that has not expired, the latest first.
    #[must_use]
    pub fn users_with_event(&self, kind: EventKind, now: Timestamp) -> Vec<KeyedHash> {
        let all = self.all_recent_events();
        let mut rows: Vec<_> =
            all.iter().filter(|((_, other), row)| *other == kind && now < row.until).collect();
        rows.sort_by_key(|(_, row)| Reverse(row.until));
        rows.into_iter().filter_map(|((subject, _), _)| *subject).collect()
    }

    /// Whether events from this time on may have left the audit window before the realm stored them.
    #[must_use]
    pub fn may_lack_events_since(&self, since: Timestamp) -> bool {
        self.recent_events(None, EventKind::WindowStart).latest.iter().any(|start| start.at >= since)
    }

    fn all_recent_events(&self) -> Cow<'_, OrdMap<EventKey, RecentEvents>> {
        if self.level.has_safe_defaults() {
            Cow::Borrowed(&self.recent_events)
        } else {
            Cow::Owned(self.events_in_window())
        }
    }

    /// Below feature level 12 only the audit window has them.
    pub(super) fn events_in_window(&self) -> OrdMap<EventKey, RecentEvents> {
        let start = self.audit().next().filter(|oldest| oldest.seq > 1);
        let start = start.map(|oldest| ((None, EventKind::WindowStart), oldest));
        let events = self.audit().filter_map(|record| Some((self.event_key(record)?, record)));
        let mut rows = OrdMap::<EventKey, RecentEvents>::new();
        for (key, record) in events.chain(start) {
            rows.entry(key).or_default().add(key.1, record);
        }
        rows
    }

    pub(super) fn event_key(&self, record: &AuditRecord) -> Option<EventKey> {
        let kind = match (&record.event, &record.actor) {
            (AuditEvent::SetupLinkMade, _) => return Some((None, EventKind::SetupLinkMade)),
            (AuditEvent::MirrorRebuilt, _) => return Some((None, EventKind::MirrorRebuilt)),
            (AuditEvent::MailClosed(_, EmailResult::Sent), _) => return Some((None, EventKind::EmailSent)),
            (AuditEvent::SignedIn(Site::Helpdesk), _) => return Some((None, EventKind::OperatorSignedIn)),
            (AuditEvent::PasswordWouldBeRefused(policy), _) => {
                return Some((None, EventKind::WouldBeRefused(*policy)));
            }
            (AuditEvent::FirstPasswordLinkSent { .. }, _) => EventKind::LinkSent,
            (AuditEvent::TicketClosed(id, TicketResult::Failed { code }), Actor::Helpdesk(_))
                if code == ErrorCode::PasswordPolicy.as_str()
                    && self.tickets.get(id).is_some_and(|ticket| ticket.kind == TicketKind::Reset) =>
            {
                EventKind::PasswordRefused
            }
            (AuditEvent::Approval(ApprovalEvent::Denied), _) => EventKind::ApprovalDenied,
            (AuditEvent::Call(CallEvent::Declined), _) => EventKind::CallDeclined,
            (AuditEvent::Objected { until: Timestamp(0) }, _) => EventKind::ObjectionAlerted,
            (AuditEvent::TicketOpened(_, TicketKind::WriteProfile), Actor::User(_)) => {
                EventKind::AnswersWritten
            }
            (AuditEvent::TicketOpened(_, TicketKind::WritePrivateAddress), Actor::User(_)) => {
                EventKind::AddressWritten
            }
            (AuditEvent::CredentialRemoved(CredentialKind::PrivateAddress), Actor::User(_)) => {
                EventKind::AddressRemoved
            }
            (
                AuditEvent::TicketOpened(_, TicketKind::Unlock),
                Actor::ApiToken(_) | Actor::LocalOperator(_),
            ) => EventKind::UnattendedUnlock,
            (AuditEvent::TicketOpened(_, TicketKind::Reset), _) => EventKind::ResetBegun,
            (AuditEvent::CredentialRemoved(_) | AuditEvent::Unregistered(_), _) => EventKind::MethodRemoved,
            (AuditEvent::PasscodeSpent, _) => EventKind::PasscodeSpent,
            (AuditEvent::NotServed(Site::SelfService), Actor::Realm) => EventKind::DuplicateId,
            _ => return None,
        };
        Some((Some(record.subject?), kind))
    }
}

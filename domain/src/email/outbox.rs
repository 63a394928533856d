//! The outbox: emails that wait in the log until the leader sends them.
//!
//! An email is queued sealed and closed once. In between, the leader claims it for each attempt. The claim is
//! committed before the server is contacted, and no other node tries before it ends. So an email is sent twice only
//! when the node that sent it did not learn that the server accepted it, or could not commit that before its claim
//! ended. All copies have the same `Message-ID`.

use super::address::EmailAddress;
use crate::types::document;
use crate::types::ids::{EmailId, KeyedHash, PolicyId, TicketId};
use crate::types::language::Language;
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

/// The text and the recipient of an email. Both are sealed under [`crate::types::sealed::KeyPurpose::Mail`] with
/// the email's id before the email is proposed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailMessage {
    /// Only one, since a server may accept one of several recipients and refuse another.
    pub to: EmailAddress,
    /// Its `Message-ID`, without the angle brackets: the same at each attempt.
    pub message_id: String,
    pub written_at: Timestamp,
    pub language: Language,
    pub subject: String,
    /// The body as plain text.
    pub text: String,
    /// The body as HTML.
    pub html: String,
    /// The policy whose sender and logo it gets, from feature level 9 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub policy: Option<PolicyId>,
}

/// An email in the outbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueuedEmail {
    pub id: EmailId,
    /// The user whom it is about.
    pub subject: Option<KeyedHash>,
    pub queued_at: Timestamp,
    /// After this it is not sent any more.
    pub not_after: Timestamp,
    /// How often it was tried.
    pub attempts: u32,
    pub state: EmailState,
    /// The results of the delivery attempts, from feature level 7 on.
    #[serde(default, with = "document::only", skip_serializing_if = "DeliveryAttempts::is_empty")]
    pub tries: DeliveryAttempts,
    /// The open ticket whose end it waits for, from feature level 12 on.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub held_by: Option<TicketId>,
}

/// The results of the attempts to deliver a waiting email.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct DeliveryAttempts {
    /// Attempts since the last one with a known result: each was claimed, and no node reported its result.
    #[serde(default)]
    pub unfinished: u32,
    /// Why the last finished attempt failed.
    #[serde(rename = "trouble", default, skip_serializing_if = "Option::is_none")]
    pub last_error: Option<EmailDeliveryError>,
}

impl DeliveryAttempts {
    /// After this many attempts without a result the email is set aside, since it may be crashing the sending node.
    pub const MAX_UNFINISHED: u32 = 2;

    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// Why no server accepted an email. The server's words are not kept, since they may name users.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum EmailDeliveryError {
    /// No connection.
    #[error("no mail server can be reached")]
    Unreachable,
    /// No TLS.
    #[error("the mail server's certificate is not trusted, or it does not offer TLS")]
    Untrusted,
    /// No answer in time.
    #[error("the mail server did not respond in time")]
    #[serde(rename = "silent")]
    Timeout,
    /// The server closed the connection or does not speak SMTP.
    #[error("the mail server closed the connection, or is not an SMTP server")]
    Broken,
    /// The server may accept the email later.
    #[error("the mail server deferred it with {0}")]
    #[serde(rename = "put-off")]
    Deferred(u16),
    /// The server refuses the email for another reason than a missing mailbox.
    #[error(
        "the mail server refuses the email or does not relay for the leader ({0}); check the sender's limits \
         there, and allow the sender and every node's address"
    )]
    Relay(u16),
    /// The server received the whole email but never replied.
    #[error("the mail server received the email but did not respond, so it may have been delivered")]
    Unanswered,
    /// No server was contacted.
    #[error("another node has become the leader and will send the email")]
    Handover,
    /// The account's password cannot be unsealed, or the server refuses the account.
    #[error(
        "the account at the mail server cannot be used; enter its password again, or let the server offer \
         PLAIN, LOGIN or OAuth, since NTLM and GSSAPI are not supported"
    )]
    Account,
    /// The account's OAuth client gets no token.
    #[error("no token was issued for the mail account; check its token URL, client ID and secret")]
    NoToken,
    /// The email cannot be unsealed, or SMTP cannot carry it.
    #[error("the leader cannot read or compose the email")]
    Unsendable,
}

/// The state of an email.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum EmailState {
    /// It waits to be sent.
    Waiting {
        /// The sealed [`EmailMessage`].
        content: Sealed,
        /// The claim of the current or latest attempt.
        claim: Option<EmailClaim>,
    },
    /// Nothing more happens to it, and its text was removed.
    Closed { result: EmailResult, at: Timestamp },
}

/// The right to send one email.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailClaim {
    /// The term of the leader that has it.
    pub term: u64,
    /// When the claim ends. No other node tries before then, so this also delays the next attempt.
    pub until: Timestamp,
}

/// How an email ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EmailResult {
    /// A server accepted the email.
    Sent,
    /// A server refused it for good, with this code. The server's words may name users, so they are not kept.
    Refused {
        /// The SMTP code.
        code: u16,
    },
    /// No server accepted the email in time.
    Expired,
}

/// How full the outbox is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct OutboxCount {
    /// Emails that wait.
    pub waiting: usize,
    /// The total size of the waiting emails.
    pub bytes: usize,
    /// Emails that are closed and not yet forgotten.
    pub closed: usize,
}

impl QueuedEmail {
    /// Greylisting or a limit per minute explains this many failed attempts.
    pub(crate) const MAX_ORDINARY_FAILURES: u32 = 2;
    /// After this time a notice is no longer sent.
    pub const NOTICE_LIFETIME: Span = Span::hours(24);
    /// The maximum number of waiting emails.
    pub const MAX_WAITING: usize = 2_000;
    /// The maximum total size of the waiting emails.
    pub const MAX_TOTAL_BYTES: usize = 16 * 1024 * 1024;
    /// Notifications and alerts find room until the outbox is this many times full.
    pub const PROMISED_ROOM: usize = 10;
    /// The maximum size of one email, in bytes.
    pub const MAX_CONTENT_BYTES: usize = 32 * 1024;
    /// The maximum number of closed emails that the state remembers.
    pub const MAX_CLOSED: usize = 1_000;
    /// How long the state remembers a closed email.
    pub const CLOSED_RETENTION: Span = Span::hours(24);
    /// The longest that an email may wait.
    pub const MAX_LIFETIME: Span = Span::hours(24 * 7);
    /// The time limit of one attempt across all servers. Also the first retry delay.
    pub const ATTEMPT_TIMEOUT: Span = Span::minutes(1);
    /// The minimum extension of a claim.
    const MIN_CLAIM_EXTENSION: Span = Span::minutes(5);
    /// The maximum retry delay.
    pub const MAX_RETRY_DELAY: Span = Span::minutes(30);

    pub(crate) fn new(
        id: EmailId,
        subject: Option<KeyedHash>,
        content: Sealed,
        now: Timestamp,
        not_after: Timestamp,
    ) -> Self {
        Self {
            id,
            subject,
            queued_at: now,
            not_after: not_after.min(now.plus(Self::MAX_LIFETIME)),
            attempts: 0,
            state: EmailState::Waiting { content, claim: None },
            tries: DeliveryAttempts::default(),
            held_by: None,
        }
    }

    /// Whether it waits, no node is sending it now, and it is neither held nor set aside.
    #[must_use]
    pub fn is_due(&self, at: Timestamp) -> bool {
        at < self.not_after
            && self.held_by.is_none()
            && self.is_unclaimed(at)
            && self.tries.unfinished < DeliveryAttempts::MAX_UNFINISHED
    }

    /// Whether it waits and no node may try it, since too many attempts had no result.
    #[must_use]
    pub fn is_quarantined(&self, at: Timestamp) -> bool {
        self.is_unclaimed(at) && self.tries.unfinished >= DeliveryAttempts::MAX_UNFINISHED
    }

    /// Whether an attempt had no result: the email may have crashed the node that made it.
    #[must_use]
    pub fn has_unfinished_attempt(&self) -> bool {
        self.tries.unfinished > 0
    }

    /// When a server last refused it, unless that was for a missing mailbox. An expired email counts until its end.
    #[must_use]
    pub fn refused_at(&self) -> Option<Timestamp> {
        let is_refused = match self.tries.last_error {
            Some(EmailDeliveryError::Deferred(_)) => self.attempts > Self::MAX_ORDINARY_FAILURES,
            error => matches!(error, Some(EmailDeliveryError::Relay(_) | EmailDeliveryError::Account)),
        };
        self.closed_at().or_else(|| self.last_attempt_at()).filter(|_| is_refused)
    }

    /// Whether `new_claim` extends the claim of the leader that is sending the email. A duplicate claim by that leader
    /// would end at about the same time as the first, so it does not count.
    pub(crate) fn is_claim_extension(&self, new_claim: EmailClaim, at: Timestamp) -> bool {
        let is_extended = |claim: &EmailClaim| {
            let is_much_later = new_claim.until >= claim.until.plus(Self::MIN_CLAIM_EXTENSION);
            claim.term == new_claim.term && at < claim.until && is_much_later
        };
        self.has_unfinished_attempt()
            && matches!(&self.state, EmailState::Waiting { claim: Some(claim), .. } if is_extended(claim))
    }

    /// Cuts a prolonged claim down to the usual pause, since its attempt is over. Any other claim stays: a report can
    /// arrive late, when the next attempt is under way.
    pub(crate) fn shorten_claim(&mut self, extended_claim: EmailClaim, at: Timestamp) {
        let delay = Self::retry_delay(self.attempts.saturating_sub(1));
        if let EmailState::Waiting { claim: Some(claim), .. } = &mut self.state
            && *claim == extended_claim
        {
            claim.until = claim.until.min(at.plus(delay));
        }
    }

    /// When the latest attempt began, unless its claim was extended or released.
    pub(crate) fn last_attempt_at(&self) -> Option<Timestamp> {
        let EmailState::Waiting { claim: Some(claim), .. } = &self.state else { return None };
        Some(claim.until.minus(Self::retry_delay(self.attempts.saturating_sub(1))))
    }

    fn is_unclaimed(&self, at: Timestamp) -> bool {
        matches!(&self.state, EmailState::Waiting { claim, .. } if claim.is_none_or(|claim| at >= claim.until))
    }

    /// Whether it has expired. An email that is being sent expires only after that attempt has ended.
    pub(crate) fn is_expired(&self, at: Timestamp) -> bool {
        at >= self.not_after && self.is_unclaimed(at)
    }

    pub(crate) fn is_past_retention(&self, at: Timestamp) -> bool {
        self.closed_at().is_some_and(|closed| at.since(closed) > Self::CLOSED_RETENTION)
    }

    pub(crate) fn closed_at(&self) -> Option<Timestamp> {
        match &self.state {
            EmailState::Closed { at, .. } => Some(*at),
            EmailState::Waiting { .. } => None,
        }
    }

    /// The sealed content, while it waits.
    #[must_use]
    pub fn content(&self) -> Option<&Sealed> {
        match &self.state {
            EmailState::Waiting { content, .. } => Some(content),
            EmailState::Closed { .. } => None,
        }
    }

    /// The length of the next claim. It starts at [`Self::ATTEMPT_TIMEOUT`] and doubles with each attempt, up to
    /// [`Self::MAX_RETRY_DELAY`].
    #[must_use]
    pub fn next_retry_delay(&self) -> Span {
        Self::retry_delay(self.attempts)
    }

    fn retry_delay(earlier_attempts: u32) -> Span {
        let doubled =
            Self::ATTEMPT_TIMEOUT.0.saturating_mul(1_u64.checked_shl(earlier_attempts).unwrap_or(u64::MAX));
        Span(doubled.min(Self::MAX_RETRY_DELAY.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backoff_doubles_up_to_the_maximum() {
        let mut email = QueuedEmail {
            id: EmailId(uuid::Uuid::nil()),
            subject: None,
            queued_at: Timestamp(0),
            not_after: Timestamp(0),
            attempts: 0,
            state: EmailState::Closed { result: EmailResult::Expired, at: Timestamp(0) },
            tries: DeliveryAttempts::default(),
            held_by: None,
        };
        let pauses: Vec<u64> = [0, 1, 2, 5, 6, 63, 64, u32::MAX]
            .into_iter()
            .map(|attempts| {
                email.attempts = attempts;
                email.next_retry_delay().0 / 1000
            })
            .collect();
        assert_eq!(pauses, [60, 120, 240, 1800, 1800, 1800, 1800, 1800]);
    }
}

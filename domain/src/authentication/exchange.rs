//! Work for a proof that must happen at most once over all nodes, such as a message to a telephone or a request to a
//! RADIUS server.
//!
//! A node commits the beginning, does the work and commits the result. A repeated request finds that result at any
//! node. Work whose node died is never done again.

use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::fmt;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ExchangeKind {
    /// A request to a RADIUS server.
    Radius,
    /// A text message, call or push notification. A user gets only a few of them.
    Message,
    /// A provider checks a typed code.
    CodeCheck,
    /// An identity provider redeems an authorization code.
    Identity,
    /// A member of staff uses a Kerberos ticket or finishes a sign-in.
    SignIn,
    /// A message to a user who has passed a proof. These have an allowance of their own, from feature level 8 on.
    MessageAfterProof,
}

impl fmt::Display for ExchangeKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Radius => "Request to a RADIUS server",
            Self::Message | Self::MessageAfterProof => "Message, call or push notification requested",
            Self::CodeCheck => "Code sent to its provider",
            Self::Identity => "Request to an identity provider",
            Self::SignIn => "Proof used for a sign-in",
        })
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exchange {
    pub kind: ExchangeKind,
    #[serde(rename = "begun")]
    pub started_at: Timestamp,
    /// When the realm forgets it.
    pub until: Timestamp,
    /// Sealed under [`crate::types::sealed::KeyPurpose::Exchange`] with the exchange's id. It is never sealed again,
    /// since a data key outlives it.
    pub result: Option<Sealed>,
}

impl Exchange {
    /// The longest life: that of the longest session.
    pub const MAX_LIFETIME: Span = Span::hours(8);
    /// The largest sealed result, in bytes.
    pub const MAX_RESULT_BYTES: usize = 8192;
    /// How many messages a user gets within [`Self::RATE_WINDOW`].
    pub const MAX_MESSAGES: usize = 5;
    pub const RATE_WINDOW: Span = Span::hours(1);
    /// The least time between two messages to a user.
    pub const RESEND_INTERVAL: Span = Span::seconds(30);

    /// When a user with these exchanges may get the next message of this kind, if not at once.
    pub(crate) fn next_message_at<'e>(
        earlier: impl Iterator<Item = &'e Self>,
        kind: ExchangeKind,
        at: Timestamp,
    ) -> Option<Timestamp> {
        let is_recent = |exchange: &&Self| at < exchange.started_at.plus(Self::RATE_WINDOW);
        let messages = earlier.filter(|exchange| exchange.kind == kind).filter(is_recent);
        let mut start_times: Vec<_> = messages.map(|exchange| exchange.started_at).collect();
        start_times.sort_unstable_by(|one, other| other.cmp(one));
        let after_pause = start_times.first().map(|latest| latest.plus(Self::RESEND_INTERVAL));
        let after_window =
            start_times.get(Self::MAX_MESSAGES - 1).map(|oldest| oldest.plus(Self::RATE_WINDOW));
        after_pause.max(after_window).filter(|next| at < *next)
    }

    /// Returns the exchange shifted back to `at`, if a fast clock dated it in the future.
    pub(crate) fn clamped_to(&self, at: Timestamp) -> Option<Self> {
        let until = self.until.minus(self.started_at.since(at));
        (self.started_at > at).then(|| Self { started_at: at, until, ..self.clone() })
    }
}

//! A call to the helpdesk that the user confirms in their own browser, with a number that the operator reads out.

use super::session::SessionId;
use crate::types::ids::KeyedHash;
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

/// A user has at most one call.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Call {
    pub request: CallRequest,
    pub wrong_guesses: u8,
    /// The run that entered the number last, until it has set a password.
    pub run: Option<SessionId>,
    pub is_confirmed: bool,
    pub until: Timestamp,
    pub grant: Option<CallGrant>,
}

impl Call {
    /// How long the caller may take to confirm.
    pub const NUMBER_LIFETIME: Span = Span::minutes(10);
    pub const MAX_WRONG_GUESSES: u8 = 5;
    pub const MAX_COUNT: usize = 10_000;
    pub const MAX_SEALED_BYTES: usize = 4096;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CallRequest {
    pub operator: KeyedHash,
    /// The hash of the operator, their browser, the user and the policy.
    pub binding: KeyedHash,
    /// The hash of the user and the number.
    pub secret: KeyedHash,
    /// What the pages of operator and caller show.
    pub terms: Sealed,
}

/// What the operator gives to the browser that confirmed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CallGrant {
    /// The caller may choose a new password.
    Password,
    Passcode(Sealed),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CallStep {
    /// Replaces any earlier call of the user.
    Open(Box<CallRequest>),
    /// Counts and checks a number. The outcome is always the same; the call names the run if the number was right.
    Enter {
        secret: KeyedHash,
        run: SessionId,
    },
    Confirm {
        run: SessionId,
        valid_for: Span,
    },
    Decline {
        run: SessionId,
    },
    Grant {
        run: SessionId,
        grant: CallGrant,
    },
}

/// What the audit records of a call, apart from the verification itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CallEvent {
    Opened,
    NumberAccepted,
    NumberRefused,
    Declined,
    PasswordAllowed,
    PasscodeShown,
}

impl CallEvent {
    #[must_use]
    pub fn description(self) -> &'static str {
        match self {
            Self::Opened => "Number for a caller created",
            Self::NumberAccepted => "Caller's number accepted",
            Self::NumberRefused => "Caller's number refused",
            Self::Declined => "The user did not call the helpdesk",
            Self::PasswordAllowed => "New password allowed in the caller's browser",
            Self::PasscodeShown => "Passcode given to the caller's browser",
        }
    }
}

//! Why a request failed: an error code, a text for the visitor and a cause for the log. The visitor's text never names a domain
//! controller, a path or a secret.

pub mod field_errors;
mod status;

use crate::locale::text;
use crate::locale::{Message, MessageKey, Texts};
use passquorum_domain::policy::qa::HashError;
use passquorum_domain::ports::history::HistoryError;
use passquorum_domain::ports::{
    DirectoryError, DirectoryErrorKind, ExtensionError, ProposeError, ReadError, VaultError,
};
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};

/// HTTP 503 Service Unavailable.
const SERVICE_UNAVAILABLE: u16 = 503;

/// Why a request failed. A node may send it to another node for its page, but without the cause.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AppError {
    pub code: ErrorCode,
    /// The HTTP status, if it is not the usual one of the code.
    pub status: Option<u16>,
    /// What happened, for the visitor. If none, the visitor reads the usual text of the code.
    pub message: Option<Message>,
    /// When a lock ends.
    pub until: Option<Timestamp>,
    /// The path of the *try again* link, if trying again makes sense.
    #[serde(skip)]
    pub retry_path: Option<&'static str>,
    /// For the log only.
    #[serde(skip)]
    pub cause: Option<String>,
    /// Whether the account or its password policy is the cause, so that neither rights nor another try help.
    #[serde(skip)]
    pub is_permanent: bool,
    /// Whether it says nothing about the realm, since the user's own account or place is the cause.
    #[serde(skip)]
    pub is_excused: bool,
    #[serde(skip)]
    pub conflict: Option<ConflictKind>,
}

/// Why a request with an idempotency key got [`ErrorCode::TicketUsed`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ConflictKind {
    Repeated,
    Unfinished,
    Busy,
    KeyUsed,
}

impl ConflictKind {
    pub fn remedy(self) -> &'static str {
        match self {
            Self::Repeated => {
                "A request with this Idempotency-Key has succeeded. Use a new key only to do it again."
            }
            Self::Unfinished => {
                "A request with this Idempotency-Key is running, has stopped or has an unknown outcome. Check the user before you use a new key."
            }
            Self::Busy => {
                "Another change for this user is in progress. Repeat the request later, with the same key."
            }
            Self::KeyUsed => {
                "This Idempotency-Key belongs to a link with another address or day, or to one that has ended. Use a new key."
            }
        }
    }
}

impl AppError {
    #[must_use]
    pub fn new(code: ErrorCode) -> Self {
        Self {
            code,
            status: None,
            message: None,
            until: None,
            retry_path: None,
            cause: None,
            is_permanent: false,
            is_excused: false,
            conflict: None,
        }
    }

    /// Shows the visitor this text instead of the usual one of the code.
    #[must_use]
    pub fn with_message(mut self, message: impl Into<Message>) -> Self {
        self.message = Some(message.into());
        self
    }

    /// Uses this HTTP status instead of the usual one of the code.
    #[must_use]
    pub fn with_status(mut self, status: u16) -> Self {
        self.status = Some(status);
        self
    }

    /// Offers *try again* at this path.
    #[must_use]
    pub fn with_retry_path(mut self, path: &'static str) -> Self {
        self.retry_path = Some(path);
        self
    }

    /// A refusal for a reason of the user's own.
    #[must_use]
    pub fn excused(message: impl Into<Message>) -> Self {
        Self { is_excused: true, ..Self::new(ErrorCode::Forbidden) }.with_message(message)
    }

    /// Adds the cause, for the log.
    #[must_use]
    pub fn with_cause(mut self, cause: impl std::fmt::Display) -> Self {
        self.cause = Some(cause.to_string());
        self
    }

    /// A failure that only a defect of the program or its environment can cause.
    #[must_use]
    pub fn internal(cause: impl std::fmt::Display) -> Self {
        Self::new(ErrorCode::Internal).with_cause(cause)
    }

    /// A request that cannot be understood.
    #[must_use]
    pub fn bad_input(message: impl Into<Message>) -> Self {
        Self::new(ErrorCode::BadInput).with_message(message)
    }

    /// What happened, for the visitor.
    #[must_use]
    pub fn user_message(&self) -> Message {
        self.message.clone().unwrap_or_else(|| text::error_message(self.code))
    }

    /// Translates the visitor's text.
    pub fn localize(mut self, texts: &Texts) -> Self {
        self.message = self.message.map(|message| message.localize(texts));
        self
    }

    /// What the visitor of this site can do about it.
    #[must_use]
    pub fn remedy(&self, site: Site) -> Message {
        if self.is_permanent && site != Site::SelfService {
            return text::PERMANENT_REMEDY.into();
        }
        text::error_remedy(self.code, site)
    }
}

impl std::fmt::Display for AppError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: {}", self.code, self.user_message())
    }
}

impl std::error::Error for AppError {}

impl From<ProposeError> for AppError {
    fn from(error: ProposeError) -> Self {
        let app_error = Self::new(error.code()).with_cause(&error);
        match error {
            ProposeError::Forbidden { voters } => {
                app_error.with_message(text::NOT_THIS_NODE.with("nodes", voters.join(", ")))
            }
            _ => app_error,
        }
    }
}

impl From<ReadError> for AppError {
    fn from(error: ReadError) -> Self {
        Self::new(error.code()).with_cause(error)
    }
}

impl From<VaultError> for AppError {
    fn from(error: VaultError) -> Self {
        let app_error = Self::new(ErrorCode::Internal).with_cause(error);
        match error {
            VaultError::NoKey => {
                app_error.with_status(SERVICE_UNAVAILABLE).with_message(text::NODE_HOLDS_NO_KEY)
            }
            VaultError::DoesNotOpen => app_error,
        }
    }
}

impl From<HashError> for AppError {
    fn from(error: HashError) -> Self {
        Self::internal(error)
    }
}

impl From<DirectoryError> for AppError {
    fn from(error: DirectoryError) -> Self {
        let code = error.ad_code.map(|code| format!(" (code {code:#x})")).unwrap_or_default();
        // Whatever its code, the refusal of a read is not about the user's password or account.
        let is_read = ["find ", "read ", "list ", "look ", "search "]
            .iter()
            .any(|verb| error.operation.starts_with(verb));
        let error_code = match error.reason {
            reason
                if is_read
                    && matches!(reason.code(), ErrorCode::PasswordPolicy | ErrorCode::WrongCredentials) =>
            {
                ErrorCode::DirectoryRefused
            }
            // It is a user that was not found, not a page.
            DirectoryErrorKind::NotFound => ErrorCode::DirectoryRefused,
            reason => reason.code(),
        };
        let is_permanent = matches!(
            error.reason,
            DirectoryErrorKind::AccountDisabled
                | DirectoryErrorKind::AccountExpired
                | DirectoryErrorKind::NeverDemanded
                | DirectoryErrorKind::CannotChange
                | DirectoryErrorKind::OldPasswordRequired
        );
        let message = (error.reason == DirectoryErrorKind::ReadOnly)
            .then(|| MessageKey("happened-directory-read-only").into());
        // The check of rights follows a denied reset, and sees the repair.
        let is_denied_reset =
            error.reason == DirectoryErrorKind::AccessDenied && error.operation == "reset password";
        let is_excused = !is_read
            && (is_permanent || is_denied_reset || error.reason == DirectoryErrorKind::AccountLocked);
        Self { message, is_permanent, is_excused, ..Self::new(error_code) }
            .with_cause(format!("{error}{code}"))
    }
}

impl From<HistoryError> for AppError {
    fn from(error: HistoryError) -> Self {
        Self::new(ErrorCode::HistoryUnavailable).with_cause(error)
    }
}

impl From<ExtensionError> for AppError {
    fn from(error: ExtensionError) -> Self {
        Self::new(error.code()).with_cause(error)
    }
}

impl From<Rejection> for AppError {
    fn from(rejection: Rejection) -> Self {
        let mut app_error = Self::new(rejection.code()).with_cause(&rejection);
        if let Rejection::Locked { until } = rejection {
            app_error.until = Some(until);
        }
        if rejection == Rejection::MethodOff {
            app_error = app_error.with_message(MessageKey("method-off"));
        }
        if rejection == Rejection::NoRealm {
            app_error = app_error.with_status(SERVICE_UNAVAILABLE);
        }
        app_error
    }
}

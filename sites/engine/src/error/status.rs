//! The HTTP status and the log line of each failure.

use super::AppError;
use passquorum_domain::types::error_code::ErrorCode;

impl AppError {
    #[must_use]
    pub fn http_status(&self) -> u16 {
        self.status.unwrap_or(match self.code {
            ErrorCode::NoQuorum
            | ErrorCode::NoVoter
            | ErrorCode::NoNode
            | ErrorCode::Busy
            | ErrorCode::OutboxFull
            | ErrorCode::RealmFull
            | ErrorCode::TestCopy
            | ErrorCode::RolledBack
            | ErrorCode::ClockSkew
            | ErrorCode::NoBreachList
            | ErrorCode::DirectoryUnreachable => 503,
            ErrorCode::UnknownOutcome => 504,
            ErrorCode::StaleRevision
            | ErrorCode::TicketUsed
            | ErrorCode::ForeignValue
            | ErrorCode::ProfileRewritten
            | ErrorCode::Membership
            | ErrorCode::LastVoter
            | ErrorCode::KeysChanged
            | ErrorCode::KeyInUse
            | ErrorCode::OfflineKeys
            | ErrorCode::TooManyKeys => 409,
            ErrorCode::InvalidConfig | ErrorCode::PasswordPolicy | ErrorCode::WrongCredentials => 422,
            ErrorCode::Locked | ErrorCode::TooManyRequests => 429,
            ErrorCode::ConditionFailed => 412,
            ErrorCode::NotFound => 404,
            ErrorCode::BadInput => 400,
            ErrorCode::TooLarge => 413,
            ErrorCode::Unauthenticated | ErrorCode::TokenInvalid => 401,
            ErrorCode::Forbidden | ErrorCode::NotThisNode | ErrorCode::Csrf | ErrorCode::NoProfile => 403,
            ErrorCode::SessionExpired => 410,
            ErrorCode::DirectoryRefused
            | ErrorCode::HistoryUnavailable
            | ErrorCode::CommandFailed
            | ErrorCode::ServiceFailed => 502,
            ErrorCode::Corrupt
            | ErrorCode::Diverged
            | ErrorCode::OldDisk
            | ErrorCode::Superseded
            | ErrorCode::DiskFailed
            | ErrorCode::FileDamaged
            | ErrorCode::FileKey
            | ErrorCode::FileVersion
            | ErrorCode::KeyExposed
            | ErrorCode::UpgradeNotReady
            | ErrorCode::UpgradeUnfinished
            | ErrorCode::ProgramTooOld
            | ErrorCode::ScriptFailed
            | ErrorCode::CommandNotAllowed
            | ErrorCode::Internal => 500,
        })
    }

    /// Writes the log line of a failed request. Call it once per request.
    pub fn log(&self, request: uuid::Uuid) {
        let cause = self.cause.as_deref().unwrap_or("");
        if self.http_status() >= 500 {
            tracing::warn!(%request, code = %self.code, cause, "request failed");
        } else {
            tracing::debug!(%request, code = %self.code, cause, "request refused");
        }
    }
}

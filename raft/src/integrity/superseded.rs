//! The message of a member whose realm was replaced.

use passquorum_domain::types::error_code::ErrorCode;

/// A newer epoch has stopped this member.
#[derive(Debug, Clone, Default, thiserror::Error)]
#[error(
    "{code}: {} {}{}",
    ErrorCode::Superseded.meaning(),
    .successor.as_ref().map(|node| format!("The realm was replaced by {node}. ")).unwrap_or_default(),
    ErrorCode::Superseded.remedy(),
    code = ErrorCode::Superseded
)]
pub struct SupersededError {
    /// The number and address of a node of that epoch. Marks of release 0.4.0 name none.
    pub(crate) successor: Option<String>,
}

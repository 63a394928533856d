//! Disabled and expired accounts get no task.

use crate::error::AppError;
use crate::locale::MessageKey;
use passquorum_domain::directory::AccountStatus;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::types::error_code::ErrorCode;

/// A workflow may enable a disabled account, but none moves its end.
pub(crate) fn is_closed_for(status: AccountStatus, activities: &[Activity]) -> bool {
    status.has_ended()
        || status.disabled && !activities.iter().any(|step| matches!(step, Activity::EnableAccount(_)))
}

pub(crate) fn closed_account_error(status: AccountStatus) -> AppError {
    let key = if status.has_ended() {
        MessageKey("done-still-expired")
    } else {
        MessageKey("task-account-disabled")
    };
    AppError::new(ErrorCode::Forbidden).with_message(key)
}

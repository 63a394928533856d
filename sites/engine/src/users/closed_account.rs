//! Disabled and expired accounts get no task, nor do those of which that is unknown.

use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use passquorum_domain::directory::{AccountStatus, UserRecord};
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::{Finding, FindingCode};
use passquorum_domain::types::time::Span;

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
    AppError::excused(key)
}

/// A failure is a finding for an hour, or until the account that it names can be read.
pub(crate) fn check_readable(ports: &Ports, account: &UserRecord) -> Result<(), AppError> {
    let ou = account.dn.parent().map(|ou| ou.to_string()).unwrap_or_default();
    let what =
        format!("The service account may not read userAccountControl or accountExpires of a user in {ou}.");
    let remedy = "Grant it the right to read both, or remove the entry that denies it. Then this user's next task ends the finding.";
    let finding = Finding::new(FindingCode::HiddenFlags, &what, remedy)
        .about(ou)
        .with_diagnostic(&format!("the user {}", account.account));
    if account.status.is_hidden {
        ports.consensus.board().raise_for(finding, Span::hours(1));
        return Err(AppError::new(ErrorCode::DirectoryRefused).with_cause(&what));
    }
    ports.consensus.board().withdraw(&finding);
    Ok(())
}

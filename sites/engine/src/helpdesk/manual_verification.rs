//! Verifies a caller on the operator's word, such as after a call back or a look at a badge. So a user who never registered, lost
//! every device or is locked can still be helped.
//!
//! Invariants: only where the policy allows it, and never for staff; the audit has the operator's reason before any task is done.

use super::approval_request;
use super::caller::VerificationMethod;
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::PersonStatus;
use super::verification::{mark_verified, nothing_to_verify};
use crate::audit::note;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::MessageKey;
use crate::visitor::FormData;
use passquorum_domain::types::error_code::ErrorCode;

/// The field with the reason.
pub(super) const REASON_FIELD: &str = "reason";
/// The bounds of a reason, in characters.
pub const MIN_REASON_LEN: usize = 5;
pub const MAX_REASON_LEN: usize = 300;

pub(super) async fn verify(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    input: &str,
) -> HelpdeskOutcome {
    if user.caller.allows_tasks() {
        return Err(nothing_to_verify());
    }
    if !user.offers_manual_verification() {
        let message =
            if user.is_privileged() { user.privileged_refusal() } else { MessageKey("policy-forbids") };
        return Err(AppError::new(ErrorCode::Forbidden).with_message(message));
    }
    let Some(reason) = parse_reason(input) else {
        let mut problems = FieldErrors::default();
        problems.add(
            REASON_FIELD,
            MessageKey("reason-length").with("least", MIN_REASON_LEN).with("most", MAX_REASON_LEN),
        );
        return Ok((user, TaskReport::rejected(ErrorCode::BadInput, problems)));
    };
    if user.needs_approval() {
        return Box::pin(approval_request::request(context, form, user, reason)).await;
    }
    mark_verified(context, form, user, VerificationMethod::Another, Some(&reason)).await
}

/// The reason on one line, if its length is within the bounds.
pub fn parse_reason(input: &str) -> Option<String> {
    note::parse_line(input, MIN_REASON_LEN..=MAX_REASON_LEN)
}

//! Verifies a caller on the operator's word, such as after a call back or a look at a badge. So a user who never registered, lost
//! every device or is locked can still be helped.
//!
//! Invariants: only where the policy allows it, and never for staff; the audit has the operator's reason before any task is done.

use super::caller::VerificationMethod;
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::PersonStatus;
use super::verification::{nothing_to_verify, verified};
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
    typed: &str,
) -> HelpdeskOutcome {
    if user.caller.may_be_helped() {
        return Err(nothing_to_verify());
    }
    if !user.offers_another_way() {
        let why = if user.is_privileged() { user.privileged_refusal() } else { MessageKey("policy-forbids") };
        return Err(AppError::new(ErrorCode::Forbidden).saying(why));
    }
    let Some(reason) = reason(typed) else {
        let mut problems = FieldErrors::default();
        problems.add(
            REASON_FIELD,
            MessageKey("reason-length").with("least", MIN_REASON_LEN).with("most", MAX_REASON_LEN),
        );
        return Ok((user, TaskReport::wrong(ErrorCode::BadInput, problems)));
    };
    verified(context, form, user, VerificationMethod::Another, Some(&reason)).await
}

/// The reason on one line, if its length is within the bounds.
pub fn reason(typed: &str) -> Option<String> {
    let words = typed.split(|letter: char| letter.is_whitespace() || letter.is_control());
    let reason = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    (MIN_REASON_LEN..=MAX_REASON_LEN).contains(&reason.chars().count()).then_some(reason)
}

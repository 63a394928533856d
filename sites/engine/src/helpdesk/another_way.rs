//! Verifies a caller on the operator's word, such as after a call back or a look at a badge. So a user who never registered, lost
//! every device or is locked can still be helped.
//!
//! Invariants: only where the policy allows it, and never for staff; the audit has the operator's reason before any task is done.

use super::caller::VerificationMethod;
use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport};
use super::person_status::PersonStatus;
use super::verification::{nothing_to_verify, verified};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::Key;
use crate::visitor::Form;
use passquorum_domain::types::error_code::ErrorCode;

/// The field with the reason.
pub(super) const REASON: &str = "reason";
/// The bounds of a reason, in characters.
pub const SHORTEST: usize = 5;
pub const LONGEST: usize = 300;

pub(super) async fn verify(
    context: &OperatorContext,
    form: &Form,
    user: PersonStatus,
    typed: &str,
) -> HelpdeskOutcome {
    if user.caller.may_be_helped() {
        return Err(nothing_to_verify());
    }
    if !user.offers_another_way() {
        let why = if user.is_privileged() { user.privileged_refusal() } else { Key("policy-forbids") };
        return Err(Failure::new(ErrorCode::Forbidden).saying(why));
    }
    let Some(reason) = reason(typed) else {
        let mut problems = Problems::default();
        problems.add(REASON, Key("reason-length").with("least", SHORTEST).with("most", LONGEST));
        return Ok((user, TaskReport::wrong(ErrorCode::BadInput, problems)));
    };
    verified(context, form, user, VerificationMethod::Another, Some(&reason)).await
}

/// The reason on one line, if its length is within the bounds.
pub fn reason(typed: &str) -> Option<String> {
    let words = typed.split(|letter: char| letter.is_whitespace() || letter.is_control());
    let reason = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    (SHORTEST..=LONGEST).contains(&reason.chars().count()).then_some(reason)
}

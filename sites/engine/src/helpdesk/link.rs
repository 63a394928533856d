//! An operator sends a new employee the link for their first password. The operator never sees it.

use super::person_status::PersonStatus;
use super::tasks::TaskSubmission;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password::sending::{self, LinkOptions, LinkSender, RECIPIENT_FIELD, VALID_FROM_FIELD};
use crate::locale::{Message, MessageKey};
use crate::visitor::FormData;
use passquorum_domain::types::time::Timestamp;

/// An approval gives what the form leaves out.
pub(super) fn parse_options(
    form: &FormData,
    user: &PersonStatus,
    now: Timestamp,
    problems: &mut FieldErrors,
) -> Option<LinkOptions> {
    let terms = user.approved_terms();
    let to = form.text(RECIPIENT_FIELD).or_else(|| terms?.to.as_deref()).unwrap_or("");
    let approved_day = terms.and_then(|terms| terms.valid_from).map(|day| day.to_string());
    let day = form.text(VALID_FROM_FIELD).or(approved_day.as_deref());
    let options = LinkOptions::parse(&user.config, &user.policy.first_password, to, day, None, problems)?;
    // The task itself says why an account is not new.
    let Some(new_until) = user.new_until else { return Some(options) };
    match options.start(&user.config, new_until, now) {
        Ok(_) => Some(options),
        Err(message) => {
            problems.add(VALID_FROM_FIELD, message);
            None
        }
    }
}

pub(super) async fn send(submission: &TaskSubmission<'_>, options: LinkOptions) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = submission;
    let sender = LinkSender {
        actor: context.staff.actor(),
        request: submission.request_id()?,
        note: context.audit_note(user),
        basis: Some(user.basis.clone()),
    };
    let sent = sending::send_link(&context.app, sender, &user.record.user, options).await?;
    Ok(MessageKey("link-sent")
        .with("to", sent.to)
        .with("from", sent.valid_from)
        .with("until", sent.valid_until))
}

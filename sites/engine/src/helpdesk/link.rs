//! An operator sends a new employee the link for their first password. The operator never sees it.

use super::person_status::PersonStatus;
use super::tasks::TaskSubmission;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password::sending::{self, LinkOptions, LinkSender, RECIPIENT_FIELD, VALID_FROM_FIELD};
use crate::locale::{Message, MessageKey};
use crate::visitor::FormData;

pub(super) fn parse_options(
    form: &FormData,
    user: &PersonStatus,
    problems: &mut FieldErrors,
) -> Option<LinkOptions> {
    let to = form.text(RECIPIENT_FIELD).unwrap_or("");
    LinkOptions::parse(
        &user.config,
        &user.policy.first_password,
        to,
        form.text(VALID_FROM_FIELD),
        None,
        problems,
    )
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

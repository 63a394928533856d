//! *Remove method*: removes credentials of a user, such as the app on a lost phone. A repeated form finds them gone.

use super::person_status::PersonStatus;
use super::tasks::{TaskDescriptor, TaskSubmission};
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::methods::credential_changes;
use crate::methods::credential_emails::CredentialOwner;
use crate::methods::credentials::CredentialSummary;
use crate::profiles::disputed_profile::DisputedProfile;
use crate::visitor::FormData;
use passquorum_domain::email::EmailTemplate;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::ids::CredentialId;

impl PersonStatus {
    pub fn is_last_credential(&self, credential: &CredentialSummary) -> bool {
        credential.is_last_usable(&self.credentials)
    }
}

/// The credential that the form names. A workflow names none for a user who has none.
pub(super) fn parse_credential_ids(
    form: &FormData,
    user: &PersonStatus,
) -> Result<Vec<CredentialId>, AppError> {
    match form.text("credential").and_then(|id| id.parse::<CredentialId>().ok()) {
        None if !user.credentials.is_empty() => Err(AppError::bad_input(MessageKey("lost-method-choose"))),
        id => Ok(id.into_iter().collect()),
    }
}

pub(super) async fn remove_disputed(submission: &TaskSubmission<'_>) -> Result<Message, AppError> {
    let ids: Vec<_> = submission.user.disputed_credentials().map(|credential| credential.id).collect();
    let message = remove(submission, &ids).await?;
    let disputed = submission.user.disputed_profile();
    if disputed.is_empty() {
        return Ok(message);
    }
    remove_from_profile(submission, disputed).await?;
    Ok(MessageKey("objection-removed").into())
}

async fn remove_from_profile(
    submission: &TaskSubmission<'_>,
    disputed: DisputedProfile,
) -> Result<(), AppError> {
    let ports = &submission.context.app.ports;
    let removal =
        disputed.prepare_removal(ports, submission.context.permit()?, submission.user.record.user.clone());
    let Some(work) = removal.await? else { return Ok(()) };
    let (kind, template) = if disputed.has_answers {
        (TicketKind::EnforceUpdate, EmailTemplate::ProfileChanged)
    } else {
        (TicketKind::WritePrivateAddress, EmailTemplate::PrivateAddressChanged)
    };
    let descriptor = TaskDescriptor { kind, task: "Helpdesk: remove disputed methods", template };

    submission.run_ticketed(descriptor, work).await?.into_result()?;
    disputed.end_suspension(ports, &submission.context.staff.actor(), submission.user.subject).await;
    Ok(())
}

pub(super) async fn remove(
    submission: &TaskSubmission<'_>,
    ids: &[CredentialId],
) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = submission;
    let owner = CredentialOwner {
        user: &user.record.user,
        subject: user.subject,
        policy: Some(&user.policy),
        language: None,
    };
    let ports = &context.app.ports;
    let note = context.audit_note(user);
    let mut permit = context.permit()?;
    permit.methods.clone_from(&user.basis.user.methods);
    let mut removed = Vec::new();
    for credential in user.credentials.iter().filter(|credential| ids.contains(&credential.id)) {
        if credential_changes::remove_and_notify(ports, &permit, &owner, credential, &note).await? {
            removed.push(credential);
        }
    }
    Ok(Message::from(match removed.as_slice() {
        [] => MessageKey("lost-method-gone"),
        [credential] if user.is_last_credential(credential) => MessageKey("lost-method-removed-last"),
        [_] => MessageKey("lost-method-removed"),
        _ => MessageKey("objection-removed"),
    }))
}

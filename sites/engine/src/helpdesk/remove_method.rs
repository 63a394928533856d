//! *Remove method*: removes one credential of a user, such as the app on a lost phone. A repeated form finds it gone.

use super::person_status::PersonStatus;
use super::tasks::TaskSubmission;
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::methods::credential_changes;
use crate::methods::credential_emails::CredentialOwner;
use crate::methods::credentials::CredentialSummary;
use crate::visitor::FormData;
use passquorum_domain::types::ids::CredentialId;

impl PersonStatus {
    pub fn is_last_credential(&self, credential: &CredentialSummary) -> bool {
        credential.is_last_usable(&self.credentials)
    }
}

/// The credential that the form names. A workflow names none for a user who has none.
pub(super) fn parse_credential_id(
    form: &FormData,
    user: &PersonStatus,
) -> Result<Option<CredentialId>, AppError> {
    match form.text("credential").and_then(|id| id.parse().ok()) {
        None if !user.credentials.is_empty() => Err(AppError::bad_input(MessageKey("lost-method-choose"))),
        id => Ok(id),
    }
}

pub(super) async fn remove(
    submission: &TaskSubmission<'_>,
    id: Option<CredentialId>,
) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = submission;
    let not_found = MessageKey("lost-method-gone");
    let Some(credential) = user.credentials.iter().find(|credential| Some(credential.id) == id) else {
        return Ok(not_found.into());
    };
    let owner = CredentialOwner {
        user: &user.record.user,
        subject: user.subject,
        policy: Some(&user.policy),
        language: None,
    };
    let ports = &context.app.ports;
    let note = context.audit_note(user);
    let is_removed =
        credential_changes::remove_and_notify(ports, &context.permit()?, &owner, credential, &note).await?;
    let removed = if user.is_last_credential(credential) {
        MessageKey("lost-method-removed-last")
    } else {
        MessageKey("lost-method-removed")
    };
    Ok(if is_removed { removed } else { not_found }.into())
}

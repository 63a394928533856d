//! *Remove method*: removes credentials of a user, such as the app on a lost phone. A repeated form finds them gone.

use super::outcome::after_effect;
use super::person_status::PersonStatus;
use super::tasks::{TaskDescriptor, TaskSubmission};
use crate::approvals::MethodSelection;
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

/// Each value is the id of a credential, `profile` for the suspended parts of the profile, or `disputed` for all that is suspended.
pub(super) const FIELD: &str = "credential";

impl PersonStatus {
    /// A suspended method counts, since it works again once the objection is cleared.
    pub fn is_last_credential(&self, credential: &CredentialSummary) -> bool {
        credential.is_last_usable(&self.credentials)
            && self.disputed_credentials().all(|other| other.id == credential.id)
    }
}

/// The methods that the form names, or else those of the approval.
pub(super) fn parse_selection(form: &FormData, user: &PersonStatus) -> MethodSelection {
    if form.text(FIELD).is_none() {
        return user.approved_terms().map(|terms| terms.methods.clone()).unwrap_or_default();
    }
    let mut selection = MethodSelection::default();
    for (_, value) in form.iter().filter(|(name, _)| *name == FIELD) {
        selection.credentials.extend(value.parse::<CredentialId>());
        selection.credentials.extend(
            user.disputed_credentials().filter(|_| value == "disputed").map(|credential| credential.id),
        );
        selection.disputed_profile |=
            ["disputed", "profile"].contains(&value) && !user.disputed_profile().is_empty();
    }
    selection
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
    methods: &MethodSelection,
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
    let explain = |error, removed: &[_]| if removed.is_empty() { error } else { after_effect(error) };
    let mut removed = Vec::new();
    for credential in
        user.credentials.iter().filter(|credential| methods.credentials.contains(&credential.id))
    {
        let removal = credential_changes::remove_and_notify(ports, &permit, &owner, credential, &note).await;
        if removal.map_err(|error| explain(error, &removed))? {
            removed.push(credential);
        }
    }
    let disputed = user.disputed_profile();
    if methods.disputed_profile && !disputed.is_empty() {
        remove_from_profile(submission, disputed).await.map_err(|error| explain(error, &removed))?;
        return Ok(MessageKey("objection-removed").into());
    }
    Ok(Message::from(match removed.as_slice() {
        [] => MessageKey("lost-method-gone"),
        [credential] if user.is_last_credential(credential) => MessageKey("lost-method-removed-last"),
        [_] => MessageKey("lost-method-removed"),
        _ => MessageKey("objection-removed"),
    }))
}

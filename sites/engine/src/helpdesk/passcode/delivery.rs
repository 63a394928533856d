//! Emails a passcode to an address that the user's password alone cannot change.

use crate::error::AppError;
use crate::helpdesk::person_status::PersonStatus;
use crate::locale::MessageKey;
use crate::methods::passcodes;
use crate::notify::{self, EmailDraft};
use crate::ports::Ports;
use crate::profiles::profile_store;
use crate::users::private_address::PrivateAddress;
use crate::users::read_back;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::email::{EmailAddress, EmailParameter, EmailSettings, EmailTemplate};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::time::Span;

/// Prefers the private address: a user who has forgotten their password can seldom read email at work.
pub(super) async fn find_address(ports: &Ports, user: &PersonStatus) -> Result<EmailAddress, AppError> {
    email_settings(user)?;
    let user_ref = &user.record.user;
    let directory = ports.directories.open(user_ref.connection).await?;
    let stored = profile_store::read(ports, &*directory, user_ref).await?;
    if !ports.consensus.local_state().is_suspended(user.subject, &MethodId::PrivateAddress)
        && let Some(PrivateAddress { address, is_guarded: true }) =
            PrivateAddress::find(ports, user.subject, &stored)
    {
        return Ok(address);
    }
    // Other directories show a user's rights only to that user.
    let is_read_only = read_back::is_in_microsoft_directory(&user.config, user_ref)
        && !directory.may_write_own_attribute(user_ref, None, "mail").await?;
    notify::notice_addresses(ports, &user.record, None).pop().filter(|_| is_read_only).ok_or_else(|| {
        AppError {
            is_permanent: true,
            ..AppError::new(ErrorCode::Forbidden).with_message(MessageKey("passcode-no-address"))
        }
    })
}

pub(super) fn compose(
    ports: &Ports,
    user: &PersonStatus,
    to: EmailAddress,
    passcode: &PasscodeText,
    lifetime: Span,
) -> Result<SealedEmail, AppError> {
    let now = ports.now();
    let from = passcodes::delay(ports, &user.policy).map_or(now, |delay| now.plus(delay));
    let shown_from = if from > now { passcodes::round_up_start(from) } else { from };
    let values = notify::user_parameters(ports, &user.record, "")
        .with(EmailParameter::Code, &passcode.format_grouped())
        .with_time(EmailParameter::ValidFrom, shown_from)
        .with_time(EmailParameter::Expires, from.plus(lifetime));
    let values = notify::objection_link::add(
        ports,
        Some(&user.policy),
        &user.record.user,
        &user.basis.user.methods,
        values,
    );
    let draft = EmailDraft {
        template: EmailTemplate::PasscodeDelivery,
        policy: Some(user.policy.id),
        language: None,
        values: &values,
    };
    let id = EmailId(random_uuid(&*ports.entropy));
    Ok(SealedEmail { id, content: notify::seal_email_with_id(id, ports, email_settings(user)?, to, draft)? })
}

fn email_settings(user: &PersonStatus) -> Result<&EmailSettings, AppError> {
    let settings = user.config.general.email.as_deref();
    settings
        .ok_or_else(|| AppError::new(ErrorCode::Forbidden).with_message(MessageKey("link-no-mail-server")))
}

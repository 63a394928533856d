//! Adds and removes credentials. Each change takes a permit of the guard.

use super::credential_emails::CredentialOwner;
use super::credentials::CredentialSummary;
use super::guard::ChangePermit;
use super::{IdentityClaim, MethodOutcome, credential_emails};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use crate::users::{credential_content, identity};
use passquorum_domain::authentication::credential::{Credential, CredentialChange, CredentialKind};
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::email::{EmailAddress, EmailTemplate};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::RequestId;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use serde::Serialize;

/// A credential that a dialogue has checked.
pub(super) struct VerifiedCredential<T> {
    pub(super) kind: CredentialKind,
    pub(super) name: String,
    pub(super) secret: T,
    pub(super) counter: u64,
    pub(super) drift: i8,
    pub(super) codes: Vec<KeyedHash>,
}

impl<T> VerifiedCredential<T> {
    pub(super) fn new(kind: CredentialKind, name: String, secret: T) -> Self {
        Self { kind, name, secret, counter: 0, drift: 0, codes: Vec::new() }
    }
}

/// Registers a credential for the claim's user. A repeated form changes nothing.
pub(super) async fn add<T: Serialize>(
    claim: &IdentityClaim<'_>,
    permit: &ChangePermit,
    verified: VerifiedCredential<T>,
) -> Result<MethodOutcome, AppError> {
    let VerifiedCredential { kind, name, secret, counter, drift, codes } = verified;
    let ports = &claim.app.ports;
    let subject = claim.subject;
    let id = claim.new_credential_id()?;
    let content = credential_content::seal(&*ports.vault, subject, id, name, secret)?;
    let credential = Credential {
        id,
        kind,
        content,
        added: ports.now(),
        last_used: None,
        counter,
        drift,
        codes: codes.into(),
    };
    let user = claim.user.ok_or_else(|| AppError::new(ErrorCode::SessionExpired))?;
    identity::reserve_key(ports, claim.config, user, subject).await?;
    let policy = claim.claimant.policy.and_then(|policy| claim.config.policy(policy));
    let owner = CredentialOwner { user, subject, policy, language: Some(claim.texts.language()) };
    let task = format!("Add method: {kind}");
    let mut emails =
        credential_emails::compose(ports, permit, &owner, id, kind, EmailTemplate::MethodAdded, &task)
            .await?;
    emails.extend_from_slice(&permit.alerts);
    let update = CredentialUpdate { subject, change: CredentialChange::Add(credential), mails: emails };
    match commit(ports, permit, claim.command_id("add", &[])?, update, &claim.note).await {
        Err(error) if error.code == ErrorCode::TooLarge => {
            return Ok(MethodOutcome::rejected("", MessageKey("credentials-full")));
        }
        other => other?,
    }
    let guessable = match kind {
        CredentialKind::App => GuessableMethod::App,
        CredentialKind::Phone => GuessableMethod::Provider,
        CredentialKind::PrivateAddress => GuessableMethod::EmailCode,
        CredentialKind::Passkey | CredentialKind::RecoveryCodes => return Ok(MethodOutcome::Done(Some(id))),
    };
    claim.claimant.remember_browser(ports, claim.config, &[guessable]).await;
    Ok(MethodOutcome::Done(Some(id)))
}

/// Registers an address that the user has confirmed.
pub(crate) async fn add_private_address(
    claim: &IdentityClaim<'_>,
    permit: &ChangePermit,
    address: &EmailAddress,
    is_guarded: bool,
) -> Result<(), AppError> {
    let verified = VerifiedCredential::new(CredentialKind::PrivateAddress, address.masked(), address);
    let counter = if is_guarded { 0 } else { Credential::UNGUARDED };
    add(claim, permit, VerifiedCredential { counter, ..verified }).await.map(drop)
}

/// Removes a credential and queues these emails. Returns false if it is gone already.
pub async fn remove(
    ports: &Ports,
    permit: &ChangePermit,
    subject: KeyedHash,
    id: CredentialId,
    emails: Vec<SealedEmail>,
    note: &str,
) -> Result<bool, AppError> {
    let request = RequestId::internal(ports.now(), random_uuid(&*ports.entropy));
    let update = CredentialUpdate { subject, change: CredentialChange::Remove(id), mails: emails };
    match commit(ports, permit, request, update, note).await {
        Ok(()) => Ok(true),
        Err(error) if error.code == ErrorCode::NotFound => Ok(false),
        Err(error) => Err(error),
    }
}

struct CredentialUpdate {
    subject: KeyedHash,
    change: CredentialChange,
    mails: Vec<SealedEmail>,
}

async fn commit(
    ports: &Ports,
    permit: &ChangePermit,
    request: RequestId,
    update: CredentialUpdate,
    note: &str,
) -> Result<(), AppError> {
    let CredentialUpdate { subject, change, mails: emails } = update;
    let action = Action::ChangeCredential { subject, by: permit.run(), change, emails };
    ports
        .commit_with_id(request, permit.actor().clone(), action, Some(ports.seal_detail(note)?))
        .await
        .map(drop)
}

/// Removes a credential and reports it. Returns false if it is gone already.
pub async fn remove_and_notify(
    ports: &Ports,
    permit: &ChangePermit,
    owner: &CredentialOwner<'_>,
    &CredentialSummary { id, kind, .. }: &CredentialSummary,
    note: &str,
) -> Result<bool, AppError> {
    let task = match permit.actor() {
        Actor::User(_) => format!("Remove method: {kind}"),
        Actor::Helpdesk(_) => format!("Helpdesk: remove method: {kind}"),
        _ => format!("Administrator: remove method: {kind}"),
    };
    let emails =
        credential_emails::compose(ports, permit, owner, id, kind, EmailTemplate::MethodRemoved, &task)
            .await?;
    remove(ports, permit, owner.subject, id, emails, note).await
}

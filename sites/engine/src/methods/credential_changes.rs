//! Adds and removes credentials. Each change takes a permit of the guard.

use super::credentials::{self, CredentialSummary};
use super::guard::ChangePermit;
use super::method_mails::Owner;
use super::{Claim, MethodOutcome, method_mails, passcodes};
use crate::failure::Failure;
use crate::locale::Key;
use crate::ports::Ports;
use crate::users::identity;
use passquorum_domain::authentication::credential::{Credential, CredentialChange, CredentialKind};
use passquorum_domain::authentication::mail_code::SealedMail;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::mail::MailTemplate;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::RequestId;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use serde::Serialize;

/// A credential that a dialogue has checked.
pub(super) struct New<T> {
    pub(super) kind: CredentialKind,
    pub(super) name: String,
    pub(super) secret: T,
    pub(super) counter: u64,
    pub(super) drift: i8,
    pub(super) codes: Vec<KeyedHash>,
}

impl<T> New<T> {
    pub(super) fn of(kind: CredentialKind, name: String, secret: T) -> Self {
        Self { kind, name, secret, counter: 0, drift: 0, codes: Vec::new() }
    }
}

/// Registers a credential for the claim's user. A repeated form changes nothing.
pub(super) async fn add<T: Serialize>(
    claim: &Claim<'_>,
    permit: &ChangePermit,
    new: New<T>,
) -> Result<MethodOutcome, Failure> {
    let New { kind, name, secret, counter, drift, codes } = new;
    let ports = &claim.app.ports;
    let subject = claim.subject;
    let id = claim.new_credential()?;
    let content = credentials::seal(&*ports.vault, subject, id, name, secret)?;
    let credential =
        Credential { id, kind, content, added: ports.now(), last_used: None, counter, drift, codes };
    let user = claim.user.ok_or_else(|| Failure::new(ErrorCode::SessionExpired))?;
    identity::reserve_key(ports, claim.config, user, subject).await?;
    let policy = claim.claimant.policy.and_then(|policy| claim.config.policy(policy));
    let owner = Owner { user, subject, policy, language: Some(claim.texts.language()) };
    let task = format!("Add method: {kind}");
    let mails = method_mails::write(ports, &owner, id, kind, MailTemplate::MethodAdded, &task).await?;
    let update = CredentialUpdate { subject, change: CredentialChange::Add(credential), mails };
    match commit(ports, permit, claim.command("add", &[])?, update, &claim.note).await {
        Err(failure) if failure.code == ErrorCode::TooLarge => {
            return Ok(MethodOutcome::wrong("", Key("credentials-full")));
        }
        other => other?,
    }
    let guessable = match kind {
        CredentialKind::App => GuessableMethod::App,
        CredentialKind::Phone => GuessableMethod::Provider,
        CredentialKind::Passkey | CredentialKind::RecoveryCodes => return Ok(MethodOutcome::Done),
    };
    claim.claimant.remember_browser(ports, claim.config, &[guessable]).await;
    Ok(MethodOutcome::Done)
}

/// Removes a credential and queues these mails. Returns false if it is gone already.
pub async fn remove(
    ports: &Ports,
    permit: &ChangePermit,
    subject: KeyedHash,
    id: CredentialId,
    mails: Vec<SealedMail>,
    note: &str,
) -> Result<bool, Failure> {
    let request = RequestId::internal(ports.now(), fresh_uuid(&*ports.entropy));
    let update = CredentialUpdate { subject, change: CredentialChange::Remove(id), mails };
    match commit(ports, permit, request, update, note).await {
        Ok(()) => {
            passcodes::end_unrevoked(ports, permit.actor(), subject).await;
            Ok(true)
        }
        Err(failure) if failure.code == ErrorCode::NotFound => Ok(false),
        Err(failure) => Err(failure),
    }
}

struct CredentialUpdate {
    subject: KeyedHash,
    change: CredentialChange,
    mails: Vec<SealedMail>,
}

async fn commit(
    ports: &Ports,
    permit: &ChangePermit,
    request: RequestId,
    update: CredentialUpdate,
    note: &str,
) -> Result<(), Failure> {
    let CredentialUpdate { subject, change, mails } = update;
    let (action, left) = match change {
        change if ports.is_at(FeatureLevel::EIGHTH) => {
            (Action::ChangeCredential { subject, by: permit.run(), change, mails }, Vec::new())
        }
        CredentialChange::Add(credential) => (Action::AddCredential { subject, credential }, mails),
        CredentialChange::Remove(id) => (Action::RemoveCredential { subject, id }, mails),
    };
    ports.commit_as(request, permit.actor().clone(), action, Some(ports.seal_detail(note)?)).await?;
    method_mails::queue(ports, permit.actor(), subject, left).await;
    Ok(())
}

/// Removes a credential and reports it. Returns false if it is gone already.
pub async fn remove_and_notify(
    ports: &Ports,
    permit: &ChangePermit,
    owner: &Owner<'_>,
    &CredentialSummary { id, kind, .. }: &CredentialSummary,
    note: &str,
) -> Result<bool, Failure> {
    let task = match permit.actor() {
        Actor::User(_) => format!("Remove method: {kind}"),
        Actor::Helpdesk(_) => format!("Helpdesk: remove method: {kind}"),
        _ => format!("Administrator: remove method: {kind}"),
    };
    let mails = method_mails::write(ports, owner, id, kind, MailTemplate::MethodRemoved, &task).await?;
    remove(ports, permit, owner.subject, id, mails, note).await
}

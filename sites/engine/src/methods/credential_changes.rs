//! Adds and removes credentials. Each change takes a permit of the guard.

use super::credentials::{Content, CredentialSummary};
use super::guard::ChangePermit;
use super::method_mails::{Change, Owner, queue_mails};
use super::{Claim, MethodOutcome, method_mails, passcodes};
use crate::failure::Failure;
use crate::locale::Key;
use crate::ports::Ports;
use passquorum_domain::authentication::credential::{Credential, CredentialChange, CredentialKind};
use passquorum_domain::mail::MailTemplate;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::sealed::Purpose;
use serde::Serialize;
use zeroize::Zeroizing;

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
    let (ports, subject, id) = (&claim.app.ports, claim.subject, claim.new_credential()?);
    let clear = Zeroizing::new(serde_json::to_vec(&Content { name, secret }).map_err(Failure::internal)?);
    let content = ports.vault.seal(Purpose::Credential, &Credential::context(subject, id), &clear)?;
    let credential =
        Credential { id, kind, content, added: ports.now(), last_used: None, counter, drift, codes };
    let action = action(ports, permit, subject, CredentialChange::Add(credential));
    let detail = Some(ports.seal_detail(&claim.note)?);
    match ports.commit_as(claim.command("add", &[])?, permit.actor().clone(), action, detail).await {
        Ok(_) => {
            method_mails::added(claim, id, kind).await;
            Ok(MethodOutcome::Done)
        }
        Err(failure) if failure.code == ErrorCode::TooLarge => {
            Ok(MethodOutcome::wrong("", Key("credentials-full")))
        }
        Err(failure) => Err(failure),
    }
}

/// Removes a credential. Returns false if it is gone already.
pub async fn remove(
    ports: &Ports,
    permit: &ChangePermit,
    (subject, id): (KeyedHash, CredentialId),
    note: &str,
) -> Result<bool, Failure> {
    let action = action(ports, permit, subject, CredentialChange::Remove(id));
    match ports.commit_with(permit.actor().clone(), action, Some(ports.seal_detail(note)?)).await {
        Ok(_) => {
            passcodes::end_unrevoked(ports, permit.actor(), subject).await;
            Ok(true)
        }
        Err(failure) if failure.code == ErrorCode::NotFound => Ok(false),
        Err(failure) => Err(failure),
    }
}

fn action(ports: &Ports, permit: &ChangePermit, subject: KeyedHash, change: CredentialChange) -> Action {
    match (permit.run().filter(|_| ports.is_at(FeatureLevel::EIGHTH)), change) {
        (Some(by), change) => Action::ChangeCredential { subject, by, change },
        (None, CredentialChange::Add(credential)) => Action::AddCredential { subject, credential },
        (None, CredentialChange::Remove(id)) => Action::RemoveCredential { subject, id },
    }
}

/// Removes a credential and reports it. Returns false if it is gone already.
pub async fn remove_and_notify(
    ports: &Ports,
    permit: &ChangePermit,
    owner: &Owner<'_>,
    &CredentialSummary { id, kind, .. }: &CredentialSummary,
    note: &str,
) -> Result<bool, Failure> {
    let is_removed = remove(ports, permit, (owner.subject, id), note).await?;
    if is_removed {
        let actor = permit.actor().clone();
        let task = match actor {
            Actor::User(_) => format!("Remove method: {kind}"),
            Actor::Helpdesk(_) => format!("Helpdesk: remove method: {kind}"),
            _ => format!("Administrator: remove method: {kind}"),
        };
        queue_mails(&Change { ports, owner, actor, id, kind }, MailTemplate::MethodRemoved, &task).await;
    }
    Ok(is_removed)
}

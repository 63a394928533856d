//! The sealed content of a credential. It is JSON: a name and a secret.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::authentication::credential::Credential;
use passquorum_domain::ports::Vault;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

#[derive(Serialize, Deserialize)]
pub(crate) struct CredentialPayload<T> {
    pub(crate) name: String,
    pub(crate) secret: T,
}

/// The content of a new credential, from its name and its secret.
pub fn seal<T: Serialize>(
    vault: &dyn Vault,
    subject: KeyedHash,
    id: CredentialId,
    name: String,
    secret: T,
) -> Result<Sealed, AppError> {
    let plaintext =
        Zeroizing::new(serde_json::to_vec(&CredentialPayload { name, secret }).map_err(AppError::internal)?);
    Ok(vault.seal(KeyPurpose::Credential, &Credential::context(subject, id), &plaintext)?)
}

pub(crate) fn open<T: DeserializeOwned>(
    ports: &Ports,
    subject: KeyedHash,
    credential: &Credential,
) -> Option<CredentialPayload<T>> {
    open_content(ports, subject, credential.id, &credential.content)
}

pub(crate) fn open_content<T: DeserializeOwned>(
    ports: &Ports,
    subject: KeyedHash,
    id: CredentialId,
    content: &Sealed,
) -> Option<CredentialPayload<T>> {
    let plaintext = ports.vault.open(KeyPurpose::Credential, &Credential::context(subject, id), content);
    let plaintext = plaintext.inspect_err(|error| tracing::warn!(%error, %id, "cannot open a credential"));
    serde_json::from_slice(&plaintext.ok()?).ok()
}

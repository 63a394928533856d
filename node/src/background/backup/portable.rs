//! A configuration for another realm: the form that the API accepts, with the passwords of the access accounts in
//! clear.

use passquorum_domain::config::written::write_config;
use passquorum_domain::config::{DirectoryEndpoint, RealmConfig};
use passquorum_domain::ports::{BackupError, Vault};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::KeyPurpose;
use serde::Serialize;
use std::collections::BTreeMap;
use zeroize::Zeroizing;

#[derive(Serialize)]
struct PortableExport<'a> {
    config: serde_json::Value,
    passwords: BTreeMap<ConnectionId, &'a str>,
}

/// Returns the JSON, which the caller must seal at once.
///
/// # Errors
/// A password cannot be decrypted.
pub(super) fn export_with_secrets(
    config: &RealmConfig,
    vault: &dyn Vault,
) -> Result<Zeroizing<Vec<u8>>, BackupError> {
    let mut opened: Vec<(ConnectionId, Zeroizing<Vec<u8>>)> = Vec::new();
    for connection in &config.connections {
        if let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint {
            let context = connection.id.0.as_bytes();
            opened.push((
                connection.id,
                vault.open(KeyPurpose::ServiceAccount, context, &ldaps.bind_password)?,
            ));
        }
    }
    let mut passwords = BTreeMap::new();
    for (id, password) in &opened {
        let text = std::str::from_utf8(password);
        let text = text.map_err(|_| BackupError::Interrupted("a password is not text".to_owned()))?;
        passwords.insert(*id, text);
    }
    let mut json = Zeroizing::new(Vec::with_capacity(64 << 10));
    serde_json::to_writer(&mut *json, &PortableExport { config: write_config(config), passwords })
        .map_err(|error| BackupError::Interrupted(error.to_string()))?;
    Ok(json)
}

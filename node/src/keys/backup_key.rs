//! The private key for scheduled backups, which a node keeps in `keys/` until an operator confirms a copy. Without the host's
//! secret, the file is the same as one of `backup keygen`.

use super::keyring::WrapKey;
use super::node_keys::{KeyFolder, KeysError};
use super::sealed_file::{Recipient, RecipientSecret, key_text};
use crate::host::secret_file::{self, SecretFileError};
use passquorum_domain::ports::Entropy;

pub(crate) fn load(folder: &KeyFolder) -> Result<Option<WrapKey>, KeysError> {
    let Some(content) = folder.read_backup_key()? else { return Ok(None) };
    match str::from_utf8(&content).ok().and_then(RecipientSecret::from_key_text) {
        Some(RecipientSecret::Key(key)) => Ok(Some(key)),
        _ => Err(KeysError::DamagedBackupKey(folder.backup_key_path())),
    }
}

/// Never replaces a key: backups may exist for it.
pub(crate) fn load_or_create(folder: &KeyFolder, entropy: &dyn Entropy) -> Result<Recipient, KeysError> {
    if let Some(key) = load(folder)? {
        return Ok(Recipient::from_key(&key));
    }
    let key = WrapKey::generate(entropy);
    folder.protection.write(&folder.backup_key_path(), key_text(&key).as_bytes())?;
    Ok(Recipient::from_key(&key))
}

pub(crate) fn delete(folder: &KeyFolder) -> Result<(), KeysError> {
    let path = folder.backup_key_path();
    let result = std::fs::remove_file(&path).and_then(|()| secret_file::sync_parent_dir(&path));
    Ok(result.map_err(SecretFileError::io(&path))?)
}

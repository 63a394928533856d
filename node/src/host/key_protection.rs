//! Protects a node's private keys on its disk with more than their file mode. The host can give the process a secret
//! at its start, as systemd does with the credential [`CREDENTIAL_NAME`] (`LoadCredentialEncrypted=`, which can bind it to
//! the host's TPM). The files are then encrypted with it, and a copy of the disk alone reveals nothing.
//!
//! Files from before the credential existed are read as they are, and encrypted at the next start with one.

use crate::host::secret_file::{self, SecretFileError};
use chacha20poly1305::XChaCha20Poly1305;
use chacha20poly1305::aead::{Aead, KeyInit, Payload};
use hkdf::Hkdf;
use passquorum_domain::ports::Entropy;
use sha2::Sha256;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use zeroize::Zeroizing;

pub const CREDENTIAL_NAME: &str = "passquorum-node-key";
/// Anything shorter is refused as too weak.
const MIN_CREDENTIAL_LEN: usize = 16;
/// The first bytes of an encrypted file. The nonce and the ciphertext follow.
const MAGIC: &[u8] = b"passquorum sealed file 1\n";
const NONCE_LEN: usize = 24;

/// Why a protected file or the credential cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum ProtectionError {
    #[error(transparent)]
    File(#[from] SecretFileError),
    #[error("{0} has fewer than {MIN_CREDENTIAL_LEN} bytes; create it with: head -c 32 /dev/urandom")]
    ShortCredential(PathBuf),
    #[error("{path}: {source}")]
    Credential { path: PathBuf, source: std::io::Error },
    /// The file is encrypted, and there is no credential.
    #[error(
        "{0} is encrypted with the systemd credential {CREDENTIAL_NAME}, which this process did not get; start the node \
         with its systemd unit, and recover it with the same credential: systemd-run --pty --uid=passquorum \
         -p LoadCredentialEncrypted={CREDENTIAL_NAME}:FILE passquorum realm recover --dir DIR"
    )]
    NoCredential(PathBuf),
    /// The file was encrypted with another credential, or is damaged.
    #[error(
        "{0} cannot be decrypted with the systemd credential {CREDENTIAL_NAME}: the credential is another one, or the file is damaged"
    )]
    DecryptionFailed(PathBuf),
}

/// The key that encrypts files, if the host gives one.
#[derive(Clone)]
pub struct KeyProtection {
    key: Option<Arc<Zeroizing<[u8; 32]>>>,
    entropy: Arc<dyn Entropy>,
}

/// The content of a file, and whether the file was already protected as it should be.
pub(crate) struct KeyFileContent {
    pub(crate) content: Zeroizing<Vec<u8>>,
    pub(crate) is_up_to_date: bool,
}

impl KeyProtection {
    /// Protects files only by their mode.
    #[must_use]
    pub fn unencrypted(entropy: Arc<dyn Entropy>) -> Self {
        Self { key: None, entropy }
    }

    /// Uses the credential in a folder, if there is one. systemd names the folder in `$CREDENTIALS_DIRECTORY`.
    ///
    /// # Errors
    /// The credential exists and cannot be used.
    pub fn from_credentials_dir(
        folder: Option<&OsStr>,
        entropy: Arc<dyn Entropy>,
    ) -> Result<Self, ProtectionError> {
        let Some(folder) = folder else { return Ok(Self::unencrypted(entropy)) };
        let path = Path::new(folder).join(CREDENTIAL_NAME);
        let secret = match std::fs::read(&path) {
            Ok(secret) => Zeroizing::new(secret),
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
                return Ok(Self::unencrypted(entropy));
            }
            Err(source) => return Err(ProtectionError::Credential { path, source }),
        };
        if secret.len() < MIN_CREDENTIAL_LEN {
            return Err(ProtectionError::ShortCredential(path));
        }
        let mut key = Zeroizing::new([0; 32]);
        let expanded =
            Hkdf::<Sha256>::new(None, &secret).expand(b"passquorum/1/node-files", key.as_mut_slice());
        // HKDF-SHA-256 can return 32 bytes.
        debug_assert!(expanded.is_ok());
        Ok(Self { key: Some(Arc::new(key)), entropy })
    }

    /// Writes a file, encrypted if there is a key. After a crash the file has either the old or the new content.
    pub(crate) fn write(&self, path: &Path, content: &[u8]) -> Result<(), ProtectionError> {
        let Some(key) = &self.key else { return Ok(secret_file::write(path, content)?) };
        let mut nonce = [0; NONCE_LEN];
        self.entropy.fill(&mut nonce);
        let payload = Payload { msg: content, aad: associated_data(path) };
        let sealed = cipher(key).encrypt(&nonce.into(), payload);
        // XChaCha20-Poly1305 refuses only messages beyond 256 GiB.
        let sealed = sealed.map_err(|_| ProtectionError::DecryptionFailed(path.to_owned()))?;
        Ok(secret_file::write(path, &[MAGIC, &nonce, &sealed].concat())?)
    }

    /// Reads a file, encrypted or not.
    pub(crate) fn read(&self, path: &Path) -> Result<KeyFileContent, ProtectionError> {
        let content = secret_file::read(path)?;
        let Some(rest) = content.strip_prefix(MAGIC) else {
            return Ok(KeyFileContent { content, is_up_to_date: self.key.is_none() });
        };
        let key = self.key.as_ref().ok_or_else(|| ProtectionError::NoCredential(path.to_owned()))?;
        let decryption_failed = || ProtectionError::DecryptionFailed(path.to_owned());
        let (nonce, ciphertext) = rest.split_first_chunk::<NONCE_LEN>().ok_or_else(decryption_failed)?;
        let payload = Payload { msg: ciphertext, aad: associated_data(path) };
        let plaintext = cipher(key).decrypt(nonce.into(), payload).map_err(|_| decryption_failed())?;
        Ok(KeyFileContent { content: Zeroizing::new(plaintext), is_up_to_date: true })
    }
}

fn cipher(key: &Zeroizing<[u8; 32]>) -> XChaCha20Poly1305 {
    XChaCha20Poly1305::new((&**key).into())
}

/// Binds an encrypted file to its name, so that it cannot replace another file.
fn associated_data(path: &Path) -> &[u8] {
    path.file_name().map(OsStr::as_encoded_bytes).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::SystemEntropy;

    fn with(secret: &str) -> (tempfile::TempDir, KeyProtection) {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join(CREDENTIAL_NAME), secret).unwrap();
        let protection =
            KeyProtection::from_credentials_dir(Some(folder.path().as_os_str()), Arc::new(SystemEntropy));
        (folder, protection.unwrap())
    }

    #[test]
    fn a_file_is_sealed_with_the_credential_and_opens_with_no_other_and_under_no_other_name() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.key");
        let other_path = folder.path().join("b.key");
        let (_kept, protection) = with("0123456789abcdef");
        protection.write(&path, b"private").unwrap();
        let stored = std::fs::read(&path).unwrap();
        assert!(!stored.windows(7).any(|window| window == b"private"));
        let read = protection.read(&path).unwrap();
        assert_eq!((read.content.as_slice(), read.is_up_to_date), (&b"private"[..], true));

        std::fs::rename(&path, &other_path).unwrap();
        assert!(matches!(protection.read(&other_path), Err(ProtectionError::DecryptionFailed(_))));
        std::fs::rename(&other_path, &path).unwrap();
        let (_kept, other) = with("another credential");
        assert!(matches!(other.read(&path), Err(ProtectionError::DecryptionFailed(_))));
        let none = KeyProtection::unencrypted(Arc::new(SystemEntropy));
        assert!(matches!(none.read(&path), Err(ProtectionError::NoCredential(_))));
    }

    #[test]
    fn a_file_from_before_the_credential_is_read_and_is_to_be_sealed() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.key");
        KeyProtection::unencrypted(Arc::new(SystemEntropy)).write(&path, b"private").unwrap();
        let (_kept, protection) = with("0123456789abcdef");
        let read = protection.read(&path).unwrap();
        assert_eq!((read.content.as_slice(), read.is_up_to_date), (&b"private"[..], false));
    }

    #[test]
    fn a_credential_that_is_no_secret_is_refused_and_none_is_no_error() {
        let folder = tempfile::tempdir().unwrap();
        let of_host =
            || KeyProtection::from_credentials_dir(Some(folder.path().as_os_str()), Arc::new(SystemEntropy));
        assert!(of_host().unwrap().key.is_none());
        std::fs::write(folder.path().join(CREDENTIAL_NAME), "short").unwrap();
        assert!(matches!(of_host(), Err(ProtectionError::ShortCredential(_))));
    }
}

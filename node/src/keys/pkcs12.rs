//! Opens a PKCS#12 file (.pfx, .p12), in which Windows and many CAs hand out a certificate with its key.

use p12_keystore::error::Error;
use p12_keystore::{Pkcs12Archive, Pkcs12Limits};
use passquorum_containment::contain;
use passquorum_domain::types::certificates::{CertificateFile, ParseCertificateError};
use passquorum_text::lookalike_forms;
use zeroize::Zeroizing;

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Pkcs12Error {
    #[error(
        "this PKCS#12 file needs a password; write it on the first line of a file of mode 600, and name that file in \
         site.key_password_file"
    )]
    NeedsPassword,
    #[error(
        "the password in site.key_password_file does not open this PKCS#12 file; check it, and save it as UTF-8"
    )]
    WrongPassword,
    #[error(
        "the password in site.key_password_file has an emoji or a similar character, which is not supported; export the PKCS#12 file with another password"
    )]
    UnsupportedPassword,
    #[error("this PKCS#12 file has {0} private keys; export one certificate together with its key")]
    Keys(usize),
    #[error("this PKCS#12 file cannot be read ({0}); export it again, encrypted with AES256-SHA256")]
    Unreadable(String),
}

/// The content of a PKCS#12 file, in DER.
pub(super) struct Pkcs12 {
    /// All certificates, one after another.
    pub(super) certificates: Vec<u8>,
    pub(super) key: Zeroizing<Vec<u8>>,
}

impl Pkcs12 {
    /// Returns `None` for a file of another format.
    pub(super) fn open(bytes: &[u8], password: &str) -> Result<Option<Self>, Pkcs12Error> {
        if CertificateFile::parse(bytes) != Err(ParseCertificateError::KeyStore) {
            return Ok(None);
        }
        // The file is the operator's own, and may be protected at any cost.
        let limits = Pkcs12Limits::default().max_kdf_cost(u64::MAX);
        let open = |password: &str| Pkcs12Archive::from_pkcs12_with_limits(bytes, password, &limits);
        let others = lookalike_forms(password.trim()).map(Zeroizing::new);
        let open_other = || others.iter().find_map(|other| open(other.as_str()).ok());
        let archive = contain(|| open(password).or_else(|error| open_other().ok_or(error)))
            .map_err(|panicked| Pkcs12Error::Unreadable(panicked.to_string()))?
            .map_err(|error| match error {
                Error::MacError(_) if password.is_empty() => Pkcs12Error::NeedsPassword,
                Error::MacError(_) => Pkcs12Error::WrongPassword,
                _ if password.chars().any(|character| character.len_utf16() > 1) => {
                    Pkcs12Error::UnsupportedPassword
                }
                error => Pkcs12Error::Unreadable(error.to_string()),
            })?;
        let [key_bag] = archive.keys.as_slice() else { return Err(Pkcs12Error::Keys(archive.keys.len())) };
        let certificates = archive.certs.iter().flat_map(|bag| bag.cert.as_der()).copied().collect();
        Ok(Some(Self { certificates, key: Zeroizing::new(key_bag.key.as_der().to_vec()) }))
    }
}

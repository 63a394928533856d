//! The files in `keys/` of a node's data directory: its own private keys, its certificate and the CA's.
//!
//! `node.key` contains the TLS key and its certificate in one file, so that a renewal replaces both at once. This
//! file and `wrap.key` (X25519) have mode 0600, are encrypted if the host provides a secret for that, and never leave
//! the host. The realm's keys are not in this folder. `backup.key` has the same protection until an operator takes it away.
//!
//! The node trusts the first CA in `authority.crt`. Once a replacement of the CA has begun, it trusts those in `trust.json`.
//!
//! `trust.json` has a version: the node needs its CAs before it has a state, and a replay of the log must not bring dropped
//! ones back.

use crate::host::key_protection::{KeyFileContent, KeyProtection, ProtectionError};
use crate::host::secret_file::{self, SecretFileError};
use crate::keys::ca::{CaError, ValidityPeriod, signing_request, to_pem, trust_file, validity_of};
use crate::keys::keyring::WrapKey;
use passquorum_domain::ports::Entropy;
use passquorum_domain::state::ca_rotation::CaTrust;
use passquorum_raft::{IdentityError, PeerIdentity};
use rcgen::{KeyPair, PublicKeyData as _};
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use x509_parser::prelude::{FromDer as _, X509Certificate};
use zeroize::Zeroizing;

/// Why a node's keys could not be read, written or used.
#[derive(Debug, thiserror::Error)]
pub enum KeysError {
    #[error(transparent)]
    File(#[from] SecretFileError),
    #[error(transparent)]
    Protection(#[from] ProtectionError),
    /// The certificate does not name a node.
    #[error(
        "{path}: {source}; run `passquorum node rejoin --force` with a token from `passquorum node replace`"
    )]
    Certificate { path: PathBuf, source: IdentityError },
    #[error(
        "{0} is no key for backups; create another with `passquorum backup keygen`, and name it with `passquorum backup schedule set --recipient`"
    )]
    DamagedBackupKey(PathBuf),
    /// The contents of a file do not match its name.
    #[error(
        "{0} is damaged; run `passquorum node rejoin --force` with a token from `passquorum node replace`"
    )]
    Damaged(PathBuf),
    #[error(transparent)]
    Ca(#[from] CaError),
}

/// A new TLS key that has no certificate yet.
pub struct NewTlsKey(KeyPair);

/// New keys without a certificate yet.
pub struct NewKeys {
    tls: NewTlsKey,
    pub wrap: WrapKey,
}

pub struct TlsPair {
    /// The node's identity in the certificate.
    pub identity: PeerIdentity,
    pub validity: ValidityPeriod,
    /// The certificate (PEM).
    pub certificate: String,
    /// The private key (PEM).
    pub key: Zeroizing<String>,
}

pub struct NodeKeys {
    pub tls: TlsPair,
    /// The certificate (PEM) of the CA that signed the node's.
    pub ca_certificate: String,
    pub trust: CaTrust,
    pub wrap: WrapKey,
}

/// The folder with a node's keys, and the protection of the private ones.
#[derive(Clone)]
pub struct KeyFolder {
    pub path: PathBuf,
    pub protection: KeyProtection,
}

impl KeyFolder {
    /// The file with the TLS key and its certificate. Its existence means that the node belongs to a realm.
    #[must_use]
    pub fn tls_pair_path(&self) -> PathBuf {
        self.path.join("node.key")
    }

    pub(crate) fn wrap_key_path(&self) -> PathBuf {
        self.path.join("wrap.key")
    }

    pub(crate) fn backup_key_path(&self) -> PathBuf {
        self.path.join("backup.key")
    }

    /// `None` unless this node keeps the private key for scheduled backups.
    pub(super) fn read_backup_key(&self) -> Result<Option<Zeroizing<Vec<u8>>>, KeysError> {
        match self.read(&self.backup_key_path()) {
            Err(KeysError::Protection(ProtectionError::File(SecretFileError::Io { source, .. })))
                if source.kind() == ErrorKind::NotFound =>
            {
                Ok(None)
            }
            result => result.map(Some),
        }
    }

    fn ca_path(&self) -> PathBuf {
        self.path.join("authority.crt")
    }

    fn trust_path(&self) -> PathBuf {
        self.path.join("trust.json")
    }

    /// Writes the file that operators give to load balancers and clients.
    pub fn save_ca(&self, certificates: &str) -> Result<(), KeysError> {
        Ok(secret_file::write(&self.ca_path(), trust_file(certificates).as_bytes())?)
    }

    /// Writes that file again if an earlier release wrote it in a form that proxies refuse.
    pub fn upgrade_ca_file(&self) -> Result<(), KeysError> {
        let text = self.read_ca_file()?;
        if trust_file(&text) == text { Ok(()) } else { self.save_ca(&text) }
    }

    fn read_ca_file(&self) -> Result<String, KeysError> {
        let path = self.ca_path();
        Ok(decode_utf8(&secret_file::read(&path)?, &path)?.to_string())
    }

    /// The version is written last, so that a node that crashes in between writes both files again.
    pub fn save_trust(&self, trust: &CaTrust) -> Result<(), KeysError> {
        self.save_ca(&trust.bundle())?;
        Ok(secret_file::write(&self.trust_path(), serde_json::json!(trust).to_string().as_bytes())?)
    }

    fn load_trust(&self) -> Result<CaTrust, KeysError> {
        let text = self.read_ca_file()?;
        let path = self.trust_path();
        match secret_file::read(&path) {
            Err(SecretFileError::Io { source, .. }) if source.kind() == ErrorKind::NotFound => {
                // An operator may have appended the company's root, which peers must not trust.
                let first = CertificateDer::from_pem_slice(text.as_bytes());
                let first = first.map_err(|_| KeysError::Damaged(self.ca_path()))?;
                Ok(CaTrust { version: 0, certificates: vec![to_pem(&first)] })
            }
            result => serde_json::from_slice(&result?).map_err(|_| KeysError::Damaged(path)),
        }
    }

    /// Reads the file of a private key, and writes it again if it lacks the current protection.
    fn read(&self, path: &Path) -> Result<Zeroizing<Vec<u8>>, KeysError> {
        let KeyFileContent { content, is_up_to_date } = self.protection.read(path)?;
        if !is_up_to_date {
            self.protection.write(path, &content)?;
            tracing::info!(path = %path.display(), "encrypted a private key with the host's secret");
        }
        Ok(content)
    }
}

impl NewTlsKey {
    pub fn generate() -> Result<Self, KeysError> {
        Ok(Self(super::ca::generate_key().map_err(CaError::from)?))
    }

    pub fn signing_request(&self) -> Result<String, KeysError> {
        Ok(signing_request(&self.0)?)
    }

    /// Combines the key with its certificate. The caller saves the pair in the folder.
    pub fn into_pair(self, certificate: &str, folder: &KeyFolder) -> Result<TlsPair, KeysError> {
        let key = Zeroizing::new(self.0.serialize_pem());
        let pem = Zeroizing::new(format!("{}\n{}\n", key.trim_end(), certificate.trim_end()));
        TlsPair::parse(&pem, &folder.tls_pair_path())
    }
}

impl NewKeys {
    pub fn generate(entropy: &dyn Entropy) -> Result<Self, KeysError> {
        Ok(Self { tls: NewTlsKey::generate()?, wrap: WrapKey::generate(entropy) })
    }

    pub fn signing_request(&self) -> Result<String, KeysError> {
        self.tls.signing_request()
    }

    /// Writes everything into `keys/` and returns it as the node will read it.
    pub fn save(
        self,
        folder: &KeyFolder,
        certificate: &str,
        ca_certificate: &str,
    ) -> Result<NodeKeys, KeysError> {
        std::fs::create_dir_all(&folder.path).map_err(SecretFileError::io(&folder.path))?;
        folder.protection.write(&folder.wrap_key_path(), self.wrap.to_bytes().as_slice())?;
        folder.save_ca(ca_certificate)?;
        let stale_trust = folder.trust_path();
        if stale_trust.exists() {
            std::fs::remove_file(&stale_trust).map_err(SecretFileError::io(&stale_trust))?;
        }
        // Written last, because this file marks the node as a member of the realm.
        self.tls.into_pair(certificate, folder)?.save(folder)?;
        NodeKeys::load(folder)
    }
}

impl TlsPair {
    /// Replaces the node's previous pair. After a crash the file has either the old or the new pair.
    pub fn save(&self, folder: &KeyFolder) -> Result<(), KeysError> {
        let pem = Zeroizing::new(format!("{}{}", self.key.as_str(), self.certificate));
        Ok(folder.protection.write(&folder.tls_pair_path(), pem.as_bytes())?)
    }

    /// The node's certificate followed by the CA's (PEM).
    #[must_use]
    pub fn chain(&self, ca_certificate: &str) -> String {
        format!("{}\n{ca_certificate}", self.certificate.trim_end())
    }

    /// The trusted CA that signed the certificate.
    #[must_use]
    pub fn issuer<'a>(&self, trust: &'a CaTrust) -> Option<&'a str> {
        trust.certificates.iter().map(String::as_str).find(|ca| is_signed_by(&self.certificate, ca))
    }

    fn parse(pem: &str, path: &Path) -> Result<Self, KeysError> {
        let damaged = || KeysError::Damaged(path.to_owned());
        let start = pem.find("-----BEGIN CERTIFICATE-----").ok_or_else(damaged)?;
        let (key, certificate) = pem.split_at(start);
        let pair = KeyPair::from_pem(key).map_err(|_| damaged())?;
        let der = CertificateDer::from_pem_slice(certificate.as_bytes()).map_err(|_| damaged())?;
        if !matches_key(&der, &pair) {
            return Err(damaged());
        }
        let identity = PeerIdentity::from_certificate(&der)
            .map_err(|source| KeysError::Certificate { path: path.to_owned(), source })?;
        let validity = validity_of(&der).ok_or_else(damaged)?;
        Ok(Self {
            identity,
            validity,
            certificate: certificate.to_owned(),
            key: Zeroizing::new(key.to_owned()),
        })
    }
}

fn matches_key(certificate: &CertificateDer<'_>, key: &KeyPair) -> bool {
    X509Certificate::from_der(certificate)
        .is_ok_and(|(_, parsed)| parsed.public_key().raw == key.subject_public_key_info().as_slice())
}

/// Whether a CA signed a certificate. Both are PEM.
#[must_use]
pub fn is_signed_by(certificate: &str, ca_certificate: &str) -> bool {
    let der = |pem: &str| CertificateDer::from_pem_slice(pem.as_bytes()).ok();
    let Some((certificate, ca_certificate)) = der(certificate).zip(der(ca_certificate)) else { return false };
    match (X509Certificate::from_der(&certificate), X509Certificate::from_der(&ca_certificate)) {
        (Ok((_, certificate)), Ok((_, ca_certificate))) => {
            certificate.verify_signature(Some(ca_certificate.public_key())).is_ok()
        }
        _ => false,
    }
}

fn decode_utf8(bytes: &[u8], path: &Path) -> Result<Zeroizing<String>, KeysError> {
    let text = std::str::from_utf8(bytes).map_err(|_| KeysError::Damaged(path.to_owned()))?;
    Ok(Zeroizing::new(text.to_owned()))
}

impl NodeKeys {
    /// Reads `keys/`. Fails if other users can read a private key.
    pub fn load(folder: &KeyFolder) -> Result<Self, KeysError> {
        let wrap_path = folder.wrap_key_path();
        let wrap = WrapKey::from_bytes(&folder.read(&wrap_path)?).ok_or(KeysError::Damaged(wrap_path))?;
        // This encrypts it if the host has a secret now. The node can serve without it.
        if let Err(error) = folder.read_backup_key() {
            tracing::warn!(%error, "cannot read the private key for backups");
        }
        let trust = folder.load_trust()?;
        let tls_path = folder.tls_pair_path();
        let tls = TlsPair::parse(&decode_utf8(&folder.read(&tls_path)?, &tls_path)?, &tls_path)?;
        let ca_certificate = tls.issuer(&trust).ok_or(KeysError::Damaged(tls_path))?.to_owned();
        Ok(Self { tls, ca_certificate, trust, wrap })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::SystemEntropy;
    use crate::host::key_protection::CREDENTIAL_NAME;
    use crate::keys::ca::{CertificateAuthority, NewCa};
    use passquorum_domain::state::instance::NodeRole;
    use passquorum_domain::types::ids::{NodeId, RealmId};
    use passquorum_domain::types::time::{Span, Timestamp};
    use std::sync::Arc;

    #[test]
    fn a_new_tls_key_is_p256() {
        assert_eq!(NewTlsKey::generate().unwrap().0.algorithm(), &rcgen::PKCS_ECDSA_P256_SHA256);
    }

    #[test]
    fn keys_are_sealed_at_the_first_start_with_a_credential_and_read_with_it_only() {
        let host = tempfile::tempdir().unwrap();
        let realm = RealmId(uuid::Uuid::from_u128(1));
        let new = NewCa::create(realm, Timestamp(0)).unwrap();
        let keys = NewKeys::generate(&SystemEntropy).unwrap();
        let identity = PeerIdentity { realm, epoch: 1, node: NodeId(1), role: NodeRole::Voter };
        let validity = ValidityPeriod::with_lifetime(Timestamp(0), Span::hours(1));
        let signer = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
        let csr = keys.signing_request().unwrap();
        let certificate = signer.sign(&csr, &identity, &[], [1; 16], validity).unwrap();
        let plain = KeyFolder {
            path: host.path().join("keys"),
            protection: KeyProtection::unencrypted(Arc::new(SystemEntropy)),
        };
        let saved = keys.save(&plain, &certificate, &new.certificate).unwrap();

        std::fs::write(host.path().join(CREDENTIAL_NAME), [7; 32]).unwrap();
        let protection =
            KeyProtection::from_credentials_dir(Some(host.path().as_os_str()), Arc::new(SystemEntropy))
                .unwrap();
        let sealed = KeyFolder { protection, ..plain.clone() };
        for _ in 0..2 {
            let loaded = NodeKeys::load(&sealed).unwrap();
            assert_eq!(loaded.tls.key, saved.tls.key);
            assert_eq!(loaded.wrap.to_bytes(), saved.wrap.to_bytes());
            for path in [sealed.tls_pair_path(), sealed.wrap_key_path()] {
                let stored = std::fs::read(path).unwrap();
                assert!(!stored.windows(7).any(|window| window == b"PRIVATE"));
                assert!(!stored.windows(32).any(|window| window == saved.wrap.to_bytes().as_slice()));
            }
        }
        assert!(matches!(
            NodeKeys::load(&plain),
            Err(KeysError::Protection(ProtectionError::NoCredential(_)))
        ));
    }
}

//! The certificates of the HTTPS port. Each can be replaced while the node serves: the node's own after a renewal,
//! and the site's when its files change. An open connection keeps its certificate.
//!
//! The node presents its own certificate together with the CA's, so that a joining node can verify the pin in
//! its token. If a site certificate is configured, all other clients get that one.

use crate::config::SiteCertificate;
use crate::host::bounded_file;
use crate::host::secret_file::{self, SecretFileError};
use crate::keys::ca::{ValidityPeriod, validity_of};
use crate::keys::pkcs12::Pkcs12;
use arc_swap::{ArcSwap, ArcSwapOption};
use passquorum_domain::types::certificates::{CertificateFile, normalize_pem};
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::PeerIdentity;
use rustls::crypto::ring;
use rustls::server::{ClientHello, NoServerSessionStorage, ProducesTickets, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, PrivateKeyDer};
use secrecy::ExposeSecret as _;
use std::fmt;
use std::io;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use zeroize::Zeroizing;

/// The SNI name that a joining node sends. Browsers never send it.
pub const JOIN_SERVER_NAME: &str = "join.passquorum";

/// Why a certificate or key of the HTTPS port cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum SiteTlsError {
    /// The certificate or the key is not valid.
    #[error("{label} cannot be used for TLS: {message}")]
    Certificate { label: String, message: String },
    #[error("{0} has expired or is not valid yet; check its dates and this node's clock")]
    NotValidNow(PathBuf),
    #[error(transparent)]
    File(#[from] SecretFileError),
    #[error("{path}: {source}")]
    Unreadable { path: PathBuf, source: io::Error },
}

pub struct SiteTls {
    node: ArcSwap<CertifiedKey>,
    site: Option<ReloadableCertificate>,
    /// How often a certificate was replaced.
    generation: AtomicU64,
}

/// Session tickets that end with the certificate. A resumed session verifies none, and would hide that a client refuses the new one.
#[derive(Debug)]
struct CertificateTicketer {
    inner: Arc<dyn ProducesTickets>,
    tls: Arc<SiteTls>,
}

impl ProducesTickets for CertificateTicketer {
    fn enabled(&self) -> bool {
        self.inner.enabled()
    }

    fn lifetime(&self) -> u32 {
        self.inner.lifetime()
    }

    fn encrypt(&self, plain: &[u8]) -> Option<Vec<u8>> {
        let generation = self.tls.generation.load(Ordering::SeqCst).to_be_bytes();
        self.inner.encrypt(&[generation.as_slice(), plain].concat())
    }

    fn decrypt(&self, cipher: &[u8]) -> Option<Vec<u8>> {
        let generation = self.tls.generation.load(Ordering::SeqCst).to_be_bytes();
        self.inner.decrypt(cipher)?.strip_prefix(generation.as_slice()).map(<[u8]>::to_vec)
    }
}

struct ReloadableCertificate {
    files: SiteCertificate,
    active: ArcSwap<CertifiedKey>,
    /// The contents of the files when they were last read.
    last_contents: Mutex<CertificateFileContents>,
    /// A certificate from the files that is not valid now, while the one in use is.
    pending: ArcSwapOption<CertifiedKey>,
}

#[derive(PartialEq, Eq)]
struct CertificateFileContents {
    chain: Vec<u8>,
    key: Zeroizing<Vec<u8>>,
    password: Zeroizing<Vec<u8>>,
}

impl fmt::Debug for SiteTls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SiteTls(..)")
    }
}

impl SiteTls {
    /// Uses the node's certificate with its key (PEM), and the files of the site's certificate, if one is configured.
    pub fn open(
        chain_pem: &str,
        key_pem: &str,
        site: Option<&SiteCertificate>,
    ) -> Result<Arc<Self>, SiteTlsError> {
        let node = ArcSwap::new(parse_certified_key(
            "the node's certificate",
            chain_pem.as_bytes(),
            key_pem.as_bytes(),
        )?);
        let site = site
            .map(|files| {
                let content = CertificateFileContents::read(files)?;
                let active = ArcSwap::new(content.to_certified_key(files)?);
                Ok::<_, SiteTlsError>(ReloadableCertificate {
                    files: files.clone(),
                    active,
                    last_contents: Mutex::new(content),
                    pending: ArcSwapOption::empty(),
                })
            })
            .transpose()?;
        Ok(Arc::new(Self { node, site, generation: AtomicU64::new(0) }))
    }

    /// The TLS settings of the listener.
    pub fn server_config(self: &Arc<Self>) -> Result<Arc<rustls::ServerConfig>, SiteTlsError> {
        let to_error = |error: rustls::Error| SiteTlsError::Certificate {
            label: "TLS 1.2 and 1.3".to_owned(),
            message: error.to_string(),
        };
        let mut config = rustls::ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_protocol_versions(&[&rustls::version::TLS13, &rustls::version::TLS12])
            .map_err(to_error)?
            .with_no_client_auth()
            .with_cert_resolver(Arc::clone(self) as _);
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        let inner = ring::Ticketer::new().map_err(to_error)?;
        config.ticketer = Arc::new(CertificateTicketer { inner, tls: Arc::clone(self) });
        config.session_storage = Arc::new(NoServerSessionStorage {});
        Ok(Arc::new(config))
    }

    /// Presents a renewed certificate of the node, starting with the next handshake.
    pub fn set_node_certificate(&self, node: Arc<CertifiedKey>) {
        self.node.store(node);
        self.generation.fetch_add(1, Ordering::SeqCst);
    }

    /// Reads the site's files again, and presents a changed certificate from the next handshake on. Returns whether
    /// it has changed. Unusable files leave the old certificate in use and are reported as an error only once.
    pub fn reload(&self, now: Timestamp) -> Result<bool, SiteTlsError> {
        let Some(site) = &self.site else { return Ok(false) };
        let content = CertificateFileContents::read(&site.files)?;
        let mut last_contents = site.last_contents.lock().unwrap_or_else(PoisonError::into_inner);
        let is_new = *last_contents != content;
        if is_new {
            *last_contents = content;
            site.pending.store(None);
            site.pending.store(Some(last_contents.to_certified_key(&site.files)?));
        }
        let Some(next) = site.pending.load_full() else { return Ok(false) };
        let is_valid = |key: &CertifiedKey| {
            key.cert
                .first()
                .and_then(validity_of)
                .is_some_and(|validity| (validity.from..=validity.until).contains(&now))
        };
        if !is_valid(&next) && is_valid(&site.active.load()) {
            return if is_new {
                Err(SiteTlsError::NotValidNow(site.files.certificate.clone()))
            } else {
                Ok(false)
            };
        }
        site.pending.store(None);
        site.active.store(next);
        self.generation.fetch_add(1, Ordering::SeqCst);
        Ok(true)
    }

    /// Whether the node's certificate has the name by which load balancers recognise nodes.
    #[must_use]
    pub fn has_shared_name(&self) -> bool {
        self.node.load().cert.first().is_some_and(|certificate| PeerIdentity::has_shared_name(certificate))
    }

    /// The identity in the node's current certificate.
    #[must_use]
    pub fn node_identity(&self) -> Option<PeerIdentity> {
        PeerIdentity::from_certificate(self.node.load().cert.first()?).ok()
    }

    /// Whether the site's files hold a certificate that is not in use, because it is not valid now.
    #[must_use]
    pub fn has_unused_certificate(&self) -> bool {
        self.site.as_ref().is_some_and(|site| site.pending.load().is_some())
    }

    /// The validity of the certificate for browsers.
    #[must_use]
    pub fn validity(&self) -> Option<ValidityPeriod> {
        let active = self.site.as_ref().map_or_else(|| self.node.load_full(), |site| site.active.load_full());
        validity_of(active.cert.first()?)
    }
}

impl ResolvesServerCert for SiteTls {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let is_join = hello.server_name() == Some(JOIN_SERVER_NAME);
        let site = self.site.as_ref().filter(|_| !is_join);
        Some(site.map_or_else(|| self.node.load_full(), |site| site.active.load_full()))
    }
}

impl CertificateFileContents {
    fn read(files: &SiteCertificate) -> Result<Self, SiteTlsError> {
        let chain = bounded_file::read(&files.certificate)
            .map_err(|source| SiteTlsError::Unreadable { path: files.certificate.clone(), source })?;
        let password = files.key_password_file.as_deref().map(secret_file::read).transpose()?;
        Ok(Self { chain, key: secret_file::read(&files.key)?, password: password.unwrap_or_default() })
    }

    fn to_certified_key(&self, files: &SiteCertificate) -> Result<Arc<CertifiedKey>, SiteTlsError> {
        let label = format!("the site certificate {}", files.certificate.display());
        let bad_key = |message| SiteTlsError::Certificate {
            label: format!("the site key {}", files.key.display()),
            message,
        };
        let password = secret_file::passphrase(&self.password)
            .map_err(|error| bad_key(format!("site.key_password_file: {error}")))?;
        match Pkcs12::open(&self.key, password.expose_secret()).map_err(|error| bad_key(error.to_string()))? {
            Some(archive) if self.chain == *self.key => {
                parse_certified_key(&label, &archive.certificates, &archive.key)
            }
            Some(Pkcs12 { key, .. }) => parse_certified_key(&label, &self.chain, &key),
            None => parse_certified_key(&label, &self.chain, &self.key),
        }
    }
}

/// 1.3.132.0.35 in DER. The certificate templates of Windows offer this curve.
const P521_OID: &[u8] = b"\x06\x05\x2b\x81\x04\x00\x23";

/// Reads a certificate with its chain, in any order and format, and its key. The key must belong to the certificate.
pub fn parse_certified_key(label: &str, chain: &[u8], key: &[u8]) -> Result<Arc<CertifiedKey>, SiteTlsError> {
    let to_error = |message: String| SiteTlsError::Certificate { label: label.to_owned(), message };
    let certificates = CertificateFile::parse(chain).map_err(|error| to_error(error.to_string()))?;
    let key = parse_private_key(key).map_err(to_error)?;
    let is_p521 = key.secret_der().windows(P521_OID.len()).any(|bytes| bytes == P521_OID);
    let key = ring::default_provider().key_provider.load_private_key(key).map_err(|_| {
        let cause = if is_p521 {
            "is on the unsupported curve P-521"
        } else {
            "is damaged or of an unsupported type"
        };
        to_error(format!(
            "its private key {cause}; use ECDSA on P-256 or P-384, or RSA with 2048, 3072 or 4096 bits"
        ))
    })?;
    let public = key.public_key().map(|public| public.to_vec()).unwrap_or_default();
    let chain = certificates.into_chain(&public).into_iter().map(CertificateDer::from).collect();
    let certified = CertifiedKey::new(chain, key);
    match certified.keys_match() {
        Err(rustls::Error::InconsistentKeys(rustls::InconsistentKeys::KeyMismatch)) => {
            Err(to_error("the private key does not match any of its certificates".to_owned()))
        }
        Err(rustls::Error::InconsistentKeys(rustls::InconsistentKeys::Unknown)) | Ok(()) => {
            Ok(Arc::new(certified))
        }
        Err(error) => Err(to_error(error.to_string())),
    }
}

/// Reads a private key in PEM or DER.
fn parse_private_key(bytes: &[u8]) -> Result<PrivateKeyDer<'static>, String> {
    const ENCRYPTED_KEY_ERROR: &str = "its private key is protected by a passphrase, which the node cannot enter when it starts; \
                       save the key without one, in a file of mode 600: openssl pkey -in KEY -out site.key";
    if let Ok(key) = PrivateKeyDer::try_from(bytes) {
        return Ok(key.clone_key());
    }
    let pem = Zeroizing::new(normalize_pem(bytes).map_err(|error| format!("its private key: {error}"))?);
    PrivateKeyDer::from_pem_slice(pem.as_bytes()).map_err(|error| {
        if pem.contains("ENCRYPTED") {
            ENCRYPTED_KEY_ERROR.to_owned()
        } else {
            format!("its private key: {error}")
        }
    })
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::keys::ca::{CertificateAuthority, NewCa, signing_request};
    use passquorum_domain::state::instance::NodeRole;
    use passquorum_domain::types::ids::{NodeId, RealmId};

    /// A certificate that expires at this time, and its key.
    fn pair(until: Timestamp) -> (String, String) {
        pair_valid(ValidityPeriod { from: Timestamp(0), until })
    }

    fn pair_valid(validity: ValidityPeriod) -> (String, String) {
        let realm = RealmId(uuid::Uuid::from_u128(1));
        let new = NewCa::create(realm, Timestamp(0)).unwrap();
        let key = rcgen::KeyPair::generate().unwrap();
        let identity = PeerIdentity { realm, epoch: 1, node: NodeId(1), role: NodeRole::Voter };
        let signer = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
        let csr = signing_request(&key).unwrap();
        (signer.sign(&csr, &identity, &[], [1; 16], validity).unwrap(), key.serialize_pem())
    }

    /// Any certificate, for tests where it does not matter.
    pub(crate) fn any() -> Arc<SiteTls> {
        let (chain, key) = pair(Timestamp(0));
        SiteTls::open(&chain, &key, None).unwrap()
    }

    #[test]
    fn a_certificate_goes_first_however_its_file_was_saved() {
        let realm = RealmId(uuid::Uuid::from_u128(1));
        let authority = NewCa::create(realm, Timestamp(0)).unwrap().certificate;
        let (certificate, key) = pair(Timestamp(60_000));
        let parts = CertificateFile::parse(format!("{certificate}{authority}").as_bytes()).unwrap();
        let der: Vec<u8> = parts.der.concat();
        for (form, bytes) in [
            ("in order", format!("{certificate}{authority}").into_bytes()),
            ("the authority first", format!("{authority}{certificate}").into_bytes()),
            ("joined without a line end", format!("{}{authority}", certificate.trim()).into_bytes()),
            ("with a byte order mark", format!("\u{feff}{certificate}{authority}").into_bytes()),
            ("with its key", format!("{key}{certificate}{authority}").into_bytes()),
            ("DER", der),
        ] {
            let active = parse_certified_key("it", &bytes, key.as_bytes()).unwrap();
            let active: Vec<Vec<u8>> = active.cert.iter().map(|one| one.to_vec()).collect();
            assert_eq!(active, parts.der, "{form}");
        }
        let joined = format!("\u{feff}{}", key.replace('\n', ""));
        assert!(
            parse_certified_key("it", certificate.as_bytes(), joined.as_bytes()).is_ok(),
            "a key on one line"
        );
        let refused = |chain: &str, key: &str| {
            parse_certified_key("it", chain.as_bytes(), key.as_bytes()).unwrap_err().to_string()
        };
        assert!(refused(&authority, &key).contains("the private key does not match any of its certificates"));
        assert!(refused("", &key).contains("it contains no certificate"));
        assert!(refused(&certificate, &key.replace("PRIVATE", "ENCRYPTED PRIVATE")).contains("openssl pkey"));
    }

    /// Opens a PKCS#12 file that OpenSSL wrote, and returns the number of certificates that browsers get.
    fn open_pkcs12(file: &str, password_file: Option<&[u8]>) -> Result<usize, String> {
        let folder = tempfile::tempdir().unwrap();
        let fixture = format!("{}/tests/pkcs12/{file}", env!("CARGO_MANIFEST_DIR"));
        let save = |name: &str, content: &[u8]| {
            let path = folder.path().join(name);
            secret_file::write(&path, content).unwrap();
            path
        };
        let pfx = save("site.pfx", &std::fs::read(fixture).unwrap());
        let key_password_file = password_file.map(|content| save("password", content));
        let files = SiteCertificate { certificate: pfx.clone(), key: pfx, key_password_file };
        let active = CertificateFileContents::read(&files)
            .unwrap()
            .to_certified_key(&files)
            .map_err(|error| error.to_string())?;
        Ok(active.cert.len())
    }

    #[test]
    fn a_pkcs12_file_opens_with_new_and_old_ciphers_however_its_password_was_saved() {
        let utf16: Vec<u8> = "\u{feff}Größe\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
        for (file, password) in [
            ("aes.pfx", Some("Größe\n".as_bytes())),
            ("aes.pfx", Some("Gro\u{308}ße \r\n".as_bytes())),
            ("3des.pfx", Some(&utf16)),
            ("rc2.pfx", Some(b"Gr\xf6\xdfe")),
            ("no-password.pfx", None),
        ] {
            assert_eq!(open_pkcs12(file, password), Ok(2), "{file}");
        }
    }

    #[test]
    fn a_pkcs12_file_that_cannot_be_used_is_named_with_the_cause() {
        for (file, password, cause) in [
            ("aes.pfx", None, "needs a password"),
            ("aes.pfx", Some("wrong"), "does not open"),
            ("aes.pfx", Some("\u{1f511}"), "emoji"),
            ("no-key.pfx", Some("Größe"), "has 0 private keys"),
        ] {
            let error = open_pkcs12(file, password.map(str::as_bytes)).unwrap_err();
            assert!(error.contains("site.pfx") && error.contains(cause), "{error}");
        }
    }

    #[test]
    fn changed_files_are_reloaded_only_when_valid() {
        const MINUTE: u64 = 60_000;
        let folder = tempfile::tempdir().unwrap();
        let files = SiteCertificate {
            certificate: folder.path().join("site.crt"),
            key: folder.path().join("site.key"),
            key_password_file: None,
        };
        let write = |(chain, key): &(String, String)| {
            secret_file::write(&files.certificate, chain.as_bytes()).unwrap();
            secret_file::write(&files.key, key.as_bytes()).unwrap();
        };
        write(&pair(Timestamp(MINUTE)));
        let (chain, key) = pair(Timestamp(5 * MINUTE));
        let tls = SiteTls::open(&chain, &key, Some(&files)).unwrap();
        assert_eq!(tls.validity().unwrap().until, Timestamp(MINUTE));
        assert!(!tls.reload(Timestamp(0)).unwrap());

        let next = pair(Timestamp(2 * MINUTE));
        secret_file::write(&files.certificate, next.0.as_bytes()).unwrap();
        assert!(tls.reload(Timestamp(0)).is_err(), "the key is still the old one's");
        assert!(!tls.reload(Timestamp(0)).unwrap());
        assert_eq!(tls.validity().unwrap().until, Timestamp(MINUTE));
        write(&next);
        assert!(tls.reload(Timestamp(0)).unwrap());
        assert_eq!(tls.validity().unwrap().until, Timestamp(2 * MINUTE));

        let now = Timestamp(MINUTE + 1000);
        write(&pair(Timestamp(MINUTE)));
        assert!(matches!(tls.reload(now), Err(SiteTlsError::NotValidNow(_))));
        assert!(!tls.reload(now).unwrap());
        write(&pair_valid(ValidityPeriod { from: Timestamp(2 * MINUTE), until: Timestamp(9 * MINUTE) }));
        assert!(matches!(tls.reload(now), Err(SiteTlsError::NotValidNow(_))));
        assert_eq!(tls.validity().unwrap().until, Timestamp(2 * MINUTE));
        assert!(tls.reload(Timestamp(2 * MINUTE)).unwrap(), "it is used once its time has come");
        assert_eq!(tls.validity().unwrap().until, Timestamp(9 * MINUTE));
    }

    #[test]
    fn a_key_on_p521_is_refused_with_its_curve() {
        let (certificate, _) = pair(Timestamp(0));
        let key = [b"\x30\x50\x02\x01\x01\x04\x42".as_slice(), &[1; 66], b"\xa0\x07", P521_OID].concat();
        let error = parse_certified_key("it", certificate.as_bytes(), &key).unwrap_err().to_string();
        assert!(error.contains("curve P-521"), "{error}");
    }
}

//! The realm's CA. `init` creates it, and the replicated state stores it with its private key
//! encrypted.
//!
//! The CA signs only keys whose owner proves possession (PKCS#10). It takes nothing but the public key from a
//! request, and decides about everything else in the certificate. A node uses one certificate for both ends of peer
//! connections and for its sites.

mod chain;
mod text;
mod trust_anchor;

pub use chain::{check_host, verify};
pub use text::{has_signed, public_key_of_pem, signer_of, signer_of_pem};
pub use trust_anchor::trust_file;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::types::certificates::CertificateFile;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_raft::PeerIdentity;
use rcgen::{
    BasicConstraints, CertificateParams, CertificateSigningRequestParams, DistinguishedName, DnType,
    ExtendedKeyUsagePurpose, IsCa, Issuer, KeyIdMethod, KeyPair, KeyUsagePurpose, PKCS_ECDSA_P256_SHA256,
    PublicKeyData as _, SanType, SerialNumber,
};
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, PrivatePkcs8KeyDer};
use sha2::{Digest, Sha256};
use std::net::IpAddr;
use time::OffsetDateTime;
use x509_parser::prelude::{FromDer, X509Certificate};
use zeroize::Zeroizing;

const CA_LIFETIME: Span = Span::hours(24 * 365 * 20);
/// The certificate is valid from this long before its creation. If the clock was ahead at that time, nothing could
/// replace the certificate.
const CA_BACKDATE: Span = Span::hours(24 * 365 * 10);
/// An operator's own CA must stay valid for at least this long.
const MIN_REMAINING_VALIDITY: Span = Span::hours(24 * 30);
/// Certificates are valid from a tenth of their life before their creation, and from at least this long before. This
/// helps hosts whose clocks are behind, and the time after a clock that was ahead is corrected.
const CLOCK_SKEW: Span = Span::hours(1);
/// The longest life of a certificate that browsers accept.
const MAX_CERTIFICATE_LIFETIME: Span = Span::hours(24 * 398);

impl ValidityPeriod {
    #[must_use]
    pub fn with_lifetime(from: Timestamp, lifetime: Span) -> Self {
        Self { from, until: from.plus(lifetime) }
    }
}

/// Why a certificate could not be created.
#[derive(Debug, thiserror::Error)]
pub enum CaError {
    /// The signing request does not parse, or its signature is wrong.
    #[error(
        "the certificate signing request is not valid PKCS#10 in PEM, or is not signed by its own key: {0}"
    )]
    BadRequest(rcgen::Error),
    /// A host name cannot be written into a certificate.
    #[error(
        "{0} cannot be written into a certificate; use host:port with an ASCII host name or an IP address"
    )]
    BadName(String),
    #[error("the realm's CA cannot sign: {0}")]
    Signing(#[from] rcgen::Error),
    #[error("the certificate of the realm's CA cannot be read")]
    Damaged,
    /// The operator's certificate or key is not suitable for a realm's CA.
    #[error("this cannot be the realm's CA: {0}")]
    Unsuitable(String),
    /// A DMZ node has a host name that is reserved for internal nodes.
    #[error(
        "{0} is reserved for nodes in the internal network, and this node is in the DMZ; give its host another name"
    )]
    ReservedName(String),
    /// Clients that trust the CA refuse the certificates that it signs.
    #[error("clients that trust this CA would refuse the certificates that it signs ({0}); use another CA")]
    Refused(String),
    #[error(
        "the CA's name constraints do not permit all names of node {node} ({names}); they must permit the DNS domain \
         passquorum, and the hosts of the node's site URL and cluster address. Change these or the CA"
    )]
    ForbiddenName { node: NodeId, names: String },
}

/// A new CA, as `init` creates it.
pub struct NewCa {
    pub certificate: String,
    /// The private key (PKCS#8 DER), which the caller must encrypt at once.
    pub key: Zeroizing<Vec<u8>>,
}

/// Names the curve, because rcgen's default changes between its releases.
pub(super) fn generate_key() -> Result<KeyPair, rcgen::Error> {
    KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)
}

impl NewCa {
    pub fn create(realm: RealmId, now: Timestamp) -> Result<Self, CaError> {
        let key = generate_key()?;
        let certificate = realm_ca_params(realm, now).self_signed(&key)?.pem();
        Ok(Self { certificate, key: Zeroizing::new(key.serialize_der()) })
    }

    /// Uses the operator's own CA, such as an intermediate one of a company. It takes the certificate and the
    /// private key (PKCS#8), both PEM. Clients that trust the company's root then also trust the sites of the realm.
    pub fn import(certificate: &str, key: &str, now: Timestamp) -> Result<Self, CaError> {
        let unsuitable = |reason: &str| CaError::Unsuitable(reason.to_owned());
        let pair = KeyPair::from_pem_and_sign_algo(key, &PKCS_ECDSA_P256_SHA256);
        let public_key = pair.as_ref().map(|pair| pair.subject_public_key_info()).unwrap_or_default();
        let file = CertificateFile::parse(certificate.as_bytes());
        let file = file.map_err(|reason| CaError::Unsuitable(format!("the certificate: {reason}")))?;
        let der = file.into_chain(&public_key).into_iter().next().map(CertificateDer::from);
        let der = der.ok_or_else(|| unsuitable("there is no certificate"))?;
        let (_, parsed) =
            X509Certificate::from_der(&der).map_err(|_| unsuitable("the certificate cannot be read"))?;
        let can_sign =
            parsed.key_usage().is_ok_and(|usage| usage.is_some_and(|usage| usage.value.key_cert_sign()));
        if !parsed.is_ca() || !can_sign {
            return Err(unsuitable("the certificate is not that of a CA (CA:TRUE and keyCertSign)"));
        }
        // The parser's error could quote the key, so it is not passed on.
        let pair =
            pair.map_err(|_| unsuitable("the key is not an EC P-256 key in PKCS#8 PEM (BEGIN PRIVATE KEY)"))?;
        if parsed.public_key().raw != pair.subject_public_key_info().as_slice() {
            return Err(unsuitable("the key does not match the certificate"));
        }
        let validity = validity_of(&der).ok_or_else(|| unsuitable("its dates cannot be read"))?;
        if now < validity.from || validity.until < now.plus(MIN_REMAINING_VALIDITY) {
            return Err(unsuitable("the certificate is not valid for the next 30 days"));
        }
        // Leaves out the certificates above it, because peers would trust all that those sign.
        let certificate = to_pem(&der);
        Ok(Self { certificate, key: Zeroizing::new(pair.serialize_der()) })
    }

    /// Browsers and load balancers apply a CA's extended key usage to what it signs. [`verify`] does not.
    pub fn check_usage(&self) -> Result<(), CaError> {
        let der =
            CertificateDer::from_pem_slice(self.certificate.as_bytes()).map_err(|_| CaError::Damaged)?;
        let (_, parsed) = X509Certificate::from_der(&der).map_err(|_| CaError::Damaged)?;
        let usage = parsed.extended_key_usage().map_err(|_| CaError::Damaged)?;
        if usage.is_some_and(|usage| !usage.value.server_auth) {
            return Err(CaError::Refused("its extendedKeyUsage lacks serverAuth".to_owned()));
        }
        Ok(())
    }
}

/// The parameters of the realm's own CA certificate.
fn realm_ca_params(realm: RealmId, now: Timestamp) -> CertificateParams {
    let validity = ValidityPeriod { from: now.minus(CA_BACKDATE), until: now.plus(CA_LIFETIME) };
    let mut params = base_params(&format!("passquorum realm {realm}"), validity);
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    params
}

/// The CA with its decrypted key.
pub struct CertificateAuthority {
    /// Has everything of the CA except its exact name.
    issuer: Issuer<'static, KeyPair>,
    /// The name as encoded in the CA's certificate.
    name: Vec<u8>,
    expires_at: Timestamp,
}

/// The period in which a certificate is valid.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ValidityPeriod {
    pub from: Timestamp,
    pub until: Timestamp,
}

impl CertificateAuthority {
    /// Reads the certificate (PEM) and the private key (PKCS#8 DER).
    pub fn open(certificate: &str, key: &[u8]) -> Result<Self, CaError> {
        let key = PrivatePkcs8KeyDer::from(key);
        let key = KeyPair::from_pkcs8_der_and_sign_algo(&key, &PKCS_ECDSA_P256_SHA256)?;
        let der = CertificateDer::from_pem_slice(certificate.as_bytes()).map_err(|_| CaError::Damaged)?;
        let expires_at = validity_of(&der).ok_or(CaError::Damaged)?.until;
        let (_, parsed) = X509Certificate::from_der(&der).map_err(|_| CaError::Damaged)?;
        let mut params = CertificateParams::default();
        if let Some(id) = chain::key_id(&parsed) {
            params.key_identifier_method = KeyIdMethod::PreSpecified(id);
        }
        let name = parsed.subject().as_raw().to_vec();
        Ok(Self { issuer: Issuer::new(params, key), name, expires_at })
    }

    /// Creates another certificate of the same CA, for the case that the present one is not valid yet. It can
    /// replace the present one wherever that is trusted. This works only for a CA that the realm created
    /// itself.
    pub fn reissue(&self, realm: RealmId, now: Timestamp, serial: [u8; 16]) -> Result<String, CaError> {
        let mut params = realm_ca_params(realm, now);
        params.serial_number = Some(SerialNumber::from_slice(&serial));
        let certificate = params.self_signed(self.issuer.key())?;
        let (_, parsed) = X509Certificate::from_der(certificate.der()).map_err(|_| CaError::Damaged)?;
        if parsed.subject().as_raw() != self.name {
            return Err(CaError::Unsuitable("the realm did not issue it, and cannot renew it".to_owned()));
        }
        Ok(certificate.pem())
    }

    /// The validity of a certificate that is signed now for this life. It ends no later than the CA's own.
    #[must_use]
    pub fn validity(&self, now: Timestamp, lifetime: Span) -> ValidityPeriod {
        let backdate = Span(lifetime.0 / 10)
            .min(Span(MAX_CERTIFICATE_LIFETIME.0.saturating_sub(lifetime.0)))
            .max(CLOCK_SKEW);
        // Certificates store whole seconds.
        let until = Timestamp(now.plus(lifetime).min(self.expires_at).0 / 1000 * 1000);
        ValidityPeriod { from: now.minus(backdate), until }
    }

    /// Signs a certificate for the key of a signing request (PEM). The certificate names the node and the hosts of
    /// its addresses.
    pub fn sign(
        &self,
        csr: &str,
        identity: &PeerIdentity,
        hosts: &[String],
        serial: [u8; 16],
        validity: ValidityPeriod,
    ) -> Result<String, CaError> {
        let mut request = CertificateSigningRequestParams::from_pem(csr).map_err(CaError::BadRequest)?;
        let mut params = base_params(&format!("passquorum node {}", identity.node), validity);
        params.subject_alt_names = vec![
            uri_san(identity)?,
            dns_san(&identity.dns_name())?,
            dns_san(PeerIdentity::shared_name(identity.role))?,
        ];
        for host in hosts {
            if !identity.may_use_host(host) {
                return Err(CaError::ReservedName(host.clone()));
            }
            let name = match host.parse::<IpAddr>() {
                Ok(address) => SanType::IpAddress(address),
                Err(_) => dns_san(host)?,
            };
            if !params.subject_alt_names.contains(&name) {
                params.subject_alt_names.push(name);
            }
        }
        params.serial_number = Some(SerialNumber::from_slice(&serial));
        params.use_authority_key_identifier_extension = true;
        params.is_ca = IsCa::ExplicitNoCa;
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        request.params = params;
        let certificate = request.signed_by(&self.issuer)?;
        Ok(to_pem(&chain::sign_with_issuer(&self.name, self.issuer.key(), certificate.der())?))
    }
}

/// The SHA-256 hash of a certificate's SubjectPublicKeyInfo. Join tokens contain this hash of the CA.
pub fn pin_of(certificate: &CertificateDer<'_>) -> Result<[u8; 32], CaError> {
    let (_, parsed) = X509Certificate::from_der(certificate).map_err(|_| CaError::Damaged)?;
    Ok(Sha256::digest(parsed.public_key().raw).into())
}

/// [`pin_of`] a PEM certificate.
pub fn pin_of_pem(certificate: &str) -> Result<[u8; 32], CaError> {
    let der = CertificateDer::from_pem_slice(certificate.as_bytes()).map_err(|_| CaError::Damaged)?;
    pin_of(&der)
}

/// The validity of a certificate.
#[must_use]
pub fn validity_of(certificate: &CertificateDer<'_>) -> Option<ValidityPeriod> {
    let (_, parsed) = X509Certificate::from_der(certificate).ok()?;
    let time = |seconds: i64| Some(Timestamp(u64::try_from(seconds).ok()?.saturating_mul(1000)));
    let validity = parsed.validity();
    Some(ValidityPeriod {
        from: time(validity.not_before.timestamp())?,
        until: time(validity.not_after.timestamp())?,
    })
}

/// [`validity_of`] a PEM certificate.
#[must_use]
pub fn validity_of_pem(certificate: &str) -> Option<ValidityPeriod> {
    validity_of(&CertificateDer::from_pem_slice(certificate.as_bytes()).ok()?)
}

/// The host in `host:port` or `https://host:port/…`. An IPv6 address has brackets there.
#[must_use]
pub fn host_of(address: &str) -> &str {
    let address = address.split_once("://").map_or(address, |(_, rest)| rest);
    let authority = address.split('/').next().unwrap_or(address);
    if let Some(rest) = authority.strip_prefix('[') {
        return rest.split(']').next().unwrap_or(rest);
    }
    authority.rsplit_once(':').map_or(authority, |(host, _)| host)
}

pub(super) fn to_pem(certificate: &CertificateDer<'_>) -> String {
    pem_section("CERTIFICATE", certificate)
}

fn pem_section(label: &str, der: &[u8]) -> String {
    let text = STANDARD.encode(der);
    let lines: Vec<&str> =
        text.as_bytes().chunks(64).filter_map(|line| std::str::from_utf8(line).ok()).collect();
    format!("-----BEGIN {label}-----\n{}\n-----END {label}-----\n", lines.join("\n"))
}

fn base_params(name: &str, validity: ValidityPeriod) -> CertificateParams {
    let mut params = CertificateParams::default();
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::CommonName, name);
    params.not_before = to_datetime(validity.from);
    params.not_after = to_datetime(validity.until);
    params
}

fn to_datetime(at: Timestamp) -> OffsetDateTime {
    let seconds = i64::try_from(at.0 / 1000).unwrap_or(i64::MAX);
    OffsetDateTime::from_unix_timestamp(seconds).unwrap_or(OffsetDateTime::UNIX_EPOCH)
}

fn uri_san(identity: &PeerIdentity) -> Result<SanType, CaError> {
    let text = identity.uri();
    text.clone().try_into().map(SanType::URI).map_err(|_| CaError::BadName(text))
}

fn dns_san(name: &str) -> Result<SanType, CaError> {
    let is_valid = !name.is_empty()
        && name.len() <= 253
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '.');
    let bad_name = || CaError::BadName(name.to_owned());
    if !is_valid {
        return Err(bad_name());
    }
    name.to_owned().try_into().map(SanType::DnsName).map_err(|_| bad_name())
}

/// A signing request for a node's own key. Its subject is empty, since the CA decides about the names.
pub fn signing_request(key: &KeyPair) -> Result<String, CaError> {
    Ok(CertificateParams::default().serialize_request(key)?.pem()?)
}

#[cfg(test)]
mod tests;

//! The TLS client certificate of a connection. Its key stays in a file on each node, and is never replicated.

use passquorum_domain::types::tls_failure::{ClientCertificateError, TlsFailure};
use rustls::ClientConfig;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use std::path::Path;
use std::sync::Arc;
use x509_parser::time::ASN1Time;
use zeroize::Zeroizing;

const MAX_FILE_BYTES: u64 = 1024 * 1024;

pub(crate) fn attach(config: &mut ClientConfig, path: &str) -> Result<(), TlsFailure> {
    let certified = load(config, Path::new(path)).map_err(TlsFailure::ClientCertificateFile)?;
    config.client_auth_cert_resolver = Arc::new(SingleCertAndKey::from(certified));
    Ok(())
}

fn load(config: &ClientConfig, path: &Path) -> Result<CertifiedKey, ClientCertificateError> {
    if !path.is_absolute() {
        return Err(ClientCertificateError::RelativePath);
    }
    let unreadable = |error: std::io::Error| match error.kind() {
        std::io::ErrorKind::NotFound => ClientCertificateError::Missing,
        kind => ClientCertificateError::Unreadable(kind),
    };
    let metadata = path.metadata().map_err(unreadable)?;
    if !metadata.is_file() || metadata.len() > MAX_FILE_BYTES {
        return Err(ClientCertificateError::NoCertificate);
    }
    let pem = Zeroizing::new(std::fs::read(path).map_err(unreadable)?);
    let chain = CertificateDer::pem_slice_iter(&pem).collect::<Result<Vec<_>, _>>();
    let chain = chain.ok().filter(|chain| !chain.is_empty()).ok_or(ClientCertificateError::NoCertificate)?;
    if chain.first().is_some_and(|leaf| has_expired(leaf)) {
        return Err(ClientCertificateError::Expired);
    }
    let key = PrivateKeyDer::from_pem_slice(&pem).map_err(|_| ClientCertificateError::NoKey)?;
    CertifiedKey::from_der(chain, key, config.crypto_provider()).map_err(|error| match error {
        rustls::Error::InconsistentKeys(_) => ClientCertificateError::KeyMismatch,
        rustls::Error::InvalidCertificate(_) => ClientCertificateError::NoCertificate,
        _ => ClientCertificateError::UnsupportedKey,
    })
}

fn has_expired(certificate: &[u8]) -> bool {
    x509_parser::parse_x509_certificate(certificate)
        .is_ok_and(|(_, parsed)| parsed.validity().not_after < ASN1Time::now())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::connection::tls::client_config;

    #[test]
    fn the_file_needs_a_certificate_and_its_own_key() {
        let key = rcgen::KeyPair::generate().unwrap();
        let certificate = rcgen::CertificateParams::default().self_signed(&key).unwrap().pem();
        let other_key = rcgen::KeyPair::generate().unwrap().serialize_pem();
        let mut config = Arc::unwrap_or_clone(client_config(&certificate).unwrap());
        let file = tempfile::NamedTempFile::new().unwrap();
        let absent = file.path().with_extension("absent");
        assert_eq!(load(&config, &absent).err(), Some(ClientCertificateError::Missing));
        let mut expired = rcgen::CertificateParams::default();
        expired.not_after = rcgen::date_time_ymd(2001, 1, 1);
        for (pem, expected) in [
            (expired.self_signed(&key).unwrap().pem(), Err(ClientCertificateError::Expired)),
            (key.serialize_pem(), Err(ClientCertificateError::NoCertificate)),
            (certificate.clone(), Err(ClientCertificateError::NoKey)),
            (format!("{certificate}{other_key}"), Err(ClientCertificateError::KeyMismatch)),
            (format!("{}{certificate}", key.serialize_pem()), Ok(())),
        ] {
            std::fs::write(&file, pem).unwrap();
            let result = attach(&mut config, file.path().to_str().unwrap());
            assert_eq!(result, expected.map_err(TlsFailure::ClientCertificateFile));
            assert_eq!(config.client_auth_cert_resolver.has_certs(), expected.is_ok());
        }
    }
}

//! The TLS client certificate of a connection. Its key stays in a file on each node, and is never replicated.

use passquorum_domain::types::tls_failure::{ClientCertificateError, TlsFailure};
use rustls::ClientConfig;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use std::path::Path;
use std::sync::Arc;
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
    let unreadable = |error: std::io::Error| ClientCertificateError::Unreadable(error.kind());
    let metadata = path.metadata().map_err(unreadable)?;
    if !metadata.is_file() || metadata.len() > MAX_FILE_BYTES {
        return Err(ClientCertificateError::NoCertificate);
    }
    let pem = Zeroizing::new(std::fs::read(path).map_err(unreadable)?);
    let chain = CertificateDer::pem_slice_iter(&pem).collect::<Result<Vec<_>, _>>();
    let chain = chain.ok().filter(|chain| !chain.is_empty()).ok_or(ClientCertificateError::NoCertificate)?;
    let key = PrivateKeyDer::from_pem_slice(&pem).map_err(|_| ClientCertificateError::NoKey)?;
    CertifiedKey::from_der(chain, key, config.crypto_provider()).map_err(|error| match error {
        rustls::Error::InconsistentKeys(_) => ClientCertificateError::KeyMismatch,
        rustls::Error::InvalidCertificate(_) => ClientCertificateError::NoCertificate,
        _ => ClientCertificateError::UnsupportedKey,
    })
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
        for (pem, expected) in [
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

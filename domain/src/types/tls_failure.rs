//! Why a TLS connection to a server failed, whatever kind of server it is.

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TlsFailure {
    #[error("its certificate is not trusted: none of the trusted CAs has signed it")]
    UnknownCa,
    #[error("its certificate is not trusted: it is for another name than the one that the connection uses")]
    NameMismatch,
    #[error("its certificate is not trusted: it has no subject alternative name")]
    NoAlternativeName,
    #[error("its certificate is not trusted: it has expired")]
    Expired,
    #[error("its certificate is not trusted: it is not valid yet by this host's clock")]
    NotYetValid,
    #[error("its certificate is not trusted: its RSA key has fewer than 2,048 bits")]
    WeakKey,
    #[error("its certificate is not trusted: it has an unsupported signature algorithm, such as SHA-1")]
    WeakSignature,
    #[error("its certificate is not trusted: it is not issued for server authentication")]
    WrongPurpose,
    #[error("its certificate is not trusted: it is marked as that of a CA")]
    CaCertificate,
    #[error("it closes the connection when TLS begins, most often because it has no certificate")]
    Reset,
    #[error("it has no TLS version or cipher suite in common with this product")]
    NoCommonCipher,
    #[error("it does not speak TLS on this port")]
    NotTls,
    #[error("it demands a TLS client certificate")]
    ClientCertificate,
    #[error("the file of the client certificate cannot be used: {0}")]
    ClientCertificateFile(ClientCertificateError),
    #[error("it asks for a TLS client certificate and then closes the connection")]
    ClosedAfterCertificateRequest,
    #[error("it answers, but no encrypted connection (TLS) can be established")]
    Other,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ClientCertificateError {
    #[error("its path is not absolute")]
    RelativePath,
    #[error("it does not exist on this node")]
    Missing,
    #[error("its certificate has expired")]
    Expired,
    #[error("{0}")]
    Unreadable(std::io::ErrorKind),
    #[error("it has no X.509 v3 certificate in PEM")]
    NoCertificate,
    #[error("it has no unencrypted private key")]
    NoKey,
    #[error("its key does not belong to its first certificate")]
    KeyMismatch,
    #[error("its key is not RSA with 2,048 to 4,096 bits, P-256, P-384 or Ed25519")]
    UnsupportedKey,
}

impl TlsFailure {
    /// Whether this side rejected the server's certificate.
    #[must_use]
    pub fn is_untrusted(self) -> bool {
        !matches!(
            self,
            Self::Reset
                | Self::NoCommonCipher
                | Self::NotTls
                | Self::ClientCertificate
                | Self::ClientCertificateFile(_)
                | Self::ClosedAfterCertificateRequest
                | Self::Other
        )
    }

    #[must_use]
    pub fn remedy(self) -> &'static str {
        match self {
            Self::UnknownCa => {
                "Add the present certificate of the server's CA, and any intermediate ones, to the trusted CAs. If they \
                 are there, check that every RSA key has at least 2,048 bits."
            }
            Self::NameMismatch => "Use a name that the certificate lists, or issue one for this name.",
            Self::NoAlternativeName => {
                "Issue a certificate with the server's name as a subject alternative name."
            }
            Self::Expired => "Renew the server's certificate. If it is valid, correct this host's clock.",
            Self::NotYetValid => "Correct the clock of this host or of the CA.",
            Self::WeakKey => "Issue a certificate with an RSA key of at least 2,048 bits, or an ECDSA key.",
            Self::WeakSignature => "Have the CA sign a new certificate with SHA-256.",
            Self::WrongPurpose => "Issue a certificate with the extended key usage Server Authentication.",
            Self::CaCertificate => "Issue a certificate with the basic constraint CA:FALSE.",
            Self::Reset => {
                "Install a certificate on the server. If it has one, check the firewall and its cipher suites: Windows \
                 Server 2012 R2 and older need an ECDSA certificate."
            }
            Self::NoCommonCipher => {
                "Enable TLS 1.2 or 1.3 on the server, with ECDHE and AES-GCM or ChaCha20."
            }
            Self::NotTls => "Use the server's TLS port, or StartTLS on this one.",
            Self::ClientCertificateFile(_) => {
                "Put a valid certificate and its key into that file on each node, and let the service read it."
            }
            Self::ClientCertificate => {
                "Let the server accept the nodes without a client certificate. A connection to a directory can present \
                 one: passquorum connection set --client-certificate FILE."
            }
            Self::ClosedAfterCertificateRequest => {
                "If the server demands one, give the connection an unexpired one that it trusts: passquorum connection set \
                 --client-certificate FILE. Otherwise read the server's log."
            }
            Self::Other => "Read the server's log, and try it with: openssl s_client -connect HOST:PORT",
        }
    }
}

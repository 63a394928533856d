//! Reads certificates in all common forms: PEM, also when an editor or the clipboard has changed it; DER, which Windows
//! exports; and PKCS#7. Everything else in the file is left out, above all private keys.

mod content;

use base64::Engine as _;
use base64::alphabet::STANDARD;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use content::{FileContent, classify_first, parse_certificate};
use passquorum_text::{DecodeTextError, decode_lossy};
use pem::{EncodeConfig, LineEnding, Pem};
use x509_parser::certificate::X509Certificate;

const PEM_BEGIN: &str = "-----BEGIN ";
const PEM_END: &str = "-----END ";
const PEM_DASHES: &str = "-----";
/// The last words of the PEM labels of all private keys.
const PRIVATE_KEY_LABEL: &str = "PRIVATE KEY";

const LENIENT_BASE64: GeneralPurpose = GeneralPurpose::new(
    &STANDARD,
    GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// Why no certificates could be read from a file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ParseCertificateError {
    /// The file has no certificate.
    #[error("it contains no certificate")]
    None,
    /// The file contains something else instead.
    #[error("it contains {0}, but no certificate")]
    Other(&'static str),
    /// A certificate is damaged or incomplete.
    #[error("the certificate that begins in line {line} is damaged or cut off; copy the whole of it again")]
    Damaged {
        /// Counted from 1.
        line: usize,
    },
    /// A binary file is damaged or incomplete.
    #[error("the certificate in it is damaged or cut off; export it again")]
    Truncated,
    /// The file is PKCS#12, which needs a password.
    #[error(
        "this is a PKCS#12 file (.pfx, .p12); extract the certificates from it: openssl pkcs12 -in FILE -nokeys -out site.crt, and \
         where the private key is needed: openssl pkcs12 -in FILE -nocerts -nodes -out site.key (with -legacy, \
         where openssl does not know how it is encrypted)"
    )]
    KeyStore,
    /// The file is neither text nor one of the binary forms.
    #[error("it contains no certificate in PEM, DER or PKCS#7: {0}")]
    NotText(#[from] DecodeTextError),
}

/// The certificates of a file, in their order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CertificateFile {
    /// The certificates in DER. There is at least one.
    pub der: Vec<Vec<u8>>,
    /// Whether a private key was left out.
    pub had_key: bool,
}

impl CertificateFile {
    /// Reads a file.
    ///
    /// # Errors
    /// When the file has no certificate, or a damaged one.
    pub fn parse(bytes: &[u8]) -> Result<Self, ParseCertificateError> {
        let mut file = Self::default();
        let mut is_request = false;
        // A value of this size has a length of several bytes. No text begins with these bytes.
        if matches!(bytes, [0x30, 0x80..=0x84, ..]) {
            file.add_der(bytes)?;
        } else {
            is_request = file.add_pem(&unescape_newlines(&decode_lossy(bytes)?))?;
        }
        match (file.der.is_empty(), file.had_key) {
            (false, _) => Ok(file),
            (true, true) => Err(ParseCertificateError::Other("a private key")),
            (true, false) if is_request => Err(ParseCertificateError::Other("a request for a certificate")),
            (true, false) => Err(ParseCertificateError::None),
        }
    }

    /// Adds the certificates in a text. Returns whether the text also contains certificate requests.
    fn add_pem(&mut self, text: &str) -> Result<bool, ParseCertificateError> {
        let mut blocks = PemBlocks { remaining: text, line: 1 };
        let mut is_request = false;
        while let Some(PemBlock { label, body, line }) = blocks.next_block()? {
            let count_before = self.der.len();
            match label {
                // In a `TRUSTED CERTIFICATE`, OpenSSL's trust settings follow the certificate.
                "CERTIFICATE" | "X509 CERTIFICATE" | "PKCS7" | "CMS" | "TRUSTED CERTIFICATE" => {
                    let der = from_base64(body).unwrap_or_default();
                    let first =
                        classify_first(&der).filter(|(_, after)| after.is_empty() || label.starts_with('T'));
                    first.map(|(first, _)| self.add_content(first)).transpose()?;
                    if self.der.len() == count_before {
                        return Err(ParseCertificateError::Damaged { line });
                    }
                }
                label if label.ends_with(PRIVATE_KEY_LABEL) => self.had_key = true,
                label => is_request |= label.ends_with("REQUEST"),
            }
        }
        // The text may be the base64 content of a PEM file without the marks.
        if blocks.remaining == text
            && let Some(der) = from_base64(text).filter(|der| der.starts_with(&[0x30]))
        {
            self.add_der(&der)?;
        }
        Ok(is_request)
    }

    /// Adds the certificates in binary data, which may contain several values.
    fn add_der(&mut self, bytes: &[u8]) -> Result<(), ParseCertificateError> {
        let mut remaining = bytes;
        while !remaining.trim_ascii().is_empty() {
            let (first, after) = classify_first(remaining).ok_or(ParseCertificateError::Truncated)?;
            self.add_content(first)?;
            remaining = after;
        }
        Ok(())
    }

    fn add_content(&mut self, content: FileContent<'_>) -> Result<(), ParseCertificateError> {
        match content {
            FileContent::Certificates(list) => self.der.extend(list.into_iter().map(<[u8]>::to_vec)),
            FileContent::PrivateKey => self.had_key = true,
            FileContent::KeyStore => return Err(ParseCertificateError::KeyStore),
            FileContent::Other => {}
        }
        Ok(())
    }

    #[must_use]
    pub fn to_pem(&self) -> String {
        let config = EncodeConfig::new().set_line_ending(LineEnding::LF);
        self.der
            .iter()
            .map(|der| pem::encode_config(&Pem::new("CERTIFICATE", der.as_slice()), config))
            .collect()
    }

    /// Whether it has a server's certificate without the CA that issued it. Such trust ends when the server renews it.
    #[must_use]
    pub fn has_pinned_certificate(&self) -> bool {
        let (cas, servers): (Vec<_>, Vec<_>) =
            self.der.iter().filter_map(|der| parse_certificate(der)).partition(is_ca);
        servers
            .iter()
            .any(|server| !names_issuer(server, server) && !cas.iter().any(|ca| names_issuer(server, ca)))
    }

    /// Sorts the certificates as a server sends them. The one with this public key (in the encoding of certificates)
    /// comes first, and after each certificate that of its issuer. Certificates outside the chain come last. If no
    /// certificate has this key, the order stays.
    #[must_use]
    pub fn into_chain(mut self, public_key: &[u8]) -> Vec<Vec<u8>> {
        let is_leaf =
            |der: &Vec<u8>| parse_certificate(der).is_some_and(|leaf| leaf.public_key().raw == public_key);
        let mut chain: Vec<Vec<u8>> = Vec::with_capacity(self.der.len());
        let mut next = self.der.iter().position(is_leaf);
        while let Some(index) = next {
            let certificate = self.der.remove(index);
            let is_issuer = |der: &Vec<u8>| {
                let parent = parse_certificate(der);
                let child = parse_certificate(&certificate);
                parent.zip(child).is_some_and(|(parent, child)| names_issuer(&child, &parent))
            };
            next = self.der.iter().position(is_issuer);
            chain.push(certificate);
        }
        chain.extend(self.der);
        chain
    }
}

fn names_issuer(child: &X509Certificate<'_>, parent: &X509Certificate<'_>) -> bool {
    child.issuer().as_raw() == parent.subject().as_raw()
}

fn is_ca(certificate: &X509Certificate<'_>) -> bool {
    // A root of version 1 has no extensions.
    certificate.is_ca() || (certificate.extensions().is_empty() && names_issuer(certificate, certificate))
}

/// Converts CAs to the form for the configuration: certificates in plain PEM without private keys. A text that
/// already has this form stays unchanged, with its comments.
///
/// # Errors
/// When the text has no certificate, or a damaged one.
pub fn normalize_ca_pem(text: &str) -> Result<String, ParseCertificateError> {
    let file = CertificateFile::parse(text.as_bytes())?;
    // The mark before a key may be damaged, so that the key looks like a remark.
    let has_key = file.had_key || contains_private_key(text);
    Ok(if !has_key && is_plain_pem(text) { text.to_owned() } else { file.to_pem() })
}

/// Whether the text is plain PEM, so that every library can read all its certificates.
fn is_plain_pem(text: &str) -> bool {
    let mut blocks = PemBlocks { remaining: text, line: 1 };
    let mut only_certificates = true;
    while let Ok(Some(PemBlock { label, body, .. })) = blocks.next_block() {
        only_certificates &= label == "CERTIFICATE" && body.lines().all(|line| line.trim() == line);
    }
    let has_odd_ends = text.replace("\r\n", "\n").contains(['\r', '\u{feff}']);
    only_certificates && blocks.remaining != text && !has_odd_ends && separate_markers(text) == text
}

/// Whether a text contains a private key.
#[must_use]
pub fn contains_private_key(text: &str) -> bool {
    text.contains(&format!("{PRIVATE_KEY_LABEL}{PEM_DASHES}"))
}

/// Puts each mark of PEM on its own line, as libraries require, and removes characters that an editor added.
///
/// # Errors
/// When the bytes are not text.
pub fn normalize_pem(bytes: &[u8]) -> Result<String, DecodeTextError> {
    Ok(separate_markers(&unescape_newlines(&decode_lossy(bytes)?)))
}

/// Replaces written-out line ends, which a text from JSON or an environment variable has.
fn unescape_newlines(text: &str) -> String {
    text.replace("\\r", "").replace("\\n", "\n")
}

fn separate_markers(text: &str) -> String {
    let mut output = String::with_capacity(text.len().saturating_add(4));
    let mut remaining = text;
    while let Some(offset) = remaining.find(PEM_BEGIN).into_iter().chain(remaining.find(PEM_END)).min() {
        let (before, marker) = remaining.split_at(offset);
        let label = marker.get(PEM_DASHES.len()..).and_then(|after| after.find(PEM_DASHES));
        let end = label.map(|label| label.saturating_add(2 * PEM_DASHES.len()));
        let Some((marker, after)) = end.and_then(|end| marker.split_at_checked(end)) else { break };
        output.push_str(before);
        if !output.is_empty() && !output.ends_with('\n') {
            output.push('\n');
        }
        output.push_str(marker);
        if !after.is_empty() && !after.starts_with(['\n', '\r']) {
            output.push('\n');
        }
        remaining = after;
    }
    output.push_str(remaining);
    output
}

/// The content between two marks of PEM.
struct PemBlock<'a> {
    label: &'a str,
    body: &'a str,
    line: usize,
}

struct PemBlocks<'a> {
    remaining: &'a str,
    /// The line on which `remaining` begins.
    line: usize,
}

impl<'a> PemBlocks<'a> {
    fn next_block(&mut self) -> Result<Option<PemBlock<'a>>, ParseCertificateError> {
        let Some((before, block)) = self.remaining.split_once(PEM_BEGIN) else { return Ok(None) };
        let line = self.line + before.matches('\n').count();
        let damaged = || ParseCertificateError::Damaged { line };
        let (label, rest) = block.split_once(PEM_DASHES).ok_or_else(damaged)?;
        let (body, after) = rest.split_once(&format!("{PEM_END}{label}{PEM_DASHES}")).ok_or_else(damaged)?;
        self.remaining = after;
        self.line = line + body.matches('\n').count();
        Ok(Some(PemBlock { label, body, line }))
    }
}

fn from_base64(body: &str) -> Option<Vec<u8>> {
    let body: String = body.split_whitespace().collect();
    LENIENT_BASE64.decode(body).ok().filter(|der| !der.is_empty())
}

#[cfg(test)]
mod tests;

//! Reads certificates in all common forms: PEM, also when an editor or the clipboard has changed it; DER, which Windows
//! exports; and PKCS#7. Everything else in the file is left out, above all private keys.

use crate::decode::{BYTE_ORDER_MARK, DecodeTextError, decode};
use crate::der::{self, FileContent};
use base64::Engine as _;
use base64::alphabet::STANDARD;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};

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
    pub fn read(bytes: &[u8]) -> Result<Self, ParseCertificateError> {
        let mut found = Self::default();
        let mut is_request = false;
        // A value of this size has a length of several bytes. No text begins with these bytes.
        if matches!(bytes, [0x30, 0x80..=0x84, ..]) {
            found.add(bytes)?;
        } else {
            is_request = found.add_text(&unescaped(&decode(bytes)?.text))?;
        }
        match (found.der.is_empty(), found.had_key) {
            (false, _) => Ok(found),
            (true, true) => Err(ParseCertificateError::Other("a private key")),
            (true, false) if is_request => Err(ParseCertificateError::Other("a request for a certificate")),
            (true, false) => Err(ParseCertificateError::None),
        }
    }

    /// Adds the certificates in a text. Returns whether the text also contains certificate requests.
    fn add_text(&mut self, text: &str) -> Result<bool, ParseCertificateError> {
        let mut blocks = PemBlocks { text, at: 0 };
        let mut is_request = false;
        while let Some(PemBlock { label, body, line }) = blocks.next()? {
            let before = self.der.len();
            match label {
                // In a `TRUSTED CERTIFICATE`, OpenSSL's trust settings follow the certificate.
                "CERTIFICATE" | "X509 CERTIFICATE" | "PKCS7" | "CMS" | "TRUSTED CERTIFICATE" => {
                    let der = from_base64(body).unwrap_or_default();
                    let first =
                        der::first(&der).filter(|(_, after)| after.is_empty() || label.starts_with('T'));
                    first.map(|(first, _)| self.keep(first)).transpose()?;
                    if self.der.len() == before {
                        return Err(ParseCertificateError::Damaged { line });
                    }
                }
                label if label.ends_with(PRIVATE_KEY_LABEL) => self.had_key = true,
                label => is_request |= label.ends_with("REQUEST"),
            }
        }
        // The text may be the base64 content of a PEM file without the marks.
        if blocks.at == 0
            && let Some(der) = from_base64(text).filter(|der| der.starts_with(&[0x30]))
        {
            self.add(&der)?;
        }
        Ok(is_request)
    }

    /// Adds the certificates in binary data, which may contain several values.
    fn add(&mut self, bytes: &[u8]) -> Result<(), ParseCertificateError> {
        let mut left = bytes;
        while !left.trim_ascii().is_empty() {
            let (first, after) = der::first(left).ok_or(ParseCertificateError::Truncated)?;
            self.keep(first)?;
            left = after;
        }
        Ok(())
    }

    fn keep(&mut self, held: FileContent<'_>) -> Result<(), ParseCertificateError> {
        match held {
            FileContent::Certificate(der) => self.der.push(der.to_vec()),
            FileContent::Signed(list) => self.der.extend(list.into_iter().map(<[u8]>::to_vec)),
            FileContent::PrivateKey => self.had_key = true,
            FileContent::KeyStore => return Err(ParseCertificateError::KeyStore),
            FileContent::Other => {}
        }
        Ok(())
    }

    #[must_use]
    pub fn to_pem(&self) -> String {
        let mut pem = String::new();
        for der in &self.der {
            pem.push_str("-----BEGIN CERTIFICATE-----\n");
            let body = LENIENT_BASE64.encode(der);
            let mut left = body.as_str();
            while !left.is_empty() {
                let (line, after) = left.split_at_checked(64).unwrap_or((left, ""));
                pem.push_str(line);
                pem.push('\n');
                left = after;
            }
            pem.push_str("-----END CERTIFICATE-----\n");
        }
        pem
    }

    /// Sorts the certificates as a server sends them. The one with this public key (in the encoding of certificates)
    /// comes first, and after each certificate that of its issuer. Certificates outside the chain come last. If no
    /// certificate has this key, the order stays.
    #[must_use]
    pub fn chain_of(mut self, public_key: &[u8]) -> Vec<Vec<u8>> {
        let is_own = |der: &Vec<u8>| der::parts(der).is_some_and(|parts| parts.public_key == public_key);
        let mut chain: Vec<Vec<u8>> = Vec::with_capacity(self.der.len());
        let mut next = self.der.iter().position(is_own);
        while let Some(place) = next {
            let signed = self.der.remove(place);
            let is_above = |der: &Vec<u8>| {
                let above = der::parts(der);
                let below = der::parts(&signed);
                above.zip(below).is_some_and(|(above, below)| above.subject == below.issuer)
            };
            next = self.der.iter().position(is_above);
            chain.push(signed);
        }
        chain.extend(self.der);
        chain
    }
}

/// Converts authorities to the form for the configuration: certificates in plain PEM without private keys. A text that
/// already has this form stays unchanged, with its comments.
///
/// # Errors
/// When the text has no certificate, or a damaged one.
pub fn authorities(text: &str) -> Result<String, ParseCertificateError> {
    let found = CertificateFile::read(text.as_bytes())?;
    // The mark before a key may be damaged, so that the key looks like a remark.
    let has_key = found.had_key || holds_key(text);
    Ok(if !has_key && is_plain(text) { text.to_owned() } else { found.to_pem() })
}

/// Whether the text is plain PEM, so that every library can read all its certificates.
fn is_plain(text: &str) -> bool {
    let mut blocks = PemBlocks { text, at: 0 };
    let mut only_certificates = true;
    while let Ok(Some(PemBlock { label, body, .. })) = blocks.next() {
        only_certificates &= label == "CERTIFICATE" && body.lines().all(|line| line.trim() == line);
    }
    let has_odd_ends = text.replace("\r\n", "\n").contains(['\r', BYTE_ORDER_MARK]);
    only_certificates && blocks.at > 0 && !has_odd_ends && separated(text) == text
}

/// Whether a text contains a private key.
#[must_use]
pub fn holds_key(text: &str) -> bool {
    text.contains(&format!("{PRIVATE_KEY_LABEL}{PEM_DASHES}"))
}

/// Puts each mark of PEM on its own line, as libraries require, and removes characters that an editor added.
///
/// # Errors
/// When the bytes are not text.
pub fn plain_pem(bytes: &[u8]) -> Result<String, DecodeTextError> {
    Ok(separated(&unescaped(&decode(bytes)?.text)))
}

/// Replaces written-out line ends, which a text from JSON or an environment variable has.
fn unescaped(text: &str) -> String {
    text.replace("\\r", "").replace("\\n", "\n")
}

fn separated(text: &str) -> String {
    let mut separated = String::with_capacity(text.len().saturating_add(4));
    let mut left = text;
    while let Some(at) = left.find(PEM_BEGIN).into_iter().chain(left.find(PEM_END)).min() {
        let (before, mark) = left.split_at(at);
        let label = mark.get(PEM_DASHES.len()..).and_then(|after| after.find(PEM_DASHES));
        let end = label.map(|label| label.saturating_add(2 * PEM_DASHES.len()));
        let Some((mark, after)) = end.and_then(|end| mark.split_at_checked(end)) else { break };
        separated.push_str(before);
        if !separated.is_empty() && !separated.ends_with('\n') {
            separated.push('\n');
        }
        separated.push_str(mark);
        if !after.is_empty() && !after.starts_with(['\n', '\r']) {
            separated.push('\n');
        }
        left = after;
    }
    separated.push_str(left);
    separated
}

/// The content between two marks of PEM.
struct PemBlock<'a> {
    label: &'a str,
    body: &'a str,
    line: usize,
}

struct PemBlocks<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> PemBlocks<'a> {
    fn next(&mut self) -> Result<Option<PemBlock<'a>>, ParseCertificateError> {
        let left = self.text.get(self.at..).unwrap_or_default();
        let Some(begin) = left.find(PEM_BEGIN) else { return Ok(None) };
        let before = self.text.get(..self.at.saturating_add(begin)).unwrap_or_default();
        let line = before.matches('\n').count().saturating_add(1);
        let damaged = || ParseCertificateError::Damaged { line };
        let begun = left.get(begin.saturating_add(PEM_BEGIN.len())..).unwrap_or_default();
        let (label, rest) = begun.split_once(PEM_DASHES).ok_or_else(damaged)?;
        let (body, after) = rest.split_once(&format!("{PEM_END}{label}{PEM_DASHES}")).ok_or_else(damaged)?;
        self.at = self.text.len().saturating_sub(after.len());
        Ok(Some(PemBlock { label, body, line }))
    }
}

fn from_base64(body: &str) -> Option<Vec<u8>> {
    let body: String = body.split_whitespace().collect();
    LENIENT_BASE64.decode(body).ok().filter(|der| !der.is_empty())
}

#[cfg(test)]
mod tests;

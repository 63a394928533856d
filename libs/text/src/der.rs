//! Reads just enough ASN.1 to distinguish the contents of certificate files: tags, lengths and nesting. The libraries
//! that use a certificate check its signature and dates.

/// How deep values of indefinite length may be nested.
const MAX_DEPTH: usize = 16;

const TAG_BOOLEAN: u8 = 0x01;
const TAG_INTEGER: u8 = 0x02;
const TAG_BIT_STRING: u8 = 0x03;
const TAG_OCTET_STRING: u8 = 0x04;
const TAG_OID: u8 = 0x06;
const TAG_SEQUENCE: u8 = 0x30;
const TAG_SET: u8 = 0x31;
/// The tag of a part that has the number 0 instead of a type.
const TAG_CONTEXT_0: u8 = 0xa0;
const TAG_EXTENSIONS: u8 = 0xa3;

/// PKCS#7 signed data, 1.2.840.113549.1.7.2.
const SIGNED_DATA_OID: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02";
/// 2.5.29.19.
const BASIC_CONSTRAINTS_OID: &[u8] = b"\x55\x1d\x13";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct DerValue<'a> {
    tag: u8,
    content: &'a [u8],
    /// The content with tag and length.
    raw: &'a [u8],
}

/// The kind of a binary file's content.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum FileContent<'a> {
    Certificate(&'a [u8]),
    /// A PKCS#7 file with these certificates.
    Signed(Vec<&'a [u8]>),
    /// A PKCS#12 file.
    KeyStore,
    PrivateKey,
    Other,
}

/// The names and the key of a certificate in their encoded form.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CertificateParts<'a> {
    pub(crate) issuer: &'a [u8],
    pub(crate) subject: &'a [u8],
    pub(crate) public_key: &'a [u8],
    pub(crate) is_ca: bool,
}

/// Splits off the next value.
fn parse_value(input: &[u8], depth: usize) -> Option<(DerValue<'_>, &[u8])> {
    let (tag, rest) = input.split_first()?;
    let (length, rest) = rest.split_first()?;
    // Certificate files have no tags of several bytes.
    if tag & 0x1f == 0x1f {
        return None;
    }
    let (content, after) = match *length {
        0x80 => {
            let depth = depth.checked_sub(1)?;
            let mut remaining = rest;
            while !remaining.starts_with(&[0, 0]) {
                remaining = parse_value(remaining, depth)?.1;
            }
            (rest.get(..rest.len().checked_sub(remaining.len())?)?, remaining.get(2..)?)
        }
        short @ 0..0x80 => rest.split_at_checked(usize::from(short))?,
        long => {
            let (length, rest) =
                rest.split_at_checked(usize::from(long & 0x7f)).filter(|(n, _)| n.len() <= 4)?;
            let length = length.iter().fold(0, |length, byte| length << 8 | usize::from(*byte));
            rest.split_at_checked(length)?
        }
    };
    let raw = input.get(..input.len().checked_sub(after.len())?)?;
    Some((DerValue { tag: *tag, content, raw }, after))
}

/// The values inside a value; `None` if the content is malformed.
fn parse_children(content: &[u8]) -> Option<Vec<DerValue<'_>>> {
    let mut values = Vec::new();
    let mut remaining = content;
    while !remaining.is_empty() {
        let (value, after) = parse_value(remaining, MAX_DEPTH)?;
        values.push(value);
        remaining = after;
    }
    Some(values)
}

/// Classifies the first value, and returns it with the bytes after it. Returns `None` if the value is incomplete.
pub(crate) fn classify_first(bytes: &[u8]) -> Option<(FileContent<'_>, &[u8])> {
    let (value, after) = parse_value(bytes, MAX_DEPTH)?;
    Some((classify(value).unwrap_or(FileContent::Other), after))
}

fn classify(value: DerValue<'_>) -> Option<FileContent<'_>> {
    if value.tag != TAG_SEQUENCE {
        return None;
    }
    let values = parse_children(value.content)?;
    let tags: Vec<u8> = values.iter().map(|value| value.tag).collect();
    match (tags.as_slice(), values.as_slice()) {
        _ if is_certificate(value) => Some(FileContent::Certificate(value.raw)),
        ([TAG_OID, TAG_CONTEXT_0], [kind, content]) if kind.content == SIGNED_DATA_OID => {
            Some(FileContent::Signed(pkcs7_certificates(*content)?))
        }
        (
            [TAG_INTEGER, TAG_SEQUENCE, TAG_OCTET_STRING, ..] | [TAG_INTEGER, TAG_INTEGER, TAG_INTEGER, ..],
            _,
        )
        | ([TAG_INTEGER, TAG_OCTET_STRING, ..] | [TAG_SEQUENCE, TAG_OCTET_STRING], _) => {
            Some(FileContent::PrivateKey)
        }
        ([TAG_INTEGER, TAG_SEQUENCE, ..], [version, ..]) if version.content == [3] => {
            Some(FileContent::KeyStore)
        }
        _ => None,
    }
}

/// Whether this is what was signed, with the parts of a certificate, then how, then the signature.
fn is_certificate(value: DerValue<'_>) -> bool {
    let values = parse_children(value.content).unwrap_or_default();
    let tags: Vec<u8> = values.iter().map(|value| value.tag).collect();
    value.tag == TAG_SEQUENCE
        && tags == [TAG_SEQUENCE, TAG_SEQUENCE, TAG_BIT_STRING]
        && values.first().is_some_and(|signed| parse_tbs_certificate(*signed).is_some())
}

/// The certificates in PKCS#7 signed data.
fn pkcs7_certificates(content: DerValue<'_>) -> Option<Vec<&[u8]>> {
    let (signed, _) = parse_value(content.content, MAX_DEPTH)?;
    let values = parse_children(signed.content)?;
    let [version, digests, ..] = values.as_slice() else { return None };
    if (version.tag, digests.tag) != (TAG_INTEGER, TAG_SET) {
        return None;
    }
    let Some(list) = values.iter().find(|value| value.tag == TAG_CONTEXT_0) else { return Some(Vec::new()) };
    let certificates = parse_children(list.content)?.into_iter().filter(|value| is_certificate(*value));
    Some(certificates.map(|value| value.raw).collect())
}

/// The parts of a certificate; `None` if these bytes are no certificate.
pub(crate) fn parse_certificate(certificate: &[u8]) -> Option<CertificateParts<'_>> {
    let (value, _) = parse_value(certificate, MAX_DEPTH)?;
    parse_tbs_certificate(*parse_children(value.content)?.first()?)
}

fn parse_tbs_certificate(signed: DerValue<'_>) -> Option<CertificateParts<'_>> {
    let values = parse_children(signed.content)?;
    let values = match values.as_slice() {
        // Certificates of version 1 omit the version.
        [version, rest @ ..] if version.tag == TAG_CONTEXT_0 => rest,
        all => all,
    };
    let [serial, algorithm, issuer, dates, subject, public_key, ..] = values else { return None };
    let sequences = [algorithm, issuer, dates, subject, public_key];
    let is_valid = serial.tag == TAG_INTEGER && sequences.iter().all(|value| value.tag == TAG_SEQUENCE);
    is_valid.then_some(CertificateParts {
        issuer: issuer.raw,
        subject: subject.raw,
        public_key: public_key.raw,
        is_ca: match values.iter().find(|value| value.tag == TAG_EXTENSIONS) {
            Some(extensions) => read_ca_flag(*extensions) == Some(true),
            // A root of version 1.
            None => issuer.raw == subject.raw,
        },
    })
}

/// `cA` of the basic constraints (RFC 5280, 4.2.1.9).
fn read_ca_flag(extensions: DerValue<'_>) -> Option<bool> {
    let (list, _) = parse_value(extensions.content, MAX_DEPTH)?;
    let fields = parse_children(list.content)?
        .into_iter()
        .filter_map(|extension| parse_children(extension.content))
        .find(|fields| fields.first().is_some_and(|id| id.content == BASIC_CONSTRAINTS_OID))?;
    let (constraints, _) = parse_value(fields.last()?.content, MAX_DEPTH)?;
    let (flag, _) = parse_value(constraints.content, MAX_DEPTH)?;
    Some(flag.tag == TAG_BOOLEAN && flag.content != [0])
}

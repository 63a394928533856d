//! Reads just enough ASN.1 to distinguish the contents of certificate files: tags, lengths and nesting. The libraries
//! that use a certificate check its signature and dates.

/// How deep values of indefinite length may be nested.
const DEEPEST: usize = 16;

const INTEGER: u8 = 0x02;
const BIT_STRING: u8 = 0x03;
const OCTET_STRING: u8 = 0x04;
const OBJECT: u8 = 0x06;
const SEQUENCE: u8 = 0x30;
const SET: u8 = 0x31;
/// The tag of a part that has the number 0 instead of a type.
const FIRST: u8 = 0xa0;

/// PKCS#7 signed data, 1.2.840.113549.1.7.2.
const SIGNED_DATA: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Value<'a> {
    tag: u8,
    content: &'a [u8],
    /// The content with tag and length.
    whole: &'a [u8],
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
pub(crate) struct Parts<'a> {
    pub(crate) issuer: &'a [u8],
    pub(crate) subject: &'a [u8],
    pub(crate) public_key: &'a [u8],
}

/// Splits off the next value.
fn take(input: &[u8], depth: usize) -> Option<(Value<'_>, &[u8])> {
    let (tag, rest) = input.split_first()?;
    let (length, rest) = rest.split_first()?;
    // Certificate files have no tags of several bytes.
    if tag & 0x1f == 0x1f {
        return None;
    }
    let (content, after) = match *length {
        0x80 => {
            let depth = depth.checked_sub(1)?;
            let mut left = rest;
            while !left.starts_with(&[0, 0]) {
                left = take(left, depth)?.1;
            }
            (rest.get(..rest.len().checked_sub(left.len())?)?, left.get(2..)?)
        }
        short @ 0..0x80 => rest.split_at_checked(usize::from(short))?,
        long => {
            let (length, rest) =
                rest.split_at_checked(usize::from(long & 0x7f)).filter(|(n, _)| n.len() <= 4)?;
            let length = length.iter().fold(0, |length, byte| length << 8 | usize::from(*byte));
            rest.split_at_checked(length)?
        }
    };
    let whole = input.get(..input.len().checked_sub(after.len())?)?;
    Some((Value { tag: *tag, content, whole }, after))
}

/// The values inside a value; `None` if the content is malformed.
fn inside(content: &[u8]) -> Option<Vec<Value<'_>>> {
    let mut values = Vec::new();
    let mut left = content;
    while !left.is_empty() {
        let (value, after) = take(left, DEEPEST)?;
        values.push(value);
        left = after;
    }
    Some(values)
}

/// Classifies the first value, and returns it with the bytes after it. Returns `None` if the value is incomplete.
pub(crate) fn first(bytes: &[u8]) -> Option<(FileContent<'_>, &[u8])> {
    let (value, after) = take(bytes, DEEPEST)?;
    Some((classify(value).unwrap_or(FileContent::Other), after))
}

fn classify(value: Value<'_>) -> Option<FileContent<'_>> {
    if value.tag != SEQUENCE {
        return None;
    }
    let values = inside(value.content)?;
    let tags: Vec<u8> = values.iter().map(|value| value.tag).collect();
    match (tags.as_slice(), values.as_slice()) {
        _ if is_certificate(value) => Some(FileContent::Certificate(value.whole)),
        ([OBJECT, FIRST], [kind, content]) if kind.content == SIGNED_DATA => {
            Some(FileContent::Signed(certificates(*content)?))
        }
        ([INTEGER, SEQUENCE, OCTET_STRING, ..] | [INTEGER, INTEGER, INTEGER, ..], _)
        | ([INTEGER, OCTET_STRING, ..] | [SEQUENCE, OCTET_STRING], _) => Some(FileContent::PrivateKey),
        ([INTEGER, SEQUENCE, ..], [version, ..]) if version.content == [3] => Some(FileContent::KeyStore),
        _ => None,
    }
}

/// Whether this is what was signed, with the parts of a certificate, then how, then the signature.
fn is_certificate(value: Value<'_>) -> bool {
    let values = inside(value.content).unwrap_or_default();
    let tags: Vec<u8> = values.iter().map(|value| value.tag).collect();
    value.tag == SEQUENCE
        && tags == [SEQUENCE, SEQUENCE, BIT_STRING]
        && values.first().is_some_and(|signed| parts_of(*signed).is_some())
}

/// The certificates in PKCS#7 signed data.
fn certificates(content: Value<'_>) -> Option<Vec<&[u8]>> {
    let (signed, _) = take(content.content, DEEPEST)?;
    let values = inside(signed.content)?;
    let [version, digests, ..] = values.as_slice() else { return None };
    if (version.tag, digests.tag) != (INTEGER, SET) {
        return None;
    }
    let Some(list) = values.iter().find(|value| value.tag == FIRST) else { return Some(Vec::new()) };
    let certificates = inside(list.content)?.into_iter().filter(|value| is_certificate(*value));
    Some(certificates.map(|value| value.whole).collect())
}

/// The parts of a certificate; `None` if these bytes are no certificate.
pub(crate) fn parts(certificate: &[u8]) -> Option<Parts<'_>> {
    let (value, _) = take(certificate, DEEPEST)?;
    parts_of(*inside(value.content)?.first()?)
}

fn parts_of(signed: Value<'_>) -> Option<Parts<'_>> {
    let values = inside(signed.content)?;
    let values = match values.as_slice() {
        // Certificates of version 1 omit the version.
        [version, rest @ ..] if version.tag == FIRST => rest,
        all => all,
    };
    let [serial, algorithm, issuer, dates, subject, public_key, ..] = values else { return None };
    let sequences = [algorithm, issuer, dates, subject, public_key];
    let fits = serial.tag == INTEGER && sequences.iter().all(|value| value.tag == SEQUENCE);
    fits.then_some(Parts { issuer: issuer.whole, subject: subject.whole, public_key: public_key.whole })
}

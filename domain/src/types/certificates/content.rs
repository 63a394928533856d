//! Distinguishes the binary contents of certificate files. The libraries that use a certificate check its signature and dates.

use x509_parser::asn1_rs::{Any, FromBer as _, FromDer as _};
use x509_parser::certificate::X509Certificate;

const TAG_INTEGER: u8 = 0x02;
const TAG_OCTET_STRING: u8 = 0x04;
const TAG_OID: u8 = 0x06;
const TAG_SEQUENCE: u8 = 0x30;
/// The tag of a part that has the number 0 instead of a type.
const TAG_CONTEXT_0: u8 = 0xa0;

/// PKCS#7 signed data, 1.2.840.113549.1.7.2.
const SIGNED_DATA_OID: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02";

struct BerValue<'a> {
    tag: u8,
    content: &'a [u8],
    /// The content with tag and length.
    raw: &'a [u8],
}

/// The kind of a binary file's content.
pub(super) enum FileContent<'a> {
    /// One certificate, or those of a PKCS#7 file.
    Certificates(Vec<&'a [u8]>),
    /// A PKCS#12 file.
    KeyStore,
    PrivateKey,
    Other,
}

pub(super) fn parse_certificate(der: &[u8]) -> Option<X509Certificate<'_>> {
    X509Certificate::from_der(der).ok().map(|(_, certificate)| certificate)
}

/// Classifies the first value, and returns it with the bytes after it. Returns `None` if the value is incomplete.
pub(super) fn classify_first(bytes: &[u8]) -> Option<(FileContent<'_>, &[u8])> {
    let (value, after) = split_value(bytes)?;
    Some((classify(&value).unwrap_or(FileContent::Other), after))
}

fn classify<'a>(value: &BerValue<'a>) -> Option<FileContent<'a>> {
    let values = children(value).filter(|_| value.tag == TAG_SEQUENCE)?;
    let tags: Vec<u8> = values.iter().map(|value| value.tag).collect();
    match (tags.as_slice(), values.as_slice()) {
        _ if parse_certificate(value.raw).is_some() => Some(FileContent::Certificates(vec![value.raw])),
        ([TAG_OID, TAG_CONTEXT_0], [kind, content]) if kind.content == SIGNED_DATA_OID => {
            pkcs7_certificates(content).map(FileContent::Certificates)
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

/// The certificates in PKCS#7 signed data, in their order and with their own bytes. The crate `cms` keeps no bytes.
fn pkcs7_certificates<'a>(content: &BerValue<'a>) -> Option<Vec<&'a [u8]>> {
    let (signed, _) = split_value(content.content)?;
    let list = children(&signed)?.into_iter().find(|value| value.tag == TAG_CONTEXT_0)?;
    let members = children(&list)?.into_iter().map(|value| value.raw);
    Some(members.filter(|der| parse_certificate(der).is_some()).collect())
}

fn split_value(bytes: &[u8]) -> Option<(BerValue<'_>, &[u8])> {
    let (after, value) = Any::from_ber(bytes).ok()?;
    Some((BerValue { tag: *bytes.first()?, content: value.data, raw: bytes.strip_suffix(after)? }, after))
}

/// The values inside a value; `None` if the content is malformed.
fn children<'a>(parent: &BerValue<'a>) -> Option<Vec<BerValue<'a>>> {
    let mut values = Vec::new();
    let mut remaining = parent.content;
    while !remaining.is_empty() {
        let (value, after) = split_value(remaining)?;
        values.push(value);
        remaining = after;
    }
    Some(values)
}

//! Reads and writes the few DER values of Kerberos messages. The reader does not recurse and never allocates by a length from its input.

use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use x509_parser::asn1_rs::{Any, FromDer as _};

pub(super) const INTEGER: u8 = 0x02;
pub(super) const BIT_STRING: u8 = 0x03;
pub(super) const OCTET_STRING: u8 = 0x04;
pub(super) const OID: u8 = 0x06;
pub(super) const GENERALIZED_TIME: u8 = 0x18;
pub(super) const GENERAL_STRING: u8 = 0x1b;
pub(super) const SEQUENCE: u8 = 0x30;
pub(super) const APPLICATION_CLASS: u8 = 0x60;
pub(super) const CONTEXT_CLASS: u8 = 0xa0;

/// Splits the first value off: its tag, its content and what follows.
pub(super) fn split_value(bytes: &[u8]) -> Option<(u8, &[u8], &[u8])> {
    let (rest, value) = Any::from_der(bytes).ok()?;
    Some((*bytes.first()?, value.data, rest))
}

/// The content of the first value, if it has this tag.
pub(super) fn content(bytes: &[u8], tag: u8) -> Option<&[u8]> {
    split_value(bytes).filter(|(found, ..)| *found == tag).map(|(_, content, _)| content)
}

/// A sequence of numbered fields.
#[derive(Clone, Copy)]
pub(super) struct DerFields<'a>(&'a [u8]);

impl<'a> DerFields<'a> {
    pub(super) fn from_sequence(bytes: &'a [u8]) -> Option<Self> {
        content(bytes, SEQUENCE).map(Self)
    }

    /// The fields of the message with this application number.
    pub(super) fn from_message(bytes: &'a [u8], number: u8) -> Option<Self> {
        Self::from_sequence(content(bytes, APPLICATION_CLASS | number)?)
    }

    /// The whole value in a field.
    pub(super) fn get(self, number: u8) -> Option<&'a [u8]> {
        let mut rest = self.0;
        loop {
            let (tag, content, after) = split_value(rest)?;
            if tag == CONTEXT_CLASS | number {
                return Some(content);
            }
            rest = after;
        }
    }

    pub(super) fn content(self, number: u8, tag: u8) -> Option<&'a [u8]> {
        content(self.get(number)?, tag)
    }

    pub(super) fn fields(self, number: u8) -> Option<Self> {
        Self::from_sequence(self.get(number)?)
    }

    pub(super) fn text(self, number: u8) -> Option<&'a str> {
        str::from_utf8(self.content(number, GENERAL_STRING)?).ok()
    }

    /// A time such as `20240229120000Z`. Times before 1970 are refused.
    pub(super) fn time(self, number: u8) -> Option<Timestamp> {
        let digits = self.content(number, GENERALIZED_TIME)?.strip_suffix(b"Z")?;
        if digits.len() != 14 || !digits.iter().all(u8::is_ascii_digit) {
            return None;
        }
        let seconds = utc::parse_generalized(str::from_utf8(digits).ok()?)?;
        u64::try_from(seconds * 1_000).ok().map(Timestamp)
    }
}

pub(super) fn encode_value(tag: u8, content: &[u8]) -> Vec<u8> {
    let [.., high, low] = content.len().to_be_bytes();
    let length = match content.len() {
        0..0x80 => vec![low],
        0x80..0x100 => vec![0x81, low],
        _ => vec![0x82, high, low],
    };
    [&[tag], length.as_slice(), content].concat()
}

pub(super) fn encode_fields<const N: usize>(fields: [(u8, Vec<u8>); N]) -> Vec<u8> {
    encode_value(
        SEQUENCE,
        &fields.map(|(number, content)| encode_value(CONTEXT_CLASS | number, &content)).concat(),
    )
}

pub(super) fn encode_text(text: &str) -> Vec<u8> {
    encode_value(GENERAL_STRING, text.as_bytes())
}

pub(super) fn encode_time(time: &str) -> Vec<u8> {
    encode_value(GENERALIZED_TIME, time.as_bytes())
}

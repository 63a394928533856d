//! What the fuzzer's bytes mean: a key, the two parts of a message before it is signed, and changes to it afterwards.

use crate::key::Key;

const SEPARATOR: &[u8] = b"\n--\n";

/// A message as it is sent.
pub(crate) type Fields = [Vec<u8>; 3];

#[derive(Clone)]
pub(crate) struct Input {
    pub(crate) key: Key,
    pub(crate) parts: [Vec<u8>; 2],
    /// Each has a field, a place of two bytes, the numbers of bytes to remove and to insert, and the bytes to insert.
    splices: Vec<u8>,
}

impl Input {
    pub(crate) fn parse(data: &[u8]) -> Option<Self> {
        let (key, rest) = data.split_first()?;
        let (first, rest) = split_at_text(rest, SEPARATOR)?;
        let (second, splices) = split_at_text(rest, SEPARATOR)?;
        let key = Key::ALL[usize::from(*key) % Key::ALL.len()];
        Some(Self { key, parts: [first.into(), second.into()], splices: splices.into() })
    }

    /// Applies the changes that follow the signature. A negative place counts from the end.
    pub(crate) fn apply_splices(&self, mut fields: Fields) -> Fields {
        let mut splices = self.splices.as_slice();
        while let Some((&[field, high, low, removed, inserted], rest)) = splices.split_first_chunk::<5>()
            && let Some((inserted, rest)) = rest.split_at_checked(inserted.into())
        {
            let field = &mut fields[usize::from(field) % 3];
            let start = isize::from(i16::from_be_bytes([high, low]));
            let start = start.rem_euclid(field.len().cast_signed() + 1).cast_unsigned();
            let end = field.len().min(start + usize::from(removed));
            field.splice(start..end, inserted.iter().copied());
            splices = rest;
        }
        fields
    }
}

fn split_at_text<'d>(data: &'d [u8], text: &[u8]) -> Option<(&'d [u8], &'d [u8])> {
    let at = data.windows(text.len()).position(|window| window == text)?;
    Some((&data[..at], &data[at + text.len()..]))
}

#[cfg(test)]
impl Input {
    pub(crate) fn new(key: Key, parts: [Vec<u8>; 2]) -> Self {
        Self { key, parts, splices: Vec::new() }
    }

    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        let [first, second] = &self.parts;
        [&[b'0' + self.key as u8][..], first, SEPARATOR, second, SEPARATOR, &self.splices].concat()
    }

    /// Replaces the first occurrence of a text before the message is signed.
    pub(crate) fn replaced(&self, old: impl AsRef<[u8]>, new: impl AsRef<[u8]>) -> Self {
        let bytes = self.to_bytes();
        let (before, after) = split_at_text(&bytes, old.as_ref()).expect("the input has this text");
        Self::parse(&[before, new.as_ref(), after].concat()).unwrap()
    }

    /// Changes a field after the message is signed.
    pub(crate) fn spliced(&self, field: u8, start: i16, removed: u8, inserted: &[u8]) -> Self {
        let [high, low] = start.to_be_bytes();
        let head = [field, high, low, removed, inserted.len().try_into().unwrap()];
        Self { splices: [&self.splices[..], &head, inserted].concat(), ..self.clone() }
    }
}

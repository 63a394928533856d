//! Stores a document in the values of one LDAP attribute. A small document is a single value. A large one is split, and each
//! piece begins with `pqc1 TERM.INDEX PLACE/COUNT SHA256 `: the fence of the write, the number of the piece, and the
//! hash of the whole document. By this a reader detects missing pieces and pieces of different writes, in any order.
//!
//! Invariant: [`join`] returns the document that [`split`] was given, or nothing.

use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::fmt::Display;

const CHUNK_PREFIX: &str = "pqc1";
/// The most bytes of the document in one value.
const MAX_CHUNK_BYTES: usize = 32 * 1024;
/// The most pieces. A domain controller returns no more than 1500 values at a time.
const MAX_CHUNKS: usize = 256;

/// The document is larger than 8 MiB.
#[derive(Debug)]
pub struct DocumentTooLargeError;

/// The values for a document. The fence is one word.
pub fn split(bytes: &[u8], fence: impl Display) -> Result<Vec<Vec<u8>>, DocumentTooLargeError> {
    if bytes.len() <= MAX_CHUNK_BYTES {
        return Ok(vec![bytes.to_vec()]);
    }
    let chunks = split_at_char_boundaries(bytes);
    if chunks.len() > MAX_CHUNKS {
        return Err(DocumentTooLargeError);
    }
    let count = chunks.len();
    let hash = sha256_hex(bytes);
    let value = |(index, chunk): (usize, &&[u8])| {
        let mut value = format!("{CHUNK_PREFIX} {fence} {}/{count} {hash} ", index + 1).into_bytes();
        value.extend_from_slice(chunk);
        value
    };
    Ok(chunks.iter().enumerate().map(value).collect())
}

/// Splits only between characters, since the attribute holds text.
fn split_at_char_boundaries(mut bytes: &[u8]) -> Vec<&[u8]> {
    let is_continuation = |byte: &u8| byte & 0b1100_0000 == 0b1000_0000;
    let mut chunks = Vec::new();
    while !bytes.is_empty() {
        let mut end = MAX_CHUNK_BYTES.min(bytes.len());
        while end > MAX_CHUNK_BYTES - 4 && bytes.get(end).is_some_and(is_continuation) {
            end -= 1;
        }
        let (chunk, rest) = bytes.split_at(end);
        chunks.push(chunk);
        bytes = rest;
    }
    chunks
}

/// Joins the values of [`split`], if they are complete and of one write.
#[must_use]
pub fn join(values: &[&[u8]]) -> Option<Vec<u8>> {
    let whole = match values {
        [whole] if !whole.starts_with(CHUNK_PREFIX.as_bytes()) => return Some(whole.to_vec()),
        values => values,
    };
    let mut chunks = BTreeMap::new();
    let mut common_header = None;
    for value in whole {
        let mut parts = value.splitn(5, |byte| *byte == b' ');
        let prefix = parts.next()?;
        let fence = parts.next()?;
        let index = parts.next()?;
        let hash = parts.next()?;
        let (index, count) = std::str::from_utf8(index).ok()?.split_once('/')?;
        let index: usize = index.parse().ok()?;
        let count: usize = count.parse().ok()?;
        let header = (prefix, fence, count, hash);
        if prefix != CHUNK_PREFIX.as_bytes() || *common_header.get_or_insert(header) != header {
            return None;
        }
        chunks.insert(index, parts.next()?);
    }
    let (_, _, count, expected) = common_header?;
    let is_complete = chunks.len() == count && chunks.keys().copied().eq(1..=count);
    let document = chunks.into_values().collect::<Vec<_>>().concat();
    (is_complete && sha256_hex(&document).as_bytes() == expected).then_some(document)
}

fn sha256_hex(document: &[u8]) -> String {
    Sha256::digest(document).iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const FENCE: &str = "3.141";

    fn joined(values: &[Vec<u8>]) -> Option<Vec<u8>> {
        join(&values.iter().map(Vec::as_slice).collect::<Vec<_>>())
    }

    fn large(letter: &str) -> Vec<u8> {
        letter.repeat(50_000).into_bytes()
    }

    #[test]
    fn a_small_document_is_one_value_as_it_is() {
        let document = b"{}".to_vec();
        assert_eq!(split(&document, FENCE).unwrap(), [b"{}"]);
        assert_eq!(joined(&[b"{}".to_vec()]), Some(document));
    }

    #[test]
    fn mixed_missing_and_changed_pieces_are_detected() {
        let one = split(&large("a"), FENCE).unwrap();
        let two = split(&large("b"), FENCE).unwrap();
        let later = split(&large("a"), "3.142").unwrap();
        assert_eq!(joined(&one), Some(large("a")));
        let mut changed = one.clone();
        *changed[1].last_mut().unwrap() = b'x';
        let [a, b] = [&one[0], &one[1]].map(Clone::clone);
        let torn: [Vec<Vec<u8>>; 7] = [
            vec![],
            vec![a.clone()],
            vec![b.clone()],
            vec![a.clone(), two[1].clone()],
            vec![a.clone(), later[1].clone()],
            vec![a, b, two[0].clone()],
            changed,
        ];
        for values in torn {
            assert_eq!(joined(&values), None);
        }
    }

    #[test]
    fn a_document_that_is_too_large_is_refused() {
        assert!(split(&vec![b'a'; MAX_CHUNK_BYTES * MAX_CHUNKS + 1], FENCE).is_err());
    }

    proptest! {
        #[test]
        fn any_document_is_read_back_in_any_order_and_stays_text(
            text in "[a-zé€😀]{1,40}", times in 1_usize..8000, turn in any::<usize>()
        ) {
            let document = text.repeat(times).into_bytes();
            let mut values = split(&document, FENCE).unwrap();
            for value in &values {
                prop_assert!(std::str::from_utf8(value).is_ok() && value.len() <= MAX_CHUNK_BYTES + 200);
            }
            let turn = turn % values.len();
            values.rotate_left(turn);
            prop_assert_eq!(joined(&values), Some(document));
        }

        #[test]
        fn any_values_are_read_without_a_panic(values in proptest::collection::vec(any::<Vec<u8>>(), 0..4)) {
            joined(&values);
        }
    }
}

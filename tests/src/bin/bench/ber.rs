//! The part of BER that LDAP uses (RFC 4511, 5.1).

pub(crate) const INTEGER: u8 = 0x02;
pub(crate) const OCTETS: u8 = 0x04;
pub(crate) const ENUMERATED: u8 = 0x0A;
pub(crate) const SEQUENCE: u8 = 0x30;
pub(crate) const SET: u8 = 0x31;

/// An element of BER with its length in the definite form.
pub(crate) fn element(tag: u8, content: &[u8]) -> Vec<u8> {
    let length = (content.len() as u32).to_be_bytes();
    let header = match content.len() {
        0..128 => vec![tag, content.len() as u8],
        _ => [[tag, 0x84].as_slice(), &length].concat(),
    };
    [header.as_slice(), content].concat()
}

/// Returns the first element's tag, its content and the remaining bytes; `None` while the element is incomplete.
pub(crate) fn first(bytes: &[u8]) -> Option<(u8, &[u8], &[u8])> {
    let (&[tag, short], rest) = bytes.split_first_chunk()?;
    let (length, rest) = if short < 0x80 {
        (usize::from(short), rest)
    } else {
        let (length, rest) = rest.split_at_checked(usize::from(short & 0x7F))?;
        (length.iter().fold(0, |sum, byte| sum << 8 | usize::from(*byte)), rest)
    };
    let (content, rest) = rest.split_at_checked(length)?;
    Some((tag, content, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_element_is_read_as_it_was_written() {
        for length in [0, 1, 127, 128, 70_000] {
            let content = vec![7; length];
            let bytes = [element(SEQUENCE, &content), vec![1]].concat();
            assert_eq!(first(&bytes), Some((SEQUENCE, content.as_slice(), [1].as_slice())));
            assert_eq!(first(&bytes[..bytes.len() - 2]), None);
        }
    }
}

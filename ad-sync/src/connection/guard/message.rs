//! Checks the structure of LDAP messages (RFC 4511, 4.1.1): lengths, depth, number of elements, and the shape of each
//! answer that this product requests. It allocates nothing and judges no content.

/// The most elements of an answer. Each costs the library some hundred bytes, however short it is.
const MAX_ELEMENTS: usize = 100_000;

const BOOLEAN: u8 = 0x01;
const INTEGER: u8 = 0x02;
const OCTET_STRING: u8 = 0x04;
const ENUMERATED: u8 = 0x0a;
const SEQUENCE: u8 = 0x30;
const SET: u8 = 0x31;
const CONTROLS_TAG: u8 = 0xa0;
const REFERRALS_TAG: u8 = 0xa3;
const RESPONSE_NAME_TAG: u8 = 0x8a;
/// The bits of a tag without its class and form.
const TAG_NUMBER_MASK: u8 = 0x1f;
const CONSTRUCTED_BIT: u8 = 0x20;
/// The library parses the value of this control (RFC 2696), so it is checked too.
const PAGED_RESULTS_OID: &[u8] = b"1.2.840.113556.1.4.319";

/// Why a message is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(in crate::connection) enum LdapMessageError {
    #[error("the answer is cut short")]
    Truncated,
    #[error("the answer is too large")]
    TooLarge,
    #[error("the answer is not valid LDAP")]
    Malformed,
    #[error("the answer contains text that is not UTF-8")]
    InvalidUtf8,
}

/// The kind of a request, and so of its answers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::connection) enum LdapOperation {
    Bind,
    Search,
    Modify,
    Add,
    Delete,
    Rename,
    Compare,
    Extended,
}

/// A well-formed answer.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::connection) struct ResponseHeader {
    pub(in crate::connection) id: u32,
    pub(in crate::connection) kind: LdapOperation,
    /// Whether it is the last answer to its request.
    pub(in crate::connection) is_last: bool,
}

/// How many more bytes encode the length of a message, by its first two bytes.
pub(in crate::connection) fn length_bytes(head: &[u8]) -> Result<usize, LdapMessageError> {
    match head {
        [SEQUENCE, first] if *first < 0x80 => Ok(0),
        [SEQUENCE, 0x81..=0x84] => Ok(head.get(1).map_or(0, |first| usize::from(first & 0x7f))),
        [SEQUENCE, _] => Err(LdapMessageError::Malformed),
        [SEQUENCE] => Err(LdapMessageError::Truncated),
        _ => Err(LdapMessageError::Malformed),
    }
}

/// The length of the content, by the header before it.
pub(in crate::connection) fn content_length(head: &[u8], max_len: usize) -> Result<usize, LdapMessageError> {
    let (_, length, _) = split_header(head)?;
    if length > max_len { Err(LdapMessageError::TooLarge) } else { Ok(length) }
}

/// The request's id and kind; no kind when the request gets no answer.
pub(in crate::connection) fn parse_request(
    bytes: &[u8],
) -> Result<(u32, Option<LdapOperation>), LdapMessageError> {
    let mut reader = BerReader::new(bytes);
    let mut message = reader.read_constructed(SEQUENCE)?;
    let id = message.read_number(INTEGER)?;
    let (tag, _) = message.next_element()?;
    let kind = match tag {
        0x60 => Some(LdapOperation::Bind),
        0x63 => Some(LdapOperation::Search),
        0x66 => Some(LdapOperation::Modify),
        0x68 => Some(LdapOperation::Add),
        0x4a => Some(LdapOperation::Delete),
        0x6c => Some(LdapOperation::Rename),
        0x6e => Some(LdapOperation::Compare),
        0x77 => Some(LdapOperation::Extended),
        _ => None,
    };
    Ok((id, kind))
}

/// Checks a whole answer.
pub(in crate::connection) fn validate_response(bytes: &[u8]) -> Result<ResponseHeader, LdapMessageError> {
    let mut reader = BerReader::new(bytes);
    let mut message = reader.read_constructed(SEQUENCE)?;
    let id = message.read_number(INTEGER)?;
    // An unsolicited answer needs no further check: it ends the connection. Those of Windows do not keep to the
    // grammar.
    if id == 0 {
        return Ok(ResponseHeader { id, kind: LdapOperation::Extended, is_last: true });
    }
    let (tag, content) = message.next_element()?;
    let mut inner = message.nested(content);
    let (kind, is_last) = match tag {
        0x64 => (LdapOperation::Search, false),
        0x73 => (LdapOperation::Search, false),
        0x65 => (LdapOperation::Search, true),
        0x61 => (LdapOperation::Bind, true),
        0x67 => (LdapOperation::Modify, true),
        0x69 => (LdapOperation::Add, true),
        0x6b => (LdapOperation::Delete, true),
        0x6d => (LdapOperation::Rename, true),
        0x6f => (LdapOperation::Compare, true),
        0x78 => (LdapOperation::Extended, true),
        _ => return Err(LdapMessageError::Malformed),
    };
    match tag {
        0x64 => inner.check_entry()?,
        0x73 => inner.check_texts()?,
        _ => inner.check_result()?,
    }
    let budget = inner.budget;
    message.budget = budget;
    message.check_controls()?;
    message.expect_end()?;
    reader.expect_end()?;
    Ok(ResponseHeader { id, kind, is_last })
}

/// Reads the elements of a constructed element one by one.
struct BerReader<'a> {
    rest: &'a [u8],
    budget: usize,
}

impl<'a> BerReader<'a> {
    fn new(bytes: &'a [u8]) -> Self {
        Self { rest: bytes, budget: MAX_ELEMENTS }
    }

    fn nested(&self, content: &'a [u8]) -> Self {
        Self { rest: content, budget: self.budget }
    }

    fn next_element(&mut self) -> Result<(u8, &'a [u8]), LdapMessageError> {
        self.budget = self.budget.checked_sub(1).ok_or(LdapMessageError::TooLarge)?;
        let (tag, length, rest) = split_header(self.rest)?;
        let (content, rest) = rest.split_at_checked(length).ok_or(LdapMessageError::Truncated)?;
        self.rest = rest;
        Ok((tag, content))
    }

    fn expect(&mut self, tag: u8) -> Result<&'a [u8], LdapMessageError> {
        match self.next_element()? {
            (found, content) if found == tag => Ok(content),
            _ => Err(LdapMessageError::Malformed),
        }
    }

    fn read_constructed(&mut self, tag: u8) -> Result<Self, LdapMessageError> {
        let content = self.expect(tag)?;
        Ok(self.nested(content))
    }

    /// Reads each element of a constructed element, and subtracts their number from this reader's budget.
    fn for_each_element(
        &mut self,
        tag: u8,
        mut step: impl FnMut(&mut Self) -> Result<(), LdapMessageError>,
    ) -> Result<(), LdapMessageError> {
        let mut inner = self.read_constructed(tag)?;
        while !inner.rest.is_empty() {
            step(&mut inner)?;
        }
        self.budget = inner.budget;
        Ok(())
    }

    /// A non-negative number of at most four bytes.
    fn read_number(&mut self, tag: u8) -> Result<u32, LdapMessageError> {
        let bytes = self.expect(tag)?;
        match bytes {
            [first, ..] if bytes.len() <= 4 && *first < 0x80 => {
                Ok(bytes.iter().fold(0, |number, byte| (number << 8) | u32::from(*byte)))
            }
            _ => Err(LdapMessageError::Malformed),
        }
    }

    fn check_text(&mut self) -> Result<(), LdapMessageError> {
        std::str::from_utf8(self.expect(OCTET_STRING)?).map(|_| ()).map_err(|_| LdapMessageError::InvalidUtf8)
    }

    fn check_texts(&mut self) -> Result<(), LdapMessageError> {
        while !self.rest.is_empty() {
            self.check_text()?;
        }
        Ok(())
    }

    /// `SearchResultEntry`: the name, and attributes whose values may be any bytes.
    fn check_entry(&mut self) -> Result<(), LdapMessageError> {
        self.check_text()?;
        self.for_each_element(SEQUENCE, |attributes| {
            attributes.for_each_element(SEQUENCE, |attribute| {
                attribute.check_text()?;
                attribute.for_each_element(SET, |values| values.expect(OCTET_STRING).map(|_| ()))?;
                attribute.expect_end()
            })
        })?;
        self.expect_end()
    }

    /// `LDAPResult`, with the fields that answers of some kinds add. The library tells these by the number of their tag alone.
    fn check_result(&mut self) -> Result<(), LdapMessageError> {
        self.read_number(ENUMERATED)?;
        self.check_text()?;
        self.check_text()?;
        while let Some(tag) = self.rest.first().copied() {
            if tag == REFERRALS_TAG {
                self.for_each_element(REFERRALS_TAG, |urls| urls.check_text())?;
            } else if tag & CONSTRUCTED_BIT != 0 || tag & TAG_NUMBER_MASK == REFERRALS_TAG & TAG_NUMBER_MASK {
                return Err(LdapMessageError::Malformed);
            } else if tag & TAG_NUMBER_MASK == RESPONSE_NAME_TAG & TAG_NUMBER_MASK {
                std::str::from_utf8(self.next_element()?.1).map_err(|_| LdapMessageError::InvalidUtf8)?;
            } else {
                self.next_element()?;
            }
        }
        Ok(())
    }

    fn check_controls(&mut self) -> Result<(), LdapMessageError> {
        if self.rest.is_empty() {
            return Ok(());
        }
        self.for_each_element(CONTROLS_TAG, |controls| {
            controls.for_each_element(SEQUENCE, |control| {
                let oid = control.expect(OCTET_STRING)?;
                std::str::from_utf8(oid).map_err(|_| LdapMessageError::InvalidUtf8)?;
                if control.rest.first() == Some(&BOOLEAN) && control.next_element()?.1.len() != 1 {
                    return Err(LdapMessageError::Malformed);
                }
                if !control.rest.is_empty() {
                    let value = control.expect(OCTET_STRING)?;
                    if oid == PAGED_RESULTS_OID {
                        let mut page = control.nested(value).read_constructed(SEQUENCE)?;
                        page.read_number(INTEGER)?;
                        page.expect(OCTET_STRING)?;
                        page.expect_end()?;
                    }
                } else if oid == PAGED_RESULTS_OID {
                    return Err(LdapMessageError::Malformed);
                }
                control.expect_end()
            })
        })
    }

    fn expect_end(&self) -> Result<(), LdapMessageError> {
        if self.rest.is_empty() { Ok(()) } else { Err(LdapMessageError::Malformed) }
    }
}

/// Splits off tag and length. Lengths are definite (RFC 4511, 5.1). Long forms may be longer than needed, as those of
/// Windows are.
fn split_header(bytes: &[u8]) -> Result<(u8, usize, &[u8]), LdapMessageError> {
    let (&tag, rest) = bytes.split_first().ok_or(LdapMessageError::Truncated)?;
    let (&first, rest) = rest.split_first().ok_or(LdapMessageError::Truncated)?;
    if tag & TAG_NUMBER_MASK == TAG_NUMBER_MASK {
        return Err(LdapMessageError::Malformed);
    }
    if first < 0x80 {
        return Ok((tag, usize::from(first), rest));
    }
    let count = usize::from(first & 0x7f);
    if !(1..=4).contains(&count) {
        return Err(LdapMessageError::Malformed);
    }
    let (digits, rest) = rest.split_at_checked(count).ok_or(LdapMessageError::Truncated)?;
    let length = digits.iter().fold(0_usize, |length, digit| (length << 8) | usize::from(*digit));
    Ok((tag, length, rest))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn element(tag: u8, parts: &[Vec<u8>]) -> Vec<u8> {
        let content = parts.concat();
        let length = u32::try_from(content.len()).unwrap().to_be_bytes();
        [vec![tag, 0x84], length.to_vec(), content].concat()
    }

    fn check_text(text: &[u8]) -> Vec<u8> {
        element(OCTET_STRING, &[text.to_vec()])
    }

    fn message(operation: Vec<u8>, behind: &[Vec<u8>]) -> Vec<u8> {
        let parts = [&[element(INTEGER, &[vec![7]]), operation][..], behind].concat();
        element(SEQUENCE, &parts)
    }

    fn check_entry(dn: &[u8], value: &[u8]) -> Vec<u8> {
        let attribute = element(SEQUENCE, &[check_text(b"objectGUID"), element(SET, &[check_text(value)])]);
        message(element(0x64, &[check_text(dn), element(SEQUENCE, &[attribute])]), &[])
    }

    fn done(behind: &[Vec<u8>]) -> Vec<u8> {
        message(element(0x65, &[vec![10, 1, 0], check_text(b""), check_text(b"")]), behind)
    }

    #[test]
    fn well_formed_answers_pass_whatever_bytes_a_value_has() {
        let is_last =
            |bytes: &[u8]| validate_response(bytes).map(|answer| (answer.id, answer.kind, answer.is_last));
        assert_eq!(is_last(&check_entry(b"CN=a", b"\xff\x00")), Ok((7, LdapOperation::Search, false)));
        assert_eq!(is_last(&done(&[])), Ok((7, LdapOperation::Search, true)));
        let page = element(SEQUENCE, &[vec![2, 1, 0], check_text(b"cookie")]);
        let paged =
            |value| element(CONTROLS_TAG, &[element(SEQUENCE, &[check_text(PAGED_RESULTS_OID), value])]);
        assert_eq!(is_last(&done(&[paged(check_text(&page))])), Ok((7, LdapOperation::Search, true)));
        assert_eq!(
            validate_response(&done(&[paged(check_text(b"no page"))])),
            Err(LdapMessageError::Truncated)
        );
        let referral = element(
            0x65,
            &[
                vec![10, 1, 10],
                check_text(b""),
                check_text(b""),
                element(REFERRALS_TAG, &[check_text(b"ldap://x")]),
            ],
        );
        assert_eq!(is_last(&message(referral, &[])), Ok((7, LdapOperation::Search, true)));
    }

    #[test]
    fn answers_on_which_the_library_would_panic_are_refused() {
        assert_eq!(validate_response(&check_entry(b"CN=\xff", b"")), Err(LdapMessageError::InvalidUtf8));
        assert_eq!(validate_response(&message(element(0x79, &[]), &[])), Err(LdapMessageError::Malformed));
        assert_eq!(validate_response(&message(element(0x65, &[]), &[])), Err(LdapMessageError::Truncated));
        assert_eq!(
            validate_response(&message(vec![0x65, 0x80, 0, 0], &[])),
            Err(LdapMessageError::Malformed)
        );
        let with = |field: Vec<u8>| {
            validate_response(&message(
                element(0x65, &[vec![10, 1, 0], check_text(b""), check_text(b""), field]),
                &[],
            ))
        };
        assert_eq!(with(vec![0x03, 0]), Err(LdapMessageError::Malformed));
        assert_eq!(with(vec![RESPONSE_NAME_TAG, 1, 0xff]), Err(LdapMessageError::InvalidUtf8));
        assert!(with(vec![RESPONSE_NAME_TAG, 1, b'1']).is_ok() && with(vec![0x87, 1, 0xff]).is_ok());
        let deep = (0..50_000).fold(Vec::new(), |inner: Vec<u8>, _| {
            if inner.len() < 100_000 { element(SEQUENCE, &[inner]) } else { inner }
        });
        assert_eq!(validate_response(&message(deep.clone(), &[])), Err(LdapMessageError::Malformed));
        assert_eq!(validate_response(&done(&[deep])), Err(LdapMessageError::Malformed));
        let many = vec![vec![OCTET_STRING, 0]; MAX_ELEMENTS];
        let attribute = element(SEQUENCE, &[check_text(b"member"), element(SET, &many)]);
        let many = element(0x64, &[check_text(b"CN=a"), element(SEQUENCE, &[attribute])]);
        assert_eq!(validate_response(&message(many, &[])), Err(LdapMessageError::TooLarge));
    }

    proptest! {
        #[test]
        fn any_bytes_are_read_without_a_panic(bytes in any::<Vec<u8>>(), cut in any::<prop::sample::Index>()) {
            validate_response(&bytes).ok();
            parse_request(&bytes).ok();
            let bytes = check_entry(b"CN=a", &bytes);
            prop_assert!(validate_response(&bytes).is_ok());
            prop_assert!(validate_response(&bytes[..cut.index(bytes.len())]).is_err());
        }
    }
}

//! Reads the parts of an LDAP request (RFC 4511), and evaluates its filter.

pub(crate) type Values = Vec<Vec<u8>>;

/// The tag and the content of each BER element in `bytes`.
pub(crate) fn parts(mut bytes: &[u8]) -> Vec<(u8, &[u8])> {
    let mut parts = Vec::new();
    while let [tag, first, rest @ ..] = bytes {
        let (digits, rest) = rest.split_at(if *first < 0x80 { 0 } else { usize::from(first & 0x7f) });
        let (content, rest) =
            rest.split_at(if digits.is_empty() { usize::from(*first) } else { number(digits) });
        parts.push((*tag, content));
        bytes = rest;
    }
    parts
}

pub(crate) fn number(digits: &[u8]) -> usize {
    digits.iter().fold(0, |number, digit| number << 8 | usize::from(*digit))
}

pub(crate) fn lower(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).to_lowercase()
}

/// The name in small letters, and the values.
pub(crate) fn attribute(bytes: &[u8]) -> (String, Values) {
    let both = parts(bytes);
    (lower(both[0].1), parts(both[1].1).into_iter().map(|(_, value)| value.to_vec()).collect())
}

/// `None` means undefined, as for an attribute for which `values` knows nothing. For the one matching rule that is
/// supported, LDAP_MATCHING_RULE_IN_CHAIN, `values` is asked for the attribute's name with `;chain`.
pub(crate) fn matches((tag, content): (u8, &[u8]), values: &dyn Fn(&str) -> Option<Values>) -> Option<bool> {
    let equal = |name: &str, expected: &[u8]| {
        Some(values(name)?.iter().any(|one| one.eq_ignore_ascii_case(expected)))
    };
    if tag == 0x87 {
        return Some(values(&lower(content)).is_some_and(|values| !values.is_empty()));
    }
    let inner = parts(content);
    match tag {
        0xa0 | 0xa1 => {
            let decides = tag == 0xa1;
            let each = Vec::from_iter(inner.iter().map(|part| matches(*part, values)));
            if each.contains(&Some(decides)) {
                Some(decides)
            } else {
                (!each.contains(&None)).then_some(!decides)
            }
        }
        0xa2 => matches(inner[0], values).map(|is| !is),
        0xa3 => equal(&lower(inner[0].1), inner[1].1),
        0xa4 => Some(values(&lower(inner[0].1))?.iter().any(|one| has_pieces(&lower(one), inner[1].1))),
        0xa9 if inner[0].1 == b"1.2.840.113556.1.4.1941" => {
            equal(&format!("{};chain", lower(inner[1].1)), inner[2].1)
        }
        _ => None,
    }
}

fn has_pieces(value: &str, pieces: &[u8]) -> bool {
    let rest = parts(pieces).into_iter().try_fold(value, |rest, (tag, substring)| match tag {
        0x80 => rest.strip_prefix(&lower(substring)),
        0x81 => rest.split_once(&lower(substring)).map(|(_, after)| after),
        _ => rest.strip_suffix(&lower(substring)),
    });
    rest.is_some()
}

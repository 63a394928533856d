//! An LDAP search filter that an administrator has written (RFC 4515).

use serde::{Deserialize, Serialize};
use std::str::FromStr;

const MAX_BYTES: usize = 2048;
const MAX_DEPTH: usize = 8;

/// Exactly one filter in parentheses, so it can be part of another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct SearchFilter(String);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "use one LDAP filter in parentheses, such as (objectClass=posixAccount), of at most 2,048 bytes and 8 levels"
)]
pub struct ParseSearchFilterError;

impl SearchFilter {
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// Drops the blanks and line ends between the parts, which `ldapsearch` accepts. Those in a value count.
fn strip_layout(text: &str) -> String {
    let mut filter = String::new();
    for character in text.trim().chars() {
        let is_layout = character.is_whitespace()
            && ["(", ")", "(&", "(|", "(!"].into_iter().any(|end| filter.ends_with(end));
        if !is_layout {
            filter.push(character);
        }
    }
    filter
}

/// The text after the first filter.
fn skip_filter(text: &str, max_depth: usize) -> Option<&str> {
    let max_depth = max_depth.checked_sub(1)?;
    let text = text.strip_prefix('(')?;
    let Some(operands) = text.strip_prefix(['&', '|', '!']) else {
        let (item, rest) = text.split_once(')')?;
        return is_comparison(item).then_some(rest);
    };
    let mut rest = skip_filter(operands, max_depth)?;
    while !text.starts_with('!') && rest.starts_with('(') {
        rest = skip_filter(rest, max_depth)?;
    }
    rest.strip_prefix(')')
}

fn is_comparison(item: &str) -> bool {
    let Some((left, value)) = item.split_once('=') else { return false };
    let is_valid_left = match left.strip_suffix(':') {
        // The LDAP library takes the start of a rule such as `dnSubtreeMatch` for the flag `dn`.
        Some(names) => match names.split(':').collect::<Vec<_>>().as_slice() {
            [attribute] | [attribute, "dn"] => is_name(attribute),
            [attribute, "dn", rule] | [attribute, rule] => {
                is_name(attribute) && is_name(rule) && !rule.starts_with("dn")
            }
            _ => false,
        },
        None => is_name(left.strip_suffix(['<', '>', '~']).unwrap_or(left)),
    };
    let starts_with_hex = |part: &str| part.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
    is_valid_left
        && !value.contains(if is_name(left) { "**" } else { "*" })
        && !value.contains(|c: char| c == '(' || c.is_control())
        && value.split('\\').skip(1).all(starts_with_hex)
}

/// A descriptor or an OID.
fn is_name(text: &str) -> bool {
    if text.starts_with(|c: char| c.is_ascii_alphabetic()) {
        text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
    } else {
        text.split('.').all(|part| part.parse::<u64>().is_ok_and(|number| number.to_string() == part))
    }
}

impl FromStr for SearchFilter {
    type Err = ParseSearchFilterError;
    fn from_str(text: &str) -> Result<Self, ParseSearchFilterError> {
        let text = strip_layout(text);
        let is_valid = text.len() <= MAX_BYTES && skip_filter(&text, MAX_DEPTH) == Some("");
        if is_valid { Ok(Self(text)) } else { Err(ParseSearchFilterError) }
    }
}

impl TryFrom<String> for SearchFilter {
    type Error = ParseSearchFilterError;
    fn try_from(text: String) -> Result<Self, ParseSearchFilterError> {
        text.parse()
    }
}

impl From<SearchFilter> for String {
    fn from(filter: SearchFilter) -> Self {
        filter.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_whole_filter_is_accepted() {
        for good in [" (a=*) ", "(&(a>=1)(!(b=ü*x)))", "(ou:dn:=Former)", r"(a:2.5.13.18:={SSHA}\22)"] {
            assert!(good.parse::<SearchFilter>().is_ok(), "{good}");
        }
        let deep = format!("{}(a=b){}", "(!".repeat(MAX_DEPTH), ")".repeat(MAX_DEPTH));
        for bad in ["", "a=b", "(a=b", "(a=b)(c=d)", "(a=b))", "(!(a=b)(c=d))", "(a>=*)", r"(a=\2)", &deep] {
            assert!(bad.parse::<SearchFilter>().is_err(), "{bad}");
        }
    }

    #[test]
    fn blanks_are_dropped_between_parts_and_kept_in_values() {
        let filter: SearchFilter = "(& (a= b & c )\r\n\t( ! (d=e) ) )".parse().unwrap();
        assert_eq!(filter.as_str(), "(&(a= b & c )(!(d=e)))");
    }
}

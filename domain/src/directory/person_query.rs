//! What a visitor types to find themselves among the users of a domain, and what an operator types to find a caller.

use super::{DistinguishedName, NameError};
use crate::types::time::Span;
use passquorum_text::{fold_accents, read_pasted_name};

/// A search for users.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PersonQuery {
    /// The user with this email address.
    Email(String),
    /// Users whose names start with these words.
    Names(Vec<String>),
    /// For operators: each word begins one of [`Self::INDEXED_ATTRIBUTES`], or an address in [`Self::ALIAS_ATTRIBUTE`].
    Prefixes(Vec<String>),
    /// For operators: each word is a part of one of [`Self::SCANNED_ATTRIBUTES`], or the digits are a part of one of
    /// [`Self::PHONE_ATTRIBUTES`]. No index helps here, so a directory returns what it has found after [`Self::SCAN_TIMEOUT`].
    Substrings { words: Vec<String>, digits: Option<String> },
    /// The users whose attribute `manager` has this name.
    Reports(DistinguishedName),
}

impl PersonQuery {
    /// The most characters that are accepted.
    pub const MAX_LEN: usize = 100;
    /// The most words that are searched for.
    const MAX_WORDS: usize = 5;
    /// The attributes with names for which Active Directory has an index by default.
    pub const INDEXED_ATTRIBUTES: [&'static str; 6] =
        ["displayName", "givenName", "sn", "sAMAccountName", "userPrincipalName", "mail"];
    pub const SCANNED_ATTRIBUTES: [&'static str; 8] = [
        "displayName",
        "givenName",
        "sn",
        "sAMAccountName",
        "userPrincipalName",
        "mail",
        "department",
        "employeeID",
    ];
    /// The user's further email addresses, each after `smtp:`. It has an index too.
    pub const ALIAS_ATTRIBUTE: &'static str = "proxyAddresses";
    pub const PHONE_ATTRIBUTES: [&'static str; 2] = ["telephoneNumber", "mobile"];
    pub const SCAN_TIMEOUT: Span = Span(6000);

    /// Accepts an email address or names, with at least two letters or digits in all. Keeps the first five words.
    ///
    /// # Errors
    /// The text is too short, too long, or has a control character.
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let text = Self::validate_input(text, 2)?;
        if text.contains('@') {
            return Ok(Self::Email(text));
        }
        Ok(Self::Names(Self::split_words(&text)))
    }

    /// The two searches for what an operator typed: the quick one, then the slow one, which finds more.
    ///
    /// # Errors
    /// As for [`Self::parse`].
    pub fn for_operator(text: &str) -> Result<[Self; 2], NameError> {
        // One Chinese character or Korean syllable is a whole family name.
        let is_name = |c: char| c >= '\u{3400}' && c.is_alphabetic();
        let text = Self::validate_input(text, if text.contains(is_name) { 1 } else { 2 })?;
        let words = Self::split_words(&text);
        Ok([Self::Prefixes(words.clone()), Self::Substrings { words, digits: telephone_digits(&text) }])
    }

    /// Address books write names as "Stone, Carol", and users copy them. A `*` adds nothing to a search for parts.
    fn split_words(text: &str) -> Vec<String> {
        let words = text.split(|c: char| {
            c.is_whitespace() || matches!(c, '*' | ',' | '\u{60c}' | '\u{3001}' | '\u{ff0c}')
        });
        words.filter(|word| !word.is_empty()).take(Self::MAX_WORDS).map(str::to_owned).collect()
    }

    fn validate_input(text: &str, min_len: usize) -> Result<String, NameError> {
        let text = read_pasted_name(text);
        if text.chars().nth(Self::MAX_LEN).is_some() {
            return Err(NameError::TooLong { max: Self::MAX_LEN });
        }
        if text.chars().any(char::is_control) {
            return Err(NameError::BadCharacter);
        }
        if text.chars().filter(|c| c.is_alphanumeric()).count() < min_len {
            return Err(NameError::Empty);
        }
        Ok(text)
    }

    /// Whether it matches the user who has these values. The words of the display name stand for first and last name.
    #[must_use]
    pub fn matches<'v>(&self, value: impl Fn(&str) -> Option<&'v str>) -> bool {
        let normalized_values = |attributes: &[&str]| -> Vec<String> {
            attributes.iter().filter_map(|attribute| value(attribute)).map(fold_accents).collect()
        };
        let names = || value("displayName").unwrap_or_default().split_whitespace().map(fold_accents);
        let all_match = |words: &[String], candidates: Vec<String>, is_match: fn(&str, &str) -> bool| {
            words
                .iter()
                .all(|word| candidates.iter().any(|candidate| is_match(candidate, &fold_accents(word))))
        };
        match self {
            Self::Email(address) => normalized_values(&["mail"]).contains(&fold_accents(address)),
            Self::Reports(manager) => {
                normalized_values(&["manager"]).contains(&fold_accents(manager.as_str()))
            }
            Self::Names(words) => {
                all_match(words, names().collect(), |candidate, word| candidate.starts_with(word))
            }
            Self::Prefixes(words) => all_match(
                words,
                names().chain(normalized_values(&Self::INDEXED_ATTRIBUTES)).collect(),
                |candidate, word| candidate.starts_with(word),
            ),
            Self::Substrings { words, digits } => {
                let matches_phone = |digits: &String| {
                    normalized_values(&Self::PHONE_ATTRIBUTES)
                        .iter()
                        .any(|candidate| extract_digits(candidate).contains(digits.as_str()))
                };
                all_match(words, normalized_values(&Self::SCANNED_ATTRIBUTES), |candidate, word| {
                    candidate.contains(word)
                }) || digits.as_ref().is_some_and(matches_phone)
            }
        }
    }
}

#[must_use]
pub fn extract_digits(text: &str) -> String {
    text.chars().filter(char::is_ascii_digit).collect()
}

/// The digits to look for, if the text is written like a telephone number. Leading zeros are dropped and only the last
/// nine digits kept, so that the national and the international form of a number find each other.
fn telephone_digits(text: &str) -> Option<String> {
    let is_number = text.chars().all(|c| c.is_ascii_digit() || c.is_whitespace() || "+-./()".contains(c));
    let digits = extract_digits(&text.replace("(0)", ""));
    let digits = digits.trim_start_matches('0');
    let last = digits.get(digits.len().saturating_sub(9)..)?;
    (is_number && last.len() >= 3).then(|| last.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_takes_names_or_a_whole_address() {
        let query = |text| PersonQuery::parse(text).unwrap();
        let names = |words: &[&str]| PersonQuery::Names(words.iter().map(ToString::to_string).collect());
        assert_eq!(query(" Sam  Smi "), names(&["Sam", "Smi"]));
        assert_eq!(query("sam@corp.example"), PersonQuery::Email("sam@corp.example".into()));
        assert_eq!(query("\u{202a}Marsh, Alice\u{202c}"), names(&["Marsh", "Alice"]));
        assert!(query("WEISS, rene").matches(|name| (name == "displayName").then_some("René Weiß")));
        assert_eq!(query("田中"), names(&["田中"]));
        for (bad, why) in
            [("", NameError::Empty), ("s *", NameError::Empty), ("sa\0m", NameError::BadCharacter)]
        {
            assert_eq!(PersonQuery::parse(bad), Err(why), "{bad:?}");
        }
        assert!(
            query("smi sam").matches(|name| (name == "displayName").then_some("Sam Smith"))
                && !query("mith").matches(|name| (name == "displayName").then_some("Sam Smith"))
        );
        assert!(
            query("S@b.c").matches(|name| (name == "mail").then_some("s@B.c"))
                && !query("s@b").matches(|name| (name == "mail").then_some("s@b.c"))
        );
    }
}

//! Lists of words, and the search for them in a password.
//!
//! A list is one sorted text with a word on each line. Loading it builds no index, which matters on Samba, where a new
//! process checks each password. Only words that are not plain ASCII get further spellings, at the first search. A search takes time by the length of the password and the logarithm of the list's.

use passquorum_text::{transliterate, unaccented_chars};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, OnceLock};
use zeroize::Zeroizing;

/// The shared lists by name.
pub type WordLists = BTreeMap<String, WordList>;

/// Words in lower case, sorted, each once.
#[derive(Clone, Default)]
pub struct WordList {
    words: SortedLines,
    /// How the words with accents or spaces look in a password that was made comparable.
    spellings: Arc<OnceLock<SortedLines>>,
}

impl PartialEq for WordList {
    fn eq(&self, other: &Self) -> bool {
        self.words.0 == other.words.0
    }
}

impl Eq for WordList {}

#[derive(Clone, Default)]
struct SortedLines(Arc<str>);

/// The forms in which a text is compared: without case and accents, and with `oe` for `ö` and the like.
fn normalized_forms(text: &str) -> impl Iterator<Item = Zeroizing<Vec<char>>> {
    fn collect_zeroizing<I: Iterator<Item = char>>(chars: impl Fn() -> I) -> Zeroizing<Vec<char>> {
        // Allocate once: a reallocation would leave an unwiped copy of the password.
        let mut buffer = Zeroizing::new(Vec::with_capacity(chars().count()));
        buffer.extend(chars());
        buffer
    }
    let plain = collect_zeroizing(|| unaccented_chars(text.chars()));
    let other = (!text.is_ascii()).then(|| collect_zeroizing(|| unaccented_chars(transliterate(text))));
    let other = other.filter(|other| *other != plain);
    std::iter::once(plain).chain(other)
}

/// Which occurrences of a word count.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct MatchOptions {
    pub(crate) anywhere: bool,
    pub(crate) max_prefix_len: Option<u32>,
    pub(crate) reversed: bool,
    pub(crate) substitutions: bool,
}

/// The letters that a character may stand for.
fn leet_substitutions(character: char) -> &'static str {
    match character {
        '@' | '4' => "a",
        '8' => "b",
        '(' | '¢' => "c",
        '3' | '€' => "e",
        '6' | '9' => "g",
        '#' => "h",
        '1' | '!' | '|' => "il",
        '0' => "o",
        '5' | '$' | '§' => "s",
        '7' | '+' => "t",
        '2' => "z",
        _ => "",
    }
}

impl WordList {
    /// Reads a list as users save it: a word on each line, in any order and case, with any line ends and indentation.
    #[must_use]
    pub fn from_lines(text: &str) -> Self {
        let lines = text.split(['\n', '\r']);
        lines.map(|line| line.trim_matches(|c: char| c.is_whitespace() || c == '\u{feff}')).collect()
    }

    /// The words, one on each line.
    #[must_use]
    pub fn as_lines(&self) -> &str {
        &self.words.0
    }

    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.words.0.split_terminator('\n')
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.words.0.is_empty()
    }

    pub(crate) fn matches(&self, password: &str, options: MatchOptions) -> bool {
        if self.is_empty() {
            return false;
        }
        let lists = [&self.words, self.spellings.get_or_init(|| self.build_spellings())];
        let occurs = |characters: &[char]| lists.iter().any(|list| list.matches(characters, options));
        normalized_forms(password).any(|mut characters| {
            occurs(&characters)
                || options.reversed && {
                    characters.reverse();
                    occurs(&characters)
                }
        })
    }

    fn build_spellings(&self) -> SortedLines {
        let is_plain = |word: &str| word.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'`');
        let spellings =
            self.iter().filter(|word| !is_plain(word)).flat_map(normalized_forms).flat_map(|chars| {
                [
                    chars.iter().collect(),
                    chars.iter().filter(|character| !character.is_whitespace()).collect(),
                ]
            });
        SortedLines::new(spellings.collect::<Vec<String>>().iter().map(String::as_str))
    }
}

impl SortedLines {
    fn new<'a>(words: impl Iterator<Item = &'a str>) -> Self {
        let mut words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
        words.sort_unstable();
        words.dedup();
        Self(words.into_iter().flat_map(|word| [word, "\n"]).collect::<String>().into())
    }

    /// The first word that does not sort before the text.
    fn lower_bound(&self, text: &str) -> Option<&[u8]> {
        let mut rest = self.0.as_bytes();
        let mut found = None;
        while !rest.is_empty() {
            let middle = rest.get(..rest.len() / 2)?;
            let start = middle.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
            let (before, tail) = rest.split_at_checked(start)?;
            let (word, after) = tail.split_at_checked(tail.iter().position(|byte| *byte == b'\n')?)?;
            if word < text.as_bytes() {
                rest = after.get(1..)?;
            } else {
                (rest, found) = (before, Some(word));
            }
        }
        found
    }

    fn matches(&self, characters: &[char], options: MatchOptions) -> bool {
        let mut prefix = Zeroizing::new(String::with_capacity(characters.len() * 4));
        let starts = if options.anywhere { characters.len() } else { 1 };
        let mut suffixes = (0..starts).filter_map(|start| characters.get(start..));
        suffixes.any(|rest| self.matches_from(&mut prefix, rest, options))
    }

    /// Whether `prefix`, the start of a word, goes on in `rest` far enough to count.
    fn matches_from(&self, prefix: &mut String, rest: &[char], options: MatchOptions) -> bool {
        let Some((&next, rest)) = rest.split_first() else { return false };
        let chars = if options.substitutions { leet_substitutions(next) } else { "" };
        std::iter::once(next).chain(chars.chars()).any(|candidate| {
            prefix.push(candidate);
            let word = self.lower_bound(prefix).filter(|word| word.starts_with(prefix.as_bytes()));
            let is_found = word.is_some_and(|word| {
                let is_enough = word.len() == prefix.len()
                    || options
                        .max_prefix_len
                        .is_some_and(|max_len| prefix.chars().count() > max_len as usize);
                is_enough && (options.anywhere || rest.is_empty()) || self.matches_from(prefix, rest, options)
            });
            prefix.pop();
            is_found
        })
    }
}

impl<'a> FromIterator<&'a str> for WordList {
    fn from_iter<I: IntoIterator<Item = &'a str>>(words: I) -> Self {
        let words = words.into_iter().flat_map(|word| word.split('\n')).filter(|word| !word.is_empty());
        let lowered = words.collect::<Vec<_>>().join("\n").to_lowercase();
        Self { words: SortedLines::new(lowered.split_terminator('\n')), spellings: Arc::default() }
    }
}

impl fmt::Debug for WordList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Words({})", self.iter().count())
    }
}

impl Serialize for WordList {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_lines())
    }
}

impl<'de> Deserialize<'de> for WordList {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(|text| Self::from_lines(&text))
    }
}

/// Writes a few words as a list of strings instead of one text.
pub(crate) mod one_by_one {
    use super::{Deserialize, Deserializer, Serializer, WordList};

    pub(crate) fn serialize<S: Serializer>(words: &WordList, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(words.iter().collect::<Vec<_>>())
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<WordList, D::Error> {
        Ok(Vec::<String>::deserialize(deserializer)?.iter().map(String::as_str).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_list_is_the_same_however_it_was_saved() {
        let plain = WordList::from_lines("summer\nwinter\n");
        for saved in ["\u{feff}Winter\r\n\r\n  SUMMER\t\r\nwinter", "winter\rsummer"] {
            assert_eq!(WordList::from_lines(saved), plain, "{saved:?}");
        }
        assert_eq!(plain.as_lines(), "summer\nwinter\n");
    }

    #[test]
    fn a_password_of_nothing_but_ambiguous_characters_is_searched_to_its_end() {
        let words = WordList::from_lines(&format!("{}x\n{}x", "i".repeat(49), "l".repeat(49)));
        let options =
            MatchOptions { anywhere: true, max_prefix_len: None, reversed: true, substitutions: true };
        assert!(!words.matches(&"1".repeat(256), options));
        assert!(words.matches(&format!("{}x", "1".repeat(255)), options));
    }

    #[test]
    fn a_word_is_found_in_any_case_and_spelling() {
        let words = WordList::from_lines(
            "istanbul\nışık\nfußball\nελλάδα\nmu\u{308}nchen\nkoeln\nnew york\nŁódź\nлес\n\u{301}",
        );
        let has =
            |password| words.matches(password, MatchOptions { anywhere: true, ..MatchOptions::default() });
        let typed = "İstanbul IŞIK isik FUSSBALL ΕΛΛΑΔΑ München Muenchen MUNCHEN Köln NewYork LODZ ＩＳＴＡＮＢＵＬ ЛЕ\u{200b}С";
        for password in typed.split(' ').chain(["New\u{a0}York"]) {
            assert!(has(password), "{password}");
        }
        for password in ["is tan bul", "Koln", "new-jersey", "ΕΛΛΑΣ"] {
            assert!(!has(password), "{password}");
        }
    }

    /// Whether the characters can be read as the word's.
    fn reads_as(part: &[char], word: &[char], substitutions: bool) -> bool {
        let reads = |(typed, character): (&char, &char)| {
            typed == character || substitutions && leet_substitutions(*typed).contains(*character)
        };
        part.iter().zip(word).all(reads)
    }

    proptest! {
        #[test]
        fn the_search_finds_what_trying_every_word_at_every_place_finds(
            list in proptest::collection::vec("[ailж1]{1,5}", 0..12),
            password in "[aAilЖ1@!-]{1,7}",
            (anywhere, reversed, substitutions) in any::<(bool, bool, bool)>(),
            max_prefix_len in proptest::option::of(1_u32..4),
        ) {
            let forwards: Vec<char> = password.to_lowercase().chars().collect();
            let backwards: Vec<char> = forwards.iter().rev().copied().collect();
            let has = |typed: &[char], word: &String| {
                let word: Vec<char> = word.chars().collect();
                let shortest = max_prefix_len.map_or(word.len(), |max_len| word.len().min(max_len as usize + 1));
                (shortest..=word.len())
                    .filter(|length| anywhere || *length == typed.len())
                    .any(|length| typed.windows(length).any(|part| reads_as(part, &word, substitutions)))
            };
            let expected = list.iter().any(|word| has(&forwards, word) || reversed && has(&backwards, word));
            let words: WordList = list.iter().map(String::as_str).collect();
            let options = MatchOptions { anywhere, max_prefix_len, reversed, substitutions };
            prop_assert_eq!(words.matches(&password, options), expected);
        }
    }
}

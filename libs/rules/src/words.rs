//! Lists of words, and the search for them in a password.
//!
//! A list is one sorted text with a word on each line. Loading it builds no index, which matters on Samba, where a new
//! process checks each password. Only words that are not plain ASCII get further spellings, at the first search. A search takes time by the length of the password and the logarithm of the list's.

use passquorum_text::{transcribed, unaccented_letters};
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
    listed: SortedLines,
    /// How the words with accents or spaces look in a password that was made comparable.
    spellings: Arc<OnceLock<SortedLines>>,
}

impl PartialEq for WordList {
    fn eq(&self, other: &Self) -> bool {
        self.listed.0 == other.listed.0
    }
}

impl Eq for WordList {}

#[derive(Clone, Default)]
struct SortedLines(Arc<str>);

/// The forms in which a text is compared: without case and accents, and with `oe` for `ö` and the like.
fn readings(text: &str) -> impl Iterator<Item = Zeroizing<Vec<char>>> {
    fn kept<I: Iterator<Item = char>>(letters: impl Fn() -> I) -> Zeroizing<Vec<char>> {
        // Allocate once: a reallocation would leave an unwiped copy of the password.
        let mut kept = Zeroizing::new(Vec::with_capacity(letters().count()));
        kept.extend(letters());
        kept
    }
    let plain = kept(|| unaccented_letters(text.chars()));
    let other = (!text.is_ascii()).then(|| kept(|| unaccented_letters(transcribed(text))));
    let other = other.filter(|other| *other != plain);
    std::iter::once(plain).chain(other)
}

/// Which occurrences of a word count.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct MatchOptions {
    pub(crate) anywhere: bool,
    pub(crate) beginning: Option<u32>,
    pub(crate) reversed: bool,
    pub(crate) substitutions: bool,
}

/// The letters that a character may stand for.
fn stands_for(character: char) -> &'static str {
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
    pub fn of_lines(text: &str) -> Self {
        let lines = text.split(['\n', '\r']);
        lines.map(|line| line.trim_matches(|c: char| c.is_whitespace() || c == '\u{feff}')).collect()
    }

    /// The words, one on each line.
    #[must_use]
    pub fn as_lines(&self) -> &str {
        &self.listed.0
    }

    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.listed.0.split_terminator('\n')
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.listed.0.is_empty()
    }

    pub(crate) fn occur_in(&self, password: &str, matching: MatchOptions) -> bool {
        if self.is_empty() {
            return false;
        }
        let lists = [&self.listed, self.spellings.get_or_init(|| self.spelled())];
        let occurs = |characters: &[char]| lists.iter().any(|list| list.occur_in(characters, matching));
        readings(password).any(|mut characters| {
            occurs(&characters)
                || matching.reversed && {
                    characters.reverse();
                    occurs(&characters)
                }
        })
    }

    fn spelled(&self) -> SortedLines {
        let is_plain = |word: &str| word.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'`');
        let spellings = self.iter().filter(|word| !is_plain(word)).flat_map(readings).flat_map(|letters| {
            [letters.iter().collect(), letters.iter().filter(|letter| !letter.is_whitespace()).collect()]
        });
        SortedLines::of(spellings.collect::<Vec<String>>().iter().map(String::as_str))
    }
}

impl SortedLines {
    fn of<'a>(words: impl Iterator<Item = &'a str>) -> Self {
        let mut words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
        words.sort_unstable();
        words.dedup();
        Self(words.into_iter().flat_map(|word| [word, "\n"]).collect::<String>().into())
    }

    /// The first word that does not sort before the text.
    fn first_from(&self, text: &str) -> Option<&[u8]> {
        let mut rest = self.0.as_bytes();
        let mut found = None;
        while !rest.is_empty() {
            let middle = rest.get(..rest.len() / 2)?;
            let start = middle.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
            let (before, from) = rest.split_at_checked(start)?;
            let (word, after) = from.split_at_checked(from.iter().position(|byte| *byte == b'\n')?)?;
            if word < text.as_bytes() {
                rest = after.get(1..)?;
            } else {
                (rest, found) = (before, Some(word));
            }
        }
        found
    }

    fn occur_in(&self, characters: &[char], matching: MatchOptions) -> bool {
        let mut read = Zeroizing::new(String::with_capacity(characters.len() * 4));
        let starts = if matching.anywhere { characters.len() } else { 1 };
        let mut rests = (0..starts).filter_map(|start| characters.get(start..));
        rests.any(|rest| self.continues(&mut read, rest, matching))
    }

    /// Whether `read`, the start of a word, goes on in `rest` far enough to count.
    fn continues(&self, read: &mut String, rest: &[char], matching: MatchOptions) -> bool {
        let Some((&next, rest)) = rest.split_first() else { return false };
        let letters = if matching.substitutions { stands_for(next) } else { "" };
        std::iter::once(next).chain(letters.chars()).any(|reading| {
            read.push(reading);
            let word = self.first_from(read).filter(|word| word.starts_with(read.as_bytes()));
            let is_found = word.is_some_and(|word| {
                let is_enough = word.len() == read.len()
                    || matching.beginning.is_some_and(|most| read.chars().count() > most as usize);
                is_enough && (matching.anywhere || rest.is_empty()) || self.continues(read, rest, matching)
            });
            read.pop();
            is_found
        })
    }
}

impl<'a> FromIterator<&'a str> for WordList {
    fn from_iter<I: IntoIterator<Item = &'a str>>(words: I) -> Self {
        let words = words.into_iter().flat_map(|word| word.split('\n')).filter(|word| !word.is_empty());
        let lowered = words.collect::<Vec<_>>().join("\n").to_lowercase();
        Self { listed: SortedLines::of(lowered.split_terminator('\n')), spellings: Arc::default() }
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
        String::deserialize(deserializer).map(|text| Self::of_lines(&text))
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
        let plain = WordList::of_lines("summer\nwinter\n");
        for saved in ["\u{feff}Winter\r\n\r\n  SUMMER\t\r\nwinter", "winter\rsummer"] {
            assert_eq!(WordList::of_lines(saved), plain, "{saved:?}");
        }
        assert_eq!(plain.as_lines(), "summer\nwinter\n");
    }

    #[test]
    fn a_password_of_nothing_but_ambiguous_characters_is_searched_to_its_end() {
        let words = WordList::of_lines(&format!("{}x\n{}x", "i".repeat(49), "l".repeat(49)));
        let matching = MatchOptions { anywhere: true, beginning: None, reversed: true, substitutions: true };
        assert!(!words.occur_in(&"1".repeat(256), matching));
        assert!(words.occur_in(&format!("{}x", "1".repeat(255)), matching));
    }

    #[test]
    fn a_word_is_found_in_any_case_and_spelling() {
        let words = WordList::of_lines(
            "istanbul\nışık\nfußball\nελλάδα\nmu\u{308}nchen\nkoeln\nnew york\nŁódź\nлес\n\u{301}",
        );
        let has =
            |password| words.occur_in(password, MatchOptions { anywhere: true, ..MatchOptions::default() });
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
        let reads = |(typed, letter): (&char, &char)| {
            typed == letter || substitutions && stands_for(*typed).contains(*letter)
        };
        part.iter().zip(word).all(reads)
    }

    proptest! {
        #[test]
        fn the_search_finds_what_trying_every_word_at_every_place_finds(
            list in proptest::collection::vec("[ailж1]{1,5}", 0..12),
            password in "[aAilЖ1@!-]{1,7}",
            (anywhere, reversed, substitutions) in any::<(bool, bool, bool)>(),
            beginning in proptest::option::of(1_u32..4),
        ) {
            let forwards: Vec<char> = password.to_lowercase().chars().collect();
            let backwards: Vec<char> = forwards.iter().rev().copied().collect();
            let has = |typed: &[char], word: &String| {
                let word: Vec<char> = word.chars().collect();
                let shortest = beginning.map_or(word.len(), |most| word.len().min(most as usize + 1));
                (shortest..=word.len())
                    .filter(|length| anywhere || *length == typed.len())
                    .any(|length| typed.windows(length).any(|part| reads_as(part, &word, substitutions)))
            };
            let expected = list.iter().any(|word| has(&forwards, word) || reversed && has(&backwards, word));
            let words: WordList = list.iter().map(String::as_str).collect();
            let matching = MatchOptions { anywhere, beginning, reversed, substitutions };
            prop_assert_eq!(words.occur_in(&password, matching), expected);
        }
    }
}

//! Rules on sequences of characters in a password. Each bound is the most that is allowed. The page that asks for a
//! new password checks the same rules as the user types (`sites/static/passquorum.js`).

use super::Violation;
use crate::authentication::secret::Password;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

/// How often a password may contain the same character.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RepetitionRule {
    /// In a row: 2 allows `AA` and refuses `AAA`.
    #[serde(default)]
    pub in_a_row: Option<u32>,
    /// Anywhere: 2 allows `ABCA` and refuses `ABACA`.
    #[serde(default)]
    pub anywhere: Option<u32>,
    /// Whether `a` and `A` count as different characters.
    #[serde(default)]
    pub case_sensitive: bool,
}

/// How many letters or digits may be in sequence, up or down, such as `ABC` and `321`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SequenceRule {
    /// The longest allowed sequence; at least 2.
    pub longest: u32,
    /// If set, `aB` is not a sequence.
    #[serde(default)]
    pub case_sensitive: bool,
}

/// Limits on palindromes in a password.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SymmetryRule {
    /// Refuse a password that is a palindrome as a whole, such as `pass8ssap`.
    #[serde(default)]
    pub refuse_whole: bool,
    /// How many characters of its start may be repeated in reverse at its end: 3 allows `pas47sap`.
    #[serde(default)]
    pub ends: Option<u32>,
    /// The longest palindrome that it may contain: 4 allows `pass4554word`.
    #[serde(default)]
    pub part: Option<u32>,
    /// Whether `a` and `A` count as different characters.
    #[serde(default)]
    pub case_sensitive: bool,
}

/// The characters as a rule compares them.
fn characters(password: &Password, case_sensitive: bool) -> Zeroizing<Vec<char>> {
    let text = password.expose();
    // Allocate once: a reallocation would leave an unwiped copy of the password.
    let mut characters = Zeroizing::new(Vec::with_capacity(text.len()));
    if case_sensitive {
        characters.extend(text.chars());
    } else {
        characters.extend(text.chars().flat_map(char::to_lowercase));
    }
    characters
}

/// The length of the longest run in which each character follows from the one before it.
fn longest_run(characters: &[char], follows: impl Fn(char, char) -> bool) -> usize {
    let (mut longest, mut run) = (usize::from(!characters.is_empty()), 1_usize);
    for (one, next) in characters.iter().zip(characters.iter().skip(1)) {
        run = if follows(*one, *next) { run.saturating_add(1) } else { 1 };
        longest = longest.max(run);
    }
    longest
}

fn exceeds(found: usize, most: u32) -> bool {
    found > most as usize
}

impl RepetitionRule {
    pub(super) fn check(self, password: &Password) -> Vec<Violation> {
        let characters = characters(password, self.case_sensitive);
        let in_a_row =
            self.in_a_row.filter(|most| exceeds(longest_run(&characters, |one, next| one == next), *most));
        let times = |one: &char| characters.iter().filter(|other| *other == one).count();
        let most_often = characters.iter().map(times).max().unwrap_or_default();
        let anywhere = self.anywhere.filter(|most| exceeds(most_often, *most));
        let in_a_row = in_a_row.map(|most| Violation::RepeatedInARow { most });
        in_a_row.into_iter().chain(anywhere.map(|most| Violation::RepeatedAnywhere { most })).collect()
    }
}

impl SequenceRule {
    pub(super) fn check(self, password: &Password) -> Vec<Violation> {
        let characters = characters(password, self.case_sensitive);
        let follows = |one: char, next: char| {
            one.is_alphanumeric()
                && next.is_alphanumeric()
                && u32::from(one).checked_add(1) == Some(next.into())
        };
        let (up, down) =
            (longest_run(&characters, follows), longest_run(&characters, |one, next| follows(next, one)));
        let is_broken = exceeds(up.max(down), self.longest);
        is_broken.then_some(Violation::Sequence { most: self.longest }).into_iter().collect()
    }
}

impl SymmetryRule {
    pub(super) fn check(self, password: &Password) -> Vec<Violation> {
        let characters = characters(password, self.case_sensitive);
        let half = characters.len() / 2;
        let pairs = characters.iter().zip(characters.iter().rev()).take(half);
        let ends = pairs.take_while(|(first, last)| first == last).count();
        let mut violations = Vec::new();
        if self.refuse_whole && half > 0 && ends == half {
            violations.push(Violation::Palindrome);
        }
        violations.extend(
            self.ends.filter(|most| exceeds(ends, *most)).map(|most| Violation::MirroredEnds { most }),
        );
        let part = self.part.filter(|most| exceeds(longest_palindrome(&characters), *most));
        violations.extend(part.map(|most| Violation::PalindromeInside { most }));
        violations
    }
}

/// The length of the longest substring that is a palindrome.
fn longest_palindrome(characters: &[char]) -> usize {
    let around = |middle: usize, odd: usize| {
        let (before, after) = characters.split_at(middle);
        let after = after.get(odd..).unwrap_or_default();
        let pairs = before.iter().rev().zip(after).take_while(|(one, other)| one == other).count();
        pairs.saturating_mul(2).saturating_add(odd)
    };
    (0..characters.len()).map(|middle| around(middle, 0).max(around(middle, 1))).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn password(text: &str) -> Password {
        Password::parse(text.to_owned()).unwrap()
    }

    #[test]
    fn the_examples_of_the_guide() {
        let repeats = |text: &str, in_a_row, anywhere| {
            RepetitionRule { in_a_row, anywhere, case_sensitive: false }.check(&password(text)).len()
        };
        assert_eq!((repeats("AAAB", Some(3), None), repeats("AAab", Some(2), None)), (0, 1));
        assert_eq!((repeats("ABCA", None, Some(2)), repeats("ABCa", None, Some(1))), (0, 1));
        let runs = |text: &str, longest, case_sensitive| {
            SequenceRule { longest, case_sensitive }.check(&password(text)).len()
        };
        assert_eq!((runs("ABC_321", 3, false), runs("ABC_321", 2, false)), (0, 1));
        assert_eq!((runs("aBcD", 3, false), runs("aBcD", 1, true)), (1, 0));
        assert_eq!(runs("89:;", 2, false), 0, "only letters and digits");
        let mirrors = |text: &str, refuse_whole, ends, part| {
            SymmetryRule { refuse_whole, ends, part, case_sensitive: false }.check(&password(text))
        };
        assert_eq!(mirrors("pass8ssap", true, None, None), [Violation::Palindrome]);
        assert_eq!(mirrors("pas47sap", true, Some(3), None), []);
        assert_eq!(mirrors("pas47SAP", true, Some(2), None), [Violation::MirroredEnds { most: 2 }]);
        assert_eq!(mirrors("pass4554word", true, None, Some(4)), []);
        assert_eq!(mirrors("pass4554word", true, None, Some(3)), [Violation::PalindromeInside { most: 3 }]);
    }

    /// Texts in which patterns are frequent.
    fn text() -> impl Strategy<Value = String> {
        prop_oneof!["[abcABC123]{1,12}", "\\PC{1,12}"]
    }

    proptest! {
        #[test]
        fn the_longest_run_and_part_are_those_that_looking_at_every_part_finds(text in text()) {
            let characters: Vec<char> = text.chars().collect();
            let parts = (0..characters.len())
                .flat_map(|from| (from + 1..=characters.len()).map(move |to| (from, to)))
                .map(|(from, to)| &characters[from..to])
                .collect::<Vec<_>>();
            let longest = |holds: &dyn Fn(&[char]) -> bool| {
                parts.iter().filter(|part| holds(part)).map(|part| part.len()).max().unwrap()
            };
            let mirrored = |part: &[char]| part.iter().eq(part.iter().rev());
            prop_assert_eq!(longest_palindrome(&characters), longest(&mirrored));
            let same = |part: &[char]| part.windows(2).all(|pair| pair[0] == pair[1]);
            prop_assert_eq!(longest_run(&characters, |one, next| one == next), longest(&same));
        }

        #[test]
        fn a_bound_takes_what_a_stricter_one_takes(text in text(), most in 1_u32..12, case_sensitive in any::<bool>()) {
            let password = password(&text);
            let broken = |most: u32| {
                let bound = Some(most);
                [
                    RepetitionRule { in_a_row: bound, anywhere: None, case_sensitive }.check(&password),
                    RepetitionRule { in_a_row: None, anywhere: bound, case_sensitive }.check(&password),
                    SequenceRule { longest: most, case_sensitive }.check(&password),
                    SymmetryRule { refuse_whole: false, ends: bound, part: None, case_sensitive }.check(&password),
                    SymmetryRule { refuse_whole: false, ends: None, part: bound, case_sensitive }.check(&password),
                ]
                .map(|violations| violations.len())
            };
            for (strict, mild) in broken(most).into_iter().zip(broken(most + 1)) {
                prop_assert!(mild <= strict);
            }
            prop_assert_eq!(broken(256), [0; 5], "no password is longer");
        }
    }
}

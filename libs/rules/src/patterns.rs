//! Measures the patterns among the characters of a password.

use zeroize::Zeroizing;

pub(crate) type PasswordChars = Zeroizing<Vec<char>>;

/// The characters as a rule compares them.
pub(crate) fn characters(text: &str, case_sensitive: bool) -> PasswordChars {
    // Allocate once: a reallocation would leave an unwiped copy of the password.
    let mut characters = Zeroizing::new(Vec::with_capacity(text.len()));
    if case_sensitive {
        characters.extend(text.chars());
    } else {
        characters.extend(text.chars().flat_map(char::to_lowercase));
    }
    characters
}

/// The length of the longest run in which each item follows from the one before it.
pub(crate) fn longest_run<T>(items: &[T], follows: impl Fn(&T, &T) -> bool) -> usize {
    items.chunk_by(follows).map(<[T]>::len).max().unwrap_or_default()
}

pub(crate) fn in_a_row(characters: &[char]) -> usize {
    longest_run(characters, char::eq)
}

pub(crate) fn most_often(mut characters: PasswordChars) -> usize {
    characters.sort_unstable();
    in_a_row(&characters)
}

pub(crate) fn different(mut characters: PasswordChars) -> usize {
    characters.sort_unstable();
    characters.chunk_by(char::eq).count()
}

/// The length of the longest run of letters or digits in their own order, up or down.
pub(crate) fn sequence(characters: &[char]) -> usize {
    let follows = |one: &char, next: &char| {
        one.is_alphanumeric() && next.is_alphanumeric() && u32::from(*one) + 1 == u32::from(*next)
    };
    longest_run(characters, follows).max(longest_run(characters, |one, next| follows(next, one)))
}

/// How many characters at the start stand at the end in reverse.
pub(crate) fn mirrored_ends(characters: &[char]) -> usize {
    let pairs = characters.iter().zip(characters.iter().rev()).take(characters.len() / 2);
    pairs.take_while(|(first, last)| first == last).count()
}

pub(crate) fn is_palindrome(characters: &[char]) -> bool {
    characters.len() > 1 && mirrored_ends(characters) == characters.len() / 2
}

/// The length of the longest part that is a palindrome.
pub(crate) fn longest_palindrome(characters: &[char]) -> usize {
    let around = |middle: usize, odd: usize| {
        let (before, after) = characters.split_at(middle);
        let after = after.get(odd..).unwrap_or_default();
        2 * before.iter().rev().zip(after).take_while(|(one, other)| one == other).count() + odd
    };
    (0..characters.len()).map(|middle| around(middle, 0).max(around(middle, 1))).max().unwrap_or_default()
}

/// The length of the longest part of `one` that `other` has too, forwards or backwards.
pub(crate) fn shared(one: &[char], mut other: PasswordChars) -> usize {
    let forwards = shared_forwards(one, &other);
    other.reverse();
    forwards.max(shared_forwards(one, &other))
}

fn shared_forwards(one: &[char], other: &[char]) -> usize {
    let shifted = |moved: &[char], fixed: &[char]| {
        let at = |shift: usize| {
            let pairs = moved.iter().skip(shift).zip(fixed);
            let runs = pairs.scan(0, |run, (left, right)| {
                *run = if left == right { *run + 1 } else { 0 };
                Some(*run)
            });
            runs.max()
        };
        (0..moved.len()).filter_map(at).max().unwrap_or_default()
    };
    shifted(one, other).max(shifted(other, one))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Texts in which patterns are frequent.
    fn text() -> impl Strategy<Value = Vec<char>> {
        prop_oneof!["[abcABC123]{1,12}", "\\PC{1,12}"].prop_map(|text| text.chars().collect())
    }

    fn longest_part(characters: &[char], holds: impl Fn(&[char]) -> bool) -> usize {
        let has_one = |length: &usize| characters.windows(*length).any(&holds);
        (1..=characters.len()).rev().find(has_one).unwrap_or_default()
    }

    proptest! {
        #[test]
        fn each_measure_is_what_looking_at_every_part_finds(one in text(), other in text()) {
            let mirrored = |part: &[char]| part.iter().eq(part.iter().rev());
            prop_assert_eq!(longest_palindrome(&one), longest_part(&one, mirrored));
            prop_assert_eq!(in_a_row(&one), longest_part(&one, |part| part.iter().all(|c| *c == part[0])));
            let is_in_other = |part: &[char]| {
                other.windows(part.len()).any(|found| found == part || found.iter().rev().eq(part))
            };
            prop_assert_eq!(shared(&one, other.clone().into()), longest_part(&one, is_in_other));
            let times = |c: &char| one.iter().filter(|other| *other == c).count();
            prop_assert_eq!(Some(most_often(one.clone().into())), one.iter().map(times).max());
        }
    }
}

//! Measures the patterns among the characters of a password.

use zeroize::Zeroizing;

pub(crate) type PasswordChars = Zeroizing<Vec<char>>;

/// The characters as a rule compares them.
pub(crate) fn password_chars(text: &str, case_sensitive: bool) -> PasswordChars {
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
pub(crate) fn max_run_len<T>(items: &[T], follows: impl Fn(&T, &T) -> bool) -> usize {
    items.chunk_by(follows).map(<[T]>::len).max().unwrap_or_default()
}

pub(crate) fn max_repeat_len(characters: &[char]) -> usize {
    max_run_len(characters, char::eq)
}

pub(crate) fn max_occurrences(mut characters: PasswordChars) -> usize {
    characters.sort_unstable();
    max_repeat_len(&characters)
}

pub(crate) fn distinct_count(mut characters: PasswordChars) -> usize {
    characters.sort_unstable();
    characters.chunk_by(char::eq).count()
}

/// The length of the longest run of letters or digits in their own order, up or down.
pub(crate) fn max_sequence_len(characters: &[char]) -> usize {
    let follows = |previous: &char, next: &char| {
        previous.is_alphanumeric() && next.is_alphanumeric() && u32::from(*previous) + 1 == u32::from(*next)
    };
    max_run_len(characters, follows).max(max_run_len(characters, |previous, next| follows(next, previous)))
}

/// How many characters at the start stand at the end in reverse.
pub(crate) fn mirrored_ends_len(characters: &[char]) -> usize {
    let pairs = characters.iter().zip(characters.iter().rev()).take(characters.len() / 2);
    pairs.take_while(|(first, last)| first == last).count()
}

pub(crate) fn is_palindrome(characters: &[char]) -> bool {
    characters.len() > 1 && mirrored_ends_len(characters) == characters.len() / 2
}

/// The length of the longest part that is a palindrome.
pub(crate) fn max_palindrome_len(characters: &[char]) -> usize {
    let len_at_center = |middle: usize, odd: usize| {
        let (before, after) = characters.split_at(middle);
        let after = after.get(odd..).unwrap_or_default();
        2 * before.iter().rev().zip(after).take_while(|(one, other)| one == other).count() + odd
    };
    (0..characters.len())
        .map(|middle| len_at_center(middle, 0).max(len_at_center(middle, 1)))
        .max()
        .unwrap_or_default()
}

/// The length of the longest part of `one` that `other` has too, forwards or backwards.
pub(crate) fn max_common_len(one: &[char], mut other: PasswordChars) -> usize {
    let forwards = max_common_len_forwards(one, &other);
    other.reverse();
    forwards.max(max_common_len_forwards(one, &other))
}

fn max_common_len_forwards(one: &[char], other: &[char]) -> usize {
    let shifted = |moved: &[char], fixed: &[char]| {
        let len_at_shift = |shift: usize| {
            let pairs = moved.iter().skip(shift).zip(fixed);
            let runs = pairs.scan(0, |run, (left, right)| {
                *run = if left == right { *run + 1 } else { 0 };
                Some(*run)
            });
            runs.max()
        };
        (0..moved.len()).filter_map(len_at_shift).max().unwrap_or_default()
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

    fn max_match_len(characters: &[char], holds: impl Fn(&[char]) -> bool) -> usize {
        let has_one = |length: &usize| characters.windows(*length).any(&holds);
        (1..=characters.len()).rev().find(has_one).unwrap_or_default()
    }

    proptest! {
        #[test]
        fn each_measure_is_what_looking_at_every_part_finds(one in text(), other in text()) {
            let mirrored = |part: &[char]| part.iter().eq(part.iter().rev());
            prop_assert_eq!(max_palindrome_len(&one), max_match_len(&one, mirrored));
            prop_assert_eq!(max_repeat_len(&one), max_match_len(&one, |part| part.iter().all(|c| *c == part[0])));
            let is_in_other = |part: &[char]| {
                other.windows(part.len()).any(|found| found == part || found.iter().rev().eq(part))
            };
            prop_assert_eq!(max_common_len(&one, other.clone().into()), max_match_len(&one, is_in_other));
            let times = |c: &char| one.iter().filter(|other| *other == c).count();
            prop_assert_eq!(Some(max_occurrences(one.clone().into())), one.iter().map(times).max());
        }
    }
}

//! Which personal data the pages show, and how names are masked.

use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use unicode_segmentation::UnicodeSegmentation;

/// What pages show of the user who is signed in or served.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PersonalData {
    /// The name as typed, and all other details of a page.
    #[default]
    Shown,
    /// Show the display name, and mask account names with [`masked`].
    DisplayName,
    /// Mask every name with [`masked`].
    Hidden,
}

impl PersonalData {
    #[must_use]
    pub fn is_usual(&self) -> bool {
        *self == Self::default()
    }

    /// The display name, masked if this setting requires it.
    #[must_use]
    pub fn display_name(self, name: &str) -> Cow<'_, str> {
        match self {
            Self::Shown | Self::DisplayName => name.into(),
            Self::Hidden => masked(name).into(),
        }
    }

    /// A name in the form that a page shows: an account name, or what a visitor typed to identify themselves.
    #[must_use]
    pub fn account(self, name: &str) -> Cow<'_, str> {
        match self {
            Self::Shown => name.into(),
            Self::DisplayName | Self::Hidden => masked(name).into(),
        }
    }
}

/// Keeps the first letter of each word and replaces the others with stars: `Sam Smith (dom\SSmith)` becomes `S** S****
/// (dom\S*****)`. A domain before a backslash or after an `@` is not masked.
///
/// A letter is a grapheme cluster, so combining marks stay with their base letter.
#[must_use]
pub fn masked(name: &str) -> String {
    name.split_inclusive(ends_word)
        .map(|piece| {
            let word = piece.trim_end_matches(ends_word);
            let gap = piece.strip_prefix(word).unwrap_or_default();
            let (domain, own) = word.split_once('\\').unwrap_or(("", word));
            let backslash = if own.len() < word.len() { "\\" } else { "" };
            let (own, at, suffix) = match own.rsplit_once('@') {
                Some((own, suffix)) => (own, "@", suffix),
                None => (own, "", ""),
            };
            format!("{domain}{backslash}{}{at}{suffix}{gap}", masked_word(own))
        })
        .collect()
}

fn ends_word(c: char) -> bool {
    c.is_whitespace() || matches!(c, '(' | ')')
}

fn masked_word(word: &str) -> String {
    let mut letters = word.graphemes(true);
    letters.next().into_iter().chain(letters.map(|_| "*")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use unicode_normalization::UnicodeNormalization as _;

    #[test]
    fn names_keep_their_first_letters_and_their_domain() {
        for (name, hidden) in [
            ("Sam Smith (dom\\SSmith)", "S** S**** (dom\\S*****)"),
            ("ssmith@corp.example", "s*****@corp.example"),
            ("Anna-Lena O'Brien", "A******** O******"),
            ("Åsa Ünal", "Å** Ü***"),
            ("A\u{30a}sa U\u{308}nal", "A\u{30a}** U\u{308}***"),
            ("محمد علي", "م*** ع**"),
            ("שָׁלוֹם", "שָׁ***"),
            ("नीति", "नी*"),
            ("田中 太郎", "田* 太*"),
            ("\u{1f468}\u{200d}\u{1f469}\u{200d}\u{1f467}x", "\u{1f468}\u{200d}\u{1f469}\u{200d}\u{1f467}*"),
            ("", ""),
            ("x", "x"),
        ] {
            assert_eq!(masked(name), hidden, "{name}");
        }
    }

    #[test]
    fn each_setting_hides_what_it_says() {
        let shown = |data: PersonalData| (data.display_name("Sam Smith"), data.account("dom\\SSmith"));
        assert_eq!(shown(PersonalData::Shown), ("Sam Smith".into(), "dom\\SSmith".into()));
        assert_eq!(shown(PersonalData::DisplayName), ("Sam Smith".into(), "dom\\S*****".into()));
        assert_eq!(shown(PersonalData::Hidden), ("S** S****".into(), "dom\\S*****".into()));
    }

    /// Words of letters with marks, of several scripts and directions.
    fn words() -> impl Strategy<Value = Vec<String>> {
        let letter = "[a-zA-ZäöüßéÅčőα-ωа-яא-תء-ي가-힣ぁ-ん一-龥][\u{300}-\u{36f}]{0,2}";
        let word = prop::collection::vec(letter, 1..12).prop_map(|letters| letters.concat());
        prop::collection::vec(word, 1..5)
    }

    proptest! {
        #[test]
        fn of_each_word_only_the_first_letter_is_left(words in words()) {
            let hidden = masked(&words.join(" "));
            let hidden: Vec<&str> = hidden.split(' ').collect();
            prop_assert_eq!(hidden.len(), words.len());
            for (hidden, word) in hidden.iter().zip(&words) {
                let (mut hidden, mut word) = (hidden.graphemes(true), word.graphemes(true));
                prop_assert_eq!(hidden.next(), word.next());
                prop_assert!(hidden.clone().all(|letter| letter == "*"));
                prop_assert_eq!(hidden.count(), word.count());
            }
        }

        #[test]
        fn a_name_looks_the_same_however_its_marks_are_written(words in words()) {
            let name = words.join(" ");
            let composed: String = name.nfc().collect();
            let hidden: String = masked(&name).nfc().collect();
            prop_assert_eq!(masked(&composed), hidden);
        }

        #[test]
        fn what_is_hidden_stays_as_it_is(name in "\\PC{0,40}") {
            let hidden = masked(&name);
            prop_assert_eq!(masked(&hidden), hidden);
        }
    }
}

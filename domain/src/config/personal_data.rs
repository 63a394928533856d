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
    /// Show the display name, and mask account names with [`mask_name`].
    DisplayName,
    /// Mask every name with [`mask_name`].
    Hidden,
}

impl PersonalData {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// The display name, masked if this setting requires it.
    #[must_use]
    pub fn display_name(self, name: &str) -> Cow<'_, str> {
        match self {
            Self::Shown | Self::DisplayName => name.into(),
            Self::Hidden => mask_name(name).into(),
        }
    }

    /// A name in the form that a page shows: an account name, or what a visitor typed to identify themselves.
    #[must_use]
    pub fn account_name(self, name: &str) -> Cow<'_, str> {
        match self {
            Self::Shown => name.into(),
            Self::DisplayName | Self::Hidden => mask_name(name).into(),
        }
    }
}

/// Keeps the first letter of each word and replaces the others with stars: `Sam Smith (dom\SSmith)` becomes `S** S****
/// (dom\S*****)`. A domain before a backslash or after an `@` is not masked.
///
/// A letter is a grapheme cluster, so combining marks stay with their base letter.
#[must_use]
pub fn mask_name(name: &str) -> String {
    name.split_inclusive(is_word_separator)
        .map(|chunk| {
            let word = chunk.trim_end_matches(is_word_separator);
            let separator = chunk.strip_prefix(word).unwrap_or_default();
            let (domain, account) = word.split_once('\\').unwrap_or(("", word));
            let backslash = if account.len() < word.len() { "\\" } else { "" };
            let (account, at, suffix) = match account.rsplit_once('@') {
                Some((account, suffix)) => (account, "@", suffix),
                None => (account, "", ""),
            };
            format!("{domain}{backslash}{}{at}{suffix}{separator}", mask_word(account))
        })
        .collect()
}

fn is_word_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, '(' | ')')
}

fn mask_word(word: &str) -> String {
    let mut graphemes = word.graphemes(true);
    graphemes.next().into_iter().chain(graphemes.map(|_| "*")).collect()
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
            assert_eq!(mask_name(name), hidden, "{name}");
        }
    }

    #[test]
    fn each_setting_hides_what_it_says() {
        let shown = |data: PersonalData| (data.display_name("Sam Smith"), data.account_name("dom\\SSmith"));
        assert_eq!(shown(PersonalData::Shown), ("Sam Smith".into(), "dom\\SSmith".into()));
        assert_eq!(shown(PersonalData::DisplayName), ("Sam Smith".into(), "dom\\S*****".into()));
        assert_eq!(shown(PersonalData::Hidden), ("S** S****".into(), "dom\\S*****".into()));
    }

    /// Words of letters with marks, of several scripts and directions.
    fn words() -> impl Strategy<Value = Vec<String>> {
        let letter = "[a-zA-ZäöüßéÅčőα-ωа-яא-תء-ي가-힣ぁ-ん一-龥][\u{300}-\u{36f}]{0,2}";
        let word = prop::collection::vec(letter, 1..12).prop_map(|graphemes| graphemes.concat());
        prop::collection::vec(word, 1..5)
    }

    proptest! {
        #[test]
        fn of_each_word_only_the_first_letter_is_left(words in words()) {
            let hidden = mask_name(&words.join(" "));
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
            let hidden: String = mask_name(&name).nfc().collect();
            prop_assert_eq!(mask_name(&composed), hidden);
        }

        #[test]
        fn what_is_hidden_stays_as_it_is(name in "\\PC{0,40}") {
            let hidden = mask_name(&name);
            prop_assert_eq!(mask_name(&hidden), hidden);
        }
    }
}

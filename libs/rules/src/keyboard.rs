//! Finds straight lines of keys in a password.

use crate::patterns::max_run_len;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use zeroize::Zeroizing;

/// The layout of a keyboard.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum KeyboardLayout {
    /// United States.
    Qwerty,
    /// Germany.
    Qwertz,
    /// France.
    Azerty,
}

/// The steps from a key to its neighbours on the right, below, and below on the left, as rows and columns.
const NEIGHBOUR_OFFSETS: [(isize, isize); 3] = [(0, 1), (1, 0), (1, -1)];

impl KeyboardLayout {
    #[must_use]
    pub fn all() -> BTreeSet<Self> {
        [Self::Qwerty, Self::Qwertz, Self::Azerty].into()
    }

    /// The four rows, each without and with Shift. The first column is that of the key 1.
    fn rows(self) -> [[&'static str; 2]; 4] {
        match self {
            Self::Qwerty => [
                ["1234567890-=", "!@#$%^&*()_+"],
                ["qwertyuiop[]\\", "qwertyuiop{}|"],
                ["asdfghjkl;'", "asdfghjkl:\""],
                ["zxcvbnm,./", "zxcvbnm<>?"],
            ],
            Self::Qwertz => [
                ["1234567890ß´", "!\"§$%&/()=?`"],
                ["qwertzuiopü+", "qwertzuiopü*"],
                ["asdfghjklöä#", "asdfghjklöä'"],
                ["yxcvbnm,.-", "yxcvbnm;:_"],
            ],
            Self::Azerty => [
                ["&é\"'(-è_çà)=", "1234567890°+"],
                ["azertyuiop^$", "azertyuiop¨£"],
                ["qsdfghjklmù*", "qsdfghjklm%µ"],
                ["wxcvbn,;:!", "wxcvbn?./§"],
            ],
        }
    }

    fn key_position(self, character: char) -> Option<(isize, isize)> {
        let column = |keys: &&str| keys.chars().zip(0..).find(|(key, _)| *key == character);
        (0..).zip(self.rows()).find_map(|(row, keys)| Some((row, keys.iter().find_map(column)?.1)))
    }

    /// The most keys in a row that lie on one straight line. The characters are in lower case.
    pub(crate) fn max_line_len(self, characters: &[char]) -> usize {
        let keys = Zeroizing::new(
            characters.iter().map(|character| self.key_position(*character)).collect::<Vec<_>>(),
        );
        let line = |(down, right): (isize, isize)| {
            max_run_len(&keys, |previous, next| {
                previous.is_some_and(|(row, column)| *next == Some((row + down, column + right)))
            })
        };
        NEIGHBOUR_OFFSETS
            .iter()
            .flat_map(|&(down, right)| [(down, right), (-down, -right)])
            .map(line)
            .max()
            .unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_runs_in_any_direction_with_or_without_shift_on_its_own_keyboard() {
        let line =
            |layout: KeyboardLayout, text: &str| layout.max_line_len(&text.chars().collect::<Vec<_>>());
        for text in ["qwer", "poiu", "1qaz", "zaq1", "!@3$", "4esz", "jkl;"] {
            assert_eq!(line(KeyboardLayout::Qwerty, text), 4, "{text}");
        }
        assert_eq!(
            [KeyboardLayout::Qwerty, KeyboardLayout::Qwertz].map(|layout| line(layout, "qwertz")),
            [5, 6]
        );
        assert_eq!(line(KeyboardLayout::Azerty, "azerty"), 6);
        assert_eq!(line(KeyboardLayout::Qwerty, "qwqwqw"), 2, "a turn ends the line");
        assert_eq!(line(KeyboardLayout::Qwerty, "密码密码"), 1);
    }
}

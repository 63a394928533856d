//! Decides which texts count as equal.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// The zero of each script with its own digits. The digits 1 to 9 follow it. NFKC converts all other digits.
const ZERO_CODE_POINTS: [u32; 58] = [
    0x0660, 0x06F0, 0x07C0, 0x0966, 0x09E6, 0x0A66, 0x0AE6, 0x0B66, 0x0BE6, 0x0C66, 0x0CE6, 0x0D66, 0x0DE6,
    0x0E50, 0x0ED0, 0x0F20, 0x1040, 0x1090, 0x17E0, 0x1810, 0x1946, 0x19D0, 0x1A80, 0x1A90, 0x1B50, 0x1BB0,
    0x1C40, 0x1C50, 0xA620, 0xA8D0, 0xA900, 0xA9D0, 0xA9F0, 0xAA50, 0xABF0, 0x104A0, 0x10D30, 0x11066,
    0x110F0, 0x11136, 0x111D0, 0x112F0, 0x11450, 0x114D0, 0x11650, 0x116C0, 0x11730, 0x118E0, 0x11950,
    0x11C50, 0x11D50, 0x11DA0, 0x16A60, 0x16AC0, 0x16B50, 0x1E140, 0x1E2F0, 0x1E950,
];

/// A text as it was typed, before a word processor changed its spaces, quotation marks, dashes or accents.
#[must_use]
pub fn to_typed_form(text: &str) -> String {
    let characters = text.chars().filter(|character| !is_invisible(*character));
    let typed = characters.map(|character| match character {
        '\u{a0}' | '\u{202f}' => ' ',
        '\u{2010}'..='\u{201f}' => normalize_char(character),
        other => other,
    });
    typed.nfc().collect()
}

/// Texts that look like this one: its [typed form](to_typed_form), and with composed and decomposed accents.
#[must_use]
pub fn lookalike_forms(text: &str) -> [String; 3] {
    [to_typed_form(text), text.nfc().collect(), text.nfd().collect()]
}

/// Converts a text to the form in which texts are compared. Differences of width, letter case, spaces, script of
/// digits, and typographic quotation marks and dashes do not count.
#[must_use]
pub fn fold_case(text: &str) -> String {
    let lowered = fold_lowercase(&strip_invisible(text));
    if lowered.is_ascii() {
        return lowered;
    }
    // The way through uppercase joins ß with ss, the two sigmas, and the Turkish i's.
    let caseless = lowered.nfd().flat_map(char::to_uppercase).flat_map(char::to_lowercase);
    let mut base = ' ';
    let filtered = caseless.filter(|character| match (base, *character) {
        // The dot of İ, and the Greek accent, which uppercase text omits.
        ('i', '\u{307}') | ('α'..='ω', '\u{301}') => false,
        (_, '\u{300}'..='\u{36f}') => true,
        (_, other) => {
            base = other;
            true
        }
    });
    filtered.nfc().collect()
}

/// Drops invisible marks and composes accents. Nothing that a reader sees changes.
#[must_use]
pub fn strip_invisible(text: &str) -> String {
    text.chars().filter(|character| !is_invisible(*character) && *character != '\u{61c}').nfc().collect()
}

/// As [`fold_case`], but in plain lowercase, so ß stays one letter. Feature level 7 hashes answers in this form: do not change it.
#[must_use]
pub fn fold_lowercase(text: &str) -> String {
    let mut folded = String::with_capacity(text.len());
    // `plain` must come first: NFKC turns a single accent into a space and a combining accent.
    let plain = text
        .chars()
        .filter(|character| !is_invisible(*character))
        .map(normalize_char)
        .nfkc()
        .collect::<String>();
    // Lower-casing can decompose a letter, such as U+0130, so NFKC runs again.
    for word in plain.to_lowercase().nfkc().collect::<String>().split_whitespace() {
        if !folded.is_empty() {
            folded.push(' ');
        }
        folded.push_str(word);
    }
    folded
}

/// [`fold_case`], and without accents, as Active Directory compares names.
#[must_use]
pub fn fold_accents(text: &str) -> String {
    unaccented_chars(text.chars()).collect::<String>().split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The characters of [`fold_accents`], with all spaces. It makes no copy of the text, which may be a password.
pub fn unaccented_chars(text: impl Iterator<Item = char>) -> impl Iterator<Item = char> {
    let lowered = text
        .filter(|character| !is_invisible(*character) && *character != '\u{61c}')
        .map(normalize_char)
        .nfkd();
    let caseless =
        lowered.flat_map(char::to_lowercase).flat_map(char::to_uppercase).flat_map(char::to_lowercase);
    // Unicode does not decompose letters with a stroke.
    let bare = caseless.filter_map(|character| match character {
        '\u{300}'..='\u{36f}' => None,
        'ø' => Some('o'),
        'ł' => Some('l'),
        'đ' => Some('d'),
        other => Some(other),
    });
    bare.nfc()
}

/// Writes letters as German and Nordic names are spelled without them, such as `oe` for `ö`.
pub fn transliterate(text: &str) -> impl Iterator<Item = char> {
    text.nfc().flat_map(char::to_lowercase).flat_map(|character| {
        let (first, second) = match character {
            'ä' | 'æ' => ('a', Some('e')),
            'ö' | 'ø' => ('o', Some('e')),
            'ü' => ('u', Some('e')),
            'å' => ('a', Some('a')),
            other => (other, None),
        };
        std::iter::once(first).chain(second)
    })
}

/// Whether a character belongs to a word. Marks and joiners do: Indic and Persian names have them between their letters.
#[must_use]
pub fn is_word_char(character: char) -> bool {
    character.is_alphanumeric()
        || is_combining_mark(character)
        || matches!(character, '\u{200c}' | '\u{200d}')
}

/// Whether two texts count as equal.
#[must_use]
pub fn eq_folded(left: &str, right: &str) -> bool {
    fold_case(left) == fold_case(right)
}

/// The item that a typed name means. The exact spelling wins, since two stored names may count as equal.
pub fn find_by_name<'i, T>(
    items: impl IntoIterator<Item = &'i T>,
    name: impl Fn(&T) -> &str,
    input: &str,
) -> Option<&'i T> {
    items.into_iter().filter(|item| eq_folded(name(item), input)).min_by_key(|item| name(item) != input)
}

/// Invisible characters that editors and web pages add to a text.
fn is_invisible(character: char) -> bool {
    matches!(character, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

fn normalize_char(character: char) -> char {
    match character {
        '\u{2018}'..='\u{201b}' | '\u{2032}' | '\u{2039}' | '\u{203a}' | '\u{b4}' | '`' | '\u{2bc}' => '\'',
        '\u{201c}'..='\u{201f}' | '\u{2033}' | '\u{ab}' | '\u{bb}' => '"',
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{2043}' => '-',
        other if other.is_ascii() => other,
        other => to_ascii_digit(other).unwrap_or(other),
    }
}

fn to_ascii_digit(character: char) -> Option<char> {
    let value = ZERO_CODE_POINTS
        .iter()
        .find_map(|zero| u32::from(character).checked_sub(*zero).filter(|value| *value < 10))?;
    char::from_digit(value, 10)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_that_look_equal_to_a_user_are_equal() {
        for (input, saved) in [
            ("St. John's", "St. John\u{2019}s"),
            ("St. John's", "St. John\u{b4}s"),
            ("  two \t words\u{a0}", "Two Words"),
            ("12-34", "\u{661}\u{662}\u{2013}\u{663}\u{664}"),
            ("12", "\u{967}\u{968}"),
            ("12", "\u{ff11}\u{ff12}"),
            ("\"Rex\"", "\u{201e}REX\u{201c}"),
            ("é", "e\u{301}"),
            ("rex", "\u{200e}r\u{ad}ex\u{200b}"),
            ("i\u{307}", "\u{130}"),
            ("Hauptstraße", "HAUPTSTRASSE"),
            ("Weiß", "WEIẞ"),
            ("istanbul", "İstanbul"),
            ("ışık", "IŞIK"),
            ("Οδός Ελλάδας", "ΟΔΟΣ ΕΛΛΑΔΑΣ"),
            ("علي", "\u{61c}علي"),
        ] {
            assert!(
                eq_folded(input, saved),
                "{input:?} and {saved:?}: {:?}, {:?}",
                fold_case(input),
                fold_case(saved)
            );
        }
    }

    #[test]
    fn only_invisible_characters_are_dropped_from_names() {
        assert_eq!(strip_invisible("\u{feff}\u{202a}JMu\u{308}ller–ß\u{200b}\u{202c}"), "JMüller–ß");
    }

    #[test]
    fn different_texts_stay_different() {
        for (one, other) in [("a b", "ab"), ("a.b", "ab"), ("Müller", "Muller"), ("1", "l"), ("o'b", "ob")] {
            assert!(!eq_folded(one, other), "{one:?} and {other:?}");
        }
    }

    #[test]
    fn folding_a_folded_text_changes_nothing() {
        for text in ["İstanbul", "ﬁn’s", "Σίσυφος", "Ⅷ – ٣", "ẞ", "\u{b4}", "a\u{2003}b"] {
            let once = fold_case(text);
            assert_eq!(fold_case(&once), once, "{text:?}");
        }
    }
}

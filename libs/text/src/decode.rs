//! Converts the bytes of a file to text. The encoding is never guessed: it is UTF-8, unless a byte order mark or the user names another.

use encoding_rs::{Encoding, UTF_8};
use std::borrow::Cow;
use std::str::FromStr;
use toml_parser::lexer::TokenKind;

/// An encoding that a user can name, such as `windows-1251`. The default is UTF-8.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TextEncoding {
    Standard(&'static Encoding),
    /// cmd.exe and Excel's *CSV (MS-DOS)* write it. `encoding_rs` lacks it.
    Cp850,
}

impl Default for TextEncoding {
    fn default() -> Self {
        Self::Standard(UTF_8)
    }
}

impl FromStr for TextEncoding {
    type Err = &'static str;

    fn from_str(label: &str) -> Result<Self, Self::Err> {
        let label = match label.to_ascii_lowercase().as_str() {
            "cp850" | "ibm850" => return Ok(Self::Cp850),
            "cp874" => "windows-874",
            "cp932" => "shift_jis",
            "cp936" => "gbk",
            "cp949" => "euc-kr",
            "cp950" => "big5",
            _ => label,
        };
        let encoding = Encoding::for_label_no_replacement(label.as_bytes());
        encoding.map(Self::Standard).ok_or("name an encoding such as windows-1252, cp850 or shift_jis")
    }
}

impl TextEncoding {
    pub const WINDOWS_1252: Self = Self::Standard(encoding_rs::WINDOWS_1252);
    pub const UTF_16LE: Self = Self::Standard(encoding_rs::UTF_16LE);
    pub const UTF_16BE: Self = Self::Standard(encoding_rs::UTF_16BE);

    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Standard(encoding) => encoding.name(),
            Self::Cp850 => "cp850",
        }
    }

    fn check(self, bytes: &[u8]) -> Result<Self, DecodeTextError> {
        let is_named = self.for_file(bytes) != Self::default();
        let is_utf8 = is_named && !bytes.is_ascii() && str::from_utf8(bytes).is_ok();
        if is_utf8 { Err(DecodeTextError::IsUtf8(self)) } else { Ok(self) }
    }

    /// A byte order mark overrides the encoding.
    pub(crate) fn for_file(self, prefix: &[u8]) -> Self {
        Encoding::for_bom(prefix).map_or(self, |(encoding, _)| Self::Standard(encoding))
    }
}

/// Why a file is not text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum DecodeTextError {
    /// Archives have such bytes, and so has UTF-16 without a byte order mark.
    #[error("line {line} contains a NUL byte; unpack the file if it is an archive, or save it as UTF-8")]
    Nul {
        /// Counted from 1.
        line: usize,
    },
    #[error("line {line} is not {}; save the file as UTF-8", encoding.name())]
    Invalid {
        /// Counted from 1.
        line: usize,
        encoding: TextEncoding,
    },
    /// A code page would read it without an error, as other letters.
    #[error("it is UTF-8, not {}; leave --encoding out, and save any other file as UTF-8", .0.name())]
    IsUtf8(TextEncoding),
}

impl DecodeTextError {
    /// The message for a command that takes `--encoding`. It suggests none, since a wrong code page reads every file.
    #[must_use]
    pub fn for_command(self) -> String {
        match self {
            Self::Invalid { .. } | Self::Nul { .. } => {
                format!("{self}, or name its encoding with --encoding")
            }
            Self::IsUtf8(_) => self.to_string(),
        }
    }
}

pub(crate) const BYTE_ORDER_MARK: char = '\u{feff}';
/// What the decoder puts in place of invalid bytes.
pub(crate) const REPLACEMENT: char = char::REPLACEMENT_CHARACTER;

/// The bytes from 0x80.
const CP850_UPPER_HALF: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
    └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// Reads a file as UTF-8, or as its byte order mark says. The text has no such marks, and each line ends with `\n`.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeTextError> {
    decode_as(bytes, TextEncoding::default())
}

/// The same in the encoding that the user has named.
pub fn decode_as(bytes: &[u8], encoding: TextEncoding) -> Result<String, DecodeTextError> {
    decode_with(bytes, encoding.check(bytes)?, |text| text.find(REPLACEMENT))
}

/// The same, also for bytes that are UTF-8: one of the readings of a passphrase.
pub fn decode_unchecked(bytes: &[u8], encoding: TextEncoding) -> Result<String, DecodeTextError> {
    decode_with(bytes, encoding, |text| text.find(REPLACEMENT))
}

/// The same for TOML, whose comments may have invalid bytes.
pub fn decode_toml(bytes: &[u8], encoding: TextEncoding) -> Result<String, DecodeTextError> {
    decode_with(bytes, encoding.check(bytes)?, |text| {
        let tokens = toml_parser::Source::new(text).lex();
        let mut spans = tokens.filter(|token| token.kind() != TokenKind::Comment).map(|token| token.span());
        spans.find_map(|span| Some(span.start() + text.get(span.start()..span.end())?.find(REPLACEMENT)?))
    })
}

/// As [`decode`], but lines that begin with `#` may have invalid bytes.
pub fn decode_commented(bytes: &[u8]) -> Result<String, DecodeTextError> {
    decode_with(bytes, TextEncoding::default(), |text| {
        let mut offset = 0;
        for line in text.split_inclusive('\n') {
            if !line.starts_with('#') && line.contains(REPLACEMENT) {
                return Some(offset);
            }
            offset += line.len();
        }
        None
    })
}

/// As [`decode`], for formats such as PEM, in which all but ASCII is a remark. Invalid bytes become U+FFFD.
pub fn decode_lossy(bytes: &[u8]) -> Result<String, DecodeTextError> {
    decode_with(bytes, TextEncoding::default(), |_| None)
}

/// `find_invalid` gives the offset of the first [`REPLACEMENT`] that matters.
fn decode_with(
    bytes: &[u8],
    encoding: TextEncoding,
    find_invalid: fn(&str) -> Option<usize>,
) -> Result<String, DecodeTextError> {
    let encoding = encoding.for_file(bytes);
    let (text, has_invalid) = match encoding {
        TextEncoding::Standard(encoding) => encoding.decode_with_bom_removal(bytes),
        TextEncoding::Cp850 => (Cow::Owned(decode_cp850(bytes)), false),
    };
    let text = normalize_newlines(&text);
    let line_at = |offset| text.bytes().take(offset).filter(|byte| *byte == b'\n').count() + 1;
    if let Some(offset) = text.find('\0') {
        return Err(DecodeTextError::Nul { line: line_at(offset) });
    }
    if has_invalid && let Some(offset) = find_invalid(&text) {
        return Err(DecodeTextError::Invalid { line: line_at(offset), encoding });
    }
    Ok(text)
}

pub(crate) fn decode_cp850(bytes: &[u8]) -> String {
    let characters = bytes.iter().filter_map(|byte| match byte.checked_sub(0x80) {
        Some(index) => CP850_UPPER_HALF.chars().nth(usize::from(index)),
        None => Some(char::from(*byte)),
    });
    characters.collect()
}

/// Whether a text is UTF-8 that some program has read in a code page, such as `MÃ¼nchen`.
#[must_use]
pub fn is_misread_utf8(text: &str) -> bool {
    let code_pages = [encoding_rs::WINDOWS_1250, encoding_rs::WINDOWS_1251, encoding_rs::WINDOWS_1252];
    !text.is_ascii()
        && code_pages.into_iter().any(|code_page| {
            let (bytes, _, has_unmappable) = code_page.encode(text);
            let Ok(original) = std::str::from_utf8(&bytes) else { return false };
            // A few real letters can be valid UTF-8 by chance, but then seldom that of a Latin letter.
            let is_long = bytes.iter().filter(|byte| !byte.is_ascii()).count() >= 6;
            !has_unmappable
                && (is_long || original.chars().all(|letter| matches!(letter, ' '..='~' | 'À'..='ž' | '’')))
        })
}

/// Replaces all line ends by `\n` and removes byte order marks, which joined files also have in the middle.
fn normalize_newlines(text: &str) -> String {
    let mut output = String::with_capacity(text.len());
    let mut characters = text.chars().filter(|character| *character != BYTE_ORDER_MARK).peekable();
    while let Some(character) = characters.next() {
        match character {
            '\r' => {
                characters.next_if_eq(&'\n');
                output.push('\n');
            }
            other => output.push(other),
        }
    }
    output
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn joined_files_lose_all_byte_order_marks() {
        assert_eq!(decode("\u{feff}a\r\n\u{feff}b\u{feff}c".as_bytes()).unwrap(), "a\nbc");
        assert_eq!(decode(b"\xef\xbb\xbf").unwrap(), "");
    }

    #[test]
    fn a_file_that_is_not_text_is_refused_with_the_line() {
        for (bytes, expected) in [
            (&b"\x1f\x8b\x08\0rest"[..], "line 1 contains a NUL byte"),
            (b"one\ntwo\0three four", "line 2 contains a NUL byte"),
            (b"one\rtwo\r\n\xe4", "line 3 is not UTF-8"),
            (b"\xff\xfea\0\n\0b", "line 2 is not UTF-16LE"),
        ] {
            let message = decode(bytes).unwrap_err().to_string();
            assert!(message.starts_with(expected), "{message}");
        }
    }

    #[test]
    fn a_named_encoding_is_read_unless_a_byte_order_mark_names_another() {
        for (label, bytes) in [("CP850", b"Gr\x81\xe1e\xff\r\n"), ("latin1", b"Gr\xfc\xdfe\xa0\r\n")] {
            let encoding = label.parse().unwrap();
            assert_eq!(decode_as(bytes, encoding).unwrap(), "Grüße\u{a0}\n");
            assert_eq!(decode_as("\u{feff}Grüße".as_bytes(), encoding).unwrap(), "Grüße");
            assert_eq!(decode_as(b"a\0", encoding), Err(DecodeTextError::Nul { line: 1 }));
            assert_eq!(decode_as("Grüße".as_bytes(), encoding), Err(DecodeTextError::IsUtf8(encoding)));
        }
        assert!("klingon".parse::<TextEncoding>().is_err());
    }

    #[test]
    fn an_invalid_byte_is_allowed_only_in_a_comment() {
        let encoding = TextEncoding::default();
        let invalid = |line| Err(DecodeTextError::Invalid { line, encoding });
        assert!(decode_toml(b"# \xfc\na = '#' # \xfc\n", encoding).is_ok());
        assert_eq!(decode_toml(b"# \xfc\na = '# \xfc'\n", encoding), invalid(2));
        assert_eq!(decode_toml(b"a = \"\"\"\n# \xfc\n\"\"\"\n", encoding), invalid(2));
        assert!(decode_commented(b"# \xfc\na = b\n").is_ok());
        assert_eq!(decode_commented(b"# \xfc\na = b # \xfc\n"), invalid(2));
    }
}

//! Converts the bytes of a file to text.

use std::borrow::Cow;
use std::fmt;

/// The encoding of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TextEncoding {
    /// UTF-8, which includes ASCII.
    Utf8,
    /// UTF-16, the encoding of Windows PowerShell and of Notepad's *Unicode*.
    Utf16,
    /// The code page of Western versions of Windows, which old editors and Excel's plain CSV use. A file does not name
    /// it, so it is assumed when the others do not fit.
    Windows1252,
}

impl fmt::Display for TextEncoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Utf8 => "UTF-8",
            Self::Utf16 => "UTF-16",
            Self::Windows1252 => "Windows-1252",
        })
    }
}

/// The text of a file.
#[derive(Clone, PartialEq, Eq)]
pub struct DecodedText {
    /// The text without byte order marks. Each line ends with `\n`.
    pub text: String,
    /// The encoding that was detected.
    pub encoding: TextEncoding,
}

impl DecodedText {
    /// What to tell the user if the encoding was only assumed.
    #[must_use]
    pub fn encoding_warning(&self) -> Option<&'static str> {
        (self.encoding == TextEncoding::Windows1252).then_some(
            "it is not UTF-8 and was read as Windows-1252; if it has another code page, save it as UTF-8",
        )
    }
}

/// Why a file is not text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum DecodeTextError {
    /// The file begins like an archive or compressed data.
    #[error("this is a {0} file; unpack it first")]
    Archive(&'static str),
    /// The file contains a NUL byte, which text never does.
    #[error("line {line} contains a NUL byte, so this is not a text file; save it as text in UTF-8")]
    Nul {
        /// Counted from 1.
        line: usize,
    },
    /// The file has none of the supported encodings.
    #[error("line {line} is neither UTF-8, UTF-16 nor Windows-1252; save the file as UTF-8")]
    Unknown {
        /// Counted from 1.
        line: usize,
    },
    #[error(
        "the given encoding is unknown, or the file has another; name one such as windows-1251, or save the file as UTF-8"
    )]
    EncodingMismatch,
}

pub(crate) const BYTE_ORDER_MARK: char = '\u{feff}';
/// The byte order mark in UTF-8.
pub(crate) const UTF8_BOM: &[u8] = b"\xef\xbb\xbf";

const ARCHIVE_SIGNATURES: [(&[u8], &str); 7] = [
    (b"\x1f\x8b", "gzip"),
    (b"PK\x03\x04", "ZIP (or Excel)"),
    (b"7z\xbc\xaf\x27\x1c", "7-Zip"),
    (b"\xfd7zXZ\0", "xz"),
    (b"BZh91AY&SY", "bzip2"),
    (b"\x28\xb5\x2f\xfd", "Zstandard"),
    (b"Rar!\x1a\x07", "RAR"),
];

/// The bytes from 0x80 in code page 850, which cmd.exe and Excel's *CSV (MS-DOS)* write. `encoding_rs` lacks it.
const CP850_UPPER_HALF: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
    └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// Reads a file as UTF-8 or UTF-16, otherwise as Windows-1252.
pub fn decode(bytes: &[u8]) -> Result<DecodedText, DecodeTextError> {
    reject_archive(bytes)?;
    let (text, encoding) = match decode_utf16(bytes) {
        Some(text) => (text?, TextEncoding::Utf16),
        None => match decode_8bit(bytes) {
            Ok((text, encoding)) => (text.into_owned(), encoding),
            Err(offset) => return Err(DecodeTextError::Unknown { line: line_number_at(bytes, offset) }),
        },
    };
    if let Some(offset) = text.find('\0') {
        return Err(DecodeTextError::Nul { line: line_number_at(text.as_bytes(), offset) });
    }
    Ok(DecodedText { text: normalize_newlines(&text), encoding })
}

/// Reads a file in the encoding that the user has named, such as `windows-1251`. A byte order mark overrides it.
pub fn decode_as(bytes: &[u8], label: &str) -> Result<String, DecodeTextError> {
    reject_archive(bytes)?;
    let label = match label.to_ascii_lowercase().as_str() {
        "cp850" | "ibm850" => match encoding_rs::Encoding::for_bom(bytes) {
            Some((encoding, _)) => encoding.name(),
            None => return decode_cp850(bytes).ok_or(DecodeTextError::EncodingMismatch),
        },
        "cp874" => "windows-874",
        "cp932" => "shift_jis",
        "cp936" => "gbk",
        "cp949" => "euc-kr",
        "cp950" => "big5",
        _ => label,
    };
    let encoding = encoding_rs::Encoding::for_label_no_replacement(label.as_bytes())
        .ok_or(DecodeTextError::EncodingMismatch)?;
    match encoding.decode(bytes) {
        (text, _, false) if !text.contains('\0') => Ok(normalize_newlines(&text)),
        _ => Err(DecodeTextError::EncodingMismatch),
    }
}

fn decode_cp850(bytes: &[u8]) -> Option<String> {
    let characters = bytes.iter().map(|byte| match byte.checked_sub(0x80) {
        Some(index) => CP850_UPPER_HALF.chars().nth(usize::from(index)),
        None => (*byte != 0).then_some(char::from(*byte)),
    });
    Some(normalize_newlines(&characters.collect::<Option<String>>()?))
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

/// Refuses a file that begins like an archive.
pub(crate) fn reject_archive(prefix: &[u8]) -> Result<(), DecodeTextError> {
    let archive = ARCHIVE_SIGNATURES.iter().find(|(magic, _)| prefix.starts_with(magic));
    archive.map_or(Ok(()), |(_, name)| Err(DecodeTextError::Archive(name)))
}

/// Whether the text is UTF-16, by a byte order mark or by zeros beside ASCII letters. Returns `true` for little-endian
/// text.
pub(crate) fn detect_utf16(prefix: &[u8]) -> Option<bool> {
    match prefix {
        [0xff, 0xfe, ..] => Some(true),
        [0xfe, 0xff, ..] => Some(false),
        _ => guess_utf16_byte_order(prefix),
    }
}

/// The text, if it is UTF-16.
fn decode_utf16(bytes: &[u8]) -> Option<Result<String, DecodeTextError>> {
    let is_little_endian = detect_utf16(bytes)?;
    let unit = |pair: &[u8]| match *pair {
        [a, b] if is_little_endian => u16::from_le_bytes([a, b]),
        [a, b] => u16::from_be_bytes([a, b]),
        // Half a character at the end becomes an unpaired surrogate, which is an error.
        _ => 0xd800,
    };
    let mut line = 1;
    let decoded = char::decode_utf16(bytes.chunks(2).map(unit));
    let text = decoded.map(|character| {
        let character = character.map_err(|_| DecodeTextError::Unknown { line })?;
        line += usize::from(character == '\n');
        Ok(character)
    });
    Some(text.collect())
}

/// Whether one byte in each pair is often zero at the beginning. Returns `true` if it is the second one.
fn guess_utf16_byte_order(bytes: &[u8]) -> Option<bool> {
    let prefix = bytes.get(..bytes.len().min(64) / 2 * 2).filter(|prefix| !prefix.is_empty())?;
    let zeros = |offset: usize| prefix.iter().skip(offset).step_by(2).filter(|byte| **byte == 0).count();
    match (zeros(0), zeros(1)) {
        (0, low) if low * 4 > prefix.len() => Some(true),
        (high, 0) if high * 4 > prefix.len() => Some(false),
        _ => None,
    }
}

/// Reads UTF-8 or Windows-1252. Otherwise returns the position of the invalid byte.
pub(crate) fn decode_8bit(bytes: &[u8]) -> Result<(Cow<'_, str>, TextEncoding), usize> {
    if let Ok(text) = std::str::from_utf8(bytes) {
        return Ok((Cow::Borrowed(text), TextEncoding::Utf8));
    }
    // These five bytes are undefined in Windows-1252.
    match bytes.iter().position(|byte| matches!(byte, 0x81 | 0x8d | 0x8f | 0x90 | 0x9d)) {
        Some(offset) => Err(offset),
        None => {
            let bytes = bytes.strip_prefix(UTF8_BOM).unwrap_or(bytes);
            let (text, _) = encoding_rs::WINDOWS_1252.decode_without_bom_handling(bytes);
            Ok((text, TextEncoding::Windows1252))
        }
    }
}

fn line_number_at(bytes: &[u8], offset: usize) -> usize {
    bytes.iter().take(offset).filter(|byte| **byte == b'\n').count() + 1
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

impl fmt::Debug for DecodedText {
    /// Omits the text, which may be a secret.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Decoded").field("encoding", &self.encoding).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "Größe\nMüller – 5 €\n";

    fn utf16(text: &str, is_little_endian: bool) -> Vec<u8> {
        let pair = |unit: u16| if is_little_endian { unit.to_le_bytes() } else { unit.to_be_bytes() };
        text.encode_utf16().flat_map(pair).collect()
    }

    fn read(bytes: &[u8]) -> (String, TextEncoding) {
        let read = decode(bytes).unwrap();
        (read.text, read.encoding)
    }

    #[test]
    fn a_text_is_the_same_in_every_encoding_and_with_every_line_end() {
        for line_end in ["\n", "\r\n", "\r"] {
            let saved = TEXT.replace('\n', line_end);
            let marked = format!("\u{feff}{saved}");
            let windows = encoding_rs::WINDOWS_1252.encode(&saved).0.into_owned();
            assert_eq!(read(saved.as_bytes()), (TEXT.to_owned(), TextEncoding::Utf8));
            assert_eq!(read(marked.as_bytes()), (TEXT.to_owned(), TextEncoding::Utf8));
            assert_eq!(read(&windows), (TEXT.to_owned(), TextEncoding::Windows1252));
            for is_little_endian in [true, false] {
                for text in [&saved, &marked] {
                    assert_eq!(read(&utf16(text, is_little_endian)), (TEXT.to_owned(), TextEncoding::Utf16));
                }
            }
        }
    }

    #[test]
    fn joined_files_lose_all_byte_order_marks() {
        assert_eq!(read("\u{feff}a\r\n\u{feff}b\u{feff}c".as_bytes()).0, "a\nbc");
    }

    #[test]
    fn a_file_that_is_not_text_is_refused_with_its_type_or_the_line() {
        assert_eq!(decode(b"\x1f\x8b\x08rest").unwrap_err(), DecodeTextError::Archive("gzip"));
        assert_eq!(read(b"BZh is how my passphrase begins").1, TextEncoding::Utf8);
        assert_eq!(decode(b"PK\x03\x04rest").unwrap_err(), DecodeTextError::Archive("ZIP (or Excel)"));
        assert_eq!(decode(b"one\ntwo\0three four").unwrap_err(), DecodeTextError::Nul { line: 2 });
        assert_eq!(decode(b"one\ntwo\n\x81").unwrap_err(), DecodeTextError::Unknown { line: 3 });
        assert_eq!(decode(b"\xff\xfea\0\n\0b").unwrap_err(), DecodeTextError::Unknown { line: 2 });
    }

    #[test]
    fn code_page_850_is_read_unless_a_byte_order_mark_names_another() {
        assert_eq!(decode_as(b"Gr\x81\xe1e\xff\r\n", "CP850").unwrap(), "Grüße\u{a0}\n");
        assert_eq!(decode_as("\u{feff}Grüße".as_bytes(), "cp850").unwrap(), "Grüße");
        assert_eq!(decode_as(b"a\0", "cp850"), Err(DecodeTextError::EncodingMismatch));
    }

    #[test]
    fn an_empty_file_is_text() {
        assert_eq!(read(b""), (String::new(), TextEncoding::Utf8));
        assert_eq!(read(b"\xef\xbb\xbf"), (String::new(), TextEncoding::Utf8));
    }
}

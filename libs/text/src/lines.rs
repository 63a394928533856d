//! Reads files that are too large for memory line by line, by the rules of [`decode`](crate::decode).

use crate::decode::{DecodeTextError, REPLACEMENT, TextEncoding, decode_cp850};
use encoding_rs_io::{DecodeReaderBytes, DecodeReaderBytesBuilder};
use std::borrow::Cow;
use std::io::{self, BufRead, BufReader};

/// How many bytes of a line are kept. The caller recognises a longer line, which is no normal text, by this length.
pub(crate) const MAX_LINE_BYTES: usize = 64 * 1024;

const UTF8_BOM: &[u8] = b"\xef\xbb\xbf";

/// Why the next line cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum LineError {
    /// The file cannot be read.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// The file is not text.
    #[error(transparent)]
    NotText(#[from] DecodeTextError),
}

/// A line without its line end and without leading byte order marks.
#[derive(Clone, Copy)]
pub struct RawLine<'a> {
    bytes: &'a [u8],
    number: usize,
    encoding: TextEncoding,
}

impl<'a> RawLine<'a> {
    /// Unchecked bytes, for a line that has to be ASCII.
    #[must_use]
    pub fn as_bytes(self) -> &'a [u8] {
        self.bytes
    }

    /// An error concerns only this line, so the next one can be read.
    pub fn text(self) -> Result<Cow<'a, str>, DecodeTextError> {
        let Self { bytes, number, encoding } = self;
        let text = match encoding {
            TextEncoding::Cp850 => Cow::Owned(decode_cp850(bytes)),
            TextEncoding::Standard(named) if named.is_ascii_compatible() => {
                named.decode_without_bom_handling(bytes).0
            }
            TextEncoding::Standard(_) => String::from_utf8_lossy(bytes),
        };
        if text.contains(REPLACEMENT) {
            Err(DecodeTextError::Invalid { line: number, encoding })
        } else {
            Ok(text)
        }
    }
}

/// Reads a file line by line, with only one line in memory.
pub struct LineReader<R> {
    input: BufReader<DecodeReaderBytes<R, Vec<u8>>>,
    encoding: TextEncoding,
    line: Vec<u8>,
    line_number: usize,
    bytes_read: u64,
    /// Whether the last line ended with a carriage return. A line feed after it belongs to the same line end.
    is_after_return: bool,
    /// Whether all lines are UTF-8 although a code page was named. Lines of ASCII decide nothing.
    is_misnamed: Option<bool>,
}

impl<R: BufRead> LineReader<R> {
    pub fn new(mut input: R, encoding: TextEncoding) -> io::Result<Self> {
        let encoding = encoding.for_file(input.fill_buf()?);
        // In the other encodings, the bytes show where a line ends.
        let source = match encoding {
            TextEncoding::Standard(source) if !source.is_ascii_compatible() => Some(source),
            _ => None,
        };
        let is_misnamed = (source.is_some() || encoding == TextEncoding::default()).then_some(false);
        let input = DecodeReaderBytesBuilder::new().bom_sniffing(false).encoding(source).build(input);
        let input = BufReader::new(input);
        Ok(Self {
            input,
            encoding,
            line: Vec::new(),
            line_number: 0,
            bytes_read: 0,
            is_after_return: false,
            is_misnamed,
        })
    }

    /// The number of the last line, counted from 1.
    #[must_use]
    pub fn line_number(&self) -> usize {
        self.line_number
    }

    /// How many bytes were read. UTF-16 is counted after its conversion to UTF-8.
    #[must_use]
    pub fn bytes_read(&self) -> u64 {
        self.bytes_read
    }

    /// The next line, or `None` at the end.
    ///
    /// # Errors
    /// When the file cannot be read, or is not text.
    pub fn next_line(&mut self) -> Result<Option<RawLine<'_>>, LineError> {
        self.line.clear();
        if !self.read_line()? {
            let refusal = DecodeTextError::IsUtf8(self.encoding);
            return if self.is_misnamed == Some(true) { Err(refusal.into()) } else { Ok(None) };
        }
        if self.is_misnamed != Some(false) && !self.line.is_ascii() {
            self.is_misnamed = Some(str::from_utf8(&self.line).is_ok());
        }
        self.line_number = self.line_number.saturating_add(1);
        let mut line = self.line.as_slice();
        while let Some(rest) = line.strip_prefix(UTF8_BOM) {
            line = rest;
        }
        Ok(Some(RawLine { bytes: line, number: self.line_number, encoding: self.encoding }))
    }

    fn read_line(&mut self) -> Result<bool, LineError> {
        let mut has_line = false;
        loop {
            let buffer = self.input.fill_buf()?;
            let Some(first) = buffer.first() else { return Ok(has_line) };
            if std::mem::take(&mut self.is_after_return) && *first == b'\n' {
                self.consume(1);
                continue;
            }
            has_line = true;
            let end = memchr::memchr3(b'\n', b'\r', 0, buffer);
            let (part, rest) = buffer.split_at(end.unwrap_or(buffer.len()));
            let capacity = MAX_LINE_BYTES.saturating_sub(self.line.len());
            self.line.extend_from_slice(part.get(..capacity).unwrap_or(part));
            let length = part.len();
            match rest.first() {
                None => self.consume(length),
                Some(0) => {
                    return Err(DecodeTextError::Nul { line: self.line_number.saturating_add(1) }.into());
                }
                Some(end) => {
                    self.is_after_return = *end == b'\r';
                    self.consume(length.saturating_add(1));
                    return Ok(true);
                }
            }
        }
    }

    fn consume(&mut self, bytes: usize) {
        self.input.consume(bytes);
        self.bytes_read = self.bytes_read.saturating_add(bytes as u64);
    }
}

/// Reads one line with its line end, and nothing of the next one. This is for standard input, from which another
/// program may read the rest.
///
/// # Errors
/// When the input cannot be read.
pub fn read_raw_line(input: &mut impl BufRead) -> io::Result<Vec<u8>> {
    let mut line = Vec::new();
    input.read_until(b'\n', &mut line)?;
    // In UTF-16 the second half of the line feed may follow. A file or pipe has it at once. A terminal never sends
    // UTF-16, so the program does not wait for one here.
    let is_utf16_le = line.len() % 2 == 1 && (line.starts_with(b"\xff\xfe") || line.contains(&0));
    if is_utf16_le && line.ends_with(b"\n") && input.fill_buf()?.first() == Some(&0) {
        input.consume(1);
        line.push(0);
    }
    Ok(line)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decode::{decode, decode_as};

    /// All lines, or the message for each that is no text.
    fn lines(bytes: &[u8], encoding: TextEncoding) -> Result<Vec<String>, LineError> {
        let mut lines = LineReader::new(BufReader::with_capacity(5, bytes), encoding)?;
        let mut read = Vec::new();
        while let Some(line) = lines.next_line()? {
            read.push(line.text().map_or_else(|error| error.to_string(), Cow::into_owned));
        }
        Ok(read)
    }

    fn wide(text: &str, pair: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(pair).collect()
    }

    #[test]
    fn lines_equal_those_of_the_whole_text_in_every_encoding_and_with_every_line_end() {
        let expected = ["one", "", "zwei ä", &"x".repeat(10_000), "", "last"];
        for end in ["\n", "\r\n", "\r"] {
            let text = expected.join(end);
            let marked = format!("\u{feff}{}", text.replace("last", "\u{feff}last"));
            let with_byte = |byte| text.chars().map(|c| if c == 'ä' { byte } else { c as u8 }).collect();
            for (bytes, label) in [
                (text.clone().into_bytes(), "utf-8"),
                (marked.clone().into_bytes(), "cp850"),
                (wide(&marked, u16::to_le_bytes), "utf-8"),
                (wide(&marked, u16::to_be_bytes), "cp850"),
                (wide(&text, u16::to_le_bytes), "utf-16le"),
                (with_byte(0xe4), "windows-1252"),
                (with_byte(0x84), "cp850"),
            ] {
                let encoding = label.parse().unwrap();
                assert_eq!(decode_as(&bytes, encoding).unwrap(), expected.join("\n"), "{label} {end:?}");
                assert_eq!(lines(&bytes, encoding).unwrap(), expected, "{label} {end:?}");
            }
        }
    }

    #[test]
    fn an_invalid_line_costs_no_other_but_a_nul_byte_ends_the_file() {
        for bytes in [&b"a\n\xe4\nb"[..], b"\xff\xfea\0\n\0\0\xd8\n\0b\0"] {
            let read = lines(bytes, TextEncoding::default()).unwrap();
            assert_eq!(read, ["a", &decode(bytes).unwrap_err().to_string(), "b"]);
        }
        let error = lines(b"one\r\ntwo\r\nthr\0ee", TextEncoding::default()).unwrap_err();
        assert!(error.to_string().starts_with("line 3 contains a NUL byte"), "{error}");
    }

    #[test]
    fn utf8_is_refused_in_a_code_page_as_in_a_whole_text() {
        for label in ["cp850", "windows-1252", "shift_jis", "utf-8"] {
            for bytes in [&b"a\nb"[..], b"a\n\xc3\xa4\nb", b"\xc3\xa4\n\xc4", b"\xc4\n\xc3\xa4"] {
                let encoding = label.parse().unwrap();
                let refusal = DecodeTextError::IsUtf8(encoding);
                let is_refused =
                    matches!(lines(bytes, encoding), Err(LineError::NotText(error)) if error == refusal);
                assert_eq!(is_refused, decode_as(bytes, encoding) == Err(refusal), "{label} {bytes:?}");
            }
        }
    }

    #[test]
    fn an_endless_line_does_not_fill_the_memory() {
        let endless = vec![b'x'; 4 * MAX_LINE_BYTES];
        assert_eq!(lines(&endless, TextEncoding::default()).unwrap()[0].len(), MAX_LINE_BYTES);
    }

    #[test]
    fn one_line_is_read_from_standard_input_and_the_rest_stays() {
        let saved: [fn(&str) -> Vec<u8>; 3] =
            [|text| text.into(), |text| wide(text, u16::to_le_bytes), |text| wide(text, u16::to_be_bytes)];
        for save in saved {
            for first in ["one\r\n", "\u{feff}один\n"] {
                let bytes = save(&format!("{first}two\n"));
                let mut input = bytes.as_slice();
                assert_eq!(read_raw_line(&mut input).unwrap(), save(first));
                assert_eq!(input, save("two\n"));
            }
        }
    }
}

//! Reads files that are too large for memory line by line, by the rules of [`decode`](crate::decode).

use crate::decode::{BYTE_ORDER_MARK, DecodeTextError, UTF8_BOM, decode_8bit, detect_utf16, reject_archive};
use std::borrow::Cow;
use std::io::{self, BufRead};

/// How many bytes of a line are kept. The caller recognises a longer line, which is no normal text, by this length.
pub(crate) const MAX_LINE_BYTES: usize = 64 * 1024;

const CARRIAGE_RETURN: u16 = 13;
const LINE_FEED: u16 = 10;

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
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct RawLine<'a>(&'a [u8]);

impl<'a> RawLine<'a> {
    /// The bytes as in the file, but in UTF-8 if the file is UTF-16.
    #[must_use]
    pub fn as_bytes(self) -> &'a [u8] {
        self.0
    }

    /// The text of the line. Each line may be UTF-8 or Windows-1252, since users join lists from several sources.
    /// `None` if it is neither.
    #[must_use]
    pub fn text(self) -> Option<Cow<'a, str>> {
        decode_8bit(self.0).ok().map(|(text, _)| text)
    }
}

/// Reads a file line by line, with only one line in memory.
pub struct LineReader<R> {
    input: R,
    line: Vec<u8>,
    line_number: usize,
    bytes_read: u64,
    /// Whether the file is UTF-16, and if so, whether it is little-endian.
    utf16_little_endian: Option<bool>,
    /// Whether the last line ended with a carriage return. A line feed after it belongs to the same line end.
    is_after_return: bool,
}

impl<R: BufRead> LineReader<R> {
    pub fn new(input: R) -> Self {
        Self {
            input,
            line: Vec::new(),
            line_number: 0,
            bytes_read: 0,
            utf16_little_endian: None,
            is_after_return: false,
        }
    }

    /// The number of the last line, counted from 1.
    #[must_use]
    pub fn line_number(&self) -> usize {
        self.line_number
    }

    /// How many bytes were read.
    #[must_use]
    pub fn bytes_read(&self) -> u64 {
        self.bytes_read
    }

    /// The next line, or `None` at the end.
    ///
    /// # Errors
    /// When the file cannot be read, or is not text.
    pub fn next_line(&mut self) -> Result<Option<RawLine<'_>>, LineError> {
        if self.line_number == 0 {
            let prefix = self.input.fill_buf()?;
            reject_archive(prefix)?;
            self.utf16_little_endian = detect_utf16(prefix);
        }
        self.line.clear();
        let has_line = match self.utf16_little_endian {
            None => self.read_8bit_line()?,
            Some(is_little_endian) => self.read_utf16_line(is_little_endian)?,
        };
        if !has_line {
            return Ok(None);
        }
        self.line_number = self.line_number.saturating_add(1);
        let mut line = self.line.as_slice();
        while let Some(rest) = line.strip_prefix(UTF8_BOM) {
            line = rest;
        }
        Ok(Some(RawLine(line)))
    }

    fn read_8bit_line(&mut self) -> Result<bool, LineError> {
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

    fn read_utf16_line(&mut self, is_little_endian: bool) -> Result<bool, LineError> {
        let line = self.line_number.saturating_add(1);
        let mut units = Vec::new();
        let mut has_line = false;
        while let Some(unit) = self.read_code_unit(is_little_endian)? {
            if std::mem::take(&mut self.is_after_return) && unit == LINE_FEED {
                continue;
            }
            has_line = true;
            match unit {
                0 => return Err(DecodeTextError::Nul { line }.into()),
                LINE_FEED => break,
                CARRIAGE_RETURN => {
                    self.is_after_return = true;
                    break;
                }
                _ if units.len() < MAX_LINE_BYTES => units.push(unit),
                _ => {}
            }
        }
        let text = String::from_utf16(&units).map_err(|_| DecodeTextError::Unknown { line })?;
        self.line.extend_from_slice(text.trim_start_matches(BYTE_ORDER_MARK).as_bytes());
        Ok(has_line)
    }

    /// Returns half a character at the end as an unpaired surrogate, which is an error later.
    fn read_code_unit(&mut self, is_little_endian: bool) -> io::Result<Option<u16>> {
        let Some(first) = self.read_byte()? else { return Ok(None) };
        let Some(second) = self.read_byte()? else { return Ok(Some(0xd800)) };
        let pair = [first, second];
        Ok(Some(if is_little_endian { u16::from_le_bytes(pair) } else { u16::from_be_bytes(pair) }))
    }

    fn read_byte(&mut self) -> io::Result<Option<u8>> {
        let byte = self.input.fill_buf()?.first().copied();
        if byte.is_some() {
            self.consume(1);
        }
        Ok(byte)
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
    let is_utf16_le = detect_utf16(&line) == Some(true);
    if is_utf16_le && line.ends_with(b"\n") && input.fill_buf()?.first() == Some(&0) {
        input.consume(1);
        line.push(0);
    }
    Ok(line)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decode;
    use std::io::BufReader;

    /// All lines, read through a buffer that is too small for some of them.
    fn lines(bytes: &[u8]) -> Result<Vec<String>, LineError> {
        let mut lines = LineReader::new(BufReader::with_capacity(64, bytes));
        let mut read = Vec::new();
        while let Some(line) = lines.next_line()? {
            read.push(line.text().unwrap().into_owned());
        }
        assert_eq!(lines.line_number(), read.len());
        assert_eq!(lines.bytes_read(), bytes.len() as u64);
        Ok(read)
    }

    fn wide(text: &str, is_little_endian: bool) -> Vec<u8> {
        let pair = |unit: u16| if is_little_endian { unit.to_le_bytes() } else { unit.to_be_bytes() };
        text.encode_utf16().flat_map(pair).collect()
    }

    #[test]
    fn lines_equal_those_of_the_whole_text_in_every_encoding_and_with_every_line_end() {
        let long = "x".repeat(100);
        for end in ["\n", "\r\n", "\r"] {
            let text = ["one", "", "zwei ä €", &long, "", "\u{feff}last"].join(end);
            let windows = encoding_rs::WINDOWS_1252.encode(&text.replace('\u{feff}', "")).0.into_owned();
            let marked = format!("\u{feff}{text}");
            let saved = [text.as_bytes().to_vec(), marked.as_bytes().to_vec(), windows].into_iter().chain(
                [true, false].into_iter().flat_map(|order| [wide(&text, order), wide(&marked, order)]),
            );
            for bytes in saved {
                let whole = decode(&bytes).unwrap().text;
                assert_eq!(lines(&bytes).unwrap(), whole.split('\n').collect::<Vec<_>>(), "{end:?}");
            }
        }
    }

    #[test]
    fn a_byte_order_mark_before_any_line_is_dropped_and_lines_may_differ_in_their_encoding() {
        assert_eq!(
            lines(b"\xef\xbb\xbfa\r\n\xef\xbb\xbf\xef\xbb\xbfb\nc\xe4\n\xc3\xa4").unwrap(),
            ["a", "b", "cä", "ä"]
        );
    }

    #[test]
    fn a_file_that_is_not_text_is_refused_with_its_type_or_the_line() {
        let why = |bytes: &[u8]| match lines(bytes).unwrap_err() {
            LineError::NotText(error) => error,
            LineError::Io(error) => panic!("{error}"),
        };
        assert_eq!(why(b"\x1f\x8b\x08"), DecodeTextError::Archive("gzip"));
        assert_eq!(why(b"one\r\ntwo\r\nthr\0ee, and more of it"), DecodeTextError::Nul { line: 3 });
        assert_eq!(why(b"\xff\xfea\0\n\0b"), DecodeTextError::Unknown { line: 2 });
    }

    #[test]
    fn an_endless_line_does_not_fill_the_memory() {
        let endless = vec![b'x'; 4 * MAX_LINE_BYTES];
        assert_eq!(lines(&endless).unwrap()[0].len(), MAX_LINE_BYTES);
    }

    #[test]
    fn one_line_is_read_from_standard_input_and_the_rest_stays() {
        for bytes in
            [b"one\r\ntwo\n".to_vec(), wide("\u{feff}one\r\ntwo\n", true), wide("one\r\ntwo\n", false)]
        {
            let mut input = bytes.as_slice();
            assert_eq!(decode(&read_raw_line(&mut input).unwrap()).unwrap().text, "one\n");
            let rest = decode(&read_raw_line(&mut input).unwrap()).unwrap().text;
            assert_eq!(rest, "two\n");
        }
    }
}

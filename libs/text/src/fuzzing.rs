//! Fuzz targets for the files that people bring. Built for tests and under `cfg(fuzzing)` only; each function takes any bytes, and a
//! finding is a panic.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use crate::decode::{BYTE_ORDER_MARK, DecodeTextError, DecodedText, TextEncoding, decode};
use crate::fold::strip_invisible;
use crate::lines::{LineError, LineReader, MAX_LINE_BYTES};
use crate::pasted::{
    read_pasted_link, read_pasted_name, split_pasted_list, split_pasted_values, strip_list_marker,
};
use std::io::BufReader;

/// A file as text. Decoded again it stays as it is, and read line by line it has the same lines.
pub fn texts(data: &[u8]) {
    let lines = read_lines(data);
    let Ok(DecodedText { text, encoding }) = decode(data) else { return };
    assert!(split_pasted_list(&text).iter().all(|entry| !entry.is_empty() && !entry.contains('\n')));
    assert!(split_pasted_values(&text, []).iter().all(|value| !value.is_empty() && !value.contains(',')));
    assert!(strip_invisible(&text).contains(&read_pasted_name(&text)));
    let link = read_pasted_link(&text);
    if text.starts_with("https://") && text.bytes().all(|byte| byte.is_ascii_graphic()) {
        assert_eq!(link, text);
    }
    assert!(text.ends_with(strip_list_marker(&text)));
    match decode(text.as_bytes()) {
        Ok(again) => assert!(again.text == text && again.encoding == TextEncoding::Utf8, "{text:?}"),
        // The encoding or a byte order mark has hidden that the text begins as an archive does.
        Err(error) => assert!(matches!(error, DecodeTextError::Archive(_)), "{error}"),
    }
    let lines = lines.expect("a text has lines");
    // A single line may be UTF-8 where the whole file is not, and of a very long one only the beginning is kept.
    if encoding != TextEncoding::Windows1252 && data.len() <= MAX_LINE_BYTES {
        let whole: Vec<&str> = text.split('\n').filter(|line| !line.is_empty()).collect();
        assert_eq!(lines, whole);
    }
}

/// The lines that are not empty, read through a buffer that is too small for most.
fn read_lines(data: &[u8]) -> Result<Vec<String>, LineError> {
    let mut lines = LineReader::new(BufReader::with_capacity(64, data));
    let mut output = Vec::new();
    while let Some(line) = lines.next_line()? {
        output.push(line.text().unwrap_or_default().replace(BYTE_ORDER_MARK, ""));
    }
    assert_eq!(lines.bytes_read(), data.len() as u64);
    output.retain(|line| !line.is_empty());
    Ok(output)
}

#[cfg(test)]
#[path = "../../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::replay::replay;
    use super::*;

    #[test]
    fn every_input_of_texts_passes() {
        replay("texts", texts, Vec::new());
    }
}

//! Fuzz targets for the files that people bring. Built for tests and under `cfg(fuzzing)` only; each function takes any bytes, and a
//! finding is a panic.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use crate::decode::{BYTE_ORDER_MARK, REPLACEMENT, TextEncoding, decode, decode_commented, decode_toml};
use crate::fold::strip_invisible;
use crate::lines::{LineError, LineReader, MAX_LINE_BYTES};
use crate::pasted::{
    read_pasted_link, read_pasted_name, split_pasted_list, split_pasted_values, strip_list_marker,
};
use std::io::BufReader;

/// A file as text. Decoded again it stays as it is, and read line by line it has the same lines.
pub fn texts(data: &[u8]) {
    let lines = read_lines(data);
    let settings = [decode_toml(data, TextEncoding::default()), decode_commented(data)];
    let Ok(text) = decode(data) else { return };
    assert!(settings.iter().all(|read| read.as_ref() == Ok(&text)));
    assert!(split_pasted_list(&text).iter().all(|entry| !entry.is_empty() && !entry.contains('\n')));
    assert!(split_pasted_values(&text, []).iter().all(|value| !value.is_empty() && !value.contains(',')));
    assert!(strip_invisible(&text).contains(&read_pasted_name(&text)));
    let link = read_pasted_link(&text);
    if text.starts_with("https://") && text.bytes().all(|byte| byte.is_ascii_graphic()) {
        assert_eq!(link, text);
    }
    assert!(text.ends_with(strip_list_marker(&text)));
    assert_eq!(decode(text.as_bytes()).as_ref(), Ok(&text));
    let lines = lines.expect("a text has lines");
    // Of a very long line only the beginning is kept, and a line with a lost letter counts as invalid.
    if data.len() <= MAX_LINE_BYTES / 2 && !text.contains(REPLACEMENT) {
        let whole: Vec<&str> = text.split('\n').filter(|line| !line.is_empty()).collect();
        assert_eq!(lines, whole);
    }
}

/// The lines that are not empty, read through a buffer that is too small for most.
fn read_lines(data: &[u8]) -> Result<Vec<String>, LineError> {
    let mut lines = LineReader::new(BufReader::with_capacity(64, data), TextEncoding::default())?;
    let mut output = Vec::new();
    while let Some(line) = lines.next_line()? {
        output.push(line.text().unwrap_or_default().replace(BYTE_ORDER_MARK, ""));
    }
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

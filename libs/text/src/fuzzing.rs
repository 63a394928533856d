//! Fuzz targets for the files that people bring. Built for tests and under `cfg(fuzzing)` only; each function takes any bytes, and a
//! finding is a panic.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use crate::certificates::{CertificateFile, contains_private_key, normalize_ca_pem, normalize_pem};
use crate::decode::{BYTE_ORDER_MARK, REPLACEMENT, TextEncoding, decode, decode_commented, decode_toml};
use crate::der;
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

/// A file of certificates. Those that come out of it can be read again, none is lost when they are put in order, and a private key
/// never comes along.
pub fn certificate_files(data: &[u8]) {
    drop(normalize_pem(data));
    if let Some(pem) = std::str::from_utf8(data).ok().and_then(|text| normalize_ca_pem(text).ok()) {
        assert!(!contains_private_key(&pem), "{pem}");
        assert_eq!(normalize_ca_pem(&pem).as_ref(), Ok(&pem));
    }
    let Ok(found) = CertificateFile::parse(data) else { return };
    let mut all = CertificateFile { der: found.der.clone(), had_key: false };
    assert_eq!(CertificateFile::parse(found.to_pem().as_bytes()).as_ref(), Ok(&all));

    let first = found.der.first().expect("a file without certificates is refused").clone();
    let public_key = der::parse_certificate(&first).expect("a certificate has a public key").public_key;
    let mut chain = found.into_chain(public_key);
    assert_eq!(chain.first(), Some(&first));
    chain.sort();
    all.der.sort();
    assert_eq!(chain, all.der);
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

    #[test]
    fn every_input_of_certificate_files_passes() {
        replay("certificate_files", certificate_files, Vec::new());
    }
}

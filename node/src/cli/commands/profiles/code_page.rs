//! Decodes a file of answers. Answers are hashed, so nobody could see later that they were read in the wrong code page.

use passquorum_text::{decode, decode_as};
use zeroize::Zeroizing;

/// No Western word has this many accented letters in a row.
const MIN_GARBLED_RUN_LEN: usize = 4;

/// Returns the text, and a warning if its code page was assumed.
pub(super) fn decode_text(
    bytes: &[u8],
    encoding: Option<&str>,
) -> Result<(Zeroizing<String>, Option<String>), String> {
    if let Some(label) = encoding {
        let text = Zeroizing::new(decode_as(bytes, label).map_err(|error| error.to_string())?);
        let is_utf8 = !bytes.is_ascii()
            && decode_as(bytes, "utf-8").map(Zeroizing::new).is_ok_and(|utf8| *utf8 != *text);
        let warning =
            is_utf8.then(|| format!("it seems to be UTF-8, but was read as {label}; leave --encoding out"));
        return Ok((text, warning));
    }
    let decoded = decode(bytes).map_err(|error| format!("{error}, or name its code page with --encoding"))?;
    let assumption = decoded.encoding_warning();
    let text = Zeroizing::new(decoded.text);
    let Some(assumption) = assumption else { return Ok((text, None)) };
    let is_utf8 = |line: &[u8]| !line.is_ascii() && str::from_utf8(line).is_ok();
    if let Some(index) = bytes.split(|byte| *byte == b'\n').position(is_utf8) {
        return Err(format!(
            "line {} is UTF-8, but other lines are not; save the whole file as UTF-8",
            index + 1
        ));
    }
    let is_garbled = |line: &str| {
        line.split(|character: char| character.is_ascii())
            .any(|run| run.chars().count() >= MIN_GARBLED_RUN_LEN)
    };
    match text.lines().position(is_garbled) {
        Some(index) => Err(format!(
            "line {} is neither UTF-8 nor Western text; save the file as UTF-8, or name its code page, such as --encoding windows-1251",
            index + 1
        )),
        None => Ok((text, Some(format!("{assumption} or use --encoding")))),
    }
}

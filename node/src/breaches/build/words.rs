//! Reads lists of passwords, one on each line, some with a count. The first lines show which form a list has.

use super::line_format::{LineFormat, has_extra_text};
use super::{
    BreachFileWriter, BuildError, HashAlgorithm, HashSample, ListSource, ParsedList, parse_hash_line,
};
use passquorum_domain::authentication::secret::Password;
use passquorum_text::to_typed_form;
use std::path::Path;

/// How many lines are used to detect the form.
const FORMAT_DETECTION_LINES: usize = 1000;
/// One line in this many may be too long, because every list contains some odd lines.
const LINES_PER_INVALID_LINE: usize = 100;
const PREVIEW_LINES: usize = 3;

const EXTRA_TEXT_WARNING: &str = "warning: many lines seem to have further columns or list markers, which were read as part of the password; save the passwords alone, one on each line";
const HASH_LIST_ERROR: &str = "this is a list of hashes; leave --words out";
const WEB_PAGE_ERROR: &str = "this is a web page, not a list; download the file itself";
const LINE_LENGTH_ERROR: &str =
    "this line, like many others, is longer than any password; use a list with one password on each line";

/// A part of a fuzz target: finds the form of a list. Most lines then have a password.
#[cfg(any(test, fuzzing))]
pub(in crate::breaches) fn fuzz(text: &str) {
    let lines: Vec<_> = text.lines().filter(|line| !line.is_empty()).map(str::to_owned).collect();
    let (format, _) = LineFormat::detect(&lines);
    let matching =
        lines.iter().filter(|line| format.extract_password(line).is_some_and(|found| line.contains(found)));
    assert!(matching.count() * 2 >= lines.len());
}

#[derive(Default)]
struct WordListReader {
    keys: Vec<u64>,
    sample: HashSample,
    lines: usize,
    skipped_lines: usize,
    /// The first line that is too long for a password.
    first_skipped: Option<usize>,
    /// Lines that have columns, but not those of the other lines.
    irregular_lines: usize,
    notes: Vec<String>,
}

impl WordListReader {
    fn add_line(&mut self, line: &str, format: LineFormat) {
        let password = format.extract_password(line);
        // The first line may name the columns.
        if password.is_none() && !self.keys.is_empty() && has_extra_text(line) {
            self.irregular_lines += 1;
        }
        let password = password.unwrap_or(line);
        let typed = (!password.is_ascii()).then(|| to_typed_form(password));
        let typed = typed.as_deref().filter(|typed| *typed != password);
        // Spaces at the ends may belong to the password or come from an editor, so both versions go on the list.
        let trimmed = Some(password.trim()).filter(|trimmed| !trimmed.is_empty() && *trimmed != password);
        let whole_line = (format == LineFormat::CountAfterSpace).then_some(line);
        for password in trimmed.into_iter().chain(whole_line).chain(typed).chain([password]) {
            let key = HashAlgorithm::Sha1.hash_prefix(password);
            self.keys.push(key);
            self.sample.observe(key);
        }
    }

    fn skip_line(&mut self, line: usize) {
        self.skipped_lines = self.skipped_lines.saturating_add(1);
        self.first_skipped.get_or_insert(line);
    }
}

pub(super) fn read(source: &mut ListSource<'_>, output: &Path) -> Result<Option<ParsedList>, BuildError> {
    let mut reader = WordListReader::default();
    let mut first_lines = Vec::new();
    let mut format = None;
    let mut first_undecoded = None;
    let mut undecoded_lines = 0_u64;
    while let Some(line) = source.next_line()? {
        if line.as_bytes().is_empty() {
            continue;
        }
        reader.lines = reader.lines.saturating_add(1);
        match (line.text(), format) {
            (Err(error), _) => {
                first_undecoded.get_or_insert(error);
                undecoded_lines += 1;
            }
            (Ok(text), _) if text.chars().count() > Password::MAX_LEN => {
                reader.skip_line(source.lines.line_number())
            }
            (Ok(text), Some(format)) => reader.add_line(&text, format),
            (Ok(text), None) => first_lines.push(text.into_owned()),
        }
        if first_lines.len() == FORMAT_DETECTION_LINES {
            format = Some(read_first_lines(source, &mut reader, std::mem::take(&mut first_lines))?);
        }
    }
    if format.is_none() {
        read_first_lines(source, &mut reader, first_lines)?;
    }
    if let Some(line) = reader
        .first_skipped
        .filter(|_| reader.skipped_lines.saturating_mul(LINES_PER_INVALID_LINE) > reader.lines)
    {
        return Err(source.line_error_at(line, LINE_LENGTH_ERROR));
    }
    let WordListReader { mut keys, sample, skipped_lines, irregular_lines, mut notes, .. } = reader;
    if irregular_lines > 0 {
        notes.push(format!("warning: the columns differ in {irregular_lines} of the lines, so each of these was read as one password; save the passwords alone, one on each line"));
    }
    if let Some(reason) = first_undecoded {
        if keys.is_empty() {
            return Err(BuildError::NotText { path: source.path.clone(), reason });
        }
        let name = source.path.display();
        notes.push(format!(
            "warning: skipped {undecoded_lines} of the lines of {name}: {}",
            reason.for_command()
        ));
    }
    if keys.is_empty() {
        return Ok(None);
    }
    keys.sort_unstable();
    let mut writer = BreachFileWriter::create(output, HashAlgorithm::Sha1, keys.len() as u64)?;
    keys.into_iter().try_for_each(|key| writer.append(key))?;
    Ok(Some(ParsedList { writer, sample, skipped_lines: skipped_lines as u64, notes }))
}

/// Detects the form from the first lines, and reads them.
fn read_first_lines(
    source: &ListSource<'_>,
    reader: &mut WordListReader,
    first_lines: Vec<String>,
) -> Result<LineFormat, BuildError> {
    if first_lines.iter().filter(|line| parse_hash_line(line.as_bytes()).is_some()).count() * 2
        > first_lines.len()
    {
        return Err(source.line_error_at(1, HASH_LIST_ERROR));
    }
    let first_line =
        first_lines.first().map(|line| line.trim_start().to_ascii_lowercase()).unwrap_or_default();
    if first_line.starts_with("<!doctype") || first_line.starts_with("<html") {
        return Err(source.line_error_at(1, WEB_PAGE_ERROR));
    }
    let (format, format_note) = LineFormat::detect(&first_lines);
    reader.notes.extend(format_note.map(str::to_owned));
    let passwords = first_lines.iter().map(|line| format.extract_password(line).unwrap_or(line));
    if passwords.clone().filter(|password| has_extra_text(password)).count() * 5 > first_lines.len() {
        reader.notes.push(EXTRA_TEXT_WARNING.to_owned());
    }
    let preview: Vec<_> = passwords.take(PREVIEW_LINES).collect();
    reader.notes.push(format!("the first passwords were read as {preview:?}"));
    first_lines.iter().for_each(|line| reader.add_line(line, format));
    Ok(format)
}

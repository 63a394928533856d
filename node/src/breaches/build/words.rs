//! Reads lists of passwords, one on each line, some with a count. The first lines show which form a list has.

use super::line_format::LineFormat;
use super::{BreachFileWriter, BuildError, HashAlgorithm, HashSample, ListSource, ParsedList, hash_of};
use passquorum_domain::authentication::secret::Password;
use std::path::Path;

/// How many lines are used to detect the form.
const FORMAT_DETECTION_LINES: usize = 1000;
/// One line in this many may be invalid, because every list contains some odd lines.
const LINES_PER_INVALID_LINE: usize = 100;

const HASH_LIST_ERROR: &str = "this is a list of hashes; leave --words out";
const WEB_PAGE_ERROR: &str = "this is a web page, not a list; download the file itself";
const LINE_LENGTH_ERROR: &str =
    "this line, like many others, is longer than any password; use a list with one password on each line";
const ENCODING_ERROR: &str =
    "this line, like many others, is neither UTF-8 nor Windows-1252; save the list as UTF-8";

/// A part of a fuzz target: finds the form of a list. Most lines then have a password.
#[cfg(any(test, fuzzing))]
pub(in crate::breaches) fn fuzz(text: &str) {
    let lines: Vec<_> = text.lines().filter(|line| !line.is_empty()).map(str::to_owned).collect();
    let (form, _) = LineFormat::of(&lines);
    let read = lines.iter().filter(|line| form.password(line).is_some_and(|found| line.contains(found)));
    assert!(read.count() * 2 >= lines.len());
}

#[derive(Default)]
struct WordListReader {
    keys: Vec<u64>,
    sample: HashSample,
    lines: usize,
    unread: usize,
    /// The first line that is not a password, and why.
    odd: Option<(usize, &'static str)>,
    reading: Option<&'static str>,
}

impl WordListReader {
    fn take(&mut self, line: &str, form: LineFormat) {
        let password = form.password(line).unwrap_or(line);
        // Spaces at the ends may belong to the password or come from an editor, so both versions go on the list.
        let plain = Some(password.trim()).filter(|plain| !plain.is_empty() && *plain != password);
        let whole = Some(line).filter(|_| form == LineFormat::CountAfterSpace);
        for password in plain.into_iter().chain(whole).chain([password]) {
            let key = HashAlgorithm::Sha1.key(password);
            self.keys.push(key);
            self.sample.offer(key);
        }
    }

    fn pass_over(&mut self, line: usize, why: &'static str) {
        self.unread = self.unread.saturating_add(1);
        self.odd.get_or_insert((line, why));
    }
}

pub(super) fn read(source: &mut ListSource<'_>, to: &Path) -> Result<Option<ParsedList>, BuildError> {
    let mut reader = WordListReader::default();
    let mut first = Vec::new();
    let mut form = None;
    while let Some(line) = source.next()? {
        let text = line.text();
        if text.as_deref() == Some("") {
            continue;
        }
        reader.lines = reader.lines.saturating_add(1);
        match (text, form) {
            (None, _) => reader.pass_over(source.lines.number(), ENCODING_ERROR),
            (Some(text), _) if text.chars().count() > Password::MAX_LEN => {
                reader.pass_over(source.lines.number(), LINE_LENGTH_ERROR);
            }
            (Some(text), Some(form)) => reader.take(&text, form),
            (Some(text), None) => first.push(text.into_owned()),
        }
        if first.len() == FORMAT_DETECTION_LINES {
            form = Some(begin(source, &mut reader, std::mem::take(&mut first))?);
        }
    }
    if form.is_none() {
        begin(source, &mut reader, first)?;
    }
    if let Some((line, why)) =
        reader.odd.filter(|_| reader.unread.saturating_mul(LINES_PER_INVALID_LINE) > reader.lines)
    {
        return Err(source.wrong_at(line, why));
    }
    let WordListReader { mut keys, sample, unread, reading, .. } = reader;
    if keys.is_empty() {
        return Ok(None);
    }
    keys.sort_unstable();
    let mut writer = BreachFileWriter::create(to, HashAlgorithm::Sha1, keys.len() as u64)?;
    keys.into_iter().try_for_each(|key| writer.put(key))?;
    Ok(Some(ParsedList { writer, sample, unread: unread as u64, reading }))
}

/// Detects the form from the first lines, and reads them.
fn begin(
    source: &ListSource<'_>,
    reader: &mut WordListReader,
    first: Vec<String>,
) -> Result<LineFormat, BuildError> {
    if first.iter().filter(|line| hash_of(line.as_bytes()).is_some()).count() * 2 > first.len() {
        return Err(source.wrong_at(1, HASH_LIST_ERROR));
    }
    let begins = first.first().map(|line| line.trim_start().to_ascii_lowercase()).unwrap_or_default();
    if begins.starts_with("<!doctype") || begins.starts_with("<html") {
        return Err(source.wrong_at(1, WEB_PAGE_ERROR));
    }
    let (form, reading) = LineFormat::of(&first);
    reader.reading = reading;
    first.iter().for_each(|line| reader.take(line, form));
    Ok(form)
}

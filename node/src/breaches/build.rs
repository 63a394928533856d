//! Builds the file for lookups from a published list. A list of hashes is read once, in its order, and memory holds
//! only the number of the first entry of each bucket. Errors never quote the list; they name line numbers.
//!
//! Before the file gets its final name, a sample of the list is looked up in it, as nodes will do.

mod line_format;
pub(super) mod words;

use super::BreachFile;
use crate::host::secret_file::check_replaceable;
use passquorum_rules::breaches::{BreachListHeader, HEADER_BYTES, HashAlgorithm};
use passquorum_text::{DecodeTextError, LineError, LineReader, RawLine, TextEncoding};
use std::fs::File;
use std::io::{self, BufReader, BufWriter, Seek as _, SeekFrom, Write as _};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

const BUFFER_BYTES: usize = 1 << 20;
/// How many lines are read between two progress messages.
const PROGRESS_INTERVAL_LINES: usize = 1 << 20;
/// The most passwords that are looked up again.
const MAX_SAMPLE_SIZE: usize = 1024;
/// A list of this length contains the most common passwords.
const LARGE_LIST_LEN: u64 = 100_000;

const NOT_A_HASH: &str =
    "use HASH or HASH:COUNT, with a SHA-1 or NTLM hash in hexadecimal; a list of passwords needs --words";
const NOT_SORTED: &str =
    "the hashes must all be of one kind and sorted; use the list that is ordered by hash";

/// Passwords that are on every list, with the first bytes of their MD5 hashes. MD5 hashes are as long as NTLM hashes,
/// but no node could find a password by them.
pub(super) const COMMON_PASSWORDS: [(&str, u64); 8] = [
    ("password", 0x5f4d_cc3b_5aa7_65d6),
    ("123456", 0xe10a_dc39_49ba_59ab),
    ("12345678", 0x25d5_5ad2_83aa_400a),
    ("qwerty", 0xd857_8edf_8458_ce06),
    ("123456789", 0x25f9_e794_323b_4538),
    ("111111", 0x96e7_9218_965e_b72c),
    ("abc123", 0xe99a_18c4_28cb_38d5),
    ("12345", 0x827c_cb0e_ea8a_706c),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ListFormat {
    /// `HASH` or `HASH:COUNT`, sorted by hash. The length shows whether it is SHA-1 or NTLM.
    Hashes,
    Words,
}

/// The result of a build.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BuildSummary {
    pub passwords: u64,
    pub bytes: u64,
    /// How many lines were not passwords.
    pub skipped_lines: u64,
    /// Whether the list is long but lacks the most common passwords.
    pub lacks_common_passwords: bool,
    /// How the lines of a list of words were read.
    pub notes: Vec<String>,
}

#[derive(Debug, thiserror::Error)]
pub enum BuildError {
    #[error("{}: {source}", path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("{}, line {line}: {reason}", path.display())]
    Line {
        path: PathBuf,
        /// Counted from 1.
        line: u64,
        reason: &'static str,
    },
    #[error("{}: {}", path.display(), reason.for_command())]
    NotText { path: PathBuf, reason: DecodeTextError },
    #[error("{}: the list contains no passwords", .0.display())]
    Empty(PathBuf),
    /// The hashes are of a kind that nodes do not compute.
    #[error("{}: these are MD5 hashes; use a list of SHA-1 or NTLM hashes", .0.display())]
    Md5Hashes(PathBuf),
    /// The written file lacks passwords of the list.
    #[error("{}: passwords of the list are missing in the written file; check the disk", .0.display())]
    MissingPasswords(PathBuf),
    #[error("{}: the new file would replace this list; name another file with --to", .0.display())]
    SameFile(PathBuf),
}

impl BuildError {
    fn io(path: &Path) -> impl FnOnce(io::Error) -> Self {
        let path = path.to_owned();
        move |source| Self::Io { path, source }
    }
}

/// Builds the file `output` from a list. `on_progress` is called with the number of bytes read so far and the total.
///
/// # Errors
/// Returns a [`BuildError`]. An existing file then stays unchanged.
pub fn build(
    list: &Path,
    encoding: TextEncoding,
    format: ListFormat,
    output: &Path,
    on_progress: &mut dyn FnMut(u64, u64),
) -> Result<BuildSummary, BuildError> {
    check_replaceable(output).map_err(BuildError::io(output))?;
    let mut source = ListSource::open(list, encoding, on_progress)?;
    let temp_path = output.with_added_extension("new");
    let identity = |path: &Path| path.metadata().ok().map(|file| (file.dev(), file.ino()));
    if [identity(output), identity(&temp_path)].contains(&identity(list)) {
        return Err(BuildError::SameFile(list.to_owned()));
    }
    let parsed = match format {
        ListFormat::Hashes => read_hashes(&mut source, &temp_path),
        ListFormat::Words => words::read(&mut source, &temp_path),
    };
    let result = parsed.and_then(|parsed| {
        let ParsedList { writer, sample, skipped_lines, notes } =
            parsed.ok_or_else(|| BuildError::Empty(list.to_owned()))?;
        let header = writer.finish()?;
        let lacks_common_passwords =
            verify_sample(list, &temp_path, &sample)? && header.entries >= LARGE_LIST_LEN;
        std::fs::rename(&temp_path, output).map_err(BuildError::io(output))?;
        Ok(BuildSummary {
            passwords: header.entries,
            bytes: header.file_len(),
            skipped_lines,
            lacks_common_passwords,
            notes,
        })
    });
    if result.is_err() {
        // The incomplete file is useless, and it may not exist yet.
        let _ = std::fs::remove_file(&temp_path);
    }
    result
}

/// The result of reading a list.
struct ParsedList {
    writer: BreachFileWriter,
    /// Hashes to look up again.
    sample: HashSample,
    skipped_lines: u64,
    notes: Vec<String>,
}

/// Looks the sample up in the new file. Returns whether the list lacks the most common passwords.
fn verify_sample(list: &Path, output: &Path, sample: &HashSample) -> Result<bool, BuildError> {
    let mut file = BreachFile(output.to_owned()).open().map_err(BuildError::io(output))?;
    let header = file.header();
    let mut contains = |key| file.contains_prefix(key).map_err(BuildError::io(output));
    for key in &sample.keys {
        if !contains(*key)? {
            return Err(BuildError::MissingPasswords(output.to_owned()));
        }
    }
    let mut hits = 0;
    let mut md5_hits = 0;
    for (password, md5) in COMMON_PASSWORDS {
        hits += usize::from(contains(header.hash.hash_prefix(password))?);
        md5_hits += usize::from(header.hash == HashAlgorithm::Ntlm && contains(md5)?);
    }
    // One match may be a coincidence, two hardly ever are.
    if md5_hits > hits.max(1) { Err(BuildError::Md5Hashes(list.to_owned())) } else { Ok(hits == 0) }
}

/// A sample of the hashes from all parts of the list.
#[derive(Default)]
struct HashSample {
    keys: Vec<u64>,
    /// The distance between two hashes of the sample.
    step: u64,
    to_skip: u64,
}

impl HashSample {
    fn observe(&mut self, key: u64) {
        if self.to_skip > 0 {
            self.to_skip -= 1;
            return;
        }
        if self.keys.len() == MAX_SAMPLE_SIZE {
            let mut is_kept = false;
            self.keys.retain(|_| {
                is_kept = !is_kept;
                is_kept
            });
            self.step = self.step.saturating_mul(2).saturating_add(1);
        }
        self.keys.push(key);
        self.to_skip = self.step;
    }
}

fn read_hashes(source: &mut ListSource<'_>, output: &Path) -> Result<Option<ParsedList>, BuildError> {
    let mut state: Option<(HashAlgorithm, u64, BreachFileWriter)> = None;
    let mut sample = HashSample::default();
    while let Some(line) = source.next_line()? {
        if line.as_bytes().trim_ascii().is_empty() {
            continue;
        }
        let Some((hash, key)) = parse_hash_line(line.as_bytes()) else {
            return Err(source.line_error(NOT_A_HASH));
        };
        let (algorithm, last, writer) = match &mut state {
            Some(state) => state,
            None => state.insert((
                hash,
                key,
                BreachFileWriter::create(output, hash, source.length / min_line_len(hash))?,
            )),
        };
        if *algorithm != hash || key < *last {
            return Err(source.line_error(NOT_SORTED));
        }
        *last = key;
        writer.append(key)?;
        sample.observe(key);
    }
    Ok(state.map(|(.., writer)| ParsedList { writer, sample, skipped_lines: 0, notes: Vec::new() }))
}

/// The shortest line of a published list, in bytes.
fn min_line_len(hash: HashAlgorithm) -> u64 {
    match hash {
        HashAlgorithm::Sha1 => 43,
        HashAlgorithm::Ntlm => 35,
    }
}

/// The first eight bytes of the hash on a line.
pub(super) fn parse_hash_line(line: &[u8]) -> Option<(HashAlgorithm, u64)> {
    let line = line.trim_ascii();
    let mut parts = line.splitn(2, |byte| matches!(byte, b':' | b',' | b';' | b'\t'));
    let hash = parts.next()?;
    let count = parts.next();
    let algorithm = match hash.len() {
        40 => HashAlgorithm::Sha1,
        32 => HashAlgorithm::Ntlm,
        _ => return None,
    };
    let is_count = count.is_none_or(|count| !count.is_empty() && count.iter().all(u8::is_ascii_digit));
    let is_hash = is_count && hash.iter().all(u8::is_ascii_hexdigit);
    let first = hash.iter().take(16).filter_map(|digit| char::from(*digit).to_digit(16));
    is_hash.then(|| (algorithm, first.fold(0, |key, digit| key << 4 | u64::from(digit))))
}

struct ListSource<'t> {
    path: PathBuf,
    lines: LineReader<BufReader<File>>,
    length: u64,
    on_progress: &'t mut dyn FnMut(u64, u64),
}

impl<'t> ListSource<'t> {
    fn open(
        path: &Path,
        encoding: TextEncoding,
        on_progress: &'t mut dyn FnMut(u64, u64),
    ) -> Result<Self, BuildError> {
        let file = File::open(path).map_err(BuildError::io(path))?;
        let length = file.metadata().map_err(BuildError::io(path))?.len();
        let lines = LineReader::new(BufReader::with_capacity(BUFFER_BYTES, file), encoding)
            .map_err(BuildError::io(path))?;
        Ok(Self { path: path.to_owned(), lines, length, on_progress })
    }

    /// The next line, which may be empty.
    fn next_line(&mut self) -> Result<Option<RawLine<'_>>, BuildError> {
        if self.lines.line_number().is_multiple_of(PROGRESS_INTERVAL_LINES) {
            (self.on_progress)(self.lines.bytes_read(), self.length);
        }
        let path = &self.path;
        self.lines.next_line().map_err(|error| match error {
            LineError::Io(source) => BuildError::io(path)(source),
            LineError::NotText(reason) => BuildError::NotText { path: path.clone(), reason },
        })
    }

    fn line_error(&self, reason: &'static str) -> BuildError {
        self.line_error_at(self.lines.line_number(), reason)
    }

    fn line_error_at(&self, line: usize, reason: &'static str) -> BuildError {
        BuildError::Line { path: self.path.clone(), line: line as u64, reason }
    }
}

/// Writes the file.
struct BreachFileWriter {
    path: PathBuf,
    out: BufWriter<File>,
    header: BreachListHeader,
    /// The number of the first entry of each bucket so far.
    bucket_starts: Vec<u64>,
    last: Option<(u64, [u8; 3])>,
}

impl BreachFileWriter {
    /// Creates a file for about this many passwords.
    fn create(path: &Path, hash: HashAlgorithm, passwords: u64) -> Result<Self, BuildError> {
        let opened = File::create(path).and_then(|file| {
            let mut out = BufWriter::with_capacity(BUFFER_BYTES, file);
            out.seek(SeekFrom::Start(HEADER_BYTES)).map(|_| out)
        });
        let out = opened.map_err(BuildError::io(path))?;
        let header =
            BreachListHeader { hash, bucket_bits: BreachListHeader::bucket_bits_for(passwords), entries: 0 };
        Ok(Self { path: path.to_owned(), out, header, bucket_starts: Vec::new(), last: None })
    }

    /// Adds the next hash in order. A hash with the same entry as the last one is skipped.
    fn append(&mut self, key: u64) -> Result<(), BuildError> {
        let (bucket, entry) = self.header.locate(key);
        if self.last.replace((bucket, entry)) == Some((bucket, entry)) {
            return Ok(());
        }
        self.start_bucket(bucket);
        self.header.entries = self.header.entries.saturating_add(1);
        self.out.write_all(&entry).map_err(BuildError::io(&self.path))
    }

    /// Records where this bucket begins, and also every empty bucket before it.
    fn start_bucket(&mut self, bucket: u64) {
        while self.bucket_starts.len() as u64 <= bucket {
            self.bucket_starts.push(self.header.entries);
        }
    }

    fn finish(mut self) -> Result<BreachListHeader, BuildError> {
        self.start_bucket(1 << self.header.bucket_bits);
        let written = (|| {
            for number in &self.bucket_starts {
                self.out.write_all(&number.to_be_bytes())?;
            }
            self.out.seek(SeekFrom::Start(0))?;
            self.out.write_all(&self.header.to_bytes())?;
            self.out.flush()?;
            self.out.get_ref().sync_all()
        })();
        written.map(|()| self.header).map_err(BuildError::io(&self.path))
    }
}

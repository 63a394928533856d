//! Builds the file for lookups from a published list. A list of hashes is read once, in its order, and memory holds
//! only the number of the first entry of each bucket. Messages never quote the list; they name line numbers.
//!
//! Before the file gets its final name, a sample of the list is looked up in it, as nodes will do.

mod line_format;
pub(super) mod words;

use super::BreachFile;
use passquorum_rules::breaches::{BreachListHeader, HEADER_BYTES, HashAlgorithm};
use passquorum_text::{DecodeTextError, LineError, LineReader, RawLine};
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
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BuildSummary {
    pub passwords: u64,
    pub bytes: u64,
    /// How many lines were not passwords.
    pub unread: u64,
    /// Whether the list is long but lacks the most common passwords.
    pub is_odd: bool,
    /// How the lines of a list of words were read, unless they were plain passwords.
    pub reading: Option<&'static str>,
}

#[derive(Debug, thiserror::Error)]
pub enum BuildError {
    #[error("{}: {source}", path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("{}, line {line}: {why}", path.display())]
    Line {
        path: PathBuf,
        /// Counted from 1.
        line: u64,
        why: &'static str,
    },
    #[error("{}: {why}", path.display())]
    NotText { path: PathBuf, why: DecodeTextError },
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

/// Builds the file `to` from a list. `tell` is called with the number of bytes read so far and the total.
///
/// # Errors
/// Returns a [`BuildError`]. An existing file then stays unchanged.
pub fn build(
    list: &Path,
    form: ListFormat,
    to: &Path,
    tell: &mut dyn FnMut(u64, u64),
) -> Result<BuildSummary, BuildError> {
    let mut source = ListSource::open(list, tell)?;
    let beside = to.with_added_extension("new");
    let identity = |path: &Path| path.metadata().ok().map(|file| (file.dev(), file.ino()));
    if [identity(to), identity(&beside)].contains(&identity(list)) {
        return Err(BuildError::SameFile(list.to_owned()));
    }
    let made = match form {
        ListFormat::Hashes => hashes(&mut source, &beside),
        ListFormat::Words => words::read(&mut source, &beside),
    };
    let kept = made.and_then(|made| {
        let ParsedList { writer, sample, unread, reading } =
            made.ok_or_else(|| BuildError::Empty(list.to_owned()))?;
        let head = writer.end()?;
        let is_odd = look_again(list, &beside, &sample)? && head.entries >= LARGE_LIST_LEN;
        std::fs::rename(&beside, to).map_err(BuildError::io(to))?;
        Ok(BuildSummary { passwords: head.entries, bytes: head.length(), unread, is_odd, reading })
    });
    if kept.is_err() {
        // The incomplete file is useless, and it may not exist yet.
        let _ = std::fs::remove_file(&beside);
    }
    kept
}

/// The result of reading a list.
struct ParsedList {
    writer: BreachFileWriter,
    /// Hashes to look up again.
    sample: HashSample,
    unread: u64,
    reading: Option<&'static str>,
}

/// Looks the sample up in the new file. Returns whether the list lacks the most common passwords.
fn look_again(list: &Path, made: &Path, sample: &HashSample) -> Result<bool, BuildError> {
    let mut file = BreachFile(made.to_owned()).open().map_err(BuildError::io(made))?;
    let head = file.head();
    let mut holds = |key| file.holds_key(key).map_err(BuildError::io(made));
    for key in &sample.keys {
        if !holds(*key)? {
            return Err(BuildError::MissingPasswords(made.to_owned()));
        }
    }
    let mut known = 0;
    let mut known_as_md5 = 0;
    for (password, md5) in COMMON_PASSWORDS {
        known += usize::from(holds(head.hash.key(password))?);
        known_as_md5 += usize::from(head.hash == HashAlgorithm::Ntlm && holds(md5)?);
    }
    // One match may be a coincidence, two hardly ever are.
    if known_as_md5 > known.max(1) { Err(BuildError::Md5Hashes(list.to_owned())) } else { Ok(known == 0) }
}

/// A sample of the hashes from all parts of the list.
#[derive(Default)]
struct HashSample {
    keys: Vec<u64>,
    /// The distance between two hashes of the sample.
    step: u64,
    left: u64,
}

impl HashSample {
    fn offer(&mut self, key: u64) {
        if self.left > 0 {
            self.left -= 1;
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
        self.left = self.step;
    }
}

fn hashes(source: &mut ListSource<'_>, to: &Path) -> Result<Option<ParsedList>, BuildError> {
    let mut begun: Option<(HashAlgorithm, u64, BreachFileWriter)> = None;
    let mut sample = HashSample::default();
    while let Some(line) = source.next()? {
        if line.as_bytes().trim_ascii().is_empty() {
            continue;
        }
        let Some((hash, key)) = hash_of(line.as_bytes()) else { return Err(source.wrong(NOT_A_HASH)) };
        let (sort, last, writer) = match &mut begun {
            Some(begun) => begun,
            None => begun.insert((
                hash,
                key,
                BreachFileWriter::create(to, hash, source.length / shortest_line(hash))?,
            )),
        };
        if *sort != hash || key < *last {
            return Err(source.wrong(NOT_SORTED));
        }
        *last = key;
        writer.put(key)?;
        sample.offer(key);
    }
    Ok(begun.map(|(.., writer)| ParsedList { writer, sample, unread: 0, reading: None }))
}

/// The shortest line of a published list, in bytes.
fn shortest_line(hash: HashAlgorithm) -> u64 {
    match hash {
        HashAlgorithm::Sha1 => 43,
        HashAlgorithm::Ntlm => 35,
    }
}

/// The first eight bytes of the hash on a line.
pub(super) fn hash_of(line: &[u8]) -> Option<(HashAlgorithm, u64)> {
    let line = line.trim_ascii();
    let mut parts = line.splitn(2, |byte| matches!(byte, b':' | b',' | b';' | b'\t'));
    let hash = parts.next()?;
    let count = parts.next();
    let sort = match hash.len() {
        40 => HashAlgorithm::Sha1,
        32 => HashAlgorithm::Ntlm,
        _ => return None,
    };
    let is_count = count.is_none_or(|count| !count.is_empty() && count.iter().all(u8::is_ascii_digit));
    let is_hash = is_count && hash.iter().all(u8::is_ascii_hexdigit);
    let first = hash.iter().take(16).filter_map(|digit| char::from(*digit).to_digit(16));
    is_hash.then(|| (sort, first.fold(0, |key, digit| key << 4 | u64::from(digit))))
}

struct ListSource<'t> {
    path: PathBuf,
    lines: LineReader<BufReader<File>>,
    length: u64,
    tell: &'t mut dyn FnMut(u64, u64),
}

impl<'t> ListSource<'t> {
    fn open(path: &Path, tell: &'t mut dyn FnMut(u64, u64)) -> Result<Self, BuildError> {
        let file = File::open(path).map_err(BuildError::io(path))?;
        let length = file.metadata().map_err(BuildError::io(path))?.len();
        let lines = LineReader::new(BufReader::with_capacity(BUFFER_BYTES, file));
        Ok(Self { path: path.to_owned(), lines, length, tell })
    }

    /// The next line, which may be empty.
    fn next(&mut self) -> Result<Option<RawLine<'_>>, BuildError> {
        if self.lines.number().is_multiple_of(PROGRESS_INTERVAL_LINES) {
            (self.tell)(self.lines.bytes(), self.length);
        }
        let path = &self.path;
        self.lines.next_line().map_err(|error| match error {
            LineError::Io(source) => BuildError::io(path)(source),
            LineError::NotText(why) => BuildError::NotText { path: path.clone(), why },
        })
    }

    fn wrong(&self, why: &'static str) -> BuildError {
        self.wrong_at(self.lines.number(), why)
    }

    fn wrong_at(&self, line: usize, why: &'static str) -> BuildError {
        BuildError::Line { path: self.path.clone(), line: line as u64, why }
    }
}

/// Writes the file.
struct BreachFileWriter {
    path: PathBuf,
    out: BufWriter<File>,
    head: BreachListHeader,
    /// The number of the first entry of each bucket so far.
    first: Vec<u64>,
    last: Option<(u64, [u8; 3])>,
}

impl BreachFileWriter {
    /// Creates a file for about this many passwords.
    fn create(path: &Path, hash: HashAlgorithm, passwords: u64) -> Result<Self, BuildError> {
        let begun = File::create(path).and_then(|file| {
            let mut out = BufWriter::with_capacity(BUFFER_BYTES, file);
            out.seek(SeekFrom::Start(HEADER_BYTES)).map(|_| out)
        });
        let out = begun.map_err(BuildError::io(path))?;
        let head = BreachListHeader { hash, bits: BreachListHeader::bits_for(passwords), entries: 0 };
        Ok(Self { path: path.to_owned(), out, head, first: Vec::new(), last: None })
    }

    /// Adds the next hash in order. A hash with the same entry as the last one is skipped.
    fn put(&mut self, key: u64) -> Result<(), BuildError> {
        let (bucket, entry) = self.head.place(key);
        if self.last.replace((bucket, entry)) == Some((bucket, entry)) {
            return Ok(());
        }
        self.begin(bucket);
        self.head.entries = self.head.entries.saturating_add(1);
        self.out.write_all(&entry).map_err(BuildError::io(&self.path))
    }

    /// Records where this bucket begins, and also every empty bucket before it.
    fn begin(&mut self, bucket: u64) {
        while self.first.len() as u64 <= bucket {
            self.first.push(self.head.entries);
        }
    }

    fn end(mut self) -> Result<BreachListHeader, BuildError> {
        self.begin(1 << self.head.bits);
        let written = (|| {
            for number in &self.first {
                self.out.write_all(&number.to_be_bytes())?;
            }
            self.out.seek(SeekFrom::Start(0))?;
            self.out.write_all(&self.head.write())?;
            self.out.flush()?;
            self.out.get_ref().sync_all()
        })();
        written.map(|()| self.head).map_err(BuildError::io(&self.path))
    }
}

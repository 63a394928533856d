//! A log file that is replaced when it is full. A fixed number of old files is kept, so the log never exceeds its
//! disk space. A line that cannot be written is counted and dropped, because a full disk must not stop the code that
//! logs.

use crate::config::LogFileSettings;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};

/// Longer lines are cut.
const MAX_LINE_BYTES: usize = 64 * 1024;

static LINES_LOST: AtomicU64 = AtomicU64::new(0);

/// How many lines this process could not write to its log file.
pub(super) fn lines_lost() -> u64 {
    LINES_LOST.load(Ordering::Relaxed)
}

pub(crate) struct LogFile {
    settings: LogFileSettings,
    file: Option<File>,
    size: u64,
}

impl LogFile {
    /// Continues the existing file, and deletes old files beyond the number to keep.
    pub(crate) fn open(settings: LogFileSettings) -> io::Result<Self> {
        let mut log = Self { settings, file: None, size: 0 };
        log.reopen()?;
        let surplus = (log.settings.max_old_files + 1..).map(|number| log.rotated_path(number));
        for file in surplus.take_while(|file| file.exists()) {
            fs::remove_file(file)?;
        }
        Ok(log)
    }

    fn rotated_path(&self, number: usize) -> PathBuf {
        let mut name = self.settings.path.clone().into_os_string();
        name.push(format!(".{number}"));
        name.into()
    }

    fn reopen(&mut self) -> io::Result<()> {
        let file = OpenOptions::new().create(true).append(true).mode(0o600).open(&self.settings.path)?;
        self.size = file.metadata()?.len();
        self.file = Some(file);
        Ok(())
    }

    /// Renames each file to the next number and deletes the oldest.
    fn rotate(&mut self) -> io::Result<()> {
        self.file = None;
        for number in (0..self.settings.max_old_files).rev() {
            let from = if number == 0 { self.settings.path.clone() } else { self.rotated_path(number) };
            match fs::rename(from, self.rotated_path(number + 1)) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
                _ => {}
            }
        }
        if self.settings.max_old_files == 0 {
            fs::remove_file(&self.settings.path)?;
        }
        self.reopen()
    }

    fn append_line(&mut self, line: &[u8]) -> io::Result<()> {
        if self.file.is_none() {
            self.reopen()?;
        }
        let length = line.len() as u64;
        if self.size > 0 && self.size + length > self.settings.max_bytes {
            self.rotate()?;
        }
        let Some(file) = &mut self.file else { return Err(io::ErrorKind::NotFound.into()) };
        // If the disk fills up in the middle of a line, the written part counts too.
        let result = file.write_all(line);
        self.size = file.metadata().map_or(self.size + length, |metadata| metadata.len());
        result
    }
}

impl Write for LogFile {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        let result = match line.get(..MAX_LINE_BYTES) {
            Some(start) if line.len() > MAX_LINE_BYTES => self.append_line(&[start, b"\n"].concat()),
            _ => self.append_line(line),
        };
        if result.is_err() {
            LINES_LOST.fetch_add(1, Ordering::Relaxed);
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;
    use std::path::Path;

    fn settings(folder: &Path, max_bytes: u64, max_old_files: usize) -> LogFileSettings {
        LogFileSettings { path: folder.join("node.log"), max_bytes, max_old_files }
    }

    fn files(folder: &Path) -> Vec<(String, u64)> {
        let mut files: Vec<_> = fs::read_dir(folder)
            .unwrap()
            .map(|entry| entry.unwrap())
            .map(|entry| (entry.file_name().into_string().unwrap(), entry.metadata().unwrap().len()))
            .collect();
        files.sort();
        files
    }

    #[test]
    fn however_much_is_written_no_more_stays_than_was_given_and_the_latest_is_there() {
        let folder = tempfile::tempdir().unwrap();
        let mut log = LogFile::open(settings(folder.path(), 1000, 2)).unwrap();
        for number in 0..1000 {
            log.write_all(format!("line {number:05}\n").as_bytes()).unwrap();
        }
        let files = files(folder.path());
        let names: Vec<_> = files.iter().map(|(name, _)| name.as_str()).collect();
        assert_eq!(names, ["node.log", "node.log.1", "node.log.2"]);
        assert!(files.iter().all(|(_, size)| *size <= 1000), "{files:?}");
        let text = |name: &str| fs::read_to_string(folder.path().join(name)).unwrap();
        assert!(text("node.log").ends_with("line 00999\n"));
        let all = [text("node.log.2"), text("node.log.1"), text("node.log")].concat();
        let numbers: Vec<u32> = all.lines().map(|line| line[5..].parse().unwrap()).collect();
        assert!(numbers.windows(2).all(|pair| pair[0] + 1 == pair[1]), "none is lost in between");
    }

    #[test]
    fn restart_continues_the_log_with_configured_retention() {
        let folder = tempfile::tempdir().unwrap();
        let mut log = LogFile::open(settings(folder.path(), 100, 3)).unwrap();
        (0..50).for_each(|_| log.write_all(b"0123456789\n").unwrap());
        drop(log);
        assert_eq!(files(folder.path()).len(), 4);
        let mut log = LogFile::open(settings(folder.path(), 100, 0)).unwrap();
        assert_eq!(files(folder.path()).len(), 1, "older ones than are kept go");
        (0..50).for_each(|_| log.write_all(b"0123456789\n").unwrap());
        assert_matches!(files(folder.path()).as_slice(), [(_, size)] if *size <= 100);
    }

    #[test]
    fn failed_log_write_is_counted_and_not_fatal() {
        let folder = tempfile::tempdir().unwrap();
        let inside = folder.path().join("gone");
        fs::create_dir(&inside).unwrap();
        let mut log = LogFile::open(settings(&inside, 100, 1)).unwrap();
        log.write_all(&[b'x'; 90]).unwrap();
        fs::remove_dir_all(&inside).unwrap();
        let before = lines_lost();
        log.write_all(&[b'x'; 90]).unwrap();
        assert!(lines_lost() > before);
        fs::create_dir(&inside).unwrap();
        log.write_all(b"back\n").unwrap();
        assert_eq!(fs::read_to_string(inside.join("node.log")).unwrap(), "back\n");
        log.write_all(&vec![b'y'; 3 * MAX_LINE_BYTES]).unwrap();
        assert_eq!(fs::metadata(inside.join("node.log")).unwrap().len(), MAX_LINE_BYTES as u64 + 1);
    }
}

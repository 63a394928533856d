//! The client's log: two files of bounded size. Several processes may write to it at once.

use crate::settings::{ClientLogLevel, ClientSettings};
use crate::store;
use std::fmt::Display;
use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use time::OffsetDateTime;
use time::macros::format_description;

/// The most bytes of one file. Processes that write at the same moment can each add one line more.
pub const MAX_FILE_BYTES: u64 = 1024 * 1024;
/// The most characters of one message.
const MAX_MESSAGE_CHARS: usize = 1000;

/// The default writes nothing.
#[derive(Debug, Clone, Default)]
pub struct ClientLog(Option<(ClientLogLevel, PathBuf)>);

impl ClientLog {
    /// Writes `NAME.log` and `NAME.old.log` in the folder of the settings, or else in `folder`.
    #[must_use]
    pub fn new(settings: &ClientSettings, folder: &Path, name: &str) -> Self {
        let folder = settings.log_folder.as_deref().unwrap_or(folder);
        Self(Some((settings.log_level, folder.join(format!("{name}.log")))))
    }

    pub fn error(&self, message: impl Display) {
        self.write(ClientLogLevel::Error, "error", &message);
    }

    pub fn warning(&self, message: impl Display) {
        self.write(ClientLogLevel::Warning, "warning", &message);
    }

    pub fn info(&self, message: impl Display) {
        self.write(ClientLogLevel::Info, "info", &message);
    }

    /// Only for the level `All`.
    pub fn detail(&self, message: impl Display) {
        self.write(ClientLogLevel::All, "detail", &message);
    }

    fn write(&self, level: ClientLogLevel, label: &str, message: &dyn Display) {
        let Some((_, path)) = self.0.as_ref().filter(|(max_level, _)| level <= *max_level) else { return };
        let format = format_description!("[year]-[month]-[day]T[hour]:[minute]:[second]Z");
        let now = OffsetDateTime::now_utc().format(format).unwrap_or_default();
        // A full disk must not keep a user from logging on.
        append(path, &format!("{now} {label} {}\n", sanitize_line(&message.to_string()))).ok();
    }
}

fn append(path: &Path, line: &str) -> io::Result<()> {
    store::create_parent_dir(path, store::ReadAccess::Owner)?;
    let is_full = || fs::metadata(path).is_ok_and(|file| file.len() + line.len() as u64 > MAX_FILE_BYTES);
    if is_full() {
        // A line is dropped rather than a logon kept waiting.
        let lock = store::open_lock_file(&path.with_extension("lock"))?;
        lock.try_lock()?;
        if is_full() {
            fs::rename(path, path.with_extension("old.log"))?;
        }
    }
    store::open_options(store::ReadAccess::Owner)
        .append(true)
        .create(true)
        .open(path)?
        .write_all(line.as_bytes())
}

/// Escapes what could begin a line, steer a terminal or reverse the text.
fn sanitize_line(message: &str) -> String {
    let escape = |character: char| match character {
        _ if character.is_control() => character.escape_default().to_string(),
        '\u{2028}'..='\u{202E}' | '\u{2066}'..='\u{2069}' => character.escape_default().to_string(),
        _ => character.to_string(),
    };
    message.chars().take(MAX_MESSAGE_CHARS).map(escape).collect()
}

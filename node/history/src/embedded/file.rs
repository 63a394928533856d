//! The file of the embedded store: opening it, raising its format, and setting it aside when it is damaged.

use crate::keys::HistoryKeys;
use crate::row::to_u64;
use crate::store::{SCHEMA_VERSION, unknown_format_message};
use passquorum_domain::ports::history::HistoryError;
use rusqlite::{Connection, ErrorCode};
use std::fs::{self, DirBuilder, OpenOptions};
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

/// A commit does not wait for the disk, so that it does not delay Raft's writes. What a power cut takes is filled again.
/// The file shrinks when entries expire; SQLite takes that setting only before all others.
const CONNECTION_PRAGMAS: &str = "PRAGMA auto_vacuum = FULL; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA secure_delete = ON;
    PRAGMA cache_size = -2048; PRAGMA temp_store = MEMORY; PRAGMA journal_size_limit = 8388608";

/// The format whose index has the entries in the order of their numbers. In the order of their hashes, each new entry writes a page
/// of its own.
const SEQ_INDEX_FORMAT: i64 = 2;

const PENDING_SCHEMA: &str = include_str!("pending.sql");

pub(super) enum SqliteError {
    /// The file can never be used again.
    Damaged(String),
    Other(String),
}

impl From<rusqlite::Error> for SqliteError {
    fn from(error: rusqlite::Error) -> Self {
        match error.sqlite_error_code() {
            Some(ErrorCode::DatabaseCorrupt | ErrorCode::NotADatabase) => Self::Damaged(error.to_string()),
            _ => Self::Other(error.to_string()),
        }
    }
}

impl From<io::Error> for SqliteError {
    fn from(error: io::Error) -> Self {
        Self::Other(error.to_string())
    }
}

impl From<HistoryError> for SqliteError {
    fn from(HistoryError(text): HistoryError) -> Self {
        Self::Other(text)
    }
}

pub(super) fn open(path: &Path, keys: &HistoryKeys) -> Result<Connection, SqliteError> {
    let realm = keys.realm_mark()?;
    if let Some(folder) = path.parent() {
        DirBuilder::new().recursive(true).mode(0o700).create(folder)?;
    }
    if !path.try_exists()? {
        // SQLite gives its other files the mode of this one.
        OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?;
    }
    init_connection(Connection::open(path)?, &realm)
}

pub(super) fn open_in_memory(keys: &HistoryKeys) -> Result<Connection, SqliteError> {
    init_connection(Connection::open_in_memory()?, &keys.realm_mark()?)
}

fn init_connection(mut connection: Connection, realm: &[u8]) -> Result<Connection, SqliteError> {
    connection.execute_batch(CONNECTION_PRAGMAS)?;
    match connection.query_row("PRAGMA user_version", [], |row| row.get(0))? {
        0 => {
            let transaction = connection.transaction()?;
            transaction.execute_batch(include_str!("schema.sql"))?;
            transaction.execute_batch(PENDING_SCHEMA)?;
            transaction.execute("INSERT INTO store (realm) VALUES (?1)", [realm])?;
            transaction.pragma_update(None, "user_version", SEQ_INDEX_FORMAT)?;
            transaction.commit()?;
            return Ok(connection);
        }
        SCHEMA_VERSION | SEQ_INDEX_FORMAT => {}
        other => return Err(SqliteError::Other(unknown_format_message(other, SEQ_INDEX_FORMAT))),
    }
    if !connection.prepare("SELECT 1 FROM store WHERE realm = ?1")?.exists([realm])? {
        return Err(SqliteError::Damaged("it belongs to another realm".to_owned()));
    }
    upgrade_format(&connection)?;
    connection.execute_batch(PENDING_SCHEMA)?;
    // The node may have ended between an erasure and its checkpoint.
    checkpoint(&connection)?;
    Ok(connection)
}

/// A file of release 0.1.0 keeps its format. Its index is part of the table, and a copy of that could fill the disk.
fn upgrade_format(connection: &Connection) -> Result<(), SqliteError> {
    if connection.prepare_cached("SELECT 1 FROM sqlite_schema WHERE name = 'entries_hash'")?.exists([])? {
        let transaction = connection.unchecked_transaction()?;
        transaction.execute_batch(
            "DROP INDEX entries_hash; CREATE UNIQUE INDEX entries_seq ON entries (seq, hash)",
        )?;
        transaction.pragma_update(None, "user_version", SEQ_INDEX_FORMAT)?;
        transaction.commit()?;
    }
    Ok(())
}

/// Writes the changed pages into the file and empties the journal, so that neither keeps an erased note.
pub(super) fn checkpoint(connection: &Connection) -> Result<(), SqliteError> {
    Ok(connection.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?)
}

fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    name.into()
}

fn remove_if_exists(path: &Path) -> io::Result<()> {
    fs::remove_file(path)
        .or_else(|error| if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) })
}

/// Renames the closed file. It replaces one that was set aside before.
pub(super) fn quarantine(path: &Path) -> io::Result<PathBuf> {
    let quarantine_path = with_suffix(path, ".damaged");
    remove_if_exists(&with_suffix(path, "-wal"))?;
    remove_if_exists(&with_suffix(path, "-shm"))?;
    fs::rename(path, &quarantine_path).map(|()| quarantine_path)
}

/// Deletes a file that was set aside before an erasure, since it still has the notes.
pub(super) fn remove_quarantined(path: &Path, erased_at: i64) -> io::Result<()> {
    let quarantine_path = with_suffix(path, ".damaged");
    let erased = UNIX_EPOCH + Duration::from_millis(to_u64(erased_at));
    match quarantine_path.metadata().and_then(|metadata| metadata.modified()) {
        Ok(modified) if modified <= erased => remove_if_exists(&quarantine_path),
        _ => Ok(()),
    }
}

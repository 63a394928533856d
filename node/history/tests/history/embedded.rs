//! The embedded store and its file.

use crate::conformance::{self, Bench, all, append, at, entries, erasure, keys};
use crate::samples::{FixedVault, user};
use passquorum_history::{EmbeddedStore, HistoryKeys, HistoryStore, StoreHead};
use rusqlite::Connection;
use std::os::unix::fs::PermissionsExt as _;
use std::path::PathBuf;
use std::sync::Arc;
use tempfile::TempDir;

struct Folder(TempDir);

impl Folder {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    fn file(&self) -> PathBuf {
        self.0.path().join("history/history.sqlite")
    }

    fn format(&self) -> i64 {
        Connection::open(self.file()).unwrap().query_row("PRAGMA user_version", [], |row| row.get(0)).unwrap()
    }

    fn files(&self) -> Vec<PathBuf> {
        std::fs::read_dir(self.0.path().join("history")).unwrap().map(|file| file.unwrap().path()).collect()
    }

    fn holds(&self, bytes: &[u8]) -> bool {
        self.files()
            .iter()
            .any(|file| std::fs::read(file).unwrap().windows(bytes.len()).any(|part| part == bytes))
    }
}

impl Bench for Folder {
    fn empty(&self) -> Box<dyn HistoryStore> {
        drop(std::fs::remove_dir_all(self.0.path().join("history")));
        Box::new(EmbeddedStore::new(self.file(), keys()))
    }

    fn tamper(&self, sql: &str) {
        Connection::open(self.file()).unwrap().execute_batch(&sql.replace("ENTRIES", "entries")).unwrap();
    }
}

#[tokio::test]
async fn the_embedded_store_conforms() {
    conformance::run(&Folder::new()).await;
}

#[tokio::test]
async fn a_file_with_an_index_of_hashes_gets_the_second_format_and_keeps_its_entries_once() {
    let folder = Folder::new();
    let store = folder.empty();
    append(&*store, entries(1..=5)).await;
    let middle = store.rows_after(0, 3).await.unwrap();
    drop(store);
    assert_eq!(folder.format(), 2);
    folder.tamper(
        "DROP INDEX entries_seq; CREATE UNIQUE INDEX entries_hash ON entries (hash); PRAGMA user_version = 1",
    );

    for _ in 0..2 {
        let store = EmbeddedStore::new(folder.file(), keys());
        assert_eq!(store.append(store.head().await.unwrap(), middle.clone()).await.unwrap(), 0);
        assert_eq!(folder.format(), 2);
        // With this time, only the index finds the head.
        let head = middle.last().map(|row| StoreHead { at: at(100_000), ..row.head() });
        assert_eq!(store.rows_after_head(head, 9).await.unwrap().len(), 2);
        assert_eq!(all(&store).await, entries(1..=5));
    }
}

#[tokio::test]
async fn a_file_of_the_first_release_keeps_its_format() {
    let folder = Folder::new();
    append(&*folder.empty(), entries(1..=3)).await;
    let sql = "SELECT sql FROM sqlite_schema WHERE name = 'entries'";
    let table: String =
        Connection::open(folder.file()).unwrap().query_row(sql, [], |row| row.get(0)).unwrap();
    let table = table.replace(" hash BLOB NOT NULL", " hash BLOB NOT NULL UNIQUE");
    folder.tamper(&format!(
        "ALTER TABLE entries RENAME TO later; {table}; INSERT INTO entries SELECT * FROM later; DROP TABLE later; PRAGMA user_version = 1"
    ));
    let store = EmbeddedStore::new(folder.file(), keys());
    append(&store, entries(3..=5)).await;
    assert_eq!(folder.format(), 1);
    assert_eq!(all(&store).await, entries(1..=5));
}

#[tokio::test]
async fn the_files_are_private_hold_no_name_and_lose_an_erased_note() {
    let folder = Folder::new();
    let store = folder.empty();
    append(&*store, entries(1..=9)).await;
    store.upsert_users(vec![user(1, at(1))]).await.unwrap();
    assert!(folder.holds(b"Password reset") && !folder.holds(b"person1"));
    assert!(folder.files().iter().all(|file| file.metadata().unwrap().permissions().mode() & 0o777 == 0o600));
    let inside = Connection::open(folder.file()).unwrap();
    let encrypted = ["SELECT note FROM entries WHERE seq = 3", "SELECT user FROM users"]
        .map(|query| inside.query_row(query, [], |row| row.get::<_, Vec<u8>>(0)).unwrap());
    assert!(encrypted.iter().all(|bytes| folder.holds(bytes)));
    append(&*store, vec![erasure(10, 1)]).await;
    assert!(!encrypted.iter().any(|bytes| folder.holds(bytes)));
}

#[tokio::test]
async fn damaged_or_foreign_file_is_quarantined_until_erasure() {
    let folder = Folder::new();
    append(&*folder.empty(), entries(1..=3)).await;
    let foreign = EmbeddedStore::new(folder.file(), HistoryKeys::new(Arc::new(FixedVault(2))));
    assert!(foreign.head().await.unwrap_err().0.contains("another realm"));
    std::fs::write(folder.file(), [7; 8192]).unwrap();
    let store = EmbeddedStore::new(folder.file(), keys());
    assert!(store.head().await.unwrap_err().0.contains("history.sqlite.damaged"));
    append(&store, entries(1..=2)).await;
    assert_eq!(all(&store).await, entries(1..=2));
    assert!(folder.holds(&[7; 8192]));
    let mut erasure = erasure(3, 1);
    erasure.at = at(100_000);
    append(&store, vec![erasure]).await;
    assert!(!folder.holds(&[7; 8192]));
}

#[tokio::test]
async fn a_file_of_a_later_release_is_left_as_it_is() {
    let folder = Folder::new();
    append(&*folder.empty(), entries(1..=3)).await;
    folder.tamper("PRAGMA user_version = 3");
    let store = EmbeddedStore::new(folder.file(), keys());
    assert!(store.head().await.unwrap_err().0.contains("format 3"));
    folder.tamper("PRAGMA user_version = 1");
    assert_eq!(all(&store).await, entries(1..=3));
}

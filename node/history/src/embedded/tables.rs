//! The SQL of the embedded store. All of it blocks.

use super::file::{self, SqliteError};
use crate::keys::{HistoryCipher, HistoryKeys};
use crate::row::{EntryRow, FORK_EVENTS, MILLIS_PER_DAY, StoreHead, to_i64, to_millis, to_u64};
use crate::store::EXPIRY_BATCH_SIZE;
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_domain::ports::history::{CensusUser, HistoryFilter};
use passquorum_domain::ports::history_admin::{ChainFindingKind, StoreExtent};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use rusqlite::{Connection, OptionalExtension as _, Params, params};
use std::path::Path;

type Result<T> = std::result::Result<T, SqliteError>;

const ENTRY_COLUMNS: &str = "place, seq, time, event, outcome, actor, actor_id, subject, text, note, previous, hash, note_digest, seal";

pub(super) struct SqliteTables<'a> {
    pub(super) connection: &'a Connection,
    pub(super) keys: &'a HistoryKeys,
    /// None for a store in memory.
    pub(super) path: Option<&'a Path>,
}

fn decode_row(row: &rusqlite::Row<'_>, cipher: &HistoryCipher<'_>) -> rusqlite::Result<EntryRow> {
    let hash: Vec<u8> = row.get(11)?;
    // A note that does not open was changed. What stands in for it does not match the digest.
    let open = |stored: Vec<u8>| {
        let plaintext =
            cipher.decrypt(&hash, &stored).and_then(|plaintext| String::from_utf8(plaintext).ok());
        plaintext.unwrap_or_else(|| "(unreadable)".to_owned())
    };
    Ok(EntryRow {
        offset: row.get(0)?,
        seq: row.get(1)?,
        at: row.get(2)?,
        event: row.get(3)?,
        outcome: row.get(4)?,
        actor: row.get(5)?,
        actor_id: row.get(6)?,
        subject: row.get(7)?,
        text: row.get(8)?,
        note: row.get::<_, Option<Vec<u8>>>(9)?.map(open),
        previous: row.get(10)?,
        hash,
        note_digest: row.get(12)?,
        seal: row.get(13)?,
    })
}

impl SqliteTables<'_> {
    pub(super) fn select_entries(&self, clauses: &str, values: impl Params) -> Result<Vec<EntryRow>> {
        let cipher = self.keys.cipher()?;
        let mut query =
            self.connection.prepare_cached(&format!("SELECT {ENTRY_COLUMNS} FROM entries {clauses}"))?;
        let rows = query.query_map(values, |row| decode_row(row, &cipher))?;
        Ok(rows.collect::<rusqlite::Result<_>>()?)
    }

    /// The number that a query finds, if any.
    pub(super) fn query_i64(&self, query: &str, values: impl Params) -> Result<Option<i64>> {
        let found = self.connection.prepare_cached(query)?.query_row(values, |row| row.get(0));
        Ok(found.optional()?.flatten())
    }

    pub(super) fn execute(&self, statement: &str, values: impl Params) -> Result<u64> {
        Ok(self.connection.prepare_cached(statement)?.execute(values)? as u64)
    }

    pub(super) fn last_row(&self) -> Result<Option<EntryRow>> {
        Ok(self.select_entries("ORDER BY place DESC LIMIT 1", [])?.pop())
    }

    pub(super) fn append(&self, after: Option<&StoreHead>, rows: &[EntryRow]) -> Result<u64> {
        let transaction = self.connection.unchecked_transaction()?;
        let last = self.last_row()?;
        if last.as_ref().map(EntryRow::head).as_ref() != after {
            return Ok(0);
        }
        if let (None, Some(first)) = (&last, rows.first()) {
            let mark = self.keys.start_mark(ChainFindingKind::Started, &first.previous)?;
            self.execute("UPDATE store SET start = ?1 WHERE start IS NULL", [mark])?;
        }
        let cipher = self.keys.cipher()?;
        let end = last.map_or(0, |last| last.offset);
        let mut insert = self.connection.prepare_cached(&format!(
            "INSERT INTO entries ({ENTRY_COLUMNS}) VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13)
             ON CONFLICT DO NOTHING"
        ))?;
        let mut appended = 0;
        let mut erased_at = None;
        for row in rows {
            let EntryRow { seq, at, event, outcome, actor, actor_id, subject, text, previous, hash, .. } =
                row;
            let note = row.note.as_ref().map(|note| cipher.encrypt(hash, note.as_bytes())).transpose()?;
            let digest = &row.note_digest;
            let seal = &row.seal;
            let values = params![
                seq, at, event, outcome, actor, actor_id, subject, text, note, previous, hash, digest, seal
            ];
            let added = insert.execute(values)? as u64;
            appended += added;
            for (seq, time) in row.erased_notes() {
                self.execute(
                    "UPDATE entries SET note = NULL WHERE seq = ?1 AND time = ?2 AND (place > ?4 OR place BETWEEN
                     (SELECT first_place FROM days WHERE day = ?3) AND (SELECT last_place FROM days WHERE day = ?3))",
                    [seq, time, time / MILLIS_PER_DAY, end],
                )?;
                erased_at = Some(*at);
            }
            if let Some(subject) =
                row.erased_subject().filter(|_| added > 0 && !planted::is_active(PlantedBug::KeepErasedNotes))
            {
                self.execute(
                    "UPDATE entries SET note = NULL WHERE subject = ?1 OR actor_id = ?1",
                    [subject],
                )?;
                self.execute("DELETE FROM users WHERE subject = ?1", [subject])?;
                erased_at = Some(*at);
            }
        }
        self.execute(
            "INSERT INTO days SELECT time / ?2, min(place), max(place) FROM entries WHERE place > ?1 GROUP BY 1
             ON CONFLICT (day) DO UPDATE SET last_place = excluded.last_place",
            [end, MILLIS_PER_DAY],
        )?;
        transaction.commit()?;
        if let Some((at, path)) = erased_at.zip(self.path) {
            file::checkpoint(self.connection)?;
            file::remove_quarantined(path, at)?;
        }
        Ok(appended)
    }

    pub(super) fn rows_after(&self, after: i64, limit: usize) -> Result<Vec<EntryRow>> {
        self.select_entries("WHERE place > ?1 ORDER BY place LIMIT ?2", [after, to_i64(limit)])
    }

    pub(super) fn rows_after_head(&self, head: Option<&StoreHead>, limit: usize) -> Result<Vec<EntryRow>> {
        let Some(head) = head else { return self.rows_after(0, limit) };
        let earliest = head.earliest_successor();
        let [restore, recover] = FORK_EVENTS;
        let head_params = params![to_i64(head.seq), head.hash];
        let after = match self.query_i64("SELECT place FROM entries WHERE seq = ?1 AND hash = ?2", head_params)? {
            Some(offset) => Some(offset),
            None => self.query_i64(
                "SELECT place - 1 FROM entries WHERE place >= (SELECT min(first_place) FROM days WHERE day >= ?1)
                 AND (seq > ?2 AND time > ?3 OR event IN (?4, ?5) AND time > ?6) ORDER BY place LIMIT 1",
                params![earliest / MILLIS_PER_DAY, to_i64(head.seq), earliest, restore, recover, to_millis(head.at)],
            )?,
        };
        after.map_or_else(|| Ok(Vec::new()), |after| self.rows_after(after, limit))
    }

    pub(super) fn start_mark(&self) -> Result<Option<Vec<u8>>> {
        Ok(self.connection.query_row("SELECT start FROM store", [], |row| row.get(0))?)
    }

    pub(super) fn query_entries(
        &self,
        filter: &HistoryFilter,
        before: i64,
        limit: usize,
    ) -> Result<Vec<EntryRow>> {
        let from = to_millis(filter.from);
        let until = to_millis(filter.until);
        let days = [from / MILLIS_PER_DAY, until / MILLIS_PER_DAY];
        let first = self.query_i64("SELECT min(first_place) FROM days WHERE day BETWEEN ?1 AND ?2", days)?;
        let last = self.query_i64("SELECT max(last_place) FROM days WHERE day BETWEEN ?1 AND ?2", days)?;
        let Some((first, last)) = first.zip(last) else { return Ok(Vec::new()) };
        let person = match filter.person {
            Some(_) => {
                "place IN (SELECT place FROM entries WHERE subject = ?6 AND place BETWEEN ?1 AND ?2
                 UNION SELECT place FROM entries WHERE actor_id = ?6 AND place BETWEEN ?1 AND ?2)"
            }
            None => "place BETWEEN ?1 AND ?2 AND ?6 IS NULL",
        };
        let clauses = format!(
            "WHERE {person} AND time >= ?3 AND time < ?4
             AND (?5 = '[]' OR event IN (SELECT value FROM json_each(?5))) ORDER BY place DESC LIMIT ?7"
        );
        let events = serde_json::Value::from(filter.events.clone()).to_string();
        let first = filter.after.map_or(first, |after| first.max(to_i64(after.0).saturating_add(1)));
        let last = last.min(before - 1);
        let person = filter.person.map(KeyedHash::to_hex);
        self.select_entries(&clauses, params![first, last, from, until, events, person, to_i64(limit)])
    }

    pub(super) fn upsert_users(&self, users: &[CensusUser]) -> Result<()> {
        let transaction = self.connection.unchecked_transaction()?;
        let cipher = self.keys.cipher()?;
        for user in users {
            let subject = user.subject.to_hex();
            let plaintext =
                serde_json::to_vec(user).map_err(|error| SqliteError::Other(error.to_string()))?;
            self.execute(
                "INSERT INTO users SELECT ?1, ?2, ?3
                 WHERE NOT EXISTS (SELECT 1 FROM entries WHERE event = 'history.erase' AND subject = ?1 AND time >= ?2)
                 ON CONFLICT (subject) DO UPDATE SET seen = ?2, user = ?3 WHERE seen <= ?2",
                params![subject, to_millis(user.seen), cipher.encrypt(subject.as_bytes(), &plaintext)?],
            )?;
        }
        Ok(transaction.commit()?)
    }

    /// A user who does not open is left out, and the next census replaces the row.
    pub(super) fn select_users(&self, clauses: &str, values: impl Params) -> Result<Vec<CensusUser>> {
        let cipher = self.keys.cipher()?;
        let mut query =
            self.connection.prepare_cached(&format!("SELECT subject, user FROM users {clauses}"))?;
        let users = query.query_map(values, |row| {
            let plaintext = cipher.decrypt(row.get::<_, String>(0)?.as_bytes(), &row.get::<_, Vec<u8>>(1)?);
            Ok(plaintext.and_then(|plaintext| serde_json::from_slice(&plaintext).ok()))
        })?;
        Ok(users.filter_map(rusqlite::Result::transpose).collect::<rusqlite::Result<_>>()?)
    }

    pub(super) fn last_census_at(&self) -> Result<Option<Timestamp>> {
        Ok(self.query_i64("SELECT max(seen) FROM users", [])?.map(|seen| Timestamp(to_u64(seen))))
    }

    pub(super) fn expire(&self, before: i64) -> Result<u64> {
        let transaction = self.connection.unchecked_transaction()?;
        self.execute("DELETE FROM users WHERE seen < ?1", [before])?;
        let last = self.select_entries(
            "WHERE place < (SELECT place FROM entries WHERE time >= ?1 OR place = (SELECT max(place) FROM entries)
             OR place >= (SELECT min(place) FROM entries) + ?2 ORDER BY place LIMIT 1) ORDER BY place DESC LIMIT 1",
            [before, EXPIRY_BATCH_SIZE],
        )?;
        let mut removed = 0;
        if let Some(last) = last.first() {
            removed = self.execute("DELETE FROM entries WHERE place <= ?1", [last.offset])?;
            self.execute("DELETE FROM days WHERE last_place <= ?1", [last.offset])?;
            self.execute("UPDATE store SET start = coalesce(?1, start)", [self.keys.expiry_mark(last)?])?;
        }
        transaction.commit()?;
        Ok(removed)
    }

    pub(super) fn count_before(&self, until: i64) -> Result<u64> {
        Ok(self.query_i64("SELECT count(*) FROM entries WHERE time < ?1", [until])?.map_or(0, to_u64))
    }

    pub(super) fn count_users(&self) -> Result<u64> {
        Ok(self.query_i64("SELECT count(*) FROM users", [])?.map_or(0, to_u64))
    }

    pub(super) fn extent(&self) -> Result<StoreExtent> {
        Ok(StoreExtent {
            entries: self.query_i64("SELECT count(*) FROM entries", [])?.map_or(0, to_u64),
            users: self.count_users()?,
            first: self.rows_after(0, 1)?.first().map(EntryRow::mark),
            last: self.last_row()?.as_ref().map(EntryRow::mark),
        })
    }
}

//! The SQL of the embedded store. All of it blocks.

use super::file::{self, SqliteError};
use crate::keys::{HistoryCipher, HistoryKeys};
use crate::row::{EntryRow, FORK_EVENTS, MILLIS_PER_DAY, StoreHead, millis, signed, unsigned};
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

fn row(found: &rusqlite::Row<'_>, cipher: &HistoryCipher<'_>) -> rusqlite::Result<EntryRow> {
    let hash: Vec<u8> = found.get(11)?;
    // A note that does not open was changed. What stands in for it does not match the digest.
    let open = |stored: Vec<u8>| {
        let clear = cipher.decrypt(&hash, &stored).and_then(|clear| String::from_utf8(clear).ok());
        clear.unwrap_or_else(|| "(unreadable)".to_owned())
    };
    Ok(EntryRow {
        place: found.get(0)?,
        seq: found.get(1)?,
        at: found.get(2)?,
        event: found.get(3)?,
        outcome: found.get(4)?,
        actor: found.get(5)?,
        actor_id: found.get(6)?,
        subject: found.get(7)?,
        text: found.get(8)?,
        note: found.get::<_, Option<Vec<u8>>>(9)?.map(open),
        previous: found.get(10)?,
        hash,
        note_digest: found.get(12)?,
        seal: found.get(13)?,
    })
}

impl SqliteTables<'_> {
    fn select(&self, rest: &str, values: impl Params) -> Result<Vec<EntryRow>> {
        let cipher = self.keys.cipher()?;
        let mut query =
            self.connection.prepare_cached(&format!("SELECT {ENTRY_COLUMNS} FROM entries {rest}"))?;
        let rows = query.query_map(values, |found| row(found, &cipher))?;
        Ok(rows.collect::<rusqlite::Result<_>>()?)
    }

    /// The number that a query finds, if any.
    fn number(&self, query: &str, values: impl Params) -> Result<Option<i64>> {
        let found = self.connection.prepare_cached(query)?.query_row(values, |row| row.get(0));
        Ok(found.optional()?.flatten())
    }

    fn execute(&self, statement: &str, values: impl Params) -> Result<u64> {
        Ok(self.connection.prepare_cached(statement)?.execute(values)? as u64)
    }

    pub(super) fn last(&self) -> Result<Option<EntryRow>> {
        Ok(self.select("ORDER BY place DESC LIMIT 1", [])?.pop())
    }

    pub(super) fn append(&self, after: Option<&StoreHead>, rows: &[EntryRow]) -> Result<u64> {
        let change = self.connection.unchecked_transaction()?;
        let last = self.last()?;
        if last.as_ref().map(EntryRow::head).as_ref() != after {
            return Ok(0);
        }
        if let (None, Some(first)) = (&last, rows.first()) {
            let mark = self.keys.start_mark(ChainFindingKind::Started, &first.previous)?;
            self.execute("UPDATE store SET start = ?1 WHERE start IS NULL", [mark])?;
        }
        let cipher = self.keys.cipher()?;
        let end = last.map_or(0, |last| last.place);
        let mut insert = self.connection.prepare_cached(&format!(
            "INSERT INTO entries ({ENTRY_COLUMNS}) VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13)
             ON CONFLICT DO NOTHING"
        ))?;
        let mut taken = 0;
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
            taken += added;
            if let Some(subject) =
                row.erases().filter(|_| added > 0 && !planted::on(PlantedBug::KeepErasedNotes))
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
        change.commit()?;
        if let Some((at, path)) = erased_at.zip(self.path) {
            file::checkpoint(self.connection)?;
            file::remove_aside(path, at)?;
        }
        Ok(taken)
    }

    pub(super) fn rows(&self, after: i64, most: usize) -> Result<Vec<EntryRow>> {
        self.select("WHERE place > ?1 ORDER BY place LIMIT ?2", [after, signed(most)])
    }

    pub(super) fn following(&self, head: Option<&StoreHead>, most: usize) -> Result<Vec<EntryRow>> {
        let Some(head) = head else { return self.rows(0, most) };
        let earliest = head.earliest_successor();
        let [restore, recover] = FORK_EVENTS;
        let same = params![signed(head.seq), head.hash];
        let after = match self.number("SELECT place FROM entries WHERE seq = ?1 AND hash = ?2", same)? {
            Some(place) => Some(place),
            None => self.number(
                "SELECT place - 1 FROM entries WHERE place >= (SELECT min(first_place) FROM days WHERE day >= ?1)
                 AND (seq > ?2 AND time > ?3 OR event IN (?4, ?5) AND time > ?6) ORDER BY place LIMIT 1",
                params![earliest / MILLIS_PER_DAY, signed(head.seq), earliest, restore, recover, millis(head.at)],
            )?,
        };
        after.map_or_else(|| Ok(Vec::new()), |after| self.rows(after, most))
    }

    pub(super) fn start_mark(&self) -> Result<Option<Vec<u8>>> {
        Ok(self.connection.query_row("SELECT start FROM store", [], |row| row.get(0))?)
    }

    pub(super) fn read(&self, selection: &HistoryFilter, before: i64, most: usize) -> Result<Vec<EntryRow>> {
        let from = millis(selection.from);
        let until = millis(selection.until);
        let days = [from / MILLIS_PER_DAY, until / MILLIS_PER_DAY];
        let first = self.number("SELECT min(first_place) FROM days WHERE day BETWEEN ?1 AND ?2", days)?;
        let last = self.number("SELECT max(last_place) FROM days WHERE day BETWEEN ?1 AND ?2", days)?;
        let Some((first, last)) = first.zip(last) else { return Ok(Vec::new()) };
        let person = match selection.person {
            Some(_) => {
                "place IN (SELECT place FROM entries WHERE subject = ?6 AND place BETWEEN ?1 AND ?2
                 UNION SELECT place FROM entries WHERE actor_id = ?6 AND place BETWEEN ?1 AND ?2)"
            }
            None => "place BETWEEN ?1 AND ?2 AND ?6 IS NULL",
        };
        let rest = format!(
            "WHERE {person} AND time >= ?3 AND time < ?4
             AND (?5 = '[]' OR event IN (SELECT value FROM json_each(?5))) ORDER BY place DESC LIMIT ?7"
        );
        let events = serde_json::Value::from(selection.events.clone()).to_string();
        let last = last.min(before - 1);
        let person = selection.person.map(KeyedHash::to_hex);
        self.select(&rest, params![first, last, from, until, events, person, signed(most)])
    }

    pub(super) fn keep_users(&self, users: &[CensusUser]) -> Result<()> {
        let change = self.connection.unchecked_transaction()?;
        let cipher = self.keys.cipher()?;
        for user in users {
            let subject = user.subject.to_hex();
            let clear = serde_json::to_vec(user).map_err(|error| SqliteError::Other(error.to_string()))?;
            self.execute(
                "INSERT INTO users SELECT ?1, ?2, ?3
                 WHERE NOT EXISTS (SELECT 1 FROM entries WHERE event = 'history.erase' AND subject = ?1 AND time >= ?2)
                 ON CONFLICT (subject) DO UPDATE SET seen = ?2, user = ?3 WHERE seen <= ?2",
                params![subject, millis(user.seen), cipher.encrypt(subject.as_bytes(), &clear)?],
            )?;
        }
        Ok(change.commit()?)
    }

    /// A user who does not open is left out, and the next census replaces the row.
    pub(super) fn users(&self, rest: &str, values: impl Params) -> Result<Vec<CensusUser>> {
        let cipher = self.keys.cipher()?;
        let mut query = self.connection.prepare_cached(&format!("SELECT subject, user FROM users {rest}"))?;
        let users = query.query_map(values, |row| {
            let clear = cipher.decrypt(row.get::<_, String>(0)?.as_bytes(), &row.get::<_, Vec<u8>>(1)?);
            Ok(clear.and_then(|clear| serde_json::from_slice(&clear).ok()))
        })?;
        Ok(users.filter_map(rusqlite::Result::transpose).collect::<rusqlite::Result<_>>()?)
    }

    pub(super) fn counted_at(&self) -> Result<Option<Timestamp>> {
        Ok(self.number("SELECT max(seen) FROM users", [])?.map(|seen| Timestamp(unsigned(seen))))
    }

    pub(super) fn expire(&self, before: i64) -> Result<u64> {
        let change = self.connection.unchecked_transaction()?;
        self.execute("DELETE FROM users WHERE seen < ?1", [before])?;
        let last = self.select(
            "WHERE place < (SELECT place FROM entries WHERE time >= ?1 OR place = (SELECT max(place) FROM entries)
             OR place >= (SELECT min(place) FROM entries) + ?2 ORDER BY place LIMIT 1) ORDER BY place DESC LIMIT 1",
            [before, EXPIRY_BATCH_SIZE],
        )?;
        let mut removed = 0;
        if let Some(last) = last.first() {
            removed = self.execute("DELETE FROM entries WHERE place <= ?1", [last.place])?;
            self.execute("DELETE FROM days WHERE last_place <= ?1", [last.place])?;
            self.execute("UPDATE store SET start = coalesce(?1, start)", [self.keys.expiry_mark(last)?])?;
        }
        change.commit()?;
        Ok(removed)
    }

    pub(super) fn extent(&self) -> Result<StoreExtent> {
        Ok(StoreExtent {
            entries: self.number("SELECT count(*) FROM entries", [])?.map_or(0, unsigned),
            users: self.number("SELECT count(*) FROM users", [])?.map_or(0, unsigned),
            first: self.rows(0, 1)?.first().map(EntryRow::mark),
            last: self.last()?.as_ref().map(EntryRow::mark),
        })
    }
}

//! The SQL for the entries in PostgreSQL.

use super::session::PostgresError;
use crate::keys::HistoryKeys;
use crate::row::{EntryRow, FORK_EVENTS, MILLIS_PER_DAY, StoreHead, millis, signed, unsigned};
use crate::store::EXPIRY_BATCH_SIZE;
use passquorum_domain::ports::history::HistoryFilter;
use passquorum_domain::ports::history_admin::{ChainFindingKind, StoreExtent};
use passquorum_domain::types::ids::KeyedHash;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tokio_postgres::Client;
use tokio_postgres::types::ToSql;

pub(super) type PostgresResult<T> = Result<T, PostgresError>;
pub(super) type SqlParams<'a> = &'a [&'a (dyn ToSql + Sync)];

/// Waits for all other writers.
pub(super) const LOCK_SQL: &str = "SELECT 1 FROM passquorum_store FOR UPDATE";
const ENTRY_COLUMNS: &str = "place, seq, time, event, outcome, actor, actor_id, subject, text, note, previous, hash, note_digest, seal";

pub(super) fn instant(at: i64) -> SystemTime {
    UNIX_EPOCH + Duration::from_millis(unsigned(at))
}

pub(super) fn since_1970(instant: SystemTime) -> i64 {
    instant.duration_since(UNIX_EPOCH).map_or(0, |since| signed(since.as_millis()))
}

/// One field of each item, as an array for `unnest`.
pub(super) fn column<'a, I, T>(items: &'a [I], field: impl Fn(&'a I) -> T) -> Vec<T> {
    items.iter().map(field).collect()
}

fn row(found: &tokio_postgres::Row) -> PostgresResult<EntryRow> {
    Ok(EntryRow {
        place: found.try_get(0)?,
        seq: found.try_get(1)?,
        at: since_1970(found.try_get(2)?),
        event: found.try_get(3)?,
        outcome: found.try_get(4)?,
        actor: found.try_get(5)?,
        actor_id: found.try_get(6)?,
        subject: found.try_get(7)?,
        text: found.try_get(8)?,
        note: found.try_get(9)?,
        previous: found.try_get(10)?,
        hash: found.try_get(11)?,
        note_digest: found.try_get(12)?,
        seal: found.try_get(13)?,
    })
}

async fn select(client: &Client, rest: &str, values: SqlParams<'_>) -> PostgresResult<Vec<EntryRow>> {
    let query = format!("SELECT {ENTRY_COLUMNS} FROM passquorum_entries {rest}");
    client.query(&query, values).await?.iter().map(row).collect()
}

/// The number that a query finds, if any.
async fn number(client: &Client, query: &str, values: SqlParams<'_>) -> PostgresResult<Option<i64>> {
    Ok(client.query_opt(query, values).await?.map(|row| row.try_get(0)).transpose()?.flatten())
}

pub(super) async fn last(client: &Client) -> PostgresResult<Option<EntryRow>> {
    Ok(select(client, "ORDER BY place DESC LIMIT 1", &[]).await?.pop())
}

pub(super) async fn append(
    client: &Client,
    keys: &HistoryKeys,
    after: Option<StoreHead>,
    mut rows: Vec<EntryRow>,
) -> PostgresResult<u64> {
    // A note that this batch erases is not sent, so that the server's journal never has it.
    let mut erased: Vec<String> = Vec::new();
    for row in rows.iter_mut().rev() {
        erased.extend(row.erases().map(str::to_owned));
        if row.subject.iter().chain(&row.actor_id).any(|user| erased.contains(user)) {
            row.note = None;
        }
    }
    client.batch_execute(LOCK_SQL).await?;
    let last = last(client).await?;
    let is_expected = last.as_ref().map(EntryRow::head) == after;
    if is_expected { insert(client, keys, last.map(|last| last.place), &rows).await } else { Ok(0) }
}

async fn insert(
    client: &Client,
    keys: &HistoryKeys,
    end: Option<i64>,
    rows: &[EntryRow],
) -> PostgresResult<u64> {
    if let (None, Some(first)) = (end, rows.first()) {
        let mark = keys.start_mark(ChainFindingKind::Started, &first.previous)?;
        client.execute("UPDATE passquorum_store SET start = $1 WHERE start IS NULL", &[&mark]).await?;
    }
    let end = end.unwrap_or_default();
    let insert = format!(
        "INSERT INTO passquorum_entries ({ENTRY_COLUMNS}) SELECT * FROM unnest($1::int8[], $2::int8[], $3::timestamptz[],
         $4::text[], $5::text[], $6::text[], $7::text[], $8::text[], $9::text[], $10::text[], $11::bytea[], $12::bytea[],
         $13::bytea[], $14::bytea[]) ON CONFLICT (hash) DO NOTHING"
    );
    let places: Vec<i64> = (1..=signed(rows.len())).map(|place| end.saturating_add(place)).collect();
    let values: SqlParams<'_> = &[
        &places,
        &column(rows, |row| row.seq),
        &column(rows, |row| instant(row.at)),
        &column(rows, |row| &row.event),
        &column(rows, |row| &row.outcome),
        &column(rows, |row| &row.actor),
        &column(rows, |row| &row.actor_id),
        &column(rows, |row| &row.subject),
        &column(rows, |row| &row.text),
        &column(rows, |row| &row.note),
        &column(rows, |row| &row.previous),
        &column(rows, |row| &row.hash),
        &column(rows, |row| &row.note_digest),
        &column(rows, |row| &row.seal),
    ];
    let taken = client.execute(&insert, values).await?;
    for row in rows {
        let Some(subject) = row.erases() else { continue };
        let place = "SELECT place FROM passquorum_entries WHERE hash = $1 AND place > $2";
        let Some(place) = number(client, place, &[&row.hash, &end]).await? else { continue };
        let notes = "UPDATE passquorum_entries SET note = NULL
            WHERE (subject = $1 OR actor_id = $1) AND place <= $2 AND note IS NOT NULL";
        client.execute(notes, &[&subject, &place]).await?;
        client.execute("DELETE FROM passquorum_users WHERE subject = $1", &[&subject]).await?;
    }
    let days = "INSERT INTO passquorum_days SELECT floor(extract(epoch FROM time) / 86400), min(place), max(place)
        FROM passquorum_entries WHERE place > $1 GROUP BY 1 ON CONFLICT (day) DO UPDATE SET last_place = excluded.last_place";
    client.execute(days, &[&end]).await?;
    Ok(taken)
}

pub(super) async fn rows(client: &Client, after: i64, most: usize) -> PostgresResult<Vec<EntryRow>> {
    select(client, "WHERE place > $1 ORDER BY place LIMIT $2", &[&after, &signed(most)]).await
}

pub(super) async fn following(
    client: &Client,
    head: Option<StoreHead>,
    most: usize,
) -> PostgresResult<Vec<EntryRow>> {
    let Some(head) = head else { return rows(client, 0, most).await };
    let mut after =
        number(client, "SELECT place FROM passquorum_entries WHERE hash = $1", &[&head.hash]).await?;
    if after.is_none() {
        let later = "SELECT place - 1 FROM passquorum_entries
            WHERE place >= (SELECT min(first_place) FROM passquorum_days WHERE day >= $1)
            AND (seq > $2 AND time > $3 OR event = ANY($4) AND time > $5) ORDER BY place LIMIT 1";
        let earliest = head.earliest_successor();
        let at = instant(millis(head.at));
        let values: SqlParams<'_> = &[
            &(earliest / MILLIS_PER_DAY),
            &signed(head.seq),
            &instant(earliest),
            &FORK_EVENTS.as_slice(),
            &at,
        ];
        after = number(client, later, values).await?;
    }
    match after {
        Some(after) => rows(client, after, most).await,
        None => Ok(Vec::new()),
    }
}

pub(super) async fn start_mark(client: &Client) -> PostgresResult<Option<Vec<u8>>> {
    Ok(client.query_one("SELECT start FROM passquorum_store", &[]).await?.try_get(0)?)
}

pub(super) async fn read(
    client: &Client,
    selection: &HistoryFilter,
    before: i64,
    most: usize,
) -> PostgresResult<Vec<EntryRow>> {
    let from = millis(selection.from);
    let until = millis(selection.until);
    let days = "SELECT min(first_place), max(last_place) FROM passquorum_days WHERE day BETWEEN $1 AND $2";
    let days = client.query_one(days, &[&(from / MILLIS_PER_DAY), &(until / MILLIS_PER_DAY)]).await?;
    let first: Option<i64> = days.try_get(0)?;
    let last: Option<i64> = days.try_get(1)?;
    let Some((first, last)) = first.zip(last) else { return Ok(Vec::new()) };
    let rest = "WHERE place BETWEEN $1 AND $2 AND time >= $3 AND time < $4
        AND (cardinality($5::text[]) = 0 OR event = ANY($5))
        AND ($6::text IS NULL OR subject = $6 OR actor_id = $6) ORDER BY place DESC LIMIT $7";
    let last = last.min(before - 1);
    let person = selection.person.map(KeyedHash::to_hex);
    select(
        client,
        rest,
        &[&first, &last, &instant(from), &instant(until), &selection.events, &person, &signed(most)],
    )
    .await
}

pub(super) async fn expire(client: &Client, keys: &HistoryKeys, before: i64) -> PostgresResult<u64> {
    let before = instant(before);
    client.batch_execute(LOCK_SQL).await?;
    client.execute("DELETE FROM passquorum_users WHERE seen < $1", &[&before]).await?;
    let last = "WHERE place < (SELECT place FROM passquorum_entries
        WHERE time >= $1 OR place = (SELECT max(place) FROM passquorum_entries)
        OR place >= (SELECT min(place) FROM passquorum_entries) + $2 ORDER BY place LIMIT 1) ORDER BY place DESC LIMIT 1";
    let mut removed = 0;
    if let Some(last) = select(client, last, &[&before, &EXPIRY_BATCH_SIZE]).await?.pop() {
        removed = client.execute("DELETE FROM passquorum_entries WHERE place <= $1", &[&last.place]).await?;
        client.execute("DELETE FROM passquorum_days WHERE last_place <= $1", &[&last.place]).await?;
        let mark = keys.expiry_mark(&last)?;
        client.execute("UPDATE passquorum_store SET start = coalesce($1, start)", &[&mark]).await?;
    }
    Ok(removed)
}

/// Removes some of the notes, and returns how many.
pub(super) async fn remove_notes(client: &Client) -> PostgresResult<u64> {
    let notes = "UPDATE passquorum_entries SET note = NULL
        WHERE place IN (SELECT place FROM passquorum_entries WHERE note IS NOT NULL LIMIT 10000)";
    Ok(client.execute(notes, &[]).await?)
}

pub(super) async fn extent(client: &Client) -> PostgresResult<StoreExtent> {
    Ok(StoreExtent {
        entries: number(client, "SELECT count(*) FROM passquorum_entries", &[]).await?.map_or(0, unsigned),
        users: number(client, "SELECT count(*) FROM passquorum_users", &[]).await?.map_or(0, unsigned),
        first: rows(client, 0, 1).await?.first().map(EntryRow::mark),
        last: last(client).await?.as_ref().map(EntryRow::mark),
    })
}

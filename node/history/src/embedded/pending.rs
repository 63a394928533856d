//! Keeps records whole while a webhook waits for them. An entry alone has only their flat form.
//!
//! Backups lack this table, and a new node fills it only from the audit window. The leader asks the other voters.

use super::EmbeddedStore;
use super::file::SqliteError;
use super::tables::SqliteTables;
use crate::keys::HistoryCipher;
use crate::row::{to_i64, to_u64};
use crate::store::Result;
use passquorum_domain::ports::history::FullRecord;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditRecord;
use passquorum_domain::types::ids::NodeId;
use rusqlite::{Params, params};
use serde::Serialize;
use std::sync::Arc;

type SqliteResult<T> = std::result::Result<T, SqliteError>;

impl EmbeddedStore {
    /// Keeps those records of the window that a webhook waits for, as far as the entries reach.
    ///
    /// # Errors
    /// The store cannot be written.
    pub async fn keep_pending(
        &self,
        state: Arc<RealmState>,
        related_node: fn(&RealmState, &AuditRecord) -> Option<NodeId>,
    ) -> Result<()> {
        self.with_tables(move |tables| {
            let kept = tables.query_i64("SELECT max(seq) FROM pending", [])?.map_or(0, to_u64);
            let last = tables.last_row()?.map_or(0, |row| row.mark().seq);
            let cipher = tables.keys.cipher()?;
            let transaction = tables.connection.unchecked_transaction()?;
            let records = state.audit_after(kept.max(state.last_delivered_record()));
            for record in records.take_while(|record| record.seq <= last) {
                let bare = (AuditRecord { detail: None, ..record.clone() }, related_node(&state, record));
                let detail =
                    state.readable_detail(record).map(|detail| encrypt(&cipher, &record.hash, detail));
                tables.execute(
                    "INSERT INTO pending SELECT seq, place, ?3, ?4 FROM entries WHERE seq = ?1 AND hash = ?2",
                    params![
                        to_i64(record.seq),
                        &record.hash[..],
                        encrypt(&cipher, &record.hash, &bare)?,
                        detail.transpose()?
                    ],
                )?;
            }
            Ok(transaction.commit()?)
        })
        .await
    }

    /// The kept records with these numbers, oldest first.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn find_pending(&self, numbers: Vec<u64>) -> Result<Vec<FullRecord>> {
        let numbers = serde_json::Value::from(numbers).to_string();
        self.with_tables(move |tables| {
            tables.select_pending("WHERE seq IN (SELECT value FROM json_each(?1)) ORDER BY seq", [numbers])
        })
        .await
    }

    /// Keeps only the entries of the records up to this one.
    ///
    /// # Errors
    /// The store cannot be written.
    pub async fn release_pending(&self, last: u64) -> Result<()> {
        self.with_tables(move |tables| {
            tables.execute("DELETE FROM pending WHERE seq <= ?1", [to_i64(last)]).map(drop)
        })
        .await
    }
}

impl SqliteTables<'_> {
    /// Leaves out records that were changed in the file.
    pub(super) fn select_pending(&self, clauses: &str, values: impl Params) -> SqliteResult<Vec<FullRecord>> {
        let cipher = self.keys.cipher()?;
        let mut query = self
            .connection
            .prepare_cached(&format!("SELECT entry, record, detail FROM pending {clauses}"))?;
        let mut records = Vec::new();
        for row in query.query_map(values, |row| <(i64, Vec<u8>, Option<Vec<u8>>)>::try_from(row))? {
            let (place, record, detail) = row?;
            let Some(entry) = self.select_entries("WHERE place = ?1", [place])?.pop() else { continue };
            let decrypt = |stored: &[u8]| cipher.decrypt(&context(&entry.hash), stored);
            if self.keys.is_authentic(&entry)?
                && let Some(json) = decrypt(&record)
                && let Some((bare, node)) = AuditRecord::from_json_with_node(&json)
            {
                let detail = detail.and_then(|detail| serde_json::from_slice(&decrypt(&detail)?).ok());
                records.push(FullRecord {
                    native: AuditRecord { detail, ..bare },
                    flat: entry.into_entry()?.1,
                    node,
                });
            }
        }
        Ok(records)
    }
}

fn encrypt(cipher: &HistoryCipher<'_>, hash: &[u8], value: &impl Serialize) -> SqliteResult<Vec<u8>> {
    let plaintext = serde_json::to_vec(value).map_err(|error| SqliteError::Other(error.to_string()))?;
    Ok(cipher.encrypt(&context(hash), &plaintext)?)
}

/// Differs from that of a note, which a visitor can influence.
fn context(hash: &[u8]) -> Vec<u8> {
    [b"pending", hash].concat()
}

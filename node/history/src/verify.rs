//! Checks every row of a store: its keyed hash, and its link to the row before it.

use crate::keys::HistoryKeys;
use crate::row::{EntryRow, FORK_EVENTS, StoreHead};
use crate::store::{HistoryStore, Result};
use passquorum_domain::ports::history::HistoryError;
use passquorum_domain::ports::history_admin::{ChainFinding, ChainFindingKind, StoreVerification};

const BATCH_SIZE: usize = 5_000;
const MAX_FINDINGS: usize = 100;

struct ChainVerifier {
    keys: HistoryKeys,
    start_mark: Option<Vec<u8>>,
    /// The last authentic row.
    previous: Option<StoreHead>,
    /// The hash of the row before, if that row was changed. The next row may follow either.
    tampered_hash: Option<Vec<u8>>,
    report: StoreVerification,
}

/// # Errors
/// The store cannot be read.
pub async fn verify(store: &dyn HistoryStore, keys: &HistoryKeys) -> Result<StoreVerification> {
    let report = StoreVerification { location: store.location(), ..StoreVerification::default() };
    let start_mark = store.start_mark().await?;
    let mut verifier =
        ChainVerifier { keys: keys.clone(), start_mark, previous: None, tampered_hash: None, report };
    let mut after = i64::MIN;
    loop {
        let rows = store.rows_after(after, BATCH_SIZE).await?;
        let Some(last) = rows.last() else { return Ok(verifier.report) };
        after = last.offset;
        let task = tokio::task::spawn_blocking(move || {
            rows.iter().try_for_each(|row| verifier.check_row(row)).map(|()| verifier)
        });
        verifier = task.await.map_err(|error| HistoryError(error.to_string()))??;
    }
}

impl ChainVerifier {
    fn check_row(&mut self, row: &EntryRow) -> Result<()> {
        self.report.entries += 1;
        if !self.keys.is_authentic(row)? {
            self.tampered_hash = Some(row.hash.clone());
            self.add_finding(ChainFindingKind::Changed, row);
            return Ok(());
        }
        let follows_changed = self.tampered_hash.take().is_some_and(|hash| hash == row.previous);
        if !follows_changed && !row.follows(self.previous.as_ref()) {
            self.add_finding(self.classify_break(row)?, row);
        }
        self.previous = Some(row.head());
        Ok(())
    }

    fn classify_break(&self, row: &EntryRow) -> Result<ChainFindingKind> {
        let Some(previous) = &self.previous else {
            for kind in [ChainFindingKind::Started, ChainFindingKind::Expired] {
                if self.start_mark == Some(self.keys.start_mark(kind, &row.previous)?) {
                    return Ok(kind);
                }
            }
            return Ok(ChainFindingKind::Gap);
        };
        let is_fork = FORK_EVENTS.contains(&row.event.as_str()) && row.mark().seq <= previous.seq;
        Ok(if is_fork { ChainFindingKind::Fork } else { ChainFindingKind::Gap })
    }

    fn add_finding(&mut self, kind: ChainFindingKind, row: &EntryRow) {
        self.report.faults += u64::from(kind.is_error());
        if self.report.findings.len() < MAX_FINDINGS {
            self.report.findings.push(ChainFinding { kind, seq: row.mark().seq });
        }
    }
}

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
    before: Option<StoreHead>,
    /// The hash of the row before, if that row was changed. The next row may follow either.
    changed: Option<Vec<u8>>,
    found: StoreVerification,
}

/// # Errors
/// The store cannot be read.
pub async fn verify(store: &dyn HistoryStore, keys: &HistoryKeys) -> Result<StoreVerification> {
    let found = StoreVerification { location: store.location(), ..StoreVerification::default() };
    let start_mark = store.start_mark().await?;
    let mut walk = ChainVerifier { keys: keys.clone(), start_mark, before: None, changed: None, found };
    let mut after = i64::MIN;
    loop {
        let rows = store.rows(after, BATCH_SIZE).await?;
        let Some(last) = rows.last() else { return Ok(walk.found) };
        after = last.place;
        let checked = tokio::task::spawn_blocking(move || {
            rows.iter().try_for_each(|row| walk.check(row)).map(|()| walk)
        });
        walk = checked.await.map_err(|error| HistoryError(error.to_string()))??;
    }
}

impl ChainVerifier {
    fn check(&mut self, row: &EntryRow) -> Result<()> {
        self.found.entries += 1;
        if !self.keys.is_authentic(row)? {
            self.changed = Some(row.hash.clone());
            self.note(ChainFindingKind::Changed, row);
            return Ok(());
        }
        let follows_changed = self.changed.take().is_some_and(|hash| hash == row.previous);
        if !follows_changed && !row.follows(self.before.as_ref()) {
            self.note(self.why_unlinked(row)?, row);
        }
        self.before = Some(row.head());
        Ok(())
    }

    fn why_unlinked(&self, row: &EntryRow) -> Result<ChainFindingKind> {
        let Some(before) = &self.before else {
            for why in [ChainFindingKind::Started, ChainFindingKind::Expired] {
                if self.start_mark == Some(self.keys.start_mark(why, &row.previous)?) {
                    return Ok(why);
                }
            }
            return Ok(ChainFindingKind::Gap);
        };
        let goes_back = FORK_EVENTS.contains(&row.event.as_str()) && row.mark().seq <= before.seq;
        Ok(if goes_back { ChainFindingKind::Fork } else { ChainFindingKind::Gap })
    }

    fn note(&mut self, kind: ChainFindingKind, row: &EntryRow) {
        self.found.faults += u64::from(kind.is_fault());
        if self.found.findings.len() < MAX_FINDINGS {
            self.found.findings.push(ChainFinding { kind, seq: row.mark().seq });
        }
    }
}

//! Reads the history page by page, latest first.
//!
//! Reports are computed here and not in SQL, so that both kinds of store give the same result. A ranking therefore reads
//! every entry of its period.

use passquorum_domain::ports::history::{History, HistoryEntry, HistoryError, HistoryFilter};
use passquorum_domain::state::audit::EventOutcome;
use std::ops::ControlFlow;

const PAGE_SIZE: usize = 5_000;

/// Passes each entry that has a result to `visit`, until that breaks.
pub(crate) async fn scan_completed(
    history: &dyn History,
    filter: &HistoryFilter,
    mut visit: impl FnMut(&HistoryEntry) -> ControlFlow<()>,
) -> Result<(), HistoryError> {
    let visit_completed = |entry: &HistoryEntry| {
        if entry.outcome == EventOutcome::Started { ControlFlow::Continue(()) } else { visit(entry) }
    };
    scan_all(history, filter, visit_completed).await
}

/// The same with the entries that only begin something.
pub(crate) async fn scan_all(
    history: &dyn History,
    filter: &HistoryFilter,
    mut visit: impl FnMut(&HistoryEntry) -> ControlFlow<()>,
) -> Result<(), HistoryError> {
    let mut before = None;
    loop {
        let page = history.read_entries(filter, before, PAGE_SIZE).await?;
        if page.iter().map(|(_, entry)| entry).try_for_each(&mut visit).is_break() || page.len() < PAGE_SIZE {
            return Ok(());
        }
        before = page.last().map(|(position, _)| *position);
    }
}

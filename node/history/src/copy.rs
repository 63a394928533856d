//! Copies from one store to another. The target's last entry says where to go on, so a copy can stop at any time.

use crate::store::{HistoryStore, Result};

const ENTRY_BATCH_SIZE: usize = 1_000;
const USER_BATCH_SIZE: usize = 5_000;

/// What a copy does where the source lacks entries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GapPolicy {
    Skip,
    /// Another source may have them.
    Stop,
}

/// Copies the next batch of entries. Returns how many the target took, or `None` if there is nothing more to copy.
///
/// # Errors
/// One of the stores cannot be used.
pub async fn copy_entries(
    source: &dyn HistoryStore,
    target: &dyn HistoryStore,
    gaps: GapPolicy,
) -> Result<Option<u64>> {
    let head = target.head().await?;
    let mut rows = source.rows_after_head(head.clone(), ENTRY_BATCH_SIZE).await?;
    if gaps == GapPolicy::Stop {
        let mut previous = head.clone();
        let linked = rows.iter().take_while(|row| row.follows(previous.replace(row.head()).as_ref())).count();
        rows.truncate(linked);
    }
    if rows.is_empty() {
        return Ok(None);
    }
    let appended = target.append(head.clone(), rows).await?;
    // Another writer may have been quicker. Then the head has moved, and there may be more to copy.
    Ok((appended > 0 || target.head().await? != head).then_some(appended))
}

/// # Errors
/// One of the stores cannot be used.
pub async fn copy_users(source: &dyn HistoryStore, target: &dyn HistoryStore) -> Result<()> {
    let mut after = None;
    loop {
        let users = source.users_after(after, USER_BATCH_SIZE).await?;
        let Some(last) = users.last() else { return Ok(()) };
        after = Some(last.subject);
        target.upsert_users(users).await?;
    }
}

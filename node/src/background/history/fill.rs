//! Fills the embedded store: from the window of the state, and from a voter where the window does not reach back.

use super::Result;
use crate::host::own_files::RESERVED_DISK_BYTES;
use futures::future::join_all;
use passquorum_domain::ports::history::HistoryError;
use passquorum_domain::ports::{Consensus as _, Vault};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{AuditEvent, AuditRecord};
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Span;
use passquorum_history::{EmbeddedStore, EntryRow, HistoryKeys, HistoryStore as _, StoreHead, peer};
use passquorum_raft::Cluster;
use passquorum_sites_engine::audit::audit_text;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::Instant;

pub(super) const BATCH_SIZE: usize = 1_000;
/// How long a node waits for a voter that does not answer and may have the missing entries.
pub(super) const VOTER_TIMEOUT: Duration = Duration::from_secs(60);
/// The same while the window has every record. A voter then adds only the users who have left.
const SHORT_VOTER_TIMEOUT: Duration = Duration::from_secs(5);

pub enum FillProgress {
    Done,
    More,
    /// For a voter that does not answer.
    Waiting,
}

pub struct HistoryFiller {
    cluster: Arc<Cluster>,
    vault: Arc<dyn Vault>,
    embedded: Arc<EmbeddedStore>,
    /// A folder on the disk of the store. None for a store in memory.
    data_dir: Option<PathBuf>,
    copy_state: Mutex<CopyState>,
    copied: AtomicU64,
}

/// The state of a copy from a voter.
#[derive(Default)]
struct CopyState {
    source: Option<NodeId>,
    waiting_since: Option<Instant>,
}

/// Where a store goes on.
enum ResumePoint {
    /// With the records of the window after this number.
    After(u64),
    /// The window does not reach back to the store's end, or the store is empty.
    Gap,
}

fn resume_point(state: &RealmState, head: Option<&StoreHead>) -> ResumePoint {
    let Some(head) = head else { return ResumePoint::Gap };
    let is_linked = |record: &AuditRecord| head.hash == record.hash || head.hash == record.previous;
    if state.audit_after(head.seq.saturating_sub(1)).next().is_some_and(is_linked) {
        return ResumePoint::After(head.seq);
    }
    let is_later_fork = |record: &&AuditRecord| {
        matches!(record.event, AuditEvent::RealmRestored { .. } | AuditEvent::RealmRecovered { .. })
            && record.at > head.at
            && record.seq <= head.seq
    };
    match state.audit().find(is_later_fork) {
        Some(fork) => ResumePoint::After(fork.seq.saturating_sub(1)),
        // After a start the state is behind the store until the log is applied.
        None if state.totals().audit_seq <= head.seq => ResumePoint::After(head.seq),
        None => ResumePoint::Gap,
    }
}

/// The next rows of the window.
fn build_rows(
    state: &RealmState,
    after: u64,
    vault: &dyn Vault,
    keys: &HistoryKeys,
) -> Result<Vec<EntryRow>> {
    let row = |record| keys.seal_entry(audit_text::history_entry(vault, &state.flatten_record(record)));
    state.audit_after(after).take(BATCH_SIZE).map(row).collect()
}

impl HistoryFiller {
    #[must_use]
    pub fn new(
        cluster: Arc<Cluster>,
        vault: Arc<dyn Vault>,
        embedded: Arc<EmbeddedStore>,
        data_dir: Option<PathBuf>,
    ) -> Self {
        Self {
            cluster,
            vault,
            embedded,
            data_dir,
            copy_state: Mutex::default(),
            copied: AtomicU64::default(),
        }
    }

    /// The entries that came from voters.
    pub(super) fn copied_count(&self) -> u64 {
        self.copied.load(Ordering::Relaxed)
    }

    /// Stores one batch.
    ///
    /// # Errors
    /// The store cannot be used, or its disk is nearly full.
    pub async fn fill_batch(&self) -> Result<FillProgress> {
        let mut copy_state = self.copy_state.lock().await;
        let head = self.embedded.head().await?;
        let state = self.cluster.local_state();
        let Some(first) = state.audit().next().map(|record| record.seq) else {
            return Ok(FillProgress::Done);
        };
        let after = match resume_point(&state, head.as_ref()) {
            ResumePoint::After(seq) if seq >= state.totals().audit_seq => return Ok(FillProgress::Done),
            ResumePoint::After(seq) => seq,
            ResumePoint::Gap => {
                self.check_disk_space()?;
                match self.copy_batch(&mut copy_state, head.as_ref(), first).await? {
                    FillProgress::Done => head.as_ref().map_or(0, |head| head.seq),
                    progress => return Ok(progress),
                }
            }
        };
        self.check_disk_space()?;
        *copy_state = CopyState::default();
        let vault = Arc::clone(&self.vault);
        let (built, appended) =
            self.embedded.append_with(head, move |keys| build_rows(&state, after, &*vault, keys)).await?;
        Ok(if built == BATCH_SIZE && appended > 0 { FillProgress::More } else { FillProgress::Done })
    }

    pub(super) fn check_disk_space(&self) -> Result<()> {
        let Some(folder) = &self.data_dir else { return Ok(()) };
        match rustix::fs::statvfs(folder) {
            Ok(disk) if disk.f_bavail.saturating_mul(disk.f_frsize) < RESERVED_DISK_BYTES => {
                Err(HistoryError(format!(
                    "less than {} MiB are free in {}; the history pauses until there is room",
                    RESERVED_DISK_BYTES >> 20,
                    folder.display()
                )))
            }
            _ => Ok(()),
        }
    }

    async fn fetch_entries(&self, voter: NodeId, head: Option<&StoreHead>) -> Option<Vec<EntryRow>> {
        peer::fetch_entries(head.cloned(), |request| self.cluster.request_history(voter, request)).await
    }

    /// Refuses if a voter's store reaches back further than this node's. Stores expire at different times, so a day does not count.
    pub(super) async fn check_has_oldest_entries(&self) -> Result<()> {
        let Some(local_first) = self.embedded.rows_after(0, 1).await?.first().map(EntryRow::mark) else {
            return Ok(());
        };
        for voter in self.cluster.history_sources() {
            let first =
                self.fetch_entries(voter, None).await.and_then(|rows| rows.first().map(EntryRow::mark));
            if first.is_some_and(|first| local_first.at.since(first.at) > Span::days(1)) {
                return Err(HistoryError(format!(
                    "node {voter} has older entries than this node; move the history there"
                )));
            }
        }
        Ok(())
    }

    /// Copies one batch from the voter whose store reaches back furthest. Returns `Done` if no voter can help.
    /// `first` is the first record of the window.
    async fn copy_batch(
        &self,
        copy_state: &mut CopyState,
        head: Option<&StoreHead>,
        first: u64,
    ) -> Result<FillProgress> {
        if let Some(source) = copy_state.source
            && let Some(rows) = self.fetch_entries(source, head).await
            && rows.first().is_some_and(|row| row.follows(head))
        {
            return self.append_copied(head, rows).await;
        }
        let voters = self.cluster.history_sources();
        let responses = join_all(voters.iter().map(|voter| self.fetch_entries(*voter, head))).await;
        let all_responded = responses.iter().all(Option::is_some);
        let candidates = voters.into_iter().zip(responses).filter_map(|(voter, rows)| {
            let rows = rows?;
            let rank = rows.first().map(|row| (!row.follows(head), row.mark().seq))?;
            Some((rank, voter, rows))
        });
        let best = candidates.filter(|((_, seq), ..)| *seq <= first).min_by_key(|(rank, ..)| *rank);
        let timeout = if first == 1 { SHORT_VOTER_TIMEOUT } else { VOTER_TIMEOUT };
        let is_contiguous = best.as_ref().is_some_and(|((has_gap, _), ..)| !has_gap);
        if !is_contiguous
            && !all_responded
            && copy_state.waiting_since.get_or_insert_with(Instant::now).elapsed() < timeout
        {
            return Ok(FillProgress::Waiting);
        }
        let Some((_, voter, rows)) = best else {
            if first > 1 {
                tracing::warn!(
                    first,
                    "no voter has the audit records before this one; the history goes on without them"
                );
            }
            return Ok(FillProgress::Done);
        };
        tracing::info!(%voter, "copying the history from a voter");
        self.copy_users(voter).await?;
        copy_state.source = Some(voter);
        self.append_copied(head, rows).await
    }

    async fn append_copied(&self, head: Option<&StoreHead>, rows: Vec<EntryRow>) -> Result<FillProgress> {
        let appended = self.embedded.append(head.cloned(), rows).await?;
        self.copied.fetch_add(appended, Ordering::Relaxed);
        Ok(if appended > 0 { FillProgress::More } else { FillProgress::Done })
    }

    /// The voter knows the users who have left. If it stops answering, the next census brings the others.
    async fn copy_users(&self, voter: NodeId) -> Result<()> {
        let mut after = None;
        while let Some(users) =
            peer::fetch_users(after, |request| self.cluster.request_history(voter, request)).await
            && let Some(last) = users.last()
        {
            after = Some(last.subject);
            self.embedded.upsert_users(users).await?;
        }
        Ok(())
    }
}

//! Sends a stream of appends to one member as separate requests, several at a time.
//!
//! The previous release understands separate requests. One that overtakes another is sent again.

use crate::replication::witness::WitnessTable;
use crate::types::TypeConfig;
use futures::FutureExt as _;
use futures::stream::{self, Stream, StreamExt as _};
use openraft::errors::{NetworkError, RPCError};
use openraft::raft::{AppendEntriesRequest, AppendError, AppendResult};
use passquorum_domain::types::ids::NodeId;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

/// The most unanswered appends to one member. Heartbeats wait behind them.
const MAX_APPENDS_IN_FLIGHT: usize = 4;
/// Commits that follow each other this closely are a burst.
const BURST_GAP: Duration = Duration::from_millis(10);
/// In a burst, the news of a commit waits this long for the next entries. That delays a follower's reads as long.
const COMMIT_DELAY: Duration = Duration::from_millis(1);

type Append = AppendEntriesRequest<TypeConfig>;
pub(super) type AppendOutcome = Result<AppendResult<TypeConfig>, RPCError<TypeConfig>>;

pub(super) fn run<F: Future<Output = AppendOutcome>>(
    appends: impl Stream<Item = Append> + Unpin,
    send: impl Fn(Append) -> F,
    witnesses: &WitnessTable,
    node: NodeId,
) -> impl Stream<Item = AppendOutcome> {
    merge_commits(appends)
        .map(move |append| {
            let vote = append.vote;
            send(append).map(move |outcome| (vote, outcome))
        })
        .buffered(MAX_APPENDS_IN_FLIGHT)
        .map(move |(vote, outcome)| match outcome {
            // An append that overtook the one before it finds a gap. openraft would take that conflict for lost entries, and panic.
            Ok(Err(AppendError::Conflict { log_id, .. }))
                if witnesses.has_confirmed(node, vote, Some(log_id)) =>
            {
                Err(NetworkError::from_string("appends arrived out of order").into())
            }
            outcome => outcome,
        })
}

/// openraft announces each commit in an empty append, which doubles the requests. The next append carries the same news.
fn merge_commits(appends: impl Stream<Item = Append> + Unpin) -> impl Stream<Item = Append> {
    stream::unfold((appends.fuse(), Instant::now()), |(mut appends, burst_end)| async move {
        let mut append = appends.next().await?;
        if !append.entries.is_empty() {
            return Some((append, (appends, burst_end)));
        }
        let now = Instant::now();
        while now < burst_end
            && append.entries.is_empty()
            && let Ok(Some(next)) = timeout_at(now + COMMIT_DELAY, appends.next()).await
        {
            append = next;
        }
        Some((append, (appends, now + BURST_GAP)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_storage::raft_types::{Entry, EntryPayload, LogId, Vote};
    use std::assert_matches;
    use tokio::time::sleep;

    fn vote() -> Vote {
        Vote::new_committed(1, 1)
    }

    fn id(index: u64) -> LogId {
        LogId::new(vote().leader_id, index)
    }

    fn append(previous: u64, last: u64, commit: u64) -> Append {
        let entries = (previous + 1..=last)
            .map(|index| Entry { log_id: id(index), payload: EntryPayload::Blank })
            .collect();
        Append { vote: vote(), prev_log_id: Some(id(previous)), entries, leader_commit: Some(id(commit)) }
    }

    #[tokio::test(start_paused = true)]
    async fn a_burst_announces_only_its_first_and_last_commit_alone() {
        let burst =
            (1..=3).flat_map(|index| [append(index - 1, index, index - 1), append(index, index, index)]);
        let sent: Vec<_> = merge_commits(stream::iter(burst).chain(stream::pending()))
            .map(|append| (append.entries.len(), append.leader_commit.unwrap().index))
            .take_until(sleep(BURST_GAP))
            .collect()
            .await;
        assert_eq!(sent, [(1, 0), (0, 1), (1, 1), (1, 2), (0, 3)]);
    }

    #[tokio::test(start_paused = true)]
    async fn an_append_that_overtakes_another_is_no_conflict() {
        let witnesses = &WitnessTable::default();
        let send = |append: Append| async move {
            let log_id = append.prev_log_id.unwrap();
            if log_id != id(0) {
                return Ok(Err(AppendError::Conflict { log_id, hint: None }));
            }
            sleep(BURST_GAP).await;
            witnesses.record_append(NodeId(2), vote(), Some(id(1)));
            Ok(Ok(Some(id(1))))
        };
        let appends = stream::iter([append(0, 1, 0), append(1, 2, 0), append(2, 3, 0)]);
        let outcomes: Vec<_> = run(appends, send, witnesses, NodeId(2)).collect().await;
        assert_matches!(outcomes[..], [Ok(Ok(_)), Err(RPCError::Network(_)), Ok(Err(_))], "{outcomes:?}");
    }
}

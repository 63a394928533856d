//! Tests that a process that is killed at any moment loses no acknowledged write.

use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};

use openraft::storage::{RaftLogStorage, RaftStateMachine};
use openraft::{RaftLogReader, RaftSnapshotBuilder};
use passquorum_storage::raft_types::Vote;
use passquorum_storage::{EngineKind, RaftStore};

use crate::state_machine::{ENGINES, SPAWNING, append, directory_for_any_engine, id, notes, open_with};

const DIRECTORY: &str = "PASSQUORUM_CRASH_TEST_DIRECTORY";
const ENGINE: &str = "PASSQUORUM_CRASH_TEST_ENGINE";
const ROUNDS: u64 = 25;

#[tokio::test]
#[ignore = "the process that kill_9_loses_nothing_that_was_acknowledged starts and kills"]
async fn child_that_writes_until_it_is_killed() {
    let directory = std::env::var_os(DIRECTORY).unwrap();
    let engine =
        ENGINES.into_iter().find(|engine| std::env::var(ENGINE) == Ok(format!("{engine:?}"))).unwrap();
    acknowledge("start", 0);
    let RaftStore { mut log, mut state } = open_with(directory.as_ref(), engine).unwrap();
    let mut next = log.last_log_id().map_or(0, |last| last.index + 1);
    let applied = state.last_applied().map_or(0, |last| last.index + 1);
    state.apply_entries(log.try_get_log_entries(applied..next).await.unwrap()).await.unwrap();
    loop {
        log.save_vote(&Vote::new(next + 1, 1)).await.unwrap();
        acknowledge("vote", next + 1);
        let size = 1 + next % 40;
        append(&mut log, notes(next..next + size)).await.unwrap();
        next += size;
        acknowledge("entry", next - 1);
        log.save_committed(Some(id(1, next - 1))).await.unwrap();
        state.apply_entries(notes(next - size..next)).await.unwrap();
        if next % 11 == 0 {
            state.get_snapshot_builder().await.build_snapshot().await.unwrap();
            log.purge(id(1, next.saturating_sub(100))).await.unwrap();
        }
    }
}

fn acknowledge(what: &str, number: u64) {
    // One write, or the kill could cut the line.
    std::io::stderr().write_all(format!("acknowledged {what} {number}\n").as_bytes()).unwrap();
}

#[tokio::test]
async fn kill_9_loses_nothing_that_was_acknowledged() {
    for engine in ENGINES {
        kill_repeatedly(|_| engine, false).await;
    }
}

#[tokio::test]
async fn kill_9_during_a_move_to_the_other_engine_loses_nothing() {
    let other = |present| if present == EngineKind::Sled { EngineKind::Journal } else { EngineKind::Sled };
    let interrupted = kill_repeatedly(other, true).await;
    assert!(interrupted > 0, "no kill hit a move");
}

/// Starts a writer with the engine that `choose` names for the present one, kills it and checks the log. With `during_moves`, every
/// second kill comes at another moment after the files of two engines exist. Returns how many kills left such files.
async fn kill_repeatedly(choose: impl Fn(EngineKind) -> EngineKind, during_moves: bool) -> usize {
    let directory = directory_for_any_engine();
    let mut interrupted = 0;
    let present = || EngineKind::detect(directory.path()).unwrap();
    let is_moving =
        || ["raft", "log", "log.part"].iter().filter(|name| directory.path().join(name).exists()).count() > 1;
    let mut vote = 0;
    let mut entry = None;
    for round in 0..ROUNDS {
        let engine = choose(present());
        let starting = SPAWNING.write().unwrap();
        let mut child = Command::new(std::env::current_exe().unwrap())
            .args(["--ignored", "--exact", "crash::child_that_writes_until_it_is_killed", "--nocapture"])
            .env(DIRECTORY, directory.path())
            .env(ENGINE, format!("{engine:?}"))
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        drop(starting);
        // The process is killed after this many acknowledgements. The state of its unfinished writes is random.
        let in_move = during_moves && round % 2 == 1;
        let wait_for = if in_move { 1 } else { 2 + round * 37 % 150 };
        let mut seen = 0;
        for line in BufReader::new(child.stderr.take().unwrap()).lines() {
            let line = line.unwrap();
            match line.strip_prefix("acknowledged ").and_then(|rest| rest.split_once(' ')) {
                Some(("start", _)) if in_move => {
                    while !is_moving() && present() != engine {}
                    #[expect(
                        clippy::disallowed_methods,
                        reason = "each round kills at another moment of the move"
                    )]
                    std::thread::sleep(std::time::Duration::from_micros(round * round * 20));
                }
                Some(("start", _)) => {}
                Some(("vote", number)) => vote = number.parse().unwrap(),
                Some(("entry", number)) => entry = Some(number.parse::<u64>().unwrap()),
                _ => panic!("the child failed: {line}"),
            }
            seen += 1;
            if seen == wait_for {
                child.kill().unwrap();
            }
        }
        child.wait().unwrap();
        assert!(seen >= wait_for, "the child ended by itself in round {round}");
        interrupted += usize::from(is_moving());

        let RaftStore { mut log, state } = open_with(directory.path(), present()).unwrap();
        assert!(!is_moving(), "a start removes what a move has left");
        assert!(log.read_vote().await.unwrap().map_or(0, |vote| vote.leader_id.term) >= vote);
        let last = log.last_log_id().map(|last| last.index);
        assert!(
            last >= entry,
            "round {round}: the log ends at {last:?}, but entry {entry:?} was acknowledged"
        );
        let kept = log.try_get_log_entries(..).await.unwrap();
        if let (Some(first), Some(last)) = (kept.first(), last) {
            assert_eq!(kept, notes(first.log_id.index..last + 1));
        }
        let purged = log.get_log_state().await.unwrap().last_purged_log_id;
        assert!(state.last_applied() >= purged, "purged entries must be in the state");
    }
    interrupted
}

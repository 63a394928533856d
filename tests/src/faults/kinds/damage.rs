//! The steps that all faults share which damage a store. A follower receives a marker value and is stopped. Its file is
//! then damaged at the marker, so that the damage hits live data. If the node detects it, a new node with a new id
//! replaces it. If the node starts, it stays, and its answers are checked like those of the others.

use std::time::Duration;

use super::World;
use crate::faults::api::Reply;
use crate::faults::history::{Condition, Op, OperationResult};
use crate::rig::RigError;
use crate::wait;

const SOON: Duration = Duration::from_secs(20);
const LABEL: &str = "marked";
const MARK: &str = "c5c1b8e2-this-value-is-looked-for-in-the-file";

/// Damages the segment of a follower's log that has the mark. `harm` gets the file's bytes and the offsets of the marks.
pub(super) async fn strike(
    world: &mut World,
    harm: impl FnOnce(&mut Vec<u8>, &[usize]),
) -> Result<(), RigError> {
    let (helper, victim) = world.leader_and_follower().await?;
    mark(world, victim).await?;
    world.nodes.cluster.terminate(victim).await?;
    let folder = world.nodes.data(victim).join("store/log");
    let what = folder.display().to_string();
    let marked = std::fs::read_dir(&folder).map_err(RigError::io(&what))?.find_map(|file| {
        let path = file.ok()?.path();
        let bytes = std::fs::read(&path).ok()?;
        let marks = find(&bytes, MARK.as_bytes());
        (!marks.is_empty()).then_some((path, bytes, marks))
    });
    let Some((path, mut bytes, marks)) = marked else {
        return Err(RigError::Contract { who: "the store", answer: "the mark is not in its log".to_owned() });
    };
    harm(&mut bytes, &marks);
    std::fs::write(&path, bytes).map_err(RigError::io(&what))?;

    let before = world.nodes.log(victim, 0).len();
    world.nodes.cluster.launch(victim)?;
    if world.serves_or_ended(victim).await? {
        world.problem("its log was damaged, and the node started");
        return Ok(());
    }
    let log = world.nodes.log(victim, before);
    match log.lines().find(|line| line.contains("corrupt")) {
        Some(line) => world.note(format!("refused to start: {}", corruption_message(line))),
        None => world.problem(format!("it did not name the damage: {}", log.trim())),
    }
    world.nodes.replace(victim, helper).await
}

/// Flips one bit in every copy of the mark, since the file may also hold outdated copies.
pub(super) fn flip(bytes: &mut [u8], marks: &[usize]) {
    for at in marks {
        if let Some(byte) = bytes.get_mut(*at) {
            *byte ^= 1;
        }
    }
}

/// Writes the mark, and waits until the victim has it too.
async fn mark(world: &World, victim: u64) -> Result<(), RigError> {
    let put = Op::Put { key: LABEL.to_owned(), value: MARK.to_owned(), condition: Condition::Always };
    wait::until("the mark is written", SOON, || async {
        let reply = world.api.label(victim, &put, LABEL).await;
        matches!(reply, Reply::Answer(OperationResult::Put(_))).then_some(())
    })
    .await?;
    let get = Op::Get { key: LABEL.to_owned() };
    wait::until("the victim has the mark", SOON, || async {
        let reply = world.api.label(victim, &get, LABEL).await;
        matches!(reply, Reply::Answer(OperationResult::Get { value: Some(_), .. })).then_some(())
    })
    .await?;
    Ok(())
}

/// The name of the error in a log line, without the local path and the remedy.
fn corruption_message(line: &str) -> &str {
    let from = line.find("corrupt").unwrap_or(0);
    let text = line.get(from..).unwrap_or(line);
    text.split_once(" (").map_or(text, |(text, _)| text)
}

fn find(bytes: &[u8], what: &[u8]) -> Vec<usize> {
    memchr::memmem::find_iter(bytes, what).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_mark_is_found() {
        assert_eq!(find(b"ab-ab-a", b"ab"), [0, 3]);
    }

    #[test]
    fn error_summary_omits_path_and_remedy() {
        let line = "passquorum: corrupt database (dir/db: it ends at sync 1): move the data directory aside";
        assert_eq!(corruption_message(line), "corrupt database");
    }
}

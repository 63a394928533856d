//! Fuzzes the data that a member reads from its disk, and the snapshots from peers.

use super::{split_parts, wrap_in_envelope};
use crate::MemberStore;
use futures::FutureExt;
use openraft::storage::{RaftLogStorage, RaftStateMachine};
use openraft::{RaftLogReader, RaftSnapshotBuilder};
use passquorum_storage::codec::PayloadKind;
use passquorum_storage::engine::{Durability, KvEngine, WriteBatch};
use passquorum_storage::raft_format::RaftFormat as _;
use passquorum_storage::raft_types::SnapshotMeta;
use passquorum_storage::{MemoryDisk, SnapshotBody};
use sha2::{Digest, Sha256};

const ENTRY_KIND: PayloadKind = PayloadKind::new(1, 1);
const VOTE_KIND: PayloadKind = PayloadKind::new(2, 1);
const PURGED_KIND: PayloadKind = PayloadKind::new(3, 1);
const COMMITTED_KIND: PayloadKind = PayloadKind::new(4, 1);
const META_KIND: PayloadKind = PayloadKind::new(6, 1);
const KEY_KIND: PayloadKind = PayloadKind::new(100, 1);
const CELL_KIND: PayloadKind = PayloadKind::new(101, 1);

/// The disk in memory completes everything at once, so no future ever waits.
fn expect_ready<T>(future: impl Future<Output = T>) -> T {
    future.now_or_never().expect("the disk in memory never waits")
}

/// Writes a log from the parts of the input. The first byte of each part selects what it is. The member must start or
/// refuse. If it starts, it must start again with the same data.
pub fn stored_state(data: &[u8]) {
    let disk = MemoryDisk::default();
    for part in split_parts(data) {
        let Some((selector, rest)) = part.split_first() else { continue };
        let (key, value) = match selector {
            0 => {
                let Some((index, payload)) = rest.split_first() else { continue };
                let key = [b"L".as_slice(), &u64::from(*index).to_be_bytes(), &[0, 0]].concat();
                (key, wrap_in_envelope(ENTRY_KIND, payload))
            }
            1 => (b"V".to_vec(), wrap_in_envelope(VOTE_KIND, rest)),
            2 => (b"P".to_vec(), wrap_in_envelope(PURGED_KIND, rest)),
            3 => (b"C".to_vec(), wrap_in_envelope(COMMITTED_KIND, rest)),
            _ => {
                let Some((key, value)) = split(rest) else { continue };
                if key.first().is_none_or(|first| *first == u8::MAX) {
                    continue;
                }
                (key.to_vec(), value.to_vec())
            }
        };
        let mut batch = WriteBatch::default();
        batch.put(key, value);
        disk.raft.write(batch, Durability::Synced).expect("the disk in memory takes everything");
    }
    let Ok(MemberStore { mut log, mut state }) = MemberStore::open_in_memory(&disk) else { return };
    drop(expect_ready(log.try_get_log_entries(..)));
    drop(expect_ready(log.read_vote()));
    drop(expect_ready(log.read_committed()));
    drop(expect_ready(log.get_log_state()));
    let machine = state.subscribe().borrow().machine.state();
    expect_ready(async { state.get_snapshot_builder().await.build_snapshot().await })
        .expect("a state has a snapshot");
    drop((log, state));
    let reopened = MemberStore::open_in_memory(&disk).expect("what was opened can be opened again");
    assert_eq!(reopened.state.subscribe().borrow().machine.state(), machine);
}

/// Splits the bytes; the first byte is the length of the first part.
fn split(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = bytes.split_first()?;
    rest.split_at_checked(usize::from(*length))
}

/// Receives a snapshot. If the first byte is zero, it consists of the remaining bytes. Otherwise it has a valid
/// checksum, and header and cells have valid envelopes; if the first byte is one, the cells are also in order. The
/// member must refuse the snapshot, or install it and start with it.
pub fn snapshots(data: &[u8]) {
    let Some((mode, rest)) = data.split_first() else { return };
    if *mode == 0 {
        receive_snapshot(rest, &SnapshotMeta::default());
        return;
    }
    let mut inputs = split_parts(rest);
    let header = wrap_in_envelope(META_KIND, inputs.next().unwrap_or_default());
    let mut bytes = [length_prefix(&header).as_slice(), &header].concat();
    let mut count = 0_u64;
    let mut cells: Vec<_> = inputs
        .filter_map(split)
        .map(|(key, value)| (wrap_in_envelope(KEY_KIND, key), wrap_in_envelope(CELL_KIND, value)))
        .collect();
    if *mode == 1 {
        cells.sort();
    }
    for (key, value) in cells {
        for chunk in [length_prefix(&key).as_slice(), &length_prefix(&value), &key, &value] {
            bytes.extend_from_slice(chunk);
        }
        count += 1;
    }
    bytes.extend_from_slice(&u32::MAX.to_be_bytes());
    bytes.extend_from_slice(&count.to_be_bytes());
    let digest = Sha256::digest(&bytes);
    bytes.extend_from_slice(&digest);
    let meta = SnapshotMeta::decode(META_KIND, &header);
    receive_snapshot(&bytes, &meta.unwrap_or_default());
}

fn length_prefix(bytes: &[u8]) -> [u8; 4] {
    u32::try_from(bytes.len()).expect("a fuzzer's input is small").to_be_bytes()
}

fn receive_snapshot(bytes: &[u8], meta: &SnapshotMeta) {
    let disk = MemoryDisk::default();
    let MemberStore { mut state, log } = MemberStore::open_in_memory(&disk).expect("an empty disk opens");
    let mut body: SnapshotBody =
        state.begin_receiving_snapshot().expect("the disk in memory takes everything");
    body.append(0, bytes).expect("the disk in memory takes everything");
    let verified = body.verify().is_ok();
    let Ok(()) = expect_ready(state.install_snapshot(meta, body)) else { return };
    assert!(verified, "a snapshot that the check refuses was installed");
    let machine = state.subscribe().borrow().machine.state();
    drop((log, state));
    if meta.last_log_id.is_some() {
        let reopened = MemberStore::open_in_memory(&disk).expect("an installed snapshot opens");
        assert_eq!(reopened.state.subscribe().borrow().machine.state(), machine);
    }
}

//! Failures of one node that must not reach the users: its files, its history and its cluster port.

use crate::harness::{Rig, Row, World};
use passquorum_tests::wait;
use serde_json::Value;
use std::fs::File;
use std::os::unix::fs::FileExt as _;
use std::process::Command;
use std::time::Duration;

pub(crate) const ROWS: &[Row] = &[
    Row {
        name: "a key file of a running node is damaged",
        rig: Rig::Demo,
        quick: true,
        code: "file-damaged",
        remedy: "Put the file back",
        ask: &[3],
        resets_work: true,
        cause: |w| Box::pin(async move { flip_bit(w, 3, "keys/wrap.key") }),
        fix: |w| Box::pin(async move { flip_bit(w, 3, "keys/wrap.key") }),
    },
    Row {
        name: "a key file of the leader is damaged",
        rig: Rig::Demo,
        quick: false,
        code: "file-damaged",
        remedy: "Put the file back",
        ask: &[1, 2, 4],
        resets_work: true,
        cause: |w| {
            Box::pin(async move {
                flip_bit(w, 1, "keys/wrap.key");
                wait_for_handover(w).await;
            })
        },
        fix: |w| Box::pin(async move { flip_bit(w, 1, "keys/wrap.key") }),
    },
    Row {
        name: "the cluster port of the leader is blocked",
        rig: Rig::Demo,
        quick: false,
        code: "inbound-blocked",
        remedy: "Open its cluster port",
        ask: &[2, 4],
        resets_work: true,
        cause: |w| {
            Box::pin(async move {
                w.block_inbound(1, true).await;
                wait_for_handover(w).await;
            })
        },
        fix: |w| Box::pin(async move { w.block_inbound(1, false).await }),
    },
    Row {
        name: "entries of the history are changed",
        rig: Rig::Demo,
        quick: false,
        code: "history-damaged",
        remedy: "delete its folder history",
        ask: &[1, 3],
        resets_work: true,
        cause: |w| Box::pin(change_history(w)),
        fix: |w| {
            Box::pin(async move {
                w.cluster.kill9(3).await.unwrap();
                std::fs::remove_dir_all(w.data(3).join("history")).unwrap();
                w.cluster.restart(3).await.unwrap();
            })
        },
    },
];

fn flip_bit(world: &World, node: u64, name: &str) {
    let file = File::options().read(true).write(true).open(world.data(node).join(name)).unwrap();
    let mut byte = [0];
    file.read_exact_at(&mut byte, 9).unwrap();
    file.write_all_at(&[byte[0] ^ 1], 9).unwrap();
}

async fn wait_for_handover(world: &World) {
    let moved = wait::until("another node leads", Duration::from_secs(120), || async {
        let status: Value = serde_json::from_str(&world.run(2, &["status", "--json"], "").await).unwrap();
        status["leader"].as_u64().filter(|leader| *leader != 1)
    });
    moved.await.unwrap();
}

async fn change_history(world: &World) {
    const SCRIPT: &str = "import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])";
    world.run(3, &["history", "verify"], "").await;
    let file = world.data(3).join("history/history.sqlite");
    let change = "UPDATE entries SET time = time + 1 WHERE seq < 3";
    assert!(Command::new("python3").args(["-c", SCRIPT]).arg(file).arg(change).status().unwrap().success());
}

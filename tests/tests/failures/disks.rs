//! Failures of a node's disk, and files that are damaged or missing.

use crate::epochs::{recover, run_until_exit};
use crate::harness::places::await_affected;
use crate::harness::{Rig, Row, SmallDisk, World};
use serde_json::json;
use std::fs::{self, File};
use std::io::ErrorKind;
use std::os::unix::fs::FileExt as _;
use std::path::PathBuf;

/// Leaves less of a [`SmallDisk`] than the 256 MiB below which a node warns.
const BALLAST_BYTES: usize = 80 << 20;
const BACKUP_DISK: &str = "backups/node-3";
const RUN_BACKUPS: &[&str] = &["backup", "schedule", "run"];

pub(crate) const ROWS: &[Row] = &[
    Row {
        name: "a disk is nearly full",
        rig: Rig::Demo,
        quick: false,
        code: "disk-low",
        remedy: "Free some space",
        ask: &[3, 1, 4],
        resets_work: true,
        cause: |w| Box::pin(fill_disk(w)),
        fix: |w| Box::pin(async move { fs::remove_file(w.data(3).join("ballast")).unwrap() }),
    },
    Row {
        name: "the disk for backups is full",
        rig: Rig::Demo,
        quick: false,
        code: "backup-failing",
        remedy: "passquorum backup schedule run",
        ask: &[3, 1],
        resets_work: true,
        cause: |w| Box::pin(fill_backup_disk(w)),
        fix: |w| Box::pin(enlarge_backup_disk(w)),
    },
    Row {
        name: "a disk is read-only",
        rig: Rig::Demo,
        quick: false,
        code: "disk-failed",
        remedy: "Make it writable",
        ask: &[3],
        resets_work: true,
        cause: |w| Box::pin(start_on_read_only_disk(w)),
        fix: |w| Box::pin(start_on_writable_disk(w)),
    },
    Row {
        name: "the snapshot of the leader is damaged",
        rig: Rig::Demo,
        quick: false,
        code: "snapshot-rewritten",
        remedy: "Check the disk",
        ask: &[1],
        resets_work: true,
        cause: |w| Box::pin(damage_snapshot(w)),
        fix: |w| Box::pin(start_from_snapshot(w)),
    },
    Row {
        name: "a node lacks the list of breached passwords",
        rig: Rig::Demo,
        quick: false,
        code: "breach-list-missing",
        remedy: "passquorum password breach build",
        ask: &[3, 1],
        resets_work: false,
        cause: |w| Box::pin(require_breach_list(w)),
        fix: |w| Box::pin(install_breach_list(w, 3)),
    },
];

async fn move_to_small_disk(world: &mut World) {
    world.cluster.terminate(3).await.unwrap();
    world.disk = Some(SmallDisk::mount(&world.data(3)));
}

async fn fill_disk(world: &mut World) {
    move_to_small_disk(world).await;
    world.cluster.restart(3).await.unwrap();
    fs::write(world.data(3).join("ballast"), vec![0_u8; BALLAST_BYTES]).unwrap();
    await_affected(world, 1, "disk-low", 3).await;
}

/// Fails if there is a second file beside the ballast, such as an unfinished one.
fn only_backup(world: &World) -> PathBuf {
    let paths = fs::read_dir(world.dir.join(BACKUP_DISK)).unwrap().map(|entry| entry.unwrap().path());
    let mut files: Vec<_> = paths.filter(|path| !path.ends_with("ballast")).collect();
    assert_eq!(files.len(), 1, "{files:?}");
    files.remove(0)
}

async fn fill_backup_disk(world: &mut World) {
    let folder = world.dir.join(BACKUP_DISK);
    fs::create_dir_all(&folder).unwrap();
    let disk = SmallDisk::mount(&folder);
    disk.remount("size=1g");
    let key = world.dir.join("backup.key").display().to_string();
    let recipient = world.run(1, &["backup", "keygen", &key], "").await;
    let mut set = vec!["backup", "schedule", "set", "--recipient", recipient.trim(), "--keep", "1"];
    set.extend(["--every", "30d", "--folder", folder.parent().unwrap().to_str().unwrap()]);
    world.run(1, &set, "").await;
    world.run(1, RUN_BACKUPS, "").await;
    let older = only_backup(world);

    disk.remount("size=8m");
    let filled = fs::write(folder.join("ballast"), vec![0_u8; BALLAST_BYTES]);
    assert_eq!(filled.unwrap_err().kind(), ErrorKind::StorageFull);
    world.try_run(1, RUN_BACKUPS, "").await.unwrap_err();
    await_affected(world, 1, "backup-failing", 3).await;
    assert_eq!(only_backup(world), older);
    world.run(3, &["backup", "verify", older.to_str().unwrap(), "--key", &key], "").await;
    world.disk = Some(disk);
}

async fn enlarge_backup_disk(world: &mut World) {
    let older = only_backup(world);
    world.disk.as_ref().unwrap().remount("size=1g");
    world.run(1, RUN_BACKUPS, "").await;
    assert_ne!(only_backup(world), older);
}

/// Linux refuses this remount while the node has files open for writing.
async fn start_on_read_only_disk(world: &mut World) {
    move_to_small_disk(world).await;
    world.disk.as_ref().unwrap().remount("ro");
    run_until_exit(world, 3).await;
    await_affected(world, 3, "disk-failed", 3).await;
}

async fn start_on_writable_disk(world: &mut World) {
    world.disk.as_ref().unwrap().remount("rw");
    world.cluster.restart(3).await.unwrap();
}

async fn damage_snapshot(world: &mut World) {
    // The shortest way to a snapshot.
    recover(world, 1).await;
    let paths =
        fs::read_dir(world.data(1).join("store/snapshots")).unwrap().map(|entry| entry.unwrap().path());
    for path in paths.filter(|path| path.extension().is_some_and(|extension| extension == "snapshot")) {
        let file = File::options().read(true).write(true).open(path).unwrap();
        let middle = file.metadata().unwrap().len() / 2;
        let mut byte = [0];
        file.read_exact_at(&mut byte, middle).unwrap();
        file.write_all_at(&[byte[0] ^ 1], middle).unwrap();
    }
    await_affected(world, 1, "snapshot-rewritten", 1).await;
}

/// A node does not start with a damaged snapshot.
async fn start_from_snapshot(world: &mut World) {
    world.cluster.kill9(1).await.unwrap();
    world.cluster.restart(1).await.unwrap();
}

async fn require_breach_list(world: &mut World) {
    install_breach_list(world, 1).await;
    install_breach_list(world, 2).await;
    world
        .edit_config(|config| {
            config["policies"][0]["password_rules"].as_array_mut().unwrap().push(json!({ "Breached": {} }));
        })
        .await;
    await_affected(world, 1, "breach-list-missing", 3).await;
}

async fn install_breach_list(world: &mut World, node: u64) {
    let words = world.dir.join("words.txt").display().to_string();
    let list = world.data(node).join("breaches").display().to_string();
    fs::write(&words, "Planted-breached-password\n").unwrap();
    world.run(node, &["password", "breach", "build", &words, "--words", "--out", &list], "").await;
    world.edit_settings(node, "[site]", &format!("[site]\nbreached_passwords = {list:?}"));
    world.cluster.terminate(node).await.unwrap();
    world.cluster.restart(node).await.unwrap();
}

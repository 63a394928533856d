//! A replaced realm stops, and the copy of a node does not start.

use crate::program::{Ran, free_address, run, run_with_input, start_node};
use crate::realm::{Realm, until};
use passquorum_tests::rig::process::Group;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const PASSPHRASE: &str = "a long enough passphrase for a backup\n";

fn run_ok(arguments: &[&str]) -> Ran {
    let ran = run_with_input(arguments, if arguments.contains(&"-") { PASSPHRASE } else { "" });
    assert_eq!(ran.code, 0, "{arguments:?}: {}", ran.err);
    ran
}

fn directory_file(realm: &Realm) -> PathBuf {
    Path::new(&realm.data_dir(1)).with_file_name("directory.json")
}

async fn await_marks(realm: &Realm, count: usize) {
    until(&format!("the directory has {count} marks"), || async {
        let directory = fs::read_to_string(directory_file(realm)).unwrap();
        (directory.matches("passquorum-epoch:").count() == count).then_some(())
    })
    .await;
}

async fn await_stop(dir: &str, reason: &str) {
    until(reason, || async {
        fs::read_to_string(Path::new(dir).join("last-stop.json")).ok()?.contains(reason).then_some(())
    })
    .await;
}

async fn start_ready(dir: &str) -> Group {
    let process = start_node(Path::new(dir));
    until("the node is ready", || async {
        (run(&["status", "--ready", "--dir", dir]).code == 0).then_some(())
    })
    .await;
    process
}

#[tokio::test]
async fn a_restore_stops_the_realm_only_on_request_and_until_it_is_resumed() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let mut realm = Realm::start_with(&folder.path().join("realm"), &["--nodes", "1"]).await;
    let (old, backup) = (realm.data_dir(1), path("realm.backup"));
    run_ok(&["backup", &backup, "--passphrase-file", "-", "--dir", &old]);
    let peers = free_address();
    let restore = |name: &str, flags: &[&str]| {
        let (dir, site) = (path(name), free_address());
        let restore = ["backup", "restore", &backup, "--passphrase-file", "-", "--dir", &dir];
        let node = ["--name", name, "--cluster-address", &peers, "--site-address", &site];
        let ran = run_with_input(&[&restore[..], &node[..], flags].concat(), PASSPHRASE);
        (ran, Path::new(&dir).join("store/epoch-mark").exists())
    };
    let (ran, has_mark) = restore("beside", &[]);
    assert!(ran.code == 64 && !has_mark && ran.err.contains("--test|--replace"), "{ran:?}");
    let (ran, has_mark) = restore("new", &["--replace"]);
    assert!(ran.code == 1 && !has_mark && ran.err.contains("still leads a majority"), "{ran:?}");
    let (ran, has_mark) = restore("new", &["--replace", "--yes"]);
    assert!(ran.code == 0 && has_mark && ran.err.contains("warning: node 1"), "{ran:?}");
    let settings = fs::read_to_string(path("new/node.toml")).unwrap();
    fs::write(
        path("new/node.toml"),
        format!("{settings}\n[demo]\ndirectory = {:?}\n", directory_file(&realm)),
    )
    .unwrap();
    realm.kill(1).await;
    let old_process = start_ready(&old).await;
    let new_process = start_ready(&path("new")).await;
    await_stop(&old, "PQ-SUPERSEDED").await;
    drop((old_process, new_process));
    assert!(realm.run_until_exit(1).err.contains(&format!("replaced by node 2 at {peers}")));

    await_marks(&realm, 1).await;
    assert!(run_ok(&["node", "resume", "--dir", &old]).err.contains("passquorum realm accept-rollback"));
    let _old_process = start_ready(&old).await;
    await_marks(&realm, 0).await;
    realm.put(1, "after", "acknowledged").await;
    assert!(!run_ok(&["status", "--dir", &old]).out.contains("keeps returning"));

    let _new_process = start_ready(&path("new")).await;
    until("the returning mark is reported", || async {
        run(&["status", "--json", "--dir", &old]).out.contains("newer-epoch-seen").then_some(())
    })
    .await;
}

#[tokio::test]
async fn one_of_two_recovered_nodes_stops() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(&folder.path().join("realm")).await;
    realm.put(1, "before", "acknowledged").await;
    realm.get(2, "before").await;
    for id in 1..=3 {
        realm.kill(id).await;
    }
    let mut dirs = [realm.data_dir(1), realm.data_dir(2)];
    for dir in &dirs {
        run_ok(&["realm", "recover", "--yes-i-accept-data-loss", "--dir", dir]);
    }
    dirs.sort_by_key(|dir| fs::read(Path::new(dir).join("store/epoch-mark")).unwrap());
    let [loser, winner] = dirs;
    let _processes = [start_ready(&loser).await, start_ready(&winner).await];
    await_stop(&loser, "PQ-SUPERSEDED").await;
    run_ok(&["status", "--ready", "--dir", &winner]);
}

#[tokio::test]
async fn a_copy_starts_only_once_the_original_is_gone() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let (original, copy, peers, site) = (path("original"), path("copy"), free_address(), free_address());
    run_ok(&[
        "init",
        "--name",
        "one",
        "--cluster-address",
        &peers,
        "--site-address",
        &site,
        "--dir",
        &original,
    ]);
    start_ready(&original).await.stop().await.unwrap();
    assert!(Command::new("cp").args(["-a", &original, &copy]).status().unwrap().success());
    let settings = fs::read_to_string(path("copy/node.toml")).unwrap();
    fs::write(
        path("copy/node.toml"),
        settings.replace(&peers, &free_address()).replace(&site, &free_address()),
    )
    .unwrap();

    let original_process = start_ready(&original).await;
    let copy_process = start_node(Path::new(&copy));
    await_stop(&copy, &format!("already runs at {peers}")).await;
    drop(copy_process);
    assert_eq!(run(&["run", "--dir", &copy]).code, 64);
    original_process.stop().await.unwrap();
    drop(start_ready(&copy).await);
}

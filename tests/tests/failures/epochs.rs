//! Rows for old clusters, old disks and outside changes of the mirror.

use crate::harness::{Rig, Row, World, eventually, require};
use serde_json::{Map, Value};
use std::fs::{self, File};
use std::process::Command;

pub(crate) const VOTERS: [u64; 3] = [1, 2, 3];

pub(crate) const ROWS: &[Row] = &[
    Row {
        name: "the mirror is ahead of the voters",
        rig: Rig::Demo,
        quick: true,
        code: "mirror-failing",
        remedy: "mirror rebuild",
        ask: &[1, 2],
        resets_work: true,
        // Raises the fence's term.
        cause: |w| Box::pin(edit_fence(w, |fence| format!("99{fence}"))),
        fix: |w| Box::pin(async move { drop(w.run(1, &["directory", "mirror", "rebuild"], "").await) }),
    },
    Row {
        name: "the voters are rolled back without the DMZ node",
        rig: Rig::Demo,
        quick: false,
        code: "rolled-back",
        remedy: "node replace 4",
        ask: &[1],
        resets_work: true,
        cause: |w| {
            Box::pin(async move {
                roll_back(w, &VOTERS).await;
                // With the position of the log, the voters would stop.
                edit_containers(w, |containers| containers.retain(|name, _| !name.starts_with("mark ")));
                start(w, &VOTERS).await;
                w.run(1, &["token", "create", "--role", "voter"], "").await;
            })
        },
        fix: |w| {
            Box::pin(async move {
                accept_rollback(w).await;
                w.run(1, &["node", "remove", "4"], "").await;
            })
        },
    },
    Row {
        name: "a voter returns with an old disk",
        rig: Rig::Demo,
        quick: false,
        code: "old-disk",
        remedy: "node replace 3",
        ask: &[1, 2],
        resets_work: true,
        cause: |w| {
            Box::pin(async move {
                roll_back(w, &[3]).await;
                run_until_exit(w, 3).await;
            })
        },
        fix: |w| Box::pin(async move { drop(w.run(1, &["node", "remove", "3"], "").await) }),
    },
    Row {
        name: "a lost voter returns after a recovery",
        rig: Rig::Demo,
        quick: false,
        code: "superseded",
        remedy: "node resume",
        ask: &[1],
        resets_work: false,
        cause: |w| {
            Box::pin(async move {
                recover(w, 3).await;
                run_until_exit(w, 1).await;
                // Otherwise the epoch mark could stop it after the fix.
                run_until_exit(w, 2).await;
            })
        },
        fix: |w| {
            Box::pin(async move {
                kill(w, &[3]).await;
                for node in [1, 2] {
                    w.run(node, &["node", "resume"], "").await;
                }
                start(w, &[1, 2]).await;
            })
        },
    },
    Row {
        name: "a newer epoch has written the mirror",
        rig: Rig::Demo,
        quick: false,
        code: "newer-epoch-seen",
        remedy: "mirror rebuild",
        ask: &[1, 2],
        resets_work: true,
        cause: |w| {
            Box::pin(async move {
                recover(w, 3).await;
                await_mirror(w, 3).await;
                kill(w, &[3]).await;
                // With the epoch mark, the old voters would stop.
                edit_containers(w, |containers| containers.retain(|name, _| !name.starts_with("mark ")));
                start(w, &[1, 2]).await;
            })
        },
        fix: |w| Box::pin(async move { drop(w.run(1, &["directory", "mirror", "rebuild"], "").await) }),
    },
    Row {
        name: "the mirror is edited from outside",
        rig: Rig::Demo,
        quick: false,
        code: "repaired",
        remedy: "who changed it",
        ask: &[1, 2],
        resets_work: true,
        cause: |w| Box::pin(edit_fence(w, |_| "0.0".to_owned())),
        fix: |w| {
            Box::pin(async move {
                let token = &w.cluster.demo_line().unwrap().api_token;
                let request =
                    w.client.get(format!("{}/api/v1/audit?limit=1000", w.site(1))).bearer_auth(token);
                let audit = request.send().await.unwrap().text().await.unwrap();
                assert!(audit.contains("OutsideChangeRepaired"), "{audit}");
            })
        },
    },
];

async fn kill(world: &mut World, nodes: &[u64]) {
    for &node in nodes {
        world.cluster.kill9(node).await.unwrap();
    }
}

pub(crate) async fn start(world: &mut World, nodes: &[u64]) {
    for &node in nodes {
        world.cluster.launch(node).unwrap();
    }
    for &node in nodes {
        world.cluster.ready(node).await.unwrap();
    }
}

pub(crate) async fn run_until_exit(world: &mut World, node: u64) {
    world.cluster.launch(node).unwrap();
    world.cluster.ended(node).await.unwrap();
}

pub(crate) async fn recover(world: &mut World, node: u64) {
    kill(world, &VOTERS).await;
    world.run(node, &["realm", "recover", "--yes-i-accept-data-loss"], "").await;
    start(world, &[node]).await;
}

/// Copies the nodes' disks, lets the realm go on, and leaves the nodes stopped with the copies.
async fn roll_back(world: &mut World, nodes: &[u64]) {
    kill(world, nodes).await;
    for data in nodes.iter().map(|node| world.data(*node)) {
        assert!(
            Command::new("cp")
                .arg("-a")
                .arg(&data)
                .arg(data.with_extension("old"))
                .status()
                .unwrap()
                .success()
        );
    }
    start(world, nodes).await;
    world.await_resets(&[1, 4]).await;
    kill(world, nodes).await;
    for data in nodes.iter().map(|node| world.data(*node)) {
        fs::remove_dir_all(&data).unwrap();
        fs::rename(data.with_extension("old"), &data).unwrap();
    }
}

async fn accept_rollback(world: &World) {
    world.run(1, &["realm", "accept-rollback", "--keep-api-tokens", "--yes"], "").await;
}

pub(crate) async fn await_mirror(world: &World, node: u64) {
    eventually("the mirror is written", || async {
        let shown = world.try_run(node, &["directory", "mirror", "show"], "").await?;
        require(shown.contains("it is up to date"), &shown)
    })
    .await;
}

async fn edit_fence(world: &World, edit: fn(&str) -> String) {
    await_mirror(world, 1).await;
    edit_containers(world, |containers| {
        let container = containers.values_mut().next().unwrap();
        let (owner, fence) = container["fence"].as_str().unwrap().rsplit_once(' ').unwrap();
        let edited = format!("{owner} {}", edit(fence));
        container["fence"] = edited.into();
    });
}

pub(crate) fn edit_containers(world: &World, edit: impl FnOnce(&mut Map<String, Value>)) {
    let file = world.dir.join("demo/directory.json");
    let lock = File::open(file.with_extension("lock")).unwrap();
    lock.lock().unwrap();
    let mut domain: Value = serde_json::from_slice(&fs::read(&file).unwrap()).unwrap();
    edit(domain["containers"].as_object_mut().unwrap());
    fs::write(file.with_extension("edited"), domain.to_string()).unwrap();
    fs::rename(file.with_extension("edited"), &file).unwrap();
}

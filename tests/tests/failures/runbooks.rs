//! Follows the runbooks on one realm. Each command stands here as it does there, which `tidy` checks.

use crate::harness::{Rig, World, eventually, require};
use passquorum_tests::ports;
use serde_json::Value;
use std::path::PathBuf;

const PASSPHRASE: &str = "planted correct horse battery staple\n";

pub(crate) async fn follow_all(dir: PathBuf) {
    let mut world = World::start(&dir, Rig::Demo).await;
    rotate_keys(&world).await;
    upgrade(&world).await;
    change_role(&world).await;
    move_dmz_node(&mut world).await;
    replace_voter(&mut world).await;
    lose_quorum(&mut world).await;
    restore_backup(&mut world).await;
    // Last, because the clients of this test know only the first CA.
    rotate_ca(&world).await;
}

/// The arguments of a runbook's command, with values in place of its examples.
fn fill<'a>(command: &'a str, values: &[(&str, &'a str)]) -> Vec<&'a str> {
    let words = command.split(' ').skip(1);
    words
        .map(|word| values.iter().find(|(example, _)| *example == word).map_or(word, |(_, value)| *value))
        .collect()
}

async fn enter(world: &World, node: u64, command: &str) -> String {
    world.run(node, &fill(command, &[]), "").await
}

fn backup_file(world: &World) -> String {
    world.dir.join("realm.backup").display().to_string()
}

async fn rotate_keys(world: &World) {
    for node in 1..=4 {
        enter(world, node, "passquorum status").await;
        enter(world, node, "passquorum node renew").await;
    }
    enter(world, 2, "passquorum key rotate").await;
    eventually("the second key is in use", || async {
        let keys = enter(world, 2, "passquorum key status").await;
        require(keys.contains("2  in use"), keys)
    })
    .await;
    world.run(2, &fill("passquorum user migrate-profiles --domain ALIAS", &[("ALIAS", "DEMO")]), "").await;
    let retire = fill("passquorum key retire N --lose-old-profiles", &[("N", "1")]);
    let refusal = world.try_run(2, &retire, "").await.unwrap_err();
    assert!(refusal.contains("PQ-KEY-IN-USE"), "on the first day: {refusal}");
    world.await_resets(&[4]).await;
}

/// The suite `operations` takes these steps with two releases.
async fn upgrade(world: &World) {
    let file = backup_file(world);
    world
        .run(
            1,
            &fill("passquorum backup before.backup --passphrase-file -", &[("before.backup", &file)]),
            PASSPHRASE,
        )
        .await;
    enter(world, 1, "passquorum upgrade status").await;
    enter(world, 1, "passquorum upgrade finalise --dry-run").await;
    enter(world, 1, "passquorum upgrade finalise").await;
    enter(world, 1, "passquorum config safeguards --apply --dry-run").await;
    world.run(1, &fill("passquorum user passcode USER", &[("USER", "ada")]), "").await;
}

async fn rotate_ca(world: &World) {
    enter(world, 1, "passquorum key rotate-ca").await;
    enter(world, 1, "passquorum key rotate-ca --continue").await;
    let keys = enter(world, 1, "passquorum key status").await;
    assert!(keys.contains("CA in use") && !keys.contains("old CA"), "{keys}");
}

async fn change_role(world: &World) {
    for command in ["passquorum node set-role NODE site-learner", "passquorum node set-role NODE voter"] {
        let arguments = fill(command, &[("NODE", "3")]);
        eventually("the role changes", || async { world.try_run(1, &arguments, "").await.map(drop) }).await;
    }
    await_three_voters(world).await;
}

async fn move_dmz_node(world: &mut World) {
    let first = world.cluster_address(4);
    let second = format!("127.0.0.1:{}", ports::block(1).unwrap());
    for (from, to) in [(&first, &second), (&second, &first)] {
        world.cluster.terminate(4).await.unwrap();
        world.edit_settings(4, from, to);
        world
            .run(1, &fill("passquorum node move NODE HOST:PORT", &[("NODE", "4"), ("HOST:PORT", to)]), "")
            .await;
        world.cluster.restart(4).await.unwrap();
    }
    assert!(world.get(4, "/metrics").await.unwrap().contains("\npq_perimeter_voters"));
}

async fn replace_voter(world: &mut World) {
    world.cluster.kill9(3).await.unwrap();
    let token = world.run(1, &fill("passquorum node replace NODE", &[("NODE", "3")]), "").await;
    join(world, 3, &token).await;
    await_three_voters(world).await;
}

async fn lose_quorum(world: &mut World) {
    // The leader has the longest log.
    world.lead(1).await;
    kill_all(world).await;
    let other = world.data(3).display().to_string();
    let command = "passquorum realm recover --compare /srv/copy-of-n4 --yes-i-accept-data-loss";
    world.run(1, &fill(command, &[("/srv/copy-of-n4", &other)]), "").await;
    world.cluster.restart(1).await.unwrap();
    join_the_others(world).await;
}

async fn restore_backup(world: &mut World) {
    let file = backup_file(world);
    let practice = "passquorum backup restore /srv/realm.backup --test --name trial \
                    --cluster-address 127.0.0.1:7400 --site-address 0.0.0.0:8443";
    // The copy is not started, so it listens nowhere. No node has this number.
    world.run(9, &fill(practice, &[("/srv/realm.backup", &file)]), PASSPHRASE).await;
    kill_all(world).await;
    let peers = world.cluster_address(1);
    let site = world.site(1).to_owned();
    let values = [
        ("/srv/realm.backup", file.as_str()),
        ("n1", "node-1"),
        ("n1.corp.example:7400", peers.as_str()),
        ("0.0.0.0:8443", site.trim_start_matches("https://")),
        ("https://pw.corp.example", site.as_str()),
    ];
    world.run(1, &fill("passquorum backup verify /srv/realm.backup", &values), PASSPHRASE).await;
    let command = "passquorum backup restore /srv/realm.backup --replace --name n1 \
                   --cluster-address n1.corp.example:7400 \
                   --site-address 0.0.0.0:8443 --site-url https://pw.corp.example";
    recreate(world, 1, &fill(command, &values), PASSPHRASE).await;
    join_the_others(world).await;
    world
        .run(1, &fill("passquorum user migrate-profiles --domain ALIAS --dry-run", &[("ALIAS", "DEMO")]), "")
        .await;
}

async fn kill_all(world: &mut World) {
    for node in [4, 3, 2, 1] {
        world.cluster.kill9(node).await.unwrap();
    }
}

async fn join_the_others(world: &mut World) {
    for node in [2, 3] {
        let token = enter(world, 1, "passquorum token create --role voter").await;
        rejoin(world, node, &token).await;
    }
    let token = enter(world, 1, "passquorum token create --role dmz-learner").await;
    rejoin(world, 4, &token).await;
    enter(world, 1, "passquorum report methods --no-recovery-codes").await;
    await_three_voters(world).await;
    world.await_resets(&[4]).await;
}

pub(crate) async fn join(world: &mut World, node: u64, token: &str) {
    let command = format!(
        "passquorum join --token - --server {} --name node-{node} --cluster-address {} --site-address {}",
        world.site(1),
        world.cluster_address(node),
        world.site(node).trim_start_matches("https://"),
    );
    recreate(world, node, &fill(&command, &[]), token).await;
}

pub(crate) async fn rejoin(world: &mut World, node: u64, token: &str) {
    let command = "passquorum node rejoin --token - --server https://VOTER:8443";
    world.run(node, &fill(command, &[("https://VOTER:8443", world.site(1))]), token).await;
    world.cluster.restart(node).await.unwrap();
}

/// Empties a data directory, creates a node there, puts the settings back and starts it.
async fn recreate(world: &mut World, node: u64, args: &[&str], stdin: &str) {
    let file = world.data(node).join("node.toml");
    let settings = std::fs::read(&file).unwrap();
    std::fs::remove_dir_all(world.data(node)).unwrap();
    world.run(node, args, stdin).await;
    std::fs::write(file, settings).unwrap();
    world.cluster.restart(node).await.unwrap();
}

async fn await_three_voters(world: &World) {
    eventually("three nodes vote", || async {
        let status: Value = serde_json::from_str(&world.get(1, "/status").await?).unwrap();
        let voters = status["members"].as_array().unwrap().iter().filter(|member| member["role"] == "voter");
        require(voters.count() == 3, &status)
    })
    .await;
}

//! Wrong clocks and expired certificates.

use crate::epochs::{VOTERS, start};
use crate::harness::places::await_affected;
use crate::harness::{Rig, Row, World, eventually, require};
use crate::runbooks::join;
use passquorum_tests::wait;
use serde_json::Value;
use std::fs;
use std::process::Command;
use std::time::Duration;

const NODES: [u64; 4] = [1, 2, 3, 4];
/// The shortest life that a realm gives to certificates.
const HOUR_MS: i64 = 3_600_000;
/// How long the DMZ node's last certificate is valid by the true clock.
const REMAINING_MS: i64 = 40_000;

pub(crate) const ROWS: &[Row] = &[
    Row {
        name: "the clock of a voter is behind",
        rig: Rig::Demo,
        quick: false,
        code: "clock-skew",
        remedy: "NTP",
        ask: &[3, 1, 4],
        resets_work: true,
        cause: |w| Box::pin(set_clock_back(w)),
        fix: |w| Box::pin(correct_clock(w)),
    },
    Row {
        name: "the certificate of the DMZ node has expired",
        rig: Rig::Demo,
        quick: false,
        code: "node-certificate-expired",
        remedy: "node replace 4",
        ask: &[4, 1],
        resets_work: true,
        cause: |w| Box::pin(expire_dmz_certificate(w)),
        fix: |w| Box::pin(replace_dmz_node(w)),
    },
    Row {
        name: "the certificate for browsers has expired",
        rig: Rig::Demo,
        quick: false,
        code: "certificate-expired",
        remedy: "site.certificate",
        ask: &[3, 1],
        resets_work: true,
        cause: |w| Box::pin(expire_site_certificate(w)),
        fix: |w| {
            Box::pin(async move { fs::rename(w.dir.join("valid.crt"), w.dir.join("site.crt")).unwrap() })
        },
    },
];

/// Stops the nodes, and sets how far their clocks are ahead at the next start.
async fn shift_clocks(world: &mut World, nodes: &[u64], offset_ms: i64) {
    const SETTING: &str = "\n[drill]\nclock_offset_ms = ";
    for &node in nodes.iter().rev() {
        world.cluster.terminate(node).await.unwrap();
        let file = world.data(node).join("node.toml");
        let settings = fs::read_to_string(&file).unwrap();
        let others = settings.split(SETTING).next().unwrap();
        fs::write(file, format!("{others}{SETTING}{offset_ms}\n")).unwrap();
    }
}

async fn set_clock_back(world: &mut World) {
    shift_clocks(world, &[3], -45_000).await;
    world.cluster.launch(3).unwrap();
    await_affected(world, 1, "clock-skew", 3).await;
}

async fn correct_clock(world: &mut World) {
    shift_clocks(world, &[3], 0).await;
    start(world, &[3]).await;
}

/// TLS ignores a shifted clock. So the realm issues the certificate in the past, and it expires while its node is down.
async fn expire_dmz_certificate(world: &mut World) {
    set_certificate_life(world, HOUR_MS).await;
    shift_clocks(world, &NODES, REMAINING_MS - HOUR_MS).await;
    start(world, &NODES).await;
    renew_dmz_certificate(world).await;
    // With this entry the DMZ node also stores that the renewal is committed.
    set_certificate_life(world, 90 * 24 * HOUR_MS).await;
    shift_clocks(world, &NODES, 0).await;
    start(world, &VOTERS).await;
    await_affected(world, 1, "node-certificate-expired", 4).await;
    // TLS accepts a certificate throughout its last second, in which the node would renew it.
    wait::last(Duration::from_secs(1)).await;
    world.cluster.launch(4).unwrap();
}

async fn set_certificate_life(world: &World, life_ms: i64) {
    world.edit_config(|config| config["general"]["certificate_life"] = life_ms.into()).await;
}

async fn renew_dmz_certificate(world: &World) {
    let renewal: Value = serde_json::from_str(&world.run(4, &["node", "renew", "--json"], "").await).unwrap();
    eventually("the DMZ node has applied its renewal", || async {
        let status: Value =
            serde_json::from_str(&world.try_run(4, &["status", "--json"], "").await?).unwrap();
        require(status["certificates"]["4"] == renewal["ends_at"], &status["certificates"])
    })
    .await;
}

async fn replace_dmz_node(world: &mut World) {
    assert!(world.get(4, "/ready").await.is_err(), "the voters accept the expired certificate");
    world.cluster.kill9(4).await.unwrap();
    let token = world.run(1, &["node", "replace", "4"], "").await;
    join(world, 4, &token).await;
}

/// The suite's visitors verify no certificate, so their resets still work.
async fn expire_site_certificate(world: &mut World) {
    for line in [
        "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -days 90 \
         -keyout site.key -out valid.crt",
        "x509 -in valid.crt -signkey site.key -days 0 -out site.crt",
    ] {
        let output = Command::new("openssl").args(line.split(' ')).current_dir(&world.dir).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }
    let dir = world.dir.display();
    world.edit_settings(
        3,
        "[site]",
        &format!("[site]\ncertificate = '{dir}/site.crt'\nkey = '{dir}/site.key'"),
    );
    world.cluster.terminate(3).await.unwrap();
    start(world, &[3]).await;
    await_affected(world, 1, "certificate-expired", 3).await;
}

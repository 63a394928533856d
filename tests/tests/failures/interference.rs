//! What others do to a sound realm: a firewall, a node of an old epoch, and another owner of the mirror.

use crate::epochs::{await_mirror, edit_containers, recover, run_until_exit};
use crate::harness::places::await_affected;
use crate::harness::{BlockedCallers, Rig, Row, World};
use crate::runbooks::rejoin;

pub(crate) const ROWS: &[Row] = &[
    Row {
        name: "one follower cannot reach the leader",
        rig: Rig::Demo,
        quick: false,
        code: "leader-unreachable",
        remedy: "firewalls between that node",
        ask: &[3, 1],
        resets_work: true,
        cause: |w| Box::pin(block_follower(w)),
        fix: |w| Box::pin(w.block_inbound(1, false)),
    },
    Row {
        name: "an old voter calls the recovered realm",
        rig: Rig::Demo,
        quick: false,
        code: "old-cluster-running",
        remedy: "passquorum node rejoin",
        ask: &[1],
        resets_work: true,
        cause: |w| Box::pin(start_old_voter(w)),
        fix: |w| Box::pin(rejoin_old_voter(w)),
    },
    Row {
        name: "another program owns the mirror's container",
        rig: Rig::Demo,
        quick: false,
        code: "mirror-failing",
        remedy: "remove it or name another",
        ask: &[1, 2, 4],
        resets_work: true,
        cause: |w| Box::pin(occupy_container(w)),
        fix: |w| Box::pin(remove_container(w)),
    },
];

async fn block_follower(world: &mut World) {
    let pid = world.cluster.node(3).unwrap().pid;
    world.block_callers(1, BlockedCallers::Process(pid)).await;
    await_affected(world, 1, "leader-unreachable", 3).await;
}

async fn start_old_voter(world: &mut World) {
    recover(world, 1).await;
    run_until_exit(world, 2).await;
}

async fn rejoin_old_voter(world: &mut World) {
    let token = world.run(1, &["token", "create", "--role", "voter"], "").await;
    rejoin(world, 2, &token).await;
}

async fn occupy_container(world: &World) {
    await_mirror(world, 1).await;
    edit_containers(world, |containers| {
        containers.values_mut().next().unwrap()["fence"] = "another program".into();
    });
}

async fn remove_container(world: &World) {
    edit_containers(world, |containers| containers.clear());
    await_mirror(world, 1).await;
}

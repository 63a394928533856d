//! Drills that kill nodes and destroy disks, which would harm a real realm.

use super::cluster::DrillCluster;
use crate::cli::commands::CliError;
use tokio::time::Instant;

async fn begin(cluster: &mut DrillCluster) -> Result<(), CliError> {
    cluster.begin().await?;
    cluster.put_under_load().await
}

pub(super) async fn kill_leader(cluster: &mut DrillCluster) -> Result<(), CliError> {
    begin(cluster).await?;
    let leader = cluster.leader().await?;
    cluster.journal.note(format!("node {leader} is the leader; it is killed"));
    cluster.kill(leader).await;
    cluster.serves_again().await?;
    cluster.journal.note("a write is acknowledged again");
    cluster.start(leader).await?;
    cluster.journal.note(format!("node {leader} is started again and ready"));
    Ok(())
}

pub(super) async fn lose_quorum(cluster: &mut DrillCluster) -> Result<(), CliError> {
    begin(cluster).await?;
    let leader = cluster.leader().await?;
    let survivor = leader % cluster.size() + 1;
    let lost: Vec<u64> = (1..=cluster.size()).filter(|id| *id != survivor).collect();
    // Without the survivor, a majority may still acknowledge writes that have not reached it. Wait only for the
    // writes acknowledged so far.
    let now = Instant::now();
    for id in &lost {
        cluster.catches_up(survivor, *id).await?;
    }
    cluster.may_lose_from(now);
    cluster.journal.note(format!("all nodes except {survivor} are lost with their disks"));
    for id in &lost {
        cluster.kill(*id).await;
        cluster.destroy(*id)?;
    }
    cluster.kill(survivor).await;
    cluster.journal.note(format!("node {survivor} is stopped"));
    cluster.passquorum(survivor, &["recover", "--yes-i-accept-data-loss"]).await?;
    cluster.journal.note(format!("node {survivor} is recovered"));
    cluster.loses_nothing_from_now();
    cluster.start(survivor).await?;
    cluster.serves_again().await?;
    cluster.journal.note("a write is acknowledged again");
    for id in lost {
        cluster.join(id, survivor).await?;
    }
    cluster.all_vote(survivor).await?;
    cluster.journal.note(format!("{} new nodes have joined and vote", cluster.size() - 1));
    Ok(())
}

pub(super) async fn restore_backup(cluster: &mut DrillCluster) -> Result<(), CliError> {
    begin(cluster).await?;
    let (file, passphrase) = cluster.backup_files()?;
    cluster.may_lose_from(Instant::now());
    cluster.passquorum(2, &["backup", &file, "--passphrase-file", &passphrase]).await?;
    cluster.journal.note("a backup is taken");
    cluster.more_load().await?;
    cluster.journal.note("every node is lost with its disk");
    for id in 1..=cluster.size() {
        cluster.kill(id).await;
        cluster.destroy(id)?;
    }
    cluster.restore(1, &file, &passphrase).await?;
    cluster.journal.note("the backup is restored to a new node");
    cluster.loses_nothing_from_now();
    cluster.start(1).await?;
    cluster.serves_again().await?;
    cluster.journal.note("a write is acknowledged again");
    for id in 2..=cluster.size() {
        cluster.join(id, 1).await?;
    }
    cluster.all_vote(1).await?;
    cluster.journal.note(format!("{} new nodes have joined and vote", cluster.size() - 1));
    Ok(())
}

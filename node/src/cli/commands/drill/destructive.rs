//! Drills that kill nodes and destroy disks, which would harm a real realm.

use super::cluster::DrillCluster;
use crate::cli::commands::CliError;
use tokio::time::Instant;

async fn start_with_load(cluster: &mut DrillCluster) -> Result<(), CliError> {
    cluster.start_all().await?;
    cluster.start_local_load().await
}

pub(super) async fn kill_leader(cluster: &mut DrillCluster) -> Result<(), CliError> {
    start_with_load(cluster).await?;
    let leader = cluster.wait_for_leader().await?;
    cluster.journal.log_event(format!("node {leader} is the leader; it is killed"));
    cluster.kill(leader).await;
    cluster.wait_until_writable().await?;
    cluster.journal.log_event("a write is acknowledged again");
    cluster.start_node(leader).await?;
    cluster.journal.log_event(format!("node {leader} is started again and ready"));
    Ok(())
}

pub(super) async fn lose_quorum(cluster: &mut DrillCluster) -> Result<(), CliError> {
    start_with_load(cluster).await?;
    let leader = cluster.wait_for_leader().await?;
    let survivor = leader % cluster.voter_count() + 1;
    let lost: Vec<u64> = (1..=cluster.voter_count()).filter(|id| *id != survivor).collect();
    // Without the survivor, a majority may still acknowledge writes that have not reached it. Wait only for the
    // writes acknowledged so far.
    let now = Instant::now();
    for id in &lost {
        cluster.wait_for_catch_up(survivor, *id).await?;
    }
    cluster.open_loss_window(now);
    cluster.journal.log_event(format!("all nodes except {survivor} are lost with their disks"));
    for id in &lost {
        cluster.kill(*id).await;
        cluster.delete_data(*id)?;
    }
    cluster.kill(survivor).await;
    cluster.journal.log_event(format!("node {survivor} is stopped"));
    cluster.run_cli(survivor, &["realm", "recover", "--yes-i-accept-data-loss"]).await?;
    cluster.journal.log_event(format!("node {survivor} is recovered"));
    cluster.close_loss_window();
    cluster.start_node(survivor).await?;
    cluster.wait_until_writable().await?;
    cluster.journal.log_event("a write is acknowledged again");
    for id in lost {
        cluster.join(id, survivor).await?;
    }
    cluster.wait_until_all_vote(survivor).await?;
    cluster.journal.log_event(format!("{} new nodes have joined and vote", cluster.voter_count() - 1));
    Ok(())
}

pub(super) async fn restore_backup(cluster: &mut DrillCluster) -> Result<(), CliError> {
    start_with_load(cluster).await?;
    let (file, passphrase) = cluster.prepare_backup_files()?;
    cluster.open_loss_window(Instant::now());
    cluster.run_cli(2, &["backup", &file, "--passphrase-file", &passphrase]).await?;
    cluster.journal.log_event("a backup is taken");
    cluster.wait_for_writes().await?;
    cluster.journal.log_event("every node is lost with its disk");
    for id in 1..=cluster.voter_count() {
        cluster.kill(id).await;
        cluster.delete_data(id)?;
    }
    cluster.restore(1, &file, &passphrase).await?;
    cluster.journal.log_event("the backup is restored to a new node");
    cluster.close_loss_window();
    cluster.start_node(1).await?;
    cluster.wait_until_writable().await?;
    cluster.journal.log_event("a write is acknowledged again");
    for id in 2..=cluster.voter_count() {
        cluster.join(id, 1).await?;
    }
    cluster.wait_until_all_vote(1).await?;
    cluster.journal.log_event(format!("{} new nodes have joined and vote", cluster.voter_count() - 1));
    Ok(())
}

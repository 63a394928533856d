//! The grammar of `realm drill`.

use super::OutputArgs;
use clap::{Args, Subcommand, ValueEnum};

use passquorum_domain::types::time::Span;
use std::path::PathBuf;

/// `realm drill`.
#[derive(Debug, Clone, Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub struct DrillChoice {
    #[command(subcommand)]
    pub command: Option<DrillCommand>,
    #[command(flatten)]
    pub rehearsal: Option<DrillArgs>,
}

#[derive(Debug, Clone, Subcommand)]
pub enum DrillCommand {
    /// Probe your realm's sites each second while you stop a server, a load balancer or a site, and write a report.
    Watch(WatchArgs),
}

/// `realm drill watch`.
#[derive(Debug, Clone, Args)]
pub struct WatchArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// End after this time, such as 10m [default: at Ctrl-C, or after four hours]
    #[arg(long = "for", value_name = "SPAN")]
    pub duration: Option<Span>,
    /// The DMZ's load balancer, if the DMZ's URL leads to the internal nodes from this host.
    #[arg(long, value_name = "HOST[:PORT]")]
    pub dmz: Option<String>,
    /// What you will do, for the report's reader. May be repeated.
    #[arg(long, value_name = "TEXT")]
    pub note: Vec<String>,
    /// Also write the report to this file: the page if its name ends in .html, and otherwise JSON.
    #[arg(long, value_name = "FILE")]
    pub report: Option<PathBuf>,
}

/// A rehearsal, in which the drill itself causes the failure.
#[derive(Debug, Clone, Args)]
pub struct DrillArgs {
    /// What to rehearse.
    #[arg(value_enum)]
    pub drill: DrillName,
    /// The number of voters of the temporary cluster: 3 or 5.
    #[arg(long, default_value = "3", value_parser = parse_node_count, conflicts_with = "live")]
    pub nodes: u16,
    /// An empty or new directory for the cluster and the report; it is kept [default: a temporary directory, in which only the
    /// report stays]. With --live: the data directory of this host's node [default: /var/lib/passquorum]
    #[arg(long)]
    pub dir: Option<PathBuf>,
    /// Rehearse on the real realm of this host's node. Allowed for kill-leader, rotate-keys and restore-backup, which are safe
    /// there.
    #[arg(long)]
    pub live: bool,
    /// With --live: do not ask for confirmation.
    #[arg(long, requires = "live")]
    pub yes: bool,
    /// With --live: stop the drill and undo it when no write has succeeded for this long.
    #[arg(long, value_name = "SPAN", default_value = "5s", requires = "live")]
    pub abort_after: Span,
    /// For rolling-upgrade: the path of the earlier release's executable, with which the cluster starts.
    #[arg(long, value_name = "PROGRAM", conflicts_with = "live")]
    pub earlier: Option<PathBuf>,
    /// Also write the report to this file: the page if its name ends in .html, and otherwise JSON.
    #[arg(long, value_name = "FILE")]
    pub report: Option<PathBuf>,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
    /// Set when the drill starts itself again in a mount namespace of its own.
    #[arg(long, hide = true)]
    pub own_mounts: bool,
}

/// A drill.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum DrillName {
    /// Kill the leader. With --live, only transfer leadership to another node and back.
    KillLeader,
    /// Lose all nodes but one with their disks, recover the last one, and let new nodes join.
    LoseQuorum,
    /// Cut a DMZ node off from the voters, and reconnect it.
    PartitionDmz,
    /// Fill the leader's disk, and free it again.
    FullDisk,
    /// Lose all nodes with their disks, restore a backup, and let new nodes join. With --live, restore a backup beside the
    /// realm and compare the two.
    RestoreBackup,
    /// Renew every certificate and replace the realm's data key.
    RotateKeys,
    /// Restart each node in turn; with --earlier, each one starts again with the new release.
    RollingUpgrade,
    /// Lose all voters, recover a site learner, and let the old voters return and rejoin.
    LoseSite,
    /// Replace the realm's CA, and kill a node meanwhile.
    RotateCa,
}

impl DrillName {
    /// The name, as it is typed.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::KillLeader => "kill-leader",
            Self::LoseQuorum => "lose-quorum",
            Self::PartitionDmz => "partition-dmz",
            Self::FullDisk => "full-disk",
            Self::RestoreBackup => "restore-backup",
            Self::RotateKeys => "rotate-keys",
            Self::RollingUpgrade => "rolling-upgrade",
            Self::LoseSite => "lose-site",
            Self::RotateCa => "rotate-ca",
        }
    }
}

fn parse_node_count(text: &str) -> Result<u16, String> {
    match text {
        "3" => Ok(3),
        "5" => Ok(5),
        _ => Err("use 3 or 5".to_owned()),
    }
}

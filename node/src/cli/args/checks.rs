//! The grammar of `status` and `doctor`.

use super::{DataDirArgs, OutputArgs};
use clap::Args;

/// `status`.
#[derive(Debug, Clone, Args)]
pub struct StatusArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Also show log positions, the term, the feature level, storage engines and the names for load balancers.
    #[arg(long)]
    pub verbose: bool,
    /// Refresh every second until Ctrl-C; with --json, print one line each time.
    #[arg(long)]
    pub watch: bool,
    /// Return an exit code for monitoring plugins: OK, warning, critical or unknown.
    #[arg(long, conflicts_with = "watch")]
    pub check: bool,
    /// Say only whether this node is ready, as /ready does, and fail if it is not: a health check for containers.
    #[arg(long, conflicts_with_all = ["watch", "check"])]
    pub ready: bool,
}

/// `doctor`.
#[derive(Debug, Clone, Args)]
#[command(
    after_help = "Exit codes: 0 done. With --check: 0 nothing is wrong, 1 there is a WARNING, 2 there is an ERROR, 3 something is UNKNOWN."
)]
pub struct DoctorArgs {
    /// The error or finding code to explain, such as PQ-NO-QUORUM; without it, every error code is listed.
    #[arg(conflicts_with_all = ["explain", "check"])]
    pub code: Option<String>,
    /// The same as CODE.
    #[arg(long, value_name = "CODE")]
    pub explain: Option<String>,
    /// Check realm, clock, disk, certificates, directory, controllers, mail and backup from this host. Changes nothing and sends no email.
    #[arg(long, conflicts_with = "explain")]
    pub check: bool,
    /// Which node to check.
    #[command(flatten)]
    pub local: DataDirArgs,
    /// Print one line of JSON.
    #[arg(long)]
    pub json: bool,
}

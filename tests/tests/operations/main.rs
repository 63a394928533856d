//! Tests what is shipped to operators, as they use it: the systemd unit, the package, the load balancers, the
//! monitoring and the log. Each file under `ops/` is loaded unchanged. Settings for the test come from the environment
//! or from files beside it.

#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::panic,
    reason = "a test that cannot go on should stop loudly"
)]

mod balancer;
mod image;
mod keepalived;
mod monitoring;
mod notices;
mod package;
mod release;
mod service;
mod upgrade;

use passquorum_tests::ports;
use passquorum_tests::rig::cluster::Cluster;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::sync::Mutex;

/// The tests take turns, since the machine has two cores.
static TURN: Mutex<()> = Mutex::const_new(());

/// The deadline of every wait in these tests, long enough for a slow machine.
const LIMIT: Duration = Duration::from_secs(60);

fn shipped(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../ops").join(path)
}

/// A demonstration realm of three nodes below a folder.
async fn demo(folder: &Path) -> Cluster {
    Cluster::demo(folder, ports::block(103).unwrap()).await.unwrap()
}

/// The certificate of a demonstration realm's CA.
fn ca_file(folder: &Path) -> PathBuf {
    folder.join("demo/node-1/keys/authority.crt")
}

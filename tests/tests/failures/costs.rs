//! What the continuous checks cost a node and a domain controller.

use crate::harness::{Rig, World};
use passquorum_tests::rig::cluster::{Cluster, binary, previous_binary};
use passquorum_tests::rig::samba::{SERVICE_ACCOUNT, Samba};
use passquorum_tests::{ports, wait};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

const MINUTE: Duration = Duration::from_secs(60);
/// For the work that follows a start.
const WARM_UP: Duration = Duration::from_secs(10);
/// Linux counts 100 ticks a second, so this is 1% of a core.
const MAX_TICKS_PER_MINUTE: u32 = 60;

/// The controller sees one address for the three voters, so their binds are counted together.
pub(crate) async fn count_binds(dir: PathBuf) {
    let world = World::start(&dir, Rig::Samba).await;
    let domain = world.samba.as_ref().unwrap();
    wait::last(WARM_UP).await;
    let before = logged_binds(domain);
    wait::last(2 * MINUTE).await;
    let rate = (logged_binds(domain) - before) as f64 / 2.0 / 3.0;
    eprintln!("binds a minute for each node: {rate:.1}");
    assert!((1.0..=4.0).contains(&rate), "{rate:.1} binds a minute");
}

fn logged_binds(domain: &Samba) -> usize {
    let log = std::fs::read_to_string(domain.dir().join("log/log.samba")).unwrap();
    log.lines().filter(|line| line.contains("Auth: [LDAP") && line.contains(SERVICE_ACCOUNT)).count()
}

/// Compares the server's own log with and without a reset to rehearse.
pub(crate) async fn compare_rehearsals(dir: PathBuf) {
    std::fs::write(dir.join("ldap.stats"), "").unwrap();
    let world = World::start(&dir, Rig::OpenLdap).await;
    let log = dir.join("ldap/server.log");
    // Each node waits for its first probe.
    wait::last(MINUTE).await;
    let with = request_rates(&log).await;
    world
        .edit_config(|config| {
            let workflows = config["policies"][0]["workflows"].as_array_mut().unwrap();
            workflows.retain(|workflow| !workflow["kind"].to_string().to_lowercase().contains("forgot"));
        })
        .await;
    wait::last(WARM_UP).await;
    let without = request_rates(&log).await;
    let measured =
        format!("binds and searches a minute for each node: {with:.1?}; without rehearsals: {without:.1?}");
    eprintln!("{measured}");
    // One probe of each node may fall on either side of a period's end.
    assert!(without[0] > 0.0 && with[0] - without[0] < 0.6, "{measured}");
    assert!((10.0..=60.0).contains(&(with[1] - without[1])), "{measured}");
}

/// Binds and searches a minute for each of three voters.
async fn request_rates(log: &Path) -> [f64; 2] {
    let start = std::fs::read(log).unwrap().len();
    wait::last(2 * MINUTE).await;
    let bytes = std::fs::read(log).unwrap();
    let text = String::from_utf8_lossy(&bytes[start..]);
    [" method=128", " SRCH base="].map(|request| text.matches(request).count() as f64 / 2.0 / 3.0)
}

/// Realms of the previous release idle beside ours, and show what a node costs without the checks that were added since.
///
/// The leader of three is only reported: most of its difference lies in unoptimised openraft, of which the releases have different
/// versions. A sole voter runs a leader's checks without any round of Raft, so it is judged instead.
pub(crate) async fn compare_idle_time(dir: PathBuf) {
    let (old_three, new_three) = start_both_releases(&dir.join("three"), "3").await;
    let (old_one, new_one) = start_both_releases(&dir.join("one"), "1").await;
    wait::last(WARM_UP).await;
    let (old_three, new_three, old_one, new_one) = tokio::join!(
        ticks_in_a_minute(&old_three),
        ticks_in_a_minute(&new_three),
        ticks_in_a_minute(&old_one),
        ticks_in_a_minute(&new_one)
    );
    let measured = format!(
        "ticks of 10 ms in an idle minute: {new_three:?}, alone {new_one:?}; the release before: {old_three:?}, alone {old_one:?}"
    );
    eprintln!("{measured}");
    let judged = [(old_three[0], new_three[0]), (old_three[1], new_three[1]), (old_one[0], new_one[0])];
    assert!(judged.iter().all(|&(old, new)| new < old + MAX_TICKS_PER_MINUTE), "{measured}");
}

/// Starts a demo of the previous release, and one of this program.
async fn start_both_releases(dir: &Path, nodes: &str) -> (Cluster, Cluster) {
    let old_dir = dir.join("previous");
    std::fs::create_dir_all(&old_dir).unwrap();
    let flags = ["--nodes", nodes];
    let (program, port) = (previous_binary().unwrap(), ports::block(103).unwrap());
    let start_old = || Cluster::demo_with(Command::new(&program), &old_dir, port, &flags);
    let first = start_old().await.unwrap();
    // 0.3.0 sends a heartbeat every one and a half `heartbeat_ms`. With this value, both realms send equally many.
    for node in first.nodes() {
        let path = PathBuf::from(node.restart.last().unwrap()).join("node.toml");
        let settings = std::fs::read_to_string(&path).unwrap();
        assert!(settings.contains("heartbeat_ms = 150"), "{settings}");
        std::fs::write(path, settings.replace("heartbeat_ms = 150", "heartbeat_ms = 100")).unwrap();
    }
    first.stop_demo().await.unwrap();
    let old = start_old().await.unwrap();
    let new = Cluster::demo_with(Command::new(binary().unwrap()), dir, ports::block(103).unwrap(), &flags);
    (old, new.await.unwrap())
}

/// Sorted, so that the leader comes last.
async fn ticks_in_a_minute(cluster: &Cluster) -> Vec<u32> {
    let before: Vec<_> = cluster.nodes().map(|node| ticks(node.pid)).collect();
    wait::last(MINUTE).await;
    let mut used: Vec<_> =
        cluster.nodes().zip(before).map(|(node, before)| ticks(node.pid) - before).collect();
    used.sort_unstable();
    used
}

/// The sum of `utime` and `stime`.
fn ticks(pid: i32) -> u32 {
    let stat = std::fs::read_to_string(format!("/proc/{pid}/stat")).unwrap();
    let fields = stat.rsplit_once(')').unwrap().1.split_whitespace();
    fields.skip(11).take(2).map(|field| field.parse::<u32>().unwrap()).sum()
}

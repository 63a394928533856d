//! What the continuous checks cost a domain controller.

use crate::harness::{Rig, World};
use passquorum_tests::rig::samba::{SERVICE_ACCOUNT, Samba};
use passquorum_tests::wait;
use std::path::{Path, PathBuf};
use std::time::Duration;

const MINUTE: Duration = Duration::from_secs(60);
/// For the work that follows a start.
const WARM_UP: Duration = Duration::from_secs(10);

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
    // Rehearsals pause for up to four minutes after their first round.
    let with = request_rates(&log, 4).await;
    world
        .edit_config(|config| {
            let workflows = config["policies"][0]["workflows"].as_array_mut().unwrap();
            workflows.retain(|workflow| !workflow["kind"].to_string().to_lowercase().contains("forgot"));
        })
        .await;
    wait::last(WARM_UP).await;
    let without = request_rates(&log, 2).await;
    let measured = format!("a minute for each node: {with:.1?}; without rehearsals: {without:.1?}");
    eprintln!("{measured}");
    assert!(with.user_lookups > 0.0 && without.user_lookups <= 0.0, "{measured}");
    // One probe of each node may fall on either side of a period's end.
    assert!(without.binds > 0.0 && with.binds - without.binds < 0.6, "{measured}");
    assert!(with.searches <= 30.0, "{measured}");
}

/// Requests a minute for each of three voters.
#[derive(Debug)]
struct RequestRates {
    binds: f64,
    searches: f64,
    /// In an idle realm, only a rehearsal searches for a real user's name.
    user_lookups: f64,
}

async fn request_rates(log: &Path, minutes: u32) -> RequestRates {
    let start = std::fs::read(log).unwrap().len();
    wait::last(minutes * MINUTE).await;
    let bytes = std::fs::read(log).unwrap();
    let text = String::from_utf8_lossy(&bytes[start..]);
    let rate = |count: usize| count as f64 / f64::from(minutes) / 3.0;
    let names = text.split("filter=\"(&(uid=").skip(1);
    RequestRates {
        binds: rate(text.matches(" method=128").count()),
        searches: rate(text.matches(" SRCH base=").count()),
        user_lookups: rate(names.filter(|name| !name.starts_with("passquorum-probe")).count()),
    }
}

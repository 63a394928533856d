//! Reports to systemd with the protocol of `sd_notify(3)`: that the node serves, its status, that it stops, and, for
//! the watchdog, that it makes progress.
//!
//! The watchdog is notified only while Raft responds and the disk writes its pending data. A lost quorum does not
//! matter here, because restarting a node would not help. If systemd did not start the process, nothing is sent.

use crate::host::shutdown::ShutdownSignal;
use crate::telemetry::health::HealthChecker;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{Consensus as _, LogPositions};
use passquorum_raft::Cluster;
use sd_notify::NotifyState;
use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::sync::Arc;
use std::time::Duration;
use std::{env, io};

/// How often the node is checked if there is no watchdog.
const DEFAULT_CHECK_INTERVAL: Duration = Duration::from_secs(2);

#[async_methods]
pub(crate) trait LivenessProbe: Send {
    /// Whether the node makes progress, as far as this can be found out in the given time.
    async fn is_alive(&mut self, timeout: Duration) -> bool;
}

/// Tells systemd that the node serves. `false` if systemd did not start this process.
pub(crate) fn notify_ready() -> io::Result<bool> {
    send(&[NotifyState::Ready])?;
    Ok(env::var_os("NOTIFY_SOCKET").is_some())
}

pub(crate) fn notify(states: &[NotifyState<'_>]) {
    // The library waits while systemd's socket is full.
    if let Err(error) = tokio::task::block_in_place(|| send(states)) {
        tracing::warn!(%error, "cannot report the node's status to systemd");
    }
}

fn send(states: &[NotifyState<'_>]) -> io::Result<()> {
    let address = env::var("NOTIFY_SOCKET").unwrap_or_default();
    let Some(name) = address.strip_prefix('@') else { return sd_notify::notify(states) };
    // The library knows no abstract sockets.
    let lines: Vec<_> = states.iter().map(ToString::to_string).collect();
    UnixDatagram::unbound()?
        .send_to_addr(lines.join("\n").as_bytes(), &SocketAddr::from_abstract_name(name)?)
        .map(drop)
}

/// Reports the node's status to systemd until the node stops.
pub(crate) async fn run_notifier(
    notify: impl Fn(&[NotifyState<'_>]),
    watchdog: Option<Duration>,
    health: Arc<HealthChecker>,
    mut probe: impl LivenessProbe,
    mut stop: ShutdownSignal,
) {
    // Three checks fit into the watchdog's time, so that a late one does no harm.
    let interval =
        watchdog.map_or(DEFAULT_CHECK_INTERVAL, |watchdog| watchdog / 3).min(DEFAULT_CHECK_INTERVAL);

    let mut last_status = String::new();
    loop {
        let current = health.readiness().to_string();
        if current != last_status {
            notify(&[NotifyState::Status(&current)]);
            last_status = current;
        }
        if watchdog.is_some() {
            if probe.is_alive(interval).await {
                notify(&[NotifyState::Watchdog]);
            } else {
                tracing::error!(
                    "the node makes no progress; it does not notify systemd's watchdog, which will restart it"
                );
            }
        }
        tokio::select! {
            () = tokio::time::sleep(interval) => {}
            () = stop.stopped() => break,
        }
    }
    notify(&[NotifyState::Stopping, NotifyState::Status("the node is stopping")]);
}

/// Checks Raft and the disk.
pub(crate) struct ProgressProbe {
    cluster: Arc<Cluster>,
    last_positions: LogPositions,
    /// In how many checks in a row the disk has written nothing.
    stalled_checks: u32,
}

/// The disk may pause for this many checks.
const MAX_STALLED_CHECKS: u32 = 5;

impl ProgressProbe {
    pub(crate) fn new(cluster: Arc<Cluster>) -> Self {
        Self { cluster, last_positions: LogPositions::default(), stalled_checks: 0 }
    }
}

/// In how many checks in a row, including this one, the disk has written nothing although data is waiting.
fn count_stalled_checks(count: u32, previous: LogPositions, current: LogPositions) -> u32 {
    let is_stalled = current.durable < current.last && current.durable == previous.durable;
    if is_stalled { count.saturating_add(1) } else { 0 }
}

#[async_methods]
impl LivenessProbe for ProgressProbe {
    async fn is_alive(&mut self, timeout: Duration) -> bool {
        let current = self.cluster.status().log;
        self.stalled_checks = count_stalled_checks(self.stalled_checks, self.last_positions, current);
        self.last_positions = current;
        self.stalled_checks <= MAX_STALLED_CHECKS && self.cluster.is_responsive(timeout).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::{SystemClock, SystemEntropy};
    use crate::host::fake_consensus::FakeConsensus;
    use crate::host::shutdown;
    use crate::keys::keyring::Keyring;
    use passquorum_ad_sync::mirror::MirrorStatus;
    use passquorum_domain::rate_limit::RefusalCounters;
    use passquorum_domain::state::instance::NodeRole;
    use tokio::sync::watch;

    struct Given(bool);

    #[async_methods]
    impl LivenessProbe for Given {
        async fn is_alive(&mut self, _: Duration) -> bool {
            self.0
        }
    }

    fn health() -> Arc<HealthChecker> {
        let (_, mirrored) = watch::channel(MirrorStatus::Waiting);
        let keyring = Arc::new(Keyring::empty(Arc::new(SystemEntropy)));
        let refusals = RefusalCounters::new(Arc::new(SystemClock));
        let alone = Arc::new(FakeConsensus::default());
        let tls = crate::keys::site_tls::tests::any();
        Arc::new(HealthChecker::new(
            alone,
            keyring,
            NodeRole::Voter,
            [mirrored.clone(), mirrored],
            refusals,
            tls,
        ))
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_node_that_makes_progress_feeds_the_watchdog() {
        for (is_alive, feeds) in [(true, 3), (false, 0)] {
            let (sender, heard) = std::sync::mpsc::channel();
            let notify = move |states: &[NotifyState<'_>]| {
                states.iter().for_each(|state| sender.send(state.to_string()).unwrap())
            };
            let (stopper, stop) = shutdown::channel();
            let notifier = tokio::spawn(run_notifier(
                notify,
                Some(Duration::from_secs(30)),
                health(),
                Given(is_alive),
                stop,
            ));
            tokio::time::sleep(Duration::from_secs(5)).await;
            stopper.stop();
            notifier.await.unwrap();
            let expected = [
                vec![
                    "STATUS=not ready: the node is not a member of the realm; the realm key has not arrived",
                ],
                vec!["WATCHDOG=1"; feeds],
                vec!["STOPPING=1", "STATUS=the node is stopping"],
            ];
            assert_eq!(Vec::from_iter(heard), expected.concat());
        }
    }

    #[test]
    fn a_disk_that_takes_nothing_of_what_waits_is_no_progress() {
        let at = |last, durable| LogPositions { last, durable, ..LogPositions::default() };
        let mut previous = (0_u32, LogPositions::default());
        let mut moves = |current: LogPositions| {
            previous.0 = count_stalled_checks(previous.0, previous.1, current);
            previous.1 = current;
            previous.0 <= MAX_STALLED_CHECKS
        };
        assert!((0..20).all(|_| moves(at(5, 5))), "nothing waits");
        assert!((0..MAX_STALLED_CHECKS).all(|_| moves(at(6, 5))), "it may pause");
        assert!(!moves(at(7, 5)) || !moves(at(7, 5)), "not for ever");
        assert!(moves(at(9, 6)), "and goes on");
    }
}

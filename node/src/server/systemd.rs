//! Reports to systemd with the protocol of `sd_notify(3)`: that the node serves, its status, that it stops, and, for
//! the watchdog, that it makes progress.
//!
//! The watchdog is notified only while Raft responds and the disk writes its pending data. A lost quorum does not
//! matter here, because restarting a node would not help. If systemd did not start the process, nothing is sent.

use crate::host::shutdown::ShutdownSignal;
use crate::telemetry::health::HealthChecker;
use async_trait::async_trait;
use passquorum_domain::ports::{Consensus as _, LogPositions};
use passquorum_raft::Cluster;
use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::sync::Arc;
use std::time::Duration;
use std::{env, io};

/// How often the node is checked if there is no watchdog.
const DEFAULT_CHECK_INTERVAL: Duration = Duration::from_secs(2);

/// The connection to the systemd that started this process.
pub(crate) struct SystemdNotifier {
    socket: UnixDatagram,
    /// systemd ends the process when it receives no notification for this long.
    watchdog: Option<Duration>,
}

#[async_trait]
pub(crate) trait LivenessProbe: Send {
    /// Whether the node makes progress, as far as this can be found out in the given time.
    async fn is_alive(&mut self, timeout: Duration) -> bool;
}

impl SystemdNotifier {
    /// The systemd that started this process, or `None`.
    pub(crate) fn from_env() -> io::Result<Option<Self>> {
        let Some(address) = env::var_os("NOTIFY_SOCKET").and_then(|address| address.into_string().ok())
        else {
            return Ok(None);
        };
        let number = |name: &str| env::var(name).ok().and_then(|text| text.parse::<u64>().ok());
        let is_our_pid = number("WATCHDOG_PID").is_none_or(|pid| pid == u64::from(std::process::id()));
        let watchdog = number("WATCHDOG_USEC").filter(|_| is_our_pid).map(Duration::from_micros);
        Self::connect(&address, watchdog).map(Some)
    }

    /// The address is a path, or a name after `@` in the abstract namespace.
    fn connect(address: &str, watchdog: Option<Duration>) -> io::Result<Self> {
        let socket = UnixDatagram::unbound()?;
        socket.set_nonblocking(true)?;
        match address.strip_prefix('@') {
            Some(name) => socket.connect_addr(&SocketAddr::from_abstract_name(name)?)?,
            None => socket.connect(address)?,
        }
        Ok(Self { socket, watchdog })
    }

    fn notify(&self, message: &str) {
        if let Err(error) = self.socket.send(message.as_bytes()) {
            tracing::warn!(%error, "cannot report the node's status to systemd");
        }
    }
}

/// Reports the node's status to systemd until the node stops.
pub(crate) async fn run_notifier(
    notifier: SystemdNotifier,
    health: Arc<HealthChecker>,
    mut probe: impl LivenessProbe,
    mut stop: ShutdownSignal,
) {
    // Three checks fit into the watchdog's time, so that a late one does no harm.
    let interval =
        notifier.watchdog.map_or(DEFAULT_CHECK_INTERVAL, |watchdog| watchdog / 3).min(DEFAULT_CHECK_INTERVAL);
    notifier.notify("READY=1");
    let mut last_status = String::new();
    loop {
        let current = health.readiness().to_string();
        if current != last_status {
            notifier.notify(&format!("STATUS={current}"));
            last_status = current;
        }
        if notifier.watchdog.is_some() {
            if probe.is_alive(interval).await {
                notifier.notify("WATCHDOG=1");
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
    notifier.notify("STOPPING=1\nSTATUS=the node is stopping");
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

#[async_trait]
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
    use std::sync::atomic::{AtomicBool, Ordering};
    use tokio::sync::watch;

    struct Given(Arc<AtomicBool>);

    #[async_trait]
    impl LivenessProbe for Given {
        async fn is_alive(&mut self, _: Duration) -> bool {
            self.0.load(Ordering::SeqCst)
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

    async fn next(socket: &tokio::net::UnixDatagram) -> String {
        let mut buffer = [0; 512];
        let received = socket.recv(&mut buffer);
        let length = tokio::time::timeout(Duration::from_secs(60), received).await.unwrap().unwrap();
        String::from_utf8(buffer[..length].to_vec()).unwrap()
    }

    #[tokio::test]
    async fn systemd_hears_that_the_node_serves_how_it_is_that_it_lives_and_that_it_stops() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("notify");
        let socket = tokio::net::UnixDatagram::bind(&path).unwrap();
        let notifier =
            SystemdNotifier::connect(path.to_str().unwrap(), Some(Duration::from_millis(30))).unwrap();
        let (stopper, stop) = shutdown::channel();
        let alive = Arc::new(AtomicBool::new(true));
        let notifier = tokio::spawn(run_notifier(notifier, health(), Given(Arc::clone(&alive)), stop));
        assert_eq!(next(&socket).await, "READY=1");
        assert_eq!(
            next(&socket).await,
            "STATUS=not ready: the node is not a member of the realm; the realm key has not arrived"
        );
        for _ in 0..3 {
            assert_eq!(next(&socket).await, "WATCHDOG=1");
        }
        alive.store(false, Ordering::SeqCst);
        stopper.stop();
        notifier.await.unwrap();
        let mut last = next(&socket).await;
        while last == "WATCHDOG=1" {
            last = next(&socket).await;
        }
        assert_eq!(last, "STOPPING=1\nSTATUS=the node is stopping");
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_that_makes_no_progress_does_not_feed_the_watchdog() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("notify");
        let socket = UnixDatagram::bind(&path).unwrap();
        socket.set_nonblocking(true).unwrap();
        let notifier =
            SystemdNotifier::connect(path.to_str().unwrap(), Some(Duration::from_secs(30))).unwrap();
        let (stopper, stop) = shutdown::channel();
        let notifier = tokio::spawn(run_notifier(notifier, health(), Given(Arc::default()), stop));
        tokio::time::sleep(Duration::from_secs(120)).await;
        stopper.stop();
        notifier.await.unwrap();
        let mut buffer = [0; 512];
        while let Ok(length) = socket.recv(&mut buffer) {
            assert_ne!(&buffer[..length], b"WATCHDOG=1");
        }
    }

    #[test]
    fn a_name_in_the_abstract_namespace_is_reached_too() {
        let name = format!("passquorum-test-{}", std::process::id());
        let socket = UnixDatagram::bind_addr(&SocketAddr::from_abstract_name(&name).unwrap()).unwrap();
        SystemdNotifier::connect(&format!("@{name}"), None).unwrap().notify("READY=1");
        let mut buffer = [0; 16];
        let length = socket.recv(&mut buffer).unwrap();
        assert_eq!(&buffer[..length], b"READY=1");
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

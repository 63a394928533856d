//! Keeps checking that this node can use each directory, and puts the result on the board.
//!
//! The key holders take turns by the wall clock, so that one node's refused bind reaches the next before it binds.

use crate::host::data_dir::DataDir;
use crate::host::env::SystemClock;
use crate::host::saved_value::SavedValue;
use crate::realm::bind_pause::SavedPauses;
use crate::realm::directories::{RealmDirectories, board_source};
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::ports::directory_probe::DirectoryProbe;
use passquorum_domain::types::finding::{Finding, Severity};
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::{ConnectionId, NodeId};
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

const TICK: Duration = Duration::from_millis(500);
const PERIOD: Span = Span::seconds(30);
const EMBEDDED_PERIOD: Span = Span::seconds(2);
/// A failure becomes a finding if a second probe fails this much later.
const CONFIRMATION_DELAY: Span = Span::seconds(3);
/// After a start, the other nodes' reports of a refusal need this long to arrive.
const START_DELAY: Span = Span::seconds(3);
/// Reading the lockout window searches all password policies.
const LOCKOUT_REFRESH: Span = Span::minutes(10);

pub(crate) struct DirectoryProber {
    directories: Arc<RealmDirectories>,
    /// A probe compares the host's clock, which a drill leaves alone.
    drill_offset_ms: i64,
    saved: SavedValue<SavedPauses>,
    watched: BTreeMap<ConnectionId, WatchedConnection>,
}

struct WatchedConnection {
    connection: DomainConnection,
    /// The next probe comes in this node's first slot after this time.
    idle_since: Timestamp,
    is_probing: bool,
    lockout_read: Timestamp,
    works: Option<bool>,
    /// What the last probe found.
    suspected: Vec<Finding>,
    /// Those of them whose subject the probe before had found too.
    confirmed: Vec<Finding>,
    needs_confirmation: bool,
}

impl WatchedConnection {
    fn new(connection: DomainConnection, now: Timestamp) -> Self {
        Self {
            idle_since: if connection.ldaps().is_some() { now.plus(START_DELAY) } else { Timestamp(0) },
            connection,
            is_probing: false,
            lockout_read: Timestamp(0),
            works: None,
            suspected: Vec::new(),
            confirmed: Vec::new(),
            needs_confirmation: false,
        }
    }

    fn needs_lockout(&self, now: Timestamp) -> bool {
        now.since(self.lockout_read) >= LOCKOUT_REFRESH
    }

    fn record(&mut self, probe: &DirectoryProbe, refusals: Vec<Finding>, now: Timestamp) {
        self.is_probing = false;
        self.idle_since = now;
        let mut found = probe.findings(&self.connection.alias);
        found.extend(refusals);
        found.extend(probe.clock_finding(&self.connection.alias));
        let works = (probe.works() || !found.is_empty()).then_some(probe.works());
        let is_unchanged = works == self.works;
        let is_repeated = |finding: &&Finding| {
            is_unchanged && self.suspected.iter().any(|before| before.subject == finding.subject)
        };
        self.confirmed = found.iter().filter(is_repeated).cloned().collect();
        self.needs_confirmation = works == Some(false) && !is_unchanged;
        self.suspected = found;
        self.works = works;
        if !probe.works() {
            self.lockout_read = Timestamp(0);
        }
    }
}

impl DirectoryProber {
    /// Restores the pauses at once, before anything binds.
    pub(crate) fn new(directories: Arc<RealmDirectories>, data: &DataDir, drill_offset_ms: i64) -> Self {
        let saved = SavedValue::load(data, "bind-pause.json");
        directories.pauses.restore(saved.get());
        Self { directories, drill_offset_ms, saved, watched: BTreeMap::new() }
    }

    pub(crate) async fn run(mut self) {
        let drill_offset_ms = self.drill_offset_ms;
        let mut running = FuturesUnordered::new();
        loop {
            let connections =
                self.directories.consensus.local_state().config().map(|config| config.connections.clone());
            if let Some(connections) = connections {
                let now = SystemClock.now();
                self.follow(&connections, now);
                for (connection, with_lockout) in self.take_due(&connections, now) {
                    let directories = Arc::clone(&self.directories);
                    running.push(async move {
                        let mut probe = directories.probe(&connection, with_lockout).await;
                        probe.clock_ahead_ms =
                            probe.clock_ahead_ms.map(|ms| ms.saturating_add(drill_offset_ms));
                        (connection, probe)
                    });
                }
                for watched in self.watched.values() {
                    self.publish(watched);
                }
                self.saved.save(self.directories.pauses.save(&connections)).await;
            }
            tokio::select! {
                Some((connection, probe)) = running.next() => self.record(&connection, &probe),
                () = tokio::time::sleep(TICK) => {}
            }
        }
    }

    fn record(&mut self, connection: &DomainConnection, probe: &DirectoryProbe) {
        if let Some(watched) = self.watched.get_mut(&connection.id)
            && watched.connection == *connection
        {
            let refusals = self.directories.pauses.of(connection).skipped_refusals(probe);
            watched.record(probe, refusals, SystemClock.now());
            // Until the next probe, requests report what they find.
            self.directories.consensus.board().set_reach(connection.id, watched.works);
        }
    }

    fn follow(&mut self, connections: &[DomainConnection], now: Timestamp) {
        let board = self.directories.consensus.board();
        self.watched.retain(|id, watched| {
            if connections.iter().all(|connection| connection.id != *id) {
                board.set(&board_source(*id), Vec::new());
                board.set_expiries(&board_source(*id), Vec::new());
            }
            let is_unchanged = connections.contains(&watched.connection);
            if !is_unchanged {
                board.set_reach(*id, None);
            }
            is_unchanged
        });
        for connection in connections {
            self.watched
                .entry(connection.id)
                .or_insert_with(|| WatchedConnection::new(connection.clone(), now));
        }
    }

    fn key_holders(&self) -> Vec<NodeId> {
        let state = self.directories.consensus.local_state();
        state
            .instances()
            .filter(|node| !node.is_removed() && node.role.holds_keys())
            .map(|node| node.id)
            .collect()
    }

    /// The connections to probe now, each with whether to read its lockout window.
    fn take_due(
        &mut self,
        connections: &[DomainConnection],
        now: Timestamp,
    ) -> Vec<(DomainConnection, bool)> {
        let holders = self.key_holders();
        let node = self.directories.consensus.node_id();
        let rank = holders.iter().filter(|other| **other < node).count();
        let mut due = Vec::new();
        for watched in self.watched.values_mut().filter(|watched| !watched.is_probing) {
            let connection = &watched.connection;
            if self.directories.pauses.of(connection).cause().is_some() {
                *watched = WatchedConnection::new(connection.clone(), now);
                continue;
            }
            // The clock may have been set back.
            watched.idle_since = watched.idle_since.min(now.plus(START_DELAY));
            let next = if watched.needs_confirmation {
                watched.idle_since.plus(CONFIRMATION_DELAY)
            } else {
                next_slot(watched.idle_since, period(connection, connections), rank, holders.len())
            };
            if now < next {
                continue;
            }
            if self.directories.lacks_key(connection) {
                watched.idle_since = now;
                continue;
            }
            let with_lockout = watched.needs_lockout(now);
            if with_lockout {
                watched.lockout_read = now;
            }
            watched.is_probing = true;
            due.push((connection.clone(), with_lockout));
        }
        due
    }

    fn publish(&self, watched: &WatchedConnection) {
        let consensus = &self.directories.consensus;
        let connection = &watched.connection;
        let refusal = self.directories.pauses.of(connection).last_refusal();
        if refusal.is_some() {
            consensus.board().set_reach(connection.id, Some(false));
        }
        let outage = refusal.or_else(|| self.outage(watched));
        // Users can still reset without a directory that only gets their passwords.
        let severity = if connection.has_users() { Severity::Bad } else { Severity::Warning };
        let causes = watched.confirmed.iter().map(|finding| {
            let cause = finding.clone().on(consensus.node_id());
            // Other nodes may reach a controller that accepts the account.
            if cause.code == FindingCode::BindRefused {
                cause.with_severity(Severity::Warning)
            } else {
                cause
            }
        });
        let findings = causes.chain(outage.map(|finding| finding.with_severity(severity))).collect();
        consensus.board().set(&board_source(connection.id), findings);
    }

    /// A ready node that has not probed yet may well reach the directory.
    fn outage(&self, watched: &WatchedConnection) -> Option<Finding> {
        let cause = watched.confirmed.first().filter(|_| watched.works == Some(false))?;
        let DomainConnection { id, alias, .. } = &watched.connection;
        let peers = self.directories.consensus.board().peers();
        let mut reports = self.key_holders().into_iter().filter_map(|node| peers.get(&node));
        if reports.any(|report| report.reach.get(id).copied().unwrap_or(report.ready)) {
            return None;
        }
        let what = format!("No node can use the directory {alias}.");
        Some(Finding::new(FindingCode::DirectoryDown, what, cause.remedy.clone()).about(alias.clone()))
    }
}

/// Longer where connections may share a controller, so that it gets at most four binds a minute.
fn period(connection: &DomainConnection, all: &[DomainConnection]) -> Span {
    let Some(own) = connection.ldaps() else { return EMBEDDED_PERIOD };
    let shares_controller = |other: &&DomainConnection| {
        other.ldaps().is_some_and(|ldaps| {
            connection.naming_root() == other.naming_root()
                || ldaps.servers.iter().any(|server| own.servers.contains(server))
        })
    };
    Span(PERIOD.0 * all.iter().filter(shares_controller).count().div_ceil(2).max(1) as u64)
}

fn next_slot(after: Timestamp, period: Span, rank: usize, nodes: usize) -> Timestamp {
    let offset = Span(period.0 * rank as u64 / nodes.max(1) as u64);
    let slot = Timestamp(after.0 - after.0 % period.0).plus(offset);
    if slot > after { slot } else { slot.plus(period) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::realm::bind_pause::tests::{connection, error};
    use passquorum_domain::ports::DirectoryErrorKind;

    #[test]
    fn nodes_probe_in_separate_slots() {
        let slots = [0, 1, 2].map(|rank| next_slot(Timestamp(70_000), PERIOD, rank, 3).0);
        assert_eq!(slots, [90_000, 100_000, 80_000]);
    }

    #[test]
    fn a_shared_controller_gets_at_most_four_binds_a_minute() {
        for count in 1..8 {
            let all: Vec<_> = (0..count).map(connection).collect();
            assert!(u64::from(count) * 60_000 <= 4 * period(&all[0], &all).0);
        }
    }

    #[test]
    fn a_finding_needs_two_failures_in_a_row() {
        let mut watched = WatchedConnection::new(connection(1), Timestamp(0));
        for (works, findings) in [(false, 0), (true, 0), (false, 0), (false, 1), (true, 0)] {
            let result = if works { Ok(()) } else { Err(error(DirectoryErrorKind::Unreachable)) };
            watched.record(&DirectoryProbe::from_check(result), Vec::new(), Timestamp(0));
            assert_eq!((watched.works, watched.confirmed.len()), (Some(works), findings));
        }
    }
}

//! The findings that one node holds in memory: those of its components, and the reports of the other nodes.
//!
//! The board is not replicated, so it works without a quorum. It reads no clock: [`FindingBoard::advance`] ages it.

mod outcomes;

use super::finding::{Finding, FindingCode, FindingKey, merge_findings};
use super::health_report::{
    BindObservation, Expiry, HealthMessage, HealthReport, RelayedReport, UserSuccess,
};
use super::ids::{ConnectionId, NodeId, PolicyId};
use super::outcome_streak::OutcomeStreak;
use super::time::Span;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::sync::{Mutex, MutexGuard, PoisonError};

const MAX_REPORT_AGE: Span = Span::seconds(15);
/// Ages are not exact, so a relayed report replaces only one that is older by more than this.
const AGE_TOLERANCE: Span = Span::seconds(2);
const MAX_BINDS: usize = 256;
const MAX_EVENTS: usize = 256;

/// What this node knows about the health of the realm.
#[derive(Debug, Default)]
pub struct FindingBoard(Mutex<BoardState>);

#[derive(Debug, Default)]
struct BoardState {
    is_ready: bool,
    has_balancer: bool,
    reaches_mail: Option<bool>,
    rehearsals: BTreeMap<PolicyId, Option<Span>>,
    findings: BTreeMap<String, Vec<Finding>>,
    derived: Vec<Finding>,
    diagnostics: BTreeMap<String, String>,
    events: BTreeMap<FindingKey, TimedFinding>,
    expiries: BTreeMap<String, Vec<Expiry>>,
    reach: BTreeMap<ConnectionId, bool>,
    unanswered: BTreeSet<NodeId>,
    /// Those of all nodes. They outlast reports, since a pause must hold after its node has stopped.
    binds: BTreeMap<[u8; 32], BindObservation>,
    /// Those of all nodes, by subject.
    streaks: BTreeMap<String, OutcomeStreak>,
    site_urls: BTreeMap<String, bool>,
    peers: BTreeMap<NodeId, PeerReport>,
    lacks_self_service: bool,
    successes: BTreeMap<UserSuccess, Span>,
    /// How long each finding has been listed with these words.
    finding_ages: BTreeMap<(FindingKey, String), Span>,
    has_changed: bool,
}

#[derive(Debug)]
struct TimedFinding {
    finding: Finding,
    time_left: Span,
}

#[derive(Debug)]
struct PeerReport {
    report: HealthReport,
    age: Span,
    is_relayed: bool,
}

impl FindingBoard {
    fn lock(&self) -> MutexGuard<'_, BoardState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Replaces this source's findings. An empty list clears them.
    pub fn set(&self, source: &str, findings: Vec<Finding>) {
        let mut state = self.lock();
        let previous = state.findings.remove(source).unwrap_or_default();
        state.has_changed |= previous != findings;
        if !findings.is_empty() {
            state.findings.insert(source.to_owned(), findings);
        }
    }

    #[must_use]
    pub fn has_findings(&self, source: &str) -> bool {
        self.lock().findings.contains_key(source)
    }

    /// Whether any node has reported this about `node`.
    #[must_use]
    pub fn is_reported(&self, code: FindingCode, node: NodeId) -> bool {
        self.lock().reported_findings().any(|finding| finding.code == code && finding.node == Some(node))
    }

    /// The nodes with a failed or full disk. Every other node counts as able to write, however slow it is.
    #[must_use]
    pub fn unwritable_nodes(&self) -> BTreeSet<NodeId> {
        let state = self.lock();
        let failures = state.reported_findings().filter(|finding| finding.stops_writes());
        failures.filter_map(|finding| finding.node).collect()
    }

    /// Whether this node, which is `own`, and a peer answer each other's calls.
    #[must_use]
    pub fn is_linked(&self, own: NodeId, peer: NodeId) -> bool {
        let state = self.lock();
        !state.unanswered.contains(&peer)
            && state.peers.get(&peer).is_none_or(|peer| !peer.report.unanswered.contains(&own))
    }

    /// Replaces the findings that each node derives for itself. They are listed, but not reported to other nodes.
    pub fn set_derived(&self, findings: Vec<Finding>) {
        self.lock().derived = findings;
    }

    /// Ends an event about a subject before its time.
    pub fn clear_event(&self, code: FindingCode, subject: &str) {
        self.lock().events.remove(&(code, None, subject.to_owned()));
    }

    /// Ends this event, unless another has taken its place.
    pub fn withdraw(&self, finding: &Finding) {
        self.lock().events.retain(|_, event| event.finding != *finding);
    }

    /// For events: the finding ends after `life`, unless it is raised again.
    pub fn raise_for(&self, finding: Finding, life: Span) {
        let mut state = self.lock();
        let is_new = state.events.insert(finding.key(), TimedFinding { finding, time_left: life }).is_none();
        state.has_changed |= is_new;
        if state.events.len() > MAX_EVENTS {
            let mildest =
                state.events.values().map(|event| &event.finding).max_by_key(|finding| finding.severity);
            if let Some(key) = mildest.map(Finding::key) {
                state.events.remove(&key);
            }
        }
    }

    /// Keeps a server's latest words about a kind of failure, for a finding that another component raises.
    pub fn set_diagnostic(&self, failure: String, diagnostic: String) {
        self.lock().diagnostics.insert(failure, diagnostic);
    }

    #[must_use]
    pub fn diagnostic(&self, failure: &str) -> String {
        self.lock().diagnostics.get(failure).cloned().unwrap_or_default()
    }

    /// Replaces this source's dates.
    pub fn set_expiries(&self, source: &str, expiries: Vec<Expiry>) {
        self.lock().expiries.insert(source.to_owned(), expiries);
    }

    /// Records whether this node can use a connection. `None` forgets the connection.
    pub fn set_reach(&self, connection: ConnectionId, works: Option<bool>) {
        let mut state = self.lock();
        let previous = match works {
            Some(works) => state.reach.insert(connection, works),
            None => state.reach.remove(&connection),
        };
        state.has_changed |= previous != works;
    }

    pub fn set_ready(&self, is_ready: bool) {
        let mut state = self.lock();
        let was_ready = mem::replace(&mut state.is_ready, is_ready);
        state.has_changed |= was_ready != is_ready;
    }

    pub fn set_has_balancer(&self, has_balancer: bool) {
        self.lock().has_balancer = has_balancer;
    }

    pub fn set_lacks_self_service(&self, is_lacking: bool) {
        self.lock().lacks_self_service = is_lacking;
    }

    pub fn set_reaches_mail(&self, reaches_mail: Option<bool>) {
        self.lock().reaches_mail = reaches_mail;
    }

    /// Replaces [`HealthReport::rehearsals`].
    pub fn set_rehearsals(&self, ages: BTreeMap<PolicyId, Option<Span>>) {
        self.lock().rehearsals = ages;
    }

    /// Records whether a node answered this node's call.
    pub fn set_answered(&self, node: NodeId, has_answered: bool) {
        let mut state = self.lock();
        if has_answered {
            state.unanswered.remove(&node);
        } else {
            state.unanswered.insert(node);
        }
    }

    /// Forgets a node that was removed.
    pub fn remove_peer(&self, node: NodeId) {
        let mut state = self.lock();
        state.peers.remove(&node);
        state.unanswered.remove(&node);
    }

    /// Has no effect if a newer bind with the credential is known.
    pub fn record_bind(&self, bind: BindObservation) {
        self.lock().record_bind(bind);
    }

    /// The newest bind of any node.
    #[must_use]
    pub fn last_bind(&self, credential: &[u8; 32]) -> Option<BindObservation> {
        self.lock().binds.get(credential).cloned()
    }

    pub fn set_site_urls(&self, site_urls: BTreeMap<String, bool>) {
        let mut state = self.lock();
        state.has_changed |= state.site_urls != site_urls;
        state.site_urls = site_urls;
    }

    /// This node's report.
    #[must_use]
    pub fn own(&self) -> HealthReport {
        let state = self.lock();
        HealthReport {
            ready: state.is_ready,
            findings: merge_findings(state.own_findings().cloned().collect()),
            expiries: state.expiries.values().flatten().cloned().collect(),
            reach: state.reach.clone(),
            unanswered: state.unanswered.clone(),
            binds: state.binds.values().cloned().collect(),
            streaks: state.streaks.clone(),
            site_urls: state.site_urls.clone(),
            rehearsals: state.rehearsals.clone(),
            has_balancer: state.has_balancer,
            reaches_mail: state.reaches_mail,
            lacks_self_service: state.lacks_self_service,
            successes: Vec::from_iter(state.successes.clone()),
        }
    }

    /// The fresh reports of the other nodes, without binds. A node that did not answer this one is not ready.
    #[must_use]
    pub fn peers(&self) -> BTreeMap<NodeId, HealthReport> {
        let state = self.lock();
        let reports = state.peers.iter().map(|(node, peer)| {
            let ready = peer.report.ready && !state.unanswered.contains(node);
            (*node, HealthReport { ready, ..peer.report.clone() })
        });
        reports.collect()
    }

    /// The findings of the whole realm, the worst first.
    #[must_use]
    pub fn list(&self) -> Vec<Finding> {
        let state = self.lock();
        let reported = state.peers.values().flat_map(|peer| &peer.report.findings);
        merge_findings(state.own_findings().chain(&state.derived).chain(reported).cloned().collect())
    }

    /// Lets time pass, which ends events and old reports.
    pub fn advance(&self, elapsed: Span) {
        let mut state = self.lock();
        for age in state.rehearsals.values_mut().flatten() {
            age.0 = age.0.saturating_add(elapsed.0);
        }
        state.age_outcomes(elapsed);
        state.events.retain(|_, event| {
            event.time_left = Span(event.time_left.0.saturating_sub(elapsed.0));
            event.time_left.0 > 0
        });
        state.peers.retain(|_, peer| {
            peer.age = Span(peer.age.0.saturating_add(elapsed.0));
            peer.age < MAX_REPORT_AGE
        });
    }

    /// Whether something has happened since the last call that the other nodes should learn at once.
    #[must_use]
    pub fn take_changed(&self) -> bool {
        mem::take(&mut self.lock().has_changed)
    }

    fn shared_report(&self) -> HealthReport {
        let mut report = self.own();
        report.expiries.retain(|expiry| !expiry.kind.is_replicated());
        report
    }

    /// What a voter sends to a node.
    #[must_use]
    pub fn request_for(&self, receiver: NodeId) -> HealthMessage {
        let relayed = self
            .lock()
            .peers
            .iter()
            .filter(|(node, peer)| **node != receiver && !peer.is_relayed)
            .map(|(node, peer)| RelayedReport { node: *node, age: peer.age, report: peer.report.clone() })
            .collect();
        HealthMessage::new(self.shared_report(), relayed)
    }

    /// What this node answers to a voter.
    #[must_use]
    pub fn response(&self) -> HealthMessage {
        HealthMessage::new(self.shared_report(), Vec::new())
    }

    /// Takes in a request or a response.
    pub fn receive(&self, sender: NodeId, message: HealthMessage) {
        let HealthMessage { mut report, relayed } = message;
        report.sanitize();
        self.merge_streaks(mem::take(&mut report.streaks));
        let mut state = self.lock();
        for bind in mem::take(&mut report.binds) {
            state.record_bind(bind);
        }
        state.peers.insert(sender, PeerReport { report, age: Span(0), is_relayed: false });
        for RelayedReport { node, age, report } in relayed {
            let is_newer = |held: &PeerReport| held.age.0.saturating_sub(age.0) > AGE_TOLERANCE.0;
            if age < MAX_REPORT_AGE && state.peers.get(&node).is_none_or(is_newer) {
                state.peers.insert(node, PeerReport { report, age, is_relayed: true });
            }
        }
    }
}

impl BoardState {
    fn own_findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings.values().flatten().chain(self.events.values().map(|event| &event.finding))
    }

    fn reported_findings(&self) -> impl Iterator<Item = &Finding> {
        self.own_findings().chain(self.peers.values().flat_map(|peer| &peer.report.findings))
    }

    fn record_bind(&mut self, bind: BindObservation) {
        let rank = |bind: &BindObservation| (bind.at, bind.is_refused(), bind.paused_until);
        let previous = self.binds.get(&bind.credential);
        if previous.is_some_and(|previous| rank(previous) >= rank(&bind)) {
            return;
        }
        let changes_pause = bind.is_refused() || previous.is_some_and(BindObservation::is_refused);
        self.has_changed |= changes_pause;
        self.binds.insert(bind.credential, bind);
        if self.binds.len() > MAX_BINDS {
            let oldest = self.binds.values().min_by_key(|bind| bind.relevant_until());
            if let Some(credential) = oldest.map(|bind| bind.credential) {
                self.binds.remove(&credential);
            }
        }
    }
}

#[cfg(test)]
mod tests;

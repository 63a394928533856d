//! Rehearses resets with real users of each policy, and puts the results on the board.
//!
//! Invariant: a rehearsal counts no attempt, sends nothing and changes nothing. No lock that a visitor causes makes it fail.

mod record;
mod sample;
mod trial;

use crate::app::App;
use futures::future::BoxFuture;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::projections::findings::{Finding, FindingCode, reset_policies};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::Span;
use record::PolicyRecord;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;
use trial::TrialOutcome;

const BOARD_SOURCE: &str = "rehearsal";
const INTERVAL: Duration = Duration::from_secs(10);
const RETRY_DELAY: Duration = Duration::from_secs(2);
/// A list is much work for a controller.
const LIST_RETRY_DELAY: Duration = Duration::from_secs(60);
const SLOW_TRIAL: Duration = Duration::from_secs(10);
const SLOW_FINDING_LIFE: Span = Span::minutes(10);

/// What one node remembers between rehearsals.
pub struct Rehearser {
    app: App,
    records: BTreeMap<PolicyId, PolicyRecord>,
}

impl Rehearser {
    #[must_use]
    pub fn new(app: App) -> Self {
        Self { app, records: BTreeMap::new() }
    }

    /// Tries one user of the policy that has waited longest, if any is due.
    pub fn rehearse_next(&mut self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let state = self.app.ports.consensus.local_state();
            if let Some(policy) = self.find_due(&state) {
                let record = self.records.entry(policy.id).or_default();
                let delay = rehearse(&self.app, &state, policy, record).await;
                record.due_at = Some(Instant::now() + delay);
            }
            self.publish(&state);
        })
    }

    /// A node that is not ready or lacks a directory leaves those users to other nodes, and has a finding that says why.
    fn served_policies<'s>(&self, state: &'s RealmState) -> Vec<&'s ManagementPolicy> {
        let own = self.app.ports.consensus.board().own();
        let Some(config) = state.config().filter(|_| own.ready) else { return Vec::new() };
        reset_policies(config)
            .filter(|policy| {
                policy
                    .scope
                    .iter()
                    .all(|scope| !scope.allows_any() || own.reach.get(&scope.connection) == Some(&true))
            })
            .collect()
    }

    fn find_due<'s>(&self, state: &'s RealmState) -> Option<&'s ManagementPolicy> {
        let mut policies = self.served_policies(state);
        // Nodes that start together begin with different policies.
        let first = (self.app.ports.consensus.node_id().0 as usize).checked_rem(policies.len())?;
        policies.rotate_left(first);
        let due_at = |id: PolicyId| self.records.get(&id).and_then(|record| record.due_at);
        policies
            .into_iter()
            .min_by_key(|policy| due_at(policy.id))
            .filter(|policy| due_at(policy.id) <= Some(Instant::now()))
    }

    fn publish(&mut self, state: &RealmState) {
        self.records.retain(|id, _| state.config().is_some_and(|config| config.policy(*id).is_some()));
        let consensus = &self.app.ports.consensus;
        let mut findings = Vec::new();
        let mut ages = BTreeMap::new();
        for policy in self.served_policies(state) {
            let Some(record) = self.records.get(&policy.id) else { continue };
            if let Some(finding) = record.finding(&policy.name) {
                findings.push(finding.on(consensus.node_id()));
            } else if record.has_result() {
                ages.insert(policy.id, record.age());
            }
        }
        if ages.values().any(Option::is_some)
            && !self.records.values().any(|record| record.sample.has_registered_user())
            && !has_registration(state)
        {
            let remedy = "Invite users to register (docs/daily-tasks.md).";
            findings.push(Finding::new(
                FindingCode::NobodyRegistered,
                "No user is known to have registered yet.",
                remedy,
            ));
        }
        consensus.board().set(BOARD_SOURCE, findings);
        consensus.board().set_rehearsals(ages);
    }
}

/// Returns the time until the policy is due again.
async fn rehearse(
    app: &App,
    state: &RealmState,
    policy: &ManagementPolicy,
    record: &mut PolicyRecord,
) -> Duration {
    let Some(config) = state.config() else { return INTERVAL };
    record.list_error = record.sample.refresh(&app.ports, state, policy).await.err();
    let Some(user) = record.next_user(state) else {
        record.forget_results();
        return if record.list_error.is_some() { LIST_RETRY_DELAY } else { INTERVAL };
    };
    let started = Instant::now();
    let outcome = trial::run(app, &user.user).await;
    let has_passed = matches!(outcome, TrialOutcome::Passed { .. });
    if has_passed && started.elapsed() >= SLOW_TRIAL {
        let consensus = &app.ports.consensus;
        let what = format!("A rehearsal of a reset took {} s.", started.elapsed().as_secs());
        let remedy = "Check the load of the domain controllers, and whether the network to them loses packets, large ones in particular (MTU).";
        let finding = Finding::new(FindingCode::RehearsalSlow, what, remedy).on(consensus.node_id());
        consensus.board().raise_for(finding, SLOW_FINDING_LIFE);
    }
    record.add(&user, outcome, config.revision.0);
    if has_passed { INTERVAL } else { RETRY_DELAY }
}

/// Answers are in the directory, so the state knows them only from the daily count and the audit.
pub fn has_registration(state: &RealmState) -> bool {
    state.all_credentials().next().is_some()
        || state
            .statistics()
            .is_some_and(|statistics| statistics.policies.iter().any(|policy| policy.registered > 0))
        || state
            .audit()
            .rev()
            .any(|record| matches!(record.event, AuditEvent::TicketOpened(_, TicketKind::WriteProfile)))
}

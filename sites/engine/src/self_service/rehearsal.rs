//! Rehearses resets with real users of each policy, and puts the results on the board. The leader also reads the rights on them.
//!
//! Invariant: a rehearsal counts no attempt, sends nothing and changes nothing. No lock that a visitor causes makes it fail.

mod loss_watcher;
mod record;
mod repeater;
mod rights;
mod sample;
mod trial;

use crate::app::App;
use crate::error::AppError;
use crate::survey::UserSurvey;
use crate::survey::losses::ANY_LISTING;
use crate::users::listing::Freshness;
use futures::future::BoxFuture;
pub use loss_watcher::LossWatcher;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::projections::findings::{Finding, FindingCode, reset_policies};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::ids::{ConnectionId, PolicyId, Revision};
use passquorum_domain::types::time::{Span, Timestamp};
use record::PolicyRecord;
pub use repeater::Repeater;
use sample::{Fitness, SampledUsers, UserSample};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;
use trial::TrialOutcome;

const BOARD_SOURCE: &str = "rehearsal";
const INTERVAL: Duration = Duration::from_secs(10);
const CONFIRM_DELAY: Duration = Duration::from_secs(2);
const FAILING_INTERVAL: Duration = Duration::from_secs(30);
const RIGHTS_INTERVAL: Duration = Duration::from_secs(120);
/// Lengthens that interval in a directory with very many OUs.
const RIGHTS_PAUSE_PER_USER: Duration = Duration::from_millis(200);
const LISTING_INTERVAL: Duration = Duration::from_secs(3600);
/// A list is much work for a controller.
const LIST_RETRY_DELAY: Duration = Duration::from_secs(60);
/// Every node takes samples, so a costly listing rests for long.
const RESTED_LISTING: Freshness = Freshness::Resting(2000);

const SLOW_TRIAL: Duration = Duration::from_secs(10);
const SLOW_FINDING_LIFE: Span = Span::minutes(10);

/// What one node remembers between rehearsals.
pub struct Rehearser {
    app: App,
    records: BTreeMap<PolicyId, PolicyRecord>,
    /// The policies that the present round has yet to try.
    round: BTreeSet<PolicyId>,
    revision: Option<Revision>,
    listed_at: Option<Instant>,
    rights: BTreeMap<ConnectionId, RightsRecord>,
    has_registered_user: bool,
}

#[derive(Default)]
struct RightsRecord {
    due_at: Option<Instant>,
    /// The latest refusal that a check has followed.
    refused_at: Option<Timestamp>,
    finding: Option<Finding>,
}

impl Rehearser {
    #[must_use]
    pub fn new(app: App) -> Self {
        let (records, round, rights) = Default::default();
        Self { app, records, round, rights, revision: None, listed_at: None, has_registered_user: false }
    }

    /// These run beside it, since a rehearsal may hang for long.
    #[must_use]
    pub fn companions(&self) -> (Repeater, LossWatcher) {
        (Repeater::new(self.app.clone()), LossWatcher::new(self.app.clone()))
    }

    /// Does what is due. A round through all policies follows a start, a new configuration and each change of a policy's result.
    /// Between rounds, a working policy is tried again only if the caller `has_budget`.
    pub fn run_due(&mut self, has_budget: bool) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let state = self.app.ports.consensus.local_state();
            let Some(config) = state.config() else { return };
            if self.revision.replace(config.revision) != Some(config.revision) {
                self.round = reset_policies(config).map(|policy| policy.id).collect();
                self.records.retain(|id, _| self.round.contains(id));
                self.rights.retain(|id, _| config.connection(*id).is_some());
                self.rights.values_mut().for_each(|rights| rights.due_at = None);
                self.listed_at = None;
            }
            let (policies, connections) = (self.due_policies(config, has_budget), self.due_rights(config));
            if !policies.is_empty() || !connections.is_empty() {
                let listed_at = self.listed_at;
                let sample = self.take_sample(config).await;
                let is_relisted = listed_at.is_none() || listed_at != self.listed_at;
                for connection in connections {
                    self.check_rights(config, connection, sample.as_ref().ok(), is_relisted).await;
                }
                for policy in policies {
                    self.rehearse(config, policy, &sample).await;
                }
            }
            self.publish(&state, config);
        })
    }

    /// A node that is not ready or lacks a directory leaves those users to other nodes, and has a finding that says why.
    fn usable_connections(&self) -> BTreeSet<ConnectionId> {
        let own = self.app.ports.consensus.board().own();
        own.reach.into_iter().filter(|(_, works)| *works && own.ready).map(|(id, _)| id).collect()
    }

    fn served_policies<'c>(&self, config: &'c RealmConfig) -> Vec<&'c ManagementPolicy> {
        let usable = self.usable_connections();
        let is_served = |policy: &&ManagementPolicy| {
            policy.scope.iter().all(|scope| !scope.allows_any() || usable.contains(&scope.connection))
        };
        reset_policies(config).filter(is_served).collect()
    }

    fn due_policies(&self, config: &RealmConfig, has_budget: bool) -> Vec<PolicyId> {
        let served: Vec<_> = self.served_policies(config).iter().map(|policy| policy.id).collect();
        let new = PolicyRecord::default();
        let records = served.iter().map(|id| (*id, self.records.get(id).unwrap_or(&new)));
        let is_urgent = |(id, record): &(PolicyId, &PolicyRecord)| match record.list_error {
            _ if self.round.contains(id) => true,
            Some(_) => record.idle_time() >= LIST_RETRY_DELAY,
            None => record.is_unsettled() && record.idle_time() >= CONFIRM_DELAY,
        };
        let urgent: Vec<_> = records.clone().filter(is_urgent).map(|(id, _)| id).collect();
        if !urgent.is_empty() {
            return urgent;
        }
        let next = |is_failing: bool, interval: Duration| {
            let alike = records
                .clone()
                .filter(|(_, record)| record.list_error.is_none() && record.is_failing() == is_failing);
            let idle_times = alike.map(|(id, record)| (record.idle_time(), id));
            idle_times.clone().max().filter(|_| idle_times.min().is_some_and(|(time, _)| time >= interval))
        };
        let due = [next(true, FAILING_INTERVAL), next(false, INTERVAL).filter(|_| has_budget)];
        due.into_iter().flatten().map(|(_, id)| id).collect()
    }

    /// A node that no longer leads keeps its finding until it is due, so that the next leader has time to find it.
    fn due_rights(&mut self, config: &RealmConfig) -> Vec<ConnectionId> {
        let consensus = &self.app.ports.consensus;
        let is_leader = consensus.status().leader == Some(consensus.node_id());
        let usable = self.usable_connections();
        let mut due = Vec::new();
        for connection in config.user_connections() {
            let rights = self.rights.entry(connection.id).or_default();
            let is_due = rights.due_at <= Some(Instant::now());
            if !is_leader || !usable.contains(&connection.id) {
                rights.finding.take_if(|_| is_due);
                continue;
            }
            let refused_at = consensus.board().refused_for_rights_at(&connection.alias);
            let is_refused = refused_at > rights.refused_at;
            if is_refused {
                // The user may be in a new OU.
                (rights.refused_at, self.listed_at) = (refused_at, None);
            }
            due.extend((is_due || is_refused).then_some(connection.id));
        }
        due
    }

    async fn take_sample(&mut self, config: &RealmConfig) -> Result<UserSample, AppError> {
        let freshness = if self.records.values().any(PolicyRecord::needs_new_listing) {
            Freshness::Fresh
        } else if self.listed_at.is_none_or(|at| at.elapsed() >= LISTING_INTERVAL) {
            self.listed_at = Some(Instant::now());
            RESTED_LISTING
        } else {
            ANY_LISTING
        };
        let (ports, usable) = (&self.app.ports, self.usable_connections());
        let mut survey = UserSurvey::read(ports, config, |id| usable.contains(&id), freshness).await;
        for (connection, error) in std::mem::take(&mut survey.left_out) {
            match crate::users::listing::last(ports, connection) {
                Some(listing) => survey.listings.push(listing),
                None if usable.contains(&connection.id) => return Err(error.into()),
                None => {}
            }
        }
        let sample = UserSample::take(ports, &survey).await?;
        let can_reset = |users: &SampledUsers| users.best().is_some_and(|best| best < Fitness::Unregistered);
        self.has_registered_user = sample.by_policy.values().any(can_reset);
        Ok(sample)
    }

    /// After an error the last result stays.
    async fn check_rights(
        &mut self,
        config: &RealmConfig,
        id: ConnectionId,
        sample: Option<&UserSample>,
        is_relisted: bool,
    ) {
        let ports = &self.app.ports;
        let record = self.rights.entry(id).or_default();
        record.due_at = Some(Instant::now() + LIST_RETRY_DELAY);
        let Some((connection, sample)) = config.connection(id).zip(sample) else { return };
        let Ok(result) = rights::check(ports, config, connection, sample).await else { return };
        // The users may have moved, and then the finding would blame their former OU.
        if result.finding.is_some() && record.finding.is_none() && !is_relisted {
            (record.due_at, self.listed_at) = (None, None);
            return;
        }
        let interval = if result.finding.is_some() { FAILING_INTERVAL } else { RIGHTS_INTERVAL };
        let pause = RIGHTS_PAUSE_PER_USER.saturating_mul(result.users_read.try_into().unwrap_or(u32::MAX));
        record.due_at = Some(Instant::now() + interval.max(pause));
        record.finding = result.finding;
    }

    async fn rehearse(
        &mut self,
        config: &RealmConfig,
        policy: PolicyId,
        sample: &Result<UserSample, AppError>,
    ) {
        self.round.remove(&policy);
        let record = self.records.entry(policy).or_default();
        let was_failing = record.is_failing();
        record.list_error = sample.as_ref().err().cloned();
        let Ok(sample) = sample else {
            record.tried_at = Some(Instant::now());
            return;
        };
        let nobody = SampledUsers::default();
        let with_too_few = sample.with_too_few.get(&policy).copied().unwrap_or(0);
        if let Some((subject, user)) =
            record.next_user(sample.by_policy.get(&policy).unwrap_or(&nobody), with_too_few)
        {
            let started = Instant::now();
            let outcome = trial::run(&self.app, &user).await;
            if matches!(outcome, TrialOutcome::Passed) && started.elapsed() >= SLOW_TRIAL {
                let consensus = &self.app.ports.consensus;
                let what = format!("A rehearsal of a reset took {} s.", started.elapsed().as_secs());
                let remedy = "Check the load of the domain controllers, and whether the network to them loses packets, large ones in particular (MTU).";
                let finding = Finding::new(FindingCode::RehearsalSlow, what, remedy).on(consensus.node_id());
                consensus.board().raise_for(finding, SLOW_FINDING_LIFE);
            }
            record.add(subject, outcome);
        }
        if record.is_failing() != was_failing {
            let is_alike =
                |id: &PolicyId| self.records.get(id).is_some_and(|other| other.is_failing() == was_failing);
            self.round.extend(reset_policies(config).map(|policy| policy.id).filter(is_alike));
        }
    }

    fn publish(&self, state: &RealmState, config: &RealmConfig) {
        let consensus = &self.app.ports.consensus;
        let board = consensus.board();
        let mut findings: Vec<_> = self.rights.values().filter_map(|rights| rights.finding.clone()).collect();
        let mut ages = BTreeMap::new();
        for policy in self.served_policies(config) {
            let Some(record) = self.records.get(&policy.id) else { continue };
            match record.finding(&policy.name) {
                Some(finding) => findings.push(finding.on(consensus.node_id())),
                None => ages.extend(record.result().map(|age| (policy.id, age))),
            }
        }
        if ages.values().any(Option::is_some) && !self.has_registered_user && !has_registration(state) {
            let remedy = "Invite users to register (docs/daily-tasks.md).";
            findings.push(Finding::new(
                FindingCode::NobodyRegistered,
                "No user is known to have registered yet.",
                remedy,
            ));
        }
        board.set(BOARD_SOURCE, findings);
        board.set_rehearsals(ages);
        for finding in self.rights.values().filter_map(|rights| rights.finding.as_ref()) {
            board.explain_refused_rights(&finding.subject, self.app.ports.now());
        }
    }
}

/// Answers are in the directory, so the state knows them only from the daily count and the recent events.
pub fn has_registration(state: &RealmState) -> bool {
    state.all_credentials().next().is_some()
        || state
            .statistics()
            .is_some_and(|statistics| statistics.policies.iter().any(|policy| policy.registered > 0))
        || !state.users_with_event(EventKind::AnswersWritten, state.totals().latest).is_empty()
}

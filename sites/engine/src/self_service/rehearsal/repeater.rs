//! Repeats what has failed for real users by a rehearsal with the same user, and later finds out whether it still fails.

use super::trial::{self, TrialOutcome};
use crate::app::App;
use crate::app::follow_ups::{FailedRequest, Requester};
use crate::error::AppError;
use crate::ports::listings::ListedAccount;
use crate::run::plan_steps;
use crate::users::{self, listing};
use crate::{activity, outcomes};
use futures::future::{BoxFuture, join_all};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::projections::findings::reset_policies;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::outcome_streak::{UserFailure, UserTag};
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

const CONCURRENT_REPEATS: usize = 4;
const RETRY_INTERVAL: Duration = Duration::from_secs(20);
/// A reset makes more requests than a rehearsal, so one pass may be luck.
const MIN_PASSES: usize = 3;

pub struct Repeater {
    app: App,
    /// By the subject of the streak.
    retried_at: BTreeMap<String, Instant>,
    /// Chooses the listed user who stands in for an unknown one.
    turn: usize,
}

impl Repeater {
    pub(super) fn new(app: App) -> Self {
        Self { app, retried_at: BTreeMap::new(), turn: 0 }
    }

    pub fn run_due(&mut self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let ports = self.app.ports.clone();
            let Some(config) = ports.local_config() else { return };
            let mut repeats = Vec::new();
            for request in
                std::iter::from_fn(|| self.app.follow_ups.failed.lock().pop_front()).take(CONCURRENT_REPEATS)
            {
                self.turn = self.turn.wrapping_add(1);
                repeats.extend(
                    find_user(&self.app, &config, &request.user, self.turn)
                        .map(|user| repeat(&self.app, request, user)),
                );
            }
            join_all(repeats).await;
            let streaks = ports.consensus.board().own().streaks.into_values();
            for failure in
                streaks.filter_map(|streak| streak.repeatable(ports.consensus.node_id(), ports.now()))
            {
                let subject = failure.finding.subject.clone();
                if self.retried_at.get(&subject).is_none_or(|at| at.elapsed() >= RETRY_INTERVAL) {
                    retry(&self.app, &config, failure).await;
                    self.retried_at.insert(subject, Instant::now());
                }
            }
        })
    }

    /// Lets the time of the streaks pass.
    pub fn judge_streaks(ports: &crate::ports::Ports) {
        let (config, now) = (ports.local_config(), ports.now());
        let has_step = |config: &RealmConfig, label: &str| {
            reset_policies(config).any(|policy| {
                let steps = |location| {
                    policy.workflow(WorkflowKind::ForgotPassword).map(|workflow| {
                        plan_steps(&config.expand_activities(policy, workflow, location, now))
                    })
                };
                [Location::Inside, Location::Outside]
                    .into_iter()
                    .filter_map(steps)
                    .flatten()
                    .any(|step| activity::label(&step) == label)
            })
        };
        let is_in_use = |subject: &str| {
            config.as_ref().is_none_or(|config| {
                [outcomes::LOOKUP, FindingBoard::ANY_STEP].contains(&subject)
                    || outcomes::is_service(config, subject)
                    || has_step(config, subject)
            })
        };
        ports.consensus.board().judge_streaks(now, is_in_use);
    }
}

fn find_listed(
    app: &App,
    config: &RealmConfig,
    mut is_meant: impl FnMut(&ListedAccount, &dyn Fn() -> UserRef) -> bool,
) -> Option<UserRef> {
    config.user_connections().filter_map(|connection| listing::last(&app.ports, connection)).find_map(
        |listing| {
            listing
                .accounts
                .iter()
                .find(|account| is_meant(account, &|| listing.user(account)))
                .map(|account| listing.user(account))
        },
    )
}

/// A name that no listed user has may be a stranger's, so the open accounts take turns in its place.
fn find_user(app: &App, config: &RealmConfig, requester: &Requester, turn: usize) -> Option<UserRef> {
    let name = match requester {
        Requester::Found(user) => return Some(user.clone()),
        Requester::Typed(
            LoginName::Account { account: name, .. }
            | LoginName::Address(name)
            | LoginName::Value { value: name, .. },
        ) => Some(name.to_lowercase()),
        Requester::Unknown => None,
    };
    let has_name = |account: &ListedAccount, name: &str| {
        ["sAMAccountName", "userPrincipalName", "mail"]
            .into_iter()
            .filter_map(|attribute| account.values.get(attribute))
            .any(|value| value.to_lowercase() == name)
    };
    name.and_then(|name| find_listed(app, config, |account, _| has_name(account, &name))).or_else(|| {
        let mut places = 0..;
        find_listed(app, config, |account, _| {
            !account.status.is_closed()
                && !account.is_protected
                && places.next() == Some(turn % CONCURRENT_REPEATS)
        })
    })
}

fn error_of(outcome: &TrialOutcome) -> Option<&AppError> {
    if let TrialOutcome::Faulted(error) | TrialOutcome::Blocked(error) = outcome { Some(error) } else { None }
}

async fn repeat(app: &App, FailedRequest { step, error, has_proof, .. }: FailedRequest, user: UserRef) {
    let (ports, outcome) = (&app.ports, trial::run(app, &user).await);
    let is_same = error_of(&outcome)
        .is_some_and(|own| own.code == error.code && (has_proof || own.message == error.message));
    if is_same && let Ok(subject) = users::subject(ports, &user) {
        let failure =
            UserFailure::new(subject, outcomes::step_finding(ports, step, Some(&user), &error), ports.now());
        ports.consensus.board().record_failed_step(
            UserFailure { reproduced_on: Some(ports.consensus.node_id()), ..failure },
            ports.now(),
        );
    }
}

async fn retry(app: &App, config: &RealmConfig, failure: UserFailure) {
    let ports = &app.ports;
    let has_tag = |user: UserRef| {
        users::subject(ports, &user).is_ok_and(|subject| UserTag::from(subject) == failure.user)
    };
    let Some(user) = find_listed(app, config, |_, user| has_tag(user())) else { return };
    let (mut passes, mut has_failed) = (0, false);
    while passes < MIN_PASSES {
        match trial::run(app, &user).await {
            TrialOutcome::Passed => passes += 1,
            outcome => {
                has_failed = error_of(&outcome).is_some();
                break;
            }
        }
    }
    // Meanwhile a user may have passed, or failed where the rehearsal does not.
    let (board, now) = (ports.consensus.board(), ports.now());
    let subject = &failure.finding.subject;
    match board
        .own()
        .streaks
        .get(subject)
        .and_then(|streak| streak.repeatable(ports.consensus.node_id(), now))
    {
        Some(_) if passes == MIN_PASSES => board.end_streak(subject, now),
        Some(failure) if has_failed => board.record_failure(failure, now),
        _ => {}
    }
}

//! Tells a broken policy from one user's own obstacle, and chooses whom to try next.

use super::sample::{Fitness, SampledUsers};
use super::trial::TrialOutcome;
use crate::error::AppError;
use crate::request_log::elapsed_ms;
use passquorum_domain::directory::UserRef;
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode, Severity};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::Instant;

/// Fewer rehearsals in a row may fail by chance.
const MIN_MISSES: usize = 5;
/// Fewer users may have reasons of their own.
const MIN_USERS: usize = 3;
const NOT_SERVED: &str = "their logon names match no policy, so they are treated as unknown users";
const LOST_METHODS: &str = "those who have registered have too few methods for it";
const REMEDY: &str = "Look one of these users up on the Admin site. Run passquorum directory check for missing rights, and passquorum config revisions for recent changes.";

#[derive(Default)]
pub(super) struct PolicyRecord {
    pub(super) list_error: Option<AppError>,
    pub(super) tried_at: Option<Instant>,
    has_lost_methods: bool,
    /// The place of the next user in the sample.
    turn: usize,
    /// Rehearsals in a row that did not pass.
    misses: usize,
    /// Those whom a fault has stopped. Only their own rehearsal shows its end.
    stopped: BTreeSet<KeyedHash>,
    is_retry: bool,
    /// The latest.
    failure: Option<TrialOutcome>,
    passed_at: Option<Instant>,
}

impl PolicyRecord {
    /// After a pass the next of the fittest users has their turn, and after a miss anybody.
    pub(super) fn next_user(
        &mut self,
        sample: &SampledUsers,
        with_too_few: usize,
    ) -> Option<(KeyedHash, UserRef)> {
        self.tried_at = Some(Instant::now());
        self.has_lost_methods = sample.best() == Some(Fitness::Unregistered) && with_too_few >= MIN_USERS;
        let users: Vec<_> =
            sample.users.iter().map(|((_, subject), sampled)| (*subject, sampled.user.clone())).collect();
        self.stopped.retain(|stopped| users.iter().any(|(subject, _)| subject == stopped));
        if users.is_empty() {
            (self.misses, self.failure, self.passed_at) = (MIN_MISSES, None, None);
            return None;
        }
        let stopped = self.stopped.iter().cycle().nth(self.turn);
        self.is_retry = stopped.is_some() && !self.is_retry && !self.is_unsettled();
        if self.is_retry {
            return users.into_iter().find(|(subject, _)| Some(subject) == stopped);
        }
        let fittest = sample.users.keys().filter(|(fitness, _)| Some(*fitness) == sample.best()).count();
        let place = self.turn % if self.misses == 0 { fittest } else { users.len() };
        self.turn = place + 1;
        users.into_iter().nth(place)
    }

    pub(super) fn add(&mut self, user: KeyedHash, outcome: TrialOutcome) {
        match outcome {
            TrialOutcome::Postponed => return,
            TrialOutcome::Passed => {
                if self.stopped.contains(&user) {
                    self.stopped.clear();
                }
                self.failure = self.failure.take().filter(|_| !self.stopped.is_empty());
                (self.misses, self.passed_at) = (0, Some(Instant::now()));
                return;
            }
            TrialOutcome::Faulted(_) => drop(self.stopped.insert(user)),
            _ => drop(self.stopped.remove(&user)),
        }
        self.misses = self.misses.saturating_add(usize::from(!self.is_retry));
        // Privileged accounts are skipped where others are refused, so they do not disprove a refusal.
        if !matches!(outcome, TrialOutcome::Skipped) {
            self.failure = Some(outcome);
        }
        if self.misses >= MIN_MISSES {
            self.passed_at = None;
        }
    }

    pub(super) fn idle_time(&self) -> Duration {
        self.tried_at.map_or(Duration::MAX, |at| at.elapsed())
    }

    /// Whether more rehearsals must show what a miss means.
    pub(super) fn is_unsettled(&self) -> bool {
        (1..MIN_MISSES).contains(&self.misses)
    }

    /// Whether the users may have left the policy since they were listed. It holds once before a failure is reported.
    pub(super) fn needs_new_listing(&self) -> bool {
        self.misses == MIN_MISSES - 2 && matches!(self.failure, None | Some(TrialOutcome::NotServed))
    }

    pub(super) fn is_failing(&self) -> bool {
        self.has_lost_methods
            || (self.failure.is_some() && (self.misses >= MIN_MISSES || self.stopped.len() >= MIN_USERS))
    }

    /// How long ago somebody passed. The inner `None` says that there was nobody to try.
    pub(super) fn result(&self) -> Option<Option<Span>> {
        let age = self.passed_at.map(|at| Span(elapsed_ms(at)));
        (age.is_some() || self.misses >= MIN_MISSES).then_some(age)
    }

    pub(super) fn finding(&self, policy: &str) -> Option<Finding> {
        if let Some(error) =
            self.list_error.as_ref().filter(|_| self.passed_at.is_none() && !self.is_failing())
        {
            let what = format!(
                "The users of the policy {policy} cannot be listed for a rehearsal ({}).",
                error.code
            );
            let finding = error_finding(what, error).about(policy).with_severity(Severity::Note);
            return Some(Finding { impact: FindingCode::Other.impact().to_owned(), ..finding });
        }
        let is_partial = !self.has_lost_methods && self.misses < MIN_MISSES;
        let start = format!(
            "A reset fails for {}users of the policy {policy}",
            if is_partial { "some " } else { "" }
        );
        let refusal =
            |reason| Finding::new(FindingCode::RehearsalFailed, format!("{start}: {reason}."), REMEDY);
        let finding = match self.failure.as_ref() {
            _ if !self.is_failing() => return None,
            _ if self.has_lost_methods => refusal(LOST_METHODS),
            Some(TrialOutcome::Faulted(error) | TrialOutcome::Blocked(error)) => {
                error_finding(format!("{start} with {}.", error.code), error)
            }
            Some(TrialOutcome::Refused(reason)) => refusal(reason),
            _ => refusal(NOT_SERVED),
        };
        let finding = finding.about(policy);
        Some(if is_partial { finding.with_effect(Effect::StopsSome) } else { finding })
    }
}

/// A script's message may name the user, so it goes where DMZ nodes do not read it.
fn error_finding(what: String, error: &AppError) -> Finding {
    let remedy = if error.http_status() >= 500 { error.code.remedy() } else { REMEDY };
    let diagnostic = error.cause.clone().unwrap_or_else(|| error.user_message().to_string());
    Finding::new(FindingCode::RehearsalFailed, what, remedy).with_diagnostic(&diagnostic)
}

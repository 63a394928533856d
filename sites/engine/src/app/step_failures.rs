//! Raises a finding when a step of real resets fails on our side for several users in a row.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// Fewer users may have reasons of their own.
const MIN_USERS: usize = 3;
const FAILURE_LIFE: Span = Span::minutes(30);
/// The probes take over from then on, and this node may get no step that would end the finding.
const OUTAGE_LIFE: Span = Span::minutes(1);

type FailedUsers = Vec<(KeyedHash, Timestamp)>;

/// By the label of the activity.
#[derive(Clone, Default)]
pub(crate) struct StepFailures(Arc<Mutex<BTreeMap<&'static str, FailedUsers>>>);

impl StepFailures {
    pub(crate) fn record_success(&self, ports: &Ports, step: &'static str) {
        if self.0.lock().unwrap_or_else(PoisonError::into_inner).remove(step).is_some() {
            ports.consensus.board().clear_event(FindingCode::StepsFailing, step);
        }
    }

    pub(crate) fn record_error(
        &self,
        ports: &Ports,
        step: &'static str,
        user: KeyedHash,
        is_verified: bool,
        error: &AppError,
    ) {
        let life = match error.code {
            _ if error.http_status() < 500 || error.is_permanent => return,
            // A flood causes these.
            ErrorCode::Busy | ErrorCode::OutboxFull => return,
            // These have findings that end with their cause.
            ErrorCode::NoQuorum
            | ErrorCode::RolledBack
            | ErrorCode::ClockSkew
            | ErrorCode::DirectoryRefused
            | ErrorCode::NoBreachList
            | ErrorCode::TestCopy => return,
            // A stranger's input may cause these, under any name.
            ErrorCode::ScriptFailed
            | ErrorCode::CommandFailed
            | ErrorCode::ServiceFailed
            | ErrorCode::Internal
                if !is_verified =>
            {
                return;
            }
            ErrorCode::DirectoryUnreachable | ErrorCode::UnknownOutcome => OUTAGE_LIFE,
            _ => FAILURE_LIFE,
        };
        let now = ports.now();
        let mut steps = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let users = steps.entry(step).or_default();
        users.retain(|(other, at)| *other != user && now.since(*at) < FAILURE_LIFE);
        users.insert(0, (user, now));
        users.truncate(MIN_USERS);
        if users.len() == MIN_USERS {
            let node = ports.consensus.node_id();
            let what = format!(
                "On node {node}, the step “{step}” failed for several users in a row, last with {}.",
                error.code
            );
            let finding = Finding::new(FindingCode::StepsFailing, what, error.code.remedy()).about(step);
            ports.consensus.board().raise_for(finding, life);
        }
    }
}

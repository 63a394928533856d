//! Tells the board how real steps, text messages and password writes end. No probe sends a message or writes a password.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode, Severity};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::outcome_streak::UserFailure;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_factors::provider::ProviderError;

/// The probes take over from then on, and none of these users may come back to end the finding.
const OUTAGE_LIFE: Span = Span::minutes(1);

/// Nodes of 0.4 compare these words.
pub(crate) const DIRECTORY_IMPACT: &str = "Users of this directory cannot reset.";

pub(crate) fn record_success(ports: &Ports, subject: &str, user: KeyedHash) {
    ports.consensus.board().record_success(subject, user, ports.now());
}

pub(crate) fn record_step_error(
    ports: &Ports,
    step: &str,
    user: KeyedHash,
    is_verified: bool,
    error: &AppError,
) {
    let is_outage = match error.code {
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
        code => matches!(code, ErrorCode::DirectoryUnreachable | ErrorCode::UnknownOutcome),
    };
    let (node, code) = (ports.consensus.node_id(), error.code);
    let what = format!("On node {node}, the step “{step}” failed with {code}.");
    let finding = Finding::new(FindingCode::StepsFailing, what, code.remedy()).about(step);
    let mut failure = UserFailure::new(user, finding, ports.now());
    if is_outage {
        failure.life = OUTAGE_LIFE;
    }
    ports.consensus.board().record_failure(failure, ports.now());
}

pub(crate) fn record_message(
    ports: &Ports,
    provider: &Identifier,
    user: KeyedHash,
    error: Option<&ProviderError>,
) {
    let subject = format!("provider {provider}");
    let Some(error) = error else { return record_success(ports, &subject, user) };
    let mut finding = Finding::new(
        FindingCode::ProviderFailing,
        format!("The {subject} failed to send a message."),
        "Read the cause in the audit log, and check the account and its credit at the provider.",
    );
    // Any visitor can name users whom the provider refuses.
    if error.may_concern_recipient() {
        "Few users are affected so far. Their numbers may be wrong.".clone_into(&mut finding.impact);
    } else {
        finding.set_effect(Effect::StopsFactor(Factor::Provider(provider.clone()).into()));
    }
    ports
        .consensus
        .board()
        .record_failure(UserFailure::new(user, finding.about(subject), ports.now()), ports.now());
}

/// A refused password counts only from the end of its task, and not at all without one.
pub(crate) fn record_refused_reset(
    ports: &Ports,
    alias: &str,
    user: KeyedHash,
    task_ends_at: Option<Timestamp>,
    error: &DirectoryError,
) {
    let lacks_right = error.reason == DirectoryErrorKind::AccessDenied;
    let advice = match error.reason {
        // The probes report these.
        _ if error.reason.code() == ErrorCode::DirectoryUnreachable
            && error.reason != DirectoryErrorKind::ReadOnly
            && !error.is_server_trouble() =>
        {
            return;
        }
        DirectoryErrorKind::TestCopy => return,
        _ if lacks_right => "Grant the rights that it finds missing.",
        reason if reason.is_password_rejected() => "Check the controllers' password filters and rules.",
        reason if reason == DirectoryErrorKind::OldPasswordRequired || error.is_server_trouble() => {
            error.remedy()
        }
        _ => "If no right is missing, see whether the server is read-only, and read its log.",
    };
    let code = error.ad_code.map(|code| format!(" (code {code:#X})")).unwrap_or_default();
    let message = format!("The latest reset in {alias} failed: {}.", error.explanation());
    let remedy = format!("Run passquorum directory check --domain {alias}. {advice}");
    let finding = Finding::new(FindingCode::ResetsRefused, message, remedy)
        .about(alias)
        .with_severity(Severity::Bad)
        .with_effect(Effect::StopsSome)
        .with_diagnostic(&format!("{error}{code}"));
    let mut failure = UserFailure { lacks_right, ..UserFailure::new(user, finding, ports.now()) };
    if error.reason.is_password_rejected() {
        let Some(end) = task_ends_at else { return };
        (failure.counts_from, failure.finding.severity) = (end, Severity::Warning);
    } else if !lacks_right {
        // Rights differ between accounts, but nothing says that this cause does.
        failure.finding.set_effect(Effect::StopsDirectory);
        DIRECTORY_IMPACT.clone_into(&mut failure.finding.impact);
    }
    ports.consensus.board().record_failure(failure, ports.now());
}

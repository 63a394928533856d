//! Tells the board how real steps, text messages and password writes end. No probe sends a message or writes a password.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::listing;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode, Severity};
use passquorum_domain::projections::mail;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::outcome_streak::UserFailure;
use passquorum_domain::types::time::Timestamp;
use passquorum_factors::provider::ProviderError;

/// The step with which every task begins.
pub(crate) const LOOKUP: &str = "Find the user";

/// Nodes of 0.4 compare these words.
pub(crate) const DIRECTORY_IMPACT: &str = "Users of this directory cannot reset.";

pub(crate) fn record_success(ports: &Ports, subject: &str) {
    ports.consensus.board().end_streak(subject, ports.now());
}

/// Every failure counts but those of the user's own input, lock or account, and limits, which a flood causes.
pub(crate) fn counts(error: &AppError) -> bool {
    use ErrorCode::{
        BadInput, Busy, Csrf, Locked, OutboxFull, PasswordPolicy, SessionExpired, TicketUsed, TokenInvalid,
        TooLarge, TooManyRequests, WrongCredentials,
    };
    let is_input = matches!(
        error.code,
        BadInput
            | Csrf
            | PasswordPolicy
            | SessionExpired
            | TicketUsed
            | TokenInvalid
            | TooLarge
            | WrongCredentials
    );
    !(is_input || error.is_excused || matches!(error.code, Locked | Busy | OutboxFull | TooManyRequests))
}

pub(crate) fn step_finding(ports: &Ports, step: &str, user: Option<&UserRef>, error: &AppError) -> Finding {
    let what = format!(
        "On node {}, a reset failed at the step “{step}” with {}.",
        ports.consensus.node_id(),
        error.code
    );
    let remedy = if error.http_status() >= 500 {
        error.code.remedy()
    } else {
        "Run passquorum user NAME for the user that the diagnostic names."
    };
    let cause = error.cause.clone().unwrap_or_else(|| error.user_message().to_string());
    let name = user.and_then(|user| find_name(ports, user)).map(|name| format!("the user {name}: "));
    let diagnostic = name.unwrap_or_default() + &cause;
    Finding::new(FindingCode::StepsFailing, what, remedy).about(step).with_diagnostic(&diagnostic)
}

fn find_name(ports: &Ports, user: &UserRef) -> Option<String> {
    let listing = listing::last(ports, ports.local_config()?.connection(user.connection)?)?;
    Some(listing.find(user.guid)?.name().to_owned())
}

fn provider_subject(provider: &Identifier) -> String {
    format!("provider {provider}")
}

/// Whether the realm still has the directory, provider or mail server of this subject.
pub(crate) fn is_service(config: &RealmConfig, subject: &str) -> bool {
    config.connections.iter().any(|connection| connection.alias == subject)
        || config.general.factors.providers.iter().any(|provider| provider_subject(&provider.name) == subject)
        || (subject == mail::OUTBOX && config.general.email.is_some())
}

pub(crate) fn record_message(
    ports: &Ports,
    provider: &Identifier,
    user: KeyedHash,
    error: Option<&ProviderError>,
) {
    let subject = provider_subject(provider);
    let Some(error) = error else { return record_success(ports, &subject) };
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

/// A refused password counts only from its second refusal or the end of its task, and not at all without one.
pub(crate) fn record_refused_reset(
    ports: &Ports,
    alias: &str,
    user: KeyedHash,
    task_ends_at: Option<Timestamp>,
    error: &DirectoryError,
) {
    let lacks_right = error.reason == DirectoryErrorKind::AccessDenied;
    let advice = match error.reason {
        // This counts as a failed step, which a rehearsal can repeat.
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
    let remedy = if error.reason.is_password_rejected() {
        advice.to_owned()
    } else {
        format!("Run passquorum directory check --domain {alias}. {advice}")
    };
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
        return ports.consensus.board().record_failed_step(failure, ports.now());
    }
    ports.consensus.board().record_failure(failure, ports.now());
}

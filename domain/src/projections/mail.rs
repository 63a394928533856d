//! How bad failing mail servers are, and which emails are stuck.

use crate::email::EmailResult;
use crate::email::{EmailDeliveryError, QueuedEmail};
use crate::state::RealmState;
use crate::types::finding::{Effect, Finding, FindingCode, Severity};
use crate::types::finding_board::FindingBoard;
use crate::types::outcome_streak::UserFailure;
use crate::types::time::{Span, Timestamp};

/// The subject of findings about real emails.
pub const OUTBOX: &str = "outbox";
const STUCK_AFTER: Span = Span::minutes(15);

/// One server is enough to send the emails, so the findings about servers are errors only if each has one.
pub fn mark_outage(findings: &mut [Finding], server_count: usize) {
    let failures: Vec<_> =
        findings.iter_mut().filter(|finding| finding.code == FindingCode::MailFailing).collect();
    if failures.len() == server_count {
        for failure in failures {
            failure.severity = Severity::Bad;
            failure.set_effect(Effect::StopsEmailCodes);
        }
    }
}

/// What only a real email shows, such as a server that does not relay.
#[must_use]
pub fn outbox_finding(state: &RealmState, board: &FindingBoard) -> Option<Finding> {
    state.config()?.general.email.as_ref()?;
    let error = state.outbox_failure()?;
    let mut finding = waiting_finding(board, error);
    if matches!(error, EmailDeliveryError::Deferred(_)) {
        finding.impact = "These emails are late. Their addresses may be wrong.".to_owned();
        finding = finding.about("late emails").with_effect(Effect::None);
    }
    Some(finding)
}

fn waiting_finding(board: &FindingBoard, error: EmailDeliveryError) -> Finding {
    let remedy =
        "Repair the mail server. The leader keeps trying, and passquorum mail queue shows the emails.";
    let finding =
        Finding::new(FindingCode::MailFailing, format!("Emails are waiting: {error}."), remedy).about(OUTBOX);
    finding.with_effect(Effect::StopsEmailCodes).with_diagnostic(&board.diagnostic(&error.to_string()))
}

/// Tells the board how an attempt to send an email has ended.
pub fn record_attempt(
    board: &FindingBoard,
    email: &QueuedEmail,
    outcome: &Result<EmailResult, EmailDeliveryError>,
    now: Timestamp,
) {
    let finding = match outcome {
        Ok(EmailResult::Sent) => return board.end_streak(OUTBOX, now),
        Err(EmailDeliveryError::Handover) => return,
        // Servers slow bulk emails down.
        Err(EmailDeliveryError::Deferred(_)) if email.id.is_from_task() => return,
        Err(error) => waiting_finding(board, *error),
        // Any visitor can name users who have no mailbox.
        Ok(_) => {
            let remedy = "Check that the sender's own mailbox exists, and read the mail server's log. passquorum mail test sends an email.";
            let finding = Finding::new(
                FindingCode::MailFailing,
                "The mail server says that a mailbox does not exist.",
                remedy,
            );
            Finding {
                impact: "These users got no email. Their addresses may be wrong.".to_owned(),
                ..finding.about(OUTBOX)
            }
        }
    };
    if let Some(user) = email.subject {
        board.record_failure(UserFailure::new(user, finding, now), now);
    }
}

/// The emails of tasks are paced, and may wait for days. Refused ones have a rule of their own.
#[must_use]
pub fn stuck_finding(state: &RealmState, now: Timestamp) -> Option<Finding> {
    let is_stuck = |email: &&QueuedEmail| {
        email.is_quarantined(now)
            || (!email.id.is_from_task()
                && !matches!(email.tries.last_error, Some(EmailDeliveryError::Relay(_)))
                && now.since(email.queued_at) > STUCK_AFTER)
    };
    let count = state.outbox().filter(|email| email.content().is_some()).filter(is_stuck).count();
    (count > 0).then(|| {
        let what = format!(
            "Emails are stuck in the queue: {count} set aside or waiting for more than {STUCK_AFTER}."
        );
        let finding = Finding::new(FindingCode::MailFailing, what, "See why: passquorum mail queue");
        Finding {
            impact: "These emails have not reached their users.".to_owned(),
            ..finding.about("stuck emails")
        }
    })
}

//! How bad failing mail servers are, and which emails are stuck.

use crate::email::{EmailDeliveryError, QueuedEmail};
use crate::state::RealmState;
use crate::types::finding::{Effect, Finding, FindingCode, Severity};
use crate::types::finding_board::FindingBoard;
use crate::types::time::{Span, Timestamp};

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
pub fn outbox_finding(state: &RealmState, board: &FindingBoard, now: Timestamp) -> Option<Finding> {
    state.config()?.general.email.as_ref()?;
    let for_several = state.refusal_for_several_users(now);
    let error = for_several.or_else(|| state.outbox_failure(now))?;
    let remedy = "See them with passquorum mail queue. Once the server works, passquorum mail retry sends one at once.";
    let mut finding = Finding::new(FindingCode::MailFailing, format!("Emails are waiting: {error}."), remedy);
    if for_several.is_none() && matches!(error, EmailDeliveryError::Deferred(_)) {
        finding.impact = "These emails are late. Their addresses may be wrong.".to_owned();
    } else {
        finding.set_effect(Effect::StopsEmailCodes);
    }
    Some(finding.about("outbox").with_diagnostic(&board.diagnostic(&error.to_string())))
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

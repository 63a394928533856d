//! How bad failing mail servers are, and which emails are stuck.

use crate::email::QueuedEmail;
use crate::state::RealmState;
use crate::types::finding::{Finding, FindingCode, Severity};
use crate::types::time::{Span, Timestamp};

const STUCK_AFTER: Span = Span::minutes(15);

/// One server is enough to send the emails, so the findings about servers are errors only if each has one.
pub fn mark_outage(findings: &mut [Finding], server_count: usize) {
    let failures: Vec<_> =
        findings.iter_mut().filter(|finding| finding.code == FindingCode::MailFailing).collect();
    if failures.len() == server_count {
        for failure in failures {
            failure.severity = Severity::Bad;
        }
    }
}

/// The emails of tasks are paced, and may wait for days. Refused ones have a rule of their own.
#[must_use]
pub fn stuck_finding(state: &RealmState, now: Timestamp) -> Option<Finding> {
    let is_stuck = |email: &&QueuedEmail| {
        email.is_quarantined(now)
            || (!email.id.is_from_task()
                && email.refused_at().is_none()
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

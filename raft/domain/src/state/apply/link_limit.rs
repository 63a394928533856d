//! The limit on the links for a first password that one account gets.

use super::ApplyContext;
use crate::authentication::passcode::NewLink;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandOutcome, Rejection};
use crate::types::time::Span;

const MAX_LINKS: usize = 3;
const LINK_WINDOW: Span = Span::days(1);

impl ApplyContext<'_> {
    /// Counts in the audit, so that withdrawn and replaced links count too.
    pub(super) fn issue_limited_link(&mut self, link: NewLink) -> CommandOutcome {
        let limit_end = self
            .state
            .audit_of(link.subject)
            .filter(|record| matches!(record.event, AuditEvent::FirstPasswordLinkSent { .. }))
            .nth(MAX_LINKS - 1)
            .map(|record| record.at.plus(LINK_WINDOW));
        match limit_end {
            Some(until) if self.at < until => Err(Rejection::Locked { until }),
            _ => self.issue_first_password_link(link),
        }
    }
}

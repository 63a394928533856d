//! The limit on the links for a first password that one account gets.

use super::ApplyContext;
use crate::authentication::passcode::NewLink;
use crate::state::outcome::{CommandOutcome, Rejection};
use crate::state::recent_events::{EventKind, RecentEvents};

const MAX_LINKS: usize = RecentEvents::MAX_KEPT;

impl ApplyContext<'_> {
    pub(super) fn issue_limited_link(&mut self, link: NewLink) -> CommandOutcome {
        let sent = self.state.recent_events(Some(link.subject), EventKind::LinkSent).latest;
        match sent.get(MAX_LINKS - 1).map(|oldest| oldest.at.plus(EventKind::LinkSent.lifetime())) {
            Some(until) if self.at < until => Err(Rejection::Locked { until }),
            _ => self.issue_first_password_link(link),
        }
    }
}

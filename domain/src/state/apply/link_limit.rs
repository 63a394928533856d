//! The limit on the links for a first password that one account gets.

use super::ApplyContext;
use crate::authentication::passcode::NewLink;
use crate::state::RealmState;
use crate::state::outcome::{CommandOutcome, Rejection};
use crate::state::recent_events::{EventKind, RecentEvents};
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;

const MAX_LINKS: usize = RecentEvents::MAX_KEPT;

impl RealmState {
    /// When the account may get another link, if it has had too many.
    #[must_use]
    pub fn link_limit_end(&self, subject: KeyedHash, now: Timestamp) -> Option<Timestamp> {
        let sent = self.recent_events(Some(subject), EventKind::LinkSent).latest;
        Some(sent.get(MAX_LINKS - 1)?.at.plus(EventKind::LinkSent.lifetime())).filter(|until| now < *until)
    }
}

impl ApplyContext<'_> {
    pub(super) fn issue_limited_link(&mut self, link: NewLink) -> CommandOutcome {
        match self.state.link_limit_end(link.subject, self.at) {
            Some(until) => Err(Rejection::Locked { until }),
            None => self.issue_first_password_link(link),
        }
    }
}

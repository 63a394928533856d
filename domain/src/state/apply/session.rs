//! Sessions that have ended, and stored cookies.

use super::ApplyContext;
use crate::authentication::session::{CookieId, SessionId, StoredCookie};
use crate::state::RealmState;
use crate::state::audit::{AuditEvent, Site};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;

impl RealmState {
    /// Whether a session was ended early.
    #[must_use]
    pub fn is_session_ended(&self, session: SessionId) -> bool {
        self.ended_sessions.contains_key(&session)
    }

    #[must_use]
    pub fn stored_cookie(&self, id: CookieId) -> Option<&StoredCookie> {
        self.cookies.get(&id)
    }
}

impl ApplyContext<'_> {
    pub(super) fn end_session(
        &mut self,
        session: SessionId,
        site: Site,
        subject: Option<KeyedHash>,
        until: Timestamp,
    ) -> CommandOutcome {
        if self.state.ended_sessions.contains_key(&session) {
            return Ok(CommandEffect::Done);
        }
        self.mark_session_ended(session, until);
        self.audit(AuditEvent::SessionEnded(site), subject);
        Ok(CommandEffect::Done)
    }

    pub(super) fn mark_session_ended(&mut self, session: SessionId, until: Timestamp) {
        self.state.edit().ended_sessions().insert(session, until.min(self.at.plus(SessionId::MAX_LIFETIME)));
    }

    pub(super) fn store_cookie(&mut self, id: CookieId, cookie: StoredCookie) -> CommandOutcome {
        if cookie.content.0.as_bytes().len() > StoredCookie::MAX_SIZE
            || self.state.cookies.len() >= StoredCookie::MAX_COUNT
        {
            return Err(Rejection::TooLarge);
        }
        let until = cookie.until.min(self.at.plus(SessionId::MAX_LIFETIME));
        self.state.edit().cookies().insert(id, StoredCookie { until, ..cookie });
        Ok(CommandEffect::Done)
    }
}

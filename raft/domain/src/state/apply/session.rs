//! Sessions that end early.

use super::Change;
use crate::authentication::session::SessionId;
use crate::state::audit::{AuditEvent, Site};
use crate::state::outcome::{Effect, Outcome};
use crate::state::{CellKey, State};
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;

impl State {
    /// Whether a session was ended early.
    #[must_use]
    pub fn has_ended(&self, session: SessionId) -> bool {
        self.ended.contains_key(&session)
    }
}

impl Change<'_> {
    pub(super) fn end_session(
        &mut self,
        session: SessionId,
        site: Site,
        subject: Option<KeyedHash>,
        until: Timestamp,
    ) -> Outcome {
        if self.state.ended.contains_key(&session) {
            return Ok(Effect::Done);
        }
        self.state.ended.insert(session, until.min(self.at.plus(SessionId::LONGEST)));
        self.touch(CellKey::EndedSession(session));
        self.audit(AuditEvent::SessionEnded(site), subject);
        Ok(Effect::Done)
    }

    /// Forgets ended sessions that would have expired by now.
    pub(super) fn forget_sessions(&mut self) {
        let at = self.at;
        let over = self.state.ended.iter().filter(|(_, until)| at >= **until);
        for session in over.map(|(session, _)| *session).collect::<Vec<_>>() {
            self.state.ended.remove(&session);
            self.touch(CellKey::EndedSession(session));
        }
    }
}

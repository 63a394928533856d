//! The end of all that a user has proved so far: open runs, sessions of staff and an unused passcode.
//!
//! Runs and sessions live in cookies, so the realm cannot list them. Each carries the [`RevocationMark`] that its user had
//! when it began, and is void once the user has a later one.

use super::session::SessionId;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};

/// Rises with each revocation of a user. It is never below the time of that revocation, so it still rises after the realm
/// has forgotten the last one, or was restored from a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct RevocationMark(pub u64);

/// The last revocation of one user.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Revocation {
    pub mark: RevocationMark,
    /// The run that caused it and continues, with the last mark that applies to that run too.
    pub spared: Option<(SessionId, RevocationMark)>,
}

impl Revocation {
    /// The revocation after this one. `causing_run` is the run that causes it.
    pub(crate) fn next(self, at: Timestamp, causing_run: Option<SessionId>) -> Self {
        let mark = RevocationMark(at.0.max(self.mark.0.saturating_add(1)));
        Self { mark, spared: causing_run.map(|run| (run, self.mark_for(causing_run))) }
    }

    /// Whether it ends a proof that began at this mark. `run` names the proof if it is a run.
    #[must_use]
    pub fn revokes(&self, start_mark: RevocationMark, run: Option<SessionId>) -> bool {
        start_mark < self.mark_for(run)
    }

    /// Whether every session that began before it has expired.
    pub(crate) fn is_expired(&self, at: Timestamp) -> bool {
        at >= Timestamp(self.mark.0).plus(SessionId::MAX_LIFETIME)
    }

    fn mark_for(&self, run: Option<SessionId>) -> RevocationMark {
        self.spared.filter(|(spared, _)| Some(*spared) == run).map_or(self.mark, |(_, mark)| mark)
    }
}

/// When a user's password was last set, as the directory reported it. `None` while the user has to change it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PasswordDate {
    pub set: Option<Timestamp>,
}

impl PasswordDate {
    /// Whether the password was set, or its change was demanded, between this reading and a later one.
    #[must_use]
    pub fn is_replaced_by(self, later: Self) -> bool {
        match (self.set, later.set) {
            // A domain controller may lag behind another, so an earlier time is no sign of a change.
            (Some(before), Some(now)) => now > before,
            (before, now) => before != now,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::ids::KeyedHash;

    const RUN: Option<SessionId> = Some(SessionId(KeyedHash([1; 32])));
    const OTHER: Option<SessionId> = Some(SessionId(KeyedHash([2; 32])));
    const AT: Timestamp = Timestamp(1_000);

    #[test]
    fn a_run_outlives_its_own_revocations_and_no_other() {
        let began = Revocation::default();
        let own = began.next(AT, RUN).next(AT, RUN);
        assert_eq!([RUN, OTHER, None].map(|run| own.revokes(began.mark, run)), [false, true, true]);
        assert!(!own.revokes(own.mark, OTHER), "a run that begins afterwards");
        assert!(own.next(AT, None).next(AT, RUN).revokes(began.mark, RUN));
    }

    #[test]
    fn a_mark_rises_although_the_clock_went_back() {
        let first = Revocation::default().next(AT, None);
        assert!(first.next(Timestamp(5), None).revokes(first.mark, None));
    }

    #[test]
    fn a_later_date_or_a_demanded_change_replaces_a_password() {
        let date = |set: Option<u64>| PasswordDate { set: set.map(Timestamp) };
        let later = [Some(4), Some(5), Some(6), None].map(|set| date(Some(5)).is_replaced_by(date(set)));
        assert_eq!(later, [false, false, true, true]);
        assert!(date(None).is_replaced_by(date(Some(1))) && !date(None).is_replaced_by(date(None)));
    }
}

//! A computer's memory of its challenges: which one is open, how often it was tried, and what became of earlier ones.
//!
//! The caller locks the stored keeper, calls it, and stores it durably before it shows the result or acts on it.

use crate::code::{Challenge, ResponseCode};
use crate::pairing::PairingKey;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// How long a challenge is open, in seconds.
pub const CHALLENGE_TTL_SECS: u64 = 30 * 60;
/// The wrong responses and passwords that end a challenge.
pub const MAX_ATTEMPTS: u8 = 3;
/// The pause after the first challenge that ended so. It doubles each time, up to [`CHALLENGE_TTL_SECS`].
const INITIAL_BACKOFF_SECS: u64 = 60;
/// How far the calendar may fall behind the uptime, as when a time server corrects it.
const MAX_DRIFT_SECS: u64 = 5 * 60;
/// How many ended challenges the computer can name.
const MAX_ENDED_CHALLENGES: usize = 8;

/// The computer's clocks, in seconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockReading {
    /// Differs with each start of the computer.
    pub boot: Uuid,
    /// Since that start, with sleep and hibernation. No user can set it.
    pub uptime: u64,
    /// Since 1970.
    pub calendar: u64,
}

impl ClockReading {
    /// `None` if the computer has started again in between.
    fn secs_since(self, earlier: Self) -> Option<u64> {
        self.uptime.checked_sub(earlier.uptime).filter(|_| self.boot == earlier.boot)
    }
}

/// Why a challenge is no longer open.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EndReason {
    Used,
    Expired,
    Restarted,
    ClockSetBack,
    TooManyTries,
    /// The computer has renewed its key.
    NewKey,
}

/// Why the computer refuses a response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RedeemError {
    /// It is for this user and for a challenge that has ended, or no challenge is open any more.
    Ended { reason: EndReason, tries_left: u8 },
    /// It is for another computer, user or challenge, or was made with another key.
    WrongResponse { tries_left: u8 },
    /// It is for this user and challenge, but for another password.
    PasswordMismatch { tries_left: u8 },
}

impl RedeemError {
    /// 0 if no challenge is open now.
    #[must_use]
    pub fn tries_left(self) -> u8 {
        let (Self::Ended { tries_left, .. }
        | Self::WrongResponse { tries_left }
        | Self::PasswordMismatch { tries_left }) = self;
        tries_left
    }
}

/// The computer makes no challenge for this many seconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PausedError(pub u64);

/// A challenge that the computer shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ChallengeView {
    pub challenge: Challenge,
    pub seconds_left: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct OpenChallenge {
    challenge: Challenge,
    #[serde(rename = "made")]
    created_at: ClockReading,
    tries_left: u8,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ChallengeState {
    open: Option<OpenChallenge>,
    /// The newest first.
    ended: Vec<(Challenge, EndReason)>,
    /// The challenges that wrong tries have ended since the last success.
    failures: u32,
    paused_at: Option<ClockReading>,
}

impl ChallengeState {
    /// The open challenge, or else a new one from `random`.
    ///
    /// # Errors
    /// During the pause after too many wrong tries.
    pub fn open_challenge(
        &mut self,
        pairing: &PairingKey,
        now: ClockReading,
        random: u32,
    ) -> Result<ChallengeView, PausedError> {
        self.end_if_stale(pairing, now);
        let open = match self.open {
            Some(open) => open,
            None => {
                self.check_backoff(now)?;
                *self.open.insert(OpenChallenge {
                    challenge: pairing.derive_challenge(random),
                    created_at: now,
                    tries_left: MAX_ATTEMPTS,
                })
            }
        };
        let seconds_left =
            CHALLENGE_TTL_SECS.saturating_sub(now.secs_since(open.created_at).unwrap_or(CHALLENGE_TTL_SECS));
        Ok(ChallengeView { challenge: open.challenge, seconds_left })
    }

    /// Checks a response before the user is asked for the password. A refusal costs a try.
    ///
    /// # Errors
    /// When it is not for this user and the open challenge.
    pub fn check_response(
        &mut self,
        pairing: &PairingKey,
        now: ClockReading,
        user: Uuid,
        response: ResponseCode,
    ) -> Result<(), RedeemError> {
        self.match_response(pairing, now, user, response).map(drop)
    }

    /// Checks response and password, and uses the challenge up. The caller may then replace the user's cached logon.
    ///
    /// # Errors
    /// As [`Self::check_response`], and when the response is for another password.
    pub fn redeem(
        &mut self,
        pairing: &PairingKey,
        now: ClockReading,
        user: Uuid,
        response: ResponseCode,
        password: &str,
    ) -> Result<(), RedeemError> {
        let challenge = self.match_response(pairing, now, user, response)?;
        if pairing.verify_response(response, challenge, user, password) != Ok(true) {
            return Err(RedeemError::PasswordMismatch { tries_left: self.record_failed_attempt(now) });
        }
        self.end_challenge(EndReason::Used);
        self.failures = 0;
        Ok(())
    }

    fn match_response(
        &mut self,
        pairing: &PairingKey,
        now: ClockReading,
        user: Uuid,
        response: ResponseCode,
    ) -> Result<Challenge, RedeemError> {
        self.end_if_stale(pairing, now);
        let matches_response = |challenge| pairing.verify_user_proof(response, challenge, user);
        let ended_reason =
            self.ended.iter().find(|(challenge, _)| matches_response(*challenge)).map(|(_, reason)| *reason);
        let Some(open) = self.open else {
            let reason =
                ended_reason.or(self.ended.first().map(|(_, reason)| *reason)).unwrap_or(EndReason::Expired);
            return Err(RedeemError::Ended { reason, tries_left: 0 });
        };
        if matches_response(open.challenge) {
            return Ok(open.challenge);
        }
        let tries_left = self.record_failed_attempt(now);
        Err(ended_reason.map_or(RedeemError::WrongResponse { tries_left }, |reason| RedeemError::Ended {
            reason,
            tries_left,
        }))
    }

    fn end_if_stale(&mut self, pairing: &PairingKey, now: ClockReading) {
        let Some(open) = self.open else { return };
        match now.secs_since(open.created_at) {
            None => self.end_challenge(EndReason::Restarted),
            Some(age)
                if now.calendar.saturating_add(MAX_DRIFT_SECS)
                    < open.created_at.calendar.saturating_add(age) =>
            {
                self.end_challenge(EndReason::ClockSetBack);
            }
            Some(CHALLENGE_TTL_SECS..) => self.end_challenge(EndReason::Expired),
            Some(_) if !pairing.verify_challenge(open.challenge) => self.end_challenge(EndReason::NewKey),
            Some(_) => {}
        }
    }

    fn record_failed_attempt(&mut self, now: ClockReading) -> u8 {
        let Some(open) = &mut self.open else { return 0 };
        open.tries_left = open.tries_left.saturating_sub(1);
        let remaining = open.tries_left;
        if remaining == 0 {
            self.end_challenge(EndReason::TooManyTries);
            (self.failures, self.paused_at) = (self.failures.saturating_add(1), Some(now));
        }
        remaining
    }

    /// After a restart the pause begins again at the start, since the calendar cannot be trusted.
    fn check_backoff(&mut self, now: ClockReading) -> Result<(), PausedError> {
        let Some(paused_at) = self.paused_at else { return Ok(()) };
        let pause = (INITIAL_BACKOFF_SECS << self.failures.saturating_sub(1).min(8)).min(CHALLENGE_TTL_SECS);
        match pause.saturating_sub(now.secs_since(paused_at).unwrap_or(now.uptime)) {
            0 => self.paused_at = None,
            remaining => return Err(PausedError(remaining)),
        }
        Ok(())
    }

    fn end_challenge(&mut self, reason: EndReason) {
        if let Some(open) = self.open.take() {
            self.ended.insert(0, (open.challenge, reason));
            self.ended.truncate(MAX_ENDED_CHALLENGES);
        }
    }
}

#[cfg(test)]
mod tests;

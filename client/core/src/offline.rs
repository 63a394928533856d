//! The dialogue of offline reset: [`ClientContext::begin`], [`ClientContext::check`], [`ClientContext::finish`].
//!
//! Each step locks the keeper, stores it durably and unlocks it before it returns. So the steps may run in different
//! processes, and cutting the power wins no try back.

use crate::ClientContext;
use crate::language::UserLanguage;
use crate::qr::QrMatrix;
use crate::store::ClientStoreError;
use crate::sync::EnrolmentKeys;
use crate::texts::Text;
use passquorum_offline::challenge_state::{ChallengeState, ClockReading, PausedError};
pub use passquorum_offline::challenge_state::{EndReason, RedeemError};
use passquorum_offline::code::{Challenge, CodeError, ResponseCode};
use passquorum_offline::pairing::PairingKey;
use passquorum_offline::record;
use uuid::Uuid;

const CHALLENGES_FILE: &str = "challenges.json";

/// What failed and what to do, for the log. It must not contain the password.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct LogonError(pub String);

/// What the system's cache holds for a user.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CachedLogon {
    /// With the user's `objectGUID`.
    Usable(Uuid),
    /// The user has logged on here, but the system would refuse every password until it reaches a controller.
    Unusable,
    Unknown,
}

/// The system's cache of domain logons. `user` is the name as the platform passed it in.
pub trait CachedLogons {
    /// # Errors
    /// When the cache cannot be read.
    fn find(&mut self, user: &str) -> Result<CachedLogon, LogonError>;

    /// Makes the cached logon accept this password and no other.
    ///
    /// # Errors
    /// When the cache cannot be written.
    fn replace(&mut self, user: &str, password: &str) -> Result<(), LogonError>;
}

/// What the computer shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChallengePrompt {
    pub computer: String,
    pub challenge: Challenge,
    pub seconds_left: u64,
    /// The address to type into a phone, if the computer knows it.
    pub address: Option<String>,
    /// The address with computer and challenge.
    pub link: Option<String>,
    pub qr: Option<QrMatrix>,
}

impl ChallengePrompt {
    /// The instructions, with address, computer and challenge.
    #[must_use]
    pub fn lines(&self, language: &UserLanguage) -> Vec<String> {
        let open = match &self.address {
            Some(address) => Text::Open.with(language, address),
            None => Text::OpenUnknown.of(language).to_owned(),
        };
        vec![
            open,
            Text::Computer.with(language, &self.computer),
            Text::Challenge.with(language, self.challenge),
            Text::MinutesLeft.with(language, self.seconds_left.div_ceil(60)),
        ]
    }
}

/// Why a step did not succeed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OfflineResetError {
    Disabled,
    NotEnrolled,
    NeverLoggedOn,
    /// See [`CachedLogon::Unusable`].
    NotCached,
    /// After too many wrong tries.
    Paused {
        seconds: u64,
    },
    /// Costs no try.
    Mistyped(CodeError),
    /// The user typed the challenge. Costs no try.
    ChallengeTyped,
    /// Costs no try.
    NoPassword,
    Response(RedeemError),
    /// The response was right and is used up, but the cached logon is unchanged.
    NotReplaced(LogonError),
    /// The computer has a fault, which is in the log.
    Internal(String),
}

/// Where the dialogue goes on after a refusal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DialogStep {
    PromptResponse,
    PromptPassword,
    /// The challenge has ended. [`ClientContext::begin`] makes a new one.
    Begin,
    Stop,
}

impl OfflineResetError {
    #[must_use]
    pub fn next(&self) -> DialogStep {
        match self {
            Self::Response(RedeemError::Ended { why, tries_left: 0 }) if *why != EndReason::TooManyTries => {
                DialogStep::Begin
            }
            Self::Response(refusal) if refusal.tries_left() == 0 => DialogStep::Stop,
            Self::NoPassword | Self::Response(RedeemError::PasswordMismatch { .. }) => {
                DialogStep::PromptPassword
            }
            Self::Mistyped(_) | Self::ChallengeTyped | Self::Response(_) => DialogStep::PromptResponse,
            _ => DialogStep::Stop,
        }
    }

    /// What happened and what to do next.
    #[must_use]
    pub fn text(&self, language: &UserLanguage) -> String {
        let text = match self {
            Self::Disabled => Text::TurnedOff,
            Self::NotEnrolled => Text::NotEnrolled,
            Self::NeverLoggedOn => Text::NeverLoggedOn,
            Self::NotCached => Text::NotCached,
            Self::Paused { seconds } => return Text::Paused.with(language, seconds.div_ceil(60)),
            Self::Mistyped(CodeError::Length { found, .. }) => {
                return Text::WrongLength.with(language, found);
            }
            Self::Mistyped(_) => Text::Mistyped,
            Self::ChallengeTyped => Text::ChallengeTyped,
            Self::NoPassword => Text::NoPassword,
            Self::Response(refusal) => return self.text_of(*refusal, language),
            Self::NotReplaced(_) => Text::NotReplaced,
            Self::Internal(_) => Text::Broken,
        };
        text.of(language).to_owned()
    }

    fn text_of(&self, refusal: RedeemError, language: &UserLanguage) -> String {
        let why = match refusal {
            RedeemError::WrongResponse { .. } => Text::Foreign,
            RedeemError::PasswordMismatch { .. } => Text::OtherPassword,
            RedeemError::Ended { why: EndReason::Used, .. } => Text::Used,
            RedeemError::Ended { why: EndReason::Expired, .. } => Text::Expired,
            RedeemError::Ended { why: EndReason::Restarted, .. } => Text::Restarted,
            RedeemError::Ended { why: EndReason::ClockSetBack, .. } => Text::ClockSetBack,
            RedeemError::Ended { why: EndReason::TooManyTries, .. } => Text::EndedByTries,
            RedeemError::Ended { why: EndReason::NewKey, .. } => Text::NewKey,
        };
        let next = match self.next() {
            DialogStep::PromptResponse => Text::TryResponse,
            DialogStep::PromptPassword => Text::TryPassword,
            DialogStep::Begin => Text::BeginAgain,
            DialogStep::Stop => Text::NoTriesLeft,
        };
        format!("{} {}", why.of(language), next.with(language, refusal.tries_left()))
    }
}

fn broken(error: impl ToString) -> OfflineResetError {
    OfflineResetError::Internal(error.to_string())
}

struct ChallengeContext<'a> {
    keeper: &'a mut ChallengeState,
    own: &'a EnrolmentKeys,
    pairing: &'a PairingKey,
    now: ClockReading,
    user: Uuid,
}

impl ClientContext<'_> {
    /// The open challenge, or a new one.
    ///
    /// # Errors
    /// When this user cannot reset a password here now.
    pub fn begin(
        &self,
        logons: &mut dyn CachedLogons,
        user: &str,
    ) -> Result<ChallengePrompt, OfflineResetError> {
        let prompt = self.step(logons, user, |ChallengeContext { keeper, own, pairing, now, .. }| {
            let mut random = [0; 4];
            self.machine.random(&mut random).map_err(broken)?;
            let shown = keeper.challenge(pairing, now, u32::from_be_bytes(random));
            let shown = shown.map_err(|PausedError(seconds)| OfflineResetError::Paused { seconds })?;
            let origin = own.current.as_ref().and_then(|key| key.origin.as_deref());
            let link = origin.map(|origin| record::link(origin, &own.computer, shown.challenge));
            Ok(ChallengePrompt {
                computer: own.computer.clone(),
                challenge: shown.challenge,
                seconds_left: shown.seconds_left,
                address: origin.map(|origin| format!("{origin}{}", record::PAGE_PATH)),
                qr: link.as_deref().and_then(QrMatrix::of),
                link,
            })
        });
        self.logged(user, "showed a challenge", prompt)
    }

    /// Checks what the user typed, before the password is asked for.
    ///
    /// # Errors
    /// When it is not the response for this user and the open challenge.
    pub fn check(
        &self,
        logons: &mut dyn CachedLogons,
        user: &str,
        typed: &str,
    ) -> Result<ResponseCode, OfflineResetError> {
        let checked = self.step(logons, user, |ChallengeContext { keeper, pairing, now, user, .. }| {
            if typed.parse().is_ok_and(|challenge| pairing.has_made(challenge)) {
                return Err(OfflineResetError::ChallengeTyped);
            }
            let response = typed.parse().map_err(OfflineResetError::Mistyped)?;
            keeper.check(pairing, now, user, response).map(|()| response).map_err(OfflineResetError::Response)
        });
        self.logged(user, "accepted the response", checked)
    }

    /// Checks the password, uses the challenge up, and replaces the cached logon.
    ///
    /// # Errors
    /// As [`Self::check`], when the response is for another password, and when the cache cannot be written.
    pub fn finish(
        &self,
        logons: &mut dyn CachedLogons,
        user: &str,
        response: ResponseCode,
        password: &str,
    ) -> Result<(), OfflineResetError> {
        let redeemed = self.step(logons, user, |ChallengeContext { keeper, pairing, now, user, .. }| {
            if password.is_empty() {
                return Err(OfflineResetError::NoPassword);
            }
            keeper.redeem(pairing, now, user, response, password).map_err(OfflineResetError::Response)
        });
        let replaced =
            redeemed.and_then(|()| logons.replace(user, password).map_err(OfflineResetError::NotReplaced));
        self.logged(user, "replaced the cached logon", replaced)
    }

    fn step<T>(
        &self,
        logons: &mut dyn CachedLogons,
        user: &str,
        act: impl FnOnce(ChallengeContext<'_>) -> Result<T, OfflineResetError>,
    ) -> Result<T, OfflineResetError> {
        if !self.settings.offline_reset {
            return Err(OfflineResetError::Disabled);
        }
        let user = logons.find(user).map_err(broken)?;
        let files = self.store.lock().map_err(broken)?;
        let own = EnrolmentKeys::load(&files).map_err(broken)?;
        let pairing =
            own.current.as_ref().ok_or(OfflineResetError::NotEnrolled)?.pairing(own.guid).map_err(broken)?;
        let user = match user {
            CachedLogon::Usable(user) => user,
            CachedLogon::Unusable => return Err(OfflineResetError::NotCached),
            CachedLogon::Unknown => return Err(OfflineResetError::NeverLoggedOn),
        };
        let mut keeper = match files.load(CHALLENGES_FILE) {
            // An empty keeper accepts no response.
            Ok(None) | Err(ClientStoreError::Damaged(_)) => ChallengeState::default(),
            Ok(Some(keeper)) => keeper,
            Err(error) => return Err(broken(error)),
        };
        let now = self.machine.now().map_err(broken)?;
        let result = act(ChallengeContext { keeper: &mut keeper, own: &own, pairing: &pairing, now, user });
        // Also when nothing changed: otherwise a full disk would tell right from wrong without counting.
        files.save(CHALLENGES_FILE, &keeper).map_err(broken)?;
        result
    }

    fn logged<T>(
        &self,
        user: &str,
        done: &str,
        result: Result<T, OfflineResetError>,
    ) -> Result<T, OfflineResetError> {
        let english = UserLanguage::default();
        match &result {
            Ok(_) => self.log.info(format_args!("offline reset for {user:?}: {done}")),
            Err(OfflineResetError::NotReplaced(why)) => {
                self.log.error(format_args!("offline reset for {user:?}: {why}"))
            }
            Err(refused @ (OfflineResetError::Response(_) | OfflineResetError::Paused { .. })) => {
                self.log.warning(format_args!("offline reset for {user:?}: {}", refused.text(&english)));
            }
            Err(
                OfflineResetError::Mistyped(_)
                | OfflineResetError::ChallengeTyped
                | OfflineResetError::NoPassword,
            ) => {
                self.log.detail(format_args!("offline reset for {user:?}: a typing error"));
            }
            // The name may be a password that was typed into the wrong field.
            Err(OfflineResetError::Internal(why)) => self.log.error(format_args!("offline reset: {why}")),
            Err(
                refused @ (OfflineResetError::Disabled
                | OfflineResetError::NotEnrolled
                | OfflineResetError::NeverLoggedOn
                | OfflineResetError::NotCached),
            ) => {
                self.log.warning(format_args!("offline reset: {}", refused.text(&english)));
            }
        }
        result
    }
}

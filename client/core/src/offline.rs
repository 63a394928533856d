//! The dialogue of offline reset: [`ClientContext::start_reset`], [`ClientContext::check_response`], [`ClientContext::finish_reset`].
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
            Some(address) => Text::Open.localize_with(language, address),
            None => Text::OpenUnknown.localize(language).to_owned(),
        };
        vec![
            open,
            Text::Computer.localize_with(language, &self.computer),
            Text::Challenge.localize_with(language, self.challenge),
            Text::MinutesLeft.localize_with(language, self.seconds_left.div_ceil(60)),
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
    /// The challenge has ended. [`ClientContext::start_reset`] makes a new one.
    Begin,
    Stop,
}

impl OfflineResetError {
    #[must_use]
    pub fn next_step(&self) -> DialogStep {
        match self {
            Self::Response(RedeemError::Ended { reason, tries_left: 0 })
                if *reason != EndReason::TooManyTries =>
            {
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
    pub fn message(&self, language: &UserLanguage) -> String {
        let text = match self {
            Self::Disabled => Text::TurnedOff,
            Self::NotEnrolled => Text::NotEnrolled,
            Self::NeverLoggedOn => Text::NeverLoggedOn,
            Self::NotCached => Text::NotCached,
            Self::Paused { seconds } => return Text::Paused.localize_with(language, seconds.div_ceil(60)),
            Self::Mistyped(CodeError::Length { found, .. }) => {
                return Text::WrongLength.localize_with(language, found);
            }
            Self::Mistyped(_) => Text::Mistyped,
            Self::ChallengeTyped => Text::ChallengeTyped,
            Self::NoPassword => Text::NoPassword,
            Self::Response(refusal) => return self.redeem_message(*refusal, language),
            Self::NotReplaced(_) => Text::NotReplaced,
            Self::Internal(_) => Text::Broken,
        };
        text.localize(language).to_owned()
    }

    fn redeem_message(&self, refusal: RedeemError, language: &UserLanguage) -> String {
        let reason = match refusal {
            RedeemError::WrongResponse { .. } => Text::Foreign,
            RedeemError::PasswordMismatch { .. } => Text::OtherPassword,
            RedeemError::Ended { reason: EndReason::Used, .. } => Text::Used,
            RedeemError::Ended { reason: EndReason::Expired, .. } => Text::Expired,
            RedeemError::Ended { reason: EndReason::Restarted, .. } => Text::Restarted,
            RedeemError::Ended { reason: EndReason::ClockSetBack, .. } => Text::ClockSetBack,
            RedeemError::Ended { reason: EndReason::TooManyTries, .. } => Text::EndedByTries,
            RedeemError::Ended { reason: EndReason::NewKey, .. } => Text::NewKey,
        };
        let next = match self.next_step() {
            DialogStep::PromptResponse => Text::TryResponse,
            DialogStep::PromptPassword => Text::TryPassword,
            DialogStep::Begin => Text::BeginAgain,
            DialogStep::Stop => Text::NoTriesLeft,
        };
        format!("{} {}", reason.localize(language), next.localize_with(language, refusal.tries_left()))
    }
}

fn internal_error(error: impl ToString) -> OfflineResetError {
    OfflineResetError::Internal(error.to_string())
}

struct ChallengeContext<'a> {
    state: &'a mut ChallengeState,
    keys: &'a EnrolmentKeys,
    pairing: &'a PairingKey,
    now: ClockReading,
    user: Uuid,
}

impl ClientContext<'_> {
    /// The open challenge, or a new one.
    ///
    /// # Errors
    /// When this user cannot reset a password here now.
    pub fn start_reset(
        &self,
        logons: &mut dyn CachedLogons,
        user: &str,
    ) -> Result<ChallengePrompt, OfflineResetError> {
        let prompt = self.with_challenge_state(
            logons,
            user,
            |ChallengeContext { state, keys, pairing, now, .. }| {
                let mut random = [0; 4];
                self.platform.fill_random(&mut random).map_err(internal_error)?;
                let issued = state.open_challenge(pairing, now, u32::from_be_bytes(random));
                let issued = issued.map_err(|PausedError(seconds)| OfflineResetError::Paused { seconds })?;
                let origin = keys.current.as_ref().and_then(|key| key.origin.as_deref());
                let link =
                    origin.map(|origin| record::challenge_url(origin, &keys.computer, issued.challenge));
                Ok(ChallengePrompt {
                    computer: keys.computer.clone(),
                    challenge: issued.challenge,
                    seconds_left: issued.seconds_left,
                    address: origin.map(|origin| format!("{origin}{}", record::PAGE_PATH)),
                    qr: link.as_deref().and_then(QrMatrix::encode),
                    link,
                })
            },
        );
        self.log_result(user, "showed a challenge", prompt)
    }

    /// Checks what the user typed, before the password is asked for.
    ///
    /// # Errors
    /// When it is not the response for this user and the open challenge.
    pub fn check_response(
        &self,
        logons: &mut dyn CachedLogons,
        user: &str,
        input: &str,
    ) -> Result<ResponseCode, OfflineResetError> {
        let checked = self.with_challenge_state(
            logons,
            user,
            |ChallengeContext { state, pairing, now, user, .. }| {
                if input.parse().is_ok_and(|challenge| pairing.verify_challenge(challenge)) {
                    return Err(OfflineResetError::ChallengeTyped);
                }
                let response = input.parse().map_err(OfflineResetError::Mistyped)?;
                state
                    .check_response(pairing, now, user, response)
                    .map(|()| response)
                    .map_err(OfflineResetError::Response)
            },
        );
        self.log_result(user, "accepted the response", checked)
    }

    /// Checks the password, uses the challenge up, and replaces the cached logon.
    ///
    /// # Errors
    /// As [`Self::check_response`], when the response is for another password, and when the cache cannot be written.
    pub fn finish_reset(
        &self,
        logons: &mut dyn CachedLogons,
        user: &str,
        response: ResponseCode,
        password: &str,
    ) -> Result<(), OfflineResetError> {
        let redeemed = self.with_challenge_state(
            logons,
            user,
            |ChallengeContext { state, pairing, now, user, .. }| {
                if password.is_empty() {
                    return Err(OfflineResetError::NoPassword);
                }
                state.redeem(pairing, now, user, response, password).map_err(OfflineResetError::Response)
            },
        );
        let replaced =
            redeemed.and_then(|()| logons.replace(user, password).map_err(OfflineResetError::NotReplaced));
        self.log_result(user, "replaced the cached logon", replaced)
    }

    fn with_challenge_state<T>(
        &self,
        logons: &mut dyn CachedLogons,
        user: &str,
        action: impl FnOnce(ChallengeContext<'_>) -> Result<T, OfflineResetError>,
    ) -> Result<T, OfflineResetError> {
        if !self.settings.offline_reset {
            return Err(OfflineResetError::Disabled);
        }
        let user = logons.find(user).map_err(internal_error)?;
        let files = self.store.lock().map_err(internal_error)?;
        let keys = EnrolmentKeys::load(&files).map_err(internal_error)?;
        let pairing = keys
            .current
            .as_ref()
            .ok_or(OfflineResetError::NotEnrolled)?
            .pairing_key(keys.guid)
            .map_err(internal_error)?;
        let user = match user {
            CachedLogon::Usable(user) => user,
            CachedLogon::Unusable => return Err(OfflineResetError::NotCached),
            CachedLogon::Unknown => return Err(OfflineResetError::NeverLoggedOn),
        };
        let mut state = match files.load(CHALLENGES_FILE) {
            // An empty keeper accepts no response.
            Ok(None) | Err(ClientStoreError::Damaged(_)) => ChallengeState::default(),
            Ok(Some(state)) => state,
            Err(error) => return Err(internal_error(error)),
        };
        let now = self.platform.now().map_err(internal_error)?;
        let result =
            action(ChallengeContext { state: &mut state, keys: &keys, pairing: &pairing, now, user });
        // Also when nothing changed: otherwise a full disk would tell right from wrong without counting.
        files.save(CHALLENGES_FILE, &state).map_err(internal_error)?;
        result
    }

    fn log_result<T>(
        &self,
        user: &str,
        success_message: &str,
        result: Result<T, OfflineResetError>,
    ) -> Result<T, OfflineResetError> {
        let english = UserLanguage::default();
        match &result {
            Ok(_) => self.log.info(format_args!("offline reset for {user:?}: {success_message}")),
            Err(OfflineResetError::NotReplaced(reason)) => {
                self.log.error(format_args!("offline reset for {user:?}: {reason}"))
            }
            Err(error @ (OfflineResetError::Response(_) | OfflineResetError::Paused { .. })) => {
                self.log.warning(format_args!("offline reset for {user:?}: {}", error.message(&english)));
            }
            Err(
                OfflineResetError::Mistyped(_)
                | OfflineResetError::ChallengeTyped
                | OfflineResetError::NoPassword,
            ) => {
                self.log.detail(format_args!("offline reset for {user:?}: a typing error"));
            }
            // The name may be a password that was typed into the wrong field.
            Err(OfflineResetError::Internal(reason)) => {
                self.log.error(format_args!("offline reset: {reason}"))
            }
            Err(
                error @ (OfflineResetError::Disabled
                | OfflineResetError::NotEnrolled
                | OfflineResetError::NeverLoggedOn
                | OfflineResetError::NotCached),
            ) => {
                self.log.warning(format_args!("offline reset: {}", error.message(&english)));
            }
        }
        result
    }
}

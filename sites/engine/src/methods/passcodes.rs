//! Generates, assigns and withdraws passcodes. Only a keyed hash goes into the log.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::authentication::passcode::{Passcode, PasscodeText};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use zeroize::Zeroizing;

/// Times are shown without seconds, and a delayed passcode must work at the time that is shown.
pub(crate) fn round_up_start(from: Timestamp) -> Timestamp {
    Timestamp(from.0.next_multiple_of(Span::minutes(1).0))
}

/// Who has assigned a passcode. It is part of the hash, so the state needs no field for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PasscodeSource {
    /// An operator. It does not work for staff.
    Helpdesk,
    /// An administrator, by the command line or the API.
    Administrator,
}

/// The keyed hash of a user's passcode.
pub fn hash_passcode(
    ports: &Ports,
    source: PasscodeSource,
    subject: KeyedHash,
    text: &PasscodeText,
) -> Result<KeyedHash, VaultError> {
    // No passcode has a space.
    let suffix: &[u8] = if source == PasscodeSource::Administrator { b" by an administrator" } else { b"" };
    let data = Zeroizing::new([subject.0.as_slice(), text.expose().as_bytes(), suffix].concat());
    ports.vault.keyed_hash(KeyPurpose::Passcode, &data)
}

/// A passcode that is not assigned yet.
pub struct NewPasscode {
    pub text: PasscodeText,
    pub secret: KeyedHash,
    subject: KeyedHash,
}

impl NewPasscode {
    pub fn generate(
        ports: &Ports,
        source: PasscodeSource,
        subject: KeyedHash,
        length: usize,
    ) -> Result<Self, AppError> {
        let mut random = Zeroizing::new([0; PasscodeText::MAX_LENGTH]);
        ports.entropy.fill(&mut *random);
        let text = PasscodeText::from_random(&random, length);
        Ok(Self { secret: hash_passcode(ports, source, subject, &text)?, text, subject })
    }

    /// The action that assigns it to the user with this account.
    pub fn to_action(&self, ports: &Ports, record: &UserRecord, lifetime: Span) -> Action {
        let Self { subject, secret, .. } = *self;
        if ports.has_level(FeatureLevel::EIGHTH) {
            Action::IssuePasscode {
                subject,
                secret,
                life: lifetime,
                password: PasswordDate { set: record.password_set },
            }
        } else {
            Action::AssignPasscode { subject, secret, life: lifetime }
        }
    }
}

/// The passcode that a user can still use, whose password has this date.
pub fn find_valid(
    state: &RealmState,
    subject: KeyedHash,
    password: PasswordDate,
    now: Timestamp,
) -> Option<&Passcode> {
    state.passcode(subject, now).filter(|passcode| passcode.is_valid_for(password))
}

/// Withdraws a user's passcode. Returns false if they have none.
pub async fn withdraw(
    ports: &Ports,
    actor: &Actor,
    subject: KeyedHash,
    note: &str,
) -> Result<bool, AppError> {
    let state = ports.current_state().await?;
    let Some(&Passcode { secret, .. }) = state.passcode(subject, ports.now()) else { return Ok(false) };
    // Below feature level 8 only its use removes a passcode.
    let (action, note) = if state.level() >= FeatureLevel::EIGHTH {
        (Action::WithdrawPasscode(subject), note.to_owned())
    } else {
        (Action::SpendPasscode { subject, secret }, format!("{note}: withdrawn"))
    };
    match ports.commit_with_detail(actor.clone(), action, Some(ports.seal_detail(&note)?)).await {
        Err(error) if error.code == ErrorCode::TokenInvalid => Ok(false),
        result => result.map(|_| true),
    }
}

/// Does below feature level 8 what a revocation does from then on. A failure is only logged.
pub(crate) async fn withdraw_unrevoked(ports: &Ports, actor: &Actor, subject: KeyedHash) {
    if !ports.has_level(FeatureLevel::EIGHTH)
        && ports.consensus.local_state().passcode(subject, ports.now()).is_some()
        && let Err(error) = withdraw(ports, actor, subject, "the account has changed").await
    {
        tracing::warn!(failure = %error, "could not withdraw the passcode of a user whose account has changed");
    }
}

//! Generates, assigns and withdraws passcodes. Only a keyed hash goes into the log.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::authentication::passcode::{Passcode, PasscodeText};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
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
        Ok(Self { secret: hash_passcode(ports, source, subject, &text)?, text })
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
    if state.passcode(subject, ports.now()).is_none() {
        return Ok(false);
    }
    let action = Action::WithdrawPasscode(subject);
    match ports.commit_with_detail(actor.clone(), action, Some(ports.seal_detail(note)?)).await {
        Err(error) if error.code == ErrorCode::TokenInvalid => Ok(false),
        result => result.map(|_| true),
    }
}

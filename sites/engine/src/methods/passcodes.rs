//! Generates, assigns and withdraws passcodes. Only a keyed hash goes into the log.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::authentication::passcode::{Passcode, PasscodeText};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::policy::ManagementPolicy;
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

/// How long a passcode is valid, unless an operator chooses another time.
pub(crate) fn default_hours(policy: &ManagementPolicy) -> u64 {
    policy.helpdesk.passcode_hours.map_or(24, u64::from)
}

/// How long a passcode waits for the user's objection. Without a mail server they would not learn of it.
pub(crate) fn delay(ports: &Ports, policy: &ManagementPolicy) -> Option<Span> {
    let sends_email = ports.local_config().is_some_and(|config| config.general.email.is_some());
    policy.safeguards.passcode_delay.filter(|_| sends_email)
}

/// Who has assigned a passcode. It is part of the hash, so the state needs no field for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PasscodeSource {
    /// An operator. It does not work for staff.
    Helpdesk,
    /// An administrator, by the command line or the API.
    Administrator,
    /// A manager or deputy. It works for no privileged user, and outside not alone.
    Voucher,
}

/// The keyed hash of a user's passcode.
pub fn hash_passcode(
    ports: &Ports,
    source: PasscodeSource,
    subject: KeyedHash,
    text: &PasscodeText,
) -> Result<KeyedHash, VaultError> {
    // No passcode has a space.
    let suffix: &[u8] = match source {
        PasscodeSource::Helpdesk => b"",
        PasscodeSource::Administrator => b" by an administrator",
        PasscodeSource::Voucher => b" by a voucher",
    };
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

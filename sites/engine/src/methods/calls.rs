//! The number of a call, and what operator and caller share through the state.

use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use passquorum_domain::authentication::email_code::EmailCodeText;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::Timestamp;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

const DIGITS: u8 = 6;
pub const NUMBER_FIELD: &str = "number";
pub(crate) const CALL_ENDED: MessageKey = MessageKey("call-ended");

#[derive(Serialize, Deserialize)]
pub(crate) struct CallTerms {
    pub(crate) number: String,
    pub(crate) operator_name: String,
    pub(crate) tasks: Vec<HelpdeskTask>,
    pub(crate) audit_note: String,
}

pub(crate) fn find_recent_decline(
    state: &RealmState,
    subject: KeyedHash,
    now: Timestamp,
) -> Option<Timestamp> {
    state.live_events(Some(subject), EventKind::CallDeclined, now).next().map(|decline| decline.at)
}

pub(crate) fn generate_number(ports: &Ports) -> String {
    let mut random = [0; 16];
    ports.entropy.fill(&mut random);
    EmailCodeText::from_random(random, DIGITS).expose().to_owned()
}

pub(crate) fn hash_number(ports: &Ports, subject: KeyedHash, number: &str) -> Result<KeyedHash, AppError> {
    let parsed = EmailCodeText::parse(number, DIGITS);
    let digits = parsed.as_ref().map_or("", EmailCodeText::expose);
    let data = format!("passquorum call {subject} {digits}");
    Ok(ports.vault.keyed_hash(KeyPurpose::Passcode, data.as_bytes())?)
}

pub(crate) fn seal(ports: &Ports, subject: KeyedHash, value: &impl Serialize) -> Result<Sealed, AppError> {
    let plaintext = Zeroizing::new(serde_json::to_vec(value).map_err(AppError::internal)?);
    Ok(ports.vault.seal(KeyPurpose::Exchange, &subject.0, &plaintext)?)
}

pub(crate) fn open<T: DeserializeOwned>(
    ports: &Ports,
    subject: KeyedHash,
    sealed: &Sealed,
) -> Result<T, AppError> {
    let plaintext = ports.vault.open(KeyPurpose::Exchange, &subject.0, sealed)?;
    serde_json::from_slice(&plaintext).map_err(AppError::internal)
}

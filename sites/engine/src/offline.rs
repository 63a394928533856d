//! Offline reset: the response with which a computer far from the network takes its user's new password. The Self-Service
//! and the Helpdesk site share this; `docs/offline-protocol.md` has the protocol.
//!
//! Invariants: whatever speaks against a response is found before the password is set; a response is committed only after the
//! directory has taken the password, and shown only after it is committed; only the run that asked reads it again.
//!
//! In another order, a computer could take a password that the domain refused.

pub mod management;
pub mod spelling;

use crate::app::App;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey};
use crate::ports::Ports;
use crate::users::objects;
use crate::visitor::FormData;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{ComputerAccount, ComputerName, UserRecord};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::offline::{ChallengeRef, ChallengeRefusal, OfflineChange, OfflineKey};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_offline::code::{Challenge, CodeError, ResponseCode};
use passquorum_offline::keys::{PublicKey, SecretKey};
use passquorum_offline::pairing::PairingKey;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// The fields of a form, and the parameters of the link in a computer's QR code.
pub const COMPUTER_FIELD: &str = "computer";
pub const CHALLENGE_FIELD: &str = "challenge";

/// What a computer shows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfflineChallenge(pub ComputerName, pub Challenge);

impl OfflineChallenge {
    /// Returns none if the form has errors or no challenge.
    pub fn from_form(form: &FormData, problems: &mut FieldErrors) -> Option<Self> {
        let input = form.text(CHALLENGE_FIELD).filter(|input| !input.trim().is_empty())?;
        let computer = ComputerName::parse(form.text(COMPUTER_FIELD).unwrap_or(""));
        let computer =
            problems.check(COMPUTER_FIELD, computer.map_err(|_| MessageKey("offline-name-invalid")));
        let challenge = input.parse().map_err(|error| match error {
            CodeError::Length { .. } => MessageKey("offline-challenge-length"),
            CodeError::InvalidChar(_) | CodeError::Mistyped => MessageKey("offline-challenge-mistyped"),
        });
        computer
            .zip(problems.check(CHALLENGE_FIELD, challenge))
            .map(|(computer, challenge)| Self(computer, challenge))
    }
}

/// Who asks for a response.
pub struct OfflineRequester<'a> {
    pub actor: Actor,
    pub user: &'a UserRecord,
    pub subject: KeyedHash,
    /// The same for each repetition of the form, and for nothing else.
    pub run: KeyedHash,
    /// The note for the audit.
    pub note: String,
}

pub enum PreparedResponse {
    /// The password may be set now.
    New(Box<PendingResponse>),
    /// This run has set this password and got this response before.
    Repeated(ResponseCode),
}

/// A response that must not be shown yet.
pub struct PendingResponse {
    response: ResponseCode,
    actor: Actor,
    change: OfflineChange,
    note: String,
}

/// Commits a response, if one is pending. Call it once the directory has taken the password.
pub async fn commit_response(
    pending: Option<Box<PendingResponse>>,
    ports: &Ports,
) -> Result<Option<ResponseCode>, AppError> {
    let Some(pending) = pending else { return Ok(None) };
    let PendingResponse { response, actor, change, note } = *pending;
    let committed = async {
        ports.commit_with_detail(actor, Action::Offline(change), Some(ports.seal_detail(&note)?)).await
    };
    match committed.await {
        Ok(_) => Ok(Some(response)),
        Err(error) => Err(AppError::new(ErrorCode::UnknownOutcome)
            .with_message(MessageKey("offline-no-response"))
            .with_cause(error)),
    }
}

/// Why there is no response.
#[derive(Debug, Clone, Copy)]
enum OfflineRefusal {
    AccountClosed,
    OtherDomain,
    NotAllowed,
    NotEnrolled,
    OtherComputer,
    Realm(ChallengeRefusal),
}

impl OfflineRefusal {
    fn to_field_error(self) -> (&'static str, Message) {
        match self {
            Self::AccountClosed => (CHALLENGE_FIELD, MessageKey("offline-account-closed").into()),
            Self::OtherDomain => (CHALLENGE_FIELD, MessageKey("offline-not-for-you").into()),
            Self::NotAllowed => (COMPUTER_FIELD, MessageKey("offline-not-allowed").into()),
            Self::NotEnrolled => (COMPUTER_FIELD, MessageKey("offline-not-enrolled").into()),
            Self::OtherComputer => (CHALLENGE_FIELD, MessageKey("offline-other-computer").into()),
            Self::Realm(ChallengeRefusal::Revoked) => (COMPUTER_FIELD, MessageKey("offline-revoked").into()),
            Self::Realm(ChallengeRefusal::UnknownKey) => {
                (COMPUTER_FIELD, MessageKey("offline-unknown-key").into())
            }
            Self::Realm(ChallengeRefusal::AlreadyUsed) => {
                (CHALLENGE_FIELD, MessageKey("offline-answered").into())
            }
            Self::Realm(ChallengeRefusal::Closed { until }) => {
                (CHALLENGE_FIELD, MessageKey("offline-restored").with("until", until))
            }
        }
    }
}

/// Calculates the response for a new password. Returns none, with a problem, if the realm gives none.
pub async fn prepare_response(
    app: &App,
    requester: OfflineRequester<'_>,
    challenge: &OfflineChallenge,
    password: &Password,
    problems: &mut FieldErrors,
) -> Result<Option<PreparedResponse>, AppError> {
    let note = AuditNote(&requester.note).for_computer(&challenge.0);
    match compute_response(app, &requester, challenge, password, &note).await? {
        Ok(prepared) => Ok(Some(prepared)),
        Err(refusal) => {
            let (field, message) = refusal.to_field_error();
            let note = format!("{note}: {message}");
            app.ports
                .record_audit(requester.actor, AuditEvent::ChallengeRefused, Some(requester.subject), &note)
                .await?;
            problems.add(field, message);
            Ok(None)
        }
    }
}

async fn compute_response(
    app: &App,
    requester: &OfflineRequester<'_>,
    &OfflineChallenge(ref name, challenge): &OfflineChallenge,
    password: &Password,
    note: &str,
) -> Result<Result<PreparedResponse, OfflineRefusal>, AppError> {
    let ports = &app.ports;
    if requester.user.status.disabled || requester.user.status.expired {
        return Ok(Err(OfflineRefusal::AccountClosed));
    }
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    // The administrators of another domain could give an account there the GUID of any user here.
    let is_user_domain =
        |domain: &ConnectionId| config.is_same_domain(*domain, requester.user.user.connection);
    let Some(domain) = config.general.offline_domain().filter(is_user_domain) else {
        return Ok(Err(OfflineRefusal::OtherDomain));
    };
    let directory = ports.directories.open(domain).await?;
    let known = state.known_objects(domain);
    let groups = objects::present_names(&known, &*directory, &config.general.offline.computers).await?;
    let computer = directory.find_computer(name, &groups).await?;
    let Some(computer) = computer.filter(|computer| computer.is_member && !computer.is_disabled) else {
        return Ok(Err(OfflineRefusal::NotAllowed));
    };
    let (key, pairing) = match find_pairing(ports, &state, &computer, challenge)? {
        Ok(found) => found,
        Err(refusal) => return Ok(Err(refusal)),
    };
    let user = Uuid::from_bytes_le(requester.user.user.guid.0);
    let password = password.clone();
    let response =
        app.hasher.run(move || pairing.derive_response(challenge, user, password.expose())).await?;
    let response = response.map_err(AppError::internal)?;
    let hash_input = [&computer.guid.0, challenge.to_compact_string().as_bytes()].concat();
    let hash = ports.vault.keyed_hash(KeyPurpose::OfflineResponse, &hash_input)?;
    let challenge = ChallengeRef { computer: computer.guid, key, hash };
    Ok(match state.offline().refusal_for(&challenge, ports.now()) {
        Some(ChallengeRefusal::AlreadyUsed)
            if stored_response(ports, &state, requester.run)? == Some(response) =>
        {
            Ok(PreparedResponse::Repeated(response))
        }
        Some(refusal) => Err(OfflineRefusal::Realm(refusal)),
        None => {
            let OfflineRequester { subject, run, .. } = *requester;
            let sealed = ports.vault.seal(
                KeyPurpose::OfflineResponse,
                &run.0,
                response.to_compact_string().as_bytes(),
            )?;
            let change = OfflineChange::Answer { challenge, subject, run, response: sealed };
            let actor = requester.actor.clone();
            let note = note.to_owned();
            Ok(PreparedResponse::New(Box::new(PendingResponse { response, actor, change, note })))
        }
    })
}

/// The keys with which the computer made this challenge.
fn find_pairing(
    ports: &Ports,
    state: &RealmState,
    computer: &ComputerAccount,
    challenge: Challenge,
) -> Result<Result<(PublicKey, PairingKey), OfflineRefusal>, AppError> {
    let Some(enrolment) = &computer.enrolment else { return Ok(Err(OfflineRefusal::NotEnrolled)) };
    let mut refusal = OfflineRefusal::OtherComputer;
    for keys in &enrolment.keys {
        let Some(realm_key) = state.offline().key(keys.realm) else {
            refusal = OfflineRefusal::Realm(ChallengeRefusal::UnknownKey);
            continue;
        };
        let secret = ports.vault.open(
            KeyPurpose::OfflineKey,
            &OfflineKey::context(realm_key.public),
            &realm_key.secret,
        )?;
        let secret = SecretKey::from_bytes(secret.as_slice().try_into().map_err(AppError::internal)?);
        let pairing = PairingKey::for_realm(Uuid::from_bytes_le(computer.guid.0), &secret, &keys.computer);
        if let Some(pairing) = pairing.ok().filter(|pairing| pairing.verify_challenge(challenge)) {
            return Ok(Ok((realm_key.public, pairing)));
        }
    }
    Ok(Err(refusal))
}

/// The response that a run has got, as long as a computer may take it.
pub fn stored_response(
    ports: &Ports,
    state: &RealmState,
    run: KeyedHash,
) -> Result<Option<ResponseCode>, AppError> {
    let Some(stored) = state.offline().response_for(run, ports.now()) else { return Ok(None) };
    let plaintext = ports.vault.open(KeyPurpose::OfflineResponse, &run.0, &stored.response)?;
    String::from_utf8_lossy(&plaintext).parse().map(Some).map_err(AppError::internal)
}

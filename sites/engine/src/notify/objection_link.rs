//! The link "This was not me" in a notice, and the alert to administrators about its use.
//!
//! The realm stores no link: its code is the user and the time of the notice, with a keyed hash of both. The code is the fragment of
//! the URL, which browsers send to no server or proxy.

use super::{EmailDraft, common_parameters, link_url, seal_email, user_parameters};
use crate::error::AppError;
use crate::ports::Ports;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ObjectGuid, UserRecord, UserRef};
use passquorum_domain::email::{EmailAddress, EmailParameter, EmailParameters, EmailTemplate};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use subtle::ConstantTimeEq as _;
use uuid::Uuid;
use zeroize::Zeroizing;

/// Where the link leads.
pub const OBJECTION_PATH: &str = "/self-service/not-me";
const TAG_BYTES: usize = 16;

/// Adds the link to the values of a notice, if the policy has links. Without a policy it is enough that any has them.
pub(crate) fn add(
    ports: &Ports,
    policy: Option<&ManagementPolicy>,
    user: &UserRef,
    values: EmailParameters,
) -> EmailParameters {
    match build_url(ports, policy, user) {
        Some(url) => values.with(EmailParameter::ObjectionLink, &url),
        None => values,
    }
}

fn build_url(ports: &Ports, policy: Option<&ManagementPolicy>, user: &UserRef) -> Option<Zeroizing<String>> {
    let state = ports.consensus.local_state();
    let candidates = policy.map_or(state.config()?.policies.as_slice(), std::slice::from_ref);
    let policy = candidates.iter().find(|policy| policy.safeguards.objection_link)?;
    let url = link_url(ports, policy, OBJECTION_PATH);
    let code = sign(ports, user, ports.now())?;
    Some(Zeroizing::new(format!("{url}#{}", *code)))
}

/// Returns none on a node without the realm key.
fn sign(ports: &Ports, user: &UserRef, notified_at: Timestamp) -> Option<Zeroizing<String>> {
    let payload =
        [user.connection.0.as_bytes().as_slice(), &user.guid.0, &notified_at.0.to_be_bytes()].concat();
    let hash_input = [b"link for an objection ".as_slice(), &payload].concat();
    let tag = Zeroizing::new(ports.vault.keyed_hash(KeyPurpose::Passcode, &hash_input).ok()?.0);
    let bytes = Zeroizing::new([payload.as_slice(), tag.get(..TAG_BYTES)?].concat());
    Some(Zeroizing::new(URL_SAFE_NO_PAD.encode(bytes)))
}

/// The user and the time of the notice, if the realm wrote this link.
pub(crate) fn verify(ports: &Ports, link: &str) -> Option<(UserRef, Timestamp)> {
    let code = link.rsplit('#').next()?.trim();
    let (user, notified_at) = parse_unverified(code)?;
    let signed = sign(ports, &user, notified_at)?;
    bool::from(signed.as_bytes().ct_eq(code.as_bytes())).then_some((user, notified_at))
}

/// The user and the time that a code claims.
#[must_use]
pub fn parse_unverified(code: &str) -> Option<(UserRef, Timestamp)> {
    let bytes = Zeroizing::new(URL_SAFE_NO_PAD.decode(code).ok()?);
    let (connection, rest) = bytes.split_first_chunk()?;
    let (guid, rest) = rest.split_first_chunk()?;
    let notified_at = Timestamp(u64::from_be_bytes(*rest.first_chunk()?));
    let connection = ConnectionId(Uuid::from_bytes(*connection));
    let user = UserRef { connection, guid: ObjectGuid(*guid), dc: String::new() };
    Some((user, notified_at))
}

/// The emails to administrators, which no setting turns off. Without the account's record they name its id.
pub(crate) fn compose_alerts(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    record: Option<&UserRecord>,
    spares_passcode: bool,
) -> Result<Vec<SealedEmail>, AppError> {
    let Some(settings) = &config.general.email else { return Ok(Vec::new()) };
    let values = match record {
        Some(record) => user_parameters(ports, record, ""),
        None => common_parameters(ports).with(EmailParameter::Account, &user.guid.to_string()),
    };
    let values = if spares_passcode { values.with(EmailParameter::SparedPasscode, "") } else { values };
    let draft = EmailDraft {
        template: EmailTemplate::AdministratorObjection,
        policy: None,
        language: None,
        values: &values,
    };
    let seal = |to: &EmailAddress| {
        seal_email(ports, settings, to.clone(), draft).map(|(id, content)| SealedEmail { id, content })
    };
    settings.administrators.iter().map(seal).collect()
}

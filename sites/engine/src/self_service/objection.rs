//! Commits a user's "This was not me". It works without the directory. The visitor learns only what it did.

use super::ObjectionOutcome;
use crate::attempt::limits;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::{grants, method_id};
use crate::notify::objection_link::{self, DisputedNotice};
use crate::notify::promise;
use crate::ports::Ports;
use crate::users;
use crate::users::stored_profile::{self, StoredProfile};
use crate::visitor::{FormData, Visitor};
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::objection::{NewObjection, Objection};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::email::EmailParameter;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, PromisedEmails, TrustChange};
use passquorum_domain::state::contact::ContactChange;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::timeout;

const LOOKUP_TIMEOUT: Duration = Duration::from_secs(3);

pub(super) async fn submit(
    ports: &Ports,
    visitor: &Visitor,
    form: &FormData,
) -> Result<ObjectionOutcome, AppError> {
    let origin = visitor.origin();
    let source = limits::count_source(ports, origin).await?;
    let notice = objection_link::verify(ports, form.text("link").unwrap_or_default())
        .ok_or_else(|| AppError::bad_input(MessageKey("link-not-whole")))?;
    let DisputedNotice { user, at: notified_at, .. } = &notice;
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let subject = users::subject(ports, user)?;
    let (record, profile) = timeout(LOOKUP_TIMEOUT, read_account(ports, user)).await.ok().flatten().unzip();
    let used = notice.used_methods(ports, possible_methods(&state, config, subject));
    let only_alerts =
        state.is_recovery_notice(subject, *notified_at, &used.clone().unwrap_or_default(), ports.now());
    let variant = if notice.is_about_contact {
        Some(EmailParameter::Contact)
    } else {
        only_alerts.then_some(EmailParameter::OnlyAlerted)
    };
    let alerts = objection_link::compose_alerts(ports, config, user, record.as_ref(), variant).await?;
    let name = record.map_or_else(|| user.guid.to_string(), |record| record.account);
    let note = AuditNote::visit(&name, origin);
    let objection = NewObjection { subject, notified_at: *notified_at, is_staff: false, alerts };
    if notice.is_about_contact {
        let (action, detail) = (Action::Contact(ContactChange::Object(objection)), ports.seal_detail(&note)?);
        ports.commit_with_detail(Actor::Anonymous, action, Some(detail)).await.map_err(explain_void_link)?;
        source.refund(ports).await;
        return Ok(ObjectionOutcome::ContactSuspended);
    }
    if only_alerts {
        return alert(ports, &state, objection, &note).await.map(|()| ObjectionOutcome::OnlyAlerted);
    }
    let request = request_id(ports, visitor, subject, *notified_at)?;
    let methods = disputed_methods(&state, &objection, used, profile.as_ref());
    let action = Action::Trust(
        subject,
        Box::new(TrustChange::Object {
            objection,
            account: grants::mask_account(ports, subject, user)?,
            methods,
        }),
    );
    ports
        .commit_with_id(request, Actor::Anonymous, action, Some(ports.seal_detail(&note)?))
        .await
        .map_err(explain_void_link)?;

    // A repeated form succeeds even after the lock has ended.
    ports.current_state().await?.objection_lock_end(subject, ports.now()).ok_or_else(void_link_error)?;
    source.refund(ports).await;
    Ok(ObjectionOutcome::Locked)
}

fn possible_methods(
    state: &RealmState,
    config: &RealmConfig,
    subject: KeyedHash,
) -> impl Iterator<Item = MethodId> {
    let settings = &config.general.factors;
    let outside =
        settings.available_factors().into_iter().map(|factor| method_id::for_factor(&factor, None, settings));
    state.credentials(subject).map(MethodId::from).chain(outside).chain([
        MethodId::Answers,
        MethodId::PrivateAddress,
        MethodId::WorkAddress,
        MethodId::RecordedContact,
    ])
}

/// The methods that the task used, and the parts of the profile that were written since. The command adds new credentials.
fn disputed_methods(
    state: &RealmState,
    objection: &NewObjection,
    used: Option<BTreeSet<MethodId>>,
    profile: Option<&StoredProfile>,
) -> BTreeSet<MethodId> {
    // A used link must not count again because of what the user has done since.
    let later = state
        .objection(objection.subject, objection.notified_at)
        .filter(|latest| objection.notified_at <= latest.at);
    let period = Objection::disputed_period(
        objection.notified_at,
        later.map_or(Timestamp(u64::MAX), |later| later.at),
    );
    let mut methods = used.unwrap_or_else(|| state.credentials_used_in(objection.subject, &period).collect());
    methods.extend(state.profile_written_in(objection.subject, &period));
    methods.retain(|method| match method {
        MethodId::Answers => profile.is_none_or(StoredProfile::has_answers),
        MethodId::PrivateAddress => {
            state.private_address(objection.subject).is_some()
                || profile.is_none_or(StoredProfile::has_private_address)
        }
        _ => true,
    });
    methods
}

/// Tells the administrators and the audit, once for all links so far.
async fn alert(
    ports: &Ports,
    state: &RealmState,
    objection: NewObjection,
    note: &str,
) -> Result<(), AppError> {
    let NewObjection { subject, notified_at, alerts, .. } = objection;
    if ports.now() >= notified_at.plus(Objection::LINK_LIFETIME) {
        return Err(void_link_error());
    }
    let subject = Some(subject);
    let earlier = state.recent_events(subject, EventKind::ObjectionAlerted).latest;
    if earlier.iter().all(|alert| alert.at < notified_at) {
        let action = Action::Record { event: AuditEvent::Objected { until: Timestamp(0) }, subject };
        let (detail, emails) = (ports.seal_detail(note)?, PromisedEmails { subject, emails: alerts });
        promise::commit(ports, &Actor::Anonymous, action, Some(detail), emails).await?;
    }
    Ok(())
}

fn explain_void_link(error: AppError) -> AppError {
    if error.code == ErrorCode::TokenInvalid { void_link_error() } else { error }
}

fn void_link_error() -> AppError {
    AppError::new(ErrorCode::Forbidden).with_message(MessageKey("objection-void"))
}

async fn read_account(ports: &Ports, user: &UserRef) -> Option<(UserRecord, StoredProfile)> {
    let directory = ports.directories.open(user.connection).await.ok()?;
    Some((directory.read_user(user).await.ok()?, stored_profile::read(ports, &*directory, user).await.ok()?))
}

/// A browser that repeats its form, such as after a failover, gets the first answer.
fn request_id(
    ports: &Ports,
    visitor: &Visitor,
    subject: KeyedHash,
    notified_at: Timestamp,
) -> Result<RequestId, AppError> {
    let browser = visitor.browser();
    let hash_input =
        [b"passquorum objection".as_slice(), browser.as_bytes(), &subject.0, &notified_at.0.to_be_bytes()]
            .concat();
    let KeyedHash(hash) = ports.vault.keyed_hash(KeyPurpose::Session, &hash_input)?;
    Ok(RequestId::Client(
        uuid::Builder::from_random_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid(),
    ))
}

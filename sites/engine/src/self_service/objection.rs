//! Commits a user's "This was not me". It works without the directory. The visitor learns only whether a passcode still works.

use crate::attempt::limits;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::notify::objection_link;
use crate::ports::Ports;
use crate::users::{self, standing};
use crate::visitor::{FormData, Visitor};
use passquorum_domain::authentication::objection::NewObjection;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use std::time::Duration;
use tokio::time::timeout;

const LOOKUP_TIMEOUT: Duration = Duration::from_secs(3);

pub(super) async fn submit(ports: &Ports, visitor: &Visitor, form: &FormData) -> Result<bool, AppError> {
    let origin = visitor.origin();
    let source = limits::count_source(ports, origin).await?;
    let (user, notified_at) = objection_link::verify(ports, form.text("link").unwrap_or_default())
        .ok_or_else(|| AppError::bad_input(MessageKey("link-not-whole")))?;
    let config = ports.current_config().await?;
    let subject = users::subject(ports, &user)?;
    let account = timeout(LOOKUP_TIMEOUT, read_account(ports, &config, &user)).await.ok().flatten();
    let (record, is_staff) = account.unzip();
    let is_staff = is_staff == Some(true);
    let spares_passcode = ports.current_state().await?.would_spare_passcode(subject, is_staff, ports.now());
    let alerts = objection_link::compose_alerts(ports, &config, &user, record.as_ref(), spares_passcode)?;
    let name = record.map_or_else(|| user.guid.to_string(), |record| record.account);
    let detail = Some(ports.seal_detail(&format!("{name:?} from {origin}"))?);
    let objection = NewObjection { subject, notified_at, is_staff, alerts };
    let request = request_id(ports, visitor, subject, notified_at)?;
    match ports.commit_with_id(request, Actor::Anonymous, Action::Object(Box::new(objection)), detail).await {
        Ok(_) => {
            let state = ports.current_state().await?;
            // A repeated form succeeds even after the lock has ended.
            state.objection_lock_end(subject, ports.now()).ok_or_else(void_link_error)?;
            source.refund(ports).await;
            Ok(state.has_spared_passcode(subject, ports.now()))
        }
        Err(error) if error.code == ErrorCode::TokenInvalid => Err(void_link_error()),
        Err(error) => Err(error),
    }
}

fn void_link_error() -> AppError {
    AppError::new(ErrorCode::Forbidden).with_message(MessageKey("objection-void"))
}

/// The account, and whether it is one of the staff.
async fn read_account(ports: &Ports, config: &RealmConfig, user: &UserRef) -> Option<(UserRecord, bool)> {
    let matches = users::find_by_ref(ports, config, user).await.ok()??;
    let is_staff =
        standing::assess(config, &matches).await.is_ok_and(|assessment| assessment.standing.is_staff());
    Some(((*matches.first.record).clone(), is_staff))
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

//! Ends the suspension of methods after an objection.

use crate::error::AppError;
use crate::locale::MessageKey;
use crate::notify::promise;
use crate::ports::Ports;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, PromisedEmails, TrustChange};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;

/// Only a visitor who has passed the method reads it.
pub(crate) const METHOD_SUSPENDED: MessageKey = MessageKey("method-suspended");

/// For a visitor who has passed a method during the lock of an objection.
pub(crate) fn lock_error(until: Timestamp) -> AppError {
    AppError::excused(MessageKey("objection-locked").with("until", until))
}

/// Ends the lock of the user's objection, and lets all suspended methods work again.
pub(crate) async fn clear_objection(
    ports: &Ports,
    actor: &Actor,
    subject: KeyedHash,
    note: &str,
    emails: PromisedEmails,
) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    if !state.has_open_objection(subject, ports.now()) && state.contact_objection(subject).is_none() {
        return Err(AppError::new(ErrorCode::NotFound).with_message(MessageKey("objection-none")));
    }
    let action = Action::Trust(subject, Box::new(TrustChange::ClearObjection));
    promise::commit(ports, actor, action, Some(ports.seal_detail(note)?), emails).await.map(drop)
}

/// Follows the replacement or removal of a part of the profile. After a failure it stays suspended until the objection is cleared.
pub(crate) async fn release(ports: &Ports, actor: &Actor, subject: KeyedHash, method: MethodId) {
    if ports.consensus.local_state().is_suspended(subject, &method)
        && let Err(error) =
            ports.commit(actor.clone(), Action::Trust(subject, Box::new(TrustChange::Release(method)))).await
    {
        tracing::warn!(failure = %error, "could not end the suspension of a replaced method");
    }
}

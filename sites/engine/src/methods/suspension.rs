//! Ends the suspension of methods after an objection.

use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, TrustChange};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;

/// Only a visitor who has passed the method reads it.
pub(crate) const METHOD_SUSPENDED: MessageKey = MessageKey("method-suspended");

/// Whether an operator who may unlock the user's self-service can clear an objection.
pub(crate) fn is_clearable(state: &RealmState, subject: KeyedHash, now: Timestamp) -> bool {
    state.has_open_objection(subject, now) && state.level() >= FeatureLevel::TENTH
}

/// Ends the lock of the user's objection, and lets all suspended methods work again. Below feature level 10 an operator cannot.
pub(crate) async fn clear_objection(
    ports: &Ports,
    actor: &Actor,
    subject: KeyedHash,
    note: &str,
) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    if !state.has_open_objection(subject, ports.now()) {
        return Err(AppError::new(ErrorCode::NotFound).with_message(MessageKey("objection-none")));
    }
    let action = if state.level() >= FeatureLevel::TENTH {
        Action::Trust(subject, Box::new(TrustChange::ClearObjection))
    } else if state.objection_lock_end(subject, ports.now()).is_some() {
        Action::LiftLock(subject)
    } else {
        Action::Record { event: AuditEvent::LockLifted, subject: Some(subject) }
    };
    ports.commit_with_detail(actor.clone(), action, Some(ports.seal_detail(note)?)).await?;
    if state.level() < FeatureLevel::TENTH {
        ports
            .record_audit(
                Actor::Realm,
                AuditEvent::LockLifted,
                Some(subject),
                &format!("{note}: objection cleared"),
            )
            .await?;
    }
    Ok(())
}

/// Follows the replacement or removal of a part of the profile. After a failure it stays suspended until the objection is cleared.
pub(crate) async fn release(ports: &Ports, actor: &Actor, subject: KeyedHash, method: MethodId) {
    if ports.has_level(FeatureLevel::TENTH)
        && ports.consensus.local_state().is_suspended(subject, &method)
        && let Err(error) =
            ports.commit(actor.clone(), Action::Trust(subject, Box::new(TrustChange::Release(method)))).await
    {
        tracing::warn!(failure = %error, "could not end the suspension of a replaced method");
    }
}

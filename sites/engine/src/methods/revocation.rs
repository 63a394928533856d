//! Ends what a user has proved so far, after a change in the directory. Changes of the state do so by themselves.

use crate::ports::Ports;
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::KeyedHash;

/// `by` is the run that made the change, which continues. A failure is only logged: runs, sessions and passcodes also compare the
/// account with the one that they began with.
pub(crate) async fn revoke_proofs(
    ports: &Ports,
    actor: &Actor,
    subject: KeyedHash,
    except_run: Option<SessionId>,
) {
    if let Err(error) = ports.commit(actor.clone(), Action::RevokeProofs { subject, by: except_run }).await {
        tracing::warn!(failure = %error, "could not end the open tasks and sessions of a user");
    }
}

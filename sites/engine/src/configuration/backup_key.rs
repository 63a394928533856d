//! Lets this node create the key for scheduled backups, which it keeps until an operator confirms a copy.

use crate::error::AppError;
use crate::notify::promise;
use crate::ports::Ports;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::backups::{BackupChange, BackupKeyStep};
use passquorum_domain::state::command::{Action, PromisedEmails};

/// The key is on the disk before the realm encrypts anything for it.
pub async fn create(ports: &Ports, actor: Actor, alerts: PromisedEmails) -> Result<(), AppError> {
    let recipient = ports.backups.create_key().await;
    let recipient = recipient.map_err(|error| AppError::new(error.code()).with_message(error.to_string()))?;
    commit_step(ports, actor, recipient, BackupKeyStep::Created, alerts).await
}

pub async fn commit_step(
    ports: &Ports,
    actor: Actor,
    recipient: String,
    step: BackupKeyStep,
    alerts: PromisedEmails,
) -> Result<(), AppError> {
    let detail = Some(ports.seal_detail(&recipient)?);
    let change = BackupChange::Key { node: ports.consensus.node_id(), recipient, step };
    promise::commit(ports, &actor, Action::Backup(change), detail, alerts).await.map(drop)
}

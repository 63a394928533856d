//! Removes the profiles of users who have left, by the same steps as an administrator's task. A change of the configuration stops the
//! run. The next run does the rest under the new configuration.

use crate::error::AppError;
use crate::ports::Ports;
use crate::profile_tasks::{
    self, ProfileTaskError, ProgressListener, RemovalSelection, TaskContext, TaskProgress,
};
use futures::future::join;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::daily_task::TaskCount;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use std::sync::Arc;
use tokio::sync::mpsc;

/// Handles one domain, as long as this node leads.
pub(super) async fn unregister(
    ports: &Ports,
    connection: ConnectionId,
    is_leader: impl Fn() -> bool,
) -> Result<TaskCount, AppError> {
    let config = ports.current_config().await?;
    let scope = config.general.leavers.iter().find(|scope| scope.connection == connection);
    let Some((scope, connection)) = scope.zip(config.connection(connection)) else {
        return Ok(TaskCount::default());
    };
    let context = TaskContext { ports: Arc::new(ports.clone()), actor: Actor::Realm, dry_run: false };
    let scope = scope.clone();
    let selection = RemovalSelection::Leavers { scope, config: Arc::clone(&config) };
    let (sender, mut receiver) = mpsc::channel::<TaskProgress>(1);
    let work =
        profile_tasks::unregister(&context, connection, &selection, false, ProgressListener::new(sender));
    let is_config_unchanged =
        || ports.local_config().is_some_and(|current| current.revision == config.revision);
    // Closing the channel ends the work.
    let listen = async {
        let mut last = TaskProgress::default();
        while let Some(progress) = receiver.recv().await.filter(|_| is_leader() && is_config_unchanged()) {
            last = progress;
        }
        receiver.close();
        last
    };
    let (result, progress) = join(work, listen).await;
    match result {
        Ok(()) => {
            let TaskProgress { changed, failed, .. } = progress;
            Ok(TaskCount { people: changed, failed, ..TaskCount::default() })
        }
        Err(ProfileTaskError::Disconnected) => Err(AppError::new(ErrorCode::ConditionFailed)),
        Err(ProfileTaskError::Failed(error)) => Err(error),
    }
}

//! Removes the profiles of users who have left, by the same steps as an administrator's task. A change of the configuration stops the
//! run. The next run does the rest under the new configuration.

use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::profile_tasks::{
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
    leads: impl Fn() -> bool,
) -> Result<TaskCount, AppError> {
    let config = ports.current_config().await?;
    let scope = config.general.leavers.iter().find(|scope| scope.connection == connection);
    let Some((scope, connection)) = scope.zip(config.connection(connection)) else {
        return Ok(TaskCount::default());
    };
    let desk = TaskContext { ports: Arc::new(ports.clone()), actor: Actor::Realm, dry_run: false };
    let who = RemovalSelection::Leavers { scope: scope.clone(), config: Arc::clone(&config) };
    let (lines, mut received) = mpsc::channel::<TaskProgress>(1);
    let work = profile_tasks::unregister(&desk, connection, &who, false, ProgressListener::new(lines));
    let is_as_read = || ports.local_config().is_some_and(|now| now.revision == config.revision);
    // Closing the channel ends the work.
    let listen = async {
        let mut last = TaskProgress::default();
        while let Some(progress) = received.recv().await.filter(|_| leads() && is_as_read()) {
            last = progress;
        }
        received.close();
        last
    };
    let (done, progress) = join(work, listen).await;
    match done {
        Ok(()) => {
            let TaskProgress { changed, failed, .. } = progress;
            Ok(TaskCount { people: changed, failed, ..TaskCount::default() })
        }
        Err(ProfileTaskError::Disconnected) => Err(AppError::new(ErrorCode::ConditionFailed)),
        Err(ProfileTaskError::Failed(failure)) => Err(failure),
    }
}

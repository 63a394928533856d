//! The emails to users whose credentials a bulk task has removed. They follow the removal, as fast as the mail server takes them.

use super::{CONCURRENT_USERS, open_users, seal_users, user_ref};
use crate::error::AppError;
use crate::methods::credential_emails;
use crate::ports::Ports;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::bulk_task::{BulkMeasures, BulkPlan, BulkStep, BulkTask, RemovalNotice};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::TaskAdvance;
use passquorum_domain::types::ids::{BulkTaskId, ConnectionId};

/// Queues the next emails of one task, and returns whether it could.
pub(super) async fn advance(ports: &Ports, state: &RealmState) -> bool {
    if !state.has_room_for_task_emails(TaskAdvance::MAX_EMAILS) {
        return false;
    }
    let tasks: Vec<_> = state.bulk_tasks().filter(|(_, task)| !task.unnotified.is_empty()).collect();
    for (id, task) in tasks {
        let emails = TaskEmails { ports, state, id, task };
        match emails.queue_batch().await {
            Ok(()) => return true,
            Err(error) => {
                tracing::warn!(task = %id, failure = %error, "cannot queue the emails of a bulk task now; trying again");
            }
        }
    }
    false
}

/// Lets the leader write to users whose credentials were removed without an email.
pub(crate) async fn notify_later(
    ports: &Ports,
    actor: &Actor,
    connection: ConnectionId,
    guids: &[ObjectGuid],
    note: &str,
) -> Result<(), AppError> {
    let measures = BulkMeasures { unregister: true, ..BulkMeasures::default() };
    for chunk in guids.chunks(BulkTask::MAX_USERS) {
        let id = BulkTaskId(random_uuid(&*ports.entropy));
        let plan =
            BulkPlan { connection, measures, users: u32::try_from(chunk.len()).map_err(AppError::internal)? };
        let step = BulkStep::Announce { plan, users: seal_users(ports, id, chunk.iter().copied())? };
        ports
            .commit_with_detail(actor.clone(), Action::BulkTask { id, step }, Some(ports.seal_detail(note)?))
            .await?;
    }
    Ok(())
}

struct TaskEmails<'a> {
    ports: &'a Ports,
    state: &'a RealmState,
    id: BulkTaskId,
    task: &'a BulkTask,
}

impl TaskEmails<'_> {
    async fn queue_batch(&self) -> Result<(), AppError> {
        let guids = open_users(self.ports, self.state, self.id)?;
        let next: Vec<u32> = self.task.unnotified.iter().take(TaskAdvance::MAX_EMAILS).collect();
        let notices =
            stream::iter(next).map(|index| self.compose_notice(&guids, index)).buffered(CONCURRENT_USERS);
        let step = BulkStep::Notify(notices.try_collect().await?);
        self.ports.commit(Actor::Realm, Action::BulkTask { id: self.id, step }).await.map(drop)
    }

    async fn compose_notice(&self, guids: &[ObjectGuid], index: u32) -> Result<RemovalNotice, AppError> {
        let guid =
            guids.get(index as usize).ok_or_else(|| AppError::internal("a bulk task's list is too short"))?;
        let user = user_ref(self.task.plan.connection, *guid);
        let started_at = self.task.approved.as_ref().unwrap_or(&self.task.requested).at;
        let email = credential_emails::compose_all_removed(self.ports, &user, started_at).await?;
        Ok(RemovalNotice { index, subject: crate::users::subject(self.ports, &user)?, email })
    }
}

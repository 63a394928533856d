//! Removes the profiles, credentials and passcodes of named users, of the members of a group, or of all users below an object.
//! They get an email if they lose a credential.

use super::{
    ProfileAction, ProfileOutcome, ProfileTaskError, ProfileWrite, ProgressListener, TaskContext,
    UserProblem, batches, logon_name, to_user_failure,
};
use crate::audit::note::AuditNote;
use crate::bulk_task;
use crate::error::AppError;
use crate::methods::credential_emails;
use crate::profiles::profile_store::{self, StoredProfile};
use crate::user_methods::removal::remove_stored;
use crate::users;
use futures::future::try_join_all;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, LoginName, ObjectGuid, UserRef};
use passquorum_domain::ports::{Directory, DirectoryErrorKind, ListedUser, UserFilter};
use passquorum_domain::state::audit::ProfileTask;
use passquorum_domain::state::personal_data::{PersonRemoval, Removal};
use passquorum_domain::types::error_code::ErrorCode;
use serde::Deserialize;
use std::sync::Arc;
use tokio::sync::Mutex;

/// The users whose profiles are removed.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RemovalSelection {
    Users(Vec<String>),
    /// The members of a group: direct, nested and primary.
    Group(DistinguishedName),
    /// All users below an object.
    Below(DistinguishedName),
}

impl RemovalSelection {
    fn describe(&self) -> String {
        match self {
            Self::Users(users) => AuditNote::user_list(users),
            Self::Group(group) => format!("members of {group}"),
            Self::Below(below) => format!("below {below}"),
        }
    }
}

struct SelectedUser {
    user: UserRef,
    account: String,
}

struct UnregisterRun {
    config: Arc<RealmConfig>,
    remove_unreadable: bool,
    /// The users whose email could not be queued with the removal.
    unnotified: Mutex<Vec<ObjectGuid>>,
}

/// Removes the profiles. A profile that cannot be decrypted may belong to another realm, so it stays unless `remove_unreadable` is set. A
/// selection without users leaves no audit record.
pub async fn unregister(
    context: &TaskContext,
    connection: &DomainConnection,
    selection: &RemovalSelection,
    remove_unreadable: bool,
    mut listener: ProgressListener,
) -> Result<(), ProfileTaskError> {
    let directory = context.ports.directories.open(connection.id).await?;
    // After this read, the node's own state has every credential and passcode from before the task.
    let config = context.ports.current_config().await?;
    let mut registered = Vec::new();
    let mut unregistered = Vec::new();
    let selected = list_selected(connection, &*directory, selection, &mut listener).await?;
    let state = context.ports.consensus.local_state();
    for (user, has_profile) in selected {
        let subject = users::subject(&context.ports, &user.user)?;
        if has_profile
            || state.credentials(subject).next().is_some()
            || state.passcode(subject, context.ports.now()).is_some()
        {
            registered.push(user);
        } else if !context.dry_run {
            unregistered.push(subject);
        }
    }
    drop(state);
    let mut total = registered.len() as u64;
    if let RemovalSelection::Users(users) = selection {
        total = users.len() as u64;
    }
    listener.progress.total = Some(total);
    if total == 0 && unregistered.is_empty() {
        return listener.finish().await;
    }
    let note = format!("domain {}: {}", connection.alias, selection.describe());
    context.begin(ProfileTask::Unregister, &note).await?;
    let removal = UnregisterRun { config, remove_unreadable, unnotified: Mutex::default() };
    let result = async {
        if let RemovalSelection::Users(users) = selection {
            for users in batches(users.clone()) {
                let plan = |user| plan_for_name(context, connection, &directory, user, &removal);
                context.run_batch(ProfileTask::Unregister, users, &mut listener, plan).await?;
            }
        }
        for batch in batches(registered) {
            let plan = |user| plan_removal(context, connection, &directory, user, &removal);
            context.run_batch(ProfileTask::Unregister, batch, &mut listener, plan).await?;
        }
        // They are not counted, but may have a session or be verified at the helpdesk.
        for batch in batches(unregistered) {
            let removals = batch.into_iter().map(|subject| {
                remove_stored(
                    &context.ports,
                    &context.actor,
                    PersonRemoval::new(subject, Removal::Registration),
                    &note,
                )
            });
            try_join_all(removals).await?;
            listener.report().await?;
        }
        listener.report().await
    }
    .await;
    // A task that has stopped early owes its emails too.
    let unnotified = removal.unnotified.into_inner();
    let note = format!("profiles unregister, {note}");
    if let Err(error) =
        bulk_task::notify_later(&context.ports, &context.actor, connection.id, &unnotified, &note).await
    {
        tracing::warn!(failure = %error, users = unnotified.len(), "some users get no email about their removed methods");
    }
    result?;
    context.finish(ProfileTask::Unregister, listener).await
}

/// The users in the selected groups and OUs, each with whether they have a profile.
async fn list_selected(
    connection: &DomainConnection,
    directory: &dyn Directory,
    selection: &RemovalSelection,
    listener: &mut ProgressListener,
) -> Result<Vec<(SelectedUser, bool)>, ProfileTaskError> {
    let details = UserFilter { with_details: true, ..UserFilter::default() };
    let (name, filter) = match selection {
        RemovalSelection::Users(_) => return Ok(Vec::new()),
        RemovalSelection::Group(group) => (group, UserFilter { member_of: Some(group.clone()), ..details }),
        RemovalSelection::Below(ou) => (ou, UserFilter { base: Some(ou.clone()), ..details }),
    };
    let missing = || {
        AppError::new(ErrorCode::NotFound)
            .with_message(format!("{name} does not exist in {}.", connection.alias))
    };
    if !directory.find_missing(std::slice::from_ref(name)).await?.is_empty() {
        return Err(missing().into());
    }
    let mut pages = match directory.list_users(&filter).await {
        Err(error) if error.reason == DirectoryErrorKind::NotFound => return Err(missing().into()),
        pages => pages?,
    };
    let mut found = Vec::new();
    while let Some(page) = pages.next_page().await? {
        found.extend(page.into_iter().map(|ListedUser { user, account, profile, .. }| {
            (SelectedUser { user, account }, profile.is_some())
        }));
        listener.report().await?;
    }
    Ok(found)
}

/// Removes a user's credentials and their passcode or link, each with its own audit record. Returns whether they had any.
async fn remove_credentials(
    context: &TaskContext,
    listed: &SelectedUser,
    name: &str,
    removal: &UnregisterRun,
) -> Result<bool, ProfileTaskError> {
    let subject = users::subject(&context.ports, &listed.user)?;
    let ports = &*context.ports;
    let state = ports.consensus.local_state();
    let has_credentials = state.credentials(subject).next().is_some();
    let has_any = has_credentials || state.passcode(subject, ports.now()).is_some();
    if context.dry_run {
        return Ok(has_any);
    }
    let mut person = PersonRemoval::new(subject, Removal::Registration);
    let mut needs_email = has_credentials;
    let has_room = state.has_room_for_task_emails(1);
    if needs_email
        && has_room
        && let Ok(email) = credential_emails::compose_all_removed(ports, &listed.user, ports.now()).await
    {
        person.emails.extend(email);
        needs_email = false;
    }
    remove_stored(ports, &context.actor, person, name).await?;
    if needs_email {
        removal.unnotified.lock().await.push(listed.user.guid);
    }
    Ok(has_any)
}

async fn plan_for_name(
    context: &TaskContext,
    connection: &DomainConnection,
    directory: &Arc<dyn Directory>,
    login: String,
    removal: &UnregisterRun,
) -> Result<ProfileAction, ProfileTaskError> {
    match bulk_task::find_by_name(&context.ports, &**directory, &removal.config, connection, &login).await? {
        Ok(ListedUser { user, account, .. }) => {
            plan_removal(context, connection, directory, SelectedUser { user, account }, removal).await
        }
        Err(reason) => {
            let code =
                if LoginName::parse(&login).is_ok() { ErrorCode::NotFound } else { ErrorCode::BadInput };
            Ok(ProfileAction::Done(ProfileOutcome::Failed(UserProblem::new(&login, code, reason))))
        }
    }
}

async fn plan_removal(
    context: &TaskContext,
    connection: &DomainConnection,
    directory: &Arc<dyn Directory>,
    listed: SelectedUser,
    removal: &UnregisterRun,
) -> Result<ProfileAction, ProfileTaskError> {
    let user = &listed.user;
    let name = logon_name(connection, &listed.account);
    // Credentials belong to this realm, whatever the attribute holds.
    let had_credentials = remove_credentials(context, &listed, &name, removal).await?;
    let current = match directory.read_profile(user).await {
        Ok(current) if current.value.is_none() && had_credentials => {
            return Ok(ProfileAction::Done(ProfileOutcome::Changed));
        }
        Ok(current) if current.value.is_none() => return Ok(ProfileAction::Done(ProfileOutcome::Unchanged)),
        Ok(current) => current,
        Err(error) => return to_user_failure(&name, error).map(ProfileAction::Done),
    };
    if !removal.remove_unreadable
        && matches!(profile_store::open(&context.ports, user, &current), StoredProfile::Foreign)
    {
        let reason = "it cannot be decrypted and may belong to another realm; it was not changed";
        let problem = UserProblem::new(&name, ErrorCode::ForeignValue, reason);
        return Ok(ProfileAction::Done(ProfileOutcome::Failed(problem)));
    }
    let directory = Arc::clone(directory);
    Ok(ProfileAction::Write(ProfileWrite { directory, user: listed.user, name, current, next: None }))
}

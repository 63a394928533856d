//! Moves profiles to the present attribute and seals them under the present data key.
//! Readers find every profile at every moment: they look in both attributes and open what older keys seal.
//!
//! One audit record covers 64 profiles, so that a migration does not push out all other records. It may name users whose
//! change then failed.

use super::{
    ProfileOutcome, ProfileTaskError, ProgressListener, TaskContext, UserProblem, count_users, logon_name,
    to_user_failure,
};
use crate::error::AppError;
use crate::profiles::profile_store::{self, RegisteredProfile, StoredProfile};
use crate::profiles::stored_answers;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::ports::ListedUser;
use passquorum_domain::ports::{Directory, DirectoryErrorKind, ProfileFilter, UserFilter};
use passquorum_domain::state::audit::ProfileTask;
use passquorum_domain::types::error_code::ErrorCode;

/// How often a profile is tried that another program or user changes at the same time.
const MAX_TRIES: usize = 3;

/// What to do with profiles that passquorum did not write last.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RewriteHandling {
    /// Leave them, and count them as failed.
    Skip,
    /// Accept them, with an audit record for each user.
    Accept,
}

impl RewriteHandling {
    fn task(self) -> ProfileTask {
        match self {
            Self::Skip => ProfileTask::Migrate,
            Self::Accept => ProfileTask::AcceptRewritten,
        }
    }
}

/// Migrates the profiles of one connection.
pub async fn migrate(
    context: &TaskContext,
    connection: &DomainConnection,
    rewritten: RewriteHandling,
    mut listener: ProgressListener,
) -> Result<(), ProfileTaskError> {
    listener
        .progress
        .warnings
        .extend(context.ports.consensus.local_state().backup_status().missing_key_warning());
    let directory = context.ports.directories.open(connection.id).await?;
    let directory = directory.as_ref();
    let all_profiles = UserFilter { profile: ProfileFilter::InEitherAttribute, ..UserFilter::default() };
    let unmoved = UserFilter { profile: ProfileFilter::InFormerAttribute, ..UserFilter::default() };
    context.begin(rewritten.task(), &format!("domain {}", connection.alias)).await?;
    let total = count_users(directory, &unmoved, &mut listener).await?
        + count_users(directory, &all_profiles, &mut listener).await?;
    listener.progress.total = Some(total);
    listener.report().await?;
    // Profiles in the former attribute are always written again, since that moves them.
    for (filter, force) in [(&unmoved, true), (&all_profiles, false)] {
        let action = |user| migrate_user(context, connection, directory, user, force, rewritten);
        context.for_each_user(directory, filter, &mut listener, action).await?;
    }
    context.finish(rewritten.task(), listener).await
}

async fn migrate_user(
    context: &TaskContext,
    connection: &DomainConnection,
    directory: &dyn Directory,
    listed: ListedUser,
    force: bool,
    rewritten: RewriteHandling,
) -> Result<ProfileOutcome, ProfileTaskError> {
    let user = &listed.user;
    let name = logon_name(connection, &listed.account);
    let failed = |code, reason: &str| Ok(ProfileOutcome::Failed(UserProblem::new(&name, code, reason)));
    let state = context.ports.consensus.local_state();
    let generation = state.keys().map(|keys| keys.sealing);
    for _ in 0..MAX_TRIES {
        let current = match directory.read_profile(user).await {
            Ok(current) => current,
            Err(error) => return to_user_failure(&name, error),
        };
        let Some(value) = &current.value else { return Ok(ProfileOutcome::Unchanged) };
        let is_due = force || profile_store::needs_reseal(value, generation);
        let (registered, is_accepted) = match profile_store::open(&context.ports, user, &current) {
            StoredProfile::Rewritten(registered) if rewritten == RewriteHandling::Accept => {
                (registered, true)
            }
            StoredProfile::Rewritten(_) => {
                let reason = "it is not the profile that this realm wrote last; it was not changed";
                return failed(ErrorCode::ProfileRewritten, reason);
            }
            StoredProfile::Profile(_) if !is_due => return Ok(ProfileOutcome::Unchanged),
            StoredProfile::Profile(registered) => (registered, false),
            // A restored realm uses the numbers of lost keys again, so the number proves nothing.
            StoredProfile::Empty | StoredProfile::Foreign => {
                let reason = "it cannot be decrypted: it belongs to another realm or key, or was changed; it was not changed now";
                return failed(ErrorCode::ForeignValue, reason);
            }
        };
        if context.dry_run {
            return Ok(ProfileOutcome::Changed);
        }
        let RegisteredProfile { profile, requirements } = registered;
        let profile =
            stored_answers::reseal(&*context.ports.vault, user.guid, profile).map_err(AppError::from)?;
        let sealed = profile_store::seal_for(
            &context.ports,
            user,
            RegisteredProfile { profile, requirements },
            &current,
        )?;
        if is_accepted {
            context.audit_batch(rewritten.task(), &[user]).await?;
        }
        match profile_store::write(&context.permit()?, directory, user, &current, Some(&sealed)).await {
            Ok(()) => return Ok(ProfileOutcome::Changed),
            Err(error) if error.reason == DirectoryErrorKind::Changed => {}
            Err(error) => return to_user_failure(&name, error),
        }
    }
    failed(ErrorCode::ConditionFailed, "other changes came in at the same time; run the migration again")
}

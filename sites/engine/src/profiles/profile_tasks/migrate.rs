//! Moves profiles to the present attribute and seals them under the present data key.
//! Readers find every profile at every moment: they look in both attributes and open what older keys seal.

use super::{Listener, Outcome, Stopped, TaskContext, UserProblem, about, count, name_of};
use crate::failure::Failure;
use crate::profiles::kept_answers;
use crate::profiles::profile_store::{self, Registered, Stored};
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::ListedUser;
use passquorum_domain::ports::{Directory, DirectoryReason, HavingProfile, Listing};
use passquorum_domain::state::audit::ProfileTask;
use passquorum_domain::types::error_code::ErrorCode;

/// How often a profile is tried that another program or user changes at the same time.
const TRIES: usize = 3;

/// What to do with profiles that passquorum did not write last.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Rewritten {
    /// Leave them, and count them as failed.
    Left,
    /// Accept them, with an audit record for each user.
    Accepted,
}

impl Rewritten {
    fn task(self) -> ProfileTask {
        match self {
            Self::Left => ProfileTask::Migrate,
            Self::Accepted => ProfileTask::AcceptRewritten,
        }
    }
}

/// Migrates the profiles of one connection.
pub async fn migrate(
    context: &TaskContext,
    connection: &DomainConnection,
    rewritten: Rewritten,
    mut listener: Listener,
) -> Result<(), Stopped> {
    let directory = context.ports.directories.open(connection.id).await?;
    let directory = directory.as_ref();
    let everyone = Listing { profile: HavingProfile::Anywhere, ..Listing::default() };
    let unmoved = Listing { profile: HavingProfile::InFormerAttribute, ..Listing::default() };
    context.begin(rewritten.task(), &format!("domain {}", connection.alias)).await?;
    let all =
        count(directory, &unmoved, &mut listener).await? + count(directory, &everyone, &mut listener).await?;
    listener.progress.of = Some(all);
    listener.report().await?;
    // Profiles in the former attribute are always written again, since that moves them.
    for (listing, always) in [(&unmoved, true), (&everyone, false)] {
        let act = |user| one(context, connection, directory, user, always, rewritten);
        context.go_over(directory, listing, &mut listener, act).await?;
    }
    context.finish(rewritten.task(), listener).await
}

async fn one(
    context: &TaskContext,
    connection: &DomainConnection,
    directory: &dyn Directory,
    listed: ListedUser,
    always: bool,
    rewritten: Rewritten,
) -> Result<Outcome, Stopped> {
    let user = &listed.user;
    let name = name_of(connection, &listed.account);
    let failed = |code, why: &str| Ok(Outcome::Failed(UserProblem::new(&name, code, why)));
    let state = context.ports.consensus.local();
    let sealing = state.keys().map(|keys| keys.sealing);
    for _ in 0..TRIES {
        let held = match directory.read_profile(user).await {
            Ok(held) => held,
            Err(error) => return about(&name, error),
        };
        let Some(value) = &held.value else { return Ok(Outcome::Unchanged) };
        let is_due = always || profile_store::is_older(value, sealing);
        let (registered, is_accepted) = match profile_store::open(&context.ports, user, &held) {
            Stored::Rewritten(registered) if rewritten == Rewritten::Accepted => (registered, true),
            Stored::Rewritten(_) => {
                let why = "it is not the profile that this realm wrote last; it was not changed";
                return failed(ErrorCode::ProfileRewritten, why);
            }
            _ if !is_due => return Ok(Outcome::Unchanged),
            Stored::Profile(registered) => (registered, false),
            Stored::Nothing | Stored::Foreign => {
                let why = "it cannot be decrypted: it belongs to another realm or key, or was changed; it was not changed now";
                return failed(ErrorCode::ForeignValue, why);
            }
        };
        if context.dry_run {
            return Ok(Outcome::Changed);
        }
        let Registered { profile, made_under } = registered;
        let profile =
            kept_answers::sealed_anew(&*context.ports.vault, user.guid, profile).map_err(Failure::from)?;
        let sealed =
            profile_store::seal_for(&context.ports, user, Registered { profile, made_under }, &held)?;
        if is_accepted {
            context.note(rewritten.task(), &[user]).await?;
        }
        match profile_store::write(&context.permit()?, directory, user, &held, Some(&sealed)).await {
            Ok(()) => return Ok(Outcome::Changed),
            Err(error) if error.reason == DirectoryReason::Changed => {}
            Err(error) => return about(&name, error),
        }
    }
    failed(ErrorCode::ConditionFailed, "other changes came in at the same time; run the migration again")
}

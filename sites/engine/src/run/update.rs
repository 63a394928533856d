//! Decides whether a user must choose new security questions during a run, or may skip that step.
//!
//! If the helpdesk demanded new questions, the user chooses them when they reset a forgotten password, right after they have proved
//! who they are. Other tasks do not ask for it: their proof may be too weak for a new password, and so also for new questions, which
//! give access to one.

use super::RunContext;
use crate::profiles::profile_store::{self, RegisteredProfile, StoredProfile};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, EditProfile};

/// Whether the user must choose new questions now. Never after a change in this run, since the earlier steps must keep their
/// positions. Also not for unknown names or unreadable profiles: the next steps report these.
pub(crate) async fn is_due(context: &RunContext<'_>) -> bool {
    // One method may be less than new questions need, and the operator allows only a password.
    if context.progress.consent.is_some() {
        return false;
    }
    let is_proof = context.run_config.current_activity(context.progress).is_some_and(Activity::authenticates);
    let has_acted = context.run_config.has_completed(context.progress, Activity::needs_proof);
    let activities = context.run_config.activities();
    let first = first_change_index(activities).and_then(|first| activities.get(first));
    let resets = matches!(first, Some(Activity::ResetPassword(_)));
    if !is_proof || has_acted || !resets || !context.policy().is_ok_and(ManagementPolicy::registers_questions)
    {
        return false;
    }
    read_profile(context).await.is_some_and(|registered| registered.is_outdated())
}

/// Whether the user's profile meets the present policy. If the profile cannot be read the answer is no, so that the step itself reports the
/// reason.
pub(crate) async fn profile_meets_policy(context: &RunContext<'_>) -> bool {
    let Ok(policy) = context.policy() else { return false };
    let meets_policy = |RegisteredProfile { profile, requirements }: RegisteredProfile| {
        policy.qa.is_satisfied_by(&profile, requirements)
    };
    read_profile(context).await.is_some_and(meets_policy)
}

/// The user's valid profile, if it can be read.
async fn read_profile(context: &RunContext<'_>) -> Option<RegisteredProfile> {
    let user = context.user()?;
    let stored = match context.open_directory(user).await {
        Ok(directory) => directory.read_profile(user).await,
        Err(error) => {
            tracing::warn!(failure = %error, "cannot check whether a user has to update their profile");
            return None;
        }
    };
    match stored {
        Ok(stored) => match profile_store::open(&context.app.ports, user, &stored) {
            StoredProfile::Profile(registered) => Some(registered),
            StoredProfile::Empty | StoredProfile::Rewritten(_) | StoredProfile::Foreign => None,
        },
        Err(error) => {
            tracing::warn!(%error, "cannot check whether a user has to update their profile");
            None
        }
    }
}

/// The position of the first activity that changes something. The registration of a private address does not count.
fn first_change_index(activities: &[Activity]) -> Option<usize> {
    activities.iter().position(|activity| activity.traits().follows_new_questions)
}

/// Inserts the step for new questions before the first change, unless that change is this step.
pub(crate) fn insert_profile_step(mut activities: Vec<Activity>) -> Vec<Activity> {
    let first = first_change_index(&activities);
    if let Some(first) =
        first.filter(|first| !matches!(activities.get(*first), Some(Activity::EditProfile(_))))
    {
        activities.insert(first, Activity::EditProfile(EditProfile::default()));
    }
    activities
}

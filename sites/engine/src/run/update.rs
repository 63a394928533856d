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
    let proves = context.stage.present(context.progress).is_some_and(Activity::authenticates);
    let acted = context.stage.has_acted(context.progress);
    let activities = context.stage.activities();
    let first = first_change(activities).and_then(|first| activities.get(first));
    let resets = matches!(first, Some(Activity::ResetPassword(_)));
    if !proves || acted || !resets || !context.policy().is_ok_and(ManagementPolicy::registers_questions) {
        return false;
    }
    registered(context).await.is_some_and(|registered| registered.is_outdated())
}

/// Whether the user's profile meets the present policy. If the profile cannot be read the answer is no, so that the step itself reports the
/// reason.
pub(crate) async fn satisfies(context: &RunContext<'_>) -> bool {
    let Ok(policy) = context.policy() else { return false };
    let fits = |RegisteredProfile { profile, made_under }: RegisteredProfile| {
        policy.qa.is_satisfied_by(&profile, made_under)
    };
    registered(context).await.is_some_and(fits)
}

/// The user's valid profile, if it can be read.
async fn registered(context: &RunContext<'_>) -> Option<RegisteredProfile> {
    let user = context.user()?;
    let held = match context.directory(user).await {
        Ok(directory) => directory.read_profile(user).await,
        Err(failure) => {
            tracing::warn!(%failure, "cannot check whether a user has to update their Q&A profile");
            return None;
        }
    };
    match held {
        Ok(held) => match profile_store::open(&context.app.ports, user, &held) {
            StoredProfile::Profile(registered) => Some(registered),
            StoredProfile::Empty | StoredProfile::Rewritten(_) | StoredProfile::Foreign => None,
        },
        Err(error) => {
            tracing::warn!(%error, "cannot check whether a user has to update their Q&A profile");
            None
        }
    }
}

/// The position of the first activity that changes something. The registration of a private address does not count.
fn first_change(activities: &[Activity]) -> Option<usize> {
    activities.iter().position(|activity| activity.traits().follows_new_questions)
}

/// Inserts the step for new questions before the first change, unless that change is this step.
pub(crate) fn inserted(mut activities: Vec<Activity>) -> Vec<Activity> {
    let first = first_change(&activities);
    if let Some(first) =
        first.filter(|first| !matches!(activities.get(*first), Some(Activity::EditProfile(_))))
    {
        activities.insert(first, Activity::EditProfile(EditProfile::default()));
    }
    activities
}

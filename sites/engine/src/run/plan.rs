//! The steps of a workflow.

use passquorum_domain::policy::workflow::{Activity, ChangePassword};

/// The steps for a list of activities. If the current password is only needed to change it, the page of the change asks for it. So it
/// is not carried from step to step, and no cookie ever contains a password. If a script surrounds the change, the password is also a
/// step of its own before: scripts run only for users who have proved who they are.
pub fn plan_steps(activities: &[Activity]) -> Vec<Activity> {
    let precedes_change = |position: usize| {
        let next_action = activities.iter().skip(position).find(|activity| activity.needs_proof());
        matches!(next_action, Some(Activity::ChangePassword(ChangePassword { hooks: None })))
    };
    let is_merged = |(position, activity): &(usize, &Activity)| {
        matches!(activity, Activity::AuthenticateWithPassword(_)) && precedes_change(*position)
    };
    activities
        .iter()
        .enumerate()
        .filter(|item| !is_merged(item))
        .map(|(_, activity)| activity.clone())
        .collect()
}

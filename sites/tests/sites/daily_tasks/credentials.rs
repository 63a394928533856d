//! The daily tasks and users who have credentials instead of a profile.

use super::*;
use crate::helpdesk_tasks::by_method::{add_app, reset_by_app, subject, take_methods};

#[tokio::test]
async fn a_user_with_only_an_app_is_invited_only_if_the_policy_asks_for_more() {
    for (min_methods, app_resets, invitations) in [(1, true, 0), (2, true, 1), (1, false, 1)] {
        let world = world(inviting(&[]));
        take_methods(&world, min_methods);
        if app_resets {
            reset_by_app(&world);
        }
        add_app(&world, "alice").await;
        send_all(&world);
        let (tasks, _leads) = leader(&world, 1);
        world.clock.forward(DAY);
        finish(&world, &tasks).await;
        assert_eq!(
            queued_emails(&world).len(),
            invitations,
            "with at least {min_methods}, app resets: {app_resets}"
        );
    }
}

#[tokio::test]
async fn a_user_who_has_left_loses_their_credentials_and_an_active_user_does_not() {
    let world = world(EnforcementRules::default());
    take_methods(&world, 1);
    for account in ["alice", "bob"] {
        add_app(&world, account).await;
    }
    world.directory.edit("bob", |user| user.record.status.disabled = true);
    let config = world.consensus.state().config().unwrap().clone();
    let general = GeneralSettings { leavers: config.policies[0].scope.clone(), ..config.general.clone() };
    world.consensus.configure(ConfigChange::SetGeneral(general));
    let (tasks, _leads) = leader(&world, 1);
    world.clock.forward(DAY);
    finish(&world, &tasks).await;
    let has = |account| world.consensus.state().credentials(subject(&world, account)).count();
    assert_eq!((has("alice"), has("bob")), (1, 0));
}

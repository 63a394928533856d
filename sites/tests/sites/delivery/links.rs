//! Which accounts in connected systems a link for a first password sets.

use super::*;
use crate::method_list::first_password::{allow_links, open, sent};
use passquorum_domain::ports::{Clock as _, DirectoryErrorKind};
use passquorum_domain::types::time::Span;

/// Makes alice a new employee who has nothing to register, and opens her link.
pub(super) async fn open_link(world: &World) -> Browser {
    world.directory.edit("alice", |user| user.profile = None);
    allow_links(world);
    reconfigure(world, |config| {
        config.policies[0].workflows.retain(|workflow| workflow.kind != WorkflowKind::Register)
    });
    open(world, &sent(world).await).await.0
}

#[tokio::test]
async fn a_link_sets_only_new_and_unused_accounts() {
    for (age, has_logged_on, expected) in [
        (Some(1), false, SET),
        (Some(1), true, NOT_ALLOWED),
        (Some(400), false, NOT_ALLOWED),
        (None, false, NOT_ALLOWED),
    ] {
        let world = world().await;
        world.second.edit("alice", |user| {
            user.created = age.map(|days| world.clock.now().minus(Span::days(days)));
            user.has_logged_on = has_logged_on;
        });
        assert_contains(&choose(&mut open_link(&world).await, NEW).await, expected);
        assert_eq!(resets_there(&world), usize::from(expected == SET));
    }
}

#[tokio::test]
async fn a_retry_after_a_link_sets_no_used_account() {
    let world = world().await;
    let mut browser = open_link(&world).await;
    world.second.set_controller(Controller::Fails(DirectoryErrorKind::Unreachable));
    assert_contains(&choose(&mut browser, NEW).await, RETRY);
    world.second.set_controller(Controller::Up);
    assert_contains(&browser.post(STEP, &[("password", NEW)]).await, NOT_ALLOWED);
    assert_eq!(resets_there(&world), 0);
}

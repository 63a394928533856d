//! What becomes of an approval beside the usual case: a second operator's request, a failed task, a realm in the middle of an upgrade.

use super::approval::{decide, realm, request};
use super::by_method::{add_app, send, subject, take_methods};
use super::*;
use crate::staff::administrator;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::{CellKey, StateCell};
use passquorum_domain::types::feature_level::FeatureLevel;

#[tokio::test]
async fn both_operators_learn_that_one_request_replaces_the_other() {
    let world = realm(ApproverKind::Staff);
    let (mut first, mut second) =
        (hilda(&world).await, signed_in(&world, "n2", "olga", "Olga-0ld-Secret").await);
    request(&world, &mut first, "bob").await;
    assert!(find(&mut second, "bob").await.html.contains("hilda) has an open request for this user"));
    request(&world, &mut second, "bob").await;
    assert!(find(&mut second, "bob").await.html.contains("has replaced the one of Hilda Help"));
    assert!(find(&mut first, "bob").await.html.contains("olga) has replaced your request"));
}

#[tokio::test]
async fn an_approval_is_given_back_only_if_the_task_surely_had_no_effect() {
    for (controller, is_given_back) in
        [(Controller::Forbids, true), (Controller::Remembers, true), (Controller::Mute, false)]
    {
        let world = realm(ApproverKind::Staff);
        let mut operator = hilda(&world).await;
        let id = request(&world, &mut operator, "bob").await;
        decide(&mut administrator(&world).await, "admin", id, "approve").await;
        world.directory.set_controller(controller);
        act(&mut operator, "/helpdesk/reset", &named(&world, "bob", "1"), &[("how", "made")]).await;
        world.directory.set_controller(Controller::Up);
        assert_eq!(
            find(&mut operator, "bob").await.html.contains("/helpdesk/reset"),
            is_given_back,
            "{controller:?}"
        );
    }
}

#[tokio::test]
async fn a_request_without_its_methods_works_only_below_the_current_level() {
    let set_level = |world: &World, level| {
        let mut state = world.consensus.state();
        state.restore_cell(CellKey::Level, StateCell::Level(level)).unwrap();
        world.consensus.set_state(state);
    };
    for level_at_use in [FeatureLevel::FLOOR, FeatureLevel::CURRENT] {
        let world = realm(ApproverKind::Staff);
        take_methods(&world, 1);
        add_app(&world, "alice").await;
        let mut operator = hilda(&world).await;
        let vague = [("reason", "Showed her badge"), ("task-RemoveMethod", "on")];
        let refused = send(&world, &mut operator, "alice", &vague).await;
        refused.assert_message("lost-method-choose");
        assert!(
            refused.html.contains("value=\"Showed her badge\"")
                && refused.html.contains("name=\"task-RemoveMethod\" value=\"on\" checked")
        );

        set_level(&world, FeatureLevel::FLOOR);
        send(&world, &mut operator, "alice", &vague).await;
        let state = world.consensus.state();
        let id = state.approvals(world.clock.now()).next().unwrap().request.id;
        decide(&mut administrator(&world).await, "admin", id, "approve").await;
        set_level(&world, level_at_use);
        let method = state.credentials(subject(&world, "alice")).next().unwrap().id.to_string();
        let page = act(
            &mut operator,
            "/helpdesk/remove-method",
            &named(&world, "alice", "2"),
            &[("credential", &method)],
        )
        .await;
        assert_eq!(page.status == StatusCode::OK, level_at_use == FeatureLevel::FLOOR, "{}", page.html);
    }
}

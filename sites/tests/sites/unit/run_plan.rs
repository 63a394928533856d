//! The steps that are planned for a workflow.

use passquorum_domain::policy::workflow::{
    Activity, ActivityHooks, ChangePassword, EditProfile, PasswordAuthentication, Workflow, WorkflowKind,
};
use passquorum_domain::types::ids::WorkflowId;
use passquorum_sites_engine::run::plan;

#[test]
fn the_current_password_is_asked_for_where_it_is_changed() {
    for workflow in Workflow::defaults(|| WorkflowId(uuid::Uuid::nil())) {
        let plan = plan(&workflow.activities);
        if workflow.kind == WorkflowKind::ManagePasswords {
            assert_eq!(plan, vec![Activity::ChangePassword(ChangePassword::default())]);
        } else {
            assert_eq!(plan, workflow.activities);
        }
    }
}

#[test]
fn a_password_that_lets_somebody_do_something_else_first_is_asked_for_before_that() {
    for first in [Activity::EditProfile(EditProfile::default()), Activity::Custom(Box::default())] {
        let activities = vec![
            Activity::AuthenticateWithPassword(PasswordAuthentication {}),
            first,
            Activity::ChangePassword(ChangePassword::default()),
        ];
        assert_eq!(plan(&activities), activities);
    }
}

#[test]
fn nobody_comes_to_a_script_around_a_change_before_the_password_was_right() {
    let script = ActivityHooks { script: "fn pre_load(run) {}".to_owned(), ..ActivityHooks::default() };
    let activities = vec![
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::ChangePassword(ChangePassword { around: Some(Box::new(script)) }),
    ];
    assert_eq!(plan(&activities), activities);
}

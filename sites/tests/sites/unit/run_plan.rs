//! The steps that are planned for a workflow.

use passquorum_domain::policy::workflow::{
    Activity, ActivityHooks, ChangePassword, EditProfile, PasswordAuthentication, Workflow, WorkflowKind,
};
use passquorum_domain::types::ids::WorkflowId;
use passquorum_sites_engine::run::plan_steps;

#[test]
fn change_step_requests_the_current_password() {
    for workflow in Workflow::defaults(|| WorkflowId(uuid::Uuid::nil())) {
        let plan = plan_steps(&workflow.activities);
        if workflow.kind == WorkflowKind::ManagePasswords {
            assert_eq!(plan, vec![Activity::ChangePassword(ChangePassword::default())]);
        } else {
            assert_eq!(plan, workflow.activities);
        }
    }
}

#[test]
fn password_step_precedes_intermediate_activities() {
    for first in [Activity::EditProfile(EditProfile::default()), Activity::Custom(Box::default())] {
        let activities = vec![
            Activity::AuthenticateWithPassword(PasswordAuthentication {}),
            first,
            Activity::ChangePassword(ChangePassword::default()),
        ];
        assert_eq!(plan_steps(&activities), activities);
    }
}

#[test]
fn password_is_verified_before_change_hooks_run() {
    let script = ActivityHooks { script: "fn pre_load(run) {}".to_owned(), ..ActivityHooks::default() };
    let activities = vec![
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::ChangePassword(ChangePassword { hooks: Some(Box::new(script)) }),
    ];
    assert_eq!(plan_steps(&activities), activities);
}

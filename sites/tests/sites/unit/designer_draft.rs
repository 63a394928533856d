//! How the designer's buttons change a draft.

use passquorum_domain::policy::workflow::{Activity, CustomActivity, Workflow};
use passquorum_domain::types::ids::WorkflowId;
use passquorum_sites::admin::designer::draft::{ActivityOrigin, DesignerAction, WorkflowDraft, apply_action};
use passquorum_sites_engine::activity;
use uuid::Uuid;

/// A draft without activities.
fn empty() -> WorkflowDraft {
    let fresh = || WorkflowId(Uuid::nil());
    let workflow = Workflow::defaults(fresh).remove(0);
    WorkflowDraft::from_stored(Workflow { activities: Vec::new(), ..workflow })
}

fn names(draft: &WorkflowDraft) -> Vec<&'static str> {
    draft.workflow.activities.iter().map(activity::key).collect()
}

#[test]
fn a_press_says_what_it_does_and_nonsense_is_none() {
    assert_eq!(DesignerAction::parse("add.reset.0"), Some(DesignerAction::Add("reset", Some(0))));
    let copied = format!("add.{}.0", Uuid::from_u128(7));
    assert_eq!(DesignerAction::parse(&copied), Some(DesignerAction::Copy(Uuid::from_u128(7), Some(0))));
    assert_eq!(DesignerAction::parse("move.2.1"), Some(DesignerAction::Move { from: 2, to: 1 }));
    assert_eq!(DesignerAction::parse(""), Some(DesignerAction::Show));
    for nonsense in ["add", "add.nothing", "move.1", "move.1.x", "remove.-1", "save.1", "burn"] {
        assert_eq!(DesignerAction::parse(nonsense), None, "{nonsense}");
    }
}

#[test]
fn activities_are_added_moved_and_taken_out() {
    let mut draft = empty();
    let mut press = |value: &str| {
        let done = apply_action(&mut draft, DesignerAction::parse(value).unwrap())
            .map(|done| (done.index, done.message));
        (done, names(&draft).join(" "))
    };
    assert_eq!(press("add.reset").1, "reset");
    assert_eq!(press("add.questions.0").1, "questions reset");
    assert_eq!(press("add.unlock.99").1, "questions reset unlock");
    let (done, list) = press("move.2.1");
    assert_eq!(done, Some((Some(1), "Moved “Unlock account” to position 2 of 3.".to_owned())));
    assert_eq!(list, "questions unlock reset");
    assert_eq!(press("move.0.2").1, "unlock reset questions");
    assert_eq!(
        press("remove.1"),
        (Some((None, "Removed “Reset password”.".to_owned())), "unlock questions".to_owned())
    );
    for nothing in ["move.0.2", "move.2.0", "move.1.1", "remove.2", "show"] {
        assert_eq!(press(nothing), (None, "unlock questions".to_owned()), "{nothing}");
    }
}

#[test]
fn activity_origin_moves_with_the_activity() {
    let mut draft = empty();
    let badge = CustomActivity { name: "Badge".into(), ..CustomActivity::default() };
    draft.add(Activity::Custom(Box::new(badge)), None);
    for press in ["add.reset", "add.unlock", "move.0.2", "remove.0"] {
        apply_action(&mut draft, DesignerAction::parse(press).unwrap());
    }
    assert_eq!(names(&draft), ["unlock", "custom"]);
    let origins: Vec<_> = draft.workflow.activities.iter().map(ActivityOrigin::from_unsaved).collect();
    assert_eq!(draft.origins, origins);
}

//! The designer's form for the hooks of an activity.

use super::fixtures::posted;
use passquorum_domain::policy::workflow::{Activity, ActivityHooks, UnlockAccount};
use passquorum_sites::admin::designer::hooks::{inputs, read};
use passquorum_sites::admin::form::inputs::FormSection;

#[test]
fn unedited_form_preserves_the_hooks() {
    let full = ActivityHooks {
        script: "fn pre_load(run) {\n    show(\"Hello.\");\n}\n".to_owned(),
        reads: ["mail", "department"].map(|name| name.parse().unwrap()).into(),
        command: Some("ask_them".parse().unwrap()),
    };
    for hooks in [None, Some(Box::new(full))] {
        let activity = Activity::UnlockAccount(UnlockAccount { hooks });
        let mut fields = posted(&[FormSection::new("", "", inputs("a.0", &activity))]);
        let mut read_back = Activity::UnlockAccount(UnlockAccount::default());
        read(&mut fields, "a.0", &mut read_back);
        assert_eq!(read_back, activity);
        assert!(fields.take_problems().is_empty());
    }
}

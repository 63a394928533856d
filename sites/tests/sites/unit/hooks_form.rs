//! The designer's form for the hooks of an activity.

use super::fixtures::posted;
use passquorum_domain::policy::workflow::{Activity, ActivityHooks, UnlockAccount};
use passquorum_sites::admin::designer::hooks::{inputs, read};
use passquorum_sites::admin::form::inputs::FormSection;

#[test]
fn what_is_sent_back_untouched_is_the_same() {
    let full = ActivityHooks {
        script: "fn pre_load(run) {\n    show(\"Hello.\");\n}\n".to_owned(),
        reads: ["mail", "department"].map(|name| name.parse().unwrap()).into(),
        command: Some("ask_them".parse().unwrap()),
    };
    for around in [None, Some(Box::new(full))] {
        let activity = Activity::UnlockAccount(UnlockAccount { around });
        let mut fields = posted(&[FormSection::new("", "", inputs("a.0", &activity))]);
        let mut read_back = Activity::UnlockAccount(UnlockAccount::default());
        read(&mut fields, "a.0", &mut read_back);
        assert_eq!(read_back, activity);
        assert!(fields.take_problems().is_empty());
    }
}

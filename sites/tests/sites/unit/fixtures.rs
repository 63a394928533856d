//! Data that the tests of the Admin site's forms share.

use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{ControlKind, CustomActivity, FormControl, TextBounds};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::translations::Translations;
use passquorum_sites::admin::form::fields::FormReader;
use passquorum_sites::admin::form::inputs::FormSection;
use passquorum_sites_engine::visitor::FormData;
use uuid::Uuid;

fn german(text: &str) -> Translations {
    [(Language::german(), text)].into()
}

/// A custom activity with every kind of field.
pub(super) fn custom_activity() -> CustomActivity {
    let bounds = TextBounds { min_len: 4, max_len: 12 };
    let options = vec!["Red".to_owned(), "Blue".to_owned()];
    let kinds = [
        ControlKind::Text(bounds),
        ControlKind::Secret(bounds),
        ControlKind::Choice(options),
        ControlKind::Checkbox,
        ControlKind::Label,
    ];
    let in_german = Translations([(Language::german(), vec!["Rot".into(), "Blau".into()])].into());
    let control = |(number, kind)| FormControl {
        id: format!("field_{number}").parse().unwrap(),
        label: format!("Field {number}"),
        labels: german("Feld"),
        required: number % 2 == 0,
        options: match kind {
            ControlKind::Choice(_) => in_german.clone(),
            _ => Translations::default(),
        },
        kind,
    };
    CustomActivity {
        name: "Badge".into(),
        names: german("Ausweis"),
        instruction: "One.\n\nTwo.\n".into(),
        instructions: german("Eins.\n\nZwei.\n"),
        controls: (0..).zip(kinds).map(control).collect(),
        reads: ["mail", "department"].map(|name| name.parse().unwrap()).into(),
        script: "fn post_load(run) {\n    set(\"a\", 1);\n}\n".into(),
        command: Some("new_badge".parse().unwrap()),
    }
}

/// The fields that a browser sends if the form is left unchanged.
pub(super) fn posted(sections: &[FormSection]) -> FormReader {
    let inputs = sections.iter().flat_map(|section| &section.inputs);
    let pairs: Vec<_> =
        inputs.filter_map(|input| Some((input.name.clone(), input.initial_value()?))).collect();
    FormReader::new(FormData::from(pairs))
}

pub(super) fn group(name: &str, role: AdminRole) -> AdministratorGroup {
    let group = DistinguishedName::parse(&format!("CN={name},DC=x")).unwrap();
    AdministratorGroup { role, ..RoleScope { connection: ConnectionId(Uuid::nil()), group }.into() }
}

//! Reading and refilling the fields of the Admin site's forms.

use passquorum_domain::config::ConfigProblem;
use passquorum_domain::types::time::Span;
use passquorum_sites::admin::form::fields::{FormReader, refill};
use passquorum_sites::admin::form::inputs::{EditInput, FormSection, InputControl, attach_problems};
use passquorum_sites_engine::visitor::FormData;

#[test]
fn refill_restores_input_except_secrets() {
    let inputs = vec![
        EditInput::line("name", "Name", "", "old"),
        EditInput::checkbox("on", "On", "", true),
        EditInput::new("password", "Password", "", InputControl::Secret(None)),
    ];
    let mut sections = [FormSection::new("S", "", inputs)];
    let form = FormData::parse(b"name=new&password=planted").unwrap();
    refill(&mut sections, &FormReader::new(form));
    let problem = ConfigProblem { field: "name".into(), message: "too short".into() };
    attach_problems(&mut sections, &[problem]);
    let [section] = &sections;
    assert!(matches!(&section.inputs[0].control, InputControl::Line(value) if value == "new"));
    assert_eq!(section.inputs[0].problem.as_deref(), Some("too short"));
    assert!(matches!(section.inputs[1].control, InputControl::Checkbox(false)));
    assert!(matches!(section.inputs[2].control, InputControl::Secret(None)));
}

#[test]
fn every_unreadable_field_is_named_and_the_rest_is_kept() {
    let posted = b"threshold=five&duration=+60+&groups=CN%3Da,DC%3Dx%0D%0A%0D%0Anonsense%0D%0A&on=on";
    let mut fields = FormReader::new(FormData::parse(posted).unwrap());
    assert_eq!(fields.number("threshold", 3u32), 3);
    assert_eq!(fields.duration("duration", Span(0)), Span::seconds(60));
    assert_eq!(fields.distinguished_names("groups").len(), 1);
    assert!(fields.is_checked("on") && !fields.is_checked("off"));
    let named: Vec<_> = fields.take_problems().into_iter().map(|problem| problem.field).collect();
    assert_eq!(named, ["threshold", "groups"]);
}

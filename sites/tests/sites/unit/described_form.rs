//! Forms that are built from the descriptions of settings.

use super::fixtures::posted;
use passquorum_domain::config::RealmConfig;
use passquorum_sites::admin::form::fields::FormReader;
use passquorum_sites::admin::form::inputs::FormSection;
use passquorum_sites::admin::form::setting_inputs::{inputs, read};
use passquorum_sites_engine::settings::general::{MONITORING_SETTINGS, ORGANISATION_SETTINGS};
use passquorum_sites_engine::visitor::FormData;

#[test]
fn invalid_input_is_flagged_and_valid_input_kept() {
    let general = RealmConfig::empty().general;
    let settings = [ORGANISATION_SETTINGS, MONITORING_SETTINGS].concat();
    let typed = [
        ("g.organisation", "Corp"),
        ("g.session", "soon"),
        ("g.monitors", "10.0.0.1\nnonsense"),
        ("g.logging", "debug"),
    ];
    let pairs: Vec<_> = typed.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
    let mut fields = FormReader::new(FormData::from(pairs));
    let read = read(&mut fields, "g", &settings, &general);
    assert_eq!((read.organisation.as_str(), read.session), ("Corp", general.session));
    assert_eq!((read.monitors.len(), read.logging.len()), (0, 1));
    let problems = fields.take_problems();
    let named: Vec<_> = problems.iter().map(|problem| problem.field.as_str()).collect();
    assert_eq!(named, ["g.session", "g.monitors"]);
    assert!(problems[1].message.starts_with("entry 2 cannot be read: "), "{problems:?}");
}

#[test]
fn a_form_that_is_sent_back_untouched_changes_nothing() {
    let mut general = RealmConfig::empty().general;
    general.session.0 = 61_500;
    let settings = [ORGANISATION_SETTINGS, MONITORING_SETTINGS].concat();
    let mut fields = posted(&[FormSection::new("", "", inputs("g", &settings, &general))]);
    assert_eq!(read(&mut fields, "g", &settings, &general), general);
    assert!(fields.take_problems().is_empty());
}

#[test]
fn networks_may_stand_in_one_line() {
    let pairs = vec![("g.monitors".to_owned(), "10.0.0.0/8, 192.168.0.0/16;".to_owned())];
    let mut fields = FormReader::new(FormData::from(pairs));
    assert_eq!(read(&mut fields, "g", MONITORING_SETTINGS, &RealmConfig::empty().general).monitors.len(), 2);
}

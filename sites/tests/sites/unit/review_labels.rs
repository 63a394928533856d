//! The labels in the review of a change.

use passquorum_sites::admin::form::review::labels::{MEMBER_LABELS, schema_settings};
use passquorum_sites_engine::settings;

#[test]
fn every_described_type_can_be_reached_and_every_member_names_one() {
    let named: Vec<_> =
        MEMBER_LABELS.iter().map(|(.., schema)| *schema).filter(|schema| !schema.is_empty()).collect();
    assert_eq!(Vec::from_iter(named.iter().filter(|schema| schema_settings(schema).is_empty())), [&""; 0]);
    let is_reached = |schema: &&str| {
        named.contains(schema) || schema.ends_with("Rule") || *schema == "AuthenticationMethods"
    };
    assert_eq!(
        Vec::from_iter(
            settings::ALL_SECTIONS.iter().map(|item| item.schema).filter(|schema| !is_reached(schema))
        ),
        [""; 0]
    );
}

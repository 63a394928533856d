//! The values that scripts store in a run.

use passquorum_sites_engine::run::RunValues;
use std::collections::BTreeMap;

#[test]
fn values_are_replaced_taken_away_and_bounded_as_they_are_written() {
    let set = |name: &str, value: &str| BTreeMap::from([(name.parse().unwrap(), value.to_owned())]);
    let one = RunValues::default().with_updates(set("a", "1")).unwrap();
    let two = one.with_updates(set("a", "2")).unwrap().with_updates(set("b", "3")).unwrap();
    assert_eq!(serde_json::to_string(&two).unwrap(), r#"{"a":"2","b":"3"}"#);
    assert_eq!(two.with_updates(set("b", "")).unwrap().with_updates(set("a", "1")), Some(one));
    assert!(two.with_updates(set("c", &"x".repeat(700))).is_some());
    assert!(two.with_updates(set("c", &"\u{1}".repeat(200))).is_none(), "six bytes each");
}

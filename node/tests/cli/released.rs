//! Compares this program with the interfaces of the previous release, and with what each release stored.
//! `tests/golden/README.md` describes the golden files.

mod api;
mod commands;
mod data;
mod directory;
mod maintenance;
mod metrics;
mod mock_node;
mod openapi;
mod outputs;
mod running;
mod safe_defaults;
mod settings;
mod voters;
mod written;

pub(crate) use metrics::check_dmz_metrics;

use crate::golden::lacks;

#[test]
fn missing_lines_and_new_required_arguments_are_reported() {
    let released = "a\na --b\na needs <X>\na .c null\na .d number".lines().collect();
    let lacks = |offered: &str| {
        lacks(&released, &offered.lines().map(str::to_owned).collect()).into_iter().collect::<Vec<_>>()
    };
    assert_eq!(lacks("a\na --b\na .c string\na .d number\ne\ne needs <Y>"), [""; 0]);
    assert_eq!(lacks("a\na --b\na needs --x|<X>\na .c null\na .d number"), [""; 0]);
    assert_eq!(
        lacks("a\na needs <Y>\na .cc null\na .d string"),
        ["a --b", "a .c null", "a .d number", "a needs <Y>"]
    );
}

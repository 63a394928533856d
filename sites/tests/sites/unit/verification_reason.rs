//! The reason that an operator gives for verifying a caller in another way.

use passquorum_sites_engine::helpdesk::manual_verification::{MAX_REASON_LEN, parse_reason};
use proptest::prelude::*;

proptest! {
    #[test]
    fn a_reason_is_one_bounded_line(typed in "(?s).{0,400}") {
        if let Some(reason) = parse_reason(&typed) {
            prop_assert!(reason.chars().count() <= MAX_REASON_LEN);
            let breaks = |letter: char| letter.is_control() || letter == '\u{2028}';
            prop_assert!(!reason.contains(breaks));
        }
    }
}

#[test]
fn invisible_characters_are_no_reason() {
    for blank in ["\u{200b}", "\u{200d}", "\u{3164}", "\u{2800} ", "\u{fe0f}"] {
        assert_eq!(parse_reason(&format!("x{}", blank.repeat(5))), None, "{blank:?}");
    }
    assert_eq!(parse_reason("\u{202e}called\n back").as_deref(), Some("called back"));
}

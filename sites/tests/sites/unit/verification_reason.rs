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

//! From feature level 12 on, no command depends on the records in the audit window.

use crate::commands::commands_around;
use passquorum_domain::state::{CellKey, RealmState};
use proptest::prelude::*;

const SMALL_WINDOW: usize = 10;

fn keep_latest_records(state: &mut RealmState) {
    let old: Vec<_> = state.audit().rev().skip(SMALL_WINDOW).map(|record| record.seq).collect();
    old.into_iter().for_each(|seq| state.remove_cell(CellKey::Audit(seq)));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(60))]

    #[test]
    fn a_window_of_ten_records_gives_the_same_outcomes_and_state(
        commands in commands_around(&["Action::IssueLimitedLink", "Action::Trust", "Action::Approval"]),
    ) {
        let (mut large, mut small) = (RealmState::default(), RealmState::default());
        for command in commands {
            let outcomes = [&mut large, &mut small].map(|state| state.apply(command.clone()).outcome);
            prop_assert_eq!(&outcomes[0], &outcomes[1], "{:?}", command);
            if small.level().has_safe_defaults() {
                keep_latest_records(&mut small);
            }
        }
        [&mut large, &mut small].into_iter().for_each(keep_latest_records);
        prop_assert!(large == small);
    }
}

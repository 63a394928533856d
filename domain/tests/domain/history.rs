//! The configuration history: which revisions are kept, in which format, and how older realms are handled.

use crate::commands::{CASES, START, command, commands_around, create_realm};
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::config_history::{MAX_REVISIONS, MAX_TOTAL_BYTES};
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::state::{CellKey, RealmState};
use passquorum_domain::types::ids::Revision;
use proptest::prelude::*;
use std::sync::Arc;

fn rename(base: u64, name: &str) -> Action {
    let general = GeneralSettings { organisation: name.into(), ..RealmConfig::empty().general };
    Action::ChangeConfig { base: Revision(base), change: ConfigChange::SetGeneral(general) }
}

fn realm() -> RealmState {
    let mut state = RealmState::default();
    state.apply(command(1, START, create_realm())).outcome.unwrap();
    state
}

fn numbers(state: &RealmState) -> Vec<u64> {
    state.revisions().map(|stored| stored.config.revision.0).collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(CASES))]

    #[test]
    fn the_revision_in_force_is_kept_and_none_is_made_by_a_refusal(
        commands in commands_around(&["Action::EditConfig"]),
    ) {
        let mut state = RealmState::default();
        for command in commands {
            let before = state.clone();
            let (at, actor) = (command.at, command.actor.clone());
            let applied = state.apply(command);
            // A repetition gets the first answer and changes nothing.
            let changed = applied.touched.contains(&CellKey::Config);
            let newest = state.revisions().next_back().map(|stored| Arc::clone(&stored.config));
            prop_assert_eq!(newest.as_ref(), state.config());
            if let (Ok(CommandEffect::Config(revision)), true) = (applied.outcome, changed) {
                let origin = state.revision(revision).unwrap().origin.clone().unwrap();
                prop_assert_eq!((origin.at, origin.actor), (at, actor));
                prop_assert_eq!(&state.revision(Revision(revision.0 - 1)).unwrap().config, before.config().unwrap());
            } else if before.realm().is_some() && before.level() == state.level() {
                prop_assert_eq!(numbers(&state), numbers(&before));
            }
        }
    }
}

#[test]
fn the_oldest_revisions_go_first_when_there_are_too_many() {
    let mut state = realm();
    let max_revisions = u64::try_from(MAX_REVISIONS).unwrap();
    for base in 0..max_revisions + 20 {
        let applied = state.apply(command(2 + u128::from(base), START, rename(base, "name")));
        applied.outcome.unwrap();
        let gone = (base + 2).checked_sub(max_revisions + 1).map(|gone| CellKey::Revision(Revision(gone)));
        assert!(gone.is_none_or(|removed| applied.touched.contains(&removed)), "what goes is named");
    }
    assert_eq!(numbers(&state), (21..=max_revisions + 20).collect::<Vec<_>>());
}

#[test]
fn the_oldest_revisions_go_first_when_they_are_too_large_and_the_newest_never() {
    let mut state = realm();
    let large = |base: u64, groups: usize| {
        let group = |n| format!("CN={n:06}{},DC=x", "y".repeat(1900));
        let connection = "00000000-0000-0000-0000-0000000000aa";
        let group = |n| serde_json::json!({ "connection": connection, "group": group(n) });
        let mut config = serde_json::to_value(RealmConfig::empty()).unwrap();
        config["administrators"] = (0..groups).map(group).collect();
        config["connections"] = serde_json::json!([
            { "id": connection, "alias": "A", "endpoint": "Embedded", "profile_attribute": "comment" }
        ]);
        let config: RealmConfig = serde_json::from_value(config).unwrap();
        Action::ChangeConfig { base: Revision(base), change: ConfigChange::Replace(Box::new(config)) }
    };
    for base in 0..4 {
        state.apply(command(2 + u128::from(base), START, large(base, 1300))).outcome.unwrap();
    }
    assert_eq!(numbers(&state), [2, 3, 4], "three times 2.6 MB fit into 8 MiB");
    assert!(state.revisions().map(|stored| stored.size).sum::<u64>() <= MAX_TOTAL_BYTES);
    state.apply(command(9, START, large(4, 5000))).outcome.unwrap();
    assert_eq!(numbers(&state), [5], "one that is too large alone is in force all the same");
}

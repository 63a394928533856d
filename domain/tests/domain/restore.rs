//! A restore keeps the cells that their tables promise to keep. The live drill relies on that.

use crate::commands::{CASES, START, command, commands, create_realm, node, wrap};
use passquorum_domain::state::apply::{AUDIT_WINDOW, ApiTokenHandling, FirstNode, NewEpoch};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::{CellKey, RealmState};
use passquorum_domain::types::time::Span;
use proptest::prelude::*;

/// Restores a state, and returns the cells that had to survive.
fn assert_survivors_are_kept(backup: &RealmState) -> Vec<CellKey> {
    let founder = FirstNode::Restored { node: node(), wrap: wrap(), api_tokens: ApiTokenHandling::Revoke };
    let at = backup.totals().latest.plus(Span::hours(1));
    let mut restored = backup.clone();
    restored.begin_epoch(NewEpoch { epoch: 2, founder, at, index: 1 }).unwrap();
    let survivors: Vec<_> =
        backup.cell_keys().filter(|key| backup.survives_restore(key, &restored)).collect();
    for key in &survivors {
        assert_eq!(restored.cell(key), backup.cell(key), "{key:?}");
    }
    survivors
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(CASES * 4))]

    #[test]
    fn a_restore_keeps_what_the_tables_promise(commands in commands()) {
        let mut state = RealmState::default();
        commands.into_iter().for_each(|command| drop(state.apply(command)));
        let survivors = assert_survivors_are_kept(&state);
        for (user, credential) in state.all_credentials() {
            let survives = survivors.contains(&CellKey::Credential(user, credential.id));
            prop_assert_eq!(survives, credential.codes.is_empty());
        }
    }
}

#[test]
fn a_restore_may_push_the_oldest_records_out_of_a_full_audit_window() {
    let mut state = RealmState::default();
    state.apply(command(0, START, create_realm())).outcome.unwrap();
    for number in 1..=AUDIT_WINDOW {
        let record = Action::Record { event: AuditEvent::LockLifted, subject: None };
        state.apply(command(number.into(), START, record)).outcome.unwrap();
    }
    let survivors = assert_survivors_are_kept(&state);
    let kept = survivors.iter().filter(|key| matches!(key, CellKey::Audit(_))).count() as u64;
    assert!((AUDIT_WINDOW - 20..AUDIT_WINDOW).contains(&kept), "{kept}");
}

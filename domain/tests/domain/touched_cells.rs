//! Each command names every cell that it changes, and the generated commands reach every action and kind of cell.

use crate::commands::{generate, plans};
use crate::properties::{bytes, restored};
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use proptest::prelude::*;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

const CASES: u32 = 150;

macro_rules! cell_kinds {
    (stay: $($stays:ident)*; are_removed: $($goes:ident)*;) => {
        const KINDS_THAT_STAY: &[&str] = &[$(stringify!($stays)),*];
        const REMOVED_KINDS: &[&str] = &[$(stringify!($goes)),*];

        fn kind_of(key: &CellKey) -> &'static str {
            match key {
                $(CellKey::$stays { .. } => stringify!($stays),)*
                $(CellKey::$goes { .. } => stringify!($goes),)*
            }
        }
    };
}

// No sequence is long enough to push an audit record, a revision or a report out.
cell_kinds! {
    stay: Realm Config Totals Instance Keys Level Statistics OfflineKeys DefaultOwner NamingRoots IdOwner
        SharedId Placement Backups Cas PasskeyDomains RollbackAcceptedAt Allowance DomainHistorySince Audit Revision
        DrillReport;
    are_removed: Wrap JoinToken ApiToken Counter Ticket Label Request Replacement Certificate Passcode Mail
        MailCode TurnedOff Task Webhook EndedSession JoinTokenRecord ApiTokenRecord Credential Exchange
        PasswordRecord Controllers RevokedComputer AnsweredChallenge OfflineResponse BulkTask BulkUsers
        Revocation Cookie FailingOpen Streak KnownBrowsers RightAttempts ClaimedStaff HadFactor Objection
        Approval ApproverCooldown Call Trust KnownObject Invitation RetentionHold Absence TypedNames RecoveredCodes
        UserAllowance RecentEvents Contact ContactObjection Voucher DirectoryCheck DrillWatch;
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(CASES))]

    /// Compares every few commands, since a later one that touches the same cell would hide the omission.
    #[test]
    fn the_touched_cells_restore_an_equal_state(plan in plans()) {
        let (mut disk, mut count, mut last) = (BTreeMap::new(), 0, RealmState::default());
        generate(plan, &[], &mut |state, result, _| {
            for key in result.touched {
                match state.cell(&key) {
                    Some(cell) => disk.insert(key, cell),
                    None => disk.remove(&key),
                };
            }
            count += 1;
            if count % 8 == 0 {
                assert_is_stored(state, &disk);
            }
            last = state.clone();
        });
        let encoded = disk.iter().map(|(key, cell)| (bytes(key), bytes(cell))).collect();
        prop_assert!(restored(&encoded) == last);
    }
}

/// Leaves out the contents of audit records, which are many and never change.
fn assert_is_stored(state: &RealmState, disk: &BTreeMap<CellKey, StateCell>) {
    for (key, cell) in disk.iter().filter(|(key, _)| !matches!(key, CellKey::Audit(_))) {
        assert_eq!(state.cell(key).as_ref(), Some(cell), "{key:?} has changed without being touched");
    }
    if state.cell_keys().count() != disk.len() {
        panic!("{:?} was added without being touched", state.cell_keys().find(|key| !disk.contains_key(key)));
    }
}

/// Draws the same cases as the property above. If something is missing, give it more weight or more cases.
#[test]
fn every_action_is_accepted_and_every_kind_of_cell_is_written_and_removed() {
    let (expected, seen) = (RefCell::new(BTreeSet::new()), RefCell::new(BTreeSet::new()));
    proptest!(ProptestConfig::with_cases(CASES), |(plan in plans())| {
        let mut present = BTreeSet::new();
        let see = |name, event| seen.borrow_mut().insert((name, event));
        generate(plan, &[], &mut |state, result, choices| {
            for (variants, name) in choices {
                if !expected.borrow().contains(&(name, "accepted")) {
                    expected.borrow_mut().extend(variants.iter().map(|(name, _)| (*name, "accepted")));
                }
                if result.outcome.is_ok() && !result.touched.is_empty() {
                    see(name, "accepted");
                }
            }
            for key in result.touched {
                if state.cell(&key).is_some() {
                    see(kind_of(&key), "written");
                    present.insert(key);
                } else if present.remove(&key) {
                    see(kind_of(&key), "removed");
                }
            }
        });
    });
    let mut expected = expected.take();
    // Each sequence has a realm before anything is drawn.
    expected.remove(&("Action::CreateRealm", "accepted"));
    expected.extend(KINDS_THAT_STAY.iter().chain(REMOVED_KINDS).map(|kind| (*kind, "written")));
    expected.extend(REMOVED_KINDS.iter().map(|kind| (*kind, "removed")));
    let seen = seen.take();
    let wrong: Vec<_> = expected.symmetric_difference(&seen).collect();
    assert!(wrong.is_empty(), "expected or seen, but not both: {wrong:?}");
}

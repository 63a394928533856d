//! The cells of feature level 9: owners of ids, staff by claim and former factors.

use crate::commands::{START, command, create_realm, user};
use crate::properties::{cells, restored, stored};
use passquorum_domain::directory::{DirectoryId, ObjectGuid};
use passquorum_domain::state::backups::BackupChange;
use passquorum_domain::state::claimed_staff::ClaimedStaff;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::id_owner::{IdOwner, OwnerRecord, SharedId};
use passquorum_domain::types::ids::{NodeId, Revision};
use passquorum_domain::types::time::Timestamp;
use proptest::prelude::*;

pub(crate) fn at_level_9(actions: Vec<Action>) -> Vec<Command> {
    let raise = |from: u32| Action::RaiseLevel {
        from: from.into(),
        to: (from + 1).into(),
        confirmed_nodes: vec![NodeId(1)],
    };
    let all = [create_realm()].into_iter().chain((1..9).map(raise)).chain(actions);
    all.zip(1..).map(|(action, request)| command(request, START, action)).collect()
}

fn action() -> impl Strategy<Value = Action> {
    (0_u8..6, 0_u8..3, 0_u8..3).prop_map(|(kind, number, other)| {
        let subject = user(number);
        let directory = DirectoryId([other; 16]);
        let shared =
            SharedId { guid: ObjectGuid([number; 16]), bare_key: subject, subjects: vec![user(other)] };
        match kind {
            0 => Action::RecordIdOwners(OwnerRecord::Owned { directory, keys: vec![subject] }),
            1 => Action::RecordIdOwners(OwnerRecord::Shared(vec![shared])),
            2 => {
                Action::RecordIdOwners(OwnerRecord::Default { directory, revision: Revision(number.into()) })
            }
            3 => Action::RememberClaimedStaff { subject, groups: Vec::new() },
            4 => Action::ForgetClaimedStaff(subject),
            _ => Action::MarkHadFactor(subject),
        }
    })
}

proptest! {
    #[test]
    fn the_cells_of_level_9_come_back_from_the_disk(actions in prop::collection::vec(action(), 1..12)) {
        let (state, disk) = stored(&at_level_9(actions));
        prop_assert_eq!(&disk, &cells(&state));
        prop_assert_eq!(restored(&disk), state);
    }

    #[test]
    fn a_recorded_owner_never_changes(actions in prop::collection::vec(action(), 1..12)) {
        let (mut state, _) = stored(&at_level_9(Vec::new()));
        for (action, request) in actions.into_iter().zip(100..) {
            let before = state.id_owner(user(0));
            state.apply(command(request, START, action));
            prop_assert!(before == IdOwner::NotRecorded || before == state.id_owner(user(0)));
        }
    }
}

#[test]
fn expired_claims_are_swept() {
    let mut commands =
        at_level_9(vec![Action::RememberClaimedStaff { subject: user(1), groups: Vec::new() }]);
    let end = Timestamp(START).plus(ClaimedStaff::LIFETIME);
    let (state, _) = stored(&commands);
    assert_eq!([Timestamp(START), end].map(|at| state.claimed_staff_count(at)), [1, 0]);
    commands.push(command(99, end.0, Action::Sweep));
    assert_eq!(restored(&stored(&commands).1).claimed_staff_count(Timestamp(START)), 0);
}

#[test]
fn only_a_bounded_backup_report_of_a_member_reaches_the_disk() {
    let report = |node, round, length| {
        let failure = Some("x".repeat(length));
        Action::Backup(BackupChange::Scheduled { node: NodeId(node), round, file: None, failure })
    };
    let (state, disk) = stored(&at_level_9(vec![report(1, 1, 9), report(1, 2, 5000), report(2, 3, 9)]));
    assert_eq!(state.backup_status().nodes[0].backups.round, 1);
    assert_eq!(state.flatten_record(state.audit().next_back().unwrap()).event, "command.refuse");
    assert_eq!(restored(&disk), state);
}

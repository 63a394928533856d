//! The stored forms of calls, approvals, objections and delayed passcodes.

use crate::commands::{START, command, user};
use crate::ninth_level::at_level_9;
use crate::properties::{cells, restored, stored};
use passquorum_domain::authentication::call::{Call, CallRequest, CallStep};
use passquorum_domain::authentication::objection::{NewObjection, Objection};
use passquorum_domain::authentication::passcode::HelpdeskPasscode;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::config::ValidationError;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::approval::{ApprovalChange, ApprovalRequest};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::{CellKey, RealmState};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{ApprovalId, PolicyId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use uuid::Uuid;

const NOW: Timestamp = Timestamp(START);

fn object(notified_at: Timestamp) -> Action {
    Action::Object(Box::new(NewObjection {
        subject: user(1),
        notified_at,
        is_staff: false,
        alerts: Vec::new(),
    }))
}

fn actions() -> [Action; 4] {
    let sealed = || Sealed(Blob::from(&b"sealed"[..]));
    let passcode = HelpdeskPasscode {
        subject: user(2),
        secret: user(8),
        delay: Some(Span::minutes(15)),
        lifetime: Span::hours(1),
        password: PasswordDate { set: None },
        is_approved: true,
        email: None,
    };
    let call = CallRequest { operator: user(9), binding: user(7), secret: user(8), terms: sealed() };
    let request = ApprovalRequest {
        id: ApprovalId(Uuid::from_u128(1)),
        subject: user(4),
        operator: user(9),
        manager: Some(user(5)),
        policy: PolicyId(Uuid::from_u128(2)),
        tasks: [HelpdeskTask::ResetPassword].into(),
        details: sealed(),
    };
    [
        object(NOW),
        Action::IssueHelpdeskPasscode(Box::new(passcode)),
        Action::Call(user(3), CallStep::Open(Box::new(call))),
        Action::Approval(ApprovalChange::Request(Box::new(request), None)),
    ]
}

/// Applies the actions and a last one. Checks that the disk and a snapshot hold the resulting state.
fn state_after(at: Timestamp, last: Action) -> RealmState {
    let mut commands = at_level_9(Vec::new());
    for (action, request) in actions().into_iter().zip(100..) {
        commands.push(Command { actor: Actor::Helpdesk(user(9)), ..command(request, START, action) });
    }
    commands.push(command(200, at.0, last));
    let (state, disk) = stored(&commands);
    assert_eq!(disk, cells(&state));
    assert_eq!(restored(&disk), state);
    state
}

fn present_cells(state: &RealmState) -> Vec<CellKey> {
    let keys = [
        CellKey::Objection(user(1)),
        CellKey::ApproverCooldown(user(2)),
        CellKey::Passcode(user(2)),
        CellKey::Call(user(3)),
        CellKey::Approval(user(4)),
    ];
    keys.into_iter().filter(|key| state.cell(key).is_some()).collect()
}

#[test]
fn the_actions_come_back_from_the_log() {
    let format = bincode::config::standard();
    for action in actions() {
        let bytes = bincode::serde::encode_to_vec(&action, format).unwrap();
        let (decoded, _): (Action, usize) = bincode::serde::decode_from_slice(&bytes, format).unwrap();
        assert_eq!(decoded, action);
    }
}

#[test]
fn the_cells_are_stored_until_they_expire() {
    assert_eq!(present_cells(&state_after(NOW, Action::Sweep)).len(), 5);
    assert!(present_cells(&state_after(NOW.plus(Span::days(8)), Action::Sweep)).is_empty());
}

#[test]
fn a_rollback_voids_permissions_and_keeps_restrictions() {
    let state = state_after(NOW, Action::VoidAfterRollback { keep_api_tokens: true });
    assert_eq!(present_cells(&state), [CellKey::Objection(user(1)), CellKey::ApproverCooldown(user(2))]);
}

#[test]
fn a_corrected_clock_prolongs_no_call_or_lock() {
    let corrected = NOW.minus(Span::days(365));
    let mut state = state_after(corrected, Action::Sweep);
    assert!(state.call(user(3), corrected.plus(Call::NUMBER_LIFETIME)).is_none());
    assert_eq!(state.objection_lock_end(user(1), corrected), Some(corrected.plus(Objection::LOCK_DURATION)));
    assert_eq!(state.apply(command(201, corrected.0, object(NOW))).outcome, Err(Rejection::TokenInvalid));
}

#[test]
fn the_last_fault_of_level_8_keeps_its_number() {
    let bytes = bincode::serde::encode_to_vec(ValidationError::ScimAddress, bincode::config::standard());
    assert_eq!(bytes.unwrap(), [81]);
}

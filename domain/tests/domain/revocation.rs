//! Revocations and stored cookies: what each feature level does with them, and that they reach the disk and expire.

use crate::commands::{START, command, create_realm, user};
use crate::properties::{cells, restored, stored};
use passquorum_domain::authentication::revocation::{PasswordDate, RevocationMark};
use passquorum_domain::authentication::session::{CookieId, SessionId, StoredCookie};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};

const COOKIE: CookieId = CookieId([1; 16]);

fn at_level_8(actions: Vec<Action>) -> Vec<Command> {
    let raise = |from: u32| Action::RaiseLevel {
        from: from.into(),
        to: (from + 1).into(),
        confirmed_nodes: vec![NodeId(1)],
    };
    let all = [create_realm()].into_iter().chain((1..8).map(raise)).chain(actions);
    all.zip(1..).map(|(action, request)| command(request, START, action)).collect()
}

fn store(size: usize) -> Action {
    let cookie = StoredCookie { content: Sealed(Blob::from(vec![7; size])), until: Timestamp(u64::MAX) };
    Action::StoreCookie { id: COOKIE, cookie }
}

#[test]
fn a_revocation_ends_one_users_passcode_and_the_state_comes_back_from_the_disk_and_is_swept() {
    let password = PasswordDate { set: Some(Timestamp(5)) };
    let issue = |subject| Action::IssuePasscode { subject, secret: user(9), life: Span::hours(1), password };
    let revoke = Action::RevokeProofs { subject: user(1), by: None };
    let mut commands = at_level_8(vec![issue(user(1)), issue(user(2)), revoke, store(100)]);
    let (state, disk) = stored(&commands);
    assert_eq!(restored(&disk), state);
    let passcodes = [1, 2].map(|number| state.passcode(user(number), Timestamp(START)).is_some());
    assert_eq!(passcodes, [false, true]);
    assert!(state.revocation(user(1)).revokes(RevocationMark::default(), None));
    assert!(state.stored_cookie(COOKIE).is_some());

    let later = Timestamp(START).plus(SessionId::MAX_LIFETIME);
    assert!(state.is_sweep_due(later));
    commands.push(command(99, later.0, Action::Sweep));
    let (state, disk) = stored(&commands);
    assert_eq!(disk, cells(&state));
    assert_eq!(state.revocation(user(1)).mark, RevocationMark::default());
    assert!(state.stored_cookie(COOKIE).is_none());
}

#[test]
fn a_cookie_above_the_maximum_size_is_refused() {
    let (mut state, _) = stored(&at_level_8(Vec::new()));
    let outcome = state.apply(command(99, START, store(StoredCookie::MAX_SIZE + 1))).outcome;
    assert_eq!(outcome, Err(Rejection::TooLarge));
}

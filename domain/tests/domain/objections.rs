//! Objections at feature level 9: what they end, what they spare, and how long they last.

use crate::commands::{START, command, user};
use crate::ninth_level::at_level_9;
use crate::properties::{restored, stored};
use passquorum_domain::authentication::objection::{NewObjection, Objection};
use passquorum_domain::authentication::passcode::HelpdeskPasscode;
use passquorum_domain::authentication::revocation::{PasswordDate, RevocationMark};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::{CellKey, RealmState};
use passquorum_domain::types::time::{Span, Timestamp};

const NOW: Timestamp = Timestamp(START);

fn object(notified_at: Timestamp, is_staff: bool) -> Action {
    Action::Object(Box::new(NewObjection { subject: user(1), notified_at, is_staff, alerts: Vec::new() }))
}

fn issue_passcode(is_approved: bool) -> Action {
    Action::IssueHelpdeskPasscode(Box::new(HelpdeskPasscode {
        subject: user(1),
        secret: user(9),
        lifetime: Span::hours(1),
        password: PasswordDate { set: None },
        delay: None,
        is_approved,
        email: None,
    }))
}

fn is_revoked(state: &RealmState) -> bool {
    state.revocation(user(1)).revokes(RevocationMark::default(), None)
}

#[test]
fn a_link_from_a_fast_clock_works_once() {
    let objection = object(NOW.plus(Span::seconds(30)), false);
    let (mut state, disk) = stored(&at_level_9(vec![objection.clone(), Action::LiftLock(user(1))]));
    assert_eq!(restored(&disk), state);
    assert_eq!(state.apply(command(99, START, objection)).outcome, Err(Rejection::TokenInvalid));
    assert_eq!(state.objection_lock_end(user(1), NOW), None);
}

#[test]
fn an_objection_is_swept_when_its_link_has_expired() {
    let (mut state, _) = stored(&at_level_9(vec![object(NOW, false)]));
    let end = NOW.plus(Objection::LINK_LIFETIME).0;
    let cell = CellKey::Objection(user(1));
    assert!(!state.apply(command(97, end - 1, Action::Sweep)).touched.contains(&cell));
    assert!(state.apply(command(98, end, Action::Sweep)).touched.contains(&cell));
    assert_eq!(state.apply(command(99, end, object(NOW, false))).outcome, Err(Rejection::TokenInvalid));
}

#[test]
fn only_approved_and_staff_passcodes_outlast_an_objection() {
    for (is_approved, is_staff) in [(false, false), (true, false), (false, true)] {
        let (state, _) = stored(&at_level_9(vec![issue_passcode(is_approved), object(NOW, is_staff)]));
        assert_eq!(state.passcode(user(1), NOW).is_some(), is_approved || is_staff);
        assert_eq!(is_revoked(&state), !is_approved);
        assert!(state.objection_lock_end(user(1), NOW).is_some());
    }
}

#[test]
fn only_the_task_of_an_earlier_passcode_is_disputed() {
    let spend = || Action::SpendPasscode { subject: user(1), secret: user(9) };
    for (actions, expected) in [
        (vec![issue_passcode(true), object(NOW, false), spend()], true),
        (vec![issue_passcode(true), spend(), object(NOW, false)], true),
        (vec![issue_passcode(true), object(NOW, false), spend(), issue_passcode(true), spend()], false),
    ] {
        let (state, disk) = stored(&at_level_9(actions));
        assert_eq!(restored(&disk), state);
        let objection = serde_json::to_value(state.objection(user(1), NOW)).unwrap();
        let until: Timestamp =
            serde_json::from_value(objection.get("disputed_until").unwrap().clone()).unwrap();
        assert_eq!(until >= NOW.plus(Span::minutes(5)), expected);
        assert!(until < NOW.plus(Span::hours(2)));
    }
}

#[test]
fn the_task_of_an_approved_passcode_is_spared_for_an_hour() {
    let later = NOW.plus(Objection::TASK_DURATION);
    for (is_approved, at, expected) in [(true, NOW, false), (true, later, true), (false, NOW, true)] {
        let spend = Action::SpendPasscode { subject: user(1), secret: user(9) };
        let (mut state, _) = stored(&at_level_9(vec![issue_passcode(is_approved), spend]));
        state.apply(command(99, at.0, object(NOW, false)));
        assert_eq!(is_revoked(&state), expected);
    }
}

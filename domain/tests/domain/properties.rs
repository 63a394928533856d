//! What holds for every sequence of commands.

use crate::commands::{
    CASES, START, close_ticket, command, commands, commands_around, count, create_realm, open_ticket,
    spend_passcode, user,
};
use passquorum_domain::authentication::email_code::{EmailCode, NewEmailCode};
use passquorum_domain::authentication::lockout::{AttemptTarget, AttemptVerdict, LockoutSettings};
use passquorum_domain::state::audit::{Actor, verify_chain};
use passquorum_domain::state::command::{Action, Command, GrantStep, TrustChange};
use passquorum_domain::state::outcome::{CommandEffect, Rejection};
use passquorum_domain::state::ticket::{Ticket, TicketResult, TicketState};
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use passquorum_domain::types::ids::{AttemptId, KeyedHash, RequestId, TicketId};
use passquorum_domain::types::time::{Span, Timestamp};
use proptest::prelude::*;
use std::assert_matches;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

pub(crate) type Bytes = BTreeMap<Vec<u8>, Vec<u8>>;

pub(crate) fn bytes<T: serde::Serialize>(value: &T) -> Vec<u8> {
    bincode::serde::encode_to_vec(value, bincode::config::standard()).unwrap()
}

pub(crate) fn cells(state: &RealmState) -> Bytes {
    state.cell_keys().map(|key| (bytes(&key), bytes(&state.cell(&key).unwrap()))).collect()
}

/// What storage would hold: the cells that were named as touched, and nothing else.
pub(crate) fn stored(commands: &[Command]) -> (RealmState, Bytes) {
    let mut state = RealmState::default();
    let mut disk = cells(&state);
    for command in commands {
        for key in state.apply(command.clone()).touched {
            match state.cell(&key) {
                Some(cell) => drop(disk.insert(bytes(&key), bytes(&cell))),
                None => drop(disk.remove(&bytes(&key))),
            }
        }
    }
    (state, disk)
}

pub(crate) fn restored(disk: &Bytes) -> RealmState {
    let decode = bincode::config::standard();
    let mut state = RealmState::default();
    for (key, cell) in disk {
        let (key, _): (CellKey, usize) = bincode::serde::decode_from_slice(key, decode).unwrap();
        let (cell, _): (StateCell, usize) = bincode::serde::decode_from_slice(cell, decode).unwrap();
        state.restore_cell(key, cell).unwrap();
    }
    state
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(CASES))]

    #[test]
    fn the_same_commands_give_the_same_bytes_and_every_change_is_named(commands in commands()) {
        let (one, disk_one) = stored(&commands);
        let (_, disk_two) = stored(&commands);
        prop_assert_eq!(&disk_one, &disk_two);
        prop_assert_eq!(&disk_one, &cells(&one), "a change without a touched cell would be lost on disk");
    }

    #[test]
    fn a_state_comes_back_from_its_cells_and_goes_on_as_if_it_had_never_left(
        commands in commands(),
        cut in any::<prop::sample::Index>(),
    ) {
        let (before, after) = commands.split_at(cut.index(commands.len()));
        let (mut lasting, disk) = stored(before);
        let mut back = restored(&disk);
        prop_assert_eq!(&back, &lasting);
        for command in after {
            let (one, two) = (lasting.apply(command.clone()), back.apply(command.clone()));
            prop_assert_eq!(one.outcome, two.outcome);
        }
        prop_assert_eq!(cells(&back), cells(&lasting));
    }

    #[test]
    fn a_repetition_changes_nothing_and_gets_the_first_answer(commands in commands()) {
        let mut state = RealmState::default();
        for command in &commands {
            let first = state.apply(command.clone()).outcome;
            let before = state.clone();
            let again = state.apply(command.clone());
            prop_assert_eq!(again.outcome, first);
            prop_assert!(again.touched.is_empty());
            prop_assert_eq!(&state, &before);
        }
    }

    #[test]
    fn the_audit_is_an_unbroken_chain_and_its_numbers_only_grow(commands in commands()) {
        let mut state = RealmState::default();
        let mut last = 0;
        for command in commands {
            state.apply(command);
            prop_assert!(state.totals().audit_seq >= last);
            last = state.totals().audit_seq;
        }
        prop_assert_eq!(verify_chain(state.audit()), Ok(()));
        prop_assert_eq!(state.audit().next_back().map(|record| record.seq), Some(last));
    }

    #[test]
    fn node_ids_and_label_revisions_are_never_given_out_twice(
        commands in commands_around(&["Action::AdmitNode", "Action::PutLabel"]),
    ) {
        let mut state = RealmState::default();
        let mut nodes = BTreeSet::new();
        let mut revisions = BTreeSet::new();
        for command in commands {
            let known = state.totals().clone();
            match state.apply(command).outcome {
                Ok(CommandEffect::Admitted(id)) if state.totals().last_node > known.last_node => {
                    prop_assert!(nodes.insert(id));
                }
                Ok(CommandEffect::Label(revision)) if state.totals().label_revision > known.label_revision => {
                    prop_assert!(revisions.insert(revision));
                }
                _ => {}
            }
        }
    }

    #[test]
    fn one_user_has_one_live_ticket_and_a_definite_end_is_final(
        commands in commands_around(&["Action::CloseTicket"]),
    ) {
        let mut state = RealmState::default();
        let mut at = Timestamp(0);
        for command in commands {
            at = at.max(command.at);
            let ended: Vec<Ticket> = state.tickets().filter(|ticket| is_definite(ticket)).cloned().collect();
            state.apply(command);
            for ticket in ended {
                prop_assert!(state.ticket(ticket.id).is_none_or(|now| *now == ticket));
            }
            let live: Vec<_> = state.tickets().filter(|ticket| ticket.is_live(at)).collect();
            let subjects: BTreeSet<_> = live.iter().map(|ticket| ticket.subject).collect();
            prop_assert_eq!(live.len(), subjects.len());
        }
    }

    #[test]
    fn a_sweep_is_due_exactly_when_it_changes_something(commands in commands(), first in 1_000_u64..2_000) {
        let mut state = RealmState::default();
        commands.into_iter().for_each(|command| drop(state.apply(command)));
        let end = state.totals().latest;
        // Small steps, so that one table's expiry seldom hides that of another.
        for step in 0..25 {
            let (at, before) = (end.plus(Span(first << step)), state.clone());
            let mut changed = state.apply(command(99_999 + step, at.0, Action::Sweep)).touched;
            changed.retain(|key| {
                !matches!(key, CellKey::Totals | CellKey::Request(_)) && before.cell(key) != state.cell(key)
            });
            prop_assert_eq!(before.is_sweep_due(at), !changed.is_empty(), "{:?}", changed);
        }
    }

    #[test]
    fn a_passcode_is_spent_once_by_whom_it_was_given_to_and_never_past_its_end(
        commands in commands_around(&["Action::SpendPasscode"]),
    ) {
        let mut state = RealmState::default();
        let mut given = BTreeMap::new();
        for command in commands {
            let (at, action) = (command.at, command.action.clone());
            let applied = state.apply(command);
            if applied.outcome.is_err() || applied.touched.is_empty() {
                continue;
            }
            if let Action::SpendPasscode { subject, secret } = action {
                let last = given.remove(&subject);
                prop_assert!(last.is_some_and(|(given, until)| given == secret && at < until), "{:?}", last);
            }
            given.extend(issued_passcode(action, at));
        }
    }

    #[test]
    fn a_code_by_mail_is_spent_once_by_whom_it_was_sent_to_and_never_past_its_end(
        commands in commands_around(&["Action::SpendMailCode"]),
    ) {
        let mut state = RealmState::default();
        let mut sent = BTreeMap::new();
        for command in commands {
            let (at, action) = (command.at, command.action.clone());
            let applied = state.apply(command);
            if applied.outcome.is_err() || applied.touched.is_empty() {
                continue;
            }
            match action {
                Action::SendMailCode(new) => {
                    sent.insert(new.subject, (new.secret, at.plus(new.life.min(EmailCode::MAX_LIFETIME))));
                }
                Action::SpendMailCode { subject, secret } => {
                    let last = sent.remove(&subject);
                    prop_assert!(last.is_some_and(|(sent, until)| sent == secret && at < until), "{:?}", last);
                }
                _ => {}
            }
        }
    }
}

#[test]
fn wrong_tries_use_a_code_up_whatever_clears_the_persons_counter() {
    let subject = user(1);
    let right = KeyedHash([7; 32]);
    let spend = |secret| Action::SpendMailCode { subject, secret };
    let mut state = RealmState::default();
    let mut number = 0;
    let mut act = |state: &mut RealmState, action| {
        number += 1;
        state.apply(command(number, START, action)).outcome
    };
    act(&mut state, create_realm()).unwrap();
    let new = NewEmailCode { subject, secret: right, life: Span::minutes(10), mail: None };
    act(&mut state, Action::SendMailCode(Box::new(new))).unwrap();
    for _ in 0..EmailCode::MAX_FAILURES {
        assert_eq!(act(&mut state, spend(KeyedHash([8; 32]))), Err(Rejection::TokenInvalid));
    }
    assert_eq!(act(&mut state, spend(right)), Err(Rejection::TokenInvalid));
}

fn is_definite(ticket: &Ticket) -> bool {
    matches!(&ticket.state, TicketState::Closed { result, .. } if *result != TicketResult::Unknown)
}

/// The user, the secret and the end of the passcode or link that an action issues.
fn issued_passcode(action: Action, at: Timestamp) -> Option<(KeyedHash, (KeyedHash, Timestamp))> {
    match action {
        Action::AssignPasscode { subject, secret, life }
        | Action::IssuePasscode { subject, secret, life, .. } => Some((subject, (secret, at.plus(life)))),
        Action::IssueHelpdeskPasscode(new) => {
            Some((new.subject, (new.secret, at.plus(new.delay.unwrap_or(Span(0))).plus(new.lifetime))))
        }
        Action::IssueFirstPasswordLink(link) | Action::IssueLimitedLink(link) => {
            Some((link.subject, (link.secret, link.until)))
        }
        Action::Trust(_, change) => match *change {
            TrustChange::Grant(GrantStep::Passcode(new), _) => {
                issued_passcode(Action::IssueHelpdeskPasscode(new), at)
            }
            TrustChange::Grant(GrantStep::Link { link, .. }, _) => {
                issued_passcode(Action::IssueLimitedLink(link), at)
            }
            _ => None,
        },
        _ => None,
    }
}

fn realm() -> RealmState {
    let mut state = RealmState::default();
    state.apply(command(1, START, create_realm())).outcome.unwrap();
    state
}

#[test]
fn a_ticket_is_opened_once_and_a_true_answer_replaces_unknown() {
    let mut state = realm();
    assert_eq!(state.apply(command(2, START, open_ticket(7, 1))).outcome, Ok(CommandEffect::Done));
    assert_eq!(state.apply(command(3, START, open_ticket(7, 1))).outcome, Err(Rejection::TicketUsed));
    assert_eq!(state.apply(command(4, START, open_ticket(8, 1))).outcome, Err(Rejection::TicketUsed));
    let overdue = START + 60_000;
    state.apply(command(5, overdue, Action::Sweep)).outcome.unwrap();
    let id = TicketId(Uuid::from_u128(7));
    let unknown = TicketState::Closed { result: TicketResult::Unknown, at: Timestamp(overdue) };
    assert_eq!(state.ticket(id).unwrap().state, unknown);
    assert_eq!(
        state.apply(command(6, overdue, close_ticket(7, TicketResult::Done))).outcome,
        Ok(CommandEffect::Done)
    );
    assert_eq!(
        state.apply(command(7, overdue, close_ticket(7, TicketResult::Unknown))).outcome,
        Err(Rejection::TicketUsed)
    );
    assert_eq!(state.apply(command(8, overdue, open_ticket(7, 1))).outcome, Err(Rejection::TicketUsed));
}

#[test]
fn a_passcode_is_good_for_a_week_at_most_and_a_later_one_replaces_it() {
    let mut state = realm();
    let give =
        |secret, lifetime| Action::AssignPasscode { subject: user(1), secret: user(secret), life: lifetime };
    state.apply(command(2, START, give(1, Span::hours(9_999)))).outcome.unwrap();
    let week = START + 7 * 24 * 3_600_000;
    assert_eq!(state.passcode(user(1), Timestamp(START)).unwrap().until, Timestamp(week));
    state.apply(command(3, START, give(2, Span::hours(1)))).outcome.unwrap();
    let mut spent =
        |request, secret| state.apply(command(request, START, spend_passcode(1, secret))).outcome.is_ok();
    assert_eq!([spent(4, 1), spent(5, 2), spent(6, 2)], [false, true, false]);
}

#[test]
fn a_source_is_locked_after_its_limit_and_only_for_a_while() {
    let mut state = realm();
    let limit = state.config().unwrap().general.source_limit;
    for n in 0..u128::from(limit.threshold) {
        assert!(state.apply(command(10 + n, START, count(n, 1))).outcome.is_ok());
    }
    let until = Timestamp(START).plus(limit.duration);
    let refused = state.apply(command(5_000, START + 1, count(5_000, 1))).outcome;
    assert_eq!(refused, Err(Rejection::Locked { until }));
    assert!(state.apply(command(5_001, until.0, count(5_001, 1))).outcome.is_ok());
}

#[test]
fn locked_out_attacker_adds_no_audit_records() {
    let mut state = realm();
    for n in 0..u128::from(state.config().unwrap().general.source_limit.threshold) {
        let guess = Command { actor: Actor::Anonymous, ..command(10 + n, START, count(n, 1)) };
        assert!(state.apply(guess).outcome.is_ok());
    }
    let mut adds = |number: u128, actor| {
        let before = state.totals().audit_seq;
        let guess = command(1_000 + number, START, count(number, 1));
        let refused = state.apply(Command { actor, ..guess }).outcome;
        assert_matches!(refused, Err(Rejection::Locked { .. }));
        state.totals().audit_seq - before
    };
    assert_eq!(adds(800, Actor::Anonymous), 0);
    assert_eq!(adds(801, Actor::Helpdesk(user(9))), 1, "an operator can be asked");
}

#[test]
fn without_a_policy_a_person_locks_by_the_default() {
    let mut state = realm();
    let attempt = AttemptId(Uuid::from_u128(1));
    let target = AttemptTarget::User(user(1));
    let counted = state.apply(command(2, START, Action::CountAttempt { attempt, target, policy: None }));
    let remaining = LockoutSettings::DEFAULT.threshold - 1;
    assert_eq!(counted.outcome, Ok(CommandEffect::Attempt(AttemptVerdict::Counted { remaining })));
}

#[test]
fn a_request_older_than_memory_is_refused_and_not_done_again() {
    let mut state = realm();
    let old = command(2, START, open_ticket(1, 1));
    state.apply(old.clone()).outcome.unwrap();
    for n in 0..10_u128 {
        let later = START + 200_000 + u64::try_from(n).unwrap();
        state.apply(command(100 + n, later, open_ticket(100 + n, 50))).outcome.ok();
    }
    assert_eq!(state.apply(old).outcome, Err(Rejection::TooOld));
}

#[test]
fn an_idempotency_key_is_remembered_for_a_day_and_holds_up_no_other_forgetting() {
    let mut state = realm();
    let client = |n: u128, at| {
        let action = Action::Sweep;
        Command { request: RequestId::Client(Uuid::from_u128(n)), ..command(0, at, action) }
    };
    for n in 0..5 {
        state.apply(client(n, START)).outcome.unwrap();
    }
    state.apply(command(2, START + 1, open_ticket(1, 1))).outcome.unwrap();
    let minutes_later = START + 200_000;
    state.apply(command(3, minutes_later, open_ticket(2, 2))).outcome.unwrap();
    state.apply(command(4, minutes_later, open_ticket(3, 3))).outcome.unwrap();
    let is_kept = |state: &RealmState, request| state.cell(&CellKey::Request(request)).is_some();
    assert!(
        !is_kept(&state, RequestId::Internal(Uuid::from_u128(2))),
        "forgotten behind five keys that are not"
    );
    assert!((0..5).all(|n| is_kept(&state, RequestId::Client(Uuid::from_u128(n)))));

    let a_day_later = START + 24 * 3_600_000 + 1;
    for n in 0..4 {
        state.apply(command(100 + n, a_day_later, open_ticket(100 + n, 9))).outcome.ok();
    }
    assert!((0..5).all(|n| !is_kept(&state, RequestId::Client(Uuid::from_u128(n)))));
}

//! Clocks that run ahead and are corrected: each request is still applied once, and no caller is blocked for long.

use crate::commands::{START, command, count, create_realm, open_ticket, user};
use passquorum_domain::authentication::email_code::NewEmailCode;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::label::{LabelCondition, LabelKey};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::{CellKey, RealmState};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{NodeId, RequestId};
use passquorum_domain::types::time::{Span, Timestamp};
use proptest::prelude::*;
use std::collections::BTreeMap;
use uuid::Uuid;

const MINUTE: u64 = 60_000;
/// The longest time for which a node retries a request.
const RETRY_TIMEOUT: u64 = 10_000;

fn realm() -> RealmState {
    let mut state = RealmState::default();
    state.apply(command(1, START, create_realm())).outcome.unwrap();
    state
}

fn realm_at(level: u32) -> RealmState {
    let mut state = realm();
    while state.level().number() < level {
        let from = state.level();
        let action = Action::RaiseLevel { from, to: from.next(), confirmed_nodes: vec![NodeId(1)] };
        state.apply(Command { action, ..write(from.number().into(), START) }).outcome.unwrap();
    }
    state
}

/// A write that returns a different outcome each time it is applied.
fn write(number: u128, at: u64) -> Command {
    let key = LabelKey::parse("label").unwrap();
    let action = Action::PutLabel { key, value: Blob::from(&b""[..]), condition: LabelCondition::Always };
    let request = RequestId::internal(Timestamp(at), Uuid::from_u128(number));
    Command { request, ..command(0, at, action) }
}

#[test]
fn a_sweep_forgets_a_burst_of_requests_once_every_node_does_so() {
    for (level, is_forgotten) in [(6, false), (7, true)] {
        let mut state = realm_at(level);
        let burst: Vec<_> = (100..1_200).map(|number| write(number, START + 1_000)).collect();
        let young = write(2_000, START + MINUTE);
        burst.iter().chain([&young]).for_each(|command| drop(state.apply(command.clone())));
        assert!(!state.is_sweep_due(Timestamp(START + MINUTE)));
        let later = START + 2 * MINUTE + 2_000;
        assert_eq!(state.is_sweep_due(Timestamp(later)), is_forgotten);
        state.apply(Command { action: Action::Sweep, ..write(3_000, later) }).outcome.unwrap();
        let last = burst.last().unwrap();
        assert_eq!(state.apply(last.clone()).outcome == Err(Rejection::TooOld), is_forgotten);
        assert!(state.stored_outcome(young.request).is_some() && !state.is_sweep_due(Timestamp(later)));
    }
}

#[test]
fn a_form_is_remembered_until_its_run_ends_although_a_clock_ran_ahead() {
    for (level, is_remembered) in [(6, false), (7, true)] {
        let mut state = realm_at(level);
        let ahead = Command { request: RequestId::Client(Uuid::nil()), ..write(100, START + 4 * MINUTE) };
        state.apply(ahead).outcome.unwrap();
        (101..120_u64).for_each(|number| drop(state.apply(write(number.into(), START + number))));
        let end = START + 15 * MINUTE;
        let form = |at| Command { at: Timestamp(at), ..write(200, end) };
        let first = state.apply(form(START + 1_000)).outcome;
        assert!(first.is_ok());
        assert_eq!(state.apply(form(START + 1_100)).outcome == first, is_remembered);
        (201..210).for_each(|number| drop(state.apply(write(number, end + 3 * MINUTE))));
        assert!(state.stored_outcome(form(START).request).is_none(), "it does not stay for ever");
    }
}

#[test]
fn expired_request_is_not_replayed_after_clock_correction() {
    let mut state = realm();
    let first = write(1, START + 1_000);
    state.apply(first.clone()).outcome.unwrap();
    for number in 2..12 {
        state.apply(write(number, START + 10 * MINUTE)).outcome.unwrap();
    }
    assert!(state.cell(&CellKey::Request(first.request)).is_none());
    assert_eq!(state.apply(first).outcome, Err(Rejection::TooOld));
    assert!(state.apply(write(12, START + 1_001)).outcome.is_ok(), "nothing that is as new was forgotten");
}

#[test]
fn corrected_clocks_block_writes_only_briefly() {
    let mut state = realm();
    let ahead = START + 60 * MINUTE;
    let right = START + 200_000;
    let mut number = 1;
    let mut sweep = |at| {
        number += 1;
        command(number, at, Action::Sweep)
    };
    // Enough requests for the second half to evict the first.
    for at in [ahead; 20].into_iter().chain([ahead + 121_000; 20]) {
        state.apply(sweep(at)).outcome.unwrap();
    }
    let last_ahead = sweep(ahead + 121_000);
    let answer = state.apply(last_ahead.clone()).outcome;

    assert_eq!(state.apply(sweep(right)).outcome, Err(Rejection::TooOld), "it may have been forgotten");
    let soon = right + 2 * MINUTE;
    assert!(state.apply(sweep(soon)).outcome.is_ok());
    assert_eq!(state.totals().latest, Timestamp(soon));
    let before = state.clone();
    let again = state.apply(last_ahead.clone());
    assert_eq!((again.outcome, again.touched.len()), (answer, 0), "what came while they ran ahead is known");
    assert_eq!(state, before);

    for _ in 0..40 {
        state.apply(sweep(ahead + 300_000)).outcome.unwrap();
    }
    assert!(state.cell(&CellKey::Request(last_ahead.request)).is_none(), "and forgotten in the end");
}

#[test]
fn waits_from_wrong_clocks_end_after_correction() {
    let mut state = realm();
    let limit = state.config().unwrap().general.source_limit;
    let mut number = 10_000;
    let mut act = |state: &mut RealmState, at, action| {
        number += 1;
        state.apply(command(number, at, action)).outcome
    };
    let send_code = || {
        let subject = user(1);
        let lifetime = Span::minutes(10);
        Action::SendMailCode(Box::new(NewEmailCode { subject, secret: user(2), life: lifetime, mail: None }))
    };
    let ahead = START + 1_000 * MINUTE;
    let right = START + MINUTE;
    for attempt in 0..u128::from(limit.threshold) {
        act(&mut state, ahead, count(attempt, 1)).unwrap();
    }
    act(&mut state, ahead, send_code()).unwrap();
    // The node that opened it may be refused when it closes it: see `apply/deduplication.rs`.
    act(&mut state, ahead, open_ticket(1, 1)).unwrap();

    let before = state.clone();
    let touched = state.apply(command(9_999, right, Action::Sweep)).touched;
    let is_named = |key: CellKey| before.cell(&key) == state.cell(&key) || touched.contains(&key);
    assert!(before.cell_keys().all(is_named), "a change without a touched cell would be lost on disk");
    let locked = act(&mut state, right, count(5_000, 1));
    assert_eq!(locked, Err(Rejection::Locked { until: Timestamp(right).plus(limit.duration) }));
    assert_eq!(act(&mut state, right, open_ticket(2, 1)), Err(Rejection::TicketUsed));

    let soon = Timestamp(right).plus(limit.duration.max(Action::MAX_TICKET_LIFETIME)).0;
    act(&mut state, soon, count(5_001, 1)).unwrap();
    act(&mut state, soon, send_code()).unwrap();
    act(&mut state, soon, open_ticket(2, 1)).unwrap();
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    /// All clocks jump some minutes ahead and back, any number of times, briefly or for hours. As in a cluster, the
    /// leader accepts commands within a minute of its clock.
    #[test]
    fn whenever_clocks_leap_a_request_is_applied_once_and_new_ones_are_taken_soon(
        ahead in 1_u64..600,
        steps in prop::collection::vec(
            (prop_oneof![19 => 0..1_000_u64, 1 => 0..10 * MINUTE], 0_u8..10, any::<prop::sample::Index>(), 0..50_000_u64),
            1..150,
        ),
    ) {
        let mut state = realm();
        let (mut now, mut offset, mut went_on) = (START + 60 * MINUTE, 0, None);
        let mut made: Vec<(u64, Command)> = Vec::new();
        let mut answers = BTreeMap::new();
        for (number, (pause, what, which, skew)) in (0_u128..).zip(steps) {
            now += pause;
            if what == 0 {
                offset = if offset == 0 { ahead * MINUTE } else { 0 };
                went_on = None;
                continue;
            }
            let clock = now + offset;
            made.retain(|(at, _)| now - at <= RETRY_TIMEOUT);
            let is_taken = |command: &&Command| command.at.0.abs_diff(clock) <= MINUTE;
            let repeated: Vec<&Command> = made.iter().map(|(_, command)| command).filter(is_taken).collect();
            let is_new = what > 3 || repeated.is_empty();
            // Clocks of nodes are up to 25 s off.
            let command =
                if is_new { write(number, clock - 25_000 + skew) } else { (*which.get(&repeated)).clone() };
            let outcome = state.apply(command.clone()).outcome;
            let since = *went_on.get_or_insert(now);
            if outcome == Err(Rejection::TooOld) {
                prop_assert!(!is_new || now - since < 4 * MINUTE, "{} ms after the clocks leapt", now - since);
            } else if let Some(first) = answers.insert(command.request, outcome.clone()) {
                prop_assert_eq!(outcome, first);
            }
            if is_new {
                made.push((now, command));
            }
        }
    }
}

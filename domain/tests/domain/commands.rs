//! Commands for single tests, and generated sequences of all commands.

mod actions;
mod changes;
mod configs;
mod draw;

use configs::FULL_CONFIG;
use draw::{Choice, Draw, Random};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::ApplyResult;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, CreateRealm, NewNode};
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{AttemptId, KeyedHash, NodeId, RealmId, RequestId, Revision, TicketId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use proptest::prelude::*;
use uuid::Uuid;

pub(crate) const START: u64 = 1_800_000_000_000;
/// How many sequences a property is tried on, unless `PROPTEST_CASES` is set.
pub(crate) const CASES: u32 = 6;

pub(crate) fn user(n: u8) -> KeyedHash {
    KeyedHash([n; 32])
}

pub(crate) fn command(request: u128, at: u64, action: Action) -> Command {
    Command {
        request: RequestId::Internal(Uuid::from_u128(request)),
        at: Timestamp(at),
        actor: Actor::Realm,
        detail: None,
        action,
    }
}

pub(crate) fn node() -> NewNode {
    NewNode {
        name: "node".into(),
        cluster_address: "host:1".into(),
        site_url: "https://host".into(),
        wrap_key: [1; 32],
    }
}

pub(crate) fn wrap() -> KeyWrap {
    KeyWrap { generation: 1, wrapped: Blob::from(&b"wrapped"[..]) }
}

pub(crate) fn create_realm() -> Action {
    Action::CreateRealm(new_realm())
}

fn new_realm() -> Box<CreateRealm> {
    Box::new(CreateRealm {
        realm: RealmId(Uuid::from_u128(1)),
        authority: "PEM".into(),
        authority_key: Sealed(Blob::from(&b"sealed"[..])),
        first: node(),
        wrap: wrap(),
        config: RealmConfig::empty(),
    })
}

pub(crate) fn open_ticket(ticket: u128, subject: u8) -> Action {
    Action::OpenTicket {
        ticket: TicketId(Uuid::from_u128(ticket)),
        subject: user(subject),
        kind: TicketKind::Reset,
        node: NodeId(1),
        life: Span::minutes(1),
    }
}

pub(crate) fn close_ticket(ticket: u128, result: TicketResult) -> Action {
    Action::CloseTicket { ticket: TicketId(Uuid::from_u128(ticket)), result }
}

pub(crate) fn count(attempt: u128, source: u8) -> Action {
    Action::CountAttempt {
        attempt: AttemptId(Uuid::from_u128(attempt)),
        target: AttemptTarget::Source(user(source)),
        policy: None,
    }
}

pub(crate) fn spend_passcode(subject: u8, secret: u8) -> Action {
    Action::SpendPasscode { subject: user(subject), secret: user(secret) }
}

fn previous_level() -> FeatureLevel {
    (FeatureLevel::CURRENT.number() - 1).into()
}

/// The feature level of a sequence, and a seed for each of its bursts of related commands.
pub(crate) type Plan = (FeatureLevel, Vec<u64>);

/// The current level, or the one before it, which some sequences raise.
pub(crate) fn plans() -> impl Strategy<Value = Plan> {
    let level = prop::sample::select(vec![FeatureLevel::CURRENT, previous_level()]);
    (level, prop::collection::vec(any::<u64>().no_shrink(), 1..40))
}

/// Sequences that begin with a configured realm, and have only what its level allows.
pub(crate) fn commands() -> impl Strategy<Value = Vec<Command>> {
    commands_around(&[])
}

/// Half of the bursts are of these actions and their neighbours.
pub(crate) fn commands_around(actions: &'static [&str]) -> impl Strategy<Value = Vec<Command>> {
    plans().prop_map(|plan| generate(plan, actions, &mut |_, _, _| {}))
}

/// `observe` gets the state after each command, its result, and the variants that were drawn for it.
pub(crate) fn generate(
    (level, seeds): Plan,
    anchors: &[&'static str],
    observe: &mut dyn FnMut(&RealmState, ApplyResult, Vec<Choice>),
) -> Vec<Command> {
    let (mut commands, mut state, mut at) = (Vec::new(), RealmState::default(), Timestamp(START));
    let mut commit = |state: &mut RealmState, command: Command, choices| {
        let result = state.apply(command.clone());
        observe(state, result, choices);
        commands.push(command);
    };
    let mut requests = 0..;
    let mut next_request = || requests.next().unwrap();
    let raise = |from: u32| Action::RaiseLevel {
        from: from.into(),
        to: (from + 1).into(),
        confirmed_nodes: vec![NodeId(1)],
    };
    let configure = Action::change_config(Revision(0), ConfigChange::Replace(Box::new(FULL_CONFIG.clone())));
    for action in [create_realm()].into_iter().chain((1..level.number()).map(raise)).chain([configure]) {
        commit(&mut state, command(next_request(), at.0, action), Vec::new());
    }
    assert_eq!(state.config().unwrap().revision, Revision(1), "{:?}", state.audit().next_back());
    for seed in seeds {
        let random = Random(seed.into());
        let leap = random.pick(&[Span::minutes(6), Span::hours(2), Span::hours(25), Span::days(200)]);
        let sweeps;
        (at, sweeps) = match random.below(20) {
            0 => (state.totals().latest.minus(leap), true),
            1..5 => (at.plus(leap), !random.one_in(3)),
            _ => (at, false),
        };
        if sweeps {
            commit(&mut state, command(next_request(), at.0, Action::Sweep), Vec::new());
            // After clocks were set back, the state refuses requests for this long.
            at = at.plus(Span::minutes(2));
        }
        let anchor = (!anchors.is_empty() && random.one_in(2)).then(|| random.pick(anchors));
        let focus = random.below(1 << 32);
        for step in 0..=random.below(16) {
            at = at.plus(Span(random.below(20_000)));
            let draw =
                Draw { state: &state, at, random: &random, anchor, focus, step, choices: Vec::new().into() };
            let (command, choices) = (draw.command(next_request()), draw.choices.take());
            if command.action.required_level() <= state.level() {
                commit(&mut state, command, choices);
            }
        }
    }
    commands
}

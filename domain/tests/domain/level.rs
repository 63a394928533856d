//! The feature level rises by one, after every node was asked. A level that was never raised is not stored.

use crate::commands::{START, command, create_realm, node, user, wrap};
use passquorum_domain::config::{
    ConfigChange, ConfigProblem, GeneralSettings, InvalidField, RealmConfig, ValidationError,
};
use passquorum_domain::state::apply::{FirstNode, NewEpoch};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::{Action, AdmitNode};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use passquorum_domain::state::token::JoinToken;
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{JoinTokenId, NodeId, Revision};
use passquorum_domain::types::time::Timestamp;
use uuid::Uuid;

const FIRST: FeatureLevel = FeatureLevel::START;

fn act(state: &mut RealmState, number: u64, action: Action) -> CommandOutcome {
    state.apply(command(number.into(), START + number, action)).outcome
}

/// A realm of two nodes.
fn two() -> RealmState {
    let mut state = RealmState::default();
    let id = JoinTokenId(Uuid::from_u128(1));
    let token = JoinToken {
        id,
        secret: user(9),
        role: NodeRole::Voter,
        expires_at: Timestamp(u64::MAX),
        used_by: None,
    };
    let admit = AdmitNode { token: id, secret: user(9), node: node(), wrap: Some(wrap()) };
    let actions = [create_realm(), Action::CreateJoinToken(token), Action::AdmitNode(Box::new(admit))];
    for (number, action) in (1..).zip(actions) {
        act(&mut state, number, action).unwrap();
    }
    state
}

fn raise(from: FeatureLevel, to: FeatureLevel, polled_nodes: &[u64]) -> Action {
    Action::RaiseLevel { from, to, confirmed_nodes: polled_nodes.iter().copied().map(NodeId).collect() }
}

#[test]
fn level_rises_by_one_after_checking_every_node() {
    let mut state = two();
    let second = FIRST.next();
    let third = FIRST.next().next();
    let wrong = [
        raise(second, third, &[1, 2]),
        raise(FIRST, third, &[1, 2]),
        raise(FIRST, FIRST, &[1, 2]),
        raise(FIRST, second, &[1]),
    ];
    for (number, action) in (10..).zip(wrong) {
        assert_eq!(
            act(&mut state, number, action),
            Err(Rejection::ConditionFailed { current: Some(1) }),
            "{number}"
        );
        assert_eq!((state.level(), state.cell(&CellKey::Level)), (FIRST, None));
    }
    assert!(!state.cell_keys().any(|key| key == CellKey::Level), "the first level is no cell");
    // A node that is being removed still takes part, and one that was removed does not.
    act(&mut state, 20, Action::BeginRemoval(NodeId(2))).unwrap();
    act(&mut state, 21, raise(FIRST, second, &[1])).unwrap_err();
    act(&mut state, 22, Action::RemoveNode(NodeId(2))).unwrap();
    assert_eq!(act(&mut state, 23, raise(FIRST, second, &[1])), Ok(CommandEffect::Done));
    assert_eq!(state.cell(&CellKey::Level), Some(StateCell::Level(second)));
    assert!(state.cell_keys().any(|key| key == CellKey::Level));
    assert_eq!(state.audit().next_back().unwrap().event, AuditEvent::LevelRaised(second));
    // All releases must apply entries alike, so `apply` does not check whether this program supports the level.
    assert_eq!(act(&mut state, 24, raise(second, third, &[1])), Ok(CommandEffect::Done));
}

#[test]
fn a_refused_configuration_is_remembered_in_words_at_the_sixth_level_and_without_them_above() {
    let mut state = two();
    let general = GeneralSettings { organisation: String::new(), ..RealmConfig::empty().general };
    let refused = |state: &mut RealmState, number| {
        act(state, number, Action::change_config(Revision(0), ConfigChange::SetGeneral(general.clone())))
    };
    for from in 1..6 {
        let from = FeatureLevel::from(from);
        act(&mut state, 20 + u64::from(from.number()), raise(from, from.next(), &[1, 2])).unwrap();
    }
    let field = "general.organisation".to_owned();
    let message = "use 1 to 100 characters, none of them control characters".to_owned();
    let problem = ConfigProblem { field: field.clone(), message };
    assert_eq!(refused(&mut state, 30), Err(Rejection::InvalidConfig(vec![problem])));
    act(&mut state, 31, raise(FeatureLevel::SIXTH, FeatureLevel::SEVENTH, &[1, 2])).unwrap();
    let error = ValidationError::Line { min: 1, max: 100 };
    assert_eq!(refused(&mut state, 32), Err(Rejection::InvalidFields(vec![InvalidField { field, error }])));
}

#[test]
fn a_new_epoch_raises_a_realm_to_the_floor_after_its_first_record_and_keeps_a_higher_level() {
    for (before, after) in
        [(FeatureLevel::SIXTH, FeatureLevel::FLOOR), (FeatureLevel::CURRENT, FeatureLevel::CURRENT)]
    {
        let mut state = two();
        for from in (1..before.number()).map(FeatureLevel::from) {
            act(&mut state, 20 + u64::from(from.number()), raise(from, from.next(), &[1, 2])).unwrap();
        }
        let records = state.audit().count();
        let founder = FirstNode::Recovered(NodeId(1));
        state.begin_epoch(NewEpoch { epoch: 9, founder, at: Timestamp(START), index: 4 }).unwrap();
        assert_eq!(state.level(), after);
        let events: Vec<_> = state.audit().skip(records).map(|record| record.event.clone()).collect();
        assert_eq!(events[0], AuditEvent::RealmRecovered { epoch: 9, index: 4 });
        let steps = (before.number() + 1..=after.number()).map(|level| AuditEvent::LevelRaised(level.into()));
        assert!(events.ends_with(&steps.collect::<Vec<_>>()), "{events:?}");
    }
}

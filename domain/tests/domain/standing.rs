//! Node status: a removal is first decided, then completed. Data from before two-step removal is still read correctly.

use crate::commands::{START, command, create_realm, node, user, wrap};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::{FirstNode, NewEpoch};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::{Action, AdmitNode};
use passquorum_domain::state::instance::{Instance, InstanceStatus, NodeRole};
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use passquorum_domain::state::placement::{Placement, PlacementChange};
use passquorum_domain::state::token::JoinToken;
use passquorum_domain::types::ids::{JoinTokenId, NodeId};
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::assert_matches;
use uuid::Uuid;

struct World {
    state: RealmState,
    requests: u128,
}

impl World {
    fn new() -> Self {
        let mut world = Self { state: RealmState::default(), requests: 0 };
        world.act(create_realm()).unwrap();
        world
    }

    fn act(&mut self, action: Action) -> CommandOutcome {
        self.requests += 1;
        let at = START + u64::try_from(self.requests).unwrap();
        self.state.apply(command(self.requests, at, action)).outcome
    }

    fn token(number: u128, role: NodeRole) -> JoinToken {
        let id = JoinTokenId(Uuid::from_u128(number));
        JoinToken { id, secret: user(9), role, expires_at: Timestamp(u64::MAX), used_by: None }
    }

    fn admit(&mut self, token: u128) -> CommandOutcome {
        let token = JoinTokenId(Uuid::from_u128(token));
        self.act(Action::AdmitNode(Box::new(AdmitNode {
            token,
            secret: user(9),
            node: node(),
            wrap: Some(wrap()),
        })))
    }

    fn standing(&self, node: NodeId) -> InstanceStatus {
        self.state.instance(node).unwrap().status
    }

    fn events(&self) -> Vec<AuditEvent> {
        self.state.audit().map(|record| record.event.clone()).collect()
    }
}

const TWO: NodeId = NodeId(2);

fn two() -> World {
    let mut world = World::new();
    world.act(Action::CreateJoinToken(World::token(1, NodeRole::Voter))).unwrap();
    assert_eq!(world.admit(1), Ok(CommandEffect::Admitted(TWO)));
    world
}

#[test]
fn a_removal_is_decided_once_and_then_done_once() {
    let mut world = two();
    world.act(Action::BeginRemoval(TWO)).unwrap();
    assert_matches!(world.standing(TWO), InstanceStatus::Leaving(_));
    assert!(world.state.key_wrap(TWO).is_some(), "it takes part until it is removed");
    assert_eq!(world.act(Action::BeginRemoval(TWO)), Err(Rejection::NotFound));
    assert_eq!(world.act(Action::SetNodeRole(TWO, NodeRole::Voter)), Err(Rejection::NotFound));
    world.act(Action::RemoveNode(TWO)).unwrap();
    assert!(world.state.instance(TWO).unwrap().is_removed() && world.state.key_wrap(TWO).is_none());
    for action in [Action::BeginRemoval(TWO), Action::RemoveNode(TWO)] {
        assert_eq!(world.act(action), Err(Rejection::NotFound));
    }
    let events = world.events();
    let index_of = |event| events.iter().position(|found| *found == event).unwrap();
    assert!(index_of(AuditEvent::NodeLeaving(TWO)) < index_of(AuditEvent::NodeRemoved(TWO)));
}

#[test]
fn a_node_moves_to_another_address_as_long_as_it_stays() {
    let mut world = two();
    let to = |address: &str| Action::MoveNode(TWO, address.parse().unwrap());
    world.act(to("new.example.com:7400")).unwrap();
    assert_eq!(world.state.instance(TWO).unwrap().cluster_address, "new.example.com:7400");
    assert!(world.events().contains(&AuditEvent::NodeMoved(TWO)));
    world.act(Action::BeginRemoval(TWO)).unwrap();
    assert_eq!(world.act(to("new.example.com:7401")), Err(Rejection::NotFound));
}

#[test]
fn a_replacement_takes_the_role_of_who_goes_and_is_forgotten_with_it() {
    let mut world = two();
    let replace = |token, replaces| Action::CreateReplacement {
        token: World::token(token, NodeRole::DmzLearner),
        replaces: NodeId(replaces),
    };
    assert_eq!(world.act(replace(2, 9)), Err(Rejection::NotFound));
    assert_eq!(world.act(replace(1, 2)), Err(Rejection::TokenInvalid), "the token is there already");
    world.act(replace(2, 2)).unwrap();
    let token = JoinTokenId(Uuid::from_u128(2));
    assert_eq!(world.state.replacements().collect::<Vec<_>>(), [(TWO, token, None)]);
    assert_eq!(world.admit(2), Ok(CommandEffect::Admitted(NodeId(3))));
    assert_eq!(world.state.instance(NodeId(3)).unwrap().role, NodeRole::Voter);
    assert_eq!(world.state.replacements().collect::<Vec<_>>(), [(TWO, token, Some(NodeId(3)))]);
    world.act(Action::BeginRemoval(TWO)).unwrap();
    assert_eq!(world.act(replace(3, 2)), Err(Rejection::NotFound), "it goes already");
    world.act(Action::RemoveNode(TWO)).unwrap();
    assert_eq!(world.state.replacements().count(), 0);
}

/// An instance as it was stored before two-step removal.
#[derive(Serialize, Deserialize)]
struct Before {
    id: NodeId,
    name: String,
    role: NodeRole,
    cluster_address: String,
    site_url: String,
    wrap_key: [u8; 32],
    joined_at: Timestamp,
    removed_at: Option<Timestamp>,
}

#[test]
fn an_instance_that_was_stored_before_there_were_standings_reads_and_writes_the_same() {
    let code = bincode::config::standard();
    for (removed_at, standing) in [
        (None, InstanceStatus::Active),
        (Some(Timestamp(5_000_000_000)), InstanceStatus::Removed(Timestamp(5_000_000_000))),
    ] {
        let before = Before {
            id: TWO,
            name: "two".into(),
            role: NodeRole::Voter,
            cluster_address: "localhost:1".into(),
            site_url: "https://localhost".into(),
            wrap_key: [7; 32],
            joined_at: Timestamp(300),
            removed_at,
        };
        let stored = bincode::serde::encode_to_vec(&before, code).unwrap();
        let (read, _): (Instance, usize) = bincode::serde::decode_from_slice(&stored, code).unwrap();
        assert_eq!((read.id, read.joined_at, read.status), (TWO, Timestamp(300), standing));
        assert_eq!(bincode::serde::encode_to_vec(&read, code).unwrap(), stored);
    }
}

#[test]
fn the_url_of_a_node_changes_only_from_what_the_editor_saw() {
    let mut world = World::new();
    let one = NodeId(1);
    let seen = world.state.instance(one).unwrap().site_url.clone();
    let set = |node, seen: &str| Action::SetSiteUrl {
        node,
        seen: seen.to_owned(),
        url: "https://pw.example.com".parse().unwrap(),
    };
    assert_eq!(world.act(set(one, "https://other")), Err(Rejection::ConditionFailed { current: None }));
    assert_eq!(world.act(set(NodeId(9), &seen)), Err(Rejection::NotFound));
    assert_eq!(world.act(set(one, &seen)), Ok(CommandEffect::Done));
    assert_eq!(world.state.instance(one).unwrap().site_url, "https://pw.example.com");
    assert_eq!(world.events().last(), Some(&AuditEvent::SiteUrlChanged(one)));
    assert_eq!(world.act(set(one, &seen)), Err(Rejection::ConditionFailed { current: None }));
}

#[test]
fn a_tie_breaker_loses_its_mark_when_it_is_demoted_or_recovered() {
    let mut world = two();
    world.act(Action::PlaceNode(TWO, PlacementChange::TieBreaker(true))).unwrap();
    let mut recovered = world.state.clone();
    let founder = FirstNode::Recovered(TWO);
    recovered.begin_epoch(NewEpoch { epoch: u32::MAX, founder, at: Timestamp(START), index: 9 }).unwrap();
    assert!(!recovered.is_tie_breaker(TWO));
    world.act(Action::SetNodeRole(TWO, NodeRole::SiteLearner)).unwrap();
    assert!(!world.state.is_tie_breaker(TWO));
}

#[test]
fn a_host_that_joins_again_keeps_its_placement() {
    let mut world = two();
    let mark = Action::PlaceNode(TWO, PlacementChange::TieBreaker(true));
    world.act(Action::PlaceNode(TWO, PlacementChange::Zone("Cloud".parse().unwrap()))).unwrap();
    world.act(mark.clone()).unwrap();
    world.act(Action::RemoveNode(TWO)).unwrap();
    assert_eq!(world.act(mark), Err(Rejection::NotFound));
    world.act(Action::CreateJoinToken(World::token(2, NodeRole::Voter))).unwrap();
    world.admit(2).unwrap();
    assert_eq!(
        world.state.placement(NodeId(3)),
        Placement { zone: "cloud".parse().ok(), tie_breaker: true, standby: false }
    );
}

#[test]
fn the_standby_mark_follows_the_roles() {
    let promote = |id| Action::SetNodeRole(NodeId(id), NodeRole::Voter);
    let demote = |id| Action::SetNodeRole(NodeId(id), NodeRole::SiteLearner);
    let mark = |id| Action::PlaceNode(NodeId(id), PlacementChange::Standby(true));
    for (actions, expected) in [
        (vec![promote(2), demote(1)], Some(1)),
        (vec![promote(2), demote(2)], Some(2)),
        (vec![promote(3), demote(1)], Some(2)),
        (vec![promote(2), promote(3)], None),
        (vec![promote(2), Action::RemoveNode(NodeId(1))], None),
        (vec![Action::RemoveNode(TWO)], None),
        (vec![mark(3)], Some(3)),
    ] {
        let mut world = two();
        world.act(Action::CreateJoinToken(World::token(2, NodeRole::SiteLearner))).unwrap();
        world.admit(2).unwrap();
        assert!(world.act(mark(2)).is_err(), "a voter is no standby");
        for action in [demote(2), mark(2)].iter().chain(&actions) {
            world.act(action.clone()).unwrap();
        }
        assert_eq!(world.state.standby(), expected.map(NodeId), "{actions:?}");
    }
}

#[test]
fn a_promoted_standby_loses_the_mark_when_a_third_voter_joins() {
    let mut world = two();
    world.act(Action::SetNodeRole(TWO, NodeRole::SiteLearner)).unwrap();
    world.act(Action::PlaceNode(TWO, PlacementChange::Standby(true))).unwrap();
    world.act(Action::SetNodeRole(TWO, NodeRole::Voter)).unwrap();
    world.act(Action::CreateJoinToken(World::token(2, NodeRole::Voter))).unwrap();
    world.admit(2).unwrap();
    assert_eq!(world.state.standby(), None);
}

//! The replacement of the CA, and what each step refuses.

use super::*;
use passquorum_domain::state::apply::{FirstNode, NewEpoch};
use passquorum_domain::state::backups::{BackupChange, BackupSchedule};
use passquorum_domain::state::ca_rotation::{CaChange, CaProgress, FormerCa, SealedCa};
use passquorum_domain::types::document::JsonDocument;

const REFUSED: CommandOutcome = Err(Rejection::KeysChanged);

impl World {
    /// Also checks that the cells hold the result.
    fn change_ca(&mut self, change: CaChange) -> CommandOutcome {
        let outcome = self.act(Action::RotateCa(change));
        let mut stored = RealmState::default();
        for key in self.state.cell_keys() {
            stored.restore_cell(key.clone(), self.state.cell(&key).unwrap()).unwrap();
        }
        assert_eq!(stored, self.state);
        outcome
    }

    fn begin_ca(&mut self, generation: u32) -> CommandOutcome {
        self.change_ca(CaChange::Begin(SealedCa {
            certificate: "new".to_owned(),
            key: sealed(generation, 7),
        }))
    }

    fn confirm_ca(&mut self, nodes: &[NodeId]) {
        let version = self.state.ca_trust().version;
        for &node in nodes {
            self.change_ca(CaChange::Confirm { node, version }).unwrap();
        }
    }

    fn switch_ca(&mut self) -> CommandOutcome {
        self.change_ca(CaChange::Switch { version: self.state.ca_trust().version })
    }

    fn in_renewal() -> Self {
        let mut world = Self::new();
        world.begin_ca(1).unwrap();
        world.confirm_ca(&[ONE, TWO]);
        world.switch_ca().unwrap();
        world
    }
}

#[test]
fn the_switch_waits_for_a_node_that_joins_meanwhile() {
    let mut world = World::new();
    world.begin_ca(1).unwrap();
    world.confirm_ca(&[ONE, TWO]);
    world.admit(2, NodeRole::DmzLearner, None).unwrap();
    assert_eq!(world.switch_ca(), REFUSED);
    world.confirm_ca(&[NodeId(3)]);
    world.switch_ca().unwrap();
}

#[test]
fn the_switch_revokes_unused_join_tokens() {
    let mut world = World::new();
    world.begin_ca(1).unwrap();
    world.confirm_ca(&[ONE, TWO]);
    world.admit(2, NodeRole::Voter, None).unwrap_err();
    assert_eq!(world.state.join_tokens().count(), 2);
    world.switch_ca().unwrap();
    assert_eq!(world.state.join_tokens().count(), 1);
}

#[test]
fn the_old_ca_stays_until_each_node_is_renewed_or_removed() {
    let mut world = World::in_renewal();
    world.confirm_ca(&[ONE]);
    assert_eq!(world.change_ca(CaChange::Confirm { node: TWO, version: 1 }), REFUSED);
    assert_eq!(world.change_ca(CaChange::Cancel), REFUSED);
    assert_eq!(world.state.ca_trust().certificates.len(), 2);
    world.act(Action::RemoveNode(TWO)).unwrap();
    assert_eq!(world.state.ca_trust().certificates, ["new"]);
}

#[test]
fn a_recovered_node_finishes_the_replacement_alone() {
    let mut world = World::in_renewal();
    let epoch = NewEpoch { epoch: 2, founder: FirstNode::Recovered(ONE), at: Timestamp(world.at), index: 9 };
    world.state.begin_epoch(epoch).unwrap();
    world.confirm_ca(&[ONE]);
    assert_eq!(world.state.ca_status().phase, CaProgress::Idle);
}

#[test]
fn a_theft_leaves_no_ca_key_under_an_exposed_data_key() {
    let mut world = World::in_renewal();
    world.confirm_ca(&[ONE, TWO]);
    world.change_ca(CaChange::ReportTheft).unwrap();
    assert!(world.keys().due);
    assert_eq!(world.begin_ca(1), REFUSED);
    world.rotate();
    world.begin_ca(2).unwrap();
    world.confirm_ca(&[ONE, TWO]);
    world.switch_ca().unwrap();
    assert_eq!(world.state.former_cas().iter().map(FormerCa::is_stolen).collect::<Vec<_>>(), [true, true]);
    assert!(!world.state.has_unresolved_ca_theft());
}

#[test]
fn a_theft_outlasts_a_cancellation_and_a_planned_replacement() {
    let mut world = World::new();
    world.change_ca(CaChange::ReportTheft).unwrap();
    world.change_ca(CaChange::Cancel).unwrap();
    world.begin_ca(1).unwrap();
    world.confirm_ca(&[ONE, TWO]);
    world.switch_ca().unwrap();
    assert!(world.state.has_unresolved_ca_theft());
}

#[test]
fn keys_of_next_and_former_cas_are_resealed() {
    let mut world = World::in_renewal();
    world.confirm_ca(&[ONE, TWO]);
    world.begin_ca(1).unwrap();
    world.rotate();
    let stale: Vec<Sealed> = world.state.sealed_values().map(|value| value.sealed.clone()).collect();
    assert_eq!(stale.len(), 3);
    for old in stale {
        drop(world.act(Action::Reseal { old, new: sealed(2, 8) }));
    }
    assert!(world.state.sealed_values().all(|value| value.sealed.generation() == Some(2)));
}

#[test]
fn a_theft_turns_scheduled_backups_off() {
    let mut world = World::new();
    let schedule = BackupSchedule::new("the thief's".to_owned());
    world.act(Action::Backup(BackupChange::SetSchedule(Some(JsonDocument(schedule))))).unwrap();
    for is_stolen in [false, true] {
        let mut restored = world.state.clone();
        let ca = SealedCa { certificate: "new".to_owned(), key: sealed(1, 7) };
        restored.replace_ca(ca, is_stolen, ONE, Timestamp(world.at));
        assert_eq!(restored.backup_status().schedule.is_none(), is_stolen);
        assert_eq!(restored.is_backup_recipient_exposed("the thief's"), is_stolen);
    }
    world.change_ca(CaChange::ReportTheft).unwrap();
    assert_eq!(world.state.backup_status().schedule, None);
}

//! Fuzzes sequences of commands that are applied to the state.

use super::split_parts;
use crate::replication::state_machine::Replica;
use crate::types::CommandBatch;
use crate::wire::WireMessage;
use passquorum_domain::state::audit::verify_chain;
use passquorum_domain::state::command::Command;
use passquorum_storage::CellsDigest;
use passquorum_storage::state_machine::{CommandPosition, StateMachine};

/// Applies each part of the input that decodes to a command. The digest that is updated with each change must equal
/// the digest of all cells. The cells must restore the state, the audit must stay a chain, and the same commands must
/// give the same state.
pub fn commands(data: &[u8]) {
    let commands: Vec<Command> = split_parts(data)
        .filter_map(|part| Command::decode(&super::wrap_in_envelope(Command::KIND, part)).ok())
        .collect();
    let replica = apply_all(&commands);
    assert_eq!(
        replica.digest(),
        CellsDigest::from_cells(replica.cells()),
        "a change was not named as touched"
    );
    let restored = Replica::empty().restore(replica.cells()).expect("a state's own cells restore it");
    assert_eq!(restored.state(), replica.state());
    assert_eq!(verify_chain(replica.view().audit()), Ok(()));
    assert_eq!(apply_all(&commands).state(), replica.state());
}

fn apply_all(commands: &[Command]) -> Replica {
    let mut replica = Replica::empty();
    for (index, command) in (1..).zip(commands) {
        let outcomes = replica.apply(CommandPosition { term: 1, index }, CommandBatch(vec![command.clone()]));
        assert_eq!(outcomes.0.len(), 1);
    }
    replica
}

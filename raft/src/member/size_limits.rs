//! Limits the size of the state. The leader checks the limits before a command enters the log.
//!
//! A change that does not make the state larger is always accepted. Otherwise nobody could free space again.

use crate::replication::state_machine::cell_size;
use crate::transport::request::MAX_COMMAND;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::label::Label;
use passquorum_domain::state::{Cell, State};
use passquorum_domain::types::document::Document;
use std::sync::Arc;

/// The largest configuration. A rollback, or applying a tree, sends the whole configuration in one command.
const MAX_CONFIG: usize = MAX_COMMAND - 64 * 1024;
/// The largest size of all labels: half of the largest snapshot that a new member accepts.
const MAX_LABELS: usize = 512 * 1024 * 1024;

/// Whether the state may grow by what this action adds.
pub(crate) fn has_room(state: &State, action: &Action) -> bool {
    match action {
        Action::ChangeConfig { change, .. } | Action::EditConfig { change: Document(change), .. } => {
            config_has_room(state, change)
        }
        Action::PutLabel { key, value, .. } => {
            let present = state.label(key).map_or(0, |label| Label::size(key, &label.value));
            let next = Label::size(key, value);
            next <= present || state.label_bytes() - present + next <= MAX_LABELS
        }
        _ => true,
    }
}

fn config_has_room(state: &State, change: &ConfigChange) -> bool {
    let Some(present) = state.config() else { return true };
    // An invalid change is refused later, with the reasons, when it is applied.
    let Ok(next) = present.with(change.clone()) else { return true };
    check_config_size(present, next).is_ok()
}

#[derive(Debug, thiserror::Error)]
#[error("the configuration would have {} KiB, and the maximum is {} KiB; remove policies, long texts, word lists or logos", .0.div_ceil(1024), MAX_CONFIG / 1024)]
pub struct ConfigTooLarge(usize);

/// # Errors
/// The leader would refuse to replace `present` by `next`.
pub fn check_config_size(present: &RealmConfig, next: RealmConfig) -> Result<(), ConfigTooLarge> {
    let size = |config| cell_size(&Cell::ConfigDocument(Document(Arc::new(config))));
    match size(next) {
        Some(next) if next <= MAX_CONFIG || size(present.clone()).is_some_and(|present| next <= present) => {
            Ok(())
        }
        next => Err(ConfigTooLarge(next.unwrap_or(usize::MAX))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, LdapsSettings};
    use passquorum_domain::directory::DistinguishedName;
    use passquorum_domain::state::CellKey;
    use passquorum_domain::state::label::{LabelCondition, LabelKey};
    use passquorum_domain::types::blob::Blob;
    use passquorum_domain::types::ids::{ConnectionId, PolicyId, Revision};
    use passquorum_domain::types::sealed::Sealed;
    use uuid::Uuid;

    const MIB: usize = 1024 * 1024;

    /// A connection of about this size.
    fn connection(size: usize) -> DomainConnection {
        let ldaps = LdapsSettings {
            servers: vec!["ldaps://dc1".to_owned()],
            base: DistinguishedName::parse("DC=corp").unwrap(),
            authorities: format!("-----BEGIN CERTIFICATE-----{}", "x".repeat(size)),
            bind_name: "svc".to_owned(),
            bind_password: Sealed(Blob::from(Vec::new())),
            push_sites: Vec::new(),
        };
        DomainConnection {
            id: ConnectionId(Uuid::nil()),
            alias: "CORP".to_owned(),
            endpoint: DirectoryEndpoint::Ldaps(ldaps),
            profile_attribute: "comment".to_owned(),
            former_profile_attribute: None,
        }
    }

    #[test]
    fn a_configuration_that_is_too_large_can_be_made_smaller() {
        let takes = |present: usize, change: ConfigChange| {
            let mut state = State::default();
            let config = RealmConfig { connections: vec![connection(present)], ..RealmConfig::empty() };
            state.restore_cell(CellKey::Config, Cell::Config(Arc::new(config))).unwrap();
            has_room(&state, &Action::change_config(Revision(0), change))
        };
        let put = |size| ConfigChange::PutConnection(Box::new(connection(size)));
        assert!(takes(MIB / 2, put(MAX_CONFIG - 10_000)), "up to the bound itself");
        assert!(!takes(MIB / 2, put(MAX_CONFIG)));
        assert!(takes(3 * MIB, put(2 * MIB)));
        assert!(!takes(2 * MIB, put(3 * MIB)));
        assert!(takes(2 * MIB, ConfigChange::RemovePolicy(PolicyId(Uuid::nil()))), "`apply` says why not");
    }

    #[test]
    fn labels_have_room_for_one_more_until_they_fill_half_a_snapshot() {
        let mut state = State::default();
        let key = |number: usize| LabelKey::parse(&format!("label-{number}")).unwrap();
        let value = |size: usize| Blob::from(vec![0; size]);
        let put = |number, value: &Blob| Action::PutLabel {
            key: key(number),
            value: value.clone(),
            condition: LabelCondition::Always,
        };
        let (largest, small) = (value(Label::MAX), value(1));
        let mut labels = 0;
        while has_room(&state, &put(labels, &largest)) {
            let label = Label { revision: 1, value: largest.clone() };
            state.restore_cell(CellKey::Label(key(labels)), Cell::Label(label)).unwrap();
            labels += 1;
        }
        assert!(labels > 8000 && state.label_bytes() <= MAX_LABELS);
        assert!(has_room(&state, &put(0, &largest)), "one that is there is written as ever");
        let label = Label { revision: 2, value: small };
        state.restore_cell(CellKey::Label(key(0)), Cell::Label(label)).unwrap();
        assert!(has_room(&state, &put(labels, &largest)), "and makes room when it shrinks");
    }
}

//! Limits the size of the state. The leader checks the limits before a command enters the log.
//!
//! A change that does not make the state larger is always accepted. Otherwise nobody could free space again.

use crate::replication::snapshot_stream::MAX_STATE_BYTES;
use crate::replication::state_machine::cell_size;
use crate::transport::request::MAX_COMMAND_BYTES;
use passquorum_domain::authentication::credential::CredentialChange;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::label::{Label, LabelKey};
use passquorum_domain::state::{RealmState, StateCell};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::document::JsonDocument;
use std::sync::Arc;

/// The largest configuration. A rollback, or applying a tree, sends the whole configuration in one command.
const MAX_CONFIG_BYTES: usize = RealmConfig::MAX_BYTES;
const _: () = assert!(MAX_CONFIG_BYTES + 64 * 1024 <= MAX_COMMAND_BYTES);
/// The largest size of all labels.
const MAX_TOTAL_LABEL_BYTES: usize = 512 * 1024 * 1024;

/// Whether the state may grow by what this action adds.
pub(crate) fn has_room(state: &RealmState, action: &Action) -> bool {
    match action.bare() {
        Action::ChangeConfig { change, .. } | Action::EditConfig { change: JsonDocument(change), .. } => {
            config_has_room(state, change)
        }
        Action::PutLabel { key, value, .. } => {
            state.label_bytes() + Label::size(key, value) <= MAX_TOTAL_LABEL_BYTES || {
                let growth = label_growth(state, key, value);
                growth == 0 || state.label_bytes() + growth <= MAX_TOTAL_LABEL_BYTES
            }
        }
        _ => true,
    }
}

/// Whether a state of this encoded size is too large for what the action adds. Earlier passwords and counters are always accepted:
/// without them a rule would be silently off.
pub(crate) fn is_full(state: &RealmState, state_bytes: u64, action: &Action) -> bool {
    if state_bytes < MAX_STATE_BYTES {
        return false;
    }
    match action {
        Action::AddCredential { subject, credential }
        | Action::ChangeCredential { subject, change: CredentialChange::Add(credential), .. } => {
            let kind = credential.kind;
            !(kind.is_single() && state.credentials(*subject).any(|current| current.kind == kind))
        }
        Action::PutLabel { key, value, .. } => label_growth(state, key, value) > 0,
        _ => false,
    }
}

fn label_growth(state: &RealmState, key: &LabelKey, value: &Blob) -> usize {
    Label::size(key, value).saturating_sub(state.label(key).map_or(0, |label| Label::size(key, &label.value)))
}

fn config_has_room(state: &RealmState, change: &ConfigChange) -> bool {
    let Some(current) = state.config() else { return true };
    // An invalid change is refused later, with the reasons, when it is applied.
    let Ok(next) = current.with_change(change.clone()) else { return true };
    check_config_size(current, next).is_ok()
}

#[derive(Debug, thiserror::Error)]
#[error("the configuration would have {} KiB, and the maximum is {} KiB; remove policies, long texts, word lists or logos", .0.div_ceil(1024), MAX_CONFIG_BYTES / 1024)]
pub struct ConfigTooLargeError(usize);

/// # Errors
/// The leader would refuse to replace `current` by `next`.
pub fn check_config_size(current: &RealmConfig, next: RealmConfig) -> Result<(), ConfigTooLargeError> {
    let size = |config| cell_size(&StateCell::ConfigDocument(JsonDocument(Arc::new(config))));
    match size(next) {
        Some(next)
            if next <= MAX_CONFIG_BYTES || size(current.clone()).is_some_and(|current| next <= current) =>
        {
            Ok(())
        }
        next => Err(ConfigTooLargeError(next.unwrap_or(usize::MAX))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::authentication::credential::{Credential, CredentialKind};
    use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, LdapsSettings};
    use passquorum_domain::directory::DistinguishedName;
    use passquorum_domain::state::CellKey;
    use passquorum_domain::state::label::LabelCondition;
    use passquorum_domain::types::ids::{ConnectionId, CredentialId, KeyedHash, PolicyId, Revision};
    use passquorum_domain::types::sealed::Sealed;
    use passquorum_domain::types::time::Timestamp;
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
            kind: Default::default(),
            passwords_only: false,
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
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
        let takes = |current: usize, change: ConfigChange| {
            let mut state = RealmState::default();
            let config = RealmConfig { connections: vec![connection(current)], ..RealmConfig::empty() };
            state.restore_cell(CellKey::Config, StateCell::Config(Arc::new(config))).unwrap();
            has_room(&state, &Action::change_config(Revision(0), change))
        };
        let put = |size| ConfigChange::PutConnection(Box::new(connection(size)));
        assert!(takes(MIB / 2, put(MAX_CONFIG_BYTES - 10_000)), "up to the bound itself");
        assert!(!takes(MIB / 2, put(MAX_CONFIG_BYTES)));
        assert!(takes(3 * MIB, put(2 * MIB)));
        assert!(!takes(2 * MIB, put(3 * MIB)));
        assert!(takes(2 * MIB, ConfigChange::RemovePolicy(PolicyId(Uuid::nil()))), "`apply` says why not");
    }

    #[test]
    fn a_full_realm_takes_no_further_method_but_replaces_one_and_remembers_passwords() {
        let subject = KeyedHash([1; 32]);
        let id = CredentialId(Uuid::nil());
        let credential = |kind| Credential {
            id,
            kind,
            content: Sealed(Blob::from(Vec::new())),
            added: Timestamp(0),
            last_used: None,
            counter: 0,
            drift: 0,
            codes: Default::default(),
        };
        let add = |kind| Action::ChangeCredential {
            subject,
            by: None,
            change: CredentialChange::Add(credential(kind)),
            emails: Vec::new(),
        };
        let mut state = RealmState::default();
        let codes = StateCell::Credential(credential(CredentialKind::RecoveryCodes));
        state.restore_cell(CellKey::Credential(subject, id), codes).unwrap();
        assert!(!is_full(&state, MAX_STATE_BYTES - 1, &add(CredentialKind::App)));
        assert!(is_full(&state, MAX_STATE_BYTES, &add(CredentialKind::App)));
        assert!(!is_full(&state, MAX_STATE_BYTES, &add(CredentialKind::RecoveryCodes)));
        let remember = Action::RememberPasswords { subject, newest: vec![subject], keep: 24, long: None };
        assert!(!is_full(&state, MAX_STATE_BYTES, &remember));
    }

    #[test]
    fn labels_have_room_for_one_more_until_they_fill_half_a_snapshot() {
        let mut state = RealmState::default();
        let key = |number: usize| LabelKey::parse(&format!("label-{number}")).unwrap();
        let value = |size: usize| Blob::from(vec![0; size]);
        let put = |number, value: &Blob| Action::PutLabel {
            key: key(number),
            value: value.clone(),
            condition: LabelCondition::Always,
        };
        let largest = value(Label::MAX_VALUE_BYTES);
        let small = value(1);
        let mut labels = 0;
        while has_room(&state, &put(labels, &largest)) {
            let label = Label { revision: 1, value: largest.clone() };
            state.restore_cell(CellKey::Label(key(labels)), StateCell::Label(label)).unwrap();
            labels += 1;
        }
        assert!(labels > 8000 && state.label_bytes() <= MAX_TOTAL_LABEL_BYTES);
        assert!(has_room(&state, &put(0, &largest)), "one that is there is written as ever");
        let label = Label { revision: 2, value: small };
        state.restore_cell(CellKey::Label(key(0)), StateCell::Label(label)).unwrap();
        assert!(has_room(&state, &put(labels, &largest)), "and makes room when it shrinks");
    }
}

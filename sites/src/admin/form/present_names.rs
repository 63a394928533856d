//! Says beside an input what has become of its groups and OUs. The input keeps the configured names, so saving it changes nothing.

use super::inputs::{FormSection, InputControl, LookupKind};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::known_objects::KnownObject;
use std::collections::BTreeSet;

pub(super) fn add_hints(state: &RealmState, sections: &mut [FormSection]) {
    for input in sections.iter_mut().flat_map(|section| &mut section.inputs) {
        let (InputControl::Line(text) | InputControl::Lines(text)) = &input.control else { continue };
        let domain = match input.lookup {
            Some(LookupKind::Objects(_, domain)) => domain,
            _ => None,
        };
        let hints: BTreeSet<_> = state
            .object_keys()
            .filter(|(connection, _)| domain.is_none_or(|domain| domain == *connection))
            .filter(|(_, name)| text.lines().any(|line| line == name.as_str()))
            .filter_map(|(connection, name)| describe(name, state.object_record(*connection, name)?))
            .collect();
        for hint in hints {
            input.hint = format!("{} {hint}", input.hint).trim_start().to_owned();
        }
    }
}

fn describe(name: &DistinguishedName, object: &KnownObject) -> Option<String> {
    if object.is_deleted {
        return Some(format!("{name} was deleted or is hidden."));
    }
    (!object.name.is_same(name)).then(|| format!("{name} is now {}.", object.name))
}

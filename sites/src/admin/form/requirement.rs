//! Builds and reads the inputs that say how many methods users need, privileged ones too.

use super::fields::FormReader;
use super::groups::group_inputs;
use super::inputs::{EditInput, InputControl};
use super::setting_inputs;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{PrivilegedRequirement, ProofRequirement};
use passquorum_sites_engine::configuration::settings::factors::{
    PRIVILEGED_REQUIREMENT, REQUIREMENT_SETTINGS,
};

/// What the form proposes for privileged users.
const DEFAULT_PRIVILEGED_REQUIREMENT: ProofRequirement =
    ProofRequirement { strong: 1, ..ProofRequirement::any(2) };

pub(crate) fn privileged_inputs(
    at: &str,
    privileged: Option<&PrivilegedRequirement>,
    config: &RealmConfig,
) -> Vec<EditInput> {
    let (groups, needs) = privileged
        .map_or((&[][..], DEFAULT_PRIVILEGED_REQUIREMENT), |one| (one.groups.as_slice(), one.needs));
    let mut details = setting_inputs::inputs(&format!("{at}.privileged.needs"), REQUIREMENT_SETTINGS, &needs);
    details.extend(group_inputs(&format!("{at}.privileged.groups"), config, groups));
    let details =
        details.into_iter().map(|input| EditInput { label: format!("Privileged: {}", input.label), ..input });
    std::iter::once(setting_inputs::own(
        at,
        &PRIVILEGED_REQUIREMENT,
        InputControl::Checkbox(privileged.is_some()),
    ))
    .chain(details)
    .collect()
}

/// A form of the previous release has no such inputs.
pub(crate) fn read_requirement(fields: &mut FormReader, at: &str) -> ProofRequirement {
    let usual = ProofRequirement::default();
    let is_missing = fields.beginning(&format!("{at}.")).is_empty();
    if is_missing { usual } else { setting_inputs::read(fields, at, REQUIREMENT_SETTINGS, &usual) }
}

/// Reads [`privileged_inputs`] back.
pub(crate) fn read_privileged(fields: &mut FormReader, at: &str) -> Option<PrivilegedRequirement> {
    let at = format!("{at}.{}", PRIVILEGED_REQUIREMENT.field);
    if !fields.is_checked(&at) {
        return None;
    }
    let mut groups = Vec::new();
    for (id, _) in fields.beginning(&format!("{at}.groups.")) {
        let Ok(connection) = id.parse() else { continue };
        let names = fields.distinguished_names(&format!("{at}.groups.{id}"));
        groups.extend(names.into_iter().map(|group| RoleScope { connection, group }));
    }
    Some(PrivilegedRequirement { groups, needs: read_requirement(fields, &format!("{at}.needs")) })
}

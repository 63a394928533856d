//! Builds and reads the inputs that say how many methods users need, privileged ones too.

use super::fields::FormReader;
use super::groups::group_inputs;
use super::inputs::{EditInput, FormSection, InputControl, LookupKind};
use super::setting_inputs;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{PrivilegedRequirement, ProofRequirement};
use passquorum_sites_engine::settings::factors::{PRIVILEGED_REQUIREMENT, REQUIREMENT_SETTINGS};

/// What the form proposes for privileged users.
const DEFAULT_PRIVILEGED_REQUIREMENT: ProofRequirement =
    ProofRequirement { strong: 1, ..ProofRequirement::any(2) };

pub(crate) fn privileged_inputs(
    prefix: &str,
    privileged: Option<&PrivilegedRequirement>,
    config: &RealmConfig,
) -> Vec<EditInput> {
    let (groups, requirement) = privileged.map_or((&[][..], DEFAULT_PRIVILEGED_REQUIREMENT), |privileged| {
        (privileged.groups.as_slice(), privileged.needs)
    });
    let mut details =
        setting_inputs::inputs(&format!("{prefix}.privileged.needs"), REQUIREMENT_SETTINGS, &requirement);
    details.extend(group_inputs(&format!("{prefix}.privileged.groups"), config, groups));
    let details =
        details.into_iter().map(|input| EditInput { label: format!("Privileged: {}", input.label), ..input });
    std::iter::once(setting_inputs::custom_input(
        prefix,
        &PRIVILEGED_REQUIREMENT,
        InputControl::Checkbox(privileged.is_some()),
    ))
    .chain(details)
    .collect()
}

/// The posted lists of privileged groups. A workflow's draft can have some that no stored form knows.
pub(crate) fn posted_groups(fields: &FormReader) -> FormSection {
    let inputs = fields.to_pairs().into_iter().filter_map(|(name, _)| {
        let lookup = LookupKind::groups(name.split_once(".privileged.groups.")?.1.parse().ok()?);
        Some(EditInput::line(name, "", "", "").with_lookup(lookup))
    });
    FormSection::new("", "", inputs.collect())
}

pub(crate) fn read_requirement(fields: &mut FormReader, prefix: &str) -> ProofRequirement {
    setting_inputs::read(fields, prefix, REQUIREMENT_SETTINGS, &ProofRequirement::default())
}

/// Reads [`privileged_inputs`] back.
pub(crate) fn read_privileged(fields: &mut FormReader, prefix: &str) -> Option<PrivilegedRequirement> {
    let prefix = format!("{prefix}.{}", PRIVILEGED_REQUIREMENT.field);
    if !fields.is_checked(&prefix) {
        return None;
    }
    let mut groups = Vec::new();
    for (id, _) in fields.fields_with_prefix(&format!("{prefix}.groups.")) {
        let Ok(connection) = id.parse() else { continue };
        let names = fields.distinguished_names(&format!("{prefix}.groups.{id}"));
        groups.extend(names.into_iter().map(|group| RoleScope { connection, group }));
    }
    Some(PrivilegedRequirement { groups, needs: read_requirement(fields, &format!("{prefix}.needs")) })
}

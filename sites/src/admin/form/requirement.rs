//! Builds and reads the inputs that say how many methods users need, privileged ones too.

use super::described;
use super::fields::Fields;
use super::groups::group_inputs;
use super::inputs::{Control, Input};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{Privileged, Requirement};
use passquorum_sites_engine::configuration::settings::factors::{PRIVILEGED, REQUIREMENT};

/// What the form proposes for privileged users.
const STRICTER: Requirement = Requirement { strong: 1, ..Requirement::any(2) };

pub(crate) fn privileged_inputs(
    at: &str,
    privileged: Option<&Privileged>,
    config: &RealmConfig,
) -> Vec<Input> {
    let (groups, needs) = privileged.map_or((&[][..], STRICTER), |one| (one.groups.as_slice(), one.needs));
    let mut details = described::inputs(&format!("{at}.privileged.needs"), REQUIREMENT, &needs);
    details.extend(group_inputs(&format!("{at}.privileged.groups"), config, groups));
    let details =
        details.into_iter().map(|input| Input { label: format!("Privileged: {}", input.label), ..input });
    std::iter::once(described::own(at, &PRIVILEGED, Control::Check(privileged.is_some())))
        .chain(details)
        .collect()
}

/// A form of the previous release has no such inputs.
pub(crate) fn read_requirement(fields: &mut Fields, at: &str) -> Requirement {
    let usual = Requirement::default();
    let is_missing = fields.beginning(&format!("{at}.")).is_empty();
    if is_missing { usual } else { described::read(fields, at, REQUIREMENT, &usual) }
}

/// Reads [`privileged_inputs`] back.
pub(crate) fn read_privileged(fields: &mut Fields, at: &str) -> Option<Privileged> {
    let at = format!("{at}.{}", PRIVILEGED.field);
    if !fields.is_checked(&at) {
        return None;
    }
    let mut groups = Vec::new();
    for (id, _) in fields.beginning(&format!("{at}.groups.")) {
        let Ok(connection) = id.parse() else { continue };
        let names = fields.distinguished_names(&format!("{at}.groups.{id}"));
        groups.extend(names.into_iter().map(|group| RoleScope { connection, group }));
    }
    Some(Privileged { groups, needs: read_requirement(fields, &format!("{at}.needs")) })
}

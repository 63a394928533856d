//! The choice of a preset for a new policy.

use super::fields::FormReader;
use super::inputs::EditInput;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::preset::PolicyPreset;

const PRESET_FIELD: &str = "preset";

pub(crate) fn input(selected: PolicyPreset) -> EditInput {
    let hint = "A method is a passkey, an app or a recovery code. Standard and Strict refuse common passwords. Administrators and operators must use a passkey or two methods. Strict needs a mail server. You can change every part later.";
    let options = PolicyPreset::ALL.map(|preset| (preset, preset.label()));
    EditInput::choice(PRESET_FIELD, "How users prove who they are", hint, &selected.to_string(), &options)
}

/// A policy does not store its preset, but its methods tell the presets apart.
pub(crate) fn closest_preset(policy: &ManagementPolicy) -> PolicyPreset {
    let list = policy.method_list();
    if list.offers_questions() && list.factors().next().is_none() {
        PolicyPreset::Classic
    } else if list.needs.methods > 1 {
        PolicyPreset::Strict
    } else {
        PolicyPreset::Standard
    }
}

pub(crate) fn read(fields: &FormReader) -> Option<PolicyPreset> {
    fields.raw(PRESET_FIELD).parse().ok()
}

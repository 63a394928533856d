//! The choice of a preset for a new policy.

use super::fields::Fields;
use super::inputs::Input;
use passquorum_domain::policy::preset::Preset;

const FIELD: &str = "preset";

pub(crate) fn input(chosen: Preset) -> Input {
    let hint = "Standard and Strict refuse common passwords, and need a passkey or two methods from staff. Strict needs a mail server. You can change every part later.";
    let options = Preset::ALL.map(|preset| (preset, preset.label()));
    Input::choice(FIELD, "How users prove who they are", hint, &chosen.to_string(), &options)
}

/// A form of an earlier release names none.
pub(crate) fn read(fields: &Fields) -> Option<Preset> {
    fields.raw(FIELD).parse().ok()
}

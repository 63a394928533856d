//! What the forms of all pages share: their inputs, reading what was posted, and confirming and saving an edit.

pub(super) mod checkboxes;
pub(super) mod confirm;
pub(super) mod custom_activity;
pub(super) mod duration;
pub(super) mod edit;
pub mod fields;
pub(super) mod groups;
pub mod inputs;
pub(super) mod lockout_warnings;
pub(super) mod lookup;
mod present_names;
pub(super) mod preset;
pub(super) mod requirement;
pub mod review;
mod save;
pub(super) mod scope_form;
pub mod setting_inputs;
pub mod translations;
pub(super) mod upload;

/// A directory's errors say "access account", because they are also released audit notes.
pub(super) fn page_wording(error: &str) -> String {
    error.replace("access account", "service account")
}

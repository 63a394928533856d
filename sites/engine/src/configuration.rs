//! Changes to the configuration, the checks before them, and their history.

pub mod alerts;
pub mod attack_paths;
pub mod bundles;
pub mod connected_systems;
pub mod consequences;
pub mod default_policy;
pub mod delegation;
pub mod directory_names;
pub mod editing;
pub mod history;
pub mod legacy;
pub mod logo_warnings;
pub mod notices;
mod password_warnings;
pub mod safeguards;
pub mod save_warnings;
mod scope_warnings;
pub mod scripts;
pub mod sealed_passwords;
pub mod service_checks;
pub mod service_secrets;
pub mod settings;
pub mod setup;
pub mod unproven_roles;

//! Reads `passwords.toml`, and gives each SCIM service the token that the realm keeps for it.

use super::TreeParser;
use crate::config_tree::{PASSWORDS_FILE, notation};
use passquorum_domain::config::passwords::PasswordSettings;

impl TreeParser<'_> {
    /// The settings for passwords; nothing when they cannot be read.
    pub(super) fn read_passwords(&mut self) -> Option<Box<PasswordSettings>> {
        if !self.tree.0.contains_key(PASSWORDS_FILE) {
            return Some(Box::default());
        }
        let mut passwords: Box<PasswordSettings> =
            self.read_file(PASSWORDS_FILE, "it is there", &notation::PASSWORDS_NOTATION)?;
        for (index, system) in passwords.connected_systems.iter_mut().enumerate() {
            let Some(scim) = system.scim_mut() else { continue };
            if let Some(token) = scim.stored_token(&self.current.general.passwords.connected_systems) {
                scim.token = token;
                continue;
            }
            let field = format!("connected_systems[{index}].target.scim.token");
            let message = format!(
                "{field}: the realm keeps no token for this URL; enter it with `passquorum password connected-system set {}`, then export again",
                system.name
            );
            self.add_problem(PASSWORDS_FILE, self.field_line(PASSWORDS_FILE, &field), message);
        }
        Some(passwords)
    }
}

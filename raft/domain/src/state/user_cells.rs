//! The cells that each user has. In a large realm they are nearly all of the state, so work on the whole state treats them
//! apart: it neither sorts nor copies them.

use super::{CellKey, RealmState};

impl CellKey {
    /// Whether it is among [`RealmState::user_cell_keys`].
    #[must_use]
    pub fn is_user_cell(&self) -> bool {
        matches!(
            self,
            Self::Credential(..)
                | Self::PasswordRecord(_)
                | Self::KnownBrowsers(_)
                | Self::IdOwner(_)
                | Self::HadFactor(_)
                | Self::Invitation(_)
        )
    }
}

impl RealmState {
    /// The keys of the users' cells, kind by kind. The encoded keys of each kind are in ascending order.
    #[must_use]
    pub fn user_cell_keys(&self) -> [Box<dyn Iterator<Item = CellKey> + Send + '_>; 6] {
        [
            Box::new(self.credentials.keys().map(|(subject, id)| CellKey::Credential(*subject, *id))),
            Box::new(self.password_records.keys().copied().map(CellKey::PasswordRecord)),
            Box::new(self.known_browsers.keys().copied().map(CellKey::KnownBrowsers)),
            Box::new(self.id_owners.keys().copied().map(CellKey::IdOwner)),
            Box::new(self.had_factor.iter().copied().map(CellKey::HadFactor)),
            Box::new(self.invitations.keys().copied().map(CellKey::Invitation)),
        ]
    }

    /// A state with only the users' cells. It shares their memory with this one.
    #[must_use]
    pub fn users_only(&self) -> Self {
        Self {
            credentials: self.credentials.clone(),
            credentials_by_generation: self.credentials_by_generation.clone(),
            password_records: self.password_records.clone(),
            known_browsers: self.known_browsers.clone(),
            id_owners: self.id_owners.clone(),
            had_factor: self.had_factor.clone(),
            invitations: self.invitations.clone(),
            ..Self::default()
        }
    }

    /// Removes a user's cell. Any other cell stays.
    pub fn remove_user_cell(&mut self, key: &CellKey) {
        match key {
            CellKey::Credential(subject, id) => drop(self.take_credential(*subject, *id)),
            CellKey::PasswordRecord(subject) => drop(self.password_records.remove(subject)),
            CellKey::KnownBrowsers(subject) => drop(self.known_browsers.remove(subject)),
            CellKey::IdOwner(key) => drop(self.id_owners.remove(key)),
            CellKey::HadFactor(subject) => drop(self.had_factor.remove(subject)),
            CellKey::Invitation(subject) => drop(self.invitations.remove(subject)),
            _ => {}
        }
    }
}

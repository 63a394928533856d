//! Removes a person's data from the state: for one user, in a bulk task, for a leaver and in an erasure.

use super::ApplyContext;
use crate::state::CellKey;
use crate::state::personal_data::PersonRemoval;
use std::sync::Arc;

impl ApplyContext<'_> {
    pub(super) fn remove_personal_data(&mut self, person: PersonRemoval) {
        self.revoke_proofs(person.subject, None);
        for place in person.places(self.state.level()) {
            for key in self.state.cells_at(place, &person).unwrap_or_default() {
                self.remove_from_cell(&key, &person);
            }
        }
        self.queue_notices(person.subject, person.emails);
    }

    /// A cell that the person shares with others loses only their part.
    fn remove_from_cell(&mut self, key: &CellKey, person: &PersonRemoval) {
        match key {
            // Cannot fail: the credential was just listed.
            CellKey::Credential(user, id) => drop(self.remove_credential(*user, *id, None)),
            // The record also limits how many codes are sent.
            CellKey::MailCode(user) => {
                if let Some(code) = self.state.edit().email_codes().remove(user) {
                    self.state.edit().email_codes().insert(*user, code.after_use());
                }
            }
            CellKey::Approval(user) => self.remove_approval(*user),
            CellKey::Revision(revision) => {
                if let Some(origin) =
                    self.state.edit().revisions().get_mut(revision).and_then(|stored| stored.origin.as_mut())
                {
                    origin.detail = None;
                }
            }
            CellKey::BulkTask(id) => {
                let Some(task) = self.state.edit().bulk_tasks().get_mut(id) else { return };
                for decision in task.approved.iter_mut().chain(&mut task.stopped).chain([&mut task.requested])
                {
                    if decision.by.person() == Some(person.subject) {
                        decision.note = None;
                    }
                }
            }
            CellKey::KnownObject(connection, name) => {
                if let Some(object) = self.state.edit().objects().get_mut(&(*connection, name.clone()))
                    && let Some(members) = &mut Arc::make_mut(object).members
                {
                    members.retain(|guid| !person.member_ids.contains(&(*connection, *guid)));
                }
            }
            _ => self.state.edit().remove_cell(key.clone()),
        }
    }
}

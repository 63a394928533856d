//! Labels.

use super::ApplyContext;
use crate::state::audit::AuditEvent;
use crate::state::label::{Label, LabelCondition, LabelKey};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::{CellKey, RealmState};
use crate::types::blob::Blob;

impl RealmState {
    /// Bytes that all labels take.
    #[must_use]
    pub fn label_bytes(&self) -> usize {
        self.label_bytes
    }

    /// Stores a label and updates the total size.
    pub(crate) fn insert_label(&mut self, key: LabelKey, label: Label) {
        self.label_bytes += Label::size(&key, &label.value);
        let former = self.labels.insert(key.clone(), label);
        self.label_bytes -= former.map_or(0, |former| Label::size(&key, &former.value));
    }

    /// Removes a label and returns whether it existed.
    fn drop_label(&mut self, key: &LabelKey) -> bool {
        let Some(former) = self.labels.remove(key) else { return false };
        self.label_bytes -= Label::size(key, &former.value);
        true
    }
}

impl ApplyContext<'_> {
    pub(super) fn put_label(
        &mut self,
        key: LabelKey,
        value: Blob,
        condition: LabelCondition,
    ) -> CommandOutcome {
        if value.as_bytes().len() > Label::MAX_VALUE_BYTES {
            return Err(Rejection::TooLarge);
        }
        self.check_label_condition(&key, condition)?;
        let revision = self.state.totals.label_revision.saturating_add(1);
        self.state.totals.label_revision = revision;
        self.state.insert_label(key.clone(), Label { revision, value });
        self.touch(CellKey::Label(key.clone()));
        self.audit(AuditEvent::LabelWritten(key, revision), None);
        Ok(CommandEffect::Label(revision))
    }

    pub(super) fn remove_label(&mut self, key: LabelKey, condition: LabelCondition) -> CommandOutcome {
        self.check_label_condition(&key, condition)?;
        if !self.state.drop_label(&key) {
            return Err(Rejection::NotFound);
        }
        // A removal also raises the revision, so that no later value reuses one that a client has seen.
        let revision = self.state.totals.label_revision.saturating_add(1);
        self.state.totals.label_revision = revision;
        self.touch(CellKey::Label(key.clone()));
        self.audit(AuditEvent::LabelRemoved(key), None);
        Ok(CommandEffect::Label(revision))
    }

    fn check_label_condition(&self, key: &LabelKey, condition: LabelCondition) -> Result<(), Rejection> {
        if condition == LabelCondition::Always {
            return Ok(());
        }
        let current = self.state.labels.get(key);
        if condition.is_met_by(current) {
            Ok(())
        } else {
            Err(Rejection::ConditionFailed { current: current.map(|label| label.revision) })
        }
    }
}

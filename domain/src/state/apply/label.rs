//! Labels.

use super::ApplyContext;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::label::{Label, LabelCondition, LabelKey};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::blob::Blob;

impl RealmState {
    /// Bytes that all labels take.
    #[must_use]
    pub fn label_bytes(&self) -> usize {
        self.label_bytes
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
        self.state.edit().totals().label_revision = revision;
        self.state.edit().labels().insert(key.clone(), Label { revision, value });
        self.audit(AuditEvent::LabelWritten(key, revision), None);
        Ok(CommandEffect::Label(revision))
    }

    pub(super) fn remove_label(&mut self, key: LabelKey, condition: LabelCondition) -> CommandOutcome {
        self.check_label_condition(&key, condition)?;
        self.state.edit().labels().remove(&key).ok_or(Rejection::NotFound)?;
        // A removal also raises the revision, so that no later value reuses one that a client has seen.
        let revision = self.state.totals.label_revision.saturating_add(1);
        self.state.edit().totals().label_revision = revision;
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

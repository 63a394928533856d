//! The steps that replace the realm's CA.

use super::ApplyContext;
use crate::planted::{self, PlantedBug};
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::backups::BackupChange;
use crate::state::ca_rotation::{CaChange, CaEvent, CaPhase, CaRotation, FormerCa, RealmCas, SealedCa};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::NodeId;
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use std::collections::BTreeSet;
use std::mem::replace;
use std::sync::Arc;

impl RealmState {
    /// Replaces the CA at once, before the founder of an epoch is certified. The caller raises the realm to feature level 9 first.
    pub fn replace_ca(&mut self, ca: SealedCa, is_stolen: bool, founder: NodeId, at: Timestamp) {
        let is_stolen = is_stolen || self.ca_rotation().is_some_and(|rotation| rotation.is_stolen);
        let mut context = ApplyContext::offline(self, founder, at);
        if is_stolen {
            context.audit(AuditEvent::CaRotation(CaEvent::TheftReported), None);
            context.remove_backup_schedule();
        }
        context.switch_ca(ca, is_stolen);
        context.set_ca_phase(None, CaEvent::Finished);
    }
}

impl ApplyContext<'_> {
    pub(super) fn apply_ca_change(&mut self, change: CaChange) -> CommandOutcome {
        let is_under_way = self.state.ca_rotation().is_some();
        match change {
            CaChange::ReportTheft if !is_under_way => {
                let keys = self.state.edit().keys().as_mut().ok_or(Rejection::NoRealm)?;
                keys.due = true;
                let exposed = keys.newest();
                self.cas_mut().has_unresolved_theft = true;
                self.set_ca_phase(Some(CaPhase::DataKey { exposed }), CaEvent::TheftReported);
                self.remove_backup_schedule();
                self.revoke_unused_join_tokens();
            }
            CaChange::Begin(ca) if self.state.accepts_next_ca(&ca) => {
                self.set_ca_phase(Some(CaPhase::Trust(ca)), CaEvent::Begun);
            }
            CaChange::Confirm { node, version } if self.state.awaits_ca_confirmation(node, version) => {
                if let Some(rotation) = &mut self.cas_mut().rotation {
                    rotation.confirmed_by.insert(node);
                }
                self.audit(AuditEvent::CaRotation(CaEvent::Confirmed(node)), None);
                self.drop_old_ca_if_unused();
            }
            CaChange::Switch { version }
                if version == self.state.cas.version && self.state.unconfirmed_ca_nodes().is_empty() =>
            {
                let next = self.state.next_ca().cloned().ok_or(Rejection::KeysChanged)?;
                let is_stolen = self.state.ca_rotation().is_some_and(|rotation| rotation.is_stolen);
                self.switch_ca(next, is_stolen);
            }
            CaChange::Cancel if is_under_way && !self.state.is_renewing_for_ca() => {
                self.set_ca_phase(None, CaEvent::Cancelled);
            }
            _ => return Err(Rejection::KeysChanged),
        }
        Ok(CommandEffect::Done)
    }

    fn cas_mut(&mut self) -> &mut RealmCas {
        Arc::make_mut(self.state.edit().cas())
    }

    fn set_ca_phase(&mut self, phase: Option<CaPhase>, event: CaEvent) {
        let is_stolen = event == CaEvent::TheftReported
            || self.state.ca_rotation().is_some_and(|rotation| rotation.is_stolen);
        let cas = self.cas_mut();
        cas.version = cas.version.saturating_add(1);
        cas.rotation = phase.map(|phase| CaRotation { phase, is_stolen, confirmed_by: BTreeSet::new() });
        self.audit(AuditEvent::CaRotation(event), None);
    }

    fn switch_ca(&mut self, ca: SealedCa, is_stolen: bool) {
        let previous = self.state.edit().realm().as_mut().map(|realm| FormerCa {
            certificate: replace(&mut realm.authority, ca.certificate),
            key: Some(replace(&mut realm.authority_key, ca.key)),
            replaced_at: self.at,
        });
        let former = &mut self.cas_mut().former;
        former.extend(previous);
        if is_stolen {
            // The state held their keys beside the stolen one.
            for ca in former {
                ca.key = None;
            }
            self.cas_mut().has_unresolved_theft = false;
        }
        self.set_ca_phase(Some(CaPhase::Renewal), CaEvent::Switched);
        // They pin the old CA. An admission under way would also give its node a certificate of that CA.
        self.revoke_unused_join_tokens();
    }

    /// New keys start a backup, and the thief may have the recipient's key or have set the schedule.
    fn remove_backup_schedule(&mut self) {
        if let Some(backups) = self.state.edit().backups()
            && let Some(schedule) = backups.schedule.clone()
        {
            Arc::make_mut(backups).exposed_recipients.insert(schedule.recipient);
            // Cannot fail: only reports and runs are refused.
            let _ = self.apply_backup_change(BackupChange::SetSchedule(None));
        }
    }

    fn revoke_unused_join_tokens(&mut self) {
        let unused = self.state.join_tokens().filter(|token| token.used_by.is_none());
        let unused: Vec<_> = unused.map(|token| token.id).collect();
        for token in unused {
            // Cannot fail: the token was just listed as unused.
            let _ = self.revoke_join_token(token);
        }
    }

    pub(super) fn drop_old_ca_if_unused(&mut self) {
        let overlooked = usize::from(planted::is_active(PlantedBug::DropCaEarly));
        if self.state.is_renewing_for_ca() && self.state.unconfirmed_ca_nodes().len() <= overlooked {
            self.set_ca_phase(None, CaEvent::Finished);
        }
    }

    pub(super) fn reseal_other_ca_key(&mut self, old: &Sealed, new: &Sealed) -> bool {
        if !self.state.other_ca_keys().any(|key| key == old) {
            return false;
        }
        let RealmCas { rotation, former, .. } = self.cas_mut();
        let next = match rotation {
            Some(CaRotation { phase: CaPhase::Trust(next), .. }) => Some(&mut next.key),
            _ => None,
        };
        for key in former.iter_mut().filter_map(|ca| ca.key.as_mut()).chain(next).filter(|key| **key == *old)
        {
            *key = new.clone();
        }
        true
    }
}

//! Node certificates and rotation of the realm's data key. Everything is sealed and wrapped before it gets here.

use super::ApplyContext;
use crate::state::audit::AuditEvent;
use crate::state::command::NewWraps;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::realm_keys::{NextKey, OlderKey, RealmKeys, with_resealed};
use crate::types::ids::{NodeId, Revision};
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use std::collections::BTreeSet;
use std::sync::Arc;

impl ApplyContext<'_> {
    pub(super) fn certify_node(&mut self, node: NodeId, until: Timestamp) -> CommandOutcome {
        self.state.instances.get(&node).filter(|instance| instance.is_active()).ok_or(Rejection::NotFound)?;
        self.state.edit().certificates().insert(node, until);
        self.audit(AuditEvent::NodeCertified(node, until), None);
        Ok(CommandEffect::Done)
    }

    fn keys(&self) -> Result<RealmKeys, Rejection> {
        self.state.keys.clone().ok_or(Rejection::NoRealm)
    }

    fn put_keys(&mut self, keys: RealmKeys) {
        *self.state.edit().keys() = Some(keys);
    }

    /// Replaces the wraps of all remaining key holders, or of none.
    fn put_wraps(&mut self, keys: &RealmKeys, new: NewWraps, generation: u32) -> Result<(), Rejection> {
        let holders: BTreeSet<NodeId> = new.wraps.iter().map(|(node, _)| *node).collect();
        let is_current = new.seen == keys.newest()
            && holders.len() == new.wraps.len()
            && holders == self.state.active_key_holders()
            && new.wraps.iter().all(|(_, wrap)| wrap.generation == generation);
        if !is_current {
            return Err(Rejection::KeysChanged);
        }
        for (node, wrap) in new.wraps {
            self.state.edit().wraps().insert(node, wrap);
        }
        Ok(())
    }

    pub(super) fn begin_rotation(&mut self, new: NewWraps) -> CommandOutcome {
        let keys = self.keys()?;
        if keys.next.is_some() || keys.older.len() >= RealmKeys::MAX_OLDER_KEYS {
            return Err(Rejection::KeysChanged);
        }
        let generation = keys.newest().checked_add(1).ok_or(Rejection::KeysChanged)?;
        self.put_wraps(&keys, new, generation)?;
        let next = NextKey { generation, since: self.at, held_by: BTreeSet::new() };
        self.put_keys(RealmKeys { next: Some(next), due: false, ..keys });
        self.audit(AuditEvent::KeyRotationBegun(generation), None);
        Ok(CommandEffect::Done)
    }

    pub(super) fn confirm_key(&mut self, node: NodeId, generation: u32) -> CommandOutcome {
        let mut keys = self.keys()?;
        let has_wrap = self.state.wraps.get(&node).is_some_and(|wrap| wrap.generation == generation);
        let next = keys.next.as_mut().filter(|next| has_wrap && next.generation == generation);
        next.ok_or(Rejection::KeysChanged)?.held_by.insert(node);
        self.put_keys(keys);
        self.activate_key_if_confirmed();
        Ok(CommandEffect::Done)
    }

    /// Seals under the next key from now on, once every holder that stays has confirmed it.
    pub(super) fn activate_key_if_confirmed(&mut self) {
        let next = self.state.keys.as_ref().and_then(|keys| keys.next.as_ref());
        if next.is_some_and(|next| self.state.active_key_holders().is_subset(&next.held_by)) {
            self.activate_next_key();
        }
    }

    /// Seals under the next key from now on.
    pub(super) fn activate_next_key(&mut self) {
        let Some(mut keys) = self.state.keys.clone() else { return };
        let Some(next) = keys.next.take() else { return };
        keys.older.push(OlderKey { generation: keys.sealing, until: self.at });
        (keys.sealing, keys.since) = (next.generation, self.at);
        self.put_keys(keys);
        self.audit(AuditEvent::KeyInUse(next.generation), None);
    }

    /// Drops a node's wrap. If the node held the newest key, a rotation becomes due.
    pub(super) fn remove_key_holder(&mut self, node: NodeId) {
        let Some(wrap) = self.state.edit().wraps().remove(&node) else { return };
        if let Some(keys) = self.state.keys.clone().filter(|keys| wrap.generation == keys.newest()) {
            self.put_keys(RealmKeys { due: true, ..keys });
        }
        self.activate_key_if_confirmed();
    }

    pub(super) fn reseal(&mut self, old: &Sealed, new: &Sealed) -> CommandOutcome {
        if new.generation() != Some(self.keys()?.sealing) {
            return Err(Rejection::KeysChanged);
        }
        let mut found = false;
        if let Some(realm) = self.state.edit().realm()
            && realm.authority_key == *old
        {
            realm.authority_key = new.clone();
            found = true;
        }
        let revisions: Vec<Revision> = self.state.revisions.keys().copied().collect();
        for revision in revisions {
            found |= self.reseal_revision(revision, old, new);
        }
        let Some(config) = self.state.config.clone() else { return Err(Rejection::NoRealm) };
        if let Some(resealed) = with_resealed(&config, old, new) {
            // The history and the current configuration share one copy.
            let stored = self.state.revisions.get(&config.revision).map(|stored| Arc::clone(&stored.config));
            *self.state.edit().config() = Some(stored.unwrap_or(resealed));
            found = true;
        }
        found |= self.reseal_email(old, new);
        found |= self.reseal_other_ca_key(old, new);
        found |= self.reseal_offline_key(old, new);
        if found { Ok(CommandEffect::Done) } else { Err(Rejection::NotFound) }
    }

    fn reseal_revision(&mut self, revision: Revision, old: &Sealed, new: &Sealed) -> bool {
        let Some(stored) = self.state.revisions.get(&revision) else { return false };
        let resealed = with_resealed(&stored.config, old, new);
        let is_detail = stored.origin.as_ref().is_some_and(|origin| origin.detail.as_ref() == Some(old));
        if resealed.is_none() && !is_detail {
            return false;
        }
        let mut stored = stored.clone();
        stored.config = resealed.unwrap_or(stored.config);
        if let Some(origin) = stored.origin.as_mut().filter(|_| is_detail) {
            origin.detail = Some(new.clone());
        }
        self.state.edit().revisions().insert(revision, stored);
        true
    }

    pub(super) fn retire_key(&mut self, generation: u32, wraps: NewWraps) -> CommandOutcome {
        let mut keys = self.keys()?;
        let index = keys.older.iter().position(|older| older.generation == generation);
        let index = index.ok_or(Rejection::NotFound)?;
        if keys.next.is_some() {
            return Err(Rejection::KeysChanged);
        }
        let older = keys.older.remove(index);
        let uses = self.state.key_use_counts().get(&generation).copied().unwrap_or_default();
        let values = uses.to_reseal.saturating_add(uses.audit);
        if values > 0 || self.at < older.until.plus(RealmKeys::MIN_RETENTION) {
            return Err(Rejection::KeyInUse { values });
        }
        self.put_wraps(&keys, wraps, keys.newest())?;
        self.put_keys(keys);
        self.audit(AuditEvent::KeyRetired(generation), None);
        Ok(CommandEffect::Done)
    }
}

//! Creates the realm, and admits, changes and removes its nodes.

use super::ApplyContext;
use crate::state::Realm;
use crate::state::audit::AuditEvent;
use crate::state::command::{AdmitNode, CreateRealm, NewNode};
use crate::state::instance::{Instance, InstanceStatus, NodeRole};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::realm_keys::RealmKeys;
use crate::types::address::{HostPort, SiteUrl};
use crate::types::ids::NodeId;

impl ApplyContext<'_> {
    pub(super) fn create_realm(&mut self, new: CreateRealm) -> CommandOutcome {
        if self.state.realm.is_some() {
            return Err(Rejection::RealmExists);
        }
        let problems = new.config.invalid_fields(self.validation_rules());
        if !problems.is_empty() {
            return Err(self.config_rejection(problems));
        }
        *self.state.edit().realm() = Some(Realm {
            id: new.realm,
            epoch: 1,
            authority: new.authority,
            authority_key: new.authority_key,
            created_at: self.at,
        });
        *self.state.edit().keys() = Some(RealmKeys::new(new.wrap.generation, self.at));
        self.activate_config(new.config);
        self.audit(AuditEvent::RealmCreated, None);
        let id = self.register_node(new.first, NodeRole::Voter);
        self.state.edit().wraps().insert(id, new.wrap);
        Ok(CommandEffect::Admitted(id))
    }

    pub(super) fn admit_node(&mut self, admit: AdmitNode) -> CommandOutcome {
        let token = self.state.join_tokens.get(&admit.token).ok_or(Rejection::TokenInvalid)?;
        let is_valid =
            token.used_by.is_none() && self.at < token.expires_at && token.secret.matches(&admit.secret);
        if !is_valid || token.role.holds_keys() != admit.wrap.is_some() {
            return Err(Rejection::TokenInvalid);
        }
        let newest = self.state.keys.as_ref().map(RealmKeys::newest);
        if admit.wrap.as_ref().is_some_and(|wrap| Some(wrap.generation) != newest) {
            return Err(Rejection::KeysChanged);
        }
        let role = token.role;
        let id = self.register_node(admit.node, role);
        self.inherit_placement(id);
        self.update_standby(None);
        if let Some(token) = self.state.edit().join_tokens().get_mut(&admit.token) {
            token.used_by = Some(id);
        }
        if let Some(wrap) = admit.wrap {
            self.state.edit().wraps().insert(id, wrap);
        }
        Ok(CommandEffect::Admitted(id))
    }

    pub(super) fn register_node(&mut self, node: NewNode, role: NodeRole) -> NodeId {
        let id = NodeId(self.state.totals.last_node.saturating_add(1));
        self.state.edit().totals().last_node = id.0;
        let instance = Instance {
            id,
            name: node.name,
            role,
            cluster_address: node.cluster_address,
            site_url: node.site_url,
            wrap_key: node.wrap_key,
            joined_at: self.at,
            status: InstanceStatus::Active,
        };
        self.state.edit().instances().insert(id, instance);
        self.audit(AuditEvent::NodeAdmitted(id, role), None);
        id
    }

    pub(super) fn set_node_role(&mut self, id: NodeId, role: NodeRole) -> CommandOutcome {
        let instance = self.state.edit().instances().get_mut(&id).filter(|instance| instance.is_active());
        instance.ok_or(Rejection::NotFound)?.role = role;
        self.audit(AuditEvent::NodeRoleChanged(id, role), None);
        if role != NodeRole::Voter {
            self.unmark_tie_breaker(id);
        }
        self.update_standby((role == NodeRole::SiteLearner).then_some(id));
        Ok(CommandEffect::Done)
    }

    pub(super) fn move_node(&mut self, id: NodeId, cluster_address: HostPort) -> CommandOutcome {
        let instance = self.state.edit().instances().get_mut(&id).filter(|instance| instance.is_active());
        instance.ok_or(Rejection::NotFound)?.cluster_address = cluster_address.into();
        self.audit(AuditEvent::NodeMoved(id), None);
        Ok(CommandEffect::Done)
    }

    pub(super) fn set_site_url(&mut self, id: NodeId, expected: &str, url: SiteUrl) -> CommandOutcome {
        let instance = self.state.edit().instances().get_mut(&id).filter(|instance| instance.is_active());
        let instance = instance.ok_or(Rejection::NotFound)?;
        if instance.site_url != expected {
            return Err(Rejection::ConditionFailed { current: None });
        }
        instance.site_url = url.into();
        self.audit(AuditEvent::SiteUrlChanged(id), None);
        Ok(CommandEffect::Done)
    }

    pub(super) fn begin_removal(&mut self, id: NodeId) -> CommandOutcome {
        let at = self.at;
        let instance = self.state.edit().instances().get_mut(&id).filter(|instance| instance.is_active());
        instance.ok_or(Rejection::NotFound)?.status = InstanceStatus::Leaving(at);
        self.audit(AuditEvent::NodeLeaving(id), None);
        Ok(CommandEffect::Done)
    }

    pub(super) fn remove_node(&mut self, id: NodeId) -> CommandOutcome {
        let at = self.at;
        let instance = self.state.edit().instances().get_mut(&id).filter(|instance| !instance.is_removed());
        instance.ok_or(Rejection::NotFound)?.status = InstanceStatus::Removed(at);
        self.remove_key_holder(id);
        self.state.edit().certificates().remove(&id);
        self.remove_replacements_of(id);
        self.audit(AuditEvent::NodeRemoved(id), None);
        self.update_standby(None);
        self.drop_old_ca_if_unused();
        Ok(CommandEffect::Done)
    }
}

//! Reads the realm, its nodes, tokens, tickets, labels and audit from the state.

use super::{Realm, RealmCounters, RealmState};
use crate::config::RealmConfig;
use crate::state::audit::AuditRecord;
use crate::state::config_history::StoredRevision;
use crate::state::instance::{Instance, KeyWrap, NodeRole};
use crate::state::label::{Label, LabelKey};
use crate::state::realm_keys::RealmKeys;
use crate::state::ticket::Ticket;
use crate::state::token::{ApiToken, JoinToken, TokenRecord};
use crate::types::feature_level::{FeatureLevel, RealmTooOldError};
use crate::types::ids::{ApiTokenId, JoinTokenId, KeyedHash, NodeId, Revision, TicketId};
use crate::types::time::Timestamp;
use std::sync::Arc;

impl RealmState {
    /// The realm, once it was made.
    #[must_use]
    pub fn realm(&self) -> Option<&Realm> {
        self.realm.as_ref()
    }

    /// The configuration, once there is a realm.
    #[must_use]
    pub fn config(&self) -> Option<&Arc<RealmConfig>> {
        self.config.as_ref()
    }

    /// The revisions of the configuration that are kept, oldest first, the one in force among them.
    pub fn revisions(&self) -> impl DoubleEndedIterator<Item = &StoredRevision> {
        self.revisions.values()
    }

    /// One kept revision of the configuration.
    #[must_use]
    pub fn revision(&self, revision: Revision) -> Option<&StoredRevision> {
        self.revisions.get(&revision)
    }

    /// The previous revision, if it is kept. Revision numbers jump after a restore.
    #[must_use]
    pub fn revision_before(&self, revision: Revision) -> Option<&StoredRevision> {
        self.revisions.range(..revision).next_back().map(|(_, stored)| stored)
    }

    #[must_use]
    pub fn totals(&self) -> &RealmCounters {
        &self.totals
    }

    /// The nodes, removed ones too, by id.
    pub fn instances(&self) -> impl Iterator<Item = &Instance> {
        self.instances.values()
    }

    /// The voters' addresses, for a caller whom this node cannot serve. Each is a site URL, or a host name if nodes
    /// share a load balancer's URL.
    #[must_use]
    pub fn voter_sites(&self) -> Vec<String> {
        let active = || self.instances().filter(|instance| instance.is_active());
        let is_shared = |url: &str| active().filter(|instance| instance.site_url == url).count() > 1;
        let voters = active().filter(|instance| instance.role == NodeRole::Voter);
        voters
            .map(|voter| match voter.cluster_address.rsplit_once(':') {
                Some((host, _)) if is_shared(&voter.site_url) => host.to_owned(),
                _ => voter.site_url.clone(),
            })
            .collect()
    }

    #[must_use]
    pub fn instance(&self, id: NodeId) -> Option<&Instance> {
        self.instances.get(&id)
    }

    /// A node's key wrap.
    #[must_use]
    pub fn key_wrap(&self, id: NodeId) -> Option<&KeyWrap> {
        self.wraps.get(&id)
    }

    /// The generations of the data key, once there is a realm.
    #[must_use]
    pub fn keys(&self) -> Option<&RealmKeys> {
        self.keys.as_ref()
    }

    /// When the node's newest certificate expires.
    #[must_use]
    pub fn certificate_expiry(&self, id: NodeId) -> Option<Timestamp> {
        self.certificates.get(&id).copied()
    }

    /// The level that the realm runs at.
    #[must_use]
    pub fn level(&self) -> FeatureLevel {
        self.level
    }

    /// Whether the realm waits for its raise to [`FeatureLevel::FLOOR`], and so serves nobody.
    #[must_use]
    pub fn is_below_floor(&self) -> bool {
        self.realm.is_some() && self.level < FeatureLevel::FLOOR
    }

    /// Refuses a realm from before the first release.
    ///
    /// # Errors
    /// Its level is below [`FeatureLevel::SIXTH`].
    pub fn check_min_level(&self) -> Result<(), RealmTooOldError> {
        let is_too_old = self.realm.is_some() && self.level < FeatureLevel::SIXTH;
        if is_too_old { Err(RealmTooOldError(self.level)) } else { Ok(()) }
    }

    #[must_use]
    pub fn join_token(&self, id: JoinTokenId) -> Option<&JoinToken> {
        self.join_tokens.get(&id)
    }

    /// The nodes that are to be replaced. Each comes with the token of its successor, and with that node once
    /// it was admitted.
    pub fn replacements(&self) -> impl Iterator<Item = (NodeId, JoinTokenId, Option<NodeId>)> {
        self.replacements.iter().map(|(token, replaces)| {
            (*replaces, *token, self.join_tokens.get(token).and_then(|token| token.used_by))
        })
    }

    #[must_use]
    pub fn api_token(&self, id: ApiTokenId) -> Option<&ApiToken> {
        self.api_tokens.get(&id)
    }

    /// The origin of a join token, if it was created at the seventh level or later.
    #[must_use]
    pub fn join_token_record(&self, id: JoinTokenId) -> Option<&TokenRecord> {
        self.join_token_records.get(&id)
    }

    /// The join tokens, used and expired ones too.
    pub fn join_tokens(&self) -> impl Iterator<Item = &JoinToken> {
        self.join_tokens.values()
    }

    /// What is known of an API token from the seventh level on.
    #[must_use]
    pub fn api_token_record(&self, id: ApiTokenId) -> Option<&TokenRecord> {
        self.api_token_records.get(&id)
    }

    pub fn api_tokens(&self) -> impl Iterator<Item = &ApiToken> {
        self.api_tokens.values()
    }

    #[must_use]
    pub fn ticket(&self, id: TicketId) -> Option<&Ticket> {
        self.tickets.get(&id)
    }

    pub fn tickets(&self) -> impl Iterator<Item = &Ticket> {
        self.tickets.values()
    }

    #[must_use]
    pub fn label(&self, key: &LabelKey) -> Option<&Label> {
        self.labels.get(key)
    }

    /// The audit window, oldest first.
    pub fn audit(&self) -> impl DoubleEndedIterator<Item = &AuditRecord> {
        self.audit.values()
    }

    /// The audit records after `seq`, oldest first.
    pub fn audit_after(&self, seq: u64) -> impl Iterator<Item = &AuditRecord> {
        self.audit.range(seq.saturating_add(1)..).map(|(_, record)| record)
    }

    /// Records that concern one subject, latest first.
    pub fn audit_of(&self, subject: KeyedHash) -> impl Iterator<Item = &AuditRecord> {
        self.audit
            .values()
            .rev()
            .filter(move |record| record.subjects().any(|candidate| candidate == subject))
    }
}

//! A new epoch: one node restarts the realm from the state of a lost cluster. This is not a command, since there is no
//! cluster to agree on it. It is applied once, offline, before the first node starts. A realm that was rolled back
//! voids the same codes and tokens, by a command.

use super::ApplyContext;
use super::recovered_codes::RecoveryCodeHandling;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::command::NewNode;
use crate::state::instance::{KeyWrap, NodeRole};
use crate::state::outcome::Rejection;
use crate::state::recovered_codes::LostPeriod;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::NodeId;
use crate::types::time::{Span, Timestamp};
use serde::Serialize;

/// The node that starts the epoch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FirstNode {
    /// A new node restored from a backup. It gets an unused id.
    Restored {
        node: NewNode,
        /// The realm key, wrapped for this node.
        wrap: KeyWrap,
        api_tokens: ApiTokenHandling,
    },
    /// A voter or site learner that still has its disk. It keeps its id and its wrap, and is a voter afterwards.
    Recovered(NodeId),
}

/// What happens to API tokens in a restored realm. A backup also has those that were revoked after it was
/// made.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ApiTokenHandling {
    /// They are revoked.
    Revoke,
    /// They are valid.
    Keep,
}

/// How many users lose each thing when an epoch starts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct UserLosses {
    pub recovery_codes: usize,
    /// Those of them who have no other credential.
    pub only_recovery_codes: usize,
    pub passcodes: usize,
    pub first_password_links: usize,
}

/// How an epoch starts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewEpoch {
    /// Its number, higher than any before.
    pub epoch: u32,
    /// The node that starts it.
    pub founder: FirstNode,
    pub at: Timestamp,
    /// The log index of the state.
    pub index: u64,
}

/// The epoch does not start; nothing was changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum EpochError {
    /// There is no realm in the state.
    #[error("there is no realm in it")]
    NoRealm,
    /// The new epoch is not higher than the current one.
    #[error("its epoch is {0} already; set this host's clock right")]
    NotHigher(u32),
    /// The node is not an active voter or site learner of the realm.
    #[error("node {0} is a DMZ node or is leaving the realm; recover on a voter or a site learner")]
    NoKeyHolder(NodeId),
}

impl RealmState {
    #[must_use]
    pub fn rollback_accepted_at(&self) -> Option<Timestamp> {
        self.rollback_accepted_at
    }

    /// Whether [`Self::rollback_accepted_at`] knows of every rollback that was accepted since the last raise.
    #[must_use]
    pub fn records_accepted_rollbacks(&self) -> bool {
        self.level >= FeatureLevel::ELEVENTH
    }

    /// What a new epoch would take from users if it voided all recovery codes.
    #[must_use]
    pub fn user_losses(&self, now: Timestamp) -> UserLosses {
        let mut losses = UserLosses::default();
        for subject in self.users_with_codes() {
            losses.recovery_codes += 1;
            losses.only_recovery_codes += usize::from(!self.has_factor_besides_codes(subject));
        }
        for passcode in self.passcodes.values().filter(|passcode| now < passcode.until) {
            match passcode.link {
                Some(_) => losses.first_password_links += 1,
                None => losses.passcodes += 1,
            }
        }
        losses
    }

    /// Starts an epoch with one node. Every other node is removed, and so are join tokens. The audit
    /// continues, and its first new record says what happened. A realm below the floor is raised to it. Returns the founder's id.
    ///
    /// # Errors
    /// See [`EpochError`].
    pub fn begin_epoch(&mut self, new: NewEpoch) -> Result<NodeId, EpochError> {
        self.begin_epoch_with(new, RecoveryCodeHandling::Judge)
    }

    /// Does the same, with a choice about recovery codes.
    ///
    /// # Errors
    /// See [`EpochError`].
    pub fn begin_epoch_with(
        &mut self,
        new: NewEpoch,
        codes: RecoveryCodeHandling,
    ) -> Result<NodeId, EpochError> {
        let NewEpoch { epoch, founder, at, index } = new;
        let realm = self.realm.as_mut().ok_or(EpochError::NoRealm)?;
        if epoch <= realm.epoch {
            return Err(EpochError::NotHigher(realm.epoch));
        }
        let (node, event) = match &founder {
            FirstNode::Restored { .. } => {
                let next = NodeId(self.totals.last_node.saturating_add(1));
                (next, AuditEvent::RealmRestored { epoch, index })
            }
            FirstNode::Recovered(node) => {
                let instance = self.instances.get(node);
                if !instance.is_some_and(|instance| instance.is_active() && instance.role.holds_keys()) {
                    return Err(EpochError::NoKeyHolder(*node));
                }
                (*node, AuditEvent::RealmRecovered { epoch, index })
            }
        };
        realm.epoch = epoch;
        // If a clock was wrong, the last entry may be from any time.
        let from = Some(self.totals.latest).filter(|latest| *latest <= at).unwrap_or_default();
        let mut context = ApplyContext::offline(self, node, at);
        // The lost cluster's clocks may have run ahead. Going back is safe: no node is left to repeat a forgotten
        // request.
        context.rewind_time(at);
        context.handle_recovery_codes(codes, LostPeriod { from, until: at });
        context.audit(event, None);
        context.detail = None;
        context.reset_to_founder(node);
        if let FirstNode::Restored { node: new, wrap, api_tokens } = founder {
            context.register_node(new, NodeRole::Voter);
            context.state.edit().wraps().insert(node, wrap);
            if api_tokens == ApiTokenHandling::Revoke {
                context.revoke_api_tokens();
            }
        }
        context.raise_to_floor();
        Ok(node)
    }

    /// Does what [`crate::state::command::Action::VoidAfterRollback`] does, before the epoch's first node starts.
    pub fn accept_rollback_as_founder(&mut self, node: NodeId, at: Timestamp) {
        ApplyContext::offline(self, node, at).void_after_rollback(false);
    }

    /// Notes the certificate that the founder of an epoch was given, before the epoch's first node starts.
    ///
    /// # Errors
    /// The node does not belong to the realm.
    pub fn certify_founder(
        &mut self,
        node: NodeId,
        until: Timestamp,
        at: Timestamp,
    ) -> Result<(), Rejection> {
        let mut context = ApplyContext::offline(self, node, at);
        context.certify_node(node, until).map(drop)
    }
}

impl ApplyContext<'_> {
    /// Removes every node but one, and drops everything that would admit others.
    fn reset_to_founder(&mut self, founder: NodeId) {
        let others = self.state.instances.values().filter(|instance| !instance.is_removed());
        let others: Vec<NodeId> = others.map(|instance| instance.id).filter(|id| *id != founder).collect();
        for id in others {
            // Cannot fail: the node was just listed as not removed.
            let _ = self.remove_node(id);
        }
        if self.state.instance(founder).is_some_and(|instance| instance.role == NodeRole::SiteLearner) {
            // Cannot fail: a founder is active.
            let _ = self.set_node_role(founder, NodeRole::Voter);
        }
        self.unmark_tie_breaker(founder);
        self.void_one_time_secrets();
    }

    pub(super) fn void_after_rollback(&mut self, keep_api_tokens: bool) {
        self.audit(AuditEvent::RollbackVoided, None);
        if self.state.records_accepted_rollbacks() {
            let at = self.state.rollback_accepted_at.map_or(self.at, |last| self.at.max(last.plus(Span(1))));
            *self.state.edit().rollback_accepted_at() = Some(at);
        }
        self.void_one_time_secrets();
        self.void_all_recovery_codes();
        if !keep_api_tokens {
            self.revoke_api_tokens();
        }
    }

    fn void_one_time_secrets(&mut self) {
        self.remove_cells(self.state.voided_keys().collect());
        self.close_offline_reset();
        self.stop_bulk_tasks();
    }

    fn revoke_api_tokens(&mut self) {
        let tokens: Vec<_> = self.state.api_tokens.keys().copied().collect();
        for token in tokens {
            // Cannot fail: the token was just listed.
            let _ = self.revoke_api_token(token);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::RealmConfig;
    use crate::state::CellKey;
    use crate::state::audit::{Actor, verify_chain};
    use crate::state::command::{Action, AdmitNode, Command, CreateRealm};
    use crate::state::token::{ApiToken, JoinToken};
    use crate::types::blob::Blob;
    use crate::types::ids::{ApiTokenId, JoinTokenId, KeyedHash, RealmId, RequestId};
    use crate::types::sealed::Sealed;
    use std::collections::BTreeSet;
    use uuid::Uuid;

    fn node(name: &str) -> NewNode {
        NewNode {
            name: name.into(),
            cluster_address: format!("{name}:1"),
            site_url: format!("https://{name}"),
            wrap_key: [0; 32],
        }
    }

    fn wrap() -> KeyWrap {
        KeyWrap { generation: 1, wrapped: Blob::from(&b"wrapped"[..]) }
    }

    fn apply(state: &mut RealmState, number: u128, action: Action) {
        let request = RequestId::Internal(Uuid::from_u128(number));
        let command = Command { request, at: Timestamp(9), actor: Actor::Realm, detail: None, action };
        state.apply(command).outcome.unwrap();
    }

    fn token(number: u128) -> JoinToken {
        let id = JoinTokenId(Uuid::from_u128(number));
        let secret = KeyedHash([0; 32]);
        JoinToken { id, secret, role: NodeRole::Voter, expires_at: Timestamp(100), used_by: None }
    }

    fn restored(api_tokens: ApiTokenHandling) -> FirstNode {
        FirstNode::Restored { node: node("new"), wrap: wrap(), api_tokens }
    }

    /// Three voters, an API token, a join token that waits, and one that is to replace node 1.
    fn realm() -> RealmState {
        let mut state = RealmState::default();
        let create = CreateRealm {
            realm: RealmId(Uuid::from_u128(1)),
            authority: String::new(),
            authority_key: Sealed(Blob::from(&b"sealed"[..])),
            first: node("one"),
            wrap: wrap(),
            config: RealmConfig::empty(),
        };
        apply(&mut state, 1, Action::CreateRealm(Box::new(create)));
        for number in 2..4 {
            let token = token(number);
            let admit =
                AdmitNode { token: token.id, secret: token.secret, node: node("more"), wrap: Some(wrap()) };
            apply(&mut state, number, Action::CreateJoinToken(token));
            apply(&mut state, 10 + number, Action::AdmitNode(Box::new(admit)));
        }
        apply(&mut state, 20, Action::CreateJoinToken(token(4)));
        let api = ApiToken {
            id: ApiTokenId(Uuid::from_u128(6)),
            secret: KeyedHash([0; 32]),
            name: "old".to_owned(),
            scopes: BTreeSet::new(),
            expires_at: None,
        };
        apply(&mut state, 22, Action::CreateApiToken(api));
        let subject = KeyedHash([7; 32]);
        let lifetime = Span::hours(1);
        apply(&mut state, 23, Action::AssignPasscode { subject, secret: KeyedHash([8; 32]), life: lifetime });
        apply(&mut state, 21, Action::CreateReplacement { token: token(5), replaces: NodeId(1) });
        state
    }

    fn begin(state: &mut RealmState, epoch: u32, founder: FirstNode) -> Result<NodeId, EpochError> {
        state.begin_epoch(NewEpoch { epoch, founder, at: Timestamp(50), index: 77 })
    }

    fn alone(state: &RealmState) -> Vec<NodeId> {
        state.instances().filter(|instance| instance.is_active()).map(|instance| instance.id).collect()
    }

    #[test]
    fn voters_behind_one_load_balancer_are_named_by_their_hosts() {
        assert_eq!(realm().voter_sites(), ["https://one", "more", "more"]);
    }

    #[test]
    fn a_restored_realm_has_one_new_node_and_nothing_lets_another_in() {
        let before = realm();
        let mut state = before.clone();
        let founder = restored(ApiTokenHandling::Keep);
        assert_eq!(begin(&mut state, 7, founder), Ok(NodeId(4)), "no id is used twice");
        assert_eq!(alone(&state), [NodeId(4)]);
        assert_eq!(state.wraps.keys().copied().collect::<Vec<_>>(), [NodeId(4)]);
        assert!(state.join_tokens.is_empty() && state.replacements().next().is_none());
        assert!(state.passcodes.is_empty(), "what was spent since the backup is not good again");
        assert_eq!(state.realm().unwrap().epoch, 7);
        assert_eq!(state.config(), before.config());
        verify_chain(state.audit()).unwrap();
        let last = before.totals().audit_seq;
        let first = state.audit().find(|record| record.seq == last + 1).unwrap();
        assert_eq!(first.event, AuditEvent::RealmRestored { epoch: 7, index: 77 });
    }

    #[test]
    fn the_api_tokens_of_a_backup_are_revoked_one_by_one_or_kept() {
        let token = realm().api_tokens().next().unwrap().id;
        let mut kept = realm();
        begin(&mut kept, 7, restored(ApiTokenHandling::Keep)).unwrap();
        assert!(kept.api_token(token).is_some());
        let mut revoked = realm();
        begin(&mut revoked, 7, restored(ApiTokenHandling::Revoke)).unwrap();
        assert_eq!(revoked.api_tokens().count(), 0);
        assert!(revoked.audit().any(|record| record.event == AuditEvent::ApiTokenRevoked(token)));
        verify_chain(revoked.audit()).unwrap();
    }

    #[test]
    fn the_end_of_a_founders_certificate_is_that_of_its_new_one() {
        for founder in [restored(ApiTokenHandling::Keep), FirstNode::Recovered(NodeId(2))] {
            let mut state = realm();
            apply(&mut state, 30, Action::CertifyNode { node: NodeId(2), until: Timestamp(20) });
            let node = begin(&mut state, 7, founder).unwrap();
            state.certify_founder(node, Timestamp(90), Timestamp(50)).unwrap();
            assert_eq!(state.certificate_expiry(node), Some(Timestamp(90)));
            assert!(state.audit().any(|r| r.event == AuditEvent::NodeCertified(node, Timestamp(90))));
            verify_chain(state.audit()).unwrap();
        }
        let refused = realm().certify_founder(NodeId(9), Timestamp(90), Timestamp(50));
        assert_eq!(refused, Err(Rejection::NotFound));
    }

    #[test]
    fn a_recovered_realm_has_the_survivor_with_its_id_and_key() {
        let mut state = realm();
        let wrapped = state.key_wrap(NodeId(2)).cloned();
        assert_eq!(begin(&mut state, 2, FirstNode::Recovered(NodeId(2))), Ok(NodeId(2)));
        assert_eq!(alone(&state), [NodeId(2)]);
        assert_eq!(state.key_wrap(NodeId(2)).cloned(), wrapped);
        assert!(state.key_wrap(NodeId(1)).is_none());
        assert!(state.audit().any(|r| r.event == AuditEvent::RealmRecovered { epoch: 2, index: 77 }));
        verify_chain(state.audit()).unwrap();
    }

    #[test]
    fn an_accepted_rollback_voids_codes_and_tokens_and_keeps_the_nodes() {
        for keep_api_tokens in [false, true] {
            let mut state = realm();
            state.level = FeatureLevel::NINTH;
            let request = RequestId::Internal(Uuid::from_u128(99));
            let action = Action::VoidAfterRollback { keep_api_tokens };
            let command = Command { request, at: Timestamp(9), actor: Actor::Realm, detail: None, action };
            let touched = state.apply(command).touched;
            let token = token(5).id;
            for key in [
                CellKey::Passcode(KeyedHash([7; 32])),
                CellKey::JoinToken(token),
                CellKey::Replacement(token),
            ] {
                assert!(state.cell(&key).is_none() && touched.contains(&key), "{key:?}");
            }
            assert_eq!(state.api_tokens().count(), usize::from(keep_api_tokens));
            assert_eq!(alone(&state), alone(&realm()));
            assert!(state.audit().any(|record| record.event == AuditEvent::RollbackVoided));
        }
    }

    #[test]
    fn each_accepted_rollback_has_a_later_time_from_level_eleven_on() {
        for (level, expected) in [(FeatureLevel::TENTH, None), (FeatureLevel::ELEVENTH, Some(Timestamp(10)))]
        {
            let mut state = realm();
            state.level = level;
            for number in [98, 99] {
                apply(&mut state, number, Action::VoidAfterRollback { keep_api_tokens: true });
            }
            assert_eq!(state.rollback_accepted_at(), expected);
        }
    }

    #[test]
    fn the_clocks_of_the_lost_cluster_do_not_count() {
        let mut state = realm();
        state.totals.latest = Timestamp(9_000_000);
        state.totals.forgotten_before = Timestamp(8_000_000);
        begin(&mut state, 7, FirstNode::Recovered(NodeId(2))).unwrap();
        let request = RequestId::Internal(Uuid::from_u128(99));
        let sweep =
            Command { request, at: Timestamp(51), actor: Actor::Realm, detail: None, action: Action::Sweep };
        assert!(state.apply(sweep).outcome.is_ok());
    }

    #[test]
    fn a_recovered_site_learner_is_the_only_voter() {
        let mut state = realm();
        apply(&mut state, 30, Action::SetNodeRole(NodeId(2), NodeRole::SiteLearner));
        begin(&mut state, 2, FirstNode::Recovered(NodeId(2))).unwrap();
        assert_eq!(alone(&state), [NodeId(2)]);
        assert_eq!(state.instance(NodeId(2)).unwrap().role, NodeRole::Voter);
    }

    #[test]
    fn an_epoch_only_grows_and_begins_with_a_key_holder() {
        assert_eq!(begin(&mut realm(), 1, FirstNode::Recovered(NodeId(2))), Err(EpochError::NotHigher(1)));
        assert_eq!(
            begin(&mut realm(), 2, FirstNode::Recovered(NodeId(9))),
            Err(EpochError::NoKeyHolder(NodeId(9)))
        );
        let mut learner = realm();
        apply(&mut learner, 30, Action::SetNodeRole(NodeId(2), NodeRole::DmzLearner));
        assert_eq!(
            begin(&mut learner, 2, FirstNode::Recovered(NodeId(2))),
            Err(EpochError::NoKeyHolder(NodeId(2)))
        );
        let nothing = begin(&mut RealmState::default(), 2, FirstNode::Recovered(NodeId(1)));
        assert_eq!(nothing, Err(EpochError::NoRealm));
    }
}

//! Which of the users who can reset their password can also do so from outside.

use crate::profiles::reset_ability::ResetRules;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use std::collections::BTreeMap;

/// The rules of the policies that limit resets from outside.
pub(super) struct OutsideResets<'c>(BTreeMap<PolicyId, ResetRules<'c>>);

impl<'c> OutsideResets<'c> {
    pub(super) fn new(config: &'c RealmConfig) -> Self {
        let limited = config.policies.iter().filter(|policy| {
            policy.workflow(WorkflowKind::ForgotPassword).is_some_and(|reset| {
                !policy.is_open(reset, Location::Outside) || policy.requires_more(Location::Outside)
            })
        });
        Self(limited.map(|policy| (policy.id, ResetRules::new(config, policy))).collect())
    }

    pub(super) fn is_limited(&self) -> bool {
        !self.0.is_empty()
    }

    /// Judges by the credentials. The census marks the users whom their attributes or groups rule out.
    pub(super) fn allows(
        &self,
        state: &RealmState,
        policy: PolicyId,
        subject: KeyedHash,
        has_answers: bool,
    ) -> bool {
        self.0.get(&policy).is_none_or(|rules| {
            let proofs = rules.presumed_proofs(state, subject, has_answers);
            rules.access(Location::Outside, &proofs).is_ready()
        })
    }
}

//! Which of the users who can reset their password can also do so from outside.

use crate::profiles::reset_ability::{ResetProofs, UserRegistration};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct OutsideResets<'c> {
    closed: BTreeSet<PolicyId>,
    stricter: BTreeMap<PolicyId, ResetProofs<'c>>,
}

impl<'c> OutsideResets<'c> {
    /// `policies` have the lists of methods that hold outside.
    pub(super) fn new(config: &'c RealmConfig, policies: &'c [Cow<'c, ManagementPolicy>]) -> Self {
        let mut closed = BTreeSet::new();
        let mut stricter = BTreeMap::new();
        for policy in policies {
            let Some(reset) = policy.workflow(WorkflowKind::ForgotPassword) else { continue };
            if !policy.is_open(reset, Location::Outside) {
                closed.insert(policy.id);
            } else if policy.requires_more(Location::Outside) {
                stricter.insert(policy.id, ResetProofs::new(config, policy));
            }
        }
        Self { closed, stricter }
    }

    pub(super) fn is_limited(&self) -> bool {
        !self.closed.is_empty() || !self.stricter.is_empty()
    }

    pub(super) fn allows(
        &self,
        state: &RealmState,
        policy: PolicyId,
        subject: KeyedHash,
        has_answers: bool,
    ) -> bool {
        let user = UserRegistration { subject, is_registered: true, has_answers };
        !self.closed.contains(&policy)
            && self.stricter.get(&policy).is_none_or(|proofs| proofs.is_satisfied_by(state, user))
    }
}

//! The commands about a user's grants and suspended methods.

use super::Action;
use crate::authentication::call::CallStep;
use crate::authentication::grant::{Basis, MaskedAccount, MethodId};
use crate::authentication::objection::NewObjection;
use crate::authentication::passcode::{HelpdeskPasscode, NewLink};
use crate::state::approval::ApprovalChange;
use crate::types::document::JsonDocument;
use crate::types::ids::KeyedHash;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TrustChange {
    /// Takes the step and records the grant's basis; refused if that no longer holds.
    Grant(GrantStep, JsonDocument<Basis>),
    /// Suspends these methods, and the credentials that were added since the disputed task began.
    Object { objection: NewObjection, account: MaskedAccount, methods: BTreeSet<MethodId> },
    /// Ends the objection's lock and all suspensions.
    ClearObjection,
    /// Ends the suspension of a part of the profile that was replaced or removed.
    Release(MethodId),
}

/// A command that creates or completes a grant.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum GrantStep {
    Passcode(Box<HelpdeskPasscode>),
    Link { link: Box<NewLink>, is_limited: bool },
    Approval(ApprovalChange),
    Call(CallStep),
}

impl GrantStep {
    #[must_use]
    pub fn into_action(self, basis: Basis) -> Action {
        Action::Trust(basis.user.person, Box::new(TrustChange::Grant(self, JsonDocument(basis))))
    }

    pub(crate) fn without_basis(self, subject: KeyedHash) -> Action {
        match self {
            Self::Passcode(passcode) => Action::IssueHelpdeskPasscode(passcode),
            Self::Link { link, is_limited: true } => Action::IssueLimitedLink(link),
            Self::Link { link, is_limited: false } => Action::IssueFirstPasswordLink(link),
            Self::Approval(change) => Action::Approval(change),
            Self::Call(step) => Action::Call(subject, step),
        }
    }
}

//! What a realm that was upgraded to feature level 12 keeps allowing, so that the safe defaults lock nobody out.
//!
//! Invariants: only the raise opens an allowance, and only for what worked before it. None is part of the configuration, so no
//! export carries one to another realm.

use super::RealmState;
use crate::config::RealmConfig;
use crate::config::factors::{StaffRole, StaffSignIn};
use crate::policy::helpdesk::HelpdeskTask;
use crate::policy::recommended::PASSCODE_DELAY;
use crate::policy::workflow::Factor;
use crate::types::ids::{ApiTokenId, KeyedHash, PolicyId};
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RealmAllowance {
    /// The end of what `roles` and `tokens` allow.
    pub until: Timestamp,
    /// The roles that needed no second factor. Their members may register a first one without a passcode.
    pub roles: BTreeSet<StaffRole>,
    /// The API tokens through which operators sign in without a second factor.
    pub tokens: BTreeSet<ApiTokenId>,
    /// The policies that served protected accounts.
    pub policies: BTreeSet<PolicyId>,
    /// Set until the users' allowances are recorded. Meanwhile every user has them.
    pub awaits_users: bool,
}

impl RealmAllowance {
    pub const LIFETIME: Span = Span::days(30);
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserAllowance {
    /// The policy that goes on serving this protected account.
    pub policy: Option<PolicyId>,
    /// Keyed hashes of the user's phone numbers in the directory.
    pub numbers: Vec<KeyedHash>,
}

/// A part of the users' allowances.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AllowanceBatch {
    pub users: Vec<(KeyedHash, UserAllowance)>,
    pub is_last: bool,
}

impl RealmConfig {
    /// The configuration after the raise to feature level 12. It gains the safeguards that stop no reset. Logs replay this.
    #[must_use]
    pub fn with_safe_defaults(&self) -> Self {
        let mut next = self.clone();
        next.turn_protections_on();
        let factors = &mut next.general.factors;
        // Otherwise a member without a second factor could not register one at the sign-in.
        if factors.second_factors().iter().any(|factor| matches!(factor, Factor::App | Factor::Passkey)) {
            factors.require_second_factor();
        }
        factors.staff.max_token_days.get_or_insert(StaffSignIn::DEFAULT_TOKEN_DAYS);
        for policy in &mut next.policies {
            policy.safeguards.registration_inside_only = true;
            policy.safeguards.outside_private_address = true;
            policy.safeguards.passcode_delay.get_or_insert(PASSCODE_DELAY);
            policy.verify_callers();
            // Only operators who can hand the account over anyway.
            let tasks = &mut policy.helpdesk.tasks;
            if tasks.contains(&HelpdeskTask::AssignPasscode) || tasks.contains(&HelpdeskTask::ResetPassword) {
                tasks.insert(HelpdeskTask::RemoveMethod);
            }
        }
        next
    }
}

impl RealmState {
    #[must_use]
    pub fn allowance(&self) -> Option<&RealmAllowance> {
        self.allowance.as_deref()
    }

    /// The allowance that the raise would open at this time. A realm without a directory has nobody to keep working for.
    #[must_use]
    pub fn plan_allowance(&self, at: Timestamp) -> Option<RealmAllowance> {
        let config = self.config.as_ref().filter(|config| !config.connections.is_empty())?;
        let factors = &config.general.factors;
        let mut roles = BTreeSet::from(StaffRole::ALL);
        roles.retain(|role| !factors.staff.second_factor_roles.contains(role));
        let tokens = self.api_tokens.values().filter(|token| {
            roles.contains(&StaffRole::Helpdesk) && token.scopes.contains(&super::token::ApiScope::Helpdesk)
        });
        let tokens = tokens.map(|token| token.id).collect();
        let policies = config.policies.iter().filter(|policy| !policy.safeguards.excludes_protected());
        let policies: BTreeSet<_> = policies.map(|policy| policy.id).collect();
        let has_numbers = factors.providers.iter().any(|provider| !provider.phone_attributes.is_empty());
        let awaits_users = has_numbers || !policies.is_empty();
        Some(RealmAllowance {
            until: at.plus(RealmAllowance::LIFETIME),
            roles,
            tokens,
            policies,
            awaits_users,
        })
    }

    /// The allowance for staff, while it lasts.
    #[must_use]
    pub fn staff_allowance(&self, now: Timestamp) -> Option<&RealmAllowance> {
        self.allowance().filter(|allowance| now < allowance.until)
    }

    /// Whether `upgrade finalise` has raised the level, and has not yet recorded the users' allowances.
    #[must_use]
    pub fn awaits_allowances(&self) -> bool {
        self.allowance().is_some_and(|allowance| allowance.awaits_users)
    }

    /// The policies that serve this user although the account may be protected.
    #[must_use]
    pub fn excepting_policies(&self, subject: KeyedHash) -> Vec<PolicyId> {
        match self.allowance().filter(|allowance| allowance.awaits_users) {
            Some(allowance) => allowance.policies.iter().copied().collect(),
            None => self.user_allowances.get(&subject).and_then(|user| user.policy).into_iter().collect(),
        }
    }

    /// Whether a phone number from the directory proves a user even if they can write it.
    #[must_use]
    pub fn trusts_number(&self, subject: KeyedHash, number: KeyedHash) -> bool {
        !self.level.has_safe_defaults()
            || self.awaits_allowances()
            || self.user_allowances.get(&subject).is_some_and(|user| user.numbers.contains(&number))
    }
}

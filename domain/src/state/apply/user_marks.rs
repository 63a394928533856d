//! What the realm remembers to protect a user: that an issuer claimed a role for them, and that they once had a factor.

use super::ApplyContext;
use crate::policy::scope::RoleScope;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::claimed_staff::ClaimedStaff;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;

impl RealmState {
    /// The groups that an issuer has claimed for a user at a recent sign-in.
    #[must_use]
    pub fn claimed_groups(&self, subject: KeyedHash, now: Timestamp) -> &[RoleScope] {
        let claimed = self.claimed_staff.get(&subject).filter(|claimed| now < claimed.until);
        claimed.map(|claimed| claimed.groups.as_slice()).unwrap_or_default()
    }

    /// The users for whom an issuer has claimed this group.
    #[must_use]
    pub fn claimed_members(&self, role: &RoleScope, now: Timestamp) -> Vec<KeyedHash> {
        let is_role =
            |claimed: &RoleScope| claimed.connection == role.connection && claimed.group.is_same(&role.group);
        self.claimed_staff
            .keys()
            .copied()
            .filter(|user| self.claimed_groups(*user, now).iter().any(is_role))
            .collect()
    }

    #[must_use]
    pub fn claimed_staff_count(&self, now: Timestamp) -> usize {
        self.claimed_staff.values().filter(|claimed| now < claimed.until).count()
    }

    /// Whether the user has the mark of a former factor. Present credentials do not count here.
    #[must_use]
    pub fn had_factor(&self, subject: KeyedHash) -> bool {
        self.had_factor.contains_key(&subject)
    }
}

impl ApplyContext<'_> {
    pub(super) fn remember_claimed_staff(
        &mut self,
        subject: KeyedHash,
        groups: Vec<RoleScope>,
    ) -> CommandOutcome {
        if groups.len() > ClaimedStaff::MAX_GROUPS {
            return Err(Rejection::TooLarge);
        }
        let until = self.at.plus(ClaimedStaff::LIFETIME);
        self.state.edit().claimed_staff().insert(subject, ClaimedStaff { groups, until });
        Ok(CommandEffect::Done)
    }

    pub(super) fn forget_claimed_staff(&mut self, subject: KeyedHash) -> CommandOutcome {
        self.state.edit().claimed_staff().remove(&subject).ok_or(Rejection::NotFound)?;
        self.audit(AuditEvent::ClaimedStaffForgotten, Some(subject));
        Ok(CommandEffect::Done)
    }

    /// Does nothing below feature level 9, where older programs apply the same commands.
    pub(super) fn mark_had_factor(&mut self, subject: KeyedHash) {
        if self.state.level >= FeatureLevel::NINTH {
            self.state.edit().had_factor().insert(subject, ());
        }
    }
}

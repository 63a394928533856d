//! The logic of one account: checks and sets passwords, counts wrong ones, and locks the account.

use super::domain::{DemoPolicy, DemoUser};
use super::password::{PasswordHash, is_complex};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{AccountStatus, DomainPasswordRules, RulesSource, UserRecord, UserRef};
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, ProfileValue};
use passquorum_domain::ports::{BarredReason, DirectoryErrorKind, PasswordCheck};
use passquorum_domain::types::time::Timestamp;

/// The only profile attribute, whatever name the domain connection gives it.
const PROFILE_ATTRIBUTE: &str = "profile";

/// The result of a password check.
#[derive(Clone, Copy)]
pub(super) enum LogonOutcome {
    Correct,
    Wrong,
    /// The password was not checked.
    Locked,
}

impl LogonOutcome {
    /// The result of a logon with this password. Only a caller with the right password learns that the account is
    /// disabled.
    pub(super) fn to_password_check(self, user: &DemoUser, now: Timestamp) -> PasswordCheck {
        match self {
            Self::Wrong => PasswordCheck::Wrong,
            Self::Locked => PasswordCheck::Barred(BarredReason::Locked),
            Self::Correct if user.disabled => PasswordCheck::Barred(BarredReason::Disabled),
            Self::Correct if user.has_expired(now) => PasswordCheck::Barred(BarredReason::Expired),
            Self::Correct if user.must_change => PasswordCheck::RightButMustChange,
            Self::Correct => PasswordCheck::Right,
        }
    }
}

impl DemoUser {
    pub(super) fn to_record(&self, user: UserRef, rules: &DemoPolicy, now: Timestamp) -> UserRecord {
        UserRecord {
            user,
            dn: self.dn.clone(),
            account: self.account.clone(),
            upn: Some(self.upn.clone()),
            display_name: self.display_name.clone(),
            email: self.mail.clone(),
            status: AccountStatus {
                locked: self.is_locked(rules, now),
                disabled: self.disabled,
                expired: self.has_expired(now),
                must_change_password: self.must_change,
            },
            password_set: self.password_set.filter(|_| !self.must_change),
        }
    }

    /// Refuses a change when the access account may only read this user.
    pub(super) fn ensure_writable(&self) -> Result<(), DirectoryErrorKind> {
        if self.protected { Err(DirectoryErrorKind::AccessDenied) } else { Ok(()) }
    }

    pub(super) fn stored_profile(&self) -> DirectoryProfile {
        let value = self.profile.clone().map(|sealed| ProfileValue { sealed, digest: self.profile_digest });
        let version = Some(self.profile_version);
        DirectoryProfile::in_single_attribute(
            value,
            AttributeVersion { attribute: PROFILE_ATTRIBUTE.to_owned(), version },
        )
    }

    pub(super) fn store_profile(&mut self, value: Option<ProfileValue>) {
        self.profile_digest = value.as_ref().and_then(|value| value.digest);
        self.profile = value.map(|value| value.sealed);
        self.profile_version = self.profile_version.saturating_add(1);
    }

    fn has_expired(&self, now: Timestamp) -> bool {
        self.expires.is_some_and(|at| at <= now)
    }

    fn is_locked(&self, rules: &DemoPolicy, now: Timestamp) -> bool {
        self.locked_at.is_some_and(|at| now.since(at) < rules.lockout_duration)
    }

    pub(super) fn unlock(&mut self) {
        self.locked_at = None;
        self.wrong_passwords = 0;
    }

    /// Checks a password, and counts a wrong one.
    pub(super) fn try_password(
        &mut self,
        password: &Password,
        rules: &DemoPolicy,
        now: Timestamp,
    ) -> LogonOutcome {
        if self.is_locked(rules, now) {
            return LogonOutcome::Locked;
        }
        if self.password.verify(password) {
            self.unlock();
            return LogonOutcome::Correct;
        }
        let restarts_count =
            self.last_wrong_password.is_none_or(|last| now.since(last) >= rules.lockout_window)
                || self.locked_at.is_some();
        self.locked_at = None;
        self.wrong_passwords = if restarts_count { 1 } else { self.wrong_passwords.saturating_add(1) };
        self.last_wrong_password = Some(now);
        if self.wrong_passwords >= rules.lockout_threshold {
            self.locked_at = Some(now);
        }
        LogonOutcome::Wrong
    }

    pub(super) fn password_rules(&self, rules: &DemoPolicy) -> DomainPasswordRules {
        let (source, min_length) = match &self.pso {
            Some(pso) => (RulesSource::Pso(pso.dn.clone()), pso.min_length),
            None => (RulesSource::Domain, rules.min_length),
        };
        DomainPasswordRules {
            source,
            min_length,
            complexity: rules.complexity,
            history: rules.history,
            further: Vec::new(),
        }
    }

    /// Sets a new password, or refuses one that breaks the rules.
    pub(super) fn set_password(
        &mut self,
        new: &Password,
        rules: &DemoPolicy,
        now: Timestamp,
    ) -> Result<(), DirectoryErrorKind> {
        let effective = self.password_rules(rules);
        let is_long = new.expose().encode_utf16().count() >= effective.min_length as usize;
        let is_complex = !effective.complexity || is_complex(new.expose(), &self.account, &self.display_name);
        let history = effective.history as usize;
        let is_used = std::iter::once(&self.password)
            .chain(&self.earlier)
            .take(history)
            .any(|earlier| earlier.verify(new));
        if !is_long || !is_complex || is_used {
            return Err(DirectoryErrorKind::PasswordPolicy);
        }
        let old = std::mem::replace(&mut self.password, PasswordHash::new(new)?);
        self.password_set = self.password_set.and(Some(now));
        self.earlier.insert(0, old);
        self.earlier.truncate(history.saturating_sub(1));
        Ok(())
    }
}

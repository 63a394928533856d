//! One account of the simulated domain, with its passwords, lockout and logons. The passwords are in clear, since nothing survives the run.

use passquorum_domain::directory::{
    AccountStatus, DistinguishedName, DomainPasswordRules, RulesSource, UserRecord, UserRef,
};
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, ProfileValue};
use passquorum_domain::ports::{BarredReason, DirectoryErrorKind, PasswordCheck};
use passquorum_domain::types::time::{Span, Timestamp};

#[derive(Debug, Clone)]
pub struct SimulatedAccount {
    /// sAMAccountName.
    pub account: String,
    pub dn: DistinguishedName,
    /// email.
    pub email: String,
    pub primary_group: DistinguishedName,
    /// The passwords. The present one comes first.
    pub passwords: Vec<String>,
    /// `pwdLastSet`. None if the password must be changed.
    pub password_set: Option<Timestamp>,
    pub disabled: bool,
    /// Whether the access account may only read this user.
    pub protected: bool,
    /// The PSO that applies, and its minimum length of passwords.
    pub pso: Option<(DistinguishedName, u32)>,
    /// The number of counted wrong passwords, and the time of the last one.
    pub wrong: (u32, Timestamp),
    /// When the account was locked.
    pub locked: Option<Timestamp>,
    /// The profile attribute.
    pub profile: Option<ProfileValue>,
    /// How often the profile attribute was written.
    pub profile_version: u32,
}

/// The result of a password check.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PasswordVerdict {
    Correct,
    Wrong,
    /// The password was not checked.
    Locked,
}

impl SimulatedAccount {
    pub(super) fn held_profile(&self) -> DirectoryProfile {
        let attribute_version =
            AttributeVersion { attribute: "profile".to_owned(), version: Some(self.profile_version) };
        DirectoryProfile::in_single_attribute(self.profile.clone(), attribute_version)
    }

    pub(super) fn put_profile(&mut self, value: Option<ProfileValue>) {
        self.profile = value;
        self.profile_version = self.profile_version.saturating_add(1);
    }

    /// An ordinary user with this password.
    #[must_use]
    pub fn new(
        account: &str,
        dn: DistinguishedName,
        primary_group: DistinguishedName,
        password: &str,
    ) -> Self {
        Self {
            account: account.to_owned(),
            dn,
            email: format!("{account}@sim.example"),
            primary_group,
            passwords: vec![password.to_owned()],
            password_set: Some(Timestamp(0)),
            disabled: false,
            protected: false,
            pso: None,
            wrong: (0, Timestamp(0)),
            locked: None,
            profile: None,
            profile_version: 0,
        }
    }

    /// userPrincipalName.
    #[must_use]
    pub fn upn(&self) -> String {
        format!("{}@sim.example", self.account)
    }

    pub(super) fn record(&self, user: UserRef, rules: &SimulatedDomainPolicy, now: Timestamp) -> UserRecord {
        UserRecord {
            user,
            dn: self.dn.clone(),
            account: self.account.clone(),
            upn: Some(self.upn()),
            display_name: self.account.clone(),
            email: Some(self.email.clone()),
            status: AccountStatus {
                locked: self.is_locked(rules, now),
                disabled: self.disabled,
                expired: false,
                must_change_password: self.password_set.is_none(),
            },
            password_set: self.password_set,
        }
    }

    /// Fails if the access account may not change this user.
    pub(super) fn must_be_served(&self) -> Result<(), DirectoryErrorKind> {
        if self.protected { Err(DirectoryErrorKind::AccessDenied) } else { Ok(()) }
    }

    #[must_use]
    pub fn is_locked(&self, rules: &SimulatedDomainPolicy, now: Timestamp) -> bool {
        self.locked.is_some_and(|at| now.since(at) < rules.lockout_duration)
    }

    pub(super) fn unlock(&mut self) {
        self.locked = None;
        self.wrong.0 = 0;
    }

    /// Checks a password, and counts a wrong one.
    pub(super) fn try_password(
        &mut self,
        password: &str,
        rules: &SimulatedDomainPolicy,
        now: Timestamp,
    ) -> PasswordVerdict {
        if self.is_locked(rules, now) {
            return PasswordVerdict::Locked;
        }
        if self.passwords.first().is_some_and(|present| present == password) {
            self.unlock();
            return PasswordVerdict::Correct;
        }
        let forgotten = self.locked.is_some() || now.since(self.wrong.1) >= rules.lockout_duration;
        let count = if forgotten { 1 } else { self.wrong.0 + 1 };
        self.wrong = (count, now);
        self.locked = (count >= rules.lockout_threshold).then_some(now);
        PasswordVerdict::Wrong
    }

    /// The result of a logon after the password check.
    pub(super) fn logon(&self, verdict: PasswordVerdict) -> PasswordCheck {
        match verdict {
            PasswordVerdict::Wrong => PasswordCheck::Wrong,
            PasswordVerdict::Locked => PasswordCheck::Barred(BarredReason::Locked),
            PasswordVerdict::Correct if self.disabled => PasswordCheck::Barred(BarredReason::Disabled),
            PasswordVerdict::Correct if self.password_set.is_none() => PasswordCheck::RightButMustChange,
            PasswordVerdict::Correct => PasswordCheck::Right,
        }
    }

    pub(super) fn password_rules(&self, rules: &SimulatedDomainPolicy) -> DomainPasswordRules {
        let (source, min_length) = match &self.pso {
            Some((dn, length)) => (RulesSource::Pso(dn.clone()), *length),
            None => (RulesSource::Domain, rules.min_length),
        };
        DomainPasswordRules {
            source,
            min_length,
            complexity: true,
            history: rules.history,
            further: Vec::new(),
        }
    }

    /// Sets a password, if it meets the rules.
    pub(super) fn set_password(
        &mut self,
        new: &str,
        rules: &SimulatedDomainPolicy,
        now: Timestamp,
    ) -> Result<(), DirectoryErrorKind> {
        let is_long = new.encode_utf16().count() >= self.password_rules(rules).min_length as usize;
        let history = rules.history as usize;
        let is_used = self.passwords.iter().take(history).any(|earlier| earlier == new);
        if !is_long || is_used || !is_complex(new, &self.account) {
            return Err(DirectoryErrorKind::PasswordPolicy);
        }
        self.passwords.insert(0, new.to_owned());
        self.passwords.truncate(history.max(1));
        self.password_set = Some(now);
        Ok(())
    }
}

/// Three of the classes upper, lower, digit and other, and not the name of the account (MS-ADTS 3.1.1.3.1.5).
fn is_complex(password: &str, account: &str) -> bool {
    let has = |class: fn(char) -> bool| usize::from(password.chars().any(class));
    let classes = has(char::is_uppercase)
        + has(char::is_lowercase)
        + has(|c| c.is_numeric())
        + has(|c| !c.is_alphanumeric());
    classes >= 3 && !password.to_lowercase().contains(&account.to_lowercase())
}

/// The domain's password and lockout policy.
#[derive(Debug, Clone)]
pub struct SimulatedDomainPolicy {
    /// The minimum length of a password.
    pub min_length: u32,
    /// How many of the last passwords, including the present one, cannot be used again.
    pub history: u32,
    /// The number of wrong passwords that lock an account.
    pub lockout_threshold: u32,
    /// How long an account stays locked. Also the time after which wrong passwords no longer count.
    pub lockout_duration: Span,
}
